//! Prints a walkthrough, without what holds for most requests and attributes.

use super::{Source, Step, Walkthrough};
use crate::diagnostic::harmless;
use std::collections::BTreeSet;
use std::fmt;
use tfsdk_conventions::fold;

const CONTENT_TYPE: &str = "content-type";

type Header = (String, String);

impl fmt::Display for Walkthrough {
    fn fmt(&self, out: &mut fmt::Formatter<'_>) -> fmt::Result {
        let mut lines = vec![format!(
            "{}: the requests for a sample, in which NAME is the value of `name`",
            self.subject
        )];
        let all = self.steps();
        let common = common_headers(&all);
        lines.extend(
            common
                .iter()
                .map(|(name, value)| match name == CONTENT_TYPE {
                    true => format!("  each body has {name}: {value}"),
                    false => format!("  each request has {name}: {value}"),
                }),
        );
        for steps in all.chunk_by(|one, next| one.step == next.step) {
            lines.push(format!("\n{}", steps[0].step));
            let requests = steps.iter().flat_map(|step| step.lines(&common));
            lines.extend(requests.map(|line| format!("  {line}")));
        }
        lines.extend(source_lines(&self.attributes));
        writeln!(out, "{}", harmless(&lines.join("\n")))
    }
}

/// The headers that several requests have, and that no request lacks which could have them.
fn common_headers<'a>(steps: &[&'a Step]) -> BTreeSet<&'a Header> {
    let is_common = |header: &&Header| {
        let able = steps
            .iter()
            .filter(|step| header.0 != CONTENT_TYPE || step.body.is_some());
        able.clone().count() > 1 && able.clone().all(|step| step.headers.contains(header))
    };
    let headers = steps.iter().flat_map(|step| step.unusual_headers());
    headers.filter(is_common).collect()
}

impl Step {
    fn unusual_headers(&self) -> impl Iterator<Item = &Header> {
        let all = self.headers.iter();
        all.filter(|(name, value)| name != CONTENT_TYPE || value != "application/json")
    }

    fn lines(&self, common: &BTreeSet<&Header>) -> Vec<String> {
        let mut lines = vec![format!("{} {}", self.method, self.target)];
        let headers = self.unusual_headers().filter(|one| !common.contains(one));
        lines.extend(headers.map(|(name, value)| format!("{name}: {value}")));
        let body = self.body.iter().flat_map(|body| body.lines());
        lines.extend(body.map(str::to_owned));
        lines.extend((self.error.iter()).map(|error| format!("cannot be sent: {error}")));
        let notes = self.notes.iter().filter(|note| !note.is_usual);
        lines.extend(notes.map(|note| format!("# {}", note.text)));
        lines
    }
}

fn source_lines(all: &[Source]) -> Vec<String> {
    let (usual, others): (Vec<_>, Vec<_>) = all.iter().partition(|one| one.is_namesake_in_read());
    let Some(width) = others.iter().map(|one| one.name.len()).max() else {
        let line = "\nEach attribute is read from the property of its name.";
        return Vec::from_iter(usual.first().map(|_| line.to_owned()));
    };
    let title = match usual.is_empty() {
        true => "\nAttributes are read from:",
        false => "\nAttributes are read from the properties of their names, except:",
    };
    let rows = others.iter();
    let rows = rows.map(|source| format!("  {:width$}  {}", source.name, source.place()));
    std::iter::once(title.to_owned()).chain(rows).collect()
}

impl Source {
    /// As `owner_id` is from `ownerId`, but not from `owner.id`.
    fn is_namesake_in_read(&self) -> bool {
        let is_namesake = |path: &str| path.split('.').map(fold).eq(self.name.split('.').map(fold));
        self.step.as_deref() == Some("read")
            && self.r#as.is_none()
            && self.path.as_deref().is_some_and(is_namesake)
    }

    fn place(&self) -> String {
        let place = match (&self.step, self.path.as_deref()) {
            (Some(step), Some("")) => format!("{step}: the whole response"),
            (Some(step), Some(path)) => format!("{step}: {path}"),
            _ => "no response; it keeps the configured value".to_owned(),
        };
        match &self.r#as {
            Some(form) => format!("{place}, as {form}"),
            None => place,
        }
    }
}
