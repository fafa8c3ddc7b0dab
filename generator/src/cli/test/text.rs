//! Prints the results of `gen test` on the mock: the table, and the reason for each failure and skip.

use super::causes::{Causes, Explanation};
use super::{Found, NeverRead, Reports};
use crate::cli::report;
use crate::report::one_line;
use std::collections::{BTreeMap, BTreeSet};
use tfsdk_acceptance::{Cause, Check, Report, Step, Verdict};

pub const LIMIT_OF_A_PASS: &str = "\nA pass does not prove that the real API behaves as its document says. \
    Next: gen test --live URL --dry-run";

pub fn table(reports: &Reports, found: &Found) -> String {
    let steps = Step::ALL.iter().map(Step::to_string);
    let has_column = |check: &&Check| {
        !matches!(check, Check::FailedTask | Check::Others)
            || reports.values().any(|one| one.checks.contains_key(check))
    };
    let checks = Check::ALL.iter().filter(has_column);
    let titles: Vec<_> = steps.chain(checks.map(Check::to_string)).collect();
    let width = reports
        .keys()
        .map(String::len)
        .fold("resource".len(), usize::max);
    let mut text = format!("{:width$}  {}  reason\n", "resource", titles.join("  "));
    for (name, test) in reports {
        let mut row = format!("{name:width$}  ");
        let verdicts = BTreeMap::from_iter(test.verdicts());
        for title in &titles {
            let cell = match verdicts.get(title) {
                Some(Verdict::Passed) => "ok",
                Some(Verdict::NotApplicable(_)) => "n/a",
                Some(Verdict::Failed(_)) => "FAIL",
                None => "-",
            };
            row += &format!("{cell:0$}  ", title.len());
        }
        let mut reasons = Vec::new();
        if let Some((_, failure)) = test.failure() {
            reasons.push(failure.cause.to_string());
        } else if test.outcome.skipped.is_some() {
            reasons.push("skipped".to_owned());
        } else if test.statements.iter().any(|one| one.obstacle.is_some()) {
            reasons.push("mapping not confirmed".to_owned());
        } else if !test.statements.is_empty() {
            reasons.push("assumes the mapping is right".to_owned());
        }
        if let Some(own @ [worst, ..]) = found.get(name).map(Vec::as_slice) {
            reasons.push(format!(
                "{}: {}",
                report::count(own.len(), "question"),
                one_line(&worst.id)
            ));
        }
        row += &reasons.join("; ");
        text += &format!("{}\n", row.trim_end());
    }
    text
}

pub fn unverified(never_read: &NeverRead) -> String {
    let mut text = String::new();
    if !never_read.is_empty() {
        text += "\nThese arguments are never read back, so neither the test nor a plan shows \
            whether the server has them. Check them by hand, or set `from` in the mapping if \
            responses use another name:\n";
    }
    for (name, paths) in never_read {
        text += &format!("  {name}: {}\n", paths.join(", "));
    }
    text
}

/// For each resource that has passed, what the mock took from the mapping, and what it could not.
pub fn statements(reports: &Reports, is_verbose: bool) -> String {
    let (mut followed, mut unfollowed) = (String::new(), String::new());
    for (name, report) in reports {
        if name.contains('.') || report.failure().is_some() || report.outcome.skipped.is_some() {
            continue;
        }
        followed += &match is_verbose {
            true => block(name, &report.followed()),
            false => followed_keys(name, report),
        };
        unfollowed += &block(name, &report.unfollowed());
    }
    let sections = [
        (
            "These passes assume that the API behaves as the mapping states. The document allows that, and \
             only a live test (`--live`) can confirm it:",
            followed,
        ),
        (
            "These passes do not cover the following. Correct the mapping, or run a live test (`--live`):",
            unfollowed,
        ),
    ];
    let shown = sections.iter().filter(|(_, blocks)| !blocks.is_empty());
    String::from_iter(shown.flat_map(|(title, blocks)| ["\n", title, "\n", blocks]))
}

/// `acme_pet: from, then`. The mapping has what these keys state.
fn followed_keys(name: &str, report: &Report) -> String {
    let followed = report.statements.iter();
    let followed = followed.filter(|one| one.obstacle.is_none());
    let keys = BTreeSet::from_iter(followed.map(|one| one.key.as_str()));
    match keys.is_empty() {
        true => String::new(),
        false => format!("  {name}: {}\n", one_line(&Vec::from_iter(keys).join(", "))),
    }
}

