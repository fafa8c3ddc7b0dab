//! Checks the options of `gen test --live`, asks for confirmation, runs `gen-live`, and writes the reports.

mod consent;
mod drafts;
mod files;
mod progress;
mod record;
mod shared_mapping;
mod values;
mod written;

pub use values::draft_overrides;

use super::{Arguments, hooks};
use crate::cli::arguments::{Format, InputArguments};
use crate::cli::{DONE, WRONG, input, project, report};
use crate::diagnostic::{Sink, harmless};
use crate::evolve::{self, Change};
use crate::files::Problem;
use crate::report::Analysis;
use crate::source;
use files::{read_journal, read_mapping, store, write};
use gen_live::{
    self as live, Comparison, Draft, Environment, Files, Log, Options, Rebuild, Report, Round,
    Searches, Selection,
};
use gen_model::model::Provider;
use progress::Progress;
use record::RecordFile;
use shared_mapping::SharedMapping;
use std::path::{Path, PathBuf};
use std::time::Duration;

/// The default time limit for one Terraform command, in seconds.
const TIMEOUT: u32 = 120;

pub const JOURNAL: &str = "gen-live-journal.json";

#[derive(Debug, clap::Args)]
#[command(next_help_heading = "Live test")]
pub struct LiveArguments {
    /// Test against the real server at this URL; credentials come from the provider's environment variables
    #[arg(long = "live", id = "live", group = "observed", value_name = "URL")]
    pub url: Option<String>,

    /// Instead of --live: write an overrides file with a rule to fill in for each argument that has no sample; `-` prints it
    #[arg(long, value_name = "FILE", conflicts_with_all = ["observed", "record", "fix"])]
    pub draft_overrides: Option<PathBuf>,

    /// Take each resource through only one create, import, update and destroy; this passes none, and ignores the record's results
    #[arg(long, requires = "live", conflicts_with_all = ["record", "cleanup", "attributes"])]
    quick: bool,

    /// Try every argument by direct requests although its checks pass, to suggest lines such as `stable`; this takes about twice the requests
    #[arg(long, requires = "live", conflicts_with_all = ["quick", "cleanup"])]
    explore: bool,
    /// How many requests a resource may spend on trying mapping entries [default: 400; 60 with --quick]
    #[arg(long, value_name = "COUNT", requires = "live")]
    budget: Option<u32>,

    /// Add the mapping lines that fix a failed check, and the resources that `gen` has missed
    #[arg(long, requires = "observed")]
    pub fix: bool,

    /// With --fix: also write the requests and responses from which the entries follow, without secrets
    #[arg(long, value_name = "FILE", requires_all = ["live", "fix"])]
    log: Option<PathBuf>,

    /// Instead of --live: add the entries that follow from the file of --log, without a server
    #[arg(long, value_name = "FILE", group = "observed", requires = "fix", conflicts_with_all = ["record", "resources"])]
    pub replay: Option<PathBuf>,

    /// Run the commands with the `terraform` or `tofu` on the PATH, or that of TERRAFORM_BINARY
    #[arg(long, requires = "live", conflicts_with_all = ["fix", "cleanup"])]
    terraform: bool,

    /// Create objects without asking
    #[arg(long, short, requires = "live")]
    yes: bool,

    /// Print every operation that the run may send, and send nothing
    #[arg(long, requires = "live", conflicts_with = "cleanup")]
    dry_run: bool,

    /// Only delete what an earlier run has left in the journal
    #[arg(long, requires = "live", conflicts_with_all = ["fix", "resources", "record"])]
    cleanup: bool,

    /// Test only the resources that `live.record.yaml` does not have as passed; the others are created where needed
    #[arg(long, requires = "live", conflicts_with = "cleanup")]
    remaining: bool,

    /// The record of the objects that may exist; removed when none does
    #[arg(
        long,
        value_name = "FILE",
        requires = "live",
        default_value = JOURNAL
    )]
    pub journal: PathBuf,

    /// Stop and clean up after this many requests
    #[arg(
        long,
        value_name = "COUNT",
        requires = "live",
        default_value_t = 100_000
    )]
    max_requests: u32,

    /// How many resources to test at a time [default: 4 for more than ten resources, else 1, not counting those that poll]
    #[arg(long, value_name = "COUNT", requires = "live", value_parser = clap::value_parser!(u16).range(1..=64))]
    jobs: Option<u16>,

    /// Also write the report as JUnit XML
    #[arg(long, value_name = "FILE", requires = "live")]
    junit: Option<PathBuf>,

    /// Also write the coverage page, with the results
    #[arg(long, value_name = "FILE", requires = "live")]
    html: Option<PathBuf>,
}

