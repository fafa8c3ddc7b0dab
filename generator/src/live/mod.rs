//! `gen test --live`: proves a provider on a real server, and derives the mapping that it needs.
//!
//! `plan` decides what to create. For each resource, `schedule` lets `search` find its operations, and `experiment`
//! fill a `table` by raw requests. `derive` turns that into mapping entries, which `fix` writes, and `lifecycle` verifies the provider. Both work on a
//! `bench`, and reach the API only through `server`, which guards and journals every write.

mod bench;
mod body;
mod context;
mod derive;
mod experiment;
mod fix;
mod lifecycle;
mod log;
mod outcome;
mod plan;
mod removal;
mod report;
mod schedule;
mod search;
mod server;
mod table;
mod trace;
mod wire_form;

pub use fix::{Draft, Files, OVERLAY, Rebuild};
pub use log::Log;
pub use report::Report;
pub use search::Searches;
pub use server::{Journal, Store};

use crate::report::Analysis;
use context::Context;
use fix::Fixer;
use plan::Planner;
use serde_json::Value as Json;
use std::collections::{BTreeMap, BTreeSet};
use std::time::Duration;

/// The length of the run's token, which keeps names short enough for most APIs.
const TOKEN_LENGTH: usize = 6;

pub struct Options {
    pub url: String,
    /// The limit for one Terraform command.
    pub timeout: Duration,
    pub most_requests: u32,
    pub every_attribute: bool,
    /// How many resources are tested at a time.
    pub jobs: Option<usize>,
    /// Whether the real program runs the commands.
    pub real_terraform: bool,
    /// The overrides file.
    pub overrides: Json,
    /// The type names on the command line; empty for all.
    pub named: BTreeSet<String>,
    pub keeps_log: bool,
    /// None without `--fix`.
    pub searches: Searches,
}

/// The resources of a run, for the user to confirm.
pub struct Selection {
    /// In the order of their tests, each with the types that it creates, itself last.
    pub tests: Vec<(String, Vec<String>)>,
    /// With the reason.
    pub skipped: BTreeMap<String, String>,
    pub token: String,
}

impl Options {
    fn planner<'a>(&'a self, analysis: &'a Analysis) -> Planner<'a> {
        Planner {
            model: &analysis.model,
            overrides: &self.overrides,
            named: &self.named,
            searched: self.searches.pending(),
        }
    }

    /// `with_parents` also tests the parents of the named resources, which a fix may have to begin with.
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
            let recipes = planner.with_parents(name).unwrap_or_else(|reason| {
                selection.skipped.insert(name.clone(), reason);
                Vec::new()
            });
            for own in recipes.into_iter().map(|one| one.type_name) {
                if (with_parents || is_wanted(&own))
                    && selection.tests.iter().all(|(known, _)| *known != own)
                {
                    let created = planner.with_parents(&own).unwrap_or_default();
                    selection
                        .tests
                        .push((own, created.into_iter().map(|one| one.type_name).collect()));
                }
            }
        }
        selection
    }
}

/// How a run reaches the world outside.
pub struct Environment<'a> {
    pub journal: Store,
    pub progress: &'a dyn Fn(&str),
    /// Absent if the inputs cannot be read again.
    pub rebuild: Option<Rebuild<'a>>,
}

/// Tests the selected resources.
///
/// # Errors
/// Why the run could not start.
pub async fn run(
    options: &Options,
    analysis: Analysis,
    selection: Selection,
    environment: Environment<'_>,
) -> Result<Report, String> {
    let journal = Journal {
        url: options.url.clone(),
        token: selection.token.clone(),
        objects: Vec::new(),
    };
    let confirmed = selection
        .tests
        .iter()
        .flat_map(|(_, created)| created.clone())
        .collect();
    let context = Context::start(
        options,
        journal,
        environment.journal,
        environment.progress,
        confirmed,
    )
    .await?;
    bench::Terraform::start(&context, &context.provider_for(&analysis.model, &[])).await?;
    let fixer = std::cell::RefCell::new(Fixer::new(&context, analysis, environment.rebuild));
    let results = schedule::run(&context, &fixer, &selection).await;
    let mut fixer = fixer.into_inner();
    fixer.generalise();
    let leftovers = lifecycle::clean_up(&context, &fixer.analysis.model).await?;
    Ok(Report::new(
        &context, &selection, &fixer, &results, leftovers,
    ))
}

/// Derives the entries that the run of `log` has called for, without a request.
///
/// # Errors
/// The log belongs to other inputs.
pub async fn replay(
    options: &Options,
    analysis: Analysis,
    log: &Log,
    environment: Environment<'_>,
) -> Result<Report, String> {
    let journal = Journal {
        url: options.url.clone(),
        token: log.token.clone(),
        objects: Vec::new(),
    };
    let context = Context::start(
        options,
        journal,
        environment.journal,
        environment.progress,
        BTreeSet::new(),
    )
    .await?;
    let mut fixer = Fixer::new(&context, analysis, environment.rebuild);
    log.replay(&context, &mut fixer)?;
    fixer.generalise();
    Ok(Report::of_replay(&context, &fixer))
}

/// Deletes what the run that wrote `journal` has left.
///
/// # Errors
/// Why the cleanup could not start.
pub async fn clean_up(
    options: &Options,
    analysis: &Analysis,
    journal: Journal,
    environment: Environment<'_>,
) -> Result<Report, String> {
    let count = journal.objects.len();
    let context = Context::start(
        options,
        journal,
        environment.journal,
        environment.progress,
        BTreeSet::new(),
    )
    .await?;
    let leftovers = lifecycle::clean_up(&context, &analysis.model).await?;
    Ok(Report::of_cleanup(&context, count, leftovers))
}
