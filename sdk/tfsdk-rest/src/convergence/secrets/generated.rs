//! Keeps a secret that the server has generated and returned once, until a request renews it.
//!
//! ```text
//! state         response                              new state
//! "abcd1234"    a read with nothing, or "****1234"    "abcd1234"
//! "abcd1234"    a rotation with "wxyz9876"            "wxyz9876"
//! "abcd1234"    a rotation with "****9876"            "abcd1234", reported as outdated
//! ```
//!
//! Before an update, `expect_new_secrets` makes the secrets unknown that a request may renew, and
//! `restore_unknown_secrets` gives requests the prior ones. Afterwards `renew_secrets` takes the new ones from a
//! response. `keep_secrets` runs on responses that may hide them.

use crate::convergence::visit::{Place, Then, Traversal, descend_if};
use crate::declaration::{Attribute, Kind, Plan, Presence, Resource};
use crate::value::secrets::{mask, may_be_secret};
use crate::value::{is_empty, member};
use crate::wire::identity;
use tfsdk::Value;
use tfsdk_conventions::secret;

/// A shorter string is not taken for a token by its shape alone.
const MIN_TOKEN_LENGTH: usize = 32;

/// Copies into `stored` each secret of `known`, an earlier state or response, that the server generated and no longer
/// shows.
pub(crate) fn keep_secrets(attributes: &'static [Attribute], known: &Value, stored: &mut Value) {
    if known == stored {
        return;
    }
    let traversal = Traversal::new(attributes, [known]);
    traversal.visit(stored, |place, stored, [known]| {
        let attribute = place.attribute;
        if stored == known || is_empty(known) || place.is_of_other_variant {
            return Then::Skip;
        }
        // A secret that a removal clears may really be gone.
        let is_cleared = attribute.sensitive && attribute.is_reset() && is_empty(stored);
        if is_cleared {
            return Then::Skip;
        }
        if !hides(attribute, stored, known) {
            return Then::Descend;
        }
        if is_kept_if_hidden(place, known) && known.is_wholly_known() {
            stored.clone_from(known);
        }
        Then::Skip
    });
}

/// Gives the secrets that `plan` leaves unknown their `prior` values, which stay valid until a request renews them.
pub(crate) fn restore_unknown_secrets(
    attributes: &'static [Attribute],
    prior: &Value,
    plan: &mut Value,
) {
    let traversal = Traversal::new(attributes, [prior]);
    traversal.visit(plan, |place, planned, [prior]| {
        // A list element with another key or name may be a new one, to which the prior secret does not belong.
        let has_prior = !place.in_renamed_element && !prior.is_null();
        if planned.is_unknown() && has_prior && outlasts_updates(place.attribute) {
            planned.clone_from(prior);
        }
        descend_if(planned != prior)
    });
}

/// Whether the prior value is still valid after an update: a secret that is set once or never returned, or another
/// value that only the state has.
fn outlasts_updates(attribute: &Attribute) -> bool {
    let is_unreturned_argument = attribute.is_argument() && !attribute.returned;
    let is_lasting = attribute.plan == Plan::KeepsPriorValue || is_unreturned_argument;
    (attribute.sensitive && is_lasting) || attribute.is_kept_unread()
}

/// Makes the generated secrets in `plan` unknown, because a request may renew them.
pub(crate) fn expect_new_secrets(resource: &Resource, config: &Value, plan: &mut Value) {
    let identity = identity(resource);
    // The configuration comes second, because `is_guessed` describes only the second object.
    let traversal = Traversal::new(resource.attributes, [&Value::Null, config]);
    traversal.visit(plan, |place, planned, [_, config]| {
        let is_id = identity.contains(&place.address().as_str());
        // `may_follow_name` is false if the declaration states that the value survives updates such as a rename.
        let may_change = config.is_null() && place.attribute.may_follow_name() && !is_id;
        if may_change && may_be_renewed(place, planned) {
            *planned = Value::unknown();
        }
        // In a set or a reordered list, it is only a guess which configured element belongs to a planned one.
        descend_if(!place.is_guessed)
    });
}

