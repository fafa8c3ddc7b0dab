//! Turns a failed check into the texts that the report shows of it, without secrets.

use super::excerpt::named_properties;
use super::{Difference, Fault, Problem};
use crate::body;
use crate::outcome::{Cause, Failure};
use crate::server::{Exchange, MASK, Server};
use gen_lower::report::one_line;
use serde_json::Value as Json;

const LONGEST_BODY: usize = 600;
/// An error is shown whole, unless it is a page of its own.
const LONGEST_ERROR: usize = 8000;
const LONGEST_CELL: usize = 100;

#[derive(Clone, Copy)]
pub(super) struct Presenter<'a> {
    pub server: &'a Server,
}

impl Presenter<'_> {
    /// The failure without a judgement of its fault, and without a remedy.
    pub fn problem(&self, failure: &Failure) -> Problem {
        let exchange = match failure.cause {
            Cause::Parent => None,
            _ => failure.exchange(),
        };
        let values = (failure.values.as_ref()).map(|pair| {
            pair.each_ref()
                .map(|value| self.masked(&failure.attribute, value))
        });
        let shown = |side: usize| Some(self.cell(&values.as_ref()?[side], LONGEST_BODY));
        let is_rejected = failure.cause == Cause::Rejected && failure.rejection().is_some();
        Problem {
            cause: failure.cause,
            fault: Fault::Gen,
            attribute: Some(failure.attribute.clone()).filter(|name| !name.is_empty()),
            blamed: None,
            combination: failure.combination.clone(),
            detail: self.masked_line(&failure.message),
            is_rejection: is_rejected && failure.culprit.is_none() && !failure.has_occasion,
            operation: exchange.map(|sent| self.server.show_request(sent)),
            request: exchange.map(|sent| self.request_of(failure, sent)),
            response: exchange.map(|sent| self.response_of(failure, sent)),
            configuration: (!failure.config.is_null())
                .then(|| self.with_body("", &failure.config, LONGEST_BODY)),
            sent: shown(0),
            stored: shown(1),
            differences: match &values {
                Some([sent, stored]) => self.differences(&failure.attribute, sent, stored),
                None => Vec::new(),
            },
            suggestion: Vec::new(),
            tried: Vec::new(),
            r#override: None,
            traffic: (failure.traffic.iter())
                .flat_map(|sent| [self.request(sent), format!("  {}", self.response(sent))])
                .collect(),
        }
    }

    /// The value of the attribute at `path` without its secrets.
    fn masked(&self, path: &str, value: &Json) -> Json {
        if path
            .split('.')
            .any(|name| self.server.is_hidden(name, value))
        {
            return MASK.into();
        }
        let shown = self.server.show(value);
        serde_json::from_str(&shown).unwrap_or_else(|_| shown.into())
    }

    fn cell(&self, value: &Json, limit: usize) -> String {
        if *value == MASK {
            return MASK.to_owned();
        }
        self.shortened(&value.to_string(), limit)
    }

    /// Two values that differ only in their secrets are one row.
    fn differences(&self, path: &str, sent: &Json, stored: &Json) -> Vec<Difference> {
        let mut parts = differing_parts(path, sent, stored);
        if parts.is_empty() {
            parts.push((path.to_owned(), sent, stored));
        }
        let rows = parts.into_iter().map(|(path, sent, stored)| Difference {
            path: self.masked_line(&path),
            sent: self.cell(sent, LONGEST_CELL),
            stored: self.cell(stored, LONGEST_CELL),
        });
        rows.collect()
    }

    /// The line with `{unique}` for each marker, so that types which fail alike have the same reason.
    pub fn without_markers(&self, text: &str) -> String {
        let line = self.masked_line(text);
        let parts = line.split(&self.server.token).enumerate();
        let parts = parts
            .map(|(at, part)| part.trim_start_matches(|c: char| at > 0 && c.is_ascii_lowercase()));
        Vec::from_iter(parts).join("{unique}")
    }

    pub fn masked_line(&self, text: &str) -> String {
        one_line(&self.server.mask(text))
    }

    fn request_of(&self, failure: &Failure, exchange: &Exchange) -> String {
        let line = self.server.show_request(exchange);
        self.excerpt(&line, &exchange.sent, failure)
            .unwrap_or_else(|| self.request(exchange))
    }

    fn response_of(&self, failure: &Failure, exchange: &Exchange) -> String {
        if exchange.is_success()
            && let Some(excerpt) =
                self.excerpt(&exchange.status.to_string(), &exchange.body, failure)
        {
            return excerpt;
        }
        self.response(exchange)
    }

    /// Of a body that is too long to show, the properties that the failure's attribute or message names. A failure of
    /// the whole object is about all configured ones.
    fn excerpt(&self, start: &str, body: &Json, failure: &Failure) -> Option<String> {
        // Secrets are masked first, because the other properties may be what marks a value as one.
        let masked = self.server.show(body);
        if masked.len() <= LONGEST_BODY {
            return None;
        }
        let mut names = match failure.config.as_object() {
            Some(config) if failure.attribute.is_empty() => {
                Vec::from_iter(config.keys().map(|name| body::normalised(name)))
            }
            _ => Vec::from_iter(failure.attribute.split('.').map(body::normalised)),
        };
        names.extend(body::words(&failure.message.as_str().into()));
        let excerpt = named_properties(&serde_json::from_str(&masked).ok()?, &names)?;
        let text = self.shortened(&format!("{start} {excerpt}"), LONGEST_BODY);
        Some(format!("{text} (excerpt)"))
    }

    fn request(&self, exchange: &Exchange) -> String {
        let line = self.server.show_request(exchange);
        self.with_body(&line, &exchange.sent, LONGEST_BODY)
    }

    fn response(&self, exchange: &Exchange) -> String {
        let limit = if exchange.is_success() {
            LONGEST_BODY
        } else {
            LONGEST_ERROR
        };
        self.with_body(&exchange.status.to_string(), &exchange.body, limit)
    }

    fn with_body(&self, start: &str, body: &Json, limit: usize) -> String {
        let body = if body.is_null() {
            String::new()
        } else {
            self.server.show(body)
        };
        self.shortened(&format!("{start} {body}"), limit)
    }

    fn shortened(&self, text: &str, limit: usize) -> String {
        let text = self.masked_line(text.trim());
        match text.char_indices().nth(limit) {
            Some((end, _)) => format!("{}…", &text[..end]),
            None => text,
        }
    }
}

