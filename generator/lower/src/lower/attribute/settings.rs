//! Adjusts a singleton resource (settings that always exist), where null restores a default that responses return.

use crate::infer::{self, server_fields};
use crate::model::{AttributeMap, PlanRule, Presence, Reset, Returned, Topic};

/// Makes nullable arguments computed. An import would otherwise plan to remove every default.
pub fn leave_defaults_to_server(attributes: &mut AttributeMap) {
    for (name, attribute) in attributes.iter_mut() {
        if attribute.presence == Presence::Optional
            && attribute.reset == Some(Reset::Null)
            && attribute.returned == Returned::Always
            && !server_fields::is_free_text(name)
        {
            (attribute.presence, attribute.plan) =
                (Presence::OptionalComputed, PlanRule::KeepsPriorValue);
            Topic::retract(&[Topic::PRESENCE], &mut attribute.reasons);
            attribute.reasons.push(infer::reason(
                "presence.setting",
                "null restores the default of this setting, which responses then show",
            ));
        }
        if let (crate::model::Kind::Object(members), Presence::OptionalComputed) =
            (&mut attribute.kind, attribute.presence)
        {
            leave_defaults_to_server(members);
        }
    }
}