/// Whether the plan must make the value unknown, because a request may renew it. That adds a diff, so it needs more
/// evidence than [`is_kept_if_hidden`]: a value that merely seems secret counts only if reads do not return it.
fn may_be_renewed(place: &Place<'_>, value: &Value) -> bool {
    let attribute = place.attribute;
    match attribute.presence {
        Presence::Computed if may_be_secret(attribute) => true,
        Presence::Computed => !attribute.returned && seems_secret(attribute, value),
        // The server is free to choose an argument only if it has no default, and an update can change it.
        Presence::OptionalComputed => {
            let is_top_level = !place.address().contains('.');
            is_top_level
                && attribute.sensitive
                && attribute.default.is_none()
                && !attribute.replaces
        }
        _ => false,
    }
}

/// Copies into `state` each generated secret that `response`, the response to a follow-up request, shows. Returns the
/// addresses of those for which it has the mask of another value.
pub(crate) fn renew_secrets(
    resource: &Resource,
    [config, response]: [&Value; 2],
    state: &mut Value,
) -> Vec<String> {
    let identity = identity(resource);
    let mut outdated = Vec::new();
    let traversal = Traversal::new(resource.attributes, [response, config]);
    traversal.visit(state, |place, known, [returned, config]| {
        let is_id = identity.contains(&place.address().as_str());
        if config.is_null() && !is_id && shows_other_secret(place, returned, known) {
            let is_mask = mask::is_mask(returned.as_str().unwrap_or_default());
            // The mask of another value shows that the secret was renewed, but not to what.
            if is_mask && returned != known && !is_empty(known) {
                outdated.push(place.address());
            }
            // The response may have only a part of an object, so a known one is renewed member by member.
            let is_taken_whole = place.attribute.kind.members().is_empty() || is_empty(known);
            if !is_mask && is_taken_whole {
                known.clone_from(returned);
            }
        }
        descend_if(!is_empty(returned))
    });
    outdated
}

/// Whether `returned` is a generated secret that does not merely hide the `known` one. The hash of an argument, such as
/// a password, is no new secret.
fn shows_other_secret(place: &Place<'_>, returned: &Value, known: &Value) -> bool {
    let attribute = place.attribute;
    let is_hashed_argument =
        attribute.is_argument() && mask::is_hash(returned.as_str().unwrap_or_default());
    is_kept_if_hidden(place, returned) && !hides(attribute, returned, known) && !is_hashed_argument
}

/// Whether the state keeps `value` when a response hides it: it is a secret that the server has generated, or an
/// unconfigured value that no read returns (`is_kept_unread`). A configured secret comes from the plan instead.
fn is_kept_if_hidden(place: &Place<'_>, value: &Value) -> bool {
    let attribute = place.attribute;
    match attribute.presence {
        Presence::Computed => place.is_sensitive || seems_secret(attribute, value),
        Presence::OptionalComputed => place.is_sensitive || attribute.is_kept_unread(),
        _ => false,
    }
}

/// Whether `returned` omits or masks the secret `known`.
fn hides(attribute: &Attribute, returned: &Value, known: &Value) -> bool {
    if is_empty(returned) {
        return true;
    }
    let (Some(returned), Some(known)) = (returned.as_str(), known.as_str()) else {
        return false;
    };
    // An argument may really have been shortened, or a document have lost members. That is drift, and no mask.
    let may_be_part = known.starts_with(returned)
        || known.ends_with(returned)
        || matches!(attribute.kind, Kind::Json);
    if attribute.is_argument() && may_be_part {
        return false;
    }
    mask::abbreviates(returned, known)
}

/// Whether `value` is or contains a secret, judging also by its name and shape. Documents often fail to mark one, and a
/// lost secret costs more than an outdated value.
fn seems_secret(attribute: &Attribute, value: &Value) -> bool {
    if is_empty(value) {
        return false;
    }
    if attribute.sensitive || secret::may_be_generated(attribute.name) {
        return true;
    }
    if let Kind::Object(members) = attribute.kind {
        return (members.iter()).any(|inner| seems_secret(inner, member(value, inner.name)));
    }
    let is_id = attribute.name.rsplit('_').next() == Some("id");
    !is_id && value.as_str().is_some_and(looks_like_token)
}

fn looks_like_token(text: &str) -> bool {
    let is_of_token =
        |character: char| character.is_ascii_alphanumeric() || "_+=".contains(character);
    text.len() >= MIN_TOKEN_LENGTH && text.chars().all(is_of_token)
}
