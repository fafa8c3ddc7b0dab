//! Builds the declaration of the wrapped resource: each secret with a twin has its version attribute. One whose twin is in
//! use is sensitive, and has the marks of `value::withheld` beside it.
//!
//! Declarations are `'static`, so the parts that differ are leaked. That happens once for each set of such secrets.

use crate::declaration::{Attribute, Kind, Resource, integer};
use tfsdk_conventions::twin;

pub(super) fn withholding(resource: &Resource, secrets: &[&'static str]) -> &'static Resource {
    let mut attributes = resource.attributes;
    for address in resource.binding.twins {
        attributes = with_version(attributes, address, secrets.contains(address));
    }
    leak(Resource {
        attributes,
        ..*resource
    })
}

fn leak<T>(value: T) -> &'static T {
    Box::leak(Box::new(value))
}

fn with_version(
    attributes: &'static [Attribute],
    address: &str,
    is_in_use: bool,
) -> &'static [Attribute] {
    let mut attributes = attributes.to_vec();
    let (name, rest) = address.split_once('.').unwrap_or((address, ""));
    let Some(attribute) = attributes.iter_mut().find(|own| own.name == name) else {
        return attributes.leak();
    };
    if !rest.is_empty() {
        let members = with_version(attribute.kind.members(), rest, is_in_use);
        attribute.kind = with_members(attribute.kind, members);
    } else if is_in_use {
        attribute.sensitive = true;
        attribute.add_twin();
        attributes.extend([twin::name(name), twin::version_name(name)].map(unsent_number));
    } else {
        let mut version =
            unsent_number(twin::version_name(name)).doc(twin::version_description(name).leak());
        version.replaces = attribute.replaces;
        attributes.push(version);
    }
    attributes.leak()
}

fn with_members(kind: Kind, members: &'static [Attribute]) -> Kind {
    match kind {
        Kind::List(element) => Kind::List(leak(with_members(*element, members))),
        Kind::Map(element) => Kind::Map(leak(with_members(*element, members))),
        _ => Kind::Object(members),
    }
}

fn unsent_number(name: String) -> Attribute {
    integer(name.leak()).optional().not_sent().not_returned()
}
