//! Suggests example strings from enums and formats that no validator enforces.

use crate::openapi::{Api, Schema, Shape};
use crate::source::{Position, Tree};

/// Values for the formats that the provider compares or validates.
const FORMATS: [(&[&str], &str); 7] = [
    (&["date-time"], "2024-05-01T12:00:00Z"),
    (&["date"], "2024-05-01"),
    (&["email", "idn-email"], "someone@example.com"),
    (&["hostname", "idn-hostname"], "www.example.com"),
    (&["uri", "url", "iri"], "https://example.com/"),
    (&["uuid"], "6f1b2c3d-4e5f-4a6b-8c7d-9e0f1a2b3c4d"),
    (&["ipv4"], "192.0.2.1"),
];

/// Values for the other formats of JSON Schema and of the OpenAPI format registry.
const OTHER_FORMATS: [(&[&str], &str); 7] = [
    (&["time"], "12:00:00Z"),
    (&["time-local", "partial-time"], "12:00:00"),
    (&["date-time-local"], "2024-05-01T12:00:00"),
    (&["http-date"], "Wed, 01 May 2024 12:00:00 GMT"),
    (
        &["uri-reference", "iri-reference", "uri-template"],
        "https://example.com/",
    ),
    (&["json-pointer"], "/example"),
    (&["media-range"], "text/plain"),
];

/// A value of a format that the provider does not know.
pub fn of_other_format(format: &str) -> Option<&'static str> {
    let (_, value) = OTHER_FORMATS
        .iter()
        .find(|(names, _)| names.contains(&format))?;
    Some(value)
}

/// A value that the schema lists, also beside a free string, or else one of its format.
pub fn string(api: &Api, schema: &Schema) -> Option<String> {
    let of_format = || {
        FORMATS
            .iter()
            .chain(&OTHER_FORMATS)
            .find(|(names, _)| names.contains(&schema.format.as_str()))
    };
    let listed = schema
        .values
        .iter()
        .find_map(Tree::as_str)
        .map(str::to_owned);
    listed
        .or_else(|| open_enum(api, &schema.position))
        .or_else(|| of_format().map(|(_, value)| (*value).to_owned()))
        .filter(|_| matches!(schema.shape, Shape::String | Shape::Scalar(_)))
}

/// The first value of an `x-extensible-enum`, or of an `enum` in a branch.
fn open_enum(api: &Api, position: &Position) -> Option<String> {
    let file = api.sources.file(position.file);
    let node = file.at(&position.pointer)?;
    let extensible = node.list("x-extensible-enum").iter();
    let stated = extensible.filter_map(|one| one.get("value").unwrap_or(one).as_str());
    let in_branches = ["anyOf", "oneOf"].into_iter().flat_map(|keyword| {
        let count = node.list(keyword).len();
        (0..count).filter_map(move |index| {
            let branch = api.schema(&position.child(keyword).child(&index.to_string()));
            branch
                .values
                .iter()
                .find_map(Tree::as_str)
                .map(str::to_owned)
        })
    });
    stated.map(str::to_owned).chain(in_branches).next()
}
