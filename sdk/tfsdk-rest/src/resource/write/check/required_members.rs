//! Fails a plan whose write lacks a required member that no read returns. The schema lets an imported object do without it.
//!
//! | `feeder.recipe` is null in | The plan | Result |
//! | --- | --- | --- |
//! | The configuration | Creates the object, or removes the value | An error |
//! | The state too | Changes nothing, or sends a `PATCH` without `feeder` | Valid |
//! | The state too | Sends a `PUT`, which would erase the value | An error |

use crate::convergence::ignored::Ignored;
use crate::declaration::{Attribute, Kind};
use crate::failure::Failure;
use crate::resource::RestResource;
use crate::resource::update::decide;
use crate::schema::unread_members::{is_imported, is_required_by_plan};
use crate::value::withheld::is_unavailable;
use crate::value::{elements, member};
use crate::wire::request::{Content, View, address, carries_nested};
use tfsdk::Value;
use tfsdk::resource::ModifyPlanRequest;

/// An attribute with those around it, the outermost first.
type Chain = Vec<&'static Attribute>;

pub(crate) fn check_required_members(
    resource: &RestResource,
    request: &ModifyPlanRequest<'_>,
    plan: &Value,
) -> Result<(), Failure> {
    if plan.is_null() || plan == request.prior {
        return Ok(());
    }
    let attributes = resource.declaration.attributes;
    for chain in missing(attributes, request.config, &[]) {
        let name = address(&chain);
        let was_missing = missing(attributes, request.prior, &[])
            .iter()
            .any(|other| address(other) == name);
        let text = if !was_missing {
            format!("`{name}` is required. Set it to a value other than null.")
        } else if is_replaced(
            resource,
            Content::update(request.config, plan, request.prior),
            &chain,
        ) {
            format!(
                "The update must send `{name}`, which is required, and which the API does not return. Set it in the \
                 configuration, without `ignore_changes`."
            )
        } else {
            continue;
        };
        return Err(Failure::of_attribute(chain[0].name, text));
    }
    Ok(())
}

/// The members that the plan requires, and that are null in `object`, which is at `outer`.
fn missing(
    attributes: &'static [Attribute],
    object: &Value,
    outer: &[&'static Attribute],
) -> Vec<Chain> {
    let mut found = Vec::new();
    for attribute in attributes {
        let value = member(object, attribute.name);
        let chain = || [outer, &[attribute]].concat();
        let is_unset = value.is_null() && !is_unavailable(attribute, object);
        if is_unset && !outer.is_empty() && is_required_by_plan(attribute) {
            found.push(chain());
        } else if is_imported(attribute) && !attribute.kind.members().is_empty() {
            for inner in objects(value) {
                found.extend(missing(attribute.kind.members(), inner, &chain()));
            }
        }
    }
    found
}

/// `value` if it is an object, or else the objects in it.
fn objects(value: &Value) -> Vec<&Value> {
    match value.as_map() {
        _ if value.as_object().is_some() => vec![value],
        Some(entries) => entries.values().flat_map(objects).collect(),
        None => elements(value).iter().flat_map(objects).collect(),
    }
}

/// Whether a request of the update replaces the object that has the member at the end of `chain`.
fn is_replaced(
    resource: &RestResource,
    content: Content<'_>,
    chain: &[&'static Attribute],
) -> bool {
    if chain.iter().any(|one| one.is_kept_by_omission()) {
        return false;
    }
    // A merge patch replaces only lists.
    let is_in_list = chain
        .iter()
        .rev()
        .skip(1)
        .any(|one| matches!(one.kind, Kind::List(_) | Kind::Set(_)));
    let decision = decide::decide(resource, content, Ignored::new());
    let requests = decide::update_requests(resource, &decision);
    let mut operations = requests.operations();
    operations.any(|operation| {
        let has_outermost = decision
            .replaced_by(operation)
            .iter()
            .any(|one| one.name == chain[0].name);
        has_outermost
            && carries_nested(operation, chain, decision.phase)
            && (is_in_list || View::of(operation) != View::Merge)
    })
}
