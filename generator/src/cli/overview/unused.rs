//! Counts and lists the operations and properties that a provider does not use.

use crate::diagnostic::brief;
use crate::model::{Provider, Skipped};
use crate::view::plain;
use tfsdk_conventions::collections::OrderBy;

/// How many writes explain a provider without resources.
const MOST_WRITES: usize = 3;

pub struct Unused<'a> {
    model: &'a Provider,
    losses: Vec<&'a Skipped>,
}

/// What the subject of a [`Skipped`] names.
#[derive(PartialEq)]
enum Subject {
    /// `GET /pets`
    Read,
    /// `POST /pets`
    Write,
    /// `/pets/{id}`: a group of operations, which are also listed one by one.
    Path,
    /// `acme_pet`, for one of its properties.
    Property,
}

impl Subject {
    fn of(skipped: &Skipped) -> Self {
        match skipped.subject.split_once(' ') {
            _ if skipped.subject.starts_with('/') => Self::Path,
            Some(("GET" | "HEAD" | "OPTIONS" | "TRACE", _)) => Self::Read,
            Some(_) => Self::Write,
            None => Self::Property,
        }
    }
}

impl<'a> Unused<'a> {
    pub fn of(model: &'a Provider) -> Self {
        Self {
            model,
            losses: model.losses(),
        }
    }

    fn lost(&self, subject: Subject) -> Vec<&'a Skipped> {
        let all = self.losses.iter().copied();
        all.filter(|one| Subject::of(one) == subject).collect()
    }

    /// `7 operations and 1 property are unused`; `None` if nothing is.
    pub fn counts(&self) -> Option<String> {
        let operations = self.lost(Subject::Read).len() + self.lost(Subject::Write).len();
        let properties = self.lost(Subject::Property).len();
        let counted = |number, one, many| match number {
            0 => None,
            1 => Some(format!("1 {one}")),
            _ => Some(format!("{number} {many}")),
        };
        let parts = [
            counted(operations, "operation", "operations"),
            counted(properties, "property", "properties"),
        ];
        let parts = Vec::from_iter(parts.into_iter().flatten()).join(" and ");
        match operations + properties {
            0 => None,
            1 => Some(format!("{parts} is unused")),
            _ => Some(format!("{parts} are unused")),
        }
    }

    /// Indented lines for the first `how_many`, each with its reason.
    pub fn list(&self, how_many: usize) -> String {
        if how_many == 0 || self.losses.is_empty() {
            return String::new();
        }
        let shown = self.losses.iter().take(how_many);
        let mut text =
            String::from_iter(shown.map(|one| format!("  unused: {}\n", explained(one))));
        if self.losses.len() > how_many {
            let more = self.losses.len() - how_many;
            text += &format!("  and {more} more: `--verbose` lists all, `model.yaml` keeps them\n");
        }
        text + "  help: the provider works without these. If you need one, name the operation or \
            property in the mapping, or correct the document with an overlay; `ignore` in the \
            mapping hides the rest\n"
    }

    /// The cause, and what would help.
    pub fn why_no_resource(&self) -> Vec<String> {
        let model = self.model;
        if !model.custom.resources.is_empty() || model.extensions.beside.is_some() {
            return Vec::new();
        }
        if !model.candidates.is_empty() {
            return vec!["No resources: `gen` is not sure of any that it found.".to_owned()];
        }
        let mut writes = self.lost(Subject::Write);
        if writes.is_empty() {
            return self.without_unused_writes();
        }
        writes.order_by_key(|one| !one.subject.starts_with("POST "));
        let mut lines = vec![
            "No resources: a resource needs a create and a read of the same object.".to_owned(),
        ];
        let shown = writes.iter().take(MOST_WRITES);
        lines.extend(shown.map(|one| format!("  {}", explained(one))));
        lines.push(
            "  If the API has such a pair, name it under `resources` in a mapping (gen guide)."
                .to_owned(),
        );
        lines
    }

    fn without_unused_writes(&self) -> Vec<String> {
        let mut skipped = self.model.skipped.iter();
        let line = if skipped.any(|one| Subject::of(one) == Subject::Write) {
            "No resources: the mapping or the document excludes the writes. List one under `resources` in the mapping."
        } else if self.model.actions.is_empty() && self.model.ephemeral.is_empty() {
            "No resources: the document has only reads. A resource needs an operation that creates an object."
        } else {
            "No resources: the mapping uses each write for another kind of type."
        };
        vec![line.to_owned()]
    }
}

fn explained(skipped: &Skipped) -> String {
    format!(
        "{}: {}",
        brief(&plain(&skipped.subject)),
        brief(&plain(&skipped.reason))
    )
}
