//! Prints the live test's report as JUnit XML: a suite for each resource, and a case for each step.

use super::{Report, ResourceReport, Verdict};
use crate::outcome::Step;
use gen_model::diagnostic::harmless;

enum Case {
    Passed,
    Skipped(String),
    /// The message, and the details.
    Failed(String, String),
}

impl Report {
    pub fn junit(&self) -> String {
        let left = self.leftovers.iter().map(|one| {
            format!(
                "{} {} at {}: {}\n",
                one.type_name, one.marker, one.path, one.reason
            )
        });
        let cleanup = match left.collect::<String>() {
            left if left.is_empty() => Case::Passed,
            left => Case::Failed("objects remain on the server".to_owned(), left),
        };
        let completion = self
            .stopped
            .clone()
            .map_or(Case::Passed, |why| Case::Failed(why, String::new()));
        let run = suite(
            "run",
            &[
                ("completion".to_owned(), completion),
                ("cleanup".to_owned(), cleanup),
            ],
        );
        let resources = self.resources.iter().map(|(name, one)| {
            let steps = Step::ALL.map(|step| (step.to_string(), case(one, step)));
            let untried = one
                .unverified
                .iter()
                .map(|(path, why)| (format!("argument {path}"), Case::Skipped(why.clone())));
            suite(name, &Vec::from_iter(steps.into_iter().chain(untried)))
        });
        let suites: String = resources.chain([run]).collect();
        format!(
            "<?xml version=\"1.0\" encoding=\"UTF-8\"?>\n<testsuites name=\"gen test --live\">\n{suites}</testsuites>\n"
        )
    }
}

fn case(resource: &ResourceReport, step: Step) -> Case {
    match resource.steps.get(&step) {
        Some(Verdict::Passed) => Case::Passed,
        Some(Verdict::NotApplicable(why)) => Case::Skipped(why.clone()),
        Some(Verdict::Failed(all)) => {
            let details = all
                .iter()
                .map(|one| format!("{}\n{}\n", one.detail, one.lines(true, true).join("\n")));
            Case::Failed(
                all.first()
                    .map(|one| one.detail.clone())
                    .unwrap_or_default(),
                details.collect(),
            )
        }
        None => Case::Skipped(
            resource
                .skipped
                .clone()
                .unwrap_or_else(|| "an earlier step failed".to_owned()),
        ),
    }
}

fn suite(name: &str, cases: &[(String, Case)]) -> String {
    let failures = cases
        .iter()
        .filter(|(_, one)| matches!(one, Case::Failed(..)))
        .count();
    let skipped = cases
        .iter()
        .filter(|(_, one)| matches!(one, Case::Skipped(_)))
        .count();
    let name = escaped(name);
    let mut text = format!(
        "  <testsuite name=\"{name}\" tests=\"{}\" failures=\"{failures}\" skipped=\"{skipped}\">\n",
        cases.len()
    );
    for (step, case) in cases {
        let result = match case {
            Case::Passed => String::new(),
            Case::Skipped(why) => format!("<skipped message=\"{}\"/>", escaped(why)),
            Case::Failed(message, details) => format!(
                "<failure message=\"{}\">{}</failure>",
                escaped(message),
                escaped(details)
            ),
        };
        text += &format!(
            "    <testcase classname=\"{name}\" name=\"{}\">{result}</testcase>\n",
            escaped(step)
        );
    }
    text + "  </testsuite>\n"
}

fn escaped(text: &str) -> String {
    let text = harmless(text).replace(['\u{fffe}', '\u{ffff}'], "\u{fffd}");
    text.replace('&', "&amp;")
        .replace('<', "&lt;")
        .replace('>', "&gt;")
        .replace('"', "&quot;")
}
