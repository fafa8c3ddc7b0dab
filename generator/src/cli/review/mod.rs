//! `gen review`: prints sheets, accepts them, or checks that all are accepted. `record_file` reads and writes the record,
//! `overview` prints the status around the provider's sheet,
//! `answers` writes repairs and dismissals, `check` prints the result of `--check`, and `counts` reports the record for other commands.

mod answers;
mod check;
mod counts;
mod overview;
mod page;
mod record_file;

pub use counts::{Counts, Reviews};
pub use page::sheets;
pub use record_file::read as read_record;

use super::arguments::{Format, InputArguments};
use super::status::{IfUnreadable, Status};
use super::{DONE, WRONG, input, install, project, proofs, report, whole_file};
use crate::files::Problem;
use crate::report::{Analysis, one_line};
use gen_review::findings::Findings;
use gen_review::{Detail, Output, Review, Sheet, SheetKind, Subject};
use overview::Overview;
use serde_json::json;
use std::collections::BTreeSet;
use std::io::IsTerminal as _;
use std::path::Path;

const EXAMPLES: &str = "\
Examples:
  gen review                      # the status of each resource, the questions, and the provider's sheet
  gen review pet owner            # their sheets, or what has changed since they were accepted
  gen review pet.address          # all members of one attribute
  gen review /pets                # the unused operations at a path and below it
  gen review 'PUT /pets/{id}'     # one operation in full
  gen review pet --repair secret.shown/pin
  gen review pet --dismiss state.gone --because 'an archived pet can be restored'
  gen review --accept pet owner   # note them in review.record.yaml
  gen review --check              # exit 1 while a resource is not reviewed, or has changed

In a terminal, it then asks each open question, and writes the answers into the mapping.
`gen guide review` says how to review, and `gen skill` writes that for a coding assistant.";

/// The most names in a message.
const MOST_NAMES: usize = 20;

#[derive(Debug, clap::Args)]
#[command(after_help = EXAMPLES)]
pub struct Arguments {
    /// Resources, candidates, `RESOURCE.ATTRIBUTE`, `/path` or `METHOD /path` [default: `provider`]
    #[arg(value_name = "NAME")]
    names: Vec<String>,

    /// Take every resource, data source, action and ephemeral resource; with `--accept`, also the provider's sheet
    #[arg(long, conflicts_with = "check")]
    all: bool,

    /// Print whole sheets, also accepted ones, and shorten nothing
    #[arg(long, conflicts_with_all = ["accept", "check"])]
    full: bool,

    /// Note in `review.record.yaml`, beside the mapping, that the named sheets are reviewed as they are now
    #[arg(long, conflicts_with = "check")]
    accept: bool,

    /// Exit with 1 while a resource is not reviewed, or an accepted sheet has changed or is gone; with names, only of those
    #[arg(long)]
    check: bool,

    #[command(flatten)]
    answers: answers::Answers,

    #[command(flatten)]
    pub(super) input: InputArguments,
}

pub fn run(arguments: &Arguments) -> u8 {
    let input = &arguments.input;
    // The record lists all types.
    let analysed = match arguments.all || arguments.accept || arguments.check {
        true => input::analyse_about(input, &arguments.names),
        false => input::analyse_only(input, &arguments.names),
    };
    let Some((analysis, sink)) = analysed else {
        return WRONG;
    };
    let passes_strict = report::is_complete(&sink, &analysis.model);
    report::mapping_warnings(&sink, &analysis.api.sources, input);
    match review(arguments, &analysis) {
        Ok(code) => report::enforce_strict(input, passes_strict, code),
        Err(problem) => report::problem(&problem, input.format),
    }
}

fn review(arguments: &Arguments, analysis: &Analysis) -> Result<u8, Problem> {
    let input = &arguments.input;
    let path = project::review_record(input, Path::new(""));
    let _turn = arguments.accept.then(|| whole_file::take_turn(&path));
    let record = record_file::read(&path)?.unwrap_or_default();
    let proven = proven(input, analysis);
    let locked = if arguments.accept {
        None
    } else {
        project::locked_model(input, &analysis.model)
    };
    let review = Review::new(analysis, &record, &proven).with_lock(locked.as_ref());
    let subjects = subjects(arguments, &review)?;
    let named = match arguments.names.is_empty() || arguments.all {
        true => &[],
        false => &subjects[..],
    };
    if arguments.answers.are_given() {
        return arguments.answers.write(input, analysis, named);
    }
    if arguments.accept || arguments.check {
        ensure_recorded_kinds(&subjects)?;
    }
    if arguments.accept {
        record_file::write(&path, &review.accepting(&subjects))?;
        print_accepted(&review, &subjects, &path, input.format);
        return Ok(DONE);
    }
    if arguments.check {
        let named = (!arguments.names.is_empty()).then_some(&subjects[..]);
        return Ok(check::print(&review.verdict(named), input.format));
    }
    let detail = if arguments.full {
        Detail::Full
    } else {
        Detail::Brief
    };
    let findings = review.findings(&subjects);
    let sheets = review.sheets_with(&subjects, &findings, detail);
    match input.format {
        Format::Json => print_json(&sheets, arguments),
        Format::Text | Format::Markdown | Format::Html => {
            report::out(&text(input, analysis, &findings, &sheets, detail)?)
        }
    }
    let may_ask = !arguments.answers.no_input
        && output() == Output::Terminal
        && install::is_interactive(input);
    // The sheets are printed, so the exit code does not depend on the answers.
    if may_ask && let Err(problem) = answers::ask(input, answers::open(analysis, named), named) {
        report::problem(&problem, input.format);
    }
    Ok(DONE)
}

