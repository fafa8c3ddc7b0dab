//! Plans the arguments that differ from the state only in their spelling, by the mapping's `equal: {jq: …}`.
//!
//! | The configuration | Plan |
//! | --- | --- |
//! | Only respells arguments | No changes |
//! | Also changes another argument | The configured spelling, which needs no request and no replacement |
//!
//! The framework's semantic equality handles scalars. It cannot handle a form that depends on several values: while
//! `writers` is unknown, the plan must have the configured `readers`, and so must the final plan before the apply, although
//! that knows the writers. No RPC says which of the two plans it is. So the prior spelling is planned only in the first plan
//! after a refresh, and only if nothing changes at all, because Terraform then makes no final plan.

use crate::convergence::plan::changes_only_computed;
use crate::declaration::{Attribute, Kind};
use crate::private_state::Record;
use crate::resource::RestResource;
use crate::resource::identity::object_key::object_key;
use crate::value::canonical_form::{self, Respelling};
use crate::value::{View, elements, member, put};
use std::borrow::Cow;
use tfsdk::Value;
use tfsdk::resource::ModifyPlanRequest;

/// Records that the next plan of the object with this `state` is not a final one.
pub(crate) fn note_refresh(resource: &RestResource, state: &Value) {
    let declaration = resource.declaration;
    if let Some(client) = &resource.client
        && canonical_form::is_declared(declaration.attributes)
    {
        client.recent.add_refresh(object_key(declaration, state));
    }
}

/// Whether the prior state may take the place of `plan`, the framework's plan of an update.
pub(crate) fn is_only_respelled(
    resource: &RestResource,
    record: &Record,
    request: &ModifyPlanRequest<'_>,
    plan: &Value,
) -> bool {
    let (declaration, config, prior) = (resource.declaration, request.config, request.prior);
    let is_first_plan = resource.client.as_ref().is_some_and(|client| {
        let object = || object_key(declaration, prior);
        client.recent.take_refresh(object)
    });
    if !is_first_plan || plan == prior || !config.is_wholly_known() {
        return false;
    }
    let kind = Kind::Object(declaration.attributes);
    let mut respelling = Respelling::new(View::Configured);
    let respelled = respelling.everywhere(&kind, plan, prior);
    for (name, why) in &respelling.failures {
        let entry = request.context.logger().at(tfsdk::log::Level::Info);
        entry.emit(&format!(
            "the expression at `equal` failed for `{name}`: {why}"
        ));
    }
    respelled != *prior
        && changes_only_computed(declaration.attributes, &record.memory, &respelled, plan)
        && is_valid_plan(&kind, config, prior)
}

/// `prior` in the spelling of `plan`, so that the two differ only in real changes.
pub(crate) fn prior_as_planned<'v>(
    attributes: &'static [Attribute],
    [config, prior, plan]: [&'v Value; 3],
) -> Cow<'v, Value> {
    if !canonical_form::is_declared(attributes) {
        return Cow::Borrowed(prior);
    }
    let is_unknown = |attribute: &Attribute| !member(config, attribute.name).is_wholly_known();
    let is_joint = |attribute: &Attribute| attribute.joint_form().is_some();
    let is_joint_unknown = attributes
        .iter()
        .any(|own| is_joint(own) && is_unknown(own));
    let mut respelling = Respelling::new(View::Configured);
    let mut respelled = respelling.everywhere(&Kind::Object(attributes), plan, prior);
    for attribute in attributes {
        if is_unknown(attribute) || (is_joint_unknown && is_joint(attribute)) {
            let name = attribute.name;
            put(&mut respelled, name, member(prior, name).clone());
        }
    }
    Cow::Owned(respelled)
}

/// Terraform accepts a prior value in place of a configured one only if neither is null, and only with the configured
/// number of nested objects.
fn is_valid_plan(kind: &Kind, config: &Value, prior: &Value) -> bool {
    match (kind, config, prior) {
        _ if kind.members().is_empty() => true,
        (Kind::Object(attributes), ..) => attributes.iter().all(|attribute| {
            let [config, prior] = [config, prior].map(|object| member(object, attribute.name));
            is_valid_attribute(attribute, config, prior)
        }),
        (Kind::List(element), Value::List(configured), Value::List(priors)) => {
            let mut pairs = configured.iter().zip(priors);
            configured.len() == priors.len()
                && pairs.all(|(config, prior)| is_valid_plan(element, config, prior))
        }
        (Kind::Map(element), Value::Map(configured), Value::Map(priors)) => {
            let mut pairs = configured.values().zip(priors.values());
            configured.keys().eq(priors.keys())
                && pairs.all(|(config, prior)| is_valid_plan(element, config, prior))
        }
        _ => elements(config).len() == elements(prior).len(),
    }
}

fn is_valid_attribute(attribute: &Attribute, config: &Value, prior: &Value) -> bool {
    if attribute.write_only {
        return true;
    }
    if config.is_null() {
        let is_computed = attribute.may_be_computed() || attribute.provider_default().is_some();
        return prior.is_null() || is_computed;
    }
    // Terraform sees such a list as a map, which must have the configured keys.
    let has_same_keys = attribute.map_key().is_none_or(|key| {
        let mut pairs = elements(config).iter().zip(elements(prior));
        pairs.all(|(config, prior)| member(config, key.name) == member(prior, key.name))
    });
    !prior.is_null() && has_same_keys && is_valid_plan(&attribute.kind, config, prior)
}
