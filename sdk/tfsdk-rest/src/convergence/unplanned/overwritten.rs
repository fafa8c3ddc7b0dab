//! Decides whether a write has undone what someone else did to a part of a value since the plan. The plan showed a change
//! of the whole value, but not of that part.
//!
//! ```text
//! prior state    {"a": 1}
//! plan           {"a": 2}
//! refreshed      {"a": 1, "b": 9}    someone has added b
//! after          {"a": 2}            the write has removed it
//! ```
//!
//! `refreshed` is the state that a refresh just before the write would have given. Where it differs from the prior
//! state, someone else (*they*) has made a change. `before` and `after` are the reads around the write.

use super::{Sides, counterparts, is_compared};
use crate::convergence::comparison::parsed;
use crate::declaration::{Equality, Kind};
use crate::value::changes::value_changed;
use crate::value::{elements, is_zero};
use tfsdk::Value;
use tfsdk_conventions::stamp;

/// Whether the write has undone their change of a part of this value. Looks into documents, objects, maps and lists, at
/// any depth. Timestamps such as `updated_at` do not count.
pub(super) fn loses_their_part(kind: &Kind, sides: Sides<'_>) -> bool {
    if sides.refreshed == sides.prior {
        return false;
    }
    let element_kind = kind.element().unwrap_or(kind);
    match (kind, sides.refreshed.undynamic()) {
        (Kind::Json, _) => loses_their_part_of_document(sides),
        (Kind::Object(members), _) => (members.iter())
            .any(|member| is_compared(member) && is_lost(&member.kind, sides.member(member.name))),
        (_, Value::Map(entries) | Value::Object(entries)) => (entries.keys())
            .any(|key| !stamp::is_of_server(key) && is_lost(element_kind, sides.member(key))),
        _ => loses_their_element(element_kind, sides),
    }
}

/// The same for strings that hold JSON.
fn loses_their_part_of_document(text: Sides<'_>) -> bool {
    let documents = Sides {
        plan: &parsed(text.plan),
        prior: &parsed(text.prior),
        refreshed: &parsed(text.refreshed),
        before: &parsed(text.before),
        after: &parsed(text.after),
    };
    loses_their_part(&Kind::Dynamic, documents)
}

/// Whether someone else has changed a member that the plan leaves alone, and the write has changed it again.
fn is_lost(kind: &Kind, part: Sides<'_>) -> bool {
    let is_left_to_server = part.plan.is_unknown() && part.prior.is_null();
    let is_left_alone = part.plan == part.prior || is_left_to_server;
    let differs_from_theirs = |other: &Value| {
        let are_both_unset = is_zero(other) && is_zero(part.refreshed);
        !are_both_unset && value_changed(kind, Equality::Exact, part.refreshed, other)
    };
    if is_left_alone && differs_from_theirs(part.prior) && differs_from_theirs(part.after) {
        return true;
    }
    loses_their_part(kind, part)
}

/// Whether the write has removed an element of `kind` that someone else had added or edited since the plan, or has
/// overwritten one that they had added.
pub(super) fn loses_their_element(kind: &Kind, list: Sides<'_>) -> bool {
    let [refreshed, prior, before, after] =
        [list.refreshed, list.prior, list.before, list.after].map(elements);
    let [in_prior, in_before, in_after] =
        [prior, before, after].map(|other| counterparts(kind, refreshed, other));
    let is_edited = |old: &Value, new: &Value| {
        !kind.members().is_empty() && value_changed(kind, Equality::Exact, old, new)
    };
    (0..refreshed.len()).any(|index| match (in_prior[index], in_after[index]) {
        // They have added it, and the write has removed it.
        (None, None) => true,
        // The write has removed it, and they may have edited it.
        (Some(old), None) => is_edited(&prior[old], &refreshed[index]),
        // They have added it, and the write may have edited it.
        (None, Some(new)) => {
            in_before[index].is_some_and(|old| is_edited(&before[old], &after[new]))
        }
        (Some(_), Some(_)) => false,
    })
}
