//! Plans the default for an optional and computed argument that is not configured, where Terraform would keep the prior
//! value. The memory shows whether the last apply configured it, and which default the server once chose.
//!
//! ```text
//! prior    was configured    default    plan
//! 5        yes               3          3
//! 5        yes               unknown    (known after apply)
//! 5        no                unknown    5, the server's choice
//! true     no                unknown    false, since flags are enforced
//! ```
//!
//! A *reset* argument returns to its default when it is removed. An *enforced* one (a boolean, or one with a declared
//! default) also returns to it after drift, although it was never configured. One with `keeps_unconfigured` does so only
//! once users have removed it. A removed secret is planned as unknown too.

use crate::convergence::is_respelled;
use crate::convergence::memory::{Fact, Memory, top_level_key};
use crate::convergence::visit::{Place, Then, Traversal, descend_if};
use crate::declaration::{Attribute, Clear, Kind, Presence};
use crate::value::{changed, is_zero_for, member};
use tfsdk::Value;

/// Plans the default for each such argument that was removed, or has drifted from its default.
pub(crate) fn reset_removed(
    attributes: &'static [Attribute],
    memory: &Memory,
    config: &Value,
    prior: &Value,
    plan: &mut Value,
) {
    if !Kind::Object(attributes).has(Attribute::is_removable) {
        return;
    }
    let traversal = Traversal::new(attributes, [prior, config]);
    traversal.visit(plan, |place, planned, [prior, config]| {
        // In a set or a reordered list, it is only a guess which configured element belongs to a planned one.
        if place.is_guessed {
            return Then::Skip;
        }
        if !config.is_null() {
            return Then::Descend;
        }
        let attribute = place.attribute;
        let can_be_reset = attribute.is_removable()
            && attribute.presence == Presence::OptionalComputed
            && !place.is_create_only;
        let keeps_prior_value = planned == prior && !prior.is_null();
        if can_be_reset
            && keeps_prior_value
            && let Some(reset) = reset_value(place, memory, prior)
        {
            *planned = reset;
        }
        // An object with a default is planned as if it were configured.
        descend_if(attribute.default.is_some() && matches!(attribute.kind, Kind::Object(_)))
    });
}

/// The value to plan for an unconfigured argument. `None` keeps the prior one; unknown lets the server choose.
fn reset_value(place: &Place<'_>, memory: &Memory, prior: &Value) -> Option<Value> {
    let attribute = place.attribute;
    let was_configured = memory.has(&place.key, Fact::Configured);
    if attribute.is_kept_unconfigured() && !was_configured {
        let left = memory.value(&place.key, Fact::Removed, &attribute.kind)?;
        let has_drifted = changed(attribute, &left, prior) && !is_respelled(&left, prior);
        return has_drifted.then_some(left);
    }
    // A flag that the server has turned off by itself (`Lowered`) is left to the server.
    let is_enforced = attribute.is_enforced() && !memory.has(&place.key, Fact::Lowered);
    if !was_configured && !is_enforced {
        return None;
    }
    let observed = memory.value(&place.key, Fact::Default, &attribute.kind);
    if let Some(default) = observed.or_else(|| attribute.server_default()) {
        let is_servers_spelling = !was_configured && is_respelled(&default, prior);
        if is_servers_spelling || !changed(attribute, &default, prior) {
            return None;
        }
        // A planned `{}` would be sent as an ordinary value, which a server that merges ignores. An unknown value makes
        // the update treat the argument as removed, and clear it.
        if was_configured && default.as_str() == Some("{}") {
            return Some(Value::unknown());
        }
        // A default with nested attributes is left to the server below.
        if attribute.kind.members().is_empty() {
            return Some(default);
        }
    }
    match prior {
        // The flag is off already. It is not planned as unknown, because no response would ever supply its value.
        Value::Bool(false) if !attribute.returned => None,
        // A flag is reset to false. A nullable one is cleared by null instead, since its default may be true.
        Value::Bool(true) if attribute.clear != Clear::Null => Some(Value::Bool(false)),
        _ => was_configured.then(Value::unknown),
    }
}

/// Whether `value` is what a top-level argument has without a configuration, as far as that is known.
pub(crate) fn is_default(attribute: &Attribute, memory: &Memory, value: &Value) -> bool {
    let observed = memory.value(&top_level_key(attribute), Fact::Default, &attribute.kind);
    let mut defaults = observed.into_iter().chain(attribute.server_default());
    is_zero_for(attribute, value) || defaults.any(|default| is_respelled(&default, value))
}

/// The top-level create-only arguments that were removed and are not at their default. Only a replacement resets them.
pub(crate) fn removed_create_only<'a>(
    attributes: &'static [Attribute],
    memory: &'a Memory,
    config: &'a Value,
    prior: &'a Value,
) -> impl Iterator<Item = &'static str> + 'a {
    let is_removed = |attribute: &Attribute| {
        member(config, attribute.name).is_null()
            && memory.has(&top_level_key(attribute), Fact::Configured)
    };
    let needs_replacement = move |attribute: &&Attribute| {
        attribute.replaces
            && attribute.is_reset()
            && is_removed(attribute)
            && !is_documented_default(attribute, member(prior, attribute.name))
    };
    (attributes.iter().filter(needs_replacement)).map(|attribute| attribute.name)
}

/// Like [`is_default`], but ignores an observed default and other spellings. The zero value counts only if the
/// declaration has no default.
fn is_documented_default(attribute: &Attribute, value: &Value) -> bool {
    match attribute.server_default() {
        Some(default) => default == *value,
        None => is_zero_for(attribute, value),
    }
}
