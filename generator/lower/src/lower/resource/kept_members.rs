//! Lets the members of an object with `{default: {}, clear: reset}` keep the values that users have never configured.
//!
//! `default: {}` alone plans an omitted `quotas` as if it were configured, and so removes an imported `quotas.max_size`.
//! With `clear: reset`, each member is computed, and only its removal resets it.

use crate::lower::decided;
use crate::mapping::keys::SettingsKey;
use crate::model::{Attribute, AttributeMap, PlanRule, Presence, Reset};

/// Runs on the final attributes, because the lock and a member's own `clear` may have made it optional alone.
pub fn decide(attributes: &mut AttributeMap) {
    for attribute in attributes.values_mut() {
        // Checked first, because changing a shared nested object copies it.
        let keeps_own = keeps_members(attribute);
        if (keeps_own || attribute.kind.contains(keeps_members))
            && let Some(members) = attribute.kind.object_mut()
        {
            if keeps_own {
                members.values_mut().for_each(keep);
            }
            decide(members);
        }
    }
}

fn keeps_members(attribute: &Attribute) -> bool {
    attribute.handling.keeps_unconfigured && attribute.default.is_some()
}

fn keep(member: &mut Attribute) {
    let is_stated = decided::has_key(member, SettingsKey::Optional);
    if is_stated || !member.is_readable() || member.is_form() {
        return;
    }
    if member.presence == Presence::Optional {
        (member.presence, member.plan) = (Presence::OptionalComputed, PlanRule::KeepsPriorValue);
        // A computed secret is cleared without a reset.
        if matches!(member.reset, None | Some(Reset::Empty)) && !member.sensitive {
            member.reset = Some(Reset::Server);
        }
        // Without `clear: reset`, plans reverted its drift. They still do after its removal.
        member.handling.keeps_unconfigured |= !member.sensitive;
    }
    member.handling.keeps_unconfigured |= member.is_enforced();
}
