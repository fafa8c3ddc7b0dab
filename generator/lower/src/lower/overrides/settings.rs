//! Applies the mapping keys that decide an attribute's presence, default, plan, replacement and sensitivity.

use crate::infer;
use crate::lower::attribute::presence;
use crate::lower::decided;
use crate::mapping::AttributeMapping;
use crate::model::{
    Attribute, Change, Clear, Fact, Kind, Literal, PlanRule, Presence, Reset, Returned, Sent,
    Validator,
};

fn make_constant(attribute: &mut Attribute, value: &Literal, hide: bool) {
    attribute.default = Some(value.clone());
    attribute.example = None;
    // No update can correct a visible constant that only the create accepts.
    attribute.replaces &= !hide && attribute.sent == Sent::OnCreate && !attribute.write_only;
    // Only the validators that reject the value stay, so that the model check reports them.
    attribute
        .validators
        .retain(|check| check.refuses(value).is_some());
    if hide {
        attribute.presence = Presence::Constant;
        attribute.plan = PlanRule::AsConfigured;
        return;
    }
    attribute.presence = Presence::OptionalComputed;
    attribute.plan = PlanRule::KeepsPriorValue;
    if let (Kind::String, Literal::String(only)) = (&attribute.kind, value) {
        attribute
            .validators
            .push(Validator::OneOf(vec![only.clone()]));
    }
}

/// Applies those keys of `entry` to the attribute. Where two keys affect one decision, the later one here wins.
pub fn set(attribute: &mut Attribute, entry: &AttributeMapping) {
    let is_server_owned = entry.server_default
        || entry.stable.is_some()
        || entry.presence == Some(Presence::OptionalComputed);
    let shows_default = entry.returned == Some(true)
        && attribute.presence == Presence::Optional
        && matches!(attribute.reset, Some(Reset::To(_)));
    // The reset of an argument that replaces anyway has been decided for that case.
    let starts_replacing =
        entry.replace == Some(true) && (!attribute.replaces || entry.is_undocumented());
    if is_server_owned
        || entry.clear.is_some()
        || entry.defaults_to_null()
        || entry.sensitive == Some(true)
        || starts_replacing && !shows_default
    {
        attribute.keep_when_removed();
    }
    // An attribute that was already lowered as computed has the right plan.
    let is_inferred = attribute.presence == Presence::Computed;
    if entry.presence == Some(Presence::Computed) {
        make_computed(attribute);
    }
    if let Some(presence) = entry
        .presence
        .filter(|one| !(is_inferred && *one == Presence::Computed))
    {
        attribute.presence = presence;
        if presence != Presence::OptionalComputed {
            attribute.default = None;
        }
        attribute.plan = match presence {
            Presence::Required | Presence::Optional | Presence::Constant => PlanRule::AsConfigured,
            Presence::Computed | Presence::OptionalComputed => PlanRule::KeepsPriorValue,
        };
    }
    if entry.server_default {
        attribute.default = None;
        attribute.presence = Presence::OptionalComputed;
        attribute.plan = PlanRule::KeepsPriorValue;
    }
    if let Some(default) = &entry.default {
        attribute.presence = Presence::OptionalComputed;
        attribute.plan = PlanRule::KeepsPriorValue;
        attribute.default = Some(default.clone());
    }
    if entry.defaults_to_null() {
        attribute.presence = entry.presence.unwrap_or(Presence::Optional);
        if attribute.presence == Presence::Optional {
            attribute.plan = PlanRule::AsConfigured;
        }
        (attribute.default, attribute.clear) = (None, Clear::AlwaysNull);
        let because = "requests have it as null while it is unset";
        attribute.reasons.push(Fact::MappedNull.because(because));
    }
    if let Some(value) = &entry.constant {
        make_constant(attribute, value, entry.hide);
    }
    attribute.clear = entry.clear.unwrap_or(attribute.clear);
    attribute.replaces_when.clone_from(&entry.replace_when);
    // An entry that specifies a removal makes the attribute removable.
    let resets = entry.clear == Some(Clear::ByBody);
    let removable = entry.clear.is_some_and(|clear| clear != Clear::Omit) && !resets
        || entry.replace_when.contains(&Change::Unset);
    let kept = attribute.presence == Presence::OptionalComputed && attribute.default.is_none();
    if kept && removable && entry.presence.is_none() {
        attribute.presence = Presence::Optional;
        attribute.plan = PlanRule::AsConfigured;
    }
    if resets && presence::is_optional(attribute.presence) {
        attribute.presence = Presence::OptionalComputed;
        attribute.plan = PlanRule::KeepsPriorValue;
        (attribute.default, attribute.reset) = (None, Some(Reset::Server));
        if attribute.sent == Sent::Never
            && !attribute.replaces
            && !attribute.handling.reset_by_follow_up
        {
            let because = "the mapping resets it, in whichever request has it";
            attribute.handling.reset_by_follow_up = true;
            attribute
                .reasons
                .push(infer::reason("removal.follow_up", because));
        }
    }
    reset_only_when_removed(attribute, entry);
    match entry.stable {
        Some(true) => presence::keep_as_mapped(attribute),
        Some(false) => attribute.plan = PlanRule::ChangesOnUpdate,
        None => {}
    }
    attribute.changes_with.clone_from(&entry.changes_with);
    attribute.sensitive = entry.sensitive.unwrap_or(attribute.sensitive);
    if attribute.sensitive {
        attribute.example = None;
        forget_default(attribute, entry);
    }
    attribute.replaces = entry.replace.unwrap_or(attribute.replaces);
    attribute.write_only = entry.write_only.unwrap_or(attribute.write_only);
    if attribute.write_only {
        // A write-only value cannot be computed or have a default.
        if attribute.presence == Presence::OptionalComputed {
            attribute.presence = Presence::Optional;
            attribute.default = None;
        }
        attribute.returned = Returned::Never;
        // A write-only value is not stored, so there is no prior value to keep or compare.
        attribute.plan = PlanRule::AsConfigured;
        attribute.replaces = false;
    }
    if let Some(returned) = entry.returned {
        attribute.handling.never_read =
            !returned && attribute.presence.is_argument() && !attribute.write_only;
        attribute.returned = if returned {
            Returned::Always
        } else {
            Returned::Never
        };
    }
    if let Some(description) = &entry.description {
        attribute.description.clone_from(description);
        attribute
            .reasons
            .retain(|one| !one.is(Fact::BorrowedDescription));
    }
    if let Some(message) = &entry.deprecated {
        attribute.deprecated.clone_from(message);
    }
    if decided::states_keep(entry) {
        let because = "the mapping changes only what its keys name";
        attribute.reasons.push(Fact::KeepsInferred.because(because));
    }
    attribute.reasons.extend(entry.reasons.iter().cloned());
}