fn problem(sentence: impl Into<String>, help: &str) -> Problem {
    Problem {
        sentence: sentence.into(),
        help: help.to_owned(),
    }
}

/// The URL for `--replay`, which sends no request.
pub const NO_SERVER: &str = "https://replay.invalid";

/// Runs the live test against `url`, writes its reports and returns the exit code. With `--fix` it also edits the
/// mapping. `complete` is whether the input passes `--strict`.
pub fn run(
    arguments: &Arguments,
    url: &str,
    analysis: Analysis,
    complete: bool,
) -> Result<u8, Problem> {
    let (live_arguments, input) = (&arguments.live, &arguments.input);
    let progress = Progress::new(input.format);
    let show = |text: &str| progress.show(text);
    let mapping = project::mapping_place(input);
    let drafts = drafts::Drafts::new(input, &mapping);
    let analyse = |draft: &Draft| drafts.analyse(draft);
    let text = match read_mapping(input, &mapping) {
        Err(problem) if live_arguments.fix => return Err(problem),
        text => text.ok(),
    };
    let overlay = source::read_text(&mapping.with_file_name(live::OVERLAY)).ok();
    let shared = SharedMapping::new(&mapping, text.as_deref(), overlay.as_deref());
    let save = |files: &Files| shared.save(files, |draft| analyse(draft).is_some());
    let environment = Environment {
        journal: store(live_arguments.journal.clone()),
        progress: &show,
        rebuild: text.map(|text| Rebuild {
            mapping: text,
            overlay,
            analyse: &analyse,
            save: live_arguments.fix.then_some(&save),
        }),
    };
    let runtime = crate::runtime().map_err(|error| Problem::bug(&error.to_string()))?;
    let name = analysis.model.name.clone();
    let with_crate = hooks::command(input, &analysis.model);
    let hand_written = untested_types(arguments, &analysis.model);
    let record = RecordFile::open(arguments)?;
    if live_arguments.dry_run {
        let (searches, analysis) = plan_searches(arguments, analysis, &environment);
        let mut options = options(arguments, url, &analysis, searches)?;
        let selection = select(arguments, &mut options, &analysis, &record)?;
        consent::print_dry_run(arguments, &options, &analysis, &selection);
        values::print_missing(arguments, &options, &analysis, &selection);
        return Ok(DONE);
    }
    let result = runtime.block_on(execute(
        arguments,
        url,
        analysis,
        environment,
        &record,
        &progress,
    ));
    progress.finish();
    let mut result = result?;
    let overrides = super::overrides_path(arguments);
    result.overrides_file = overrides.map(|path| path.display().to_string());
    if !result.fixes.is_empty() {
        result.changes = changes(input, &name).unwrap_or_default();
    }
    let comparison = record.compare(&result);
    publish(arguments, &result, comparison.as_ref(), &hand_written)?;
    hooks::print_unrun(&result.needing_crate(), &with_crate, input.format);
    let is_success = record.conclude(&result, comparison.as_ref())?;
    let code = if is_success { DONE } else { WRONG };
    // `--strict` tolerates no recorded failure.
    let complete = complete && !(is_success && result.failed > 0);
    let is_all_tested =
        complete && result.skipped + result.incomplete() == 0 && result.unresolved.is_empty();
    Ok(report::enforce_strict(input, is_all_tested, code))
}

/// The hand-written resources and data sources, if the run claims to test the whole provider.
fn untested_types(arguments: &Arguments, model: &Provider) -> Vec<String> {
    let live = &arguments.live;
    if live.cleanup || live.replay.is_some() || !arguments.resources.is_empty() {
        return Vec::new();
    }
    let data_sources = model
        .custom
        .data_sources
        .iter()
        .map(|name| format!("data.{name}"));
    model
        .custom
        .resources
        .iter()
        .cloned()
        .chain(data_sources)
        .collect()
}

