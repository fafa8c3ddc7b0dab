//! `gen test`

mod contradictions;
mod live;

use super::arguments::{Format, InputArguments};
use super::{DONE, WRONG, input, report};
use crate::diagnostic::nearest;
use crate::files::Problem;
use crate::report::{Analysis, one_line};
use crate::{lifecycle, openapi, view};
use indicatif::{ProgressBar, ProgressStyle};
use openapi_mock::Document;
use std::cell::Cell;
use std::collections::BTreeMap;
use std::path::{Path, PathBuf};
use std::time::{Duration, Instant};
use tfsdk_acceptance::{Cases, KNOWN_FAILURES, OVERRIDES, Outcome, Step, Verdict};

const EXAMPLES: &str = "\
Examples:
  gen test --spec openapi.yaml
  gen test pet --spec openapi.yaml --verbose    # with every request
  gen test pet --spec openapi.yaml --attributes
  gen test --spec openapi.yaml --lock generated/terraform-provider-acme --record
  ACME_TOKEN=... gen test --spec openapi.yaml --live http://127.0.0.1:3000 --fix";

/// The default time limit for one test against the mock, in seconds.
const TIMEOUT: u32 = 30;

/// Without a terminal, the time between two lines of progress.
const SILENCE: Duration = Duration::from_secs(10);

#[derive(Debug, clap::Args)]
#[command(after_help = EXAMPLES)]
pub struct Arguments {
    /// The resources to test; the provider's prefix is optional [default: all]
    #[arg(value_name = "RESOURCE")]
    resources: Vec<String>,

    /// Your own values and skips [default: `tests/overrides.yaml` in the crate of `--lock`]
    #[arg(long, value_name = "FILE")]
    overrides: Option<PathBuf>,

    /// Write the failures to `tests/known_failures.yaml` in the crate of `--lock`, whose `cargo test` then tolerates them
    #[arg(long, requires = "lock", conflicts_with = "resources")]
    record: bool,

    /// Also test each attribute on its own, down to DEPTH levels of nesting [default: 1]
    #[arg(long, value_name = "DEPTH", require_equals = true, num_args = 0..=1, default_missing_value = "1", conflicts_with = "record")]
    attributes: Option<u8>,

    /// The time limit for one test, or with `--live` for one Terraform command [default: 30; 120 with `--live`]
    #[arg(long, value_name = "SECONDS")]
    timeout: Option<u32>,

    #[command(flatten)]
    input: InputArguments,

    #[command(flatten)]
    live: live::LiveArguments,
}

type Outcomes = BTreeMap<String, Outcome>;

pub fn run(arguments: &Arguments) -> u8 {
    let input = &arguments.input;
    let Some((analysis, sink)) = input::analyse(input) else {
        return WRONG;
    };
    let complete = report::is_complete(&sink, &analysis.model);
    if let Some(url) = &arguments.live.url {
        return live::run(arguments, url, analysis, complete)
            .unwrap_or_else(|problem| report::problem(&problem, input.format));
    }
    let outcomes = match test(arguments, analysis) {
        Ok(outcomes) => outcomes,
        Err(problem) => return report::problem(&problem, input.format),
    };
    let failed = outcomes
        .values()
        .filter(|one| one.failure().is_some())
        .count();
    let skipped = outcomes
        .values()
        .filter(|one| one.skipped.is_some())
        .count();
    let passed = outcomes.len() - failed - skipped;
    if input.format == Format::Json {
        report::json(
            &serde_json::json!({"passed": passed, "failed": failed, "skipped": skipped, "resources": outcomes}),
        );
    } else {
        report::out(&table(&outcomes));
        report::out(&details(&outcomes, input.verbose));
        report::out(&format!(
            "\n{passed} passed, {failed} failed, {skipped} skipped\n"
        ));
    }
    report::strictly(
        input,
        complete && skipped == 0,
        if failed == 0 || arguments.record {
            DONE
        } else {
            WRONG
        },
    )
}

fn test(arguments: &Arguments, analysis: Analysis) -> Result<Outcomes, Problem> {
    let cases = cases(arguments, &analysis)?;
    let mut bundle = crate::mock_moves::add(openapi::bundle(&analysis.api), &analysis.model);
    // Recorded failures are those of the crate's tests, whose mock is lenient.
    bundle[openapi_mock::STRICT] = (!arguments.record).into();
    let contradictions = contradictions::of(&arguments.input, &analysis);
    let document = Document::new(bundle).map_err(|error| Problem::bug(&error.to_string()))?;
    let style = ProgressStyle::with_template("{bar:30} {pos}/{len} ({elapsed}) {wide_msg}");
    let bar = ProgressBar::new(cases.resources.len() as u64)
        .with_style(style.unwrap_or_else(|_| ProgressStyle::default_bar()));
    bar.enable_steady_tick(Duration::from_millis(250));
    let limit = Duration::from_secs(arguments.timeout.unwrap_or(TIMEOUT).into());
    let depth = arguments.attributes.map_or(0, usize::from);
    let reported = Cell::new(Instant::now());
    let mut outcomes = lifecycle::run(analysis.model, &cases, &document, limit, depth, |name| {
        bar.set_message(name.to_owned());
        bar.inc(1);
        if bar.is_hidden()
            && arguments.input.format == Format::Text
            && reported.get().elapsed() > SILENCE
        {
            reported.set(Instant::now());
            report::err(&format!(
                "tested {} of {} resources\n",
                bar.position(),
                cases.resources.len()
            ));
        }
    });
    bar.finish_and_clear();
    if !arguments.record {
        contradictions::excuse(&mut outcomes, &contradictions);
    }
    if let (true, Some(folder)) = (arguments.record, &arguments.input.lock) {
        record(&outcomes, &folder.join(KNOWN_FAILURES))?;
    }
    Ok(outcomes)
}

