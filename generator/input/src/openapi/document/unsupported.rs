//! Reports the fields of OpenAPI 3.1 and 3.2 that a document uses and the generator ignores.

use crate::diagnostic::{Code, Diagnostic, Sink};
use crate::openapi::{Api, Dialect, reference};
use crate::source::{Position, Tree};
use std::collections::{BTreeMap, BTreeSet};

/// The ignored fields that could matter to a provider, by the object that has them.
const OF_PATHS: [&str; 2] = ["additionalOperations", "query"];
const OF_MEDIA_TYPES: [&str; 3] = ["itemEncoding", "itemSchema", "prefixEncoding"];
const OF_ENCODINGS: [&str; 3] = ["encoding", "itemEncoding", "prefixEncoding"];

/// The positions of each field.
type Found = BTreeMap<&'static str, BTreeSet<Position>>;

/// Reports them for the current document, `api.file`.
pub(crate) fn report_unsupported(api: &Api, sink: &mut Sink) {
    if api.dialect != Dialect::V31 {
        return;
    }
    report_dialect(api, sink);
    let mut found = Found::new();
    for item in members(api, &Position::root(api.file).child("paths")) {
        collect(api, &item, &OF_PATHS, &mut found);
        for operation in members(api, &item) {
            collect_in_bodies(api, &operation, &mut found);
        }
    }
    let Some(first) = found.values().flatten().next() else {
        return;
    };
    let names: Vec<String> = found
        .iter()
        .map(|(name, places)| match places.len() {
            1 => format!("`{name}`"),
            count => format!("`{name}` ({count} times)"),
        })
        .collect();
    let message = format!("these OpenAPI 3.2 fields are ignored: {}", names.join(", "));
    sink.push(
        Diagnostic::note(Code::Unread, message)
            .at(first, "first used here")
            .help("if a resource needs such an operation or body, write the resource in Rust"),
    );
}

fn report_dialect(api: &Api, sink: &mut Sink) {
    let source = api.sources.file(api.file);
    let Some(uri) = source.tree.get("jsonSchemaDialect").and_then(Tree::as_str) else {
        return;
    };
    if uri.contains("//json-schema.org/") || uri.contains("//spec.openapis.org/") {
        return;
    }
    sink.push(
        Diagnostic::note(Code::Unread, "this dialect of JSON Schema is unknown")
            .at_value(
                &Position::root(api.file).child("jsonSchemaDialect"),
                "schemas are read as JSON Schema 2020-12",
            )
            .help("state in the mapping what the dialect's own keywords specify"),
    );
}

fn collect_in_bodies(api: &Api, operation: &Position, found: &mut Found) {
    let mut holders = vec![operation.child("requestBody")];
    let responses = operation.child("responses");
    let statuses = names(api, &responses);
    let successes = statuses.iter().filter(|status| status.starts_with('2'));
    holders.extend(successes.map(|status| responses.child(status)));
    for holder in &holders {
        let Ok(holder) = reference::resolve(api, holder) else {
            continue;
        };
        for media in members(api, &holder.child("content")) {
            collect(api, &media, &OF_MEDIA_TYPES, found);
            for encoding in members(api, &media.child("encoding")) {
                collect(api, &encoding, &OF_ENCODINGS, found);
            }
        }
    }
}

fn collect(api: &Api, place: &Position, fields: &[&'static str], found: &mut Found) {
    let names = names(api, place);
    for field in fields {
        if names.iter().any(|name| name == field) {
            found.entry(*field).or_default().insert(place.child(field));
        }
    }
}

/// The members of the object at `place`, without extensions, and with their references followed.
fn members(api: &Api, place: &Position) -> Vec<Position> {
    let names = names(api, place);
    let standard = names.iter().filter(|name| !name.starts_with("x-"));
    standard
        .filter_map(|name| reference::resolve(api, &place.child(name)).ok())
        .collect()
}

fn names(api: &Api, place: &Position) -> Vec<String> {
    let file = api.sources.file(place.file);
    let members = file
        .at(&place.pointer)
        .map(Tree::members)
        .unwrap_or_default();
    members.iter().map(|(name, _)| name.to_string()).collect()
}
