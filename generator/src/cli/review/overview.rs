//! What `gen review` prints around the provider's sheet: the status and the resources' questions before it, and the
//! unused operations and the next command after it.

use crate::cli::arguments::InputArguments;
use crate::cli::overview::{Unused, first_of, options};
use crate::cli::status::Status;
use crate::diagnostic::harmless;
use crate::model::Provider;
use crate::report::one_line;
use gen_review::findings::{Entry, Findings};
use gen_review::{Detail, Sheet};

/// How much is printed without `--full`.
const MOST_QUESTIONS: usize = 15;
const MOST_NAMES: usize = 4;

pub struct Overview<'a> {
    pub input: &'a InputArguments,
    pub model: &'a Provider,
    pub status: &'a Status,
    pub findings: &'a Findings,
    /// The provider's, which ranks the resources.
    pub sheet: &'a Sheet,
    pub detail: Detail,
}

impl Overview<'_> {
    pub fn around(&self, sheets: &str) -> String {
        let sections = [
            self.status.headline() + "\n",
            self.status.table_with_risks(&self.sheet.risks()),
            self.questions(),
            sheets.to_owned(),
            harmless(&(self.unused() + &self.next())),
        ];
        let sections = sections.into_iter().filter(|text| !text.is_empty());
        sections.collect::<Vec<_>>().join("\n")
    }

    /// Those of the resources, each once. The provider's sheet has the others.
    fn questions(&self) -> String {
        let is_resource = |name: &String| self.model.resources.contains_key(name);
        let mut entries = self.findings.entries();
        entries.retain(|entry| entry.resources.iter().any(is_resource));
        let most = match self.detail {
            Detail::Brief => MOST_QUESTIONS,
            Detail::Full => usize::MAX,
        };
        let shown = entries.iter().take(most);
        let mut text: String = shown.map(|entry| self.question(entry)).collect();
        if entries.len() > most {
            text += &format!("and {} more, which `--full` lists\n", entries.len() - most);
        }
        text
    }

    fn question(&self, entry: &Entry) -> String {
        let names = entry.resources.iter();
        let names: Vec<&str> = names.map(|name| self.model.without_prefix(name)).collect();
        let names = first_of(&names, MOST_NAMES);
        one_line(&format!(
            "question {names}: {} [{}]",
            entry.message, entry.id
        )) + "\n"
    }

    fn unused(&self) -> String {
        let counts = Unused::of(self.model).counts();
        let line = counts.map(|counts| format!("{counts} (gen coverage{})\n", options(self.input)));
        line.unwrap_or_default()
    }

    /// The test of a failed type, or else the sheet of the riskiest one that needs a reviewer, the live test, or the release.
    fn next(&self) -> String {
        let options = options(self.input);
        let ranked = self.status.ranked(&self.sheet.risks());
        let open = ranked
            .iter()
            .find(|status| status.is_unreviewed() || !status.questions.is_empty());
        if let Some(failed) = ranked.iter().find(|status| status.has_failed()) {
            format!(
                "Next: gen test {} --live URL --record{options}\n",
                failed.name
            )
        } else if let Some(status) = open {
            format!("Next: gen review {}{options}\n", status.name)
        } else if ranked.iter().any(|status| status.needs_test()) {
            format!("Next: gen test --live URL --record{options}\n")
        } else if self.status.questions.is_empty() && !ranked.is_empty() {
            format!("Next: gen package --version VERSION{options}\n")
        } else {
            String::new()
        }
    }
}
