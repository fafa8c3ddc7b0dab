//! Holds the options of `gen test --live`, and selects the resources to test.

use crate::fix::scope::Searches;
use crate::plan::{self, Planner, Rules, TOKEN_LENGTH};
use gen_lower::report::Analysis;

use serde_json::Value as Json;
use std::collections::{BTreeMap, BTreeSet};
use std::time::Duration;

pub struct Options {
    pub url: String,
    /// The limit for one Terraform command.
    pub timeout: Duration,
    pub most_requests: u32,
    pub every_attribute: bool,
    /// How many resources are tested at a time.
    pub jobs: Option<usize>,
    /// Whether the `terraform` program runs the commands, instead of the built-in harness.
    pub real_terraform: bool,
    /// The overrides file.
    pub overrides: Json,
    /// The type names on the command line; empty for all.
    pub named: BTreeSet<String>,
    pub keeps_log: bool,
    /// Whether the run writes its lines into the mapping (`--fix`).
    pub writes_lines: bool,
    /// Empty without `--fix`.
    pub searches: Searches,
}

/// How much work each type gets.
#[derive(Clone, Copy, Default)]
pub struct Effort {
    pub is_quick: bool,
    /// Whether raw requests try every argument, although no check has failed.
    pub explores: bool,
    pub budget: Option<u32>,
}

/// The resources of a run, for the user to confirm.
pub struct Selection {
    /// In the order of their tests, each with the types that it creates, itself last.
    pub tests: Vec<(String, Vec<String>)>,
    /// The types that are not tested, with the reason.
    pub skipped: BTreeMap<String, String>,
    /// Random letters that identify this run's objects.
    pub token: String,
}

impl Options {
    /// How many values of a resource are tried, and how many references.
    pub(crate) fn most_arguments(&self) -> usize {
        if self.every_attribute { usize::MAX } else { 80 }
    }

    pub(crate) fn planner<'a>(&'a self, analysis: &'a Analysis) -> Planner<'a> {
        let mut planner = Planner::new(&analysis.model, &self.overrides, &self.named);
        planner.searched = self.searches.pending();
        planner.document = Some(analysis);
        planner
    }

    /// Checks `rules` and `fixtures` in the overrides.
    ///
    /// # Errors
    /// The first entry that is malformed, or else all that do not fit the provider.
    pub fn check_overrides(&self, analysis: &Analysis) -> Result<(), String> {
        Rules::parse(&self.overrides)?.check(&analysis.model)
    }

    /// Chooses the resources and their order. `with_parents` also tests their parents, which may need a fix first,
    /// unless the overrides list them as `fixtures`.
    pub fn select(&self, analysis: &Analysis, with_parents: bool) -> Selection {
        let mut selection = Selection {
            tests: Vec::new(),
            skipped: BTreeMap::new(),
            token: plan::random_letters(TOKEN_LENGTH),
        };
        let is_wanted = |name: &str| self.named.is_empty() || self.named.contains(name);
        let planner = self.planner(analysis);
        for name in analysis
            .model
            .resources
            .keys()
            .filter(|name| is_wanted(name))
        {
            let test_plans = planner.with_parents(name).unwrap_or_else(|reason| {
                selection.skipped.insert(name.clone(), reason);
                Vec::new()
            });
            for own in test_plans.into_iter().map(|one| one.type_name) {
                let is_fixture = planner.rules.is_fixture(&analysis.model, &own);
                if (with_parents && !is_fixture || is_wanted(&own))
                    && selection.tests.iter().all(|(known, _)| *known != own)
                {
                    let created = planner.with_parents(&own).unwrap_or_default();
                    let mut created = Vec::from_iter(created.into_iter().map(|one| one.type_name));
                    // A type may have several forms.
                    let mut seen = BTreeSet::from([own.clone()]);
                    created.retain(|name| seen.insert(name.clone()));
                    created.push(own.clone());
                    selection.tests.push((own, created));
                }
            }
        }
        selection
    }
}
