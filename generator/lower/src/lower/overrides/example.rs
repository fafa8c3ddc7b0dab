//! Reads the mapping's `example` of an attribute.

use super::value_names;
use crate::lower::schema::values::literal;
use crate::mapping::AttributeMapping;
use crate::model::{Attribute, Kind, Literal};
use crate::source::Tree;

/// The entry's example as a value of the attribute.
///
/// # Errors
/// Why the attribute cannot have it.
pub fn stated(
    entry: &AttributeMapping,
    attribute: &Attribute,
) -> Result<Option<Literal>, &'static str> {
    let Some((_, value)) = entry.written.iter().find(|(key, _)| &**key == "example") else {
        return Ok(None);
    };
    if attribute.sensitive {
        return Err("it is sensitive, and examples are published");
    }
    if !attribute.presence.is_argument() {
        return Err("it is not an argument");
    }
    if attribute.kind.object().is_some() {
        return Err("the example of an object is built from those of its members");
    }
    // The attribute gets the document's names for its numbers only later.
    if let Some(names) = value_names::documented(attribute)
        && value_names::has_numbers(attribute)
    {
        let mut named = attribute.clone();
        value_names::rename(&mut named, &names);
        if let Ok(example) = stated(entry, &named) {
            return Ok(example);
        }
    }
    if attribute.kind == Kind::String && matches!(value, Tree::Number(_)) {
        return Err("it is a string, so the value needs quotes");
    }
    let example = literal(value, &attribute.kind).ok_or("the value has another type")?;
    match attribute
        .validators
        .iter()
        .any(|one| one.refuses(&example).is_some())
    {
        true => Err("the value does not pass its validators"),
        false => Ok(Some(example)),
    }
}
