//! Derives Terraform's resource identity, its schema and its values, from the attributes in the import ID. The import ID
//! `{stand}/{metadata.name}` allows:
//!
//! ```text
//! import {
//!   identity = { stand = "north", name = "tea" }
//! }
//! ```
//!
//! The identity is declared *mutable* if one of its values may change. Terraform otherwise requires it to stay the
//! same.

use crate::declaration::{Attribute, Kind, Plan, Presence, Resource};
use crate::resource::identity::is_from_provider;
use crate::resource::plan::headers;
use crate::value::{declared, look_up, member, put_into};
use std::borrow::Cow;
use tfsdk::Value;
use tfsdk::identity::{IdentityAttribute, IdentitySchema};
use tfsdk_conventions::Template;

/// One attribute of the identity.
#[derive(Clone, Debug)]
struct Part {
    /// Its name in the identity, which cannot contain dots.
    name: Cow<'static, str>,
    /// Its address in the state, such as `metadata.name`.
    address: &'static str,
    attribute: &'static Attribute,
}

/// `None` if the resource has no identity.
pub(crate) fn schema(resource: &Resource) -> Option<IdentitySchema> {
    let mut schema = IdentitySchema::new().version(resource.schema_version);
    if resource.schema_version > 0 {
        // An upgraded identity may lack parts, which the next read fills in.
        schema = schema.mutable();
    }
    for part in parts(resource)? {
        let mut attribute = match part.attribute.kind {
            Kind::Integer | Kind::Number => IdentityAttribute::number(),
            Kind::Boolean => IdentityAttribute::bool(),
            _ => IdentityAttribute::string(),
        };
        // An import may omit a part that the import ID does not need either, or that the provider block supplies.
        let is_in_import_id = names_in(resource.binding.import_id).any(|name| name == part.address);
        if !is_in_import_id || is_from_provider(resource, part.address) {
            attribute = attribute.optional_for_import();
        }
        if may_change(resource, part.attribute) {
            schema = schema.mutable();
        }
        schema = schema.attribute(part.name, attribute.description(part.attribute.doc));
    }
    Some(schema)
}

/// The identity of the object with `state`; null if the state lacks a part.
pub(crate) fn of_state(resource: &Resource, state: &Value) -> Value {
    let Some(parts) = parts(resource) else {
        return Value::Null;
    };
    let mut members = Vec::new();
    for part in parts {
        match look_up(state, part.address) {
            Some(value) if value.is_wholly_known() && !value.is_null() => {
                members.push((part.name.into_owned(), value.clone()));
            }
            _ => return Value::Null,
        }
    }
    Value::object(members)
}

/// Copies the values of `identity` into `state`, for an import.
pub(crate) fn copy_to_state(resource: &Resource, identity: &Value, state: &mut Value) {
    for part in parts(resource).unwrap_or_default() {
        let value = member(identity, &part.name);
        if !value.is_null() {
            put_into(resource.attributes, state, part.address, value.clone());
        }
    }
}

/// The attributes that a template names: `stand` and `id` for `{stand}/{id}`.
pub(crate) fn names_in(template: &str) -> impl Iterator<Item = &str> {
    std::iter::successors(Template::new(template).split_first(), |(_, _, rest)| {
        Template::new(rest).split_first()
    })
    .map(|(_, name, _)| name)
}

/// The attributes of the identity; `None` for a singleton, or if one is a secret or not a scalar.
fn parts(resource: &Resource) -> Option<Vec<Part>> {
    let addresses = match resource.binding.identity {
        [] => names_in(resource.binding.import_id).collect(),
        declared_parts => declared_parts.to_vec(),
    };
    let mut parts = Vec::new();
    for address in addresses {
        let attribute = declared(resource.attributes, address)?;
        let is_scalar = matches!(
            attribute.kind,
            Kind::String | Kind::Scalar(_) | Kind::Integer | Kind::Number | Kind::Boolean
        );
        if !is_scalar || attribute.sensitive || attribute.write_only {
            return None;
        }
        let name = part_name(resource, &parts, address);
        parts.push(Part {
            name,
            address,
            attribute,
        });
    }
    (!parts.is_empty()).then_some(parts)
}

