//! Turns an attribute into an optional argument that existing configurations can omit without a change in the plan.
//!
//! ```text
//! before                      after
//! required, read back         optional and computed: the state keeps the server's value
//! required, never read        optional
//! default 10, read back       optional and computed, without the default
//! ```

use crate::model::{Attribute, Kind, PlanRule, Presence, Reset};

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
