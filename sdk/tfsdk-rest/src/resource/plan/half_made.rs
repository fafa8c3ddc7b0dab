//! Replaces an object whose create has failed after its run had ended, so that Terraform could not taint it. The same
//! applies to one that is still configured after its destroy has failed halfway.
//!
//! Terraform replaces an object only for an attribute that changes. So the plan makes the computed attributes unknown,
//! and if there are none, the refresh takes an argument out of the state.

use crate::declaration::{Attribute, Presence, Resource};
use crate::failure::Warning;
use crate::private_state::Record;
use crate::value::{member, put};
use crate::wire;
use tfsdk::resource::ModifyPlanResponse;
use tfsdk::{AttributePath, Value};

pub(crate) fn plan_replacement(
    declaration: &'static Resource,
    record: &Record,
    prior: &Value,
    response: &mut ModifyPlanResponse,
) {
    for attribute in declaration.attributes {
        if is_computed(attribute) {
            put(&mut response.plan, attribute.name, Value::unknown());
        }
        if member(&response.plan, attribute.name) != member(prior, attribute.name) {
            response
                .requires_replace
                .push(AttributePath::root().attribute(attribute.name));
        }
    }
    let remedy = match response.requires_replace.is_empty() {
        true => "Replace it with `terraform apply -replace=ADDRESS`.",
        false => "The plan replaces it.",
    };
    if record.is_half_deleted {
        return Warning::Unfinished.report(
            format!("The destroy of {} is incomplete", declaration.type_name),
            format!("The object was deleted, but a request after that has failed. {remedy}"),
            &mut response.diagnostics,
        );
    }
    Warning::Unfinished.report(
        format!("The creation of {} has failed", declaration.type_name),
        format!(
            "The API reported the failure after Terraform had stopped waiting, so the object may be incomplete. \
             {remedy} To keep it, remove it with `terraform state rm`, and import it."
        ),
        &mut response.diagnostics,
    );
}

pub(crate) fn prepare_state(declaration: &'static Resource, state: &mut Value) {
    let keys = wire::identity(declaration);
    let mut names = declaration
        .attributes
        .iter()
        .filter(|one| one.is_argument())
        .map(|one| one.name);
    if !declaration.attributes.iter().any(is_computed)
        && let Some(name) =
            names.find(|name| !keys.contains(name) && !member(state, name).is_null())
    {
        put(state, name, Value::Null);
    }
}

fn is_computed(attribute: &Attribute) -> bool {
    attribute.presence == Presence::Computed && attribute.is_shown()
}
