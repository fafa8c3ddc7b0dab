//! Lowers digest authentication, basic logins, OpenID Connect discovery and `private_key_jwt` in an entry of the mapping's `auth`.

use super::super::mechanism;
use super::Entry;
use crate::infer::login;
use crate::lower::reference::lookup::is_called;
use crate::mapping::Variables;
use crate::mapping::version::Rule;
use crate::model::{Authentication, Discovery, Flow, SchemeExtension};
use crate::openapi::Operation;

impl Entry<'_> {
    pub(super) fn extension(&self, way: &Authentication) -> SchemeExtension {
        let mut extension = SchemeExtension::default();
        match way {
            Authentication::Basic { .. } => extension.digest = self.is_digest(),
            Authentication::Granted(grant) if grant.address.is_some() => {
                extension.discovery = self.discovery_url().map(|url| Discovery {
                    url: self.role("discovery_url"),
                    default: self.names.address(&url),
                });
                let key_id = || self.role("private_key_id");
                extension.private_key_jwt = self.stated.private_key_jwt.then(key_id);
            }
            Authentication::Granted(grant) if grant.flow == Flow::Login => {
                extension.basic_login = self.basic_login().is_some();
            }
            _ => {}
        }
        extension
    }

    /// The login operation, if it takes its credentials by basic authentication. `names` states that the body has them.
    pub(super) fn basic_login(&self) -> Option<&Operation> {
        let call = self.stated.call.as_ref()?;
        let mut operations = self.api.operations.iter();
        let operation = operations.find(|operation| is_called(&call.value, operation))?;
        (self.stated.names.is_empty() && login::takes_basic(self.api, operation))
            .then_some(operation)
    }

    pub(super) fn is_digest(&self) -> bool {
        let infers = |scheme| mechanism::infers_digest(self.api, self.mapping, scheme);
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
        let inferred = self.mapping.follows(Rule::SchemeMechanisms)
            && self.discovery_url().is_some()
            && !self.is_plain_token();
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
