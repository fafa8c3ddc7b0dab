//! Hides a resource's secrets in the data sources that read them.

use super::retype;
use crate::infer;
use crate::model::{Attribute, AttributeMap};

/// Marks each attribute as sensitive whose counterpart in `resource` is.
pub fn keep_secret(attributes: &mut AttributeMap, resource: &AttributeMap) {
    for moved in resource.values().filter(|one| !one.sent_at.is_empty()) {
        let steps = infer::json_pointer::steps(&infer::json_pointer::normalize(&moved.wire));
        hide_at(attributes, &steps, moved);
    }
    for (name, attribute) in attributes {
        let Some(own) = resource
            .get(name)
            .filter(|own| shows_secret(attribute, own))
        else {
            continue;
        };
        attribute.sensitive |= own.sensitive;
        if let (Some(inner), Some(own)) = (attribute.kind.object_mut(), own.kind.object()) {
            keep_secret(inner, own);
        }
    }
}

/// Marks the property at `steps` as sensitive if `moved`, the attribute that is read from there, holds a secret.
fn hide_at(attributes: &mut AttributeMap, steps: &[String], moved: &Attribute) {
    let Some((first, rest)) = steps.split_first() else {
        return;
    };
    let rest = rest.strip_prefix(&["*".to_owned()]).unwrap_or(rest);
    for attribute in attributes.values_mut().filter(|one| one.wire == *first) {
        if !rest.is_empty() && attribute.kind.object().is_some() {
            if retype::holds_secret(moved)
                && let Some(inner) = attribute.kind.object_mut()
            {
                hide_at(inner, rest, moved);
            }
        } else {
            attribute.sensitive |= retype::holds_secret(moved);
        }
    }
}

/// Whether `read` exposes a secret of `own`. Checked first, because changing a shared nested object copies it.
fn shows_secret(read: &Attribute, own: &Attribute) -> bool {
    let nested = read.kind.object().zip(own.kind.object());
    own.sensitive && !read.sensitive
        || nested.is_some_and(|(read, own)| {
            read.iter()
                .any(|(name, read)| own.get(name).is_some_and(|own| shows_secret(read, own)))
        })
}
