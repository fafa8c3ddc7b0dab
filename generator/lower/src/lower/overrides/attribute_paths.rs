//! Keys that name an attribute take the same paths as all others: its address, or its place in the API.

use crate::lower::attribute::address;
use crate::mapping::{Etag, ResourceMapping};
use crate::model::{AttributeMap, Sign};

/// Makes addresses of the paths under `wait` and `etag`. What is no attribute is reported where it is used.
pub fn resolve(own: &mut ResourceMapping, attributes: &AttributeMap) {
    let resolve = |path: &mut String| {
        if let Some(address) = address::resolve(attributes, path) {
            *path = address;
        }
    };
    for wait in own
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
    if let Some(Etag::Field(field)) = own.etag.as_mut().map(|etag| &mut etag.value) {
        resolve(field);
    }
}
