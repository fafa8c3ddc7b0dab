//! Decides whether a locked attribute can be combined with the inferred one for the same property.
//!
//! It cannot if the inferred attribute would take something from users that the mapping has not asked to change. The
//! caller then keeps the locked attribute whole, if the document still allows it.
//!
//! ```text
//! locked                     inferred                       obstacle
//! owner: object              owner: string                  another type
//! owner, read from `owner`   owner, read from `owner.id`    another property path
//! size: optional             size: computed                 configurations could not set it
//! ```
//!
//! A *constant* is a value that requests always have, such as `type: "card"`. It is not in the Terraform schema.
//! `pair.mapped` has the decisions that the mapping makes, which are never an obstacle.

use super::Pair;
use crate::lower::locked::attribute::constants::{accepts_constant, is_added_tag};
use crate::lower::locked::attribute::{Usage, kinds};
use crate::lower::locked::body::{is_sent, request_pointer};
use crate::lower::locked::place::Place;
use crate::model::{Attribute, Fact, Presence, Returned};

/// `Usage::Read` is for the results of a data source, and `Usage::Configured` for all other attributes.
pub fn can_combine(pair: Pair<'_>, place: &Place<'_>) -> bool {
    let is_use_lost = match pair.merge.usage {
        Usage::Read => is_result_lost(pair),
        Usage::Configured => is_configured_use_lost(pair, place),
    };
    !has_other_type(pair) && !has_other_path(pair) && !is_use_lost && !is_constant_shown(pair)
}

/// Whether the schema would gain an argument for a constant, although the API has not changed.
fn is_constant_shown(pair: Pair<'_>) -> bool {
    pair.locked.presence == Presence::Constant
        && pair.inferred.is(Fact::OnlyValue)
        && pair.inferred.default == pair.locked.default
        && !pair.mapped.presence
}

fn has_other_type(
    Pair {
        locked,
        inferred,
        mapped,
        ..
    }: Pair<'_>,
) -> bool {
    // A constant is not in the Terraform schema, so nobody depends on its type.
    !mapped.kind
        && locked.presence != Presence::Constant
        && !kinds::are_compatible(&locked.kind, &inferred.kind)
}

fn has_other_path(pair: Pair<'_>) -> bool {
    let Pair {
        locked, inferred, ..
    } = pair;
    // An inline attribute, such as a variant, has no property path.
    if pair.mapped.location || locked.inline {
        return false;
    }
    // `wire` is the path in responses. It is kept even for a write-only argument, which `is_readable` would exclude.
    let is_in_responses = locked.returned == Returned::Always;
    let is_read_elsewhere = is_in_responses && locked.wire != inferred.wire;
    let is_sent_elsewhere = pair.merge.usage == Usage::Configured
        && is_sent(locked)
        && request_pointer(locked) != request_pointer(inferred);
    is_read_elsewhere || is_sent_elsewhere
}

/// Whether a data source would stop showing the value.
fn is_result_lost(
    Pair {
        locked,
        inferred,
        mapped,
        ..
    }: Pair<'_>,
) -> bool {
    if mapped.location || mapped.presence {
        return false;
    }
    let becomes_constant =
        inferred.presence == Presence::Constant && locked.presence != Presence::Constant;
    !inferred.is_readable() || becomes_constant
}

/// Whether a value that users could read or set, or that requests always had, would be gone.
fn is_configured_use_lost(pair: Pair<'_>, place: &Place<'_>) -> bool {
    use Presence::{Computed, Constant};
    let Pair {
        locked, inferred, ..
    } = pair;
    if pair.mapped.presence {
        return false;
    }
    match (locked.presence, inferred.presence) {
        // Users could not read it any more. That must be accepted if the create requires the value.
        (Computed, _) if locked.is_readable() && !inferred.is_readable() => !place.is_required(),
        (Computed, Computed) | (Constant, Constant) => false,
        // It would not be sent any more.
        (_, Computed) => true,
        // It becomes an argument, with the constant as its default unless the API no longer accepts that value.
        (Constant, _) => would_show_change(locked, inferred),
        // It would leave the Terraform schema. That must be accepted if the create requires the constant.
        (_, Constant) => !place.is_required(),
        _ => false,
    }
}

/// Whether plans would show a change if the `constant` became the default of the `argument`. Existing states lack that
/// value, so a refresh must supply it.
fn would_show_change(constant: &Attribute, argument: &Attribute) -> bool {
    let becomes_default = accepts_constant(argument, constant);
    // An added tag is a constant that an earlier run added to select a variant. The lock has it as never returned.
    let is_never_refreshed = !argument.is_readable() || is_added_tag(constant);
    becomes_default && is_never_refreshed
}
