//! The report for a terminal.

use super::{Fault, Problem, Report, ResourceReport, Verdict};
use crate::draft::OVERLAY;
use crate::outcome::Step;
use gen_model::diagnostic::harmless;
use std::collections::{BTreeMap, BTreeSet};

impl Report {
    /// `verbose` adds why steps do not apply, and all requests of a failed one.
    pub fn text(&self, verbose: bool) -> String {
        let mut text = String::new();
        if !self.resources.is_empty() {
            text += &self.table();
        }
        for (name, resource) in &self.resources {
            let lines = details(name, resource, verbose);
            if !lines.is_empty() {
                text += &format!(
                    "\n{name}\n{}",
                    lines
                        .iter()
                        .map(|line| format!("  {line}\n"))
                        .collect::<String>()
                );
            }
        }
        let (actions, entries): (Vec<_>, Vec<_>) = self.fixes.iter().partition(|one| one.is_action);
        for (file, fixes) in [("the mapping", entries), (OVERLAY, actions)] {
            text.extend((!fixes.is_empty()).then(|| format!("\nadded to {file}:\n")));
            text.extend(
                fixes
                    .iter()
                    .map(|one| format!("  {}\n", commented(&one.line, &one.evidence))),
            );
        }
        if !self.unresolved.is_empty() {
            text += "\nno resource was found for these creates; name the operations of each under `resources`, or `ignore` it:\n";
            text.extend(
                self.unresolved
                    .iter()
                    .map(|(call, why)| format!("  {call}: {why}\n")),
            );
        }
        if !self.leftovers.is_empty() {
            text += "\nleft on the server; `--cleanup` tries again:\n";
            let lines = self.leftovers.iter().map(|one| {
                format!(
                    "  {} {} at {}: {}\n",
                    one.type_name, one.marker, one.path, one.reason
                )
            });
            text.extend(lines);
        }
        text.extend(self.stopped.iter().map(|why| format!("\nstopped: {why}\n")));
        text += &match self.journaled {
            Some(count) => format!(
                "{} of {count} journaled objects are gone\n",
                count - self.leftovers.len()
            ),
            None if self.replayed => format!(
                "\n{} entries follow from the log; nothing was tested\n",
                self.fixes.len()
            ),
            None => format!(
                "\n{} passed, {} failed, {} skipped; {} requests\n",
                self.passed, self.failed, self.skipped, self.requests
            ),
        };
        harmless(&text)
    }

    fn table(&self) -> String {
        let titles = Step::ALL.map(|step| step.to_string());
        let width = self
            .resources
            .keys()
            .map(String::len)
            .fold("resource".len(), usize::max);
        let mut text = format!("{:width$}  {}\n", "resource", titles.join("  "));
        for (name, resource) in &self.resources {
            let cells = Step::ALL.iter().zip(&titles).map(|(step, title)| {
                let cell = match resource.steps.get(step) {
                    Some(Verdict::Passed) => "ok",
                    Some(Verdict::NotApplicable(_)) => "n/a",
                    Some(Verdict::Failed(_)) => "FAIL",
                    None => "-",
                };
                format!("  {cell:0$}", title.len())
            });
            text += format!("{name:width$}{}", cells.collect::<String>()).trim_end();
            text += "\n";
        }
        text
    }
}

fn details(type_name: &str, resource: &ResourceReport, verbose: bool) -> Vec<String> {
    let mut lines: Vec<_> = resource
        .skipped
        .iter()
        .map(|why| format!("skipped: {why}"))
        .collect();
    // One cause often fails several checks.
    let mut shown = BTreeSet::new();
    for (step, problem) in resource.problems() {
        let title = format!("{step}: {}: {}", problem.cause, problem.detail);
        if !shown.insert(title.clone()) && !verbose {
            continue;
        }
        lines.push(title);
        let traffic = problem.traffic.iter().filter(|_| verbose).cloned();
        let mut own = problem.lines();
        own.retain(|line| shown.insert(line.clone()) || verbose);
        lines.extend(
            own.into_iter()
                .chain(traffic)
                .map(|line| format!("  {line}")),
        );
    }
    lines.extend(resource.notes.iter().map(|note| format!("note: {note}")));
    if !resource.unreturned.is_empty() {
        let names: Vec<_> = resource
            .unreturned
            .iter()
            .map(|name| format!("`{name}`"))
            .collect();
        lines.push(format!(
            "note: no response shows {}, so neither this test nor a plan can \
            verify what the server stored; check it by hand",
            names.join(", ")
        ));
    }
    lines.extend(unverified(type_name, resource));
    if verbose {
        lines.push(format!("{} requests", resource.requests));
    }
    for (step, verdict) in resource.steps.iter().filter(|_| verbose) {
        if let Verdict::NotApplicable(why) = verdict {
            lines.push(format!("{step} does not apply: {why}"));
        }
    }
    lines
}

/// One line for each reason.
fn unverified(type_name: &str, resource: &ResourceReport) -> Vec<String> {
    let mut by_reason = BTreeMap::<&str, Vec<String>>::new();
    for (path, reason) in &resource.unverified {
        if !resource.unreturned.contains(path) {
            by_reason
                .entry(reason)
                .or_default()
                .push(format!("`{path}`"));
        }
    }
    let lines = by_reason
        .iter()
        .map(|(reason, paths)| format!("not verified: {}: {reason}", paths.join(", ")));
    let help = format!(
        "to test one of these, give it a value under `resources.{type_name}.update` in the `--overrides` file"
    );
    lines
        .chain((!by_reason.is_empty()).then_some(help))
        .collect()
}

fn commented(line: &str, evidence: &str) -> String {
    format!("{line}  # {evidence}")
}

impl Problem {
    /// The evidence, and what to do.
    pub(super) fn lines(&self) -> Vec<String> {
        let fault = match self.fault {
            Fault::Document => {
                "the server differs from its document; correct the mapping, or the document with \
                 an overlay"
            }
            Fault::Values => "the test needs other values; give them in the `--overrides` file",
            Fault::Server => {
                "the server denied the request, failed or was too slow; check the credentials \
                 and the server, then run again"
            }
            Fault::Parent => "a resource that this one needs failed; correct that one first",
            Fault::Gen => {
                "no mapping entry follows from the measurements; if the message names an entry or a \
                 cause, such as a dependent object, act on that; otherwise `gen explain` shows the \
                 decisions about the resource, and the keys that change them"
            }
        };
        let suggested = self
            .suggestion
            .iter()
            .map(|one| ("mapping:", Some(commented(&one.line, &one.evidence))));
        let labelled = [
            ("request:", self.request.clone()),
            ("response:", self.response.clone()),
            ("fault:", Some(fault.to_owned())),
        ];
        let all = labelled
            .into_iter()
            .chain(suggested)
            .chain([("override:", self.r#override.clone())]);
        all.filter_map(|(label, text)| Some(format!("{label:9} {}", text?)))
            .collect()
    }
}
