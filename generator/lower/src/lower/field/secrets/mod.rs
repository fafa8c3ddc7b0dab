//! Recognises secrets by name, description and schema, and the masks that responses show in their place.
//!
//! | Degree | Example | Consequence |
//! | --- | --- | --- |
//! | Certain | `password` | The attribute is sensitive |
//! | Likely, suspected | A name or description that only suggests a secret | The provider's author is asked to decide |
//! | The content of a secret object | `value` of an `api_key` | See [`is_secret_of`] |

use crate::lower::decided::{self, Aspect};
use crate::model::{Attribute, AttributeMap, Fact, Kind, Presence, Validator};
use crate::openapi::Schema;
use crate::source::Tree;
use tfsdk_conventions::secret;

/// The fewest characters such as `*` that count as a mask.
const SHORTEST_MASK: usize = 3;

/// Whether the name marks a secret. A `token` with enum values, or a limit named `max_token`, is not one.
pub fn is_certain(name: &str, schema: &Schema, kind: &Kind) -> bool {
    schema.values.is_empty() && may_be_text(kind) && secret::is_certain(name)
}

/// Whether the name or the description suggests a secret.
pub fn is_likely(name: &str, schema: &Schema, kind: &Kind) -> bool {
    schema.values.is_empty() && is_suggested(name, &schema.description, kind, secret::is_likely)
}

/// Like [`is_likely`], with more names. It is only for warnings: no attribute's schema may depend on it.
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

/// Whether the response's example, default or enum shows a mask in place of the value.
pub fn is_masked(response: &Schema) -> bool {
    let shown = [&response.example, &response.default].into_iter().flatten();
    shown.filter_map(Tree::as_str).any(is_mask)
        || response.values.iter().filter_map(Tree::as_str).any(is_mask)
}

/// Whether the example shows only an end of the value, as `sk_****c41f` does. A glob or a cron line has no run of three
/// stars, and `***text***` is Markdown's emphasis.
pub fn is_partly_masked(schema: &Schema) -> bool {
    let Some(example) = schema.example.as_ref().and_then(Tree::as_str) else {
        return false;
    };
    let mut masks = example.split(|letter| !is_mask_character(letter));
    let is_emphasis =
        example.starts_with(is_mask_character) && example.ends_with(is_mask_character);
    let is_of_token = |letter: char| letter.is_ascii_alphanumeric() || "_- =".contains(letter);
    masks.any(|mask| mask.chars().count() >= SHORTEST_MASK)
        && !is_emphasis
        && example
            .chars()
            .all(|letter| is_mask_character(letter) || is_of_token(letter))
}

fn is_mask_character(letter: char) -> bool {
    matches!(letter, '*' | '\u{2022}' | '\u{25cf}')
}

/// `********`, `••••`, `<redacted>`.
fn is_mask(text: &str) -> bool {
    let lower = text.to_lowercase();
    let word = lower.trim_matches(|c: char| !c.is_alphanumeric());
    let is_all_hidden =
        text.chars().count() >= SHORTEST_MASK && text.chars().all(is_mask_character);
    let is_bracketed_word = matches!(word, "redacted" | "masked") && word.len() < text.len();
    is_all_hidden || is_bracketed_word
}
