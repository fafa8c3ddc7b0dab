//! Decides whether a merged attribute is required, optional or computed, and what its omission means.
//!
//! A configuration that omits the attribute must stay valid and plan no change, unless the API has come to require the
//! value or has changed its default.
//!
//! ```text
//! locked              inferred                            merged
//! required            optional                            optional
//! optional            required, but not by the create     optional
//! computed            optional                            optional and computed
//! constant "disk"     optional                            optional and computed, with the default "disk"
//! default 10          default 20                          default 20
//! ```
//!
//! The *plan rule* says whether an update leaves a computed value known. The *reset* says what the value becomes when
//! the argument is removed from the configuration, and `clear` how a request expresses that.

use super::Pair;
use crate::lower::attribute::only_values::has_one_value;
use crate::lower::locked::attribute::constants::{accepts_constant, passes_validators};
use crate::lower::locked::attribute::omission::leave_to_server;
use crate::lower::locked::body::is_sent;
use crate::lower::locked::place::Place;
use crate::model::{Attribute, Fact, Literal, PlanRule, Presence, Reset, Sent};

/// What becomes of the inferred presence.
enum Outcome {
    AsInferred,
    /// It stays computed, with the locked plan rule.
    LockedPlanRule,
    /// The locked constant becomes the argument's default, so that requests stay the same.
    ConstantAsDefault,
    /// A computed attribute becomes an argument. No existing configuration sets it, so omitting it must leave the
    /// server's value.
    LeftToServer,
    /// It stays optional in the same way as in the lock.
    LockedOptional,
}

/// Restores the locked presence, default and plan rule in `merged`, which has the inferred ones.
pub fn keep(pair: Pair<'_>, place: &Place<'_>, merged: &mut Attribute) {
    let locked = pair.locked;
    match outcome(pair, place) {
        Outcome::AsInferred => {}
        Outcome::LockedPlanRule => merged.plan = locked.plan,
        Outcome::ConstantAsDefault => {
            (merged.presence, merged.plan) =
                (Presence::OptionalComputed, PlanRule::KeepsPriorValue);
            (merged.default, merged.reset) = (locked.default.clone(), None);
        }
        Outcome::LeftToServer => {
            leave_to_server(merged);
            (merged.presence, merged.plan) = (Presence::OptionalComputed, locked.plan);
        }
        Outcome::LockedOptional => keep_optional(pair, merged),
    }
}

fn outcome(pair: Pair<'_>, place: &Place<'_>) -> Outcome {
    use Presence::{Computed, Constant, Required};
    let Pair {
        locked, inferred, ..
    } = pair;
    match (locked.presence, inferred.presence) {
        // Only a lock with an update has decided whether updates change the value.
        (Computed, Computed) if pair.merge.had_update => Outcome::LockedPlanRule,
        // No configuration omits it, or none can set it.
        (Required, _) | (_, Constant | Computed) => Outcome::AsInferred,
        _ if has_one_value(locked) && accepts_constant(inferred, locked) => {
            Outcome::ConstantAsDefault
        }
        // The API no longer accepts the constant's value.
        (Constant, _) => Outcome::AsInferred,
        // From here on, existing configurations may omit the attribute, and inference makes it an argument.
        _ if is_omission_harmful(pair, place) => Outcome::AsInferred,
        (Computed, _) => Outcome::LeftToServer,
        _ if becomes_generated_secret(locked, inferred) => Outcome::AsInferred,
        // The API really applies the new default.
        _ if has_other_default(locked, inferred) => Outcome::AsInferred,
        _ => Outcome::LockedOptional,
    }
}

/// Whether a configuration that omits the attribute would fail or lose data with the locked presence.
fn is_omission_harmful(pair: Pair<'_>, place: &Place<'_>) -> bool {
    // The elements of such a collection are also resources of their own, and an update would undo what those have done.
    let undoes_children = pair.inferred.is(Fact::ManagedByChildren);
    let is_rejected = is_required_by_api(pair, place) && !has_usable_default(pair.locked, place);
    undoes_children || is_rejected
}

/// Makes `merged` optional in the same way as the locked attribute.
fn keep_optional(pair: Pair<'_>, merged: &mut Attribute) {
    let Pair {
        locked, inferred, ..
    } = pair;
    (merged.presence, merged.plan, merged.clear) = (locked.presence, locked.plan, locked.clear);
    (merged.default, merged.reset) = (locked.default.clone(), locked.reset.clone());
    merged.handling.keeps_unconfigured = locked.handling.keeps_unconfigured;
    // A follow-up request can reset the value on removal, which the locked attribute may not have known.
    if inferred.handling.reset_by_follow_up && locked.presence == inferred.presence {
        merged.reset = merged.reset.take().or(inferred.reset.clone());
    }
    let is_one_of_variant = merged.is_form();
    // If the locked attribute was never read back and this one is, the first refresh will find the server's value.
    // That must not count as drift.
    if pair.is_newly_read(merged) && merged.default.is_none() && !is_one_of_variant {
        leave_to_server(merged);
    }
    // The document no longer allows the locked default.
    if let Some(default) = &merged.default
        && !passes_validators(merged, default)
    {
        (merged.presence, merged.plan) = (inferred.presence, inferred.plan);
        merged.default.clone_from(&inferred.default);
    }
}

/// Whether the document demands the value, so that `required` is more than a guess of inference.
fn is_required_by_api(pair: Pair<'_>, place: &Place<'_>) -> bool {
    let Pair {
        locked, inferred, ..
    } = pair;
    if inferred.presence != Presence::Required {
        return false;
    }
    if pair.is_in_create_path() || place.is_required() {
        return true;
    }
    // A request body has the locked property, and the create does not require it.
    if place.is_writable() {
        return false;
    }
    // No body has the locked property. Inference is trusted for a parameter, and for a value that it sends elsewhere.
    // `Sent` speaks only of request bodies, so an argument that is never sent in one is a parameter.
    let is_parameter = inferred.sent == Sent::Never && locked.sent == Sent::Never;
    is_parameter || is_sent(inferred)
}

/// Whether the locked default can fill a required property: the document still has a default, or an earlier merge has
/// made this one from a constant and marked it as `Kept`.
fn has_usable_default(locked: &Attribute, place: &Place<'_>) -> bool {
    locked.default.is_some() && (place.has_default() || locked.is(Fact::Kept))
}

/// Whether the server generates an omitted secret that only the create returns. An attribute that is not computed
/// would lose it.
fn becomes_generated_secret(locked: &Attribute, inferred: &Attribute) -> bool {
    locked.presence == Presence::Optional
        && inferred.presence == Presence::OptionalComputed
        && inferred.sensitive
        && !inferred.is_readable()
        && inferred.default.is_none()
}

fn has_other_default(locked: &Attribute, inferred: &Attribute) -> bool {
    match (value_if_omitted(locked), value_if_omitted(inferred)) {
        (Some(locked), Some(inferred)) => locked != inferred,
        _ => false,
    }
}

fn value_if_omitted(attribute: &Attribute) -> Option<&Literal> {
    match &attribute.reset {
        Some(Reset::To(value)) => Some(value),
        _ => attribute.default.as_ref(),
    }
}
