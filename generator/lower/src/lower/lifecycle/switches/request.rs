//! How the request of a switch differs from that of another follow-up while it is bound.

use crate::lower::lifecycle::then::{FollowUps, leave_out, make_configurable};
use crate::mapping::ThenMapping;
use crate::model::{AttributeMap, PlanRule, Presence, Sent, When};

impl FollowUps<'_> {
    /// The attributes under the `sets` of `entry`.
    pub(in crate::lower::lifecycle) fn switched_by(
        &self,
        entry: &ThenMapping,
        attributes: &AttributeMap,
    ) -> Vec<String> {
        let Some(resource) = self.subject.entry else {
            return Vec::new();
        };
        let effects = resource
            .switch_of(entry)
            .into_iter()
            .flat_map(|switch| &switch.sets);
        effects
            .filter_map(|(path, _)| super::resolve(resource, attributes, path))
            .collect()
    }

    /// Whether `entry` has `sets`, or has among `names` a value that another entry sets.
    pub(in crate::lower::lifecycle) fn is_switch(
        &self,
        entry: &ThenMapping,
        names: &[String],
        attributes: &AttributeMap,
    ) -> bool {
        self.subject.entry.is_some_and(|resource| {
            let switched = super::addresses(resource, attributes);
            resource.switch_of(entry).is_some() || names.iter().any(|name| switched.contains(name))
        })
    }
}

/// Makes a value in the body of a switch configurable, and returns whether it exists. The main requests keep it, and no
/// configuration needs it, because the switch may never be sent.
pub(in crate::lower::lifecycle) fn add_to_switch(
    name: &str,
    accepted: &AttributeMap,
    attributes: &mut AttributeMap,
) -> bool {
    let Some(attribute) = make_configurable(name, accepted, attributes) else {
        return false;
    };
    if attribute.replaces {
        leave_out(attribute, When::Update, false);
    }
    if attribute.sent == Sent::Never
        && attribute.presence == Presence::Required
        && !attribute.replaces
    {
        (attribute.presence, attribute.plan) = match attribute.is_readable() {
            true => (Presence::OptionalComputed, PlanRule::KeepsPriorValue),
            false => (Presence::Optional, PlanRule::AsConfigured),
        };
    }
    true
}
