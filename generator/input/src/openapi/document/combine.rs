//! Merges several OpenAPI documents into one API. Each document's servers and security apply only to its own
//! operations, and no operation may be in two documents.

use super::security;
use crate::diagnostic::{Code, Diagnostic, Sink};
use crate::openapi::{Api, Server};
use std::collections::BTreeMap;
use std::ops::Range;
use tfsdk_conventions::Template;
use tfsdk_conventions::collections::OrderBy;

/// The top-level settings of one document.
#[derive(Debug)]
pub struct Document {
    pub file: usize,
    pub servers: Vec<Server>,
    pub schemes: security::Schemes,
    /// The indices of its operations in [`Api::operations`].
    pub operations: Range<usize>,
}

/// Merges the servers and security of `documents` (in reverse order) into `api`, sorts operations and reports
/// duplicates.
pub fn finish(api: &mut Api, documents: &[Document], sink: &mut Sink) {
    let servers = documents.iter().rev().map(|document| &document.servers);
    let main = servers.clone().find(|servers| !servers.is_empty());
    api.servers = main.cloned().unwrap_or_default();
    let main_host = origin(&api.servers);
    let other_host = |document: &Document| {
        origin(&document.servers).filter(|own| Some(own) != main_host.as_ref())
    };
    let has_several_hosts = documents.iter().any(|one| other_host(one).is_some())
        && documents.iter().any(|one| !one.schemes.is_empty());
    for document in documents.iter().rev() {
        let renamed = security::add(api, &document.schemes, other_host(document).as_ref(), sink);
        apply_servers(api, document);
        apply_security(api, document, &renamed, has_several_hosts);
    }
    api.operations
        .order_by(|a, b| (&a.path, a.method).cmp(&(&b.path, b.method)));
    for pair in api.operations.windows(2) {
        let (a, b) = (&pair[0], &pair[1]);
        if (&a.path, a.method) == (&b.path, b.method) {
            sink.push(
                Diagnostic::error(
                    Code::Conflict,
                    format!("`{}` is defined in two documents", a.call()),
                )
                .at(&b.position, "here")
                .at(&a.position, "and here")
                .help("remove one of the two; an overlay can do it: `remove: true`"),
            );
        }
    }
    note_identical_paths(api, sink);
}

/// OpenAPI forbids paths that differ only in parameter names. They are merged, which loses nothing
/// unless both have the same method.
fn note_identical_paths(api: &Api, sink: &mut Sink) {
    let mut seen = BTreeMap::new();
    for operation in &api.operations {
        let literals: Vec<&str> = Template::new(&operation.path).literals().collect();
        let first = *seen
            .entry((operation.method, literals))
            .or_insert(operation);
        if first.path != operation.path {
            let message = format!(
                "`{}` and `{}` differ only in parameter names",
                first.call(),
                operation.call()
            );
            sink.push(
                Diagnostic::note(Code::Conflict, message)
                    .at(&first.position, "here")
                    .at(&operation.position, "and here")
                    .help(
                        "remove one of them, with an overlay if the document is not yours; \
                        until then only one is used",
                    ),
            );
        }
    }
}

/// Gives a document's operations its servers, if those differ from the API's.
fn apply_servers(api: &mut Api, document: &Document) {
    if document.servers.is_empty() {
        // `/` is then the document's own server, which users replace by `endpoint`.
        for operation in &mut api.operations[document.operations.clone()] {
            operation.servers.retain(|server| !server.url.is_empty());
        }
        return;
    }
    if document.servers == api.servers {
        return;
    }
    for operation in &mut api.operations[document.operations.clone()] {
        if operation.servers.is_empty() {
            operation.servers.clone_from(&document.servers);
        }
    }
}

/// Scheme, host and port of the first server that has them.
fn origin(servers: &[Server]) -> Option<String> {
    let server = servers.iter().find(|server| server.is_absolute())?;
    let parts: Vec<&str> = server.url.split('/').take(3).collect();
    Some(parts.join("/").to_lowercase())
}

/// Gives a document's operations its security requirements. With several hosts, a document without requirements uses
/// its own schemes or none, never those of another.
fn apply_security(
    api: &mut Api,
    document: &Document,
    renamed: &BTreeMap<String, String>,
    has_several_hosts: bool,
) {
    let source = api.sources.file(document.file);
    let rename = |name: &mut String| {
        if let Some(other) = renamed.get(name) {
            name.clone_from(other);
        }
    };
    let mut fallback = security::requirements(&source.tree);
    let mut anonymous = security::is_anonymous(&source.tree);
    if fallback.is_none() && has_several_hosts {
        fallback = Some(
            document
                .schemes
                .keys()
                .map(|name| vec![name.clone()])
                .collect(),
        );
        anonymous = document.schemes.is_empty();
    }
    fallback.iter_mut().flatten().flatten().for_each(rename);
    let scopes = security::scopes(&source.tree);
    let differs = fallback.is_some() && fallback != api.security;
    for operation in &mut api.operations[document.operations.clone()] {
        if operation.security.is_none() {
            operation.scopes.clone_from(&scopes);
        }
        for (scheme, _) in &mut operation.scopes {
            rename(scheme);
        }
        match &mut operation.security {
            Some(own) => own.iter_mut().flatten().for_each(rename),
            None if differs => {
                operation.security.clone_from(&fallback);
                operation.anonymous = anonymous;
            }
            None => {}
        }
    }
}