/// The smallest parts in which two values differ, each with its path.
fn differing_parts<'j>(
    path: &str,
    sent: &'j Json,
    stored: &'j Json,
) -> Vec<(String, &'j Json, &'j Json)> {
    match (sent, stored) {
        _ if sent == stored => Vec::new(),
        (Json::Object(own), Json::Object(other)) => {
            let added = other.keys().filter(|key| !own.contains_key(*key));
            let part =
                |key: &String| differing_parts(&format!("{path}.{key}"), &sent[key], &stored[key]);
            own.keys().chain(added).flat_map(part).collect()
        }
        (Json::Array(own), Json::Array(other))
            if own.len() == other.len() && own.iter().all(Json::is_object) =>
        {
            let part = |at: usize| differing_parts(&format!("{path}[{at}]"), &own[at], &other[at]);
            (0..own.len()).flat_map(part).collect()
        }
        _ => vec![(path.to_owned(), sent, stored)],
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use serde_json::json;

    #[test]
    fn only_the_parts_that_differ_are_rows() {
        let sent = json!({"name": "a", "rules": [{"port": 1, "open": true}], "tags": ["x", "y"]});
        let stored =
            json!({"name": "a", "rules": [{"port": 2, "open": true}], "tags": ["y", "x"], "id": 7});
        let rows = differing_parts("spec", &sent, &stored).into_iter();
        let mut rows: Vec<String> = rows
            .map(|(path, sent, stored)| format!("{path} {sent} {stored}"))
            .collect();
        rows.sort();
        let expected = [
            "spec.id null 7",
            "spec.rules[0].port 1 2",
            r#"spec.tags ["x","y"] ["y","x"]"#,
        ];
        assert_eq!(rows, expected);
    }
}
