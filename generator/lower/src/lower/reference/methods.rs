//! Checks that the HTTP method of an operation fits the role that the mapping gives it: a `DELETE` cannot be a read.

use crate::diagnostic::{Code, Diagnostic, Sink};
use crate::openapi::{Method, Operation};
use crate::source::Position;

/// Reports an impossible or unlikely method for `verb`, such as `create` or `list`.
pub fn report(verb: &str, operation: &Operation, position: &Position, sink: &mut Sink) {
    use Method::{Delete, Get, Patch, Post, Put};
    let does = match operation.method {
        Get => "reads",
        Delete => "deletes",
        Put | Patch => "updates",
        Post => return,
    };
    let diagnostic = match (verb, operation.method) {
        ("create" | "update", Delete) | ("read" | "list" | "find", Delete | Put | Patch) => {
            Diagnostic::error(
                Code::MappingContradiction,
                format!(
                    "`{}` {does} objects, so it cannot {verb} them",
                    operation.call()
                ),
            )
            .help(
                "name an operation that does this step, usually a POST to create, a GET to \
                read or list, or a PUT or PATCH to update",
            )
        }
        ("create" | "update" | "delete", Get) => Diagnostic::warning(
            Code::MappingContradiction,
            format!(
                "`{}` {does} objects, but is mapped to {verb} them",
                operation.call()
            ),
        )
        .help(
            "ignore this if the API works that way, but caches and proxies may serve a GET \
             without forwarding it",
        ),
        _ => return,
    };
    sink.push(diagnostic.at(position, format!("mapped to `{verb}`")));
}
