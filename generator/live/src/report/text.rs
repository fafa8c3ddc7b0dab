//! Prints the live test's report for a terminal.

use super::causes::Causes;
use super::problem::commented;
use super::{Check, Fault, Problem, Report, ResourceReport, Status, Verdict};
use crate::draft::OVERLAY;
use crate::outcome::Step;
use gen_model::diagnostic::harmless;
use std::collections::{BTreeMap, BTreeSet};

const LONGEST_VERDICT: usize = 240;
/// Further failures of one type that have no remedy get only their first line.
const MOST_WITH_EVIDENCE: usize = 3;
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
        text += &self.skipped_types();
        let mut explained = Vec::new();
        for (name, resource) in &self.resources {
            let lines = details(name, resource, &causes, &mut explained, verbose);
            if !lines.is_empty() && !resource.needs_crate.resource {
                text += &format!("\n{name}\n");
                text.extend(lines.iter().map(|line| format!("  {line}\n")));
            }
        }
        let (actions, entries): (Vec<_>, Vec<_>) = self.fixes.iter().partition(|one| one.is_action);
        let (of_usage, others): (Vec<_>, Vec<_>) =
            entries.into_iter().partition(|entry| entry.changes_usage);
        let to_read = "the mapping; these change what users can write, or what a removal does";
        for (file, fixes) in [
            ("the mapping", others),
            (OVERLAY, actions),
            (to_read, of_usage),
        ] {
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

    /// Each reason once, below the types that have it.
    fn skipped_types(&self) -> String {
        let mut by_reason = BTreeMap::<&str, Vec<&str>>::new();
        for (name, resource) in &self.resources {
            if let Some(reason) = &resource.skipped
                && resource.verdict == Status::Skipped
                && !resource.needs_crate.resource
            {
                by_reason.entry(reason).or_default().push(name);
            }
        }
        let groups = by_reason.into_iter();
        groups
            .map(|(reason, names)| format!("\n{}\n  skipped: {reason}\n", names.join(", ")))
            .collect()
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
        let mut text = String::new();
        if accepted > 0 {
            let verb = if accepted == 1 {
                "check is"
            } else {
                "checks are"
            };
            let file = self.overrides_file.as_deref().unwrap_or("the overrides");
            text += &format!("{accepted} {verb} waived in {file}\n");
        }
        if untried > 0 {
            text += &format!("not proven: {untried} of {all} checks were not tried\n");
        }
        text
    }

    /// One row for each type, with the result of each step. Without `verbose`, a step that no row has run has no column.
    fn table(&self, verbose: bool) -> String {
        let has_passed_rows = verbose || self.resources.len() <= MOST_ROWS;
        let has_row = |resource: &ResourceReport| {
            let is_plain_pass = resource.verdict == Status::Passed && resource.waived_checks() == 0;
            !resource.needs_crate.resource && (has_passed_rows || !is_plain_pass)
        };
        let resources = self.resources.iter();
        let shown: Vec<_> = resources
            .filter(|(_, resource)| has_row(resource))
            .collect();
        if shown.is_empty() {
            return String::new();
        }
        let has_run = |step: &Step| {
            let mut verdicts = shown
                .iter()
                .filter_map(|(_, resource)| resource.steps.get(step));
            verdicts.any(|verdict| !matches!(verdict, Verdict::NotApplicable(_)))
        };
        let steps: Vec<Step> = Step::ALL
            .into_iter()
            .filter(|step| verbose || has_run(step))
            .collect();

        let mut titles = vec!["resource".to_owned()];
        titles.extend(steps.iter().map(Step::to_string));
        titles.push("verdict".to_owned());
        let mut rows = vec![titles];
        for (name, resource) in shown {
            let mut row = vec![name.clone()];
            row.extend(
                steps
                    .iter()
                    .map(|step| resource.step_result(*step).to_owned()),
            );
            row.push(resource.verdict_text());
            rows.push(row);
        }
        table(&rows).join("\n") + "\n"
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
    fn step_result(&self, step: Step) -> &'static str {
        match self.steps.get(&step) {
            Some(Verdict::Passed) => "ok",
            Some(Verdict::NotApplicable(_)) => "n/a",
            Some(Verdict::Failed(_)) => "FAIL",
            None => "-",
        }
    }

    fn failed_steps(&self) -> Option<String> {
        let mut steps: Vec<String> = self.problems().map(|(step, _)| step.to_string()).collect();
        steps.dedup();
        (!steps.is_empty()).then(|| steps.join(", "))
    }

    /// `passed`, or `passed with 2 waived checks`.
    fn verdict_text(&self) -> String {
        let word = self.verdict.word();
        match self.waived_checks() {
            _ if matches!(self.verdict, Status::Failed | Status::Skipped) => word.to_owned(),
            0 => word.to_owned(),
            1 => format!("{word} with 1 waived check"),
            count => format!("{word} with {count} waived checks"),
        }
    }

    /// Why it is incomplete, unless another resource has shown the same.
    pub(super) fn first_gap(&self, causes: &Causes) -> Option<String> {
        if self.verdict != Status::Incomplete {
            return None;
        }
        let first = untried(self, causes).into_iter().next()?;
        Some(shortened(&first, LONGEST_VERDICT))
    }

    /// The verdict and its first reason, for the user to act on while the run goes on. `has_alert` is whether a failure has
    /// been printed with its evidence.
    pub(super) fn verdict_line(&self, type_name: &str, has_alert: bool) -> String {
        let reason = match (self.problems().next(), &self.skipped) {
            (Some(_), _) if has_alert => self.failed_steps(),
            (Some((step, problem)), _) => Some(format!("{step}: {}", problem.reason())),
            (None, Some(reason)) => Some(reason.clone()),
            _ if self.quick => Some("a basic create, import, update and destroy works".to_owned()),
            _ if self.verdict == Status::Incomplete => Some(format!(
                "not fully tested: {}",
                self.open_subjects().join(", ")
            )),
            _ if has_alert => Some("the failure has not recurred".to_owned()),
            _ => None,
        };
        let verdict = format!(
            "{type_name}: {} ({} requests)",
            self.verdict_text(),
            self.requests
        );
        match reason {
            Some(reason) => shortened(&format!("{verdict}: {reason}"), LONGEST_VERDICT),
            None => verdict,
        }
    }

    /// The arguments and steps with an untried check.
    fn open_subjects(&self) -> Vec<String> {
        let untried = self.arguments.iter().filter(|(_, checks)| {
            checks
                .values()
                .any(|check| matches!(check, Check::NotTried(_)))
        });
        let arguments = untried.map(|(path, _)| format!("`{path}`"));
        arguments
            .chain(self.waived.keys().map(Step::to_string))
            .collect()
    }
}

