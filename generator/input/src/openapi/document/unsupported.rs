//! Reports, in one note, the fields of OpenAPI 3.2 that a document uses and the generator ignores.

use crate::diagnostic::{Code, Diagnostic, Sink};
use crate::source::{Position, Sources, Tree};
use std::collections::BTreeMap;

/// The ignored keys that could matter to a provider.
const IGNORED: [&str; 4] = [
    "additionalOperations",
    "itemEncoding",
    "itemSchema",
    "query",
];

pub(crate) fn report_unsupported(sources: &Sources, file: usize, sink: &mut Sink) {
    let source = sources.file(file);
    let version = source.tree.get("openapi").and_then(Tree::as_str);
    if !version.is_some_and(|version| version.starts_with("3.2")) {
        return;
    }
    let paths = Position::root(file).child("paths");
    let mut found: BTreeMap<String, (usize, Position)> = BTreeMap::new();
    let mut note = |what: String, place: Position| {
        found.entry(what).or_insert_with(|| (0, place)).0 += 1;
    };
    for (path, item) in source
        .tree
        .get("paths")
        .map(Tree::members)
        .unwrap_or_default()
    {
        let place = paths.child(path);
        for key in IGNORED.iter().filter(|key| item.get(key).is_some()) {
            note((*key).to_owned(), place.child(key));
        }
        for (method, operation) in item.members() {
            find_in_bodies(operation, &place.child(method), &mut note);
        }
    }
    let Some((_, (_, first))) = found.first_key_value() else {
        return;
    };
    let names: Vec<String> = found
        .iter()
        .map(|(name, (count, _))| match count {
            1 => format!("`{name}`"),
            count => format!("`{name}` ({count} times)"),
        })
        .collect();
    let message = format!("these OpenAPI 3.2 fields are ignored: {}", names.join(", "));
    sink.push(
        Diagnostic::note(Code::Unread, message)
            .at(first, "first used here")
            .help("no change is needed: the rest of the document is used"),
    );
}

/// Passes the ignored keys in one operation's request and responses to `note`.
fn find_in_bodies(operation: &Tree, place: &Position, note: &mut impl FnMut(String, Position)) {
    let mut holders = vec![(operation.get("requestBody"), place.child("requestBody"))];
    let responses = operation
        .get("responses")
        .map(Tree::members)
        .unwrap_or_default();
    holders.extend(
        responses
            .iter()
            .map(|(status, response)| (Some(response), place.child("responses").child(status))),
    );
    for (holder, place) in holders {
        let content = holder.and_then(|holder| holder.get("content"));
        for (media, form) in content.map(Tree::members).unwrap_or_default() {
            for key in IGNORED.iter().filter(|key| form.get(key).is_some()) {
                note(
                    (*key).to_owned(),
                    place.child("content").child(media).child(key),
                );
            }
        }
    }
}
