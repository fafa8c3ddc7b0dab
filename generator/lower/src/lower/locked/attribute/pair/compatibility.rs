//! Decides whether a locked attribute can be combined with the inferred one for the same property.
//!
//! It cannot if the inferred attribute would take something from users that the mapping has not asked to change.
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
use super::presence::{accepts_constant, is_added_tag};
use crate::lower::locked::attribute::{Usage, kinds, reasons};
use crate::lower::locked::body::{is_sent, request_pointer};
use crate::lower::locked::place::Place;
use crate::lower::overrides::settings::make_computed;
use crate::model::{Attribute, Presence, Returned, Sent};

pub fn can_combine(pair: Pair<'_>, place: &Place<'_>) -> bool {
    let is_use_lost = match pair.merge.usage {
        Usage::Read => is_result_lost(pair),
        Usage::Configured => is_configured_use_lost(pair, place),
    };
    !has_other_type(pair) && !has_other_path(pair) && !is_use_lost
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
    let is_read_elsewhere = locked.returned == Returned::Always && locked.wire != inferred.wire;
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
        // The constant would become the default of an argument. The states of existing objects lack that value, and no
        // refresh would supply it, so plans would show a change.
        (Constant, _) => {
            let is_never_refreshed = !inferred.is_readable() || is_added_tag(locked);
            is_never_refreshed && accepts_constant(inferred, locked)
        }
        // It would leave the Terraform schema. That must be accepted if the create requires the constant.
        (_, Constant) => !place.is_required(),
        _ => false,
    }
}

/// The inferred argument as a computed attribute, if the locked one is computed and must stay so. A computed attribute
/// normally becomes optional once the API takes it, but not if that would constrain existing configurations; see
/// [`can_be_optional`].
pub fn kept_computed(pair: Pair<'_>, place: &Place<'_>) -> Option<Attribute> {
    let Pair {
        locked, inferred, ..
    } = pair;
    let becomes_argument = locked.presence == Presence::Computed && inferred.presence.is_argument();
    // The create needs the value, the mapping decides, or it is a data source's result, which nobody configures.
    let follows_inference = pair.is_in_create_path()
        || pair.mapped.presence
        || place.is_required()
        || pair.merge.usage == Usage::Read;
    if !becomes_argument || follows_inference || can_be_optional(inferred) {
        return None;
    }
    // The inferred attribute cannot stand in for a locked one whose value it does not read.
    if locked.is_readable() && !inferred.is_readable() {
        return None;
    }
    let mut computed = inferred.clone();
    make_computed(&mut computed);
    keep_computed_members(locked, &mut computed);
    (computed.plan, computed.reset) = (locked.plan, None);
    Some(computed)
}

/// Whether a body has the argument, and neither it nor a member forces replacement or demands a value.
fn can_be_optional(argument: &Attribute) -> bool {
    let constrains_configuration = |member: &Attribute| {
        member.replaces || matches!(member.presence, Presence::Required | Presence::Constant)
    };
    !argument.replaces
        && argument.sent != Sent::Never
        && !argument.kind.contains(constrains_configuration)
}

/// Restores the computed members that inference has made constants, which users could not read.
fn keep_computed_members(locked: &Attribute, attribute: &mut Attribute) {
    let (Some(locked_members), Some(members)) = (locked.kind.object(), attribute.kind.object_mut())
    else {
        return;
    };
    for member in members.values_mut() {
        let Some(locked) = locked_members
            .values()
            .find(|other| other.wire == member.wire)
        else {
            continue;
        };
        if locked.presence == Presence::Computed && member.presence == Presence::Constant {
            *member = reasons::marked_as_kept(locked.clone());
        }
        keep_computed_members(locked, member);
    }
}
