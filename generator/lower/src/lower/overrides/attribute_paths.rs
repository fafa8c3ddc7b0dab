//! Resolves the attributes that the mapping's `wait` and `etag` name, by Terraform address or API property path.

use crate::lower::attribute::address;
use crate::mapping::{Etag, ResourceMapping};
use crate::model::{AttributeMap, Sign};

/// Replaces each path with an attribute address. Unknown ones are reported where they are used.
pub fn resolve(entry: &mut ResourceMapping, attributes: &AttributeMap) {
    let resolve = |path: &mut String| {
        if let Some(address) = address::resolve(attributes, path) {
            *path = address;
        }
    };
    for wait in entry
        .waiting
        .waits
        .iter_mut()
        .flatten()
        .map(|wait| &mut wait.value)
    {
        if let Sign::Attribute(field) = &mut wait.sign {
            resolve(field);
            resolve(&mut wait.message);
        }
    }
    if let Some(Etag::Field(field)) = entry.etag.as_mut().map(|etag| &mut etag.value) {
        resolve(field);
    }
}
