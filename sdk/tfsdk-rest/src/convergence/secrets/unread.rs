//! Handles *unread* secrets: those for which a response has nothing, a mask or a hash.
//!
//! ```text
//! the state has                    then
//! "****", from an import           an update omits it, or the server would take the mask for the new password
//! "old", and an update has failed  the state forgets it, because no read can show whether the server has "new"
//! ```

use crate::convergence::visit::{Then, Traversal};
use crate::declaration::Attribute;
use crate::value::secrets::{mask, may_be_secret};
use crate::value::{changed, is_empty};
use std::collections::BTreeSet;
use tfsdk::Value;

/// Whether `stored`, from a response, cannot be compared with `secret`: it is empty, a mask or a password hash.
pub(crate) fn is_unread(attribute: &Attribute, stored: &Value, secret: &Value) -> bool {
    if !may_be_secret(attribute) {
        return false;
    }
    let Some(text) = stored.as_str().filter(|text| !text.is_empty()) else {
        return is_empty(stored);
    };
    let secret = secret.as_str().unwrap_or_default();
    let is_hashed = mask::is_hash(text) && !mask::is_hash(secret);
    // The beginning alone may be another, shorter secret.
    let is_masked = mask::abbreviates(text, secret) && !secret.starts_with(text);
    is_hashed || is_masked
}

/// Removes from a request the masks, such as `****`, and hashes that the state has for unconfigured secrets.
pub(crate) fn drop_masks(attributes: &'static [Attribute], config: &Value, object: &mut Value) {
    let traversal = Traversal::new(attributes, [&Value::Null, config]);
    traversal.visit(object, |place, value, [_, config]| {
        if place.attribute.is_kept_by_mask() {
            return Then::Skip;
        }
        // In a set or a reordered list, the configured counterpart is only a guess, so its null proves nothing.
        let is_unconfigured = config.is_null() && !place.is_guessed;
        let is_secret = place.is_sensitive || may_be_secret(place.attribute);
        if is_unconfigured && is_secret && is_mask_or_hash(place.attribute, value) {
            *value = Value::Null;
        }
        Then::Descend
    });
}

/// A hash is the real value of an attribute such as `password_hash`.
fn is_mask_or_hash(attribute: &Attribute, value: &Value) -> bool {
    let Some(text) = value.as_str() else {
        return false;
    };
    mask::is_mask(text) || (mask::is_hash(text) && !attribute.name.contains("hash"))
}

/// After a failed update: removes from `state` each old value that no read shows and that the update may have replaced.
/// `sent` names the top-level attributes in its accepted requests. The next plan then has a diff, whether the
/// configuration has the new value or the old one again.
pub(crate) fn forget_unread(
    attributes: &'static [Attribute],
    sent: &[&str],
    plan: &Value,
    state: &mut Value,
) {
    let traversal = Traversal::new(attributes, [plan]);
    traversal.visit(state, |place, value, [planned]| {
        let attribute = place.attribute;
        let is_top_level = !place.address().contains('.');
        if is_top_level && !sent.contains(&attribute.name) {
            return Then::Skip;
        }
        let may_be_masked = attribute.sensitive && value.as_str().is_some();
        let is_unverifiable = !attribute.returned || may_be_masked;
        if attribute.has_twin() && value.is_unknown() {
            // The prior value of a twin is known only to be set, and now not even that.
            *value = Value::unknown();
        } else if is_unverifiable && !planned.is_null() && changed(attribute, planned, value) {
            *value = forgotten(value, planned);
        }
        Then::Descend
    });
}

/// Like `forget_unread`, for a failure that a later run learns of. `state` then has the sent values at `addresses`.
pub(crate) fn forget_at(
    attributes: &'static [Attribute],
    addresses: &BTreeSet<String>,
    state: &mut Value,
) {
    Traversal::new(attributes, [&Value::Null]).visit(state, |place, value, _| {
        if addresses.contains(&place.address()) && !place.is_create_only {
            *value = forgotten(value, value);
        }
        Then::Descend
    });
}

/// What the state gets in place of `old`: null. A map keeps its old and its planned keys, with null values, so that a
/// later merge patch can remove those that the configuration lacks.
fn forgotten(old: &Value, planned: &Value) -> Value {
    let (Some(old), Some(planned)) = (old.as_map(), planned.as_map()) else {
        return Value::Null;
    };
    Value::map((old.keys().chain(planned.keys())).map(|key| (key, Value::Null)))
}
