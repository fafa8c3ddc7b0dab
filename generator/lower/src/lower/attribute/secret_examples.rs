//! Drops the document's example and described default of each secret, since pages and test cases would publish them. It
//! runs last, because the mapping, the lock or an enclosing attribute may hide a value that has looked harmless.
//!
//! With `login: {sensitive: true}`, `login.user` loses its `example: ann`. An `example` of the mapping stays.

use crate::lower::decided::{self, Aspect};
use crate::model::{Attribute, Attributes};

pub fn remove(attributes: &mut Attributes) {
    remove_within(attributes, false);
}

fn remove_within(attributes: &mut Attributes, is_in_secret: bool) {
    // Checked first, because changing a shared object copies it.
    if !attributes
        .values()
        .any(|member| shows_secret(member, is_in_secret))
    {
        return;
    }
    for attribute in attributes.values_mut() {
        let is_secret = is_in_secret || attribute.hides_value();
        if is_secret && has_documented_example(attribute) {
            attribute.example = None;
        }
        if is_secret {
            attribute.description = attribute.description_and_default().0.to_owned();
        }
        if attribute
            .kind
            .members()
            .any(|member| shows_secret(member, is_secret))
            && let Some(members) = attribute.kind.object_mut()
        {
            remove_within(members, is_secret);
        }
    }
}

fn shows_secret(attribute: &Attribute, is_in_secret: bool) -> bool {
    if !attribute.presence.is_argument() {
        return false;
    }
    let is_secret = is_in_secret || attribute.hides_value();
    let has_value =
        || has_documented_example(attribute) || attribute.description_and_default().1.is_some();
    if is_secret && has_value() {
        return true;
    }
    let mut members = attribute.kind.members();
    members.any(|member| shows_secret(member, is_secret))
}

fn has_documented_example(attribute: &Attribute) -> bool {
    attribute.example.is_some() && !decided::on_attribute(attribute, Aspect::Example)
}