/// `name` for `metadata.name`, or `metadata_name` if a top-level attribute or an `earlier` part is called `name`.
fn part_name(resource: &Resource, earlier: &[Part], address: &'static str) -> Cow<'static, str> {
    let Some((_, last)) = address.rsplit_once('.') else {
        return Cow::Borrowed(address);
    };
    let is_taken = resource
        .attributes
        .iter()
        .any(|attribute| attribute.name == last)
        || earlier.iter().any(|part| part.name == last);
    if is_taken {
        Cow::Owned(address.replace('.', "_"))
    } else {
        Cow::Borrowed(last)
    }
}

/// Whether an update may change `attribute`.
fn may_change(resource: &Resource, attribute: &Attribute) -> bool {
    if attribute.presence != Presence::Computed {
        // A changed header may select the same object, and is then updated in place (see `plan::headers`).
        return !attribute.replaces || headers::is_only_header(resource, attribute);
    }
    // A slug that the server derives from the name changes when an update renames the object.
    let follows_rename = attribute.may_follow_name() && resource.binding.update.is_some();
    attribute.plan != Plan::KeepsPriorValue || follows_rename
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::declaration::{Binding, integer, object, string};
    use tfsdk::identity::Stability;

    static BINDING: Binding = Binding::new().import_id("{stand}/{metadata.name}/{name}");
    static ATTRIBUTES: &[Attribute] = &[
        string("stand").required().forces_replacement(),
        integer("name").computed().keeps_prior_value(),
        object(
            "metadata",
            &[string("name").required().forces_replacement()],
        )
        .required(),
    ];
    static RESOURCE: Resource = Resource::new("kiosk_card", ATTRIBUTES, &BINDING);

    #[test]
    fn deep_parts_get_names_of_their_own() {
        let schema = schema(&RESOURCE).unwrap();
        let names: Vec<_> = schema.attributes.keys().map(AsRef::as_ref).collect();
        assert_eq!(names, ["metadata_name", "name", "stand"]);
        assert_eq!(schema.stability, Stability::Fixed);
        let state = Value::object([
            ("stand", Value::string("n")),
            ("name", Value::from(7)),
            ("metadata", Value::object([("name", Value::string("tea"))])),
        ]);
        let identity = of_state(&RESOURCE, &state);
        let wanted = [
            ("metadata_name", Value::string("tea")),
            ("name", Value::from(7)),
            ("stand", Value::string("n")),
        ];
        assert_eq!(identity, Value::object(wanted));
        let mut begun = Value::object(ATTRIBUTES.iter().map(|one| (one.name, Value::Null)));
        copy_to_state(&RESOURCE, &identity, &mut begun);
        assert_eq!(begun, state);
        assert_eq!(of_state(&RESOURCE, &Value::Null), Value::Null);
    }

    #[test]
    fn what_may_not_be_shown_is_no_identity() {
        static SECRET: Binding = Binding::new().import_id("{key}");
        static KEY: &[Attribute] = &[string("key").required().sensitive()];
        assert!(schema(&Resource::new("kiosk_key", KEY, &SECRET)).is_none());
        static SINGLE: Binding = Binding::new();
        assert!(schema(&Resource::new("kiosk_key", KEY, &SINGLE)).is_none());
    }

    #[test]
    fn ids_that_follow_a_name_may_change() {
        static SLUG: Binding = Binding::new().import_id("{slug}");
        static SLUGS: &[Attribute] = &[string("slug").computed()];
        let schema = schema(&Resource::new("kiosk_page", SLUGS, &SLUG)).unwrap();
        assert_eq!(schema.stability, Stability::Mutable);
    }
}