/// Cleans up, replays or tests.
async fn execute(
    arguments: &Arguments,
    url: &str,
    analysis: Analysis,
    environment: Environment<'_>,
    record: &RecordFile<'_>,
    progress: &Progress,
) -> Result<Report, Problem> {
    let live_arguments = &arguments.live;
    let rebuild = environment.rebuild.as_ref().filter(|_| live_arguments.fix);
    if let (Some(path), Some(rebuild)) = (&live_arguments.replay, rebuild) {
        let help = "pass the file of `--log`, with the document and the mapping as they were before that run";
        let unusable = |why| {
            problem(
                format!("`{}` cannot be replayed: {why}", path.display()),
                help,
            )
        };
        let text = std::fs::read_to_string(path).map_err(|error| error.to_string());
        let log = text.and_then(|text| Log::parse(&text)).map_err(unusable)?;
        let (searches, analysis) = log.plan_searches(analysis, rebuild);
        let options = options(arguments, url, &analysis, searches)?;
        return live::replay(&options, analysis, &log, environment)
            .await
            .map_err(unusable);
    }
    let (searches, analysis) = plan_searches(arguments, analysis, &environment);
    let mut options = options(arguments, url, &analysis, searches)?;
    let result = if live_arguments.cleanup {
        let types = analysis.model.resources.keys();
        hooks::compile_for_server(&arguments.input, &analysis.model, types)?;
        live::clean_up(
            &options,
            &analysis,
            read_journal(&live_arguments.journal, url)?,
            environment,
        )
        .await
    } else if live_arguments.journal.exists() {
        return Err(problem(
            format!(
                "`{}` lists objects of an earlier run",
                live_arguments.journal.display()
            ),
            "delete them with `--cleanup`; if you have dealt with them yourself, remove the file",
        ));
    } else {
        let selection = select(arguments, &mut options, &analysis, record)?;
        let mapping = project::mapping_place(&arguments.input);
        let written = live_arguments
            .fix
            .then(|| written::Written::open(&mapping, record.record.is_some()))
            .transpose()?;
        values::announce(arguments, &options, &analysis, &selection);
        consent::confirm(arguments, &options, &analysis, &selection)?;
        let types = selection.tests.iter().flat_map(|(_, created)| created);
        hooks::compile_for_server(&arguments.input, &analysis.model, types)?;
        let announce = |line: &str| progress.announce(line);
        let save = |report: &Report, model: &Provider| record.save(report, model);
        let remember = |lines: &[String]| written.iter().try_for_each(|file| file.add(lines));
        let mut round = Round {
            record: record.record.as_ref(),
            is_quick: live_arguments.quick,
            budget: live_arguments.budget,
            explores: live_arguments.explore,
            ..Round::default()
        };
        if let Some(written) = &written {
            round.written = &written.earlier;
            round.remember = Some(&remember);
        }
        round.announce = Some(&announce);
        if arguments.record {
            round.save = Some(&save);
        }
        live::run(&options, analysis, selection, environment, round).await
    };
    let help = "check the URL, and the provider's environment variables, which `gen model` lists";
    result.map_err(|why| problem(why, help))
}

fn plan_searches(
    arguments: &Arguments,
    analysis: Analysis,
    environment: &Environment<'_>,
) -> (Searches, Analysis) {
    match &environment.rebuild {
        Some(rebuild) if arguments.live.fix => {
            Searches::plan(analysis, rebuild, &arguments.resources)
        }
        _ => (Searches::after_failures(&analysis), analysis),
    }
}

/// Checks the overrides, and chooses the resources to test.
fn select(
    arguments: &Arguments,
    options: &mut Options,
    analysis: &Analysis,
    record: &RecordFile,
) -> Result<Selection, Problem> {
    options.check_overrides(analysis).map_err(|why| {
        let path = super::overrides_path(arguments).unwrap_or_default();
        problem(
            format!("`{}`: {why}", path.display()),
            "correct or remove that entry; `gen model` lists the resources and their arguments",
        )
    })?;
    record.add_fixtures(&mut options.overrides, &analysis.model);
    record.mention_stale(&analysis.model);
    let selection = record.narrow(options.select(analysis, arguments.live.fix));
    let invalid = options.invalid_values(analysis, &selection, arguments.live.quick);
    values::reject_invalid(arguments, &invalid, record.record.is_some())?;
    Ok(selection)
}

