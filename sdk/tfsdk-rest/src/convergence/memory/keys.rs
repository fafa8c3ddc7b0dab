//! Builds the keys of the memory. A key is a JSON pointer into the response, so it survives renaming an attribute.
//!
//! ```text
//! value                                          key
//! the whole object                               ""
//! display_name, for the property displayName     "/displayName"
//! rules[0].port                                  "/rules/0/port"
//! labels["a/b"]                                  "/labels/a~1b"
//! ```

use crate::declaration::Attribute;
use crate::value::pointer;

/// The key of the whole object.
pub(super) const OBJECT: &str = "";

/// The key of an element that the prior state does not have. No fact is stored below it.
pub(in crate::convergence) const NEW_ELEMENT: &str = "new";

pub(in crate::convergence) fn attribute_key(parent: &str, attribute: &Attribute) -> String {
    // An inline attribute, such as a variant, has no property of its own.
    if attribute.inline {
        return entry_key(parent, attribute.name);
    }
    [parent, &pointer::of_attribute(attribute)].concat()
}

pub(in crate::convergence) fn top_level_key(attribute: &Attribute) -> String {
    attribute_key(OBJECT, attribute)
}

pub(in crate::convergence) fn entry_key(parent: &str, name: &str) -> String {
    [parent, "/", &pointer::escape(name)].concat()
}
