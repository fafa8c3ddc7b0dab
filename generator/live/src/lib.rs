//! Implements `gen test --live`: tests a provider against a real server, and finds the mapping lines that it needs.
//!
//! A run plans what to create, creates and destroys each resource once, takes each through its *lifecycle* (create,
//! import, update, drift, removal, destroy), looks for a fix where a check fails, and reports. [`run`] has these
//! steps.
//!
//! | Question | Module |
//! | --- | --- |
//! | What has the user asked for? | `options` |
//! | What is created, with which values, and what is missing for that? | `plan`, `forecast` |
//! | In which order are resources tested, and what do their tests share? | `schedule`, `context` |
//! | Who starts the provider, and creates the parent objects? | `fixture`, `instance` |
//! | Does the provider work? | `lifecycle`, whose result is an `outcome`. It alone judges a provider |
//! | Which mapping lines does it need? | `fix`, from the observations in a `table` |
//! | How are lines added to the user's files? | `draft` |
//! | How are they found again without a server? | `log`, `replay` |
//! | May this request be sent? | `server`, the only way to the API; `hooks` for a crate's own code |
//! | What is in a JSON body, and is it of this run? | `body`, `walk`, `marks` |
//! | What does the user see? | `report` |
//!
//! The *token* is a few random letters that identify the run. A *marker* is the token and three more letters; it is put
//! into the values of one object. The *journal* lists the objects that the run has created. `fix/mod.rs` defines *raw
//! request*, *check*, *test value* and *trial*.
//!
//! A run goes from cheap evidence to dear. After the creates, a *screening* lifecycle checks many arguments in each
//! request, and the experiment and the search look only at its suspects. Referenced objects pass from one test to the
//! next. A failure that needs several arguments, or a parent with its child, fails the type but counts in no trial,
//! because a short lifecycle cannot repeat it.

mod body;
mod context;
mod draft;
mod fix;
mod fixture;
mod forecast;
mod hooks;
mod instance;
mod lifecycle;
mod log;
mod marks;
mod options;
mod outcome;
mod plan;
mod replay;
mod report;
mod schedule;
mod server;
mod table;
mod walk;

pub use draft::{Draft, Files, OVERLAY, Rebuild};
pub use fix::scope::Searches;
pub use forecast::{Forecast, InvalidValues};
pub use log::Log;
pub use options::{Options, Selection};
pub use report::{
    Comparison, Evidence, Failures, Record, RecordedCheck, RecordedVerdict, Report, Summary, Waiver,
};
pub use server::{Journal, Store};

use context::Context;
use fix::mapping::{Fixer, Remember};
use gen_lower::report::Analysis;
use outcome::{Failure, Step};
use report::Save;
use std::collections::BTreeSet;

/// The caller's side of a run: where the journal is stored, where progress goes, and how to rebuild the model.
pub struct Environment<'a> {
    pub journal: Store,
    pub progress: &'a dyn Fn(&str),
    /// Absent if the inputs cannot be read again.
    pub rebuild: Option<Rebuild<'a>>,
}

/// The further options of one run.
#[derive(Clone, Copy, Default)]
pub struct Round<'a> {
    /// Its proven arguments take fewer requests, and no budget cuts their checks.
    pub record: Option<&'a Record>,
    /// Whether each type is taken only through its smallest lifecycle.
    pub is_quick: bool,
    /// Whether raw requests try every argument although no check has failed, to suggest lines that no check needs.
    pub explores: bool,
    /// The mapping lines that earlier runs have written. If one is needed again, the user has removed it, so it is only
    /// suggested.
    pub written: &'a [String],
    /// Gets the lines that a type's test has just written. An error stops the run.
    pub remember: Option<Remember<'a>>,
    /// How many requests a type may spend on trying mapping lines.
    pub budget: Option<u32>,
    /// Gets the lines of each failure, verdict and shared cause, as soon as that is known.
    pub announce: Option<&'a dyn Fn(&str)>,
    /// Gets the report of each finished type, and the model that was tested. An error stops the run.
    pub save: Option<Save<'a>>,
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
    round: Round<'_>,
) -> Result<Report, String> {
    let (store, progress) = (environment.journal, environment.progress);
    options.check_overrides(&analysis)?;
    let journal = Journal::empty(&options.url, &selection.token);
    let confirmed = selection
        .tests
        .iter()
        .flat_map(|(_, created)| created.clone());
    let alerts = report::Alerts::new(round.announce);
    let alert = |context: &Context<'_>, type_name: &str, step: Step, failure: &Failure| {
        alerts.add_failure(&context.server, type_name, step, failure);
    };
    let mut context =
        Context::start(options, journal, store, progress, confirmed.collect()).await?;
    // `--fix` may yet end a failure.
    let may_fix = (environment.rebuild.as_ref()).is_some_and(|rebuild| rebuild.save.is_some());
    if !may_fix {
        context.on_failure = Some(&alert);
    }
    if let Some(record) = round.record
        && !round.is_quick
    {
        context.recorded = record.baselines(&analysis.model).into();
    }
    context.effort = options::Effort {
        is_quick: round.is_quick,
        explores: round.explores,
        budget: round.budget,
    };
    context
        .server
        .permit_only(options.searches.permitted(&analysis, &selection.tests));
    fixture::Terraform::start(&context, &context.provider_for(&analysis.model, &[])).await?;
    fixture::look_up_all(&context, &analysis.model).await?;
    let mut fixer = Fixer::new(&context, analysis, environment.rebuild);
    (fixer.written, fixer.remember) = (round.written, round.remember);
    fixer.drop_untested_assumptions(&selection);
    let fixer = std::cell::RefCell::new(fixer);
    let mut verdicts = report::Verdicts::new(&context, selection.tests.len(), &alerts, round.save);
    schedule::run(&context, &fixer, &selection, &mut verdicts).await;
    let mut fixer = fixer.into_inner();
    fixer.generalise();
    let leftovers = lifecycle::clean_up(&context, &fixer.analysis.model).await?;
    Ok(Report::new(
        &context, &selection, &fixer, verdicts, leftovers,
    ))
}

/// Adds the mapping entries that the run saved in `log` found, without sending a request.
pub async fn replay(
    options: &Options,
    analysis: Analysis,
    log: &Log,
    environment: Environment<'_>,
) -> Result<Report, String> {
    let (store, progress) = (environment.journal, environment.progress);
    let journal = Journal::empty(&options.url, &log.token);
    let context = Context::start(options, journal, store, progress, BTreeSet::new()).await?;
    let mut fixer = Fixer::new(&context, analysis, environment.rebuild);
    replay::run(&context, &mut fixer, log)?;
    fixer.generalise();
    Ok(Report::of_replay(&context, &fixer))
}

/// Deletes the objects that the run which wrote `journal` left on the server.
pub async fn clean_up(
    options: &Options,
    analysis: &Analysis,
    journal: Journal,
    environment: Environment<'_>,
) -> Result<Report, String> {
    let (store, progress) = (environment.journal, environment.progress);
    let count = journal.objects.len();
    let context = Context::start(options, journal, store, progress, BTreeSet::new()).await?;
    context.server.restore_headers(&analysis.model);
    let leftovers = lifecycle::clean_up(&context, &analysis.model).await?;
    Ok(Report::of_cleanup(&context, count, leftovers))
}

/// Checks the sections of the parsed overrides that only the live test reads.
pub fn check_overrides(
    overrides: &serde_json::Value,
    model: &gen_model::model::Provider,
) -> Result<(), String> {
    plan::Rules::parse(overrides)?.check(model)
}
