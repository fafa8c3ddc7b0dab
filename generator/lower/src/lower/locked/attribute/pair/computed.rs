//! Keeps a computed attribute computed, although inference now makes it an argument.
//!
//! A computed attribute normally becomes optional once the API takes it. It does not if that would constrain existing
//! configurations.
//!
//! ```text
//! locked              inferred                                merged
//! zone: computed      optional                                optional and computed
//! zone: computed      optional, forces replacement            computed
//! disk: computed      optional, with a required `disk.size`   computed
//! ```

use super::Pair;
use crate::lower::locked::attribute::{Usage, reasons};
use crate::lower::locked::place::Place;
use crate::lower::overrides::settings::make_computed;
use crate::model::{Attribute, Presence, Sent};

/// Whether the merge must use [`from_inferred`] in place of the inferred argument.
pub fn replaces_inferred(pair: Pair<'_>, place: &Place<'_>) -> bool {
    let Pair {
        locked, inferred, ..
    } = pair;
    let becomes_argument = locked.presence == Presence::Computed && inferred.presence.is_argument();
    // Nobody configures the result of a data source.
    if !becomes_argument || pair.merge.usage == Usage::Read {
        return false;
    }
    let is_needed_by_create = pair.is_in_create_path() || place.is_required();
    if is_needed_by_create || pair.mapped.presence || can_be_optional(inferred) {
        return false;
    }
    // A computed form of an unread argument would have no value. `compatibility` then keeps the locked attribute whole.
    let would_lose_value = locked.is_readable() && !inferred.is_readable();
    !would_lose_value
}

/// The inferred argument as a computed attribute.
pub fn from_inferred(pair: Pair<'_>) -> Attribute {
    let mut computed = pair.inferred.clone();
    make_computed(&mut computed);
    keep_computed_members(pair.locked, &mut computed);
    (computed.plan, computed.reset) = (pair.locked.plan, None);
    computed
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