/// Applies `default` together with `clear`. A removal then sends a known value, and one that users have never configured
/// stays: `{default: 19, clear: reset}` sends 19, and `{default: server, clear: send_empty}` sends `""`.
fn reset_only_when_removed(attribute: &mut Attribute, entry: &AttributeMapping) {
    let reset = match (entry.clear, &entry.default) {
        // An object is reset member by member, which `kept_members` decides.
        (Some(Clear::ByBody), Some(default)) if matches!(attribute.kind, Kind::Object(_)) => {
            (attribute.default, attribute.reset) = (Some(default.clone()), None);
            attribute.handling.keeps_unconfigured = true;
            return;
        }
        (Some(Clear::ByBody), Some(default)) => Reset::To(Box::new(default.clone())),
        (Some(Clear::ByBody), None) if entry.defaults_to_null() => {
            attribute.clear = Clear::AlwaysNull;
            Reset::Null
        }
        (Some(Clear::Null | Clear::Empty), None) if entry.server_default => Reset::Server,
        _ => return,
    };
    attribute.presence = Presence::OptionalComputed;
    attribute.plan = PlanRule::KeepsPriorValue;
    attribute.reset = Some(reset);
    attribute.handling.keeps_unconfigured = true;
    attribute.handling.reset_by_follow_up |= attribute.sent == Sent::Never && !attribute.replaces;
}

/// Makes an attribute and all its members computed.
pub fn make_computed(attribute: &mut Attribute) {
    if !attribute.presence.is_argument() {
        return;
    }
    attribute.presence = Presence::Computed;
    attribute.plan = PlanRule::KeepsPriorValue;
    (attribute.replaces, attribute.default, attribute.example) = (false, None, None);
    attribute.validators.clear();
    if attribute.sent == Sent::OnUpdate {
        attribute.sent = Sent::Never;
    }
    attribute
        .kind
        .object_mut()
        .into_iter()
        .flat_map(|members| members.values_mut())
        .for_each(make_computed);
}

/// Drops the documented default of a secret that requests require: the user must choose the value.
fn forget_default(attribute: &mut Attribute, entry: &AttributeMapping) {
    let has_default =
        attribute.presence == Presence::OptionalComputed && attribute.default.is_some();
    let is_mapped = entry.default.is_some() || entry.constant.is_some() || entry.presence.is_some();
    if has_default && !is_mapped {
        attribute.default = None;
        attribute.presence = Presence::Required;
        attribute.plan = PlanRule::AsConfigured;
    }
}
