//! Runs a list resource as `terraform query` would, and checks each result.

use super::identity::Expected;
use super::verdict::{Verdict, dynamic};
use super::{Core, Failure, Message};
use crate::rules::{Rule, no_unknowns, write_only_null};
use crate::value::Value;
use serde_json::Value as Json;
use tfplugin6::proto as wire;

/// One list result.
#[derive(Clone, Debug)]
pub struct Listed {
    /// The resource identity.
    pub identity: Value,
    /// The display name.
    pub display_name: String,
    /// The full object, if requested.
    pub object: Option<Value>,
}

/// Whether list results include full objects.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Objects {
    /// Only identities and names.
    Omitted,
    /// The objects as well.
    Included,
}

impl Core {
    /// Lists at most `limit` objects of a resource type.
    ///
    /// # Errors
    /// Provider errors or rule violations.
    pub async fn list(
        &mut self,
        type_name: &str,
        config: Json,
        objects: Objects,
        limit: i64,
    ) -> Result<Vec<Listed>, Failure> {
        let mut listed = Vec::new();
        self.list_into(type_name, config, objects, limit, &mut listed)
            .await?;
        Ok(listed)
    }

    /// Like [`Core::list`], but `listed` keeps the results received before a failure. Returns the warnings.
    ///
    /// # Errors
    /// Provider errors or rule violations.
    pub async fn list_into(
        &mut self,
        type_name: &str,
        config: Json,
        objects: Objects,
        limit: i64,
        listed: &mut Vec<Listed>,
    ) -> Result<Vec<Message>, Failure> {
        self.ensure_configured().await?;
        let target = self.target(&format!("resource.{type_name}.listed"))?;
        let schema = self.schemas.lists.get(type_name).cloned();
        let schema = schema
            .ok_or_else(|| Failure::Refused(format!("the provider does not list `{type_name}`")))?;
        let config = self.config(&schema, &config)?;
        let ty = schema.block.ty();
        let include = objects == Objects::Included;
        let request = wire::validate_list_resource_config::Request {
            type_name: type_name.to_owned(),
            config: dynamic(&config, &ty),
            include_resource_object: dynamic(&Value::Bool(include), &crate::value::Type::Bool),
            limit: dynamic(
                &Value::number(&limit.to_string()),
                &crate::value::Type::Number,
            ),
        };
        let response = self.client.validate_list_resource_config(request).await?;
        Verdict::new(&response.into_inner().diagnostics).finish()?;
        let request = wire::list_resource::Request {
            type_name: type_name.to_owned(),
            config: dynamic(&config, &ty),
            include_resource_object: include,
            limit,
        };
        let mut stream = self.client.list_resource(request).await?.into_inner();
        let mut all = Verdict::default();
        while let Some(event) = stream.message().await? {
            let mut verdict = Verdict::new(&event.diagnostic);
            if verdict.has_errors() {
                // An error ends the listing.
                all.absorb(verdict);
                break;
            }
            let is_only_a_warning = !event.diagnostic.is_empty()
                && event.identity.is_none()
                && event.resource_object.is_none();
            if is_only_a_warning {
                all.absorb(verdict);
                continue;
            }
            if listed.len() as i64 >= limit {
                verdict.violate(
                    Rule::ListLimit,
                    "",
                    format!("more than {limit} objects were returned"),
                );
                all.absorb(verdict);
                break;
            }
            let identity = event.identity.as_ref();
            let mut checked = Verdict::default();
            let identity =
                self.check_identity(&target, &mut checked, identity, None, Expected::Complete);
            // A missing identity of a listed object has a rule of its own.
            for mut violation in checked.violations {
                if violation.rule == Rule::IdentityPresent {
                    violation.rule = Rule::ListIdentity;
                    violation.detail = format!("{:?} has no identity", event.display_name);
                }
                verdict.violations.push(violation);
            }
            let object = event.resource_object.as_ref();
            if include && object.is_none() {
                let detail = format!("{:?} was returned without its object", event.display_name);
                verdict.violate(Rule::ListObject, "", detail);
            }
            let block = &target.schema.block;
            let object = object.map(|object| verdict.value(Some(object), &block.ty()));
            if let Some(object) = &object {
                no_unknowns(Rule::ReadKnown, object, &mut verdict.violations);
                write_only_null(block, object, &mut verdict.violations);
            }
            all.absorb(verdict);
            listed.push(Listed {
                identity: identity.unwrap_or(Value::Null),
                display_name: event.display_name,
                object,
            });
        }
        all.finish()
    }
}
