//! Decides whether an object in requests is a reference: its id selects the target, and users have nothing else to set.
//!
//! | Writable properties | A reference |
//! | --- | --- |
//! | `id` | Yes |
//! | `id`, and a `type` with a single value | Yes, with that constant |
//! | A required `id`, and an optional `name` and `url` | With [`Style::Described`] |
//! | `id`, `weight` | No |

use crate::lower::field::Occurrence;
use crate::lower::field::conventions::{Row, shape};
use crate::lower::field::per_body::Shapes;
use crate::naming;
use crate::openapi::{Api, Property, Schema};
use crate::source::Tree;
use tfsdk_conventions::id;

/// Which properties a reference object may have beside the id.
#[derive(Clone, Copy, PartialEq)]
pub enum Style {
    /// Read-only ones, and one constant.
    Plain,
    /// Also optional names and links.
    Described,
    /// Any: it is a JSON:API resource identifier object, which must only have its `type`.
    JsonApi,
}

/// How a request wraps ids.
#[derive(PartialEq)]
pub struct Reference {
    pub is_list: bool,
    /// The property with the id.
    pub key: String,
    /// A property that the wrapper must have beside the id, as `type=people`, or empty.
    pub constant: String,
}

impl Reference {
    /// The reference that all requests of the row agree on.
    pub fn of(api: &Api, row: &Row, style: Style) -> Option<Self> {
        // A read-only property is no reference, although a request's schema has it.
        row.sent.as_ref()?;
        let mut references = row
            .field
            .bodies
            .requests()
            .map(|request| Self::in_request(api, request, style));
        let first = references.next().flatten()?;
        references
            .all(|other| other.as_ref() == Some(&first))
            .then_some(first)
    }

    fn in_request(api: &Api, request: &Occurrence, style: Style) -> Option<Self> {
        let schema = api.schema(&request.schema);
        let object = shape::element(api, &schema);
        let id = shape::id_property(api, &object)?;
        // A read-only id still counts if requests require it or its object: the schema is then that of the target.
        let is_settable = id.required || request.required || !shape::is_read_only(api, id);
        // An object that allows any additional property may have more for users to set.
        let only_selects =
            style == Style::JsonApi || (is_settable && !shape::is_open_object(&object));
        if !shape::is_plain_object(&object) || !only_selects {
            return None;
        }
        let must_be_sent = |property: &&Property| match style {
            Style::JsonApi => property.name == "type",
            _ if property.name == id.name || shape::is_read_only(api, property) => false,
            Style::Plain => true,
            Style::Described => {
                property.required || !only_describes(&property.name, &object, &id.name)
            }
        };
        // The runtime can add one constant to the id. Any other property needs a value from users.
        let constant = match Vec::from_iter(object.properties().iter().filter(must_be_sent))[..] {
            [] => String::new(),
            [only] => format!(
                "{}={}",
                only.name,
                only_value(&api.schema(&only.schema), style)?
            ),
            _ => return None,
        };
        Some(Self {
            is_list: shape::is_list(&schema),
            key: id.name.clone(),
            constant,
        })
    }
}

/// The one string that the schema allows. For a JSON:API `type` without an enum, the default or the example shows it.
fn only_value(schema: &Schema, style: Style) -> Option<String> {
    let value = match &schema.values[..] {
        [only] => Some(only),
        [] if style == Style::JsonApi => schema.default.as_ref().or(schema.example.as_ref()),
        _ => None,
    };
    value.and_then(Tree::as_str).map(str::to_owned)
}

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
