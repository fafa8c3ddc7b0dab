//! Decides whether a plan changes an attribute, by the attribute's declared equality.

use super::{View, canonical_form, equal, of_elements};
use crate::declaration::{Attribute, Equality, Kind, Presence};
use crate::value::member;
use tfsdk::Value;

/// Whether the plan changes the argument `attribute`. Unknown values, which the API is still to decide, are no change.
pub(crate) fn changed(attribute: &Attribute, plan: &Value, prior: &Value) -> bool {
    attribute.presence != Presence::Computed
        && !attribute.write_only
        && value_changed(&attribute.kind, attribute.sameness(), plan, prior)
        && !canonical_form::is_same(attribute, plan, prior)
}

pub(crate) fn value_changed(kind: &Kind, equality: Equality, plan: &Value, prior: &Value) -> bool {
    if plan.is_unknown() || plan == prior {
        return false;
    }
    match (kind, plan, prior) {
        (Kind::Object(attributes), Value::Object(_), Value::Object(_)) => attributes
            .iter()
            .any(|one| changed(one, member(plan, one.name), member(prior, one.name))),
        (Kind::List(element), Value::List(plan), Value::List(prior))
            if !matches!(equality, Equality::Unordered | Equality::KeyedBy(_)) =>
        {
            plan.len() != prior.len()
                || plan
                    .iter()
                    .zip(prior)
                    .any(|(plan, prior)| value_changed(element, of_elements(equality), plan, prior))
        }
        (Kind::Map(element), Value::Map(plan), Value::Map(prior)) => {
            !plan.keys().eq(prior.keys())
                || plan
                    .values()
                    .zip(prior.values())
                    .any(|(plan, prior)| value_changed(element, of_elements(equality), plan, prior))
        }
        _ => !equal(kind, equality, plan, prior, View::Configured),
    }
}
