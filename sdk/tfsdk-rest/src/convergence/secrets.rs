//! Keeps a secret that the API returned once, when later responses omit or mask it, until a request renews it.
//! Keeps masks out of requests, and write-only values out of the memory.

use super::memory::{Fact, Memory};
use super::visit::{Peers, inside, visit};
use crate::declaration::{Attribute, Kind, Plan, Presence, Resource};
use crate::value::secrets::{mask, may_be_secret};
use crate::value::{changed, is_empty, member};
use crate::wire::identity;
use tfsdk::Value;
use tfsdk_conventions::secret;

/// `memory` without the values that it has of write-only arguments, which were ordinary ones in an earlier release of
/// the provider; `None` if it has no such value.
pub(crate) fn without_write_only(
    attributes: &'static [Attribute],
    memory: &Memory,
    state: &Value,
) -> Option<Memory> {
    if !memory.has_anywhere(Fact::Sent) || !Kind::Object(attributes).has(|one| one.write_only) {
        return None;
    }
    let (mut rest, root) = (memory.clone(), Peers::root(state, &Value::Null));
    visit(
        attributes,
        &mut state.clone(),
        &root,
        &mut |one, _, peers| {
            let holds_value = one.write_only || one.kind.has(|inner| inner.write_only);
            let sent = memory.value(&peers.key, Fact::Sent, &one.kind);
            if holds_value && sent.is_some_and(|sent| has_write_only(one, &sent)) {
                rest.forget(&peers.key);
            }
            holds_value
        },
    );
    (rest != *memory).then_some(rest)
}

fn has_write_only(attribute: &Attribute, value: &Value) -> bool {
    let mut is_found = attribute.write_only && !value.is_null();
    let root = Peers::root(&Value::Null, &Value::Null);
    inside(
        &attribute.kind,
        &mut value.clone(),
        &root,
        &mut |one, value, _| {
            is_found |= one.write_only && !value.is_null();
            true
        },
    );
    is_found
}

/// Removes from a request the masks, such as `****`, and hashes that the state has for unconfigured secrets.
pub(crate) fn drop_masks(attributes: &'static [Attribute], config: &Value, object: &mut Value) {
    let root = Peers::root(&Value::Null, config);
    visit(attributes, object, &root, &mut |attribute, value, peers| {
        let is_hidden =
            |text| mask::is_mask(text) || mask::is_hash(text) && !attribute.name.contains("hash");
        if peers.other.is_null()
            && !peers.guessed
            && value.as_str().is_some_and(is_hidden)
            && (peers.secret || may_be_secret(attribute))
        {
            *value = Value::Null;
        }
        true
    });
}

/// Copies into `stored` each secret of `known` that the server generated and no longer shows.
pub(crate) fn keep_secrets(attributes: &'static [Attribute], known: &Value, stored: &mut Value) {
    if known == stored {
        return;
    }
    let root = Peers::root(known, &Value::Null);
    visit(attributes, stored, &root, &mut |attribute, value, peers| {
        let known = peers.prior;
        let is_cleared = attribute.sensitive && attribute.is_reset() && is_empty(value);
        if value == known || is_empty(known) || is_cleared || peers.excluded {
            return false;
        }
        let is_hidden = is_hidden(attribute, value, known);
        if is_hidden && is_generated(attribute, peers, known) && known.is_wholly_known() {
            *value = known.clone();
        }
        !is_hidden
    });
}

/// After a failed update: takes the old values out of `state` that no read shows and that an accepted request, with the
/// attributes `sent`, may have replaced. The next apply then sends the configured one, whichever that is.
pub(crate) fn forget_unread(
    attributes: &'static [Attribute],
    sent: &[&str],
    plan: &Value,
    state: &mut Value,
) {
    let root = Peers::root(plan, &Value::Null);
    visit(attributes, state, &root, &mut |attribute, value, peers| {
        let is_sent = peers.address().contains('.') || sent.contains(&attribute.name);
        let is_hidden = !attribute.returned || attribute.sensitive && value.as_str().is_some();
        if is_sent && is_hidden && !peers.prior.is_null() && changed(attribute, peers.prior, value)
        {
            // A merge patch needs the keys of both maps, to remove those that the configuration lacks.
            let maps = value.as_map().zip(peers.prior.as_map());
            let keys = maps.map(|(old, new)| old.keys().chain(new.keys()));
            let blank = keys.map(|keys| Value::map(keys.map(|key| (key, Value::Null))));
            *value = blank.unwrap_or_default();
        }
        is_sent
    });
}

