//! Finds a resource's *optional scopes*: parameters such as `teamId`, which say whose objects a request means. A made-up
//! value would put the test object into somebody else's scope, so only the environment or the overrides give one.

use super::TestPlan;
use crate::body;
use gen_model::model::{Fact, Operation, Presence, Provider, Resource};
use std::collections::BTreeMap;
use tfsdk_conventions::collections::IntoMap;

/// Whether `operation` has the attribute in its query, its headers or its cookies.
pub fn is_parameter(operation: &Operation, name: &str) -> bool {
    let mut arguments = operation.arguments();
    arguments.any(|one| one.attribute().is_some_and(|own| own == name))
}

/// Whether the attribute is a parameter that requests may lack, and that has a default in the provider or accompanies
/// the object from its create to its delete.
pub fn is_optional_scope(resource: &Resource, name: &str) -> bool {
    let Some(attribute) = resource.attributes.get(name) else {
        return false;
    };
    let is_optional = matches!(
        attribute.presence,
        Presence::Optional | Presence::OptionalComputed
    );
    let is_required_somewhere = attribute.is(Fact::Needed)
        || attribute.is(Fact::RequiredParameter)
        || attribute.handling.identifies;
    let operations = &resource.operations;
    let takes = |operation: &Operation| is_parameter(operation, name);
    let is_defaulted =
        attribute.handling.optional_default && operations.steps().into_iter().flatten().any(takes);
    let accompanies_object = attribute.is(Fact::MappedParameter)
        && takes(&operations.create)
        && operations.read.as_ref().is_some_and(takes)
        && operations.delete.as_ref().is_some_and(takes);
    is_optional
        && !is_required_somewhere
        && (attribute.is(Fact::OptionalScope) || is_defaulted || accompanies_object)
}

impl TestPlan {
    pub fn is_optional_scope(&self, path: &str) -> bool {
        is_optional_scope(&self.resource, path)
    }

    /// The optional scopes to which the overrides give no value, each with the reason why it is not tried.
    pub(super) fn untried_scopes(&self, model: &Provider) -> BTreeMap<String, String> {
        let is_unset = |name: &&String| {
            let is_stated = self
                .rules
                .get(*name)
                .is_some_and(|rule| rule.reference.is_some());
            self.is_optional_scope(name)
                && !self.provided.contains(*name)
                && !is_stated
                && ["create", "update"]
                    .iter()
                    .all(|step| body::get(&self.overrides[step], name).is_null())
        };
        let reason = |name: &String| {
            let source = self.resource.from_provider.get(name);
            let variable = match source.and_then(|source| model.parameters.get(source)) {
                Some(setting) => format!("set `{}`, or ", setting.environment),
                None => String::new(),
            };
            let why = format!(
                "not tried: it is an optional parameter that selects where the object lives; {variable}give it a value in the `--overrides` file"
            );
            (name.clone(), why)
        };
        let names = self.resource.attributes.keys();
        names.filter(is_unset).map(reason).into_map()
    }
}
