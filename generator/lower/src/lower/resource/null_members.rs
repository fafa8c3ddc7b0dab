//! Chooses the optional members of elements that a plan leaves out while they are not configured. As unknown values, they
//! would take a line in every new element.
//!
//! | Unconfigured member | In a new element | Because |
//! | --- | --- | --- |
//! | A flag, or a value with a documented default | Null | Plans enforce its default, so the state would show nothing else |
//! | A nullable scalar | Null | Null means unset |
//! | An id, or any other number or enum | Known after apply | The server chooses it |
//!
//! The schema stays optional and computed, so that an import plans no change whether or not the member is configured.

use crate::infer;
use crate::lower::decided::{self, Aspect};
use crate::model::{Attribute, AttributeMap, Kind, PlanRule, Presence, Reset, Resource};

/// Runs on the final attributes. `locked` has those of the previous model. A member that it has stays as it is, since
/// configurations may refer to its value.
pub fn decide(resource: &mut Resource, locked: Option<&AttributeMap>) {
    // The elements of these collections may exist on the server before Terraform adds them.
    let with_own_requests = resource.operations.then.iter();
    let mut shared: Vec<&str> = with_own_requests.filter_map(|then| then.edited()).collect();
    shared.extend(resource.owns_listed.iter().map(String::as_str));

    let mut changes = Vec::new();
    let root = Object {
        prefix: String::new(),
        locked,
        is_in_element: false,
        is_exempt: false,
    };
    root.find_changes(&resource.attributes, &shared, &mut changes);
    // Only these are touched, because changing a shared nested object copies it.
    for (address, starts_null) in changes {
        if let Some(member) = resource.attributes.find_mut(&address) {
            set(member, starts_null);
        }
    }
}

/// The object whose members are decided.
struct Object<'a> {
    prefix: String,
    locked: Option<&'a AttributeMap>,
    is_in_element: bool,
    /// Inside a shared collection, or one whose change may replace the resource.
    is_exempt: bool,
}

impl Object<'_> {
    /// Adds the address of each member, at any depth, whose `starts_null` must become another value.
    fn find_changes(
        &self,
        members: &AttributeMap,
        shared: &[&str],
        changes: &mut Vec<(String, bool)>,
    ) {
        for (name, member) in members {
            if !member.presence.is_argument() {
                continue;
            }
            let locked = self.locked_member(name, member);
            let starts_null = self.is_in_element
                && !self.is_exempt
                && has_nothing_to_show(member)
                && locked.is_none_or(|locked| locked.handling.starts_null);
            if starts_null != member.handling.starts_null {
                changes.push((format!("{}{name}", self.prefix), starts_null));
            }
            let Some(inner) = member.kind.object() else {
                continue;
            };
            let address = format!("{}{name}", self.prefix);
            let locked_members = locked.and_then(|locked| locked.kind.object());
            let object = Object {
                prefix: format!("{address}."),
                locked: locked_members.map(|members| &**members),
                is_in_element: self.is_in_element || !matches!(member.kind, Kind::Object(_)),
                is_exempt: self.is_exempt
                    || may_replace(member)
                    || shared.contains(&address.as_str()),
            };
            object.find_changes(inner, shared, changes);
        }
    }

    /// The mapping may have renamed it since.
    fn locked_member(&self, name: &str, member: &Attribute) -> Option<&Attribute> {
        let locked = self.locked?;
        let by_property = || locked.values().find(|other| other.wire == member.wire);
        locked.get(name).or_else(by_property)
    }
}

fn has_nothing_to_show(member: &Attribute) -> bool {
    let is_plain = member.presence == Presence::OptionalComputed
        && member.plan == PlanRule::KeepsPriorValue
        && member.kind.is_primitive()
        && member.is_readable()
        && !member.sensitive
        && !may_replace(member);
    let has_known_default = member.is_enforced() || member.effective_reset() == Some(&Reset::Null);
    is_plain && has_known_default && !decided::on_attribute(member, Aspect::Unconfigured)
}

/// Configuring the default later would be a change from null, which must not cost the object.
fn may_replace(attribute: &Attribute) -> bool {
    attribute.replaces || !attribute.replaces_when.is_empty()
}

fn set(member: &mut Attribute, starts_null: bool) {
    let because = "it has its default unless it is configured, so new elements leave it out";
    let reason = infer::reason("plan.starts_null", because);
    member.handling.starts_null = starts_null;
    member.reasons.retain(|other| *other != reason);
    if starts_null {
        member.reasons.push(reason);
    }
}
