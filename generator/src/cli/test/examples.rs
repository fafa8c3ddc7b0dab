//! The part of `gen test` that checks the examples of the registry pages, and its report.

use super::{Arguments, Reports, overridden, project};
use crate::examples::{self, Example, Examples, Verdict};
use crate::files::Problem;
use crate::lifecycle::{Subsets, Tests};
use crate::model::Provider;
use crate::report::{Analysis, one_line};
use crate::view;
use std::collections::BTreeSet;
use tfsdk_acceptance::{Cases, Step, Verdict::Passed};

pub struct Checked(Vec<(Example, Verdict)>);

/// Checks all examples, or those of the named resources.
pub fn check(
    arguments: &Arguments,
    analysis: &Analysis,
    tests: Tests<'_>,
    reports: &Reports,
) -> Result<Checked, Problem> {
    let model = &analysis.model;
    let mut all = examples::all(model, &project::crate_folder(&arguments.input, model))?;
    all.retain(|one| arguments.resources.is_empty() || reports.contains_key(one.type_name()));
    let cases = overridden(arguments, analysis, view::cases(model), Cases::overridden)?;
    let followed = reports
        .iter()
        .filter(|(_, report)| !report.followed().is_empty());
    let followed = Vec::from_iter(followed.map(|(name, _)| name.as_str()));
    let [as_stated, by_document] =
        [&followed[..], &[]].map(|types| tests.document.following(types));
    let examples = |document| Examples {
        model,
        subsets: Subsets::new(model),
        cases: &cases,
        document,
        untestable: untestable(model, reports),
        limit: tests.limit,
    };
    let first = examples(&as_stated);
    let verdicts = all.iter().map(|example| {
        let verdict = first.check(example);
        let mut used = followed.clone();
        used.retain(|name| example.mentions(name));
        if used.is_empty() || !matches!(verdict, Verdict::Failed(_)) {
            return verdict;
        }
        // An example is wrong only if it also is on the mock that knows only the document.
        let mut second = examples(&by_document);
        let plain = Tests {
            document: &by_document,
            ..tests
        };
        second
            .untestable
            .extend(used.into_iter().filter(|name| !plain.creates(model, name)));
        second.check(example)
    });
    let verdicts = Vec::from_iter(verdicts);
    Ok(Checked(all.into_iter().zip(verdicts).collect()))
}

/// Whether a resource has an example that its author wrote, which may use any other type. [`check`] reports an error.
pub fn has_handwritten(arguments: &Arguments, model: &Provider) -> bool {
    let all = examples::all(model, &project::crate_folder(&arguments.input, model));
    let mut written = all.iter().flatten().filter(|one| one.source.is_some());
    written.any(|one| model.resources.contains_key(one.type_name()))
}

/// The resources that the mock cannot create from generated values.
fn untestable<'a>(model: &'a Provider, reports: &Reports) -> BTreeSet<&'a str> {
    let all = model.resources.iter();
    let untestable = all.filter(|(name, one)| match reports.get(*name) {
        Some(report) => {
            report.has_amended_create || report.outcome.steps.get(&Step::Create) != Some(&Passed)
        }
        None => !one.hooks.is_empty(),
    });
    untestable.map(|(name, _)| name.as_str()).collect()
}

impl Checked {
    /// A generated example counts only if `is_strict`, because the mock may be at fault.
    pub fn has_failure(&self, is_strict: bool) -> bool {
        let mut failed = self
            .0
            .iter()
            .filter(|(_, one)| matches!(one, Verdict::Failed(_)));
        failed.any(|(example, _)| is_strict || example.source.is_some())
    }

    pub fn json(&self) -> serde_json::Value {
        self.0
            .iter()
            .map(|(example, verdict)| (&example.path, serde_json::json!(verdict)))
            .collect()
    }

    pub fn text(&self) -> String {
        let (mut text, mut applied, mut validated, mut failed) = (String::new(), 0, 0, 0);
        for (example, verdict) in &self.0 {
            let place = one_line(example.source.as_ref().unwrap_or(&example.path));
            match verdict {
                Verdict::Applied => applied += 1,
                Verdict::Validated => validated += 1,
                Verdict::Skipped(name) => {
                    text += &format!(
                        "\n{place}\n  `{name}` is not validated, because it needs the compiled crate\n"
                    )
                }
                Verdict::Unchecked(reason) => {
                    text += &format!("\n{place}\n  not validated, because {reason}\n")
                }
                Verdict::Failed(reason) => {
                    let help = match example.source {
                        Some(_) => "correct the example",
                        None => {
                            "give the argument an `example` in the mapping, or write the file below `handwritten/`"
                        }
                    };
                    text += &format!("\n{place}\n  {}\n  help: {help}\n", one_line(reason));
                    failed += 1;
                }
            }
        }
        match self.0.is_empty() {
            true => text,
            false => format!(
                "{text}\nexamples: {applied} applied, {validated} only validated, {failed} wrong"
            ),
        }
    }
}
