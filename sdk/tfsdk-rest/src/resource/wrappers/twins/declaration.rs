//! Builds the declaration of the wrapped resource: each secret with a twin has its version attribute, and the withheld
//! ones are write-only.
//!
//! Declarations are `'static`, so the parts that differ are leaked. That happens once for each set of withheld secrets.

use crate::declaration::{Attribute, Binding, Kind, Plan, Presence, Resource, integer};
use crate::value::declared;
use tfsdk_conventions::twin;

pub(super) fn withholding(resource: &Resource, secrets: &[&'static str]) -> &'static Resource {
    let mut attributes = resource.attributes;
    let mut versions = resource.binding.versions.to_vec();
    for address in resource.binding.twins {
        let is_withheld = secrets.contains(address);
        attributes = with_version(attributes, address, is_withheld);
        // `versions` has no addresses inside collections. There, `Attribute::twin_version` finds the version.
        if is_withheld && declared(attributes, address).is_some() {
            versions.push((*address, &*twin::version_name(address).leak()));
        }
    }
    let binding = Binding {
        versions: versions.leak(),
        ..*resource.binding
    };
    leak(Resource {
        attributes,
        binding: leak(binding),
        ..*resource
    })
}

fn leak<T>(value: T) -> &'static T {
    Box::leak(Box::new(value))
}

fn with_version(
    attributes: &'static [Attribute],
    address: &str,
    is_withheld: bool,
) -> &'static [Attribute] {
    let mut attributes = attributes.to_vec();
    let (name, rest) = address.split_once('.').unwrap_or((address, ""));
    let Some(attribute) = attributes.iter_mut().find(|one| one.name == name) else {
        return attributes.leak();
    };
    if rest.is_empty() {
        let version = version_of(attribute);
        if is_withheld {
            make_write_only(attribute);
        }
        attributes.push(version);
    } else {
        let members = with_version(attribute.kind.members(), rest, is_withheld);
        attribute.kind = with_members(attribute.kind, members);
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

fn version_of(secret: &Attribute) -> Attribute {
    let mut version = integer(twin::version_name(secret.name).leak())
        .optional()
        .not_sent()
        .not_returned()
        .doc(twin::version_description(secret.name).leak());
    version.replaces = secret.replaces;
    version
}

/// Its version attribute replaces the object in its place.
fn make_write_only(secret: &mut Attribute) {
    *secret = secret.write_only().not_returned();
    secret.replaces = false;
    secret.plan = Plan::AsConfigured;
    if secret.presence == Presence::OptionalComputed {
        secret.presence = Presence::Optional;
    }
}
