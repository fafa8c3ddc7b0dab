//! Applies the mapping's statements about updates, which hold even if the documented update request lacks the property.

use super::create_options;
use super::stated_parameters::is_changed_elsewhere;
use crate::diagnostic::Sink;
use crate::lower::attribute::address;
use crate::lower::context::Subject;
use crate::lower::decided::{self, Aspect};
use crate::lower::operation::import_id;
use crate::lower::overrides::renaming;
use crate::model::{
    Attribute, AttributeMap, Body, Clear, Fact, Kind, PlanRule, Presence, Reset, Resource, Sent,
    Topic, mentioned,
};

/// Applies `replace: false` and `clear: omit`. Attributes that the mapping sends as parameters of the update stop
/// forcing replacement.
pub fn settle(subject: Subject<'_>, resource: &mut Resource, sink: &mut Sink) {
    let mut left_out = changed_elsewhere(subject, resource);
    let mut options = create_options::find(subject, resource, sink);
    options.retain(|address| !left_out.contains(address));
    for address in &options {
        if let Some(attribute) = resource.attributes.find_mut(address) {
            keep_in_create(attribute);
        }
    }
    left_out.extend(options);
    let import = keys(resource);
    let attributes = &mut resource.attributes;
    let Some((type_entry, update)) = subject.entry.zip(resource.operations.update.as_ref()) else {
        return;
    };
    let is_omitted = update.sends_full_object();
    let stated = type_entry
        .update
        .iter()
        .flat_map(|update| update.placeholders());
    for name in stated
        .map(|name| renaming::followed(name, type_entry))
        .filter(|name| !import.contains(name))
    {
        if update.arguments().any(|one| one.attribute() == Some(&name)) {
            update_in_place(attributes, &name);
        }
    }
    for (address, entry) in &type_entry.attributes {
        let address = renaming::followed(address, type_entry);
        let Some(attribute) = attributes.find_mut(&address) else {
            continue;
        };
        if entry.clear == Some(Clear::Omit) && is_omitted {
            attribute.clear = Clear::ByBody;
            if attribute.presence == Presence::OptionalComputed
                && entry.presence.is_none()
                && attribute.default.is_none()
            {
                (attribute.presence, attribute.plan) = (Presence::Optional, PlanRule::AsConfigured);
            }
        }
        // The template's schema has the attribute under its own name, and not where `to` looks for it.
        let is_in_template = entry.to.is_some()
            && entry.replace != Some(true)
            && matches!(&update.body, Body::Fixed(text) if mentioned(text).contains(&&*address));
        // It was only kept when removed because no update seemed to take it.
        let is_kept = attribute.replaces && attribute.presence == Presence::OptionalComputed;
        let is_inferred = entry.presence.is_none() && !entry.server_default && !attribute.sensitive;
        if is_in_template && is_kept && is_inferred {
            attribute.reset.get_or_insert(Reset::Server);
        }
        attribute.replaces &= !is_in_template;
        let is_stated =
            entry.replace == Some(false) && update.sends_object() && !left_out.contains(&address);
        if (is_stated || is_in_template) && attribute.sent == Sent::OnCreate {
            attribute.sent = Sent::Always;
            attribute.redecide(&[Topic::SENT, Topic::REPLACE]);
            make_members_updatable(attribute);
        }
    }
}

/// The attributes that identify the object. An update that takes one addresses the object with it, and cannot change it.
fn keys(resource: &Resource) -> Vec<String> {
    let mut keys = resource.import.clone();
    import_id::complete(&mut keys, &resource.operations, &resource.attributes);
    keys
}

/// The attributes with an entry that a parameter or a follow-up request changes.
fn changed_elsewhere(subject: Subject<'_>, resource: &Resource) -> Vec<String> {
    let Some(entry) = subject.entry else {
        return Vec::new();
    };
    let addresses = entry
        .attributes
        .keys()
        .map(|address| renaming::followed(address, entry));
    addresses
        .filter(|address| is_changed_elsewhere(entry, resource, address))
        .collect()
}

fn keep_in_create(attribute: &mut Attribute) {
    attribute.sent = Sent::OnCreate;
    let because = "only the create takes it, and the mapping lets a later change do nothing";
    attribute.reasons.push(Fact::CreateOption.because(because));
    make_members_updatable(attribute);
}

/// Stops the attribute at `address` from forcing replacement, because a parameter or follow-up request updates it.
pub fn update_in_place(attributes: &mut AttributeMap, address: &str) {
    if let Some((outer, rest)) = address.split_once('.') {
        let Some(object) = attributes.get_mut(outer) else {
            return;
        };
        let Kind::Object(members) = &mut object.kind else {
            return;
        };
        if std::mem::take(&mut object.replaces) {
            members
                .values_mut()
                .for_each(|one| one.replaces = one.presence != Presence::Computed);
        }
        return update_in_place(members, rest);
    }
    if let Some(attribute) = address::find_mut(attributes, address) {
        attribute.replaces = false;
        make_members_updatable(attribute);
    }
}

/// Lets the members of an updatable attribute be updated too, since they are sent with it.
fn make_members_updatable(attribute: &mut Attribute) {
    let is_create_only = |one: &Attribute| one.replaces || one.sent == Sent::OnCreate;
    // Nested objects are shared until they are changed.
    if !attribute.kind.contains(is_create_only) {
        return;
    }
    for member in attribute
        .kind
        .object_mut()
        .into_iter()
        .flat_map(|all| all.values_mut())
    {
        if member.sent == Sent::OnCreate {
            member.sent = Sent::Always;
            member.redecide(&[Topic::SENT, Topic::REPLACE]);
        }
        member.replaces &= decided::by_mention(member, Aspect::Replacement);
        make_members_updatable(member);
    }
}