fn record(outcomes: &Outcomes, path: &Path) -> Result<(), Problem> {
    let mut text = "# Written by `gen test --record`. `cargo test` reports these failures and tolerates them.\n".to_owned();
    for (name, outcome) in outcomes {
        if let Some(((_, failure), signature)) = outcome.failure().zip(outcome.signature()) {
            text += &format!(
                "\n# {}\n{name}: \"{signature}\"\n",
                one_line(&failure.detail)
            );
        }
    }
    std::fs::write(path, text).map_err(|error| Problem {
        sentence: format!("`{}` cannot be written: {error}", path.display()),
        help: "generate the crate with its tests first".to_owned(),
    })
}

fn overrides_path(arguments: &Arguments) -> Option<PathBuf> {
    let of_crate = arguments
        .input
        .lock
        .as_ref()
        .map(|folder| folder.join(OVERRIDES));
    arguments
        .overrides
        .clone()
        .or(of_crate.filter(|path| path.exists()))
}

fn cases(arguments: &Arguments, analysis: &Analysis) -> Result<Cases, Problem> {
    let mut cases = view::cases(&analysis.model);
    if let Some(path) = overrides_path(arguments) {
        let text = std::fs::read_to_string(&path).map_err(|error| error.to_string());
        cases = text
            .and_then(|text| cases.overridden(&text))
            .map_err(|error| Problem {
                sentence: format!("`{}`: {error}", path.display()),
                help: "the file has the shape of `tests/cases.yaml` in a generated crate"
                    .to_owned(),
            })?;
    }
    let is_named = |name: &str, wanted: &str| name == wanted || analysis.short(name) == wanted;
    for wanted in &arguments.resources {
        if !cases.resources.keys().any(|name| is_named(name, wanted)) {
            let known = cases.resources.keys().map(|name| analysis.short(name));
            return Err(Problem {
                sentence: format!("the provider has no resource `{wanted}`"),
                help: match nearest(known, analysis.short(wanted)) {
                    Some(name) => format!("did you mean `{name}`?"),
                    None => "`gen coverage` lists the resources".to_owned(),
                },
            });
        }
    }
    if !arguments.resources.is_empty() {
        cases.resources.retain(|name, _| {
            arguments
                .resources
                .iter()
                .any(|wanted| is_named(name, wanted))
        });
    }
    Ok(cases)
}

fn table(outcomes: &Outcomes) -> String {
    let titles = Step::ALL.map(|step| step.to_string());
    let width = outcomes
        .keys()
        .map(String::len)
        .fold("resource".len(), usize::max);
    let mut text = format!("{:width$}  {}  reason\n", "resource", titles.join("  "));
    for (name, outcome) in outcomes {
        let mut row = format!("{name:width$}  ");
        for (step, title) in Step::ALL.iter().zip(&titles) {
            let cell = match outcome.steps.get(step) {
                Some(Verdict::Passed) => "ok",
                Some(Verdict::NotApplicable(_)) => "n/a",
                Some(Verdict::Failed(_)) => "FAIL",
                None => "-",
            };
            row += &format!("{cell:0$}  ", title.len());
        }
        if let Some((_, failure)) = outcome.failure() {
            row += &failure.cause.to_string();
        } else if outcome.skipped.is_some() {
            row += "skipped";
        }
        text += &format!("{}\n", row.trim_end());
    }
    text
}

/// Why steps do not apply, counted by reason, and then each failure and skip.
fn details(outcomes: &Outcomes, verbose: bool) -> String {
    let mut reasons = BTreeMap::<_, usize>::new();
    for (step, verdict) in outcomes.values().flat_map(|outcome| &outcome.steps) {
        if let Verdict::NotApplicable(reason) = verdict {
            *reasons.entry((step, reason)).or_default() += 1;
        }
    }
    let mut text = String::from(if reasons.is_empty() { "" } else { "\n" });
    for ((step, reason), count) in reasons {
        text += &format!(
            "{step} does not apply to {}: {}\n",
            report::count(count, "test"),
            one_line(reason)
        );
    }
    for (name, outcome) in outcomes {
        if verbose || outcome.skipped.is_some() || outcome.failure().is_some() {
            text += &format!("\n{name}\n");
            for line in outcome
                .requests
                .iter()
                .filter(|_| verbose)
                .chain(&outcome.remarks())
            {
                text += &format!("  {}\n", one_line(line));
            }
        }
    }
    text
}
