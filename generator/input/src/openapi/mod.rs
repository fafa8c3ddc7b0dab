//! Loads OpenAPI documents, Swagger 2.0 to OpenAPI 3.2, as one `Api`.
//!
//! Operations are normalised to 3.0 and read through `openapiv3`. Schemas are converted only when [`Api::schema`] first
//! asks for them, so a defect in an unused one does no harm.

mod api;
mod bundle;
mod document;
mod extension;
mod operation;
mod overlay;
mod reference;
mod schema;

pub use api::{
    Api, Encoding, Envelope, Extensions, Location, MediaType, Method, Operation, Parameter,
    RequestBody, Response, Written,
};
use api::{JoinKind, Joined};
pub use bundle::bundle;
pub use bundle::test_document::test_document;
pub use document::dialect::Dialect;
pub use document::security::{Flow, Mechanism, SecurityScheme, Way};
pub use document::server::{Server, ServerVariable};
pub use extension::{Families, LIST_KEY, is_known_extension};
pub use operation::catch_all;
pub use operation::encoding::{FieldStyle, field_style};
pub use operation::media_type::{WHOLE, commands};
pub use overlay::apply as overlay;
pub use schema::composition::all_of::Contradiction;
pub use schema::composition::union::{Branch, Choice, Whole};
pub use schema::keyword::relation::Relation;
pub use schema::keyword::value_labels::{Labels, listed_labels};
pub use schema::scalar::Scalars;
pub use schema::{Additional, Object, Property, Schema, Shape};

use crate::diagnostic::{Code, Diagnostic, Sink};
use crate::source::Sources;
use std::collections::BTreeMap;

/// Reads the document in `sources` that has the number `file`.
pub fn load(sources: Sources, file: usize, sink: &mut Sink) -> Option<Api> {
    load_all(sources, &[file], Families::new(), sink)
}

/// Reads the documents with the numbers `files` as one API, with the first one's title and servers. `families` are the
/// groups of vendor extensions to understand, such as `x-speakeasy-*`. `None` if a file is not an OpenAPI document.
pub fn load_all(
    sources: Sources,
    files: &[usize],
    families: Families,
    sink: &mut Sink,
) -> Option<Api> {
    load_prefixed(sources, files, &BTreeMap::new(), families, sink)
}

/// Like [`load_all`], but puts `prefixes[&file]`, such as `/v2`, before each path of that document. Problems go to
/// `sink`.
pub fn load_prefixed(
    sources: Sources,
    files: &[usize],
    prefixes: &BTreeMap<usize, String>,
    families: Families,
    sink: &mut Sink,
) -> Option<Api> {
    let mut dialects = Vec::new();
    for file in files {
        dialects.push((*file, document::dialect::recognise(&sources, *file, sink)?));
        lint_syntax(&sources, *file, sink);
    }
    extension::report_ineffective(&sources, files, &families, sink);
    let (first, dialect) = *dialects.first()?;
    let mut api = Api::new(sources, first, dialect);
    api.documents = files.to_vec();
    api.families = families;
    let mut documents = Vec::new();
    for (file, dialect) in dialects.into_iter().rev() {
        (api.file, api.dialect) = (file, dialect);
        document::unsupported::report_unsupported(&api, sink);
        let servers = document::server::read(&api, sink);
        let schemes = document::security::read(&api, sink);
        let start = api.operations.len();
        operation::read(&mut api, sink);
        if let Some(prefix) = prefixes.get(&file) {
            for operation in &mut api.operations[start..] {
                operation.path.insert_str(0, prefix);
            }
        }
        documents.push(document::combine::Document {
            file,
            servers,
            schemes,
            operations: start..api.operations.len(),
        });
    }
    document::combine::finish(&mut api, &documents, sink);
    Some(api)
}

/// Reports a file's duplicate keys, and the unusual space characters that the parser replaced.
fn lint_syntax(sources: &Sources, file: usize, sink: &mut Sink) {
    if let Some(note) = sources.replaced_spaces(file) {
        sink.push(note);
    }
    for message in sources.repeated(file, |key| {
        Diagnostic::warning(
            Code::Malformed,
            format!("the key `{key}` is duplicated, and its last value is used"),
        )
        .help("remove one of the two")
    }) {
        sink.push(message);
    }
}
