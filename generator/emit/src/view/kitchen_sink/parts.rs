//! The fields of a form, one in each encoding.

use crate::model::Part;
use std::collections::BTreeMap;

pub fn each(text: &str) -> BTreeMap<String, Part> {
    BTreeMap::from([
        (text.to_owned(), Part::File(text.to_owned())),
        (format!("{text}2"), Part::Typed(text.to_owned())),
        (format!("{text}3"), Part::Joined(text.to_owned())),
        (format!("{text}4"), Part::Exploded),
        (format!("{text}5"), Part::Brackets),
    ])
}
