//! `gen test --live`: proves a provider on a real server, and derives the mapping that it needs.
//!
//! `plan` decides what to create, and `schedule` in which order. For each resource, `lifecycle` takes the provider
//! through its checks, and gives an `outcome`. `search`, and `derive` with the `table` of the `experiment`, propose
//! mapping lines. `repair` tries each in further lifecycles, and `fix` writes those that help. All work on a `fixture`,
//! and reach the API only through `server`, which guards and journals every write.

mod body;
mod context;
mod derive;
mod draft;
mod experiment;
mod fix;
mod fixture;
mod lifecycle;
mod log;
mod marks;
mod options;
mod outcome;
mod plan;
mod repair;
mod replay;
mod report;
mod schedule;
mod search;
mod searches;
mod server;
mod table;

pub use draft::{Draft, Files, OVERLAY, Rebuild};
pub use log::Log;
pub use options::{Options, Selection};
pub use report::Report;
pub use searches::Searches;
pub use server::{Journal, Store};

use context::Context;
use fix::Fixer;
use gen_lower::report::Analysis;
use std::collections::BTreeSet;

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
    let Environment {
        journal: store,
        progress,
        rebuild,
    } = environment;
    let journal = Journal::empty(&options.url, &selection.token);
    let confirmed = selection
        .tests
        .iter()
        .flat_map(|(_, created)| created.clone());
    let context = Context::start(options, journal, store, progress, confirmed.collect()).await?;
    fixture::Terraform::start(&context, &context.provider_for(&analysis.model, &[])).await?;
    let fixer = std::cell::RefCell::new(Fixer::new(&context, analysis, rebuild));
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
    let Environment {
        journal: store,
        progress,
        rebuild,
    } = environment;
    let journal = Journal::empty(&options.url, &log.token);
    let context = Context::start(options, journal, store, progress, BTreeSet::new()).await?;
    let mut fixer = Fixer::new(&context, analysis, rebuild);
    replay::run(&context, &mut fixer, log)?;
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
    let (count, store, progress) = (
        journal.objects.len(),
        environment.journal,
        environment.progress,
    );
    let context = Context::start(options, journal, store, progress, BTreeSet::new()).await?;
    let leftovers = lifecycle::clean_up(&context, &analysis.model).await?;
    Ok(Report::of_cleanup(&context, count, leftovers))
}
