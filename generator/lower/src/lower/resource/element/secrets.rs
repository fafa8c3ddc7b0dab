//! Hides in an `element` what its parent hides in the list or map that holds it.

use super::parent_attributes::Lowered;
use super::{Parent, collection};
use crate::infer::{self, json_pointer};
use crate::lower::context::Subject;
use crate::model::{Attribute, AttributeMap, Kind};

/// Marks the element's `attributes`. Its own entry is applied afterwards, and may show them again.
pub fn inherit(
    subject: Subject<'_>,
    parent: &Parent<'_>,
    of_parent: &Lowered,
    key: &str,
    attributes: &mut AttributeMap,
) {
    let steps = json_pointer::steps(&parent.location.at);
    let Some(holder) = of_parent.versions().find_map(|all| holder(all, &steps)) else {
        return;
    };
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
