//! Prints the live test's report for a terminal.

use super::causes::Causes;
use super::{Check, Fault, Problem, Report, ResourceReport, Status, Verdict};
use crate::draft::OVERLAY;
use crate::outcome::Step;
use gen_model::diagnostic::harmless;
use std::collections::{BTreeMap, BTreeSet};

const LONGEST_VERDICT: usize = 240;
/// A longer table lacks the resources that have passed.
const MOST_ROWS: usize = 10;

impl Report {
    /// `verbose` adds all arguments and adaptations, each failed check with its requests, and why steps do not apply.
    pub fn text(&self, verbose: bool) -> String {
        let causes = Causes::of(&self.resources);
        let mut text = causes.text();
        if !self.resources.is_empty() {
            text += &self.table(verbose);
        }
        let mut explained = Vec::new();
        for (name, resource) in &self.resources {
            let lines = details(name, resource, &causes, &mut explained, verbose);
            if !lines.is_empty() && !resource.needs_crate.resource {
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
        text += &super::advice::optional_lines(&self.resources);
        text += &super::advice::text(&self.resources);
        if !self.unresolved.is_empty() {
            text += "\nthese operations create objects, but no resource could be built from them; name the operations of each under `resources`, or `ignore` it:\n";
            text += &self.unresolved_lines(verbose);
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
                "{} of {count} leftover test objects are gone\n",
                count.saturating_sub(self.leftovers.len())
            ),
            None if self.replayed => format!(
                "\n{} mapping fixes were replayed from the log; nothing was tested\n",
                self.fixes.len()
            ),
            None => format!(
                "\n{}{} passed, {} failed, {} skipped, {} incomplete; {} requests\n",
                self.unproven(),
                self.passed,
                self.failed,
                self.skipped,
                self.incomplete(),
                self.requests
            ),
        };
        harmless(&text)
    }

    /// A line for each create, or a count of the rest if many have the same reason.
    fn unresolved_lines(&self, verbose: bool) -> String {
        let mut by_reason = BTreeMap::<&str, Vec<&str>>::new();
        for (call, why) in &self.unresolved {
            by_reason.entry(why).or_default().push(call);
        }
        let mut text = String::new();
        for (why, calls) in by_reason {
            let count = if verbose || calls.len() <= MOST_ROWS {
                calls.len()
            } else {
                MOST_ROWS / 2
            };
            text.extend(
                calls[..count]
                    .iter()
                    .map(|call| format!("  {call}: {why}\n")),
            );
            if count < calls.len() {
                text += &format!(
                    "  and {} more like these, which `--verbose` lists\n",
                    calls.len() - count
                );
            }
        }
        text
    }

    /// The lines before the totals, on what a run without a failure still leaves open.
    fn unproven(&self) -> String {
        if self.resources.values().any(|resource| resource.quick) {
            return format!(
                "quick run: a basic create, import, update and destroy works for {} of {} resources; only a run without `--quick` can pass them\n",
                self.incomplete(),
                self.resources.len()
            );
        }
        let all = self.count_checks(|one| !matches!(one, Check::NotApplicable(_)));
        let untried = self.count_checks(|one| matches!(one, Check::NotTried(_)));
        let accepted = self.count_checks(|one| matches!(one, Check::Accepted(_)));
        let open = self.incomplete() + self.skipped;
        let lines = [
            (accepted > 0).then(|| format!("accepted untested or failing, as the overrides ask: {accepted} of {all} checks\n")),
            (untried > 0)
                .then(|| format!("not proven: {untried} of {all} checks were not tried\n")),
            (open > 0).then(|| {
                format!(
                    "not proven: {open} of {} resources may still be broken\n",
                    self.resources.len()
                )
            }),
        ];
        lines.into_iter().flatten().collect()
    }

    fn table(&self, verbose: bool) -> String {
        let has_passed_rows = verbose || self.resources.len() <= MOST_ROWS;
        let shown = self.resources.iter().filter(|(_, resource)| {
            !resource.needs_crate.resource
                && (has_passed_rows || resource.verdict != Status::Passed)
        });
        if !has_passed_rows && shown.clone().next().is_none() {
            return String::new();
        }
        let rows = shown.map(|(name, resource)| {
            let cells = Step::ALL.map(|step| match resource.steps.get(&step) {
                Some(Verdict::Passed) => "ok",
                Some(Verdict::NotApplicable(_)) => "n/a",
                Some(Verdict::Failed(_)) => "FAIL",
                None => "-",
            });
            [&[name.as_str()], &cells[..], &[resource.verdict.word()]].concat()
        });
        let titles = format!(
            "resource {} verdict",
            Step::ALL.map(|step| step.to_string()).join(" ")
        );
        table(&titles, rows.collect()).join("\n") + "\n"
    }
}

impl Status {
    fn word(self) -> &'static str {
        match self {
            Self::Passed => "passed",
            Self::Incomplete => "incomplete",
            Self::Failed => "failed",
            Self::Skipped => "skipped",
        }
    }
}