pub(super) fn shortened(text: &str, limit: usize) -> String {
    match text.char_indices().nth(limit) {
        Some((end, _)) => format!("{}…", &text[..end]),
        None => text.to_owned(),
    }
}

/// Aligns the cells of `rows`, the first of which has the titles.
pub(super) fn table<S: AsRef<str>>(rows: &[Vec<S>]) -> Vec<String> {
    let width = |column: usize| {
        let lengths = rows.iter().map(|row| row[column].as_ref().chars().count());
        lengths.max().unwrap_or(0)
    };
    let line = |row: &Vec<S>| {
        let cells = row.iter().enumerate();
        let padded = cells.map(|(column, cell)| format!("{:1$}  ", cell.as_ref(), width(column)));
        padded.collect::<String>().trim_end().to_owned()
    };
    rows.iter().map(line).collect()
}

/// The result of each check of each argument.
fn arguments(resource: &ResourceReport) -> Vec<String> {
    if resource.arguments.is_empty() {
        return Vec::new();
    }
    let steps = Step::CHECKS.map(|step| step.to_string());
    let titles = ["argument"]
        .into_iter()
        .chain(steps.iter().map(String::as_str));
    let mut rows: Vec<Vec<&str>> = vec![titles.collect()];
    for (path, checks) in &resource.arguments {
        let cells = Step::CHECKS.map(|step| match checks.get(&step) {
            Some(Check::Proven) => "ok",
            Some(Check::Failed(_)) => "FAIL",
            Some(Check::NotTried(_)) => "untried",
            Some(Check::Accepted(_)) => "waived",
            Some(Check::NotApplicable(_)) | None => "n/a",
        });
        rows.push([&[path.as_str()], &cells[..]].concat());
    }
    table(&rows)
}

/// `explained` has the faults whose remedy the report has given.
fn details(
    type_name: &str,
    resource: &ResourceReport,
    causes: &Causes,
    explained: &mut Vec<Fault>,
    verbose: bool,
) -> Vec<String> {
    let mut lines = if verbose {
        arguments(resource)
    } else {
        Vec::new()
    };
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
    let mut without_remedy = 0;
    for (steps, problem) in &mut faults {
        steps.dedup();
        without_remedy += usize::from(problem.suggestion.is_empty());
        let steps = steps.join(", ");
        if !verbose && problem.suggestion.is_empty() && without_remedy > MOST_WITH_EVIDENCE {
            let detail = shortened(&problem.detail, LONGEST_VERDICT);
            lines.push(format!("{steps}: {}: {detail}", problem.cause));
            continue;
        }
        lines.push(format!("{steps}: {}", problem.headline(verbose)));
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
        // The titles of a table are the only line that starts with a space.
        own.retain(|line| shown.insert(line.clone()) || verbose || line.starts_with(' '));
        own.extend(problem.traffic.iter().filter(|_| verbose).cloned());
        lines.extend(own.iter().map(|line| format!("  {line}")));
    }
    if !verbose && without_remedy > MOST_WITH_EVIDENCE {
        lines.push("`--verbose` shows the evidence of each".to_owned());
    }
    let may_need_other_operation = |problem: &Problem| {
        let is_about_values = matches!(problem.fault, Fault::Parent | Fault::Values);
        problem.suggestion.is_empty() && (verbose || !is_about_values)
    };
    let mut problems = faults.iter().map(|(_, problem)| *problem);
    if problems.any(may_need_other_operation) && !resource.unused.is_empty() {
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
            () if open.contains(&Step::Create) && open.contains(&Step::Update) => {
                format!("`{path}`")
            }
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
