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
        let Some(source) = resource
            .get(name)
            .filter(|source| shows_secret(attribute, source))
        else {
            continue;
        };
        attribute.sensitive |= source.sensitive;
        if let (Some(inner), Some(source)) = (attribute.kind.object_mut(), source.kind.object()) {
            keep_secret(inner, source);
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

/// Whether `read` exposes a secret of `source`. Checked first, because changing a shared nested object copies it.
fn shows_secret(read: &Attribute, source: &Attribute) -> bool {
    let nested = read.kind.object().zip(source.kind.object());
    source.sensitive && !read.sensitive
        || nested.is_some_and(|(read, source)| {
            read.iter().any(|(name, read)| {
                source
                    .get(name)
                    .is_some_and(|source| shows_secret(read, source))
            })
        })
}