fn block(name: &str, lines: &[String]) -> String {
    let mut text = String::new();
    if !lines.is_empty() {
        text += &format!("  {name}\n");
    }
    for line in lines {
        text += &format!("    {}\n", one_line(line));
    }
    text
}

/// Why steps show `n/a`, counted by reason: "`update`, `drift` in 2 tests: the resource has no update operation".
pub fn untested(reports: &Reports) -> String {
    let mut counts = BTreeMap::<_, usize>::new();
    for group in reports.values().flat_map(untested_steps) {
        *counts.entry(group).or_default() += 1;
    }
    let mut text = String::new();
    if !counts.is_empty() {
        text += "\nThese steps are untested (n/a), which is not a failure:\n";
    }
    for ((reason, steps), count) in counts {
        text += &format!(
            "  `{}` in {}: {}\n",
            steps.join("`, `"),
            report::count(count, "test"),
            one_line(reason)
        );
    }
    text
}

/// The steps that do not apply, by reason. The step `drift` reverts the update, so without one it has the same reason.
fn untested_steps(test: &Report) -> BTreeMap<&str, Vec<String>> {
    let mut steps = BTreeMap::<&str, Vec<String>>::new();
    for (step, mut verdict) in test.verdicts() {
        if step == Step::Drift.to_string()
            && let Some(update @ Verdict::NotApplicable(_)) = test.outcome.steps.get(&Step::Update)
        {
            verdict = update;
        }
        if let Verdict::NotApplicable(reason) = verdict {
            steps.entry(reason).or_default().push(step);
        }
    }
    steps
}

/// Each failure and skip.
pub fn details(reports: &Reports, causes: &Causes, verbose: bool) -> String {
    let mut text = String::new();
    for (name, test) in reports {
        if verbose || test.outcome.skipped.is_some() || test.failure().is_some() {
            text += &format!("\n{name}\n");
            for line in test
                .outcome
                .requests
                .iter()
                .filter(|_| verbose)
                .chain(&test.remarks())
            {
                text += &format!("  {}\n", one_line(line));
            }
            text += &help(test, causes.get(name));
        }
    }
    text
}

fn help(test: &Report, explanation: Option<&Explanation>) -> String {
    let cause = test.failure().map(|(_, failure)| failure.cause);
    match (cause, explanation) {
        (Some(Cause::Timeout), _) if !was_polling(&test.outcome.requests) => {
            format!("  help: {OUT_OF_TIME}\n")
        }
        (_, Some(one)) => format!(
            "  likely cause: {} ({})\n  help: {}\n",
            one_line(&one.message),
            one_line(&one.document),
            one_line(&one.help)
        ),
        (Some(cause), None) => format!("  help: {}\n", advice(cause)),
        (None, None) => String::new(),
    }
}

const OUT_OF_TIME: &str = "the provider was not waiting for the API, so the machine was too busy; raise `--timeout`, \
    or test this resource alone";

/// Whether the test ended in more equal requests than its steps send without a wait.
pub fn was_polling(requests: &[String]) -> bool {
    const REPEATS: usize = 10;
    let last = requests.rchunks_exact(REPEATS).next().unwrap_or_default();
    let mut distinct = Vec::from_iter(last);
    distinct.sort();
    distinct.dedup();
    matches!(distinct.len(), 1 | 2)
}

/// The end of the last line; empty if no resource with a question has passed.
pub fn passed_with_questions(reports: &Reports, found: &Found) -> String {
    let own = found.keys().filter_map(|name| reports.get(name));
    match own
        .filter(|one| one.failure().is_none() && one.outcome.skipped.is_none())
        .count()
    {
        0 => String::new(),
        count => format!("; {count} passed with questions, which the mock cannot answer"),
    }
}

/// What to do about a failure against the mock API.
fn advice(cause: Cause) -> &'static str {
    match cause {
        Cause::Setup => "the test could not start; correct the cause and run it again",
        Cause::InvalidConfiguration => "give the test valid values in the `--overrides` file",
        Cause::InvalidRequest => {
            "the request violates the OpenAPI document; correct the mapping or the document, or \
             give other values in the `--overrides` file"
        }
        Cause::ProtocolViolation => "this is a bug in gen; please report it with the document",
        Cause::Timeout => {
            "the provider kept repeating one request; check the resource's `read` and `wait` in the mapping"
        }
        Cause::ProviderError | Cause::UnexpectedPlan | Cause::NotDestroyed => {
            "correct the resource in the mapping, or give other values in the `--overrides` \
             file; `--verbose` shows the requests"
        }
    }
}
