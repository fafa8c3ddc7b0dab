//! Handles a schema with two unions, such as both `oneOf` and `anyOf`. Only the first keeps its variants.

use super::all_of;
use crate::diagnostic::{Code, Diagnostic};
use crate::openapi::schema::{Schema, Shape};
use crate::openapi::{Api, Choice};
use std::collections::HashSet;

/// Reads the second union, under `keyword`, through `read`. Its properties become optional ones of `schema`; if that is
/// impossible, it is ignored with a warning.
pub fn read(api: &Api, schema: &mut Schema, keyword: &str, read: impl FnOnce(&mut Schema)) {
    let mut second = Schema::any_at(schema.position.clone());
    read(&mut second);
    let Shape::Union(choice) = &second.shape else {
        all_of::combine(api, schema, second);
        return;
    };
    let existing = schema.choice();
    let of_variants = existing.iter().flat_map(|existing| &existing.properties);
    let known = schema.properties().iter().chain(of_variants);
    let known: HashSet<&str> = known.map(|existing| existing.name.as_str()).collect();
    let mut properties = choice.properties.iter();
    let adds = properties.any(|new| !known.contains(new.name.as_str()));
    let are_objects = existing.is_some_and(Choice::has_objects) && choice.has_objects();
    if are_objects && adds {
        all_of::combine(api, schema, second);
        return;
    }
    schema.nullable |= second.nullable;
    if second.shape != schema.shape && (adds || choice.properties.is_empty()) {
        api.found.borrow_mut().push(
            Diagnostic::warning(
                Code::Unread,
                format!(
                    "the variants under `{keyword}` are ignored: they cannot be distinguished \
                     from the schema's other variants"
                ),
            )
            .at(&schema.position.child(keyword), "ignored")
            .help("list all variants under one `oneOf`, or move each union into its own property"),
        );
    }
}
