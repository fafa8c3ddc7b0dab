//! Recognises secrets by name, description and schema. `masks` recognises what responses show in their place.
//!
//! | Test | Evidence | Consequence |
//! | --- | --- | --- |
//! | [`is_certain`] | A name such as `password` | The attribute is sensitive |
//! | [`is_secret_of`] | The `value` of an `api_key` | The attribute is sensitive |
//! | [`hides_write_only`] | Text that is `writeOnly` | The attribute is sensitive |
//! | [`is_likely`] | A name or description that suggests a secret | A value in a data source's list or an action's response counts as secret |
//! | [`is_secret_key`] | Such a name alone | Conventions do not take the property for a key or for noise |
//! | [`is_suspected`] | Like `is_likely`, with more names | `suspicion` hides the attribute |
//! | [`is_unmarked_secret`] | The same, for a finished attribute that is not sensitive | The live test treats its value as a secret |
//!
//! The word lists are in `tfsdk_conventions::secret`. A schema's `values` are its enum, whose values are public.

mod masks;

pub use masks::{is_masked, is_partly_masked};

use crate::lower::decided::{self, Aspect};
use crate::model::{Attribute, AttributeMap, Fact, Kind, Presence, Validator};
use crate::openapi::Schema;
use tfsdk_conventions::secret;

/// Whether the name marks a secret. A `token` with enum values, or a limit named `max_token`, is not one.
pub fn is_certain(name: &str, schema: &Schema, kind: &Kind) -> bool {
    schema.values.is_empty() && may_be_text(kind) && secret::is_certain(name)
}

/// Whether the name or the description suggests a secret.
pub fn is_likely(name: &str, schema: &Schema, kind: &Kind) -> bool {
    schema.values.is_empty() && is_suggested(name, &schema.description, kind, secret::is_likely)
}

/// Like [`is_likely`], with more names.
pub fn is_suspected(name: &str, schema: &Schema, kind: &Kind) -> bool {
    schema.values.is_empty() && is_suggested(name, &schema.description, kind, secret::is_suspected)
}

/// Whether an attribute's Terraform or API name suggests a secret that is neither hidden nor decided by the mapping.
pub fn is_unmarked_secret(name: &str, attribute: &Attribute) -> bool {
    let is_decided = attribute.sensitive
        || attribute.write_only
        || decided::on_attribute(attribute, Aspect::Sensitivity);
    let is_enum = attribute
        .validators
        .iter()
        .any(|validator| matches!(validator, Validator::OneOf(_)));
    if is_decided || is_enum || attribute.is(Fact::PathParameter) {
        return false;
    }
    let property = attribute.wire.rsplit('/').next().unwrap_or_default();
    let api_name = crate::naming::property(property).unwrap_or_default();
    let is_suspected = |name| {
        is_suggested(
            name,
            &attribute.description,
            &attribute.kind,
            secret::is_suspected,
        )
    };
    is_suspected(name) || is_suspected(&api_name)
}

fn is_suggested(name: &str, description: &str, kind: &Kind, is_named: fn(&str) -> bool) -> bool {
    match kind {
        // For a collection of strings, only the name counts.
        Kind::List(element) | Kind::Set(element) | Kind::Map(element) => {
            **element == Kind::String && is_named(name)
        }
        _ => may_be_text(kind) && (is_named(name) || secret::is_described(name, description)),
    }
}

/// Whether a key in a free-form value, in any spelling, suggests a secret.
pub fn is_secret_key(key: &str) -> bool {
    crate::naming::attribute(key).is_ok_and(|name| secret::is_likely(&name))
}

/// Whether the attribute `name` of an object called `owner` is the secret that the object stands for: the `value` of a
/// `secret`, or the `key` of an `api_key`.
pub fn is_secret_of(
    owner: &str,
    name: &str,
    attribute: &Attribute,
    siblings: &AttributeMap,
) -> bool {
    let is_generated = attribute.presence == Presence::Computed;
    let is_secret = match name {
        "authorization_header" | "auth_header" => true,
        "key" | "raw_key" | "full_key" => {
            // Beside a `value`, a `key` is a name. So is a `key` that users choose, unless the object itself is a
            // secret key.
            let has_content = siblings.keys().any(|name| secret::is_content(name));
            let is_key_material = match is_generated {
                true => secret::is_owner(owner) || owner == "key",
                false => secret::is_owner(owner) && owner.ends_with("key"),
            };
            is_key_material && !has_content
        }
        _ => secret::is_content(name) && secret::is_owner(owner),
    };
    is_secret && attribute.presence != Presence::Constant && may_hold_secret(&attribute.kind)
}

/// Whether it is a string, a free-form value or a collection of those.
pub fn may_hold_secret(kind: &Kind) -> bool {
    kind.innermost().is_text() || *kind.innermost() == Kind::Dynamic
}

fn may_be_text(kind: &Kind) -> bool {
    match kind {
        // The password may be a variant, or the `value` of an object with details.
        Kind::Object(members) => members
            .iter()
            .any(|(name, member)| (member.whole || name == "value") && member.kind.is_text()),
        _ => kind.is_text(),
    }
}

/// Whether a `writeOnly` value is sensitive: free text, or anything named like a secret. Numbers, enums and lists are
/// write-only for other reasons.
pub fn hides_write_only(name: &str, schema: &Schema, kind: &Kind) -> bool {
    if !schema.values.is_empty() {
        return false;
    }
    match kind {
        Kind::Map(element) if element.is_text() => true,
        Kind::Dynamic => true,
        _ => kind.is_text() || secret::is_likely(name),
    }
}
