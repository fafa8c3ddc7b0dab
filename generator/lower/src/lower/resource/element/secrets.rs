//! Hides in an `element` what its parent hides in the list or map that holds it.

use super::{Parent, collection};
use crate::diagnostic::Sink;
use crate::infer::{self, json_pointer};
use crate::lower::attribute::tree::AttributeTree;
use crate::lower::context::Subject;
use crate::lower::field::per_body::Shapes;
use crate::lower::resource;
use crate::model::{Attribute, AttributeMap, Kind};

/// Marks the element's `attributes`. Its own entry is applied afterwards, and may show them again.
pub fn inherit(
    subject: Subject<'_>,
    parent: &Parent<'_>,
    key: &str,
    attributes: &mut AttributeMap,
) {
    let steps = json_pointer::steps(&parent.location.at);
    let holder =
        in_resource(subject, parent, &steps).or_else(|| in_document(subject, parent, &steps));
    let Some(holder) = holder else { return };
    if holder.sensitive {
        let (element, entries) = (&*parent.element, &parent.entries);
        let is_key_secret = collection::has_bare_keys(subject.context.api, (element, entries));
        let values = attributes.values_mut();
        values
            .filter(|one| one.wire != key || is_key_secret)
            .for_each(hide);
    } else if let Some(members) = holder.kind.object() {
        hide_like(members, attributes);
    }
}

/// The collection in the parent's resource, with what the mapping says there.
fn in_resource(subject: Subject<'_>, parent: &Parent<'_>, steps: &[String]) -> Option<Attribute> {
    let context = subject.context;
    let relatives = context
        .relatives
        .of(context.api, subject.proposal, &parent.read.path);
    relatives.into_iter().find_map(|proposal| {
        let entry = context.mapping.resources.get(&proposal.name);
        if proposal.read != subject.proposal.read || entry.is_some_and(|one| one.element.is_some())
        {
            return None;
        }
        let owner = subject.with_proposal(proposal).with_entry(entry);
        let lowered = resource::try_lower(owner, None).outcome.ok()?;
        holder(&lowered.attributes, steps).cloned()
    })
}

/// The collection as the parent would have it, if that is no resource or ignores it.
fn in_document(subject: Subject<'_>, parent: &Parent<'_>, steps: &[String]) -> Option<Attribute> {
    let context = subject.context;
    let shapes: &Shapes = &parent.whole;
    let scope = context.scope(vec![shapes.read.as_ref()?.position.clone()], "", None);
    let name = &subject.proposal.name;
    let mut attributes =
        AttributeTree::lower(context.api, shapes, scope, name, &mut Sink::default()).attributes;
    resource::secrets::mark_owned(subject, parent.write, &[], &mut attributes);
    holder(&attributes, steps).cloned()
}

/// The attribute at these properties, or a sensitive one on the way.
fn holder<'a>(attributes: &'a AttributeMap, steps: &[String]) -> Option<&'a Attribute> {
    attributes.values().find_map(|attribute| {
        let own = json_pointer::steps(&json_pointer::normalize(&attribute.wire));
        let rest = steps.strip_prefix(&own[..])?;
        if rest.is_empty() || attribute.sensitive {
            return Some(attribute);
        }
        holder(attribute.kind.object()?, rest)
    })
}

fn hide_like(members: &AttributeMap, attributes: &mut AttributeMap) {
    for attribute in attributes.values_mut() {
        let Some(member) = members.values().find(|one| one.wire == attribute.wire) else {
            continue;
        };
        if member.sensitive {
            hide(attribute);
        } else if let Some((members, inner)) = member.kind.object().zip(attribute.kind.object_mut())
        {
            hide_like(members, inner);
        }
    }
}

fn hide(attribute: &mut Attribute) {
    if !attribute.sensitive && attribute.kind != Kind::Boolean {
        (attribute.sensitive, attribute.example) = (true, None);
        let because = "it is sensitive in the parent object";
        attribute
            .reasons
            .push(infer::reason("sensitive.parent", because));
    }
}
