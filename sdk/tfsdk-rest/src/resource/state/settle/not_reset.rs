//! Finds the removed arguments that the server has not reset. The plan has such a value as unknown, which any value matches,
//! so the comparison with the plan misses them. No IO.
//!
//! | Prior state | Server afterwards | Reported |
//! | --- | --- | --- |
//! | `ttl = 60` | 60 | yes |
//! | `ttl = 60` | 300, 0 or none | no: that is the server's default |
//! | `rules = "{}"`, a JSON document | `{}` | no: a removal sends that |
//! | `retry = {count = 3, mode = "fast"}` | `{"count": 3, "mode": ""}` | yes: the number has stayed |

use super::refresh::{next_refresh, refreshed};
use super::{Observed, Written};
use crate::convergence::findings::Significance;
use crate::convergence::{Against, Difference, compare, observations};
use crate::declaration::{Attribute, Kind, Resource};
use crate::value::{is_zero, member};
use tfsdk::{AttributePath, Value};

/// Compares the object with a plan that has null for each removed argument, and returns the differences in which the
/// server still has the old value.
pub(super) fn not_reset(written: Written<'_>, observed: &Observed) -> Vec<Difference> {
    let (declaration, content) = (written.resource.declaration, written.content);
    let plan_with_nulls = written.decision.with_removals(content.plan);
    if plan_with_nulls == *content.plan {
        return Vec::new();
    }
    // The server's object as the next refresh will store it, with the plan's spelling of each normalised value.
    let next_state = next_refresh(declaration, content.plan, observed);
    let mut differences = compare(
        declaration.attributes,
        &plan_with_nulls,
        &next_state,
        Against::Plan,
    )
    .differences;
    // The old value is the prior one, or one that someone else has set since the plan.
    let changed_by_others = written.exchange.concurrent_changes().contested_values();
    let old_states = [content.prior, &changed_by_others];
    // The server may have the prior `Web` as `web`, which is still the old value.
    let in_prior_spelling = refreshed(written.resource, content.prior, observed.stored.clone());

    differences.retain(|difference| {
        let path = &difference.path;
        // A difference from a known planned value is reported by the comparison with the real plan.
        if !content.plan.get(path).is_some_and(Value::is_unknown) {
            return false;
        }
        let stored = next_state.get(path);
        if stored.is_some_and(|stored| is_at_default(declaration, path, stored)) {
            return false;
        }
        old_states.iter().any(|old_state| {
            let old = old_state.get(path);
            let is_same = stored == old || in_prior_spelling.get(path) == old;
            old.is_some() && (is_same || is_mostly_kept(stored, old))
        })
    });
    for difference in &mut differences {
        difference.significance = Significance::Contradiction;
    }
    differences
}

/// Whether `stored` is empty, the documented default, or an object with only the server's defaults.
fn is_at_default(declaration: &'static Resource, path: &AttributePath, stored: &Value) -> bool {
    let attribute = observations::chain(declaration, path).pop();
    is_zero(stored)
        || attribute.is_some_and(|attribute| {
            attribute.server_default().as_ref() == Some(stored)
                || is_empty_document(attribute, stored)
                || has_defaults(attribute.kind.members(), stored)
        })
}

fn is_empty_document(attribute: &Attribute, value: &Value) -> bool {
    matches!(attribute.kind, Kind::Json) && value.as_str() == Some("{}")
}

/// Whether the server has not reset an object, even if it does not equal the old one.
fn is_mostly_kept(stored: Option<&Value>, before: Option<&Value>) -> bool {
    let (Some(stored), Some(before)) = (stored, before) else {
        return false;
    };
    is_half_cleared(stored, before) || has_prior_members(stored, before)
}

/// Whether each member of an object is empty or has its default.
fn has_defaults(members: &[Attribute], object: &Value) -> bool {
    let is_default = |attribute: &Attribute| {
        let value = member(object, attribute.name);
        is_zero(value)
            || is_empty_document(attribute, value)
            || attribute.server_default().as_ref() == Some(value)
    };
    !members.is_empty() && object.as_object().is_some() && members.iter().all(is_default)
}

/// Whether the server has only stored the emptied object that a removal sends, and has not reset it. Each member is
/// then empty, except for unchanged numbers, which have no empty value.
fn is_half_cleared(stored: &Value, prior: &Value) -> bool {
    stored.as_object().is_some_and(|members| {
        members.iter().all(|(name, value)| {
            let is_unchanged_number =
                matches!(value, Value::Number(_)) && value == member(prior, name);
            is_zero(value) || is_unchanged_number
        })
    })
}

/// Whether an object still has all its prior members. It may have more: the state hides those that the server fills in.
fn has_prior_members(stored: &Value, prior: &Value) -> bool {
    let is_kept = |(name, old): (&String, &Value)| old.is_null() || old == member(stored, name);
    !is_zero(prior)
        && prior
            .as_object()
            .is_some_and(|members| members.iter().all(is_kept))
}
