//! Prints one failure for a terminal. Without `--verbose`, a wrong value is a table of what differs:
//!
//! ```text
//! FAIL acme_question: update
//!               sent   stored
//!   min_number  "1.5"  "2"
//! ```

use super::text::{shortened, table};
use super::{Fault, Problem};

const LONGEST_DETAIL: usize = 240;
/// Only `--verbose` shows the end of a longer request.
const LONGEST_REQUEST: usize = 200;
const MOST_DIFFERENCES: usize = 8;

pub(super) fn commented(line: &str, evidence: &str) -> String {
    format!("{line}  # {evidence}")
}

fn labelled(label: &str, text: &str) -> String {
    format!("{label:9} {text}")
}

impl Problem {
    /// The arguments that it is about, each in backticks.
    pub(super) fn subject(&self) -> Option<String> {
        if !self.combination.is_empty() {
            return Some(format!(
                "`{}` in one write",
                self.combination.join("` and `")
            ));
        }
        let path = self.attribute.as_ref().or(self.blamed.as_ref())?;
        Some(format!("`{path}`"))
    }

    /// The cause and the message, unless the lines below have all that the message says.
    pub(super) fn headline(&self, verbose: bool) -> String {
        let (cause, detail) = (self.cause, &self.detail);
        match (&self.response, self.subject()) {
            _ if verbose => format!("{cause}: {detail}"),
            (Some(response), subject) if self.is_rejection => {
                let mut parts = vec![cause.to_string()];
                parts.extend(subject);
                // A remedy takes the place of the request and the response.
                if !self.suggestion.is_empty() {
                    parts.push(shortened(response, LONGEST_DETAIL));
                }
                parts.join(": ")
            }
            _ if self.differences.is_empty() => format!("{cause}: {detail}"),
            _ => format!("{cause}: {}", shortened(detail, LONGEST_DETAIL)),
        }
    }

    /// For a verdict: the response of a rejection, or else the message.
    pub(super) fn reason(&self) -> &str {
        match &self.response {
            Some(response) if self.is_rejection => response,
            _ => &self.detail,
        }
    }

    /// The least that shows the failure: the values that differ, the rejected request, or else the message.
    pub(super) fn brief_evidence(&self) -> Vec<String> {
        if !self.differences.is_empty() {
            self.difference_table()
        } else if self.is_rejection {
            self.exchange()
        } else {
            vec![shortened(&self.detail, LONGEST_DETAIL)]
        }
    }

    /// The remedy, or else the evidence that a person needs to find one.
    pub(super) fn lines(&self, verbose: bool, with_help: bool) -> Vec<String> {
        let mut lines = Vec::new();
        if verbose || self.suggestion.is_empty() {
            lines = if verbose {
                self.all_evidence()
            } else {
                self.evidence()
            };
            if with_help || self.fault != Fault::Gen {
                lines.push(labelled("fault:", &self.fault_text(with_help)));
            }
            lines.extend(
                self.r#override
                    .iter()
                    .map(|entry| labelled("override:", entry)),
            );
        }
        for entry in &self.tried {
            let result = format!("not kept: {}", entry.evidence);
            lines.push(labelled("tried:", &commented(&entry.line, &result)));
        }
        for entry in &self.suggestion {
            lines.push(labelled(
                "mapping:",
                &commented(&entry.line, &entry.evidence),
            ));
        }
        lines
    }

    fn evidence(&self) -> Vec<String> {
        if self.differences.is_empty() {
            return self.exchange();
        }
        let operation = self.operation.iter().map(|line| labelled("request:", line));
        operation.chain(self.difference_table()).collect()
    }

    fn all_evidence(&self) -> Vec<String> {
        let texts = [
            ("config:", &self.configuration),
            ("request:", &self.request),
            ("response:", &self.response),
            ("sent:", &self.sent),
            ("stored:", &self.stored),
        ];
        let lines = texts.map(|(label, text)| Some(labelled(label, text.as_ref()?)));
        lines.into_iter().flatten().collect()
    }

    fn exchange(&self) -> Vec<String> {
        let request = (self.request.iter())
            .map(|request| labelled("request:", &shortened(request, LONGEST_REQUEST)));
        let response = self
            .response
            .iter()
            .map(|response| labelled("response:", response));
        request.chain(response).collect()
    }

    fn difference_table(&self) -> Vec<String> {
        let mut rows = vec![vec!["", "sent", "stored"]];
        for row in self.differences.iter().take(MOST_DIFFERENCES) {
            rows.push(vec![
                row.path.as_str(),
                row.sent.as_str(),
                row.stored.as_str(),
            ]);
        }
        let mut lines = table(&rows);
        let rest = self.differences.len().saturating_sub(MOST_DIFFERENCES);
        if rest > 0 {
            lines.push(format!("and {rest} more"));
        }
        lines
    }

    fn fault_text(&self, with_help: bool) -> String {
        let (cause, help) = match self.fault {
            Fault::Document => (
                "the server differs from its OpenAPI document",
                "correct the mapping, or the document with an overlay",
            ),
            Fault::Values => (
                "the test needs other values",
                "give them in the `--overrides` file",
            ),
            Fault::Server if self.r#override.is_some() => (
                "the server failed, which some servers also do for a missing or invalid value",
                "read its response, and give values in the `--overrides` file",
            ),
            Fault::Server => (
                "the server denied the request, failed or was too slow",
                "check the credentials and the server, then run again",
            ),
            Fault::Parent => (
                "a resource that this one needs failed",
                "correct that one first",
            ),
            Fault::Gen => (
                "the test found no mapping line that fixes this",
                "`gen explain RESOURCE` shows the resource's settings, and how to change them",
            ),
        };
        if with_help {
            format!("{cause}; {help}")
        } else {
            cause.to_owned()
        }
    }
}
