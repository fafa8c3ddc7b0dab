//! Decides whether an object in requests is a reference: its id selects the target, and users have nothing else to set.
//!
//! | Writable properties | A reference |
//! | --- | --- |
//! | `id` | Yes |
//! | `id`, and a `type` with a single value | Yes, with that constant |
//! | A required `id`, and an optional `name` and `url` | With [`Style::Described`] |
//! | `id`, `weight` | No |

use super::descriptive::only_describes;
use crate::lower::field::Occurrence;
use crate::lower::field::conventions::{Row, shape};
use crate::openapi::{Api, Property, Schema};
use crate::source::Tree;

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
        // The properties that requests need beside the id.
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
