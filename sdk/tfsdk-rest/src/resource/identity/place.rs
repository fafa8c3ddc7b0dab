//! Describes where a response has a value, for a mapping line that an error suggests.

use crate::declaration::{Operation, Resource};
use crate::failure::Place;
use crate::value::pointer;

/// `path` is a JSON pointer such as `/data/uuid`, or a header such as `header:Location`. `unwraps` is the pointer of the
/// object in the response to `operation`. A property without an attribute must be called undocumented in the mapping.
pub(crate) fn place(
    declaration: &'static Resource,
    operation: &Operation,
    unwraps: &str,
    path: String,
) -> Place {
    let attributes = declaration.attributes;
    let mut returned = attributes.iter().filter(|attribute| attribute.returned);
    let is_in_body = path.starts_with('/');
    let is_documented = !is_in_body
        || returned
            .any(|attribute| pointer::of(unwraps) + &pointer::of_attribute(attribute) == path);
    let call = format!("{} {}", operation.method.http(), operation.path);
    Place {
        path,
        undocumented_in: (!is_documented).then_some(call),
    }
}