impl ResourceReport {
    /// The remedy or the evidence of its first failure, or why it is incomplete, unless another resource has shown the same.
    pub(super) fn first_evidence(&self, causes: &Causes) -> Vec<String> {
        if self.verdict == Status::Incomplete {
            return untried(self, causes).into_iter().take(1).collect();
        }
        let mut problems = self.problems().map(|(_, problem)| problem);
        let first = problems.find(|one| one.fault != Fault::Parent && !causes.is_shared(one));
        first
            .map(|problem| problem.lines(false, false))
            .unwrap_or_default()
    }

    /// The verdict and its first reason, for the user to act on while the run goes on.
    pub(super) fn verdict_line(&self, type_name: &str) -> String {
        let reason = if let Some((step, problem)) = self.problems().next() {
            format!(": {step}: {}", problem.detail)
        } else if let Some(reason) = &self.skipped {
            format!(": {reason}")
        } else if self.quick {
            ": a basic create, import, update and destroy works".to_owned()
        } else if self.verdict == Status::Incomplete {
            let untried = self.arguments.iter().filter(|(_, checks)| {
                checks
                    .values()
                    .any(|check| matches!(check, Check::NotTried(_)))
            });
            let arguments = untried.map(|(path, _)| format!("`{path}`"));
            let open = arguments.chain(self.waived.keys().map(Step::to_string));
            format!(": not fully tested: {}", Vec::from_iter(open).join(", "))
        } else {
            String::new()
        };
        let line = format!(
            "{type_name}: {} ({} requests){reason}",
            self.verdict.word(),
            self.requests
        );
        match line.char_indices().nth(LONGEST_VERDICT) {
            Some((end, _)) => format!("{}…", &line[..end]),
            None => line,
        }
    }
}

fn table(titles: &str, rows: Vec<Vec<&str>>) -> Vec<String> {
    let rows = [vec![Vec::from_iter(titles.split(' '))], rows].concat();
    let width = |column: usize| rows.iter().map(|row| row[column].len()).max().unwrap_or(0);
    let line = |row: &Vec<&str>| {
        let cells = row
            .iter()
            .enumerate()
            .map(|(column, cell)| format!("{cell:0$}  ", width(column)));
        String::from_iter(cells).trim_end().to_owned()
    };
    rows.iter().map(line).collect()
}

fn arguments(resource: &ResourceReport, verbose: bool) -> Vec<String> {
    let shown = resource.arguments.iter().filter(|(_, checks)| {
        verbose || checks.values().any(|one| matches!(one, Check::Failed(_)))
    });
    let rows = Vec::from_iter(shown.map(|(path, checks)| {
        let cells = Step::CHECKS.map(|step| match checks.get(&step) {
            Some(Check::Proven) => "ok",
            Some(Check::Failed(_)) => "FAIL",
            Some(Check::NotTried(_)) => "untried",
            Some(Check::Accepted(_)) => "accepted",
            Some(Check::NotApplicable(_)) | None => "n/a",
        });
        [&[path.as_str()], &cells[..]].concat()
    }));
    let titles = format!(
        "argument {}",
        Step::CHECKS.map(|step| step.to_string()).join(" ")
    );
    if rows.is_empty() {
        Vec::new()
    } else {
        table(&titles, rows)
    }
}

