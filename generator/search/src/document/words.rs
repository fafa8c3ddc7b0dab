//! Splits an operation's id, summary and path into lower-case words.
//!
//! The search and every pass of inference take their words from here. Each weighs them by its own rules.

use gen_input::openapi::{Method, Operation};
use gen_model::naming::{self, Verb};

/// The words of `text`; none if it has letters without a Latin spelling.
pub fn split(text: &str) -> Vec<String> {
    naming::words(text).unwrap_or_default()
}

/// The words of `text`, each in the singular: "Creates" gives `create`.
pub fn singulars(text: &str) -> Vec<String> {
    Vec::from_iter(split(text).iter().map(|word| naming::singular(word)))
}

/// The words of `text` up to its `count`th space.
pub fn leading(text: &str, count: usize) -> Vec<String> {
    split(&Vec::from_iter(text.split_whitespace().take(count)).join(" "))
}

/// The `operationId`, or an empty string.
pub fn id(operation: &Operation) -> &str {
    operation.id.as_deref().unwrap_or_default()
}

/// The id without its namespace: `create` for `repos/create` and `users.create`.
pub fn local_id(operation: &Operation) -> &str {
    id(operation).rsplit(['.', '/']).next().unwrap_or_default()
}

/// The id and the summary.
pub fn title(operation: &Operation) -> String {
    format!("{} {}", id(operation), operation.summary)
}

/// Whether `word` only repeats the HTTP method, as generated ids do.
pub fn is_method(word: &str, operation: &Operation) -> bool {
    word.eq_ignore_ascii_case(operation.method.as_str())
}

/// Whether an operation with `method` can do what `verb` says.
pub fn suits(verb: Verb, method: Method) -> bool {
    match method {
        Method::Get => verb.is_read(),
        Method::Delete => matches!(verb, Verb::Delete | Verb::End),
        Method::Put | Method::Patch => !verb.is_read(),
        Method::Post => true,
    }
}
