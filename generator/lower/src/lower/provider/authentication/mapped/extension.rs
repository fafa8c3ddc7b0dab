//! Lowers digest authentication, basic logins, OpenID Connect discovery and `private_key_jwt` in an entry of the mapping's `auth`.

use super::super::mechanism;
use super::{Entry, Lowered};
use crate::infer::{json_pointer, login};
use crate::mapping::Variables;
use crate::model::{Authentication, Discovery, Flow, SchemeExtension};
use crate::openapi::Operation;

impl Entry<'_> {
    pub(super) fn extension(&self, way: &Lowered) -> SchemeExtension {
        let mut extension = SchemeExtension::default();
        match &way.authentication {
            Authentication::Basic { .. } => extension.digest = self.is_digest(),
            Authentication::Granted(_) if way.login.is_some() => {
                extension.login.clone_from(&way.login)
            }
            Authentication::Granted(grant) if grant.address.is_some() => {
                extension.discovery = self.discovery_url().map(|url| Discovery {
                    url: self.role("discovery_url"),
                    default: self.names.address(&url),
                });
                let key_id = || self.role("private_key_id");
                extension.private_key_jwt = self.stated.private_key_jwt.then(key_id);
            }
            _ => {}
        }
        extension
    }

    fn login_body(&self) -> Option<&String> {
        let login = self.mapping.provider.hooks.logins.get(self.key)?;
        login.steps.last()?.body.as_ref()
    }

    /// The place of the login's property `name`. `user.name` is a property path, unless the document has
    /// that very name. A form has no nested objects.
    pub(super) fn login_property(&self, login: Option<&Operation>, name: &str) -> String {
        let body = login.and_then(Operation::body);
        if !name.contains('.') || name.starts_with('/') || body.is_some_and(|media| media.is_form())
        {
            return name.to_owned();
        }
        let schema = body.and_then(|media| media.schema.as_ref());
        let has = |pointer: &str| {
            schema
                .is_some_and(|schema| json_pointer::schema_at(self.api, schema, pointer).is_some())
        };
        let nested = json_pointer::of(&Vec::from_iter(name.split('.')));
        let is_path = has(&nested) || !self.stated.nests_only_documented;
        let is_property =
            has(&json_pointer::of(&[name])) || self.names.login_properties.contains(name);
        if is_path && !is_property {
            nested
        } else {
            name.to_owned()
        }
    }

    /// Whether the login `operation` takes its credentials by basic authentication. `names` states that the body has them.
    pub(super) fn takes_basic(&self, operation: &Operation) -> bool {
        let is_in_body = !self.stated.names.is_empty()
            || self
                .login_body()
                .is_some_and(|body| body.contains("{password}"));
        !is_in_body && login::takes_basic(self.api, operation)
    }

    pub(super) fn is_digest(&self) -> bool {
        let infers = |scheme| mechanism::infers_digest(self.api, scheme);
        let inferred = self.scheme().is_some_and(infers) && self.stated.flow.is_none();
        self.stated.digest || inferred && !self.is_plain_token()
    }

    pub(super) fn discovery_url(&self) -> Option<String> {
        let documented = self.scheme().filter(|_| self.stated.token_url.is_none());
        let stated = self.stated.discovery_url.clone();
        stated.or_else(|| mechanism::discovery_url(self.api, documented?))
    }

    /// Client credentials, where neither the entry nor its scheme names a flow but one is needed.
    pub(super) fn implied_flow(&self) -> Option<Flow> {
        let stated = self.stated.discovery_url.is_some() || self.stated.private_key_jwt;
        let inferred = self.discovery_url().is_some() && !self.is_plain_token();
        (stated || inferred).then_some(Flow::ClientCredentials)
    }

    fn scheme(&self) -> Option<&str> {
        let scheme = self.stated.scheme.as_ref()?;
        Some(&scheme.value)
    }

    /// Whether the entry asks for one token, whatever its scheme is.
    fn is_plain_token(&self) -> bool {
        self.key == "token"
            || self.carrier().is_some() && !self.names_flow()
            || matches!(self.stated.environment, Variables::One(_))
            || self.stated.prefix.is_some()
            || !self.stated.from.is_empty()
    }
}
