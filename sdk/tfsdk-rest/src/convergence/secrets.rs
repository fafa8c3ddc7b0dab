//! Keeps a secret that the API returned once, when later responses omit or mask it.

use super::visit::{Peers, visit};
use crate::declaration::{Attribute, Kind, Presence};
use crate::value::secrets::{mask, may_be_secret};
use crate::value::{is_empty, member};
use tfsdk::Value;
use tfsdk_conventions::secret;

/// Removes from a request the masks, such as `****`, that the state has for unconfigured secrets.
pub(crate) fn drop_masks(attributes: &'static [Attribute], config: &Value, object: &mut Value) {
    visit(
        attributes,
        object,
        &Peers::root(&Value::Null, config),
        &mut |_, value, peers| {
            if peers.secret
                && peers.other.is_null()
                && !peers.guessed
                && value.as_str().is_some_and(mask::is_mask)
            {
                *value = Value::Null;
            }
            true
        },
    );
}

/// Copies into `stored` each secret of `known` that the server generated and no longer shows.
pub(crate) fn keep_secrets(attributes: &'static [Attribute], known: &Value, stored: &mut Value) {
    if known == stored {
        return;
    }
    visit(
        attributes,
        stored,
        &Peers::root(known, &Value::Null),
        &mut |attribute, value, peers| {
            let known = peers.prior;
            if value == known || is_empty(known) {
                return false;
            }
            // An argument may really have become a part of its old value.
            let is_shortened = |shown: &str, secret: &str| {
                let is_part = secret.starts_with(shown)
                    || secret.ends_with(shown)
                    || matches!(attribute.kind, Kind::Json);
                mask::abbreviates(shown, secret) && !(is_part && attribute.is_argument())
            };
            let is_hidden = is_empty(value)
                || value
                    .as_str()
                    .zip(known.as_str())
                    .is_some_and(|(shown, secret)| is_shortened(shown, secret));
            let is_secret = match attribute.presence {
                Presence::Computed => peers.secret || has_secret(attribute, known),
                Presence::OptionalComputed => peers.secret,
                _ => false,
            };
            if is_hidden && is_secret && known.is_wholly_known() {
                *value = known.clone();
            }
            !is_hidden
        },
    );
}

/// Whether `shown`, from a response, cannot be compared with `secret`: it is empty, a mask or a password hash.
pub(crate) fn is_unread(attribute: &Attribute, shown: &Value, secret: &Value) -> bool {
    let is_hash = |text: &str| text.starts_with('$') && text.matches('$').count() > 2;
    let hides = |shown: &str| {
        let secret = secret.as_str().unwrap_or_default();
        is_hash(shown) && !is_hash(secret)
            || !secret.starts_with(shown) && mask::abbreviates(shown, secret)
    };
    (is_empty(shown) || shown.as_str().is_some_and(hides)) && may_be_secret(attribute)
}

/// Whether `value` is or contains a secret, judging also by its name and shape. Documents often fail to mark one, and a
/// lost secret costs more than an outdated value.
fn has_secret(attribute: &Attribute, value: &Value) -> bool {
    let noun = attribute.name.rsplit('_').next().unwrap_or_default();
    let is_token = |text: &str| {
        text.len() >= 32
            && text
                .chars()
                .all(|one| one.is_ascii_alphanumeric() || "_+=".contains(one))
    };
    !is_empty(value)
        && match attribute.kind {
            _ if attribute.sensitive || secret::may_be_generated(attribute.name) => true,
            Kind::Object(members) => members
                .iter()
                .any(|one| has_secret(one, member(value, one.name))),
            _ => noun != "id" && value.as_str().is_some_and(is_token),
        }
}
