//! Separates the real changes in the first plan after an import from the differences that an import cannot avoid.
//!
//! ```text
//! imported state      configuration
//! {"a": 1}            {"a": 1, "b": null}    no change: an import leaves out the null members of a document
//! {"a": 1, "b": 2}    {"a": 1}, a subset     no change: the import cannot know which members will be configured
//! size = 5            no size                a change, and one that the configuration does not mention
//! ```
//!
//! A *subset* is a JSON document of which only the configured members count (`equal: subset`).
//!
//! The plan asks [`is_unchanged_import`] whether it has any real change, and warns of the [`unconfigured_changes`]. The
//! update calls [`reduce_to_managed_part`], so that it does not remove `b` in the second row.

use crate::convergence::memory::Memory;
use crate::convergence::visit::{Then, Traversal, any_inside, descend_if};
use crate::declaration::{Attribute, Equality, Kind};
use crate::value::equality::json_text;
use crate::value::{View, changed, equal, is_zero_for};
use crate::wire::request::Content;
use std::collections::BTreeSet;
use tfsdk::Value;

/// Whether the imported value `prior` differs from `plan`, but only in a way that an import cannot avoid.
pub(crate) fn differs_only_by_import(attribute: &Attribute, plan: &Value, prior: &Value) -> bool {
    if let Some(without_nulls) = json_text::without_added_nulls(&attribute.kind, prior, plan)
        && !changed(attribute, &without_nulls, prior)
    {
        return true;
    }
    attribute.sameness() == Equality::Subset
        && plan != prior
        && is_subset(&attribute.kind, plan, prior)
}

/// Whether `plan` differs from the imported state `prior`, but only in ways that an import cannot avoid.
pub(crate) fn is_unchanged_import(
    attributes: &'static [Attribute],
    config: &Value,
    prior: &Value,
    plan: &Value,
) -> bool {
    let mut has_unavoidable_difference = false;
    // The plan has no real change if it equals the prior state once those differences are reverted.
    let mut reverted = plan.clone();
    let traversal = Traversal::new(attributes, [prior, config]);
    traversal.visit(&mut reverted, |place, planned, [prior, config]| {
        let is_unavoidable = differs_only_by_import(place.attribute, planned, prior);
        let is_left_to_server = planned.is_unknown() && config.is_null();
        if is_unavoidable || is_left_to_server {
            planned.clone_from(prior);
        }
        has_unavoidable_difference |= is_unavoidable;
        Then::Descend
    });
    has_unavoidable_difference && reverted == *prior
}

/// Removes from `state`, before an update to `plan`, the members of documents that Terraform has never set. A subset
/// that was imported or not configured also has the server's members, and the update must not take them for removed.
pub(crate) fn reduce_to_managed_part(
    attributes: &'static [Attribute],
    memory: &Memory,
    plan: &Value,
    state: &mut Value,
) {
    let is_subset = |attribute: &Attribute| attribute.sameness() == Equality::Subset;
    if !memory.is_imported() && !Kind::Object(attributes).has(is_subset) {
        return;
    }
    let traversal = Traversal::new(attributes, [plan]);
    traversal.visit(state, |place, value, [planned]| {
        let attribute = place.attribute;
        if memory.is_imported() && differs_only_by_import(attribute, planned, value) {
            // No request needs to change the value.
            value.clone_from(planned);
        } else if attribute.sameness() == Equality::Subset
            && memory.has_read_subset(attribute, &place.key)
            && let Some(part) = json_text::stated_part(&attribute.kind, planned, value)
        {
            // The value does change. Its prior state keeps only the members that the plan has too.
            *value = part;
        }
        descend_if(value != planned)
    });
}

/// Whether `prior` is `plan` with further members in its documents. A map must have the same keys, and a list the same
/// length.
fn is_subset(kind: &Kind, plan: &Value, prior: &Value) -> bool {
    match (kind, plan, prior) {
        (Kind::List(inner), Value::List(plan), Value::List(prior)) => {
            let mut pairs = plan.iter().zip(prior);
            plan.len() == prior.len() && pairs.all(|(plan, prior)| is_subset(inner, plan, prior))
        }
        (Kind::Map(inner), Value::Map(plan), Value::Map(prior)) => {
            let mut pairs = plan.values().zip(prior.values());
            plan.keys().eq(prior.keys()) && pairs.all(|(plan, prior)| is_subset(inner, plan, prior))
        }
        _ if plan == prior => true,
        _ => json_text::stated_part(kind, plan, prior)
            .is_some_and(|part| equal(kind, Equality::Json, plan, &part, View::Whole)),
    }
}

/// The addresses of the values that `plan` changes although the configuration does not mention them.
pub(crate) fn unconfigured_changes(
    attributes: &'static [Attribute],
    config: &Value,
    prior: &Value,
    plan: &Value,
) -> BTreeSet<String> {
    let mut addresses = BTreeSet::new();
    let traversal = Traversal::new(attributes, [prior, config]);
    traversal.inspect(plan, |place, planned, [prior, config]| {
        let attribute = place.attribute;
        // A variant is removed by configuring another one, so the configuration does ask for that.
        if config.is_null() && !attribute.is_form() && loses_value(attribute, planned, prior) {
            addresses.insert(place.address());
        }
        descend_if(attribute.is_argument() && !config.is_null())
    });
    addresses
}

/// The addresses of the secrets that the plan erases only because the configuration does not mention them.
pub(crate) fn unconfigured_secrets(
    attributes: &'static [Attribute],
    content: Content<'_>,
) -> BTreeSet<String> {
    let mut addresses = BTreeSet::new();
    let traversal = Traversal::new(attributes, [content.prior]);
    traversal.inspect(content.plan, |place, planned, [prior]| {
        let attribute = place.attribute;
        // Another variant or element takes the secrets of the former one with it.
        let is_replaced = place.in_renamed_element || place.is_of_other_variant;
        if is_replaced || !attribute.is_argument() {
            return Then::Skip;
        }
        if planned.is_null() && !attribute.is_form() && has_secret(attribute, prior) {
            addresses.insert(place.address());
        }
        Then::Descend
    });
    addresses
}

fn has_secret(attribute: &Attribute, value: &Value) -> bool {
    let is_secret = |attribute: &Attribute, value: &Value| {
        attribute.sensitive && attribute.is_argument() && !is_zero_for(attribute, value)
    };
    is_secret(attribute, value)
        || any_inside(&attribute.kind, value, &Value::Null, |inner, value, _| {
            is_secret(inner, value)
        })
}

/// Whether the change from `prior` to `planned` makes the server lose a value.
fn loses_value(attribute: &Attribute, planned: &Value, prior: &Value) -> bool {
    if prior.is_null() || !changed(attribute, planned, prior) {
        return false;
    }
    // Null and a zero value are the same to most servers.
    let was_zero = is_zero_for(attribute, prior) || prior.as_str() == Some("{}");
    let stays_zero = was_zero && is_zero_for(attribute, planned);
    let stays_default = planned.is_null() && attribute.server_default().as_ref() == Some(prior);
    !stays_zero && !stays_default
}