/// The provider's sheet comes with the status of all types.
fn text(
    input: &InputArguments,
    analysis: &Analysis,
    findings: &Findings,
    sheets: &[Sheet],
    detail: Detail,
) -> Result<String, Problem> {
    let text = gen_review::text(sheets, output());
    let Some(sheet) = sheets
        .iter()
        .find(|sheet| sheet.kind == SheetKind::Provider)
    else {
        return Ok(text);
    };
    let overview = Overview {
        input,
        model: &analysis.model,
        status: &Status::of_analysis(input, analysis, findings, IfUnreadable::Warn)?,
        findings,
        sheet,
        detail,
    };
    Ok(overview.around(&text))
}

fn output() -> Output {
    if std::io::stdout().is_terminal() {
        Output::Terminal
    } else {
        Output::Redirected
    }
}

/// Programs expect `--all` to add only resources to `sheets`, so the other types have a list of their own.
fn print_json(sheets: &[Sheet], arguments: &Arguments) {
    if !arguments.all {
        return report::json(&json!({ "sheets": sheets }));
    }
    let (others, sheets): (Vec<&Sheet>, Vec<&Sheet>) =
        sheets.iter().partition(|sheet| sheet.is_unmanaged());
    report::json(&json!({"sheets": sheets, "other_types": others}));
}

fn proven(input: &InputArguments, analysis: &Analysis) -> BTreeSet<String> {
    let folder = project::crate_folder(input, &analysis.model);
    proofs::proven(input, &analysis.model, &folder).unwrap_or_default()
}

fn subjects(arguments: &Arguments, review: &Review<'_>) -> Result<Vec<Subject>, Problem> {
    let mut subjects = Vec::new();
    for name in &arguments.names {
        if arguments.accept
            && let Some(removed) = review.find_removed(name)
        {
            subjects.push(removed);
        } else {
            subjects.push(
                review
                    .find(name)
                    .map_err(|nearest| unknown(name, nearest))?,
            );
        }
    }
    if arguments.all {
        subjects.extend(review.resources());
        subjects.extend(review.other_types());
    }
    if subjects.is_empty() || arguments.all && arguments.accept {
        subjects.push(Subject::Provider);
    }
    let mut seen = BTreeSet::new();
    subjects.retain(|subject| seen.insert(subject.clone()));
    Ok(subjects)
}

fn unknown(name: &str, nearest: Option<String>) -> Problem {
    let what = match name {
        _ if name.contains('/') => "operation at",
        _ if name.contains('.') => "attribute",
        _ => "resource or candidate",
    };
    let guess = nearest.map(|nearest| format!("did you mean `{nearest}`? "));
    Problem {
        sentence: format!("there is no {what} `{}`", one_line(name)),
        help: guess.unwrap_or_default()
            + "`gen review --full` lists the resources, candidates and unused paths",
    }
}

fn ensure_recorded_kinds(subjects: &[Subject]) -> Result<(), Problem> {
    for subject in subjects {
        let (name, help) = match subject {
            Subject::Provider | Subject::Resource(_) => continue,
            Subject::Attribute(source, address) if address.is_empty() => (
                source.clone(),
                "name its resource, with which this data source is accepted",
            ),
            Subject::Attribute(resource, address) => {
                (format!("{resource}.{address}"), "name the whole resource")
            }
            Subject::Candidate(name) => (
                name.clone(),
                "list this candidate under `resources` in the mapping first, or drop it with `ignore`",
            ),
            Subject::Operations(path) => (
                path.clone(),
                "use these operations in the mapping, or list them under `ignore`",
            ),
        };
        return Err(Problem {
            sentence: format!(
                "`{}` is not a generated type, so it cannot be accepted or checked",
                one_line(&name)
            ),
            help: help.to_owned(),
        });
    }
    Ok(())
}

fn print_accepted(review: &Review<'_>, subjects: &[Subject], path: &Path, format: Format) {
    let names = Vec::from_iter(subjects.iter().map(|subject| review.name(subject)));
    let file = path.display().to_string();
    match format {
        Format::Json => report::json(&json!({"accepted": names, "record": file})),
        _ => report::out(&format!(
            "{}: accepted {}\n",
            one_line(&file),
            listed(&names)
        )),
    }
}

fn listed(names: &[String]) -> String {
    match names.split_at_checked(MOST_NAMES) {
        Some((shown, more)) if !more.is_empty() => {
            format!("{} and {} more", shown.join(", "), more.len())
        }
        _ => names.join(", "),
    }
}
