//! Recognises the properties of a reference that only describe its target, and do not select it.
//!
//! | Function | Use | Example |
//! | --- | --- | --- |
//! | [`only_describes`] | The reference can be reduced to its id without the property | `name` beside a required `id` |
//! | [`describes_target`] | The reference stays an object, and the server fills the property in | `href` in `{id, name, href}` |

use crate::lower::field::per_body::Shapes;
use crate::naming;
use crate::openapi::Schema;
use tfsdk_conventions::id;

/// Whether the property is a link, or a name beside a required id. Beside an optional id, a name may select the target.
pub fn only_describes(property: &str, object: &Schema, key: &str) -> bool {
    let name = naming::attribute(property).unwrap_or_default();
    if id::is_self_link(&naming::fold(&name)) || name.ends_with("_url") {
        return true;
    }
    let is_name = id::DISPLAYED.contains(&name.as_str()) || id::is_name(&name) || name == "summary";
    is_name && object.property(key).is_some_and(|id| id.required)
}

/// For a reference that stays an object: whether its `property` only describes the target, so that the server fills it
/// in. That holds for all but the keys of a `TeamRef`, and for the `href` of `{id, name, href}`.
pub fn describes_target(object: &Shapes, property: &str) -> bool {
    let (Some(sent), Some(read)) = (object.request(), &object.read) else {
        return false;
    };
    let is_key = |name: &str| id::OF_REFERENCES.contains(&name) || name == "type";
    let is_link = |name: &str| id::is_self_link(&naming::fold(name));
    let shares_schema = sent.position == read.position;
    if sent.property("id").is_none() || !shares_schema || is_key(property) {
        return false;
    }
    let mut names = sent
        .properties()
        .iter()
        .map(|property| property.name.as_str());
    let is_link_beside_keys =
        is_link(property) && names.all(|name| is_key(name) || is_link(name) || name == "name");
    is_link_beside_keys || is_named_as_reference(sent)
}

fn is_named_as_reference(schema: &Schema) -> bool {
    let name = schema.name().and_then(|name| naming::attribute(&name).ok());
    name.is_some_and(|name| matches!(name.rsplit('_').next(), Some("ref" | "reference")))
}