/// The changes that the fixed mapping would make to the crate of `--lock`.
fn changes(input: &InputArguments, name: &str) -> Option<Vec<Change>> {
    let (sources, mut inputs) = input::open(input, project::mapping(input), &mut Vec::new())?;
    inputs.lock = inputs.lock.previewed();
    inputs.lock.open(name, &sources, &mut Sink::default())?;
    let model = crate::understand(sources, &inputs, &mut Sink::default())
        .1
        .ok()?;
    Some(evolve::diff(inputs.lock.previous()?, &model))
}

fn options(
    arguments: &Arguments,
    url: &str,
    analysis: &Analysis,
    searches: Searches,
) -> Result<Options, Problem> {
    if arguments.live.terraform && tfsdk_testing::terraform::terraform_binary().is_none() {
        return Err(problem(
            "`--terraform` finds neither `terraform` nor `tofu`",
            "put one on the PATH, or set TERRAFORM_BINARY",
        ));
    }
    let is_plain = |url: &reqwest::Url| {
        url.scheme().starts_with("http")
            && url.username().is_empty()
            && url.password().is_none()
            && url.query().is_none()
    };
    if !reqwest::Url::parse(url).is_ok_and(|url| is_plain(&url)) {
        let sentence = "`--live` needs an `http` or `https` URL without credentials or a query";
        return Err(problem(
            sentence,
            "write it as `--live http://127.0.0.1:3000`",
        ));
    }
    // This also rejects unknown names and keys.
    let cases = super::cases(arguments, analysis)?;
    let text = super::overrides_path(arguments).map(|path| super::read_overrides(&path));
    let text = text.transpose()?;
    Ok(Options {
        searches,
        keeps_log: arguments.live.log.is_some(),
        writes_lines: arguments.live.fix,
        url: url.to_owned(),
        timeout: Duration::from_secs(arguments.timeout.unwrap_or(TIMEOUT).into()),
        most_requests: arguments.live.max_requests,
        every_attribute: arguments.attributes.is_some(),
        jobs: arguments.live.jobs.map(usize::from),
        real_terraform: arguments.live.terraform,
        overrides: text
            .and_then(|text| source::from_yaml(&text).ok())
            .unwrap_or_default(),
        named: cases
            .resources
            .into_keys()
            .filter(|_| !arguments.resources.is_empty())
            .collect(),
    })
}

fn publish(
    arguments: &Arguments,
    result: &Report,
    record: Option<&Comparison>,
    hand_written: &[String],
) -> Result<(), Problem> {
    #[derive(serde::Serialize)]
    struct Compared<'a> {
        #[serde(flatten)]
        result: &'a Report,
        #[serde(skip_serializing_if = "Option::is_none")]
        record: Option<&'a Comparison>,
        #[serde(skip_serializing_if = "<[_]>::is_empty")]
        not_tested: &'a [String],
    }
    let (live_arguments, input) = (&arguments.live, &arguments.input);
    match input.format {
        Format::Json => report::json(&Compared {
            result,
            record,
            not_tested: hand_written,
        }),
        _ if result.changes.is_empty() => report::out(&result.text(input.verbose)),
        _ => report::out(&format!(
            "{}\nchanges to the generated crate:\n{}",
            result.text(input.verbose),
            crate::cli::diff::text(&result.changes)
        )),
    }
    if !hand_written.is_empty() && input.format != Format::Json {
        let names = hand_written.join(", ");
        report::out(&harmless(&format!(
            "not tested, because they are hand-written: {names}\n"
        )));
    }
    if let Some(comparison) = record.filter(|_| input.format != Format::Json) {
        report::out(&harmless(&comparison.to_string()));
    }
    let save = |path: &Path, text: &str| {
        write(path, text).map_err(|why| problem(why, "check the folder and its permissions"))
    };
    if let Some((path, log)) = live_arguments.log.as_ref().zip(result.log.as_ref()) {
        save(path, log)?;
    }
    if let Some(path) = &live_arguments.junit {
        save(path, &result.junit())?;
    }
    if let Some((path, (analysis, _))) = live_arguments
        .html
        .as_ref()
        .and_then(|path| Some((path, input::analyse(input)?)))
    {
        let mut coverage = crate::report::Coverage::new(&analysis);
        coverage.live = serde_json::to_value(result).ok();
        save(path, &crate::render::coverage_page(&coverage)?)?;
    }
    Ok(())
}
