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

use super::Pair;
use crate::lower::locked::body::is_sent;
use crate::lower::locked::place::Place;
use crate::model::{Attribute, Fact, Kind, Literal, PlanRule, Presence, Reset, Returned, Sent};

/// Restores the locked presence, default and plan rule in `merged`, which has the inferred ones. An empty arm therefore
/// lets inference decide.
///
/// The *plan rule* says whether an update leaves a computed value known. The *reset* says what the value becomes when
/// the argument is removed from the configuration.
pub fn keep(pair: Pair<'_>, place: &Place<'_>, merged: &mut Attribute) {
    use Presence::{Computed, Constant, OptionalComputed, Required};
    let Pair {
        locked, inferred, ..
    } = pair;
    match (locked.presence, inferred.presence) {
        // Only a lock with an update has decided whether updates change the value.
        (Computed, Computed) if pair.merge.had_update => merged.plan = locked.plan,
        // No configuration omits it, or none can set it.
        (Required, _) | (_, Constant | Computed) => {}
        // The constant becomes the argument's default, so that requests stay the same.
        (Constant, _) if accepts_constant(inferred, locked) => {
            (merged.presence, merged.plan) = (OptionalComputed, PlanRule::KeepsPriorValue);
            (merged.default, merged.reset) = (locked.default.clone(), None);
        }
        // The API no longer accepts the constant's value.
        (Constant, _) => {}
        // The elements of this collection are also resources of their own. With the locked presence, an update would
        // undo what those have done.
        _ if inferred.is(Fact::ManagedByChildren) => {}
        // The API rejects a request without the value, so configurations must set it.
        _ if is_required_by_api(pair, place) && !has_usable_default(locked, place) => {}
        // No existing configuration sets it, so omitting it must leave the server's value.
        (Computed, _) => {
            leave_to_server(merged);
            (merged.presence, merged.plan) = (OptionalComputed, locked.plan);
        }
        _ if becomes_generated_secret(locked, inferred) => {}
        // The API really applies the new default.
        _ if has_other_default(locked, inferred) => {}
        _ => keep_optional(pair, merged),
    }
}

/// Makes `merged` optional in the same way as the locked attribute.
fn keep_optional(pair: Pair<'_>, merged: &mut Attribute) {
    let Pair {
        locked, inferred, ..
    } = pair;
    (merged.presence, merged.plan, merged.clear) = (locked.presence, locked.plan, locked.clear);
    (merged.default, merged.reset) = (locked.default.clone(), locked.reset.clone());
    // A follow-up request can reset the value on removal, which the locked attribute may not have known.
    if inferred.is(Fact::ResetByFollowUp) && locked.presence == inferred.presence {
        merged.reset = merged.reset.take().or(inferred.reset.clone());
    }
    // The first refresh will find the server's value, which must not count as drift.
    if pair.is_newly_read(merged) && merged.default.is_none() && !merged.is_form() {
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
    // Where no request body has the locked property, nothing contradicts inference.
    let is_parameter = inferred.sent == Sent::Never && locked.sent == Sent::Never;
    !place.is_writable() && (is_parameter || is_sent(inferred))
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

/// Makes the attribute an optional argument whose omission plans no change to an existing object.
pub fn leave_to_server(attribute: &mut Attribute) {
    attribute.default = None;
    // A computed attribute needs a response that supplies its value.
    if !attribute.is_readable() {
        (attribute.presence, attribute.plan) = (Presence::Optional, PlanRule::AsConfigured);
        return;
    }
    let was_cleared_on_removal = attribute.presence == Presence::Optional;
    attribute.presence = Presence::OptionalComputed;
    if attribute.plan == PlanRule::AsConfigured {
        attribute.plan = PlanRule::KeepsPriorValue;
    }
    // Removing the argument later lets the server choose again. A boolean or a secret just keeps its value, and a
    // nullable property is still sent as null.
    attribute.reset = match attribute.reset.take() {
        _ if attribute.kind == Kind::Boolean || attribute.sensitive => None,
        Some(Reset::Null) => Some(Reset::Null),
        Some(_) => Some(Reset::Server),
        None => was_cleared_on_removal.then_some(Reset::Server),
    };
}

/// Whether it is a constant that `fit::mend` added in an earlier run, to select a variant.
pub fn is_added_tag(locked: &Attribute) -> bool {
    (locked.presence, locked.returned) == (Presence::Constant, Returned::Never)
        && locked.is(Fact::Kept)
}

/// Whether the value of the `constant` is a valid value of the `argument`.
pub fn accepts_constant(argument: &Attribute, constant: &Attribute) -> bool {
    let Some(value) = &constant.default else {
        return false;
    };
    let has_type = matches!(
        (value, &argument.kind),
        (Literal::String(_), Kind::String | Kind::Scalar(_))
            | (Literal::Number(_), Kind::Integer | Kind::Number)
            | (Literal::Boolean(_), Kind::Boolean)
    );
    has_type && passes_validators(argument, value)
}

fn passes_validators(attribute: &Attribute, value: &Literal) -> bool {
    let mut validators = attribute.validators.iter();
    validators.all(|validator| validator.refuses(value).is_none())
}