/// `explained` has the faults whose remedy the report has given.
fn details(
    type_name: &str,
    resource: &ResourceReport,
    causes: &Causes,
    explained: &mut Vec<Fault>,
    verbose: bool,
) -> Vec<String> {
    let skipped = resource
        .skipped
        .iter()
        .filter(|_| resource.verdict == Status::Skipped);
    let mut lines = Vec::from_iter(skipped.map(|why| format!("skipped: {why}")));
    lines.extend(arguments(resource, verbose));
    lines.extend(faults(type_name, resource, causes, explained, verbose));
    if verbose {
        lines.extend(super::adaptations::lines(resource));
    }
    let notes = resource
        .notes
        .iter()
        .filter(|note| verbose || !resource.remarks.contains(note));
    lines.extend(notes.map(|note| format!("note: {note}")));
    if !resource.unreturned.is_empty() {
        let names = Vec::from_iter(resource.unreturned.iter().map(|name| format!("`{name}`")));
        lines.push(format!(
            "note: no response shows {}, so drift is not detected; check the stored value by hand",
            names.join(", ")
        ));
    }
    lines.extend(untried(resource, causes));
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

/// One entry for each fault. Failures have the same one if they share the argument, the remedy or the message.
fn faults(
    type_name: &str,
    resource: &ResourceReport,
    causes: &Causes,
    explained: &mut Vec<Fault>,
    verbose: bool,
) -> Vec<String> {
    let remedy =
        |one: &'_ Problem| Vec::from_iter(one.suggestion.iter().map(|entry| entry.line.clone()));
    let mut faults = Vec::<(Vec<String>, &Problem)>::new();
    for (step, problem) in resource.problems() {
        let is_same = |other: &Problem| match remedy(problem) {
            lines if lines.is_empty() => {
                other.suggestion.is_empty()
                    && (other.detail == problem.detail
                        || other.attribute.is_some() && other.attribute == problem.attribute)
            }
            lines => lines.iter().all(|line| remedy(other).contains(line)),
        };
        match faults
            .iter_mut()
            .find(|(_, other)| !verbose && is_same(other))
        {
            Some((steps, _)) => steps.push(step.to_string()),
            None => faults.push((vec![step.to_string()], problem)),
        }
    }
    let (mut lines, mut shown) = (Vec::new(), BTreeSet::new());
    for (steps, problem) in &mut faults {
        steps.dedup();
        lines.push(format!(
            "{}: {}: {}",
            steps.join(", "),
            problem.cause,
            problem.detail
        ));
        if let Some(first) = causes
            .shown_under(type_name, problem)
            .filter(|_| !verbose && problem.suggestion.is_empty())
        {
            lines.push(format!(
                "  see {first}; `--verbose` shows the evidence of each"
            ));
            continue;
        }
        let mut own = problem.lines(verbose, !explained.contains(&problem.fault));
        explained.extend(problem.suggestion.is_empty().then_some(problem.fault));
        own.retain(|line| shown.insert(line.clone()) || verbose);
        own.extend(problem.traffic.iter().filter(|_| verbose).cloned());
        lines.extend(own.iter().map(|line| format!("  {line}")));
    }
    if faults
        .iter()
        .any(|(_, one)| one.fault != Fault::Parent && one.suggestion.is_empty())
        && !resource.unused.is_empty()
    {
        lines.push(format!(
            "related operations that no resource uses: {}",
            resource.unused.join(", ")
        ));
    }
    lines
}

/// Lists the arguments that were not verified, in one line for each reason, unless `causes` has them.
fn untried(resource: &ResourceReport, causes: &Causes) -> Vec<String> {
    let mut by_reason = BTreeMap::<&str, Vec<String>>::new();
    let mut left_out = BTreeMap::<&str, Vec<String>>::new();
    for (path, reason) in &resource.unverified {
        // A property that the mapping ignores has no checks, and does not keep the type from passing.
        if !resource.arguments.contains_key(path) {
            left_out
                .entry(reason)
                .or_default()
                .push(format!("`{path}`"));
            continue;
        }
        let checks = resource.arguments.get(path).into_iter().flatten();
        let open = checks
            .clone()
            .filter(|(_, one)| matches!(one, Check::NotTried(_)));
        let open = Vec::from_iter(open.map(|(step, _)| *step));

        let name = match () {
            () if checks
                .clone()
                .any(|(_, one)| matches!(one, Check::Failed(_))) =>
            {
                continue;
            }
            () if resource.unreturned.contains(path) && open.is_empty() => continue,
            () if causes.has_unverified(path, reason) => continue,
            () if checks.clone().any(|(_, one)| matches!(one, Check::Proven)) => {
                let open = Vec::from_iter(open.iter().map(Step::to_string));
                format!("`{path}` ({})", open.join(", "))
            }
            () => format!("`{path}`"),
        };
        by_reason.entry(reason).or_default().push(name);
    }
    for (step, reason) in &resource.waived {
        by_reason.entry(reason).or_default().push(step.to_string());
    }
    let lines = by_reason
        .iter()
        .map(|(reason, names)| format!("not verified: {}: {reason}", names.join(", ")));
    let left_out = left_out
        .iter()
        .map(|(reason, names)| format!("left out: {}: {reason}", names.join(", ")));
    lines.chain(left_out).collect()
}

fn commented(line: &str, evidence: &str) -> String {
    format!("{line}  # {evidence}")
}

impl Problem {
    /// The remedy, or else the evidence that a person needs to find one.
    pub(super) fn lines(&self, verbose: bool, with_help: bool) -> Vec<String> {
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
        let fault = if with_help {
            format!("{cause}; {help}")
        } else {
            cause.to_owned()
        };
        let evidence = [
            ("config:", self.configuration.clone()),
            ("request:", self.request.clone()),
            ("response:", self.response.clone()),
            ("sent:", self.sent.clone()),
            ("stored:", self.stored.clone()),
            ("fault:", Some(fault)),
            ("override:", self.r#override.clone()),
        ];
        let evidence = evidence
            .into_iter()
            .filter(|_| verbose || self.suggestion.is_empty());
        let remedies = self
            .suggestion
            .iter()
            .map(|one| ("mapping:", Some(commented(&one.line, &one.evidence))));
        let tried = self.tried.iter().map(|one| {
            let result = format!("not kept: {}", one.evidence);
            ("tried:", Some(commented(&one.line, &result)))
        });
        let all = evidence.chain(tried).chain(remedies);
        all.filter_map(|(label, text)| Some(format!("{label:9} {}", text?)))
            .collect()
    }
}
