//! Searches a response for an argument that the document says no read returns. The document may be wrong, so any property
//! with a similar name (a *namesake*) is compared with the configured value.
//!
//! | Configured | Response | Contradiction |
//! | --- | --- | --- |
//! | `role = "admin"` | `{"roles": ["user"]}` | Yes |
//! | `role_id = 7` | `{"role": {"id": 7}}` | No: it has the value |
//! | `role = "admin"` | `{"team": {"id": 1, "role": "user"}}` | No: that is another object |
//! | `role = "admin"` | `{"role": true}` | No: it cannot be compared |

use super::unsent::Unsent;
use crate::declaration::{Attribute, Kind};
use crate::value::secrets::mask;
use crate::value::{Resemblance, pointer, untyped};
use tfsdk::Step;
use tfsdk::value::json::Json;
use tfsdk_conventions::{PropertyPath, fold, id};

/// The deepest section of a response that is searched.
const MAX_DEPTH: usize = 2;

pub(super) struct Namesake<'a> {
    pub pointer: String,
    pub value: &'a Json,
}

/// The first namesake in `object` that contradicts the `unsent` value. `None` if there is none, or if any has the
/// configured value.
pub(super) fn contradiction<'a>(
    attributes: &[Attribute],
    unsent: &Unsent<'_>,
    object: &'a Json,
) -> Option<Namesake<'a>> {
    let configured = match (unsent.attribute.kind, unsent.value.as_str()) {
        (Kind::Json, Some(text)) => Json::parse(text).ok()?,
        _ => untyped::json(unsent.value).ok()?,
    };
    let in_request = pointer::in_request(unsent.attribute);
    let stems = [unsent.attribute.name, in_request.rsplit('/').next()?].map(stem);
    let mut namesakes = Vec::new();
    search(object, "", &stems, &mut namesakes);
    namesakes.retain(|namesake| {
        may_belong_to(attributes, unsent, &namesake.pointer)
            && is_comparable(&configured, namesake.value)
    });
    if namesakes
        .iter()
        .any(|namesake| agrees(&configured, namesake.value))
    {
        return None;
    }
    namesakes.into_iter().next()
}

/// The part of a name by which namesakes are matched: `role` for `roles` and `roleName`, and `admin` for `is_admin`.
fn stem(name: &str) -> String {
    let name = fold(name.strip_prefix("is_").unwrap_or(name));
    let singular = name.strip_suffix('s').unwrap_or(&name);
    match singular.strip_suffix("name") {
        None | Some("") => singular.to_owned(),
        Some(noun) => noun.to_owned(),
    }
}

/// Collects the properties with one of the `stems` in `json`, which is at the pointer `base`.
fn search<'a>(json: &'a Json, base: &str, stems: &[String], namesakes: &mut Vec<Namesake<'a>>) {
    for (name, value) in json.as_object().into_iter().flatten() {
        let (stem, pointer) = (stem(name), format!("{base}/{}", pointer::escape(name)));
        // A nested object with an id is another object, so its properties are not searched. It is itself a namesake if
        // the argument refers to it, as `role_id` does to `"role": {"id": 7}`.
        let is_other_object = id::OF_REFERENCES.iter().any(|id| value.get(id).is_some());
        let is_referenced = is_other_object && stems.contains(&format!("{stem}id"));
        if stems.contains(&stem) || is_referenced {
            namesakes.push(Namesake { pointer, value });
        } else if !is_other_object && pointer.matches('/').count() < MAX_DEPTH {
            search(value, &pointer, stems, namesakes);
        }
    }
}

/// Whether the property at the pointer `place` can be the one for `unsent`.
fn may_belong_to(attributes: &[Attribute], unsent: &Unsent<'_>, place: &str) -> bool {
    let (steps, name) = (unsent.path.steps(), unsent.attribute.name);
    // The property may be a part of a declared attribute. It then counts if that attribute contains `unsent`, and not
    // if it is another argument that reads return.
    let owner = attributes.iter().find(|attribute| {
        !attribute.inline && PropertyPath::new(place).is_within(&pointer::of_attribute(attribute))
    });
    if let Some(owner) = owner {
        let contains_unsent = matches!(steps, [Step::Attribute(top), ..] if top == owner.name);
        if contains_unsent {
            return true;
        }
        let is_other_argument = owner.is_argument() && owner.returned;
        if is_other_argument {
            return false;
        }
    }
    // A `type` elsewhere in the response says nothing about `source.type`.
    let is_generic_name = id::KEYS.contains(&name) || matches!(name, "type" | "kind");
    let is_nested = steps.len() > 1;
    !(is_nested && is_generic_name)
}

/// Whether `returned` can contradict `configured`: not if it is empty, or if only one of them is a boolean.
fn is_comparable(configured: &Json, returned: &Json) -> bool {
    let is_boolean = |json: &Json| matches!(json, Json::Bool(_));
    let is_scalar = configured.scalar_text().is_some();
    scalars(returned)
        .into_iter()
        .any(|scalar| !is_scalar || is_boolean(scalar) == is_boolean(configured))
}

/// Whether `returned` has every configured scalar, perhaps inside an object (`7` in `{id: 7}`), and no extra element.
fn agrees(configured: &Json, returned: &Json) -> bool {
    let is_configured = |element| {
        scalars(element)
            .into_iter()
            .any(|scalar| contains(configured, scalar))
    };
    let has_all_configured = scalars(configured)
        .into_iter()
        .all(|scalar| contains(returned, scalar));
    let returned_elements = returned.as_array().unwrap_or_default();
    has_all_configured && returned_elements.iter().all(is_configured)
}

fn contains(json: &Json, scalar: &Json) -> bool {
    let Some(wanted) = scalar.scalar_text() else {
        return false;
    };
    let mut texts = scalars(json).into_iter().filter_map(Json::scalar_text);
    texts.any(|text| Resemblance::of(&wanted, &text) == Resemblance::Equal)
}

/// The scalars at every depth, except masks and empty strings.
fn scalars(json: &Json) -> Vec<&Json> {
    match json {
        Json::Null => Vec::new(),
        Json::Array(elements) => elements.iter().flat_map(scalars).collect(),
        Json::Object(properties) => properties.values().flat_map(scalars).collect(),
        Json::String(text) if text.is_empty() || mask::is_mask(text) => Vec::new(),
        scalar => vec![scalar],
    }
}
