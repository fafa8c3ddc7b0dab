//! Finds the operations that the mapping names, and reports names that match nothing.

use super::stated_path;
use crate::diagnostic::{Code, Diagnostic, Sink, nearest};
use crate::infer;
use crate::mapping::{OperationMapping, Placed};
use crate::openapi::{self, Api};
use crate::source::{Position, glob};
use tfsdk_conventions::suggestion::Value;

/// The index of the operation that an entry's `call` names. Reports an unknown one.
pub fn find(api: &Api, entry: &OperationMapping, sink: &mut Sink) -> Option<usize> {
    let call = entry.call.as_ref()?;
    named(api, call, &entry.position, sink)
}

/// Like [`find`], for the text `call` at `position`.
pub fn named(api: &Api, call: &str, position: &Position, sink: &mut Sink) -> Option<usize> {
    let found = index(api, call);
    match found {
        Some(_) => ambiguous(api, call, position, sink),
        None => {
            let known = api
                .operations
                .iter()
                .flat_map(|operation| [Some(operation.call()), operation.id.clone()])
                .flatten()
                .collect();
            let mut help = suggestion(call, known);
            if call.contains(" /") {
                let line = Value::object([("call", call.into()), ("undocumented", true.into())]);
                help +=
                    &format!(" (if only the document lacks the operation, write it as `{line}`)");
            }
            let error = Diagnostic::error(Code::MappingUnmatched, lacks("operation", call));
            sink.push(error.at(position, "").help(help));
        }
    }
    found
}

/// Like [`named`], without diagnostics. The path may have attributes in place of its parameters.
pub fn index(api: &Api, call: &str) -> Option<usize> {
    let find = |is_it: &dyn Fn(&openapi::Operation) -> bool| api.operations.iter().position(is_it);
    find(&|one| is_called(call, one))
        .or_else(|| find(&|one| stated_path::attributes(call, one).is_some()))
}

/// Whether `call`, a `METHOD /path` or an operation id, names this operation.
pub fn is_called(call: &str, operation: &openapi::Operation) -> bool {
    let path = call
        .strip_prefix(operation.method.as_str())
        .and_then(|rest| rest.strip_prefix(' '));
    let has_path = |path: &str| {
        path == operation.path
            || path.starts_with("/{")
                && infer::with_version_of(path, &operation.path) == operation.path
    };
    path.is_some_and(has_path) || operation.id.as_deref() == Some(call)
}

/// Whether an entry of `ignore` matches this operation.
pub fn means(entry: &str, operation: &openapi::Operation) -> bool {
    any_alternative(entry, |pattern| matches(pattern, operation))
}

/// Whether one of the patterns of `/pets/{id}/{feed,wash}` fits. Braces without a comma are a path parameter.
pub fn any_alternative(entry: &str, fits: impl Fn(&str) -> bool) -> bool {
    const PARAMETER: &str = "\0";
    if !entry.contains(',') {
        return fits(entry);
    }
    let parts = entry
        .split_inclusive('}')
        .map(|part| match part.rsplit_once('{') {
            Some((before, inside)) if !inside.contains(',') => format!("{before}{PARAMETER}"),
            _ => part.to_owned(),
        });
    let mut patterns = glob::alternatives(&String::from_iter(parts))
        .into_iter()
        .flatten();
    patterns.any(|pattern| fits(&pattern.replace(PARAMETER, "{id}")))
}

fn matches(pattern: &str, operation: &openapi::Operation) -> bool {
    if let Some(tag) = pattern.strip_prefix("tag:") {
        return operation.tags.iter().any(|own| glob::text(tag.trim(), own));
    }
    let (method, path) = match pattern.split_once(' ') {
        Some((method, path)) => (Some(method), path.trim()),
        None => (None, pattern),
    };
    // Most patterns differ in their plain first segments, which spares the copies below.
    let plain = path.split(['*', '{', '#', ':']).next().unwrap_or_default();
    let start = plain.rsplit_once('/').map_or("", |(start, _)| start);
    if !operation.path.starts_with(start.trim_end_matches('/')) {
        return false;
    }
    let path = &infer::with_version_of(path, &operation.path);
    let same = glob::path(&infer::key(path), &infer::key(&operation.path));
    path.contains('/') && same && method.is_none_or(|method| method == operation.method.as_str())
}

/// Reports an operation id that several operations share.
pub fn ambiguous(api: &Api, call: &str, position: &Position, sink: &mut Sink) {
    let operations = api.operations.iter();
    let mut meant = operations.filter(|operation| is_called(call, operation));
    if let (Some(first), Some(second)) = (meant.next(), meant.next())
        && first.id.as_deref() == Some(call)
    {
        let (one, other) = (first.call(), second.call());
        sink.push(
            Diagnostic::error(
                Code::MappingUnmatched,
                format!("operation id `{call}` is used by both `{one}` and `{other}`"),
            )
            .at(position, "ambiguous reference")
            .at(&first.position, "this one")
            .at(&second.position, "or this one")
            .help(format!("use the method and path: `{one}` or `{other}`")),
        );
    }
}

/// The message for a name that the document does not have.
pub fn lacks(what: &str, value: &str) -> String {
    format!("the document has no {what} `{value}`")
}

/// Reports a mapping entry that matches nothing, with a suggestion from the `known` names.
pub fn unmatched(
    sink: &mut Sink,
    position: &Position,
    message: String,
    value: &str,
    known: Vec<String>,
) {
    let help = suggestion(value, known);
    sink.push(
        Diagnostic::error(Code::MappingUnmatched, message)
            .at(position, "")
            .help(help),
    );
}

fn suggestion(value: &str, mut known: Vec<String>) -> String {
    const MAX_LISTED: usize = 10;
    known.retain(|name| name != value);
    known.sort();
    known.dedup();
    match nearest(&known, value) {
        Some(nearest) => format!("did you mean `{nearest}`?"),
        None if (1..=MAX_LISTED).contains(&known.len()) => format!(
            "correct or remove the entry; available: `{}`",
            known.join("`, `")
        ),
        None => "correct the name in the mapping, or remove the entry".to_owned(),
    }
}

/// Like [`find`], for a value with its position.
pub fn called(api: &Api, named: &Placed<String>, sink: &mut Sink) -> Option<usize> {
    self::named(api, &named.value, &named.position, sink)
}
