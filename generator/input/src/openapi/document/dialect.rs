//! Detects a document's OpenAPI version.

use crate::diagnostic::{Code, Diagnostic, Sink};
use crate::source::{FileType, Position, SourceFile, Sources, Tree};

/// The versions of OpenAPI, as far as they differ here.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Dialect {
    /// 2.0, called Swagger.
    V2,
    /// 3.0
    V3,
    /// 3.1 and 3.2: JSON Schema 2020-12.
    V31,
}

/// Returns the version, or reports why the file is not a supported document.
pub fn recognise(sources: &Sources, file: usize, sink: &mut Sink) -> Option<Dialect> {
    let source = sources.file(file);
    let version = |key: &str| {
        source.tree.get(key).map(|value| match value {
            Tree::String(text) | Tree::Number(text) => text.trim().to_owned(),
            other => other.kind().to_owned(),
        })
    };
    let root = Position::root(file);
    let (key, version) = match (version("openapi"), version("swagger")) {
        (Some(version), _) => ("openapi", version),
        (None, Some(version)) => ("swagger", version),
        (None, None) => {
            sink.push(not_openapi(&source, &root));
            return None;
        }
    };
    let dialect = match key {
        "swagger" if version.starts_with('2') => Some(Dialect::V2),
        // Without quotes, `3.0` is the number 3.
        "openapi" if version == "3" || version == "3.0" || version.starts_with("3.0.") => {
            Some(Dialect::V3)
        }
        "openapi" if version.starts_with("3.1") || version.starts_with("3.2") => Some(Dialect::V31),
        _ => None,
    };
    if dialect.is_none() {
        sink.push(
            Diagnostic::error(
                Code::NotOpenApi,
                format!("OpenAPI version `{version}` is not supported"),
            )
            .at_value(&root.child(key), "stated here")
            .help("use a document of version 2.0, 3.0, 3.1 or 3.2"),
        );
    }
    dialect
}

fn not_openapi(source: &SourceFile, root: &Position) -> Diagnostic {
    let keys: Vec<&str> = source
        .tree
        .members()
        .iter()
        .take(4)
        .map(|(key, _)| &**key)
        .collect();
    let found = match keys.is_empty() {
        true => source.tree.kind().to_owned(),
        false => format!("an object with the keys `{}`", keys.join("`, `")),
    };
    // With `paths`, only the version is missing.
    let (message, help) = match FileType::of(source).filter(|_| source.tree.get("paths").is_none())
    {
        Some(other) => (
            format!("this is {}, not an OpenAPI document", other.name),
            other.help,
        ),
        None => (
            "this is not an OpenAPI document".to_owned(),
            "pass a document with the top-level field `openapi: 3.1.0` or `swagger: \"2.0\"`",
        ),
    };
    Diagnostic::error(Code::NotOpenApi, message)
        .at_value(root, format!("found {found}"))
        .help(help)
}