/// Gives the secrets that `plan` leaves unknown their `prior` values, which stay valid until a request renews them.
pub(crate) fn keep_open_secrets(attributes: &'static [Attribute], prior: &Value, plan: &mut Value) {
    let root = Peers::root(prior, &Value::Null);
    visit(attributes, plan, &root, &mut |attribute, value, peers| {
        let is_unread = attribute.is_argument() && !attribute.returned;
        let is_kept = attribute.sensitive && (attribute.plan == Plan::KeepsPriorValue || is_unread);
        let has_prior = !peers.renamed && !peers.prior.is_null();
        if value.is_unknown() && (is_kept || attribute.is_kept_unread()) && has_prior {
            value.clone_from(peers.prior);
        }
        value != peers.prior
    });
}

/// Copies into `state` each generated secret that `response`, the response to a follow-up request, shows. Returns the
/// addresses of those for which it has the mask of another value.
pub(crate) fn renew_secrets(
    resource: &Resource,
    [config, response]: [&Value; 2],
    state: &mut Value,
) -> Vec<String> {
    let (root, identity) = (Peers::root(response, config), identity(resource));
    let (attributes, mut outdated) = (resource.attributes, Vec::new());
    visit(attributes, state, &root, &mut |attribute, value, peers| {
        let (shown, text) = (peers.prior, peers.prior.as_str().unwrap_or_default());
        let is_new = peers.other.is_null()
            && is_generated(attribute, peers, shown)
            && !is_hidden(attribute, shown, value)
            && !(attribute.is_argument() && mask::is_hash(text))
            && !identity.contains(&peers.address().as_str());
        if is_new && mask::is_mask(text) {
            outdated.extend((shown != value && !is_empty(value)).then(|| peers.address()));
        // The response may have only a part of an object.
        } else if is_new && (attribute.kind.members().is_empty() || is_empty(value)) {
            value.clone_from(shown);
        }
        !is_empty(shown)
    });
    outdated
}

/// Makes the generated secrets in `plan` unknown, because a request may renew them.
pub(crate) fn expect_new_secrets(resource: &Resource, config: &Value, plan: &mut Value) {
    let (root, identity) = (Peers::root(&Value::Null, config), identity(resource));
    let attributes = resource.attributes;
    visit(attributes, plan, &root, &mut |attribute, value, peers| {
        let address = peers.address();
        let is_generated = match attribute.presence {
            Presence::Computed => {
                may_be_secret(attribute) || !attribute.returned && has_secret(attribute, value)
            }
            Presence::OptionalComputed => {
                attribute.sensitive
                    && attribute.default.is_none()
                    && !attribute.replaces
                    && !address.contains('.')
            }
            _ => false,
        };
        let is_open = peers.other.is_null() && attribute.may_follow_name();
        if is_generated && is_open && !identity.contains(&address.as_str()) {
            *value = Value::unknown();
        }
        !peers.guessed
    });
}

/// Whether `value` is a secret that the server chooses, or another value that only the state has.
fn is_generated(attribute: &Attribute, peers: &Peers<'_>, value: &Value) -> bool {
    match attribute.presence {
        Presence::Computed => peers.secret || has_secret(attribute, value),
        Presence::OptionalComputed => peers.secret || attribute.is_kept_unread(),
        _ => false,
    }
}

/// Whether a response omits or masks the secret `known`.
fn is_hidden(attribute: &Attribute, shown: &Value, known: &Value) -> bool {
    // An argument may really have become a part of its old value.
    let is_shortened = |(shown, secret): (&str, &str)| {
        let is_part = secret.starts_with(shown)
            || secret.ends_with(shown)
            || matches!(attribute.kind, Kind::Json);
        mask::abbreviates(shown, secret) && !(is_part && attribute.is_argument())
    };
    is_empty(shown) || shown.as_str().zip(known.as_str()).is_some_and(is_shortened)
}

/// Whether `shown`, from a response, cannot be compared with `secret`: it is empty, a mask or a password hash.
pub(crate) fn is_unread(attribute: &Attribute, shown: &Value, secret: &Value) -> bool {
    let hides = |shown: &str| {
        let secret = secret.as_str().unwrap_or_default();
        mask::is_hash(shown) && !mask::is_hash(secret)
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
