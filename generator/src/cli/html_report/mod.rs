//! `gen report`: writes the status of a provider and all its sheets as one HTML page, for the person who approves a release.
//!
//! It only lays out what `status` and the review have computed. Every text of a view is an [`Html`].
//!
//! | Question | Modules |
//! | --- | --- |
//! | What is known of each type? | `subject` |
//! | What holds back a release, and what else deserves a look? | `concerns` |
//! | How are the first page and its table laid out? | `summary` |
//! | What does a type's page show? | `sheet`, with `cards` for its open work and `tables` for its sheet |
//! | How are the pictures drawn? | `references` with `layout`, and `coverage` |

mod cards;
mod concerns;
mod coverage;
mod layout;
mod references;
mod sheet;
mod subject;
mod summary;
mod tables;

use super::arguments::{Format, InputArguments};
use super::status::{IfUnreadable, Status};
use super::{DONE, WRONG, failures_file, input, project, report, review, whole_file};
use crate::files::Problem;
use crate::render::report::{Html, Printer, SCRIPT, STYLE, View};
use crate::report::{Analysis, Coverage, one_line};
use base64::Engine as _;
use base64::engine::general_purpose::STANDARD;
use gen_review::findings::Findings;
use ring::digest::{SHA256, digest};
use serde::Serialize;
use serde_json::json;
use std::io::Read as _;
use std::path::{Path, PathBuf};

const FILE: &str = "report.html";
const MARKER: &str = "Written by `gen report`, which replaces this file while it has this line.";

const EXAMPLES: &str = "\
Examples:
  gen report                           # then open report.html
  gen report --out public/index.html
  gen report --strict                  # exit 1 while the provider is not ready for a release";

#[derive(Debug, clap::Args)]
#[command(
    after_help = EXAMPLES,
    mut_arg("strict", |strict| strict.help("Exit with 1 if the provider is not ready for a release, after writing the page"))
)]
pub struct Arguments {
    /// The file to write [default: report.html in the project's folder]
    #[arg(long, value_name = "FILE")]
    out: Option<PathBuf>,

    #[command(flatten)]
    pub(super) input: InputArguments,
}

pub struct Page {
    pub html: String,
    is_ready: bool,
}

/// The colour of a finding. The worst comes last.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize)]
#[serde(rename_all = "snake_case")]
enum Tone {
    Plain,
    Good,
    Warn,
    Bad,
}

#[derive(Serialize)]
struct PageView {
    marker: &'static str,
    provider: Html,
    release: Html,
    style: &'static str,
    script: &'static str,
    style_digest: String,
    script_digest: String,
    summary: Html,
    references: Html,
    coverage: Html,
    sheets: Vec<Html>,
}

impl View for PageView {
    const TEMPLATE: &'static str = "page";
}

pub fn run(arguments: &Arguments) -> u8 {
    let input = &arguments.input;
    let path = match &arguments.out {
        Some(path) => path.clone(),
        None => project::root(input).join(FILE),
    };
    if let Err(problem) = ensure_replaceable(&path) {
        return report::problem(&problem, input.format);
    }
    let Some((analysis, sink)) = input::analyse(input) else {
        return WRONG;
    };
    report::mapping_warnings(&sink, &analysis.api.sources, input);
    match write(input, &analysis, &path) {
        Ok(()) => DONE,
        Err(problem) => report::problem(&problem, input.format),
    }
}

fn write(input: &InputArguments, analysis: &Analysis, path: &Path) -> Result<(), Problem> {
    let page = page(input, analysis, &Findings::new(analysis))?;
    whole_file::create_folder(path)
        .and_then(|()| whole_file::write(path, &page.html))
        .map_err(whole_file::with_help("choose another file with `--out`"))?;
    let file = one_line(&path.display().to_string());
    if input.format == Format::Json {
        report::json(&json!({"report": file, "ready": page.is_ready}));
    } else {
        let verdict = summary::verdict(page.is_ready).to_lowercase();
        report::out(&format!("{file}: written; {verdict}\n"));
    }
    if input.strict && !page.is_ready {
        return Err(Problem {
            sentence: "with `--strict`, the provider must be ready for a release".to_owned(),
            help: format!("`{file}` begins with the reasons"),
        });
    }
    Ok(())
}

fn ensure_replaceable(path: &Path) -> Result<(), Problem> {
    if path.symlink_metadata().is_err() || has_marker(path) {
        return Ok(());
    }
    Err(Problem {
        sentence: format!(
            "`{}` exists, and `gen report` did not write it",
            path.display()
        ),
        help: "remove it, or choose another file with `--out`".to_owned(),
    })
}

/// An empty file, such as that of `mktemp`, has nothing to lose either.
fn has_marker(path: &Path) -> bool {
    if !path.is_file() {
        return false;
    }
    let mut start = Vec::new();
    let read = std::fs::File::open(path).and_then(|file| file.take(200).read_to_end(&mut start));
    read.is_ok_and(|length| length == 0 || String::from_utf8_lossy(&start).contains(MARKER))
}

pub fn page(
    input: &InputArguments,
    analysis: &Analysis,
    findings: &Findings,
) -> Result<Page, Problem> {
    let status = Status::of_analysis(input, analysis, findings, IfUnreadable::Fail)?;
    let is_ready = status.is_ready();
    let release = match &status.last_release {
        Some(version) => format!("Last release: {version}"),
        None => "Not released yet".to_owned(),
    };
    let failures = failures_file::read(&project::live_record(input, Path::new("")))?;
    let sheets = review::sheets(input, analysis, findings);
    let subjects = subject::all(analysis, status, &sheets, &failures);
    let options = command_options(input);
    let printer = Printer::new()?;
    let sheets = subjects
        .iter()
        .map(|subject| printer.print(&sheet::view(subject, &options)));
    let view = PageView {
        marker: MARKER,
        provider: Html::text(&analysis.model.name),
        release: Html::text(&release),
        style: STYLE,
        script: SCRIPT,
        style_digest: STANDARD.encode(digest(&SHA256, STYLE.as_bytes())),
        script_digest: STANDARD.encode(digest(&SHA256, SCRIPT.as_bytes())),
        summary: printer.print(&summary::view(&subjects, is_ready))?,
        references: printer.print(&references::view(&analysis.model, &subjects))?,
        coverage: printer.print(&coverage::view(&Coverage::new(analysis), &subjects))?,
        sheets: sheets.collect::<Result<_, _>>()?,
    };
    Ok(Page {
        html: printer.print(&view)?.into_string(),
        is_ready,
    })
}

/// What a command of the page needs to find the same provider, each option after a space.
fn command_options(input: &InputArguments) -> String {
    let is_project_enough = project::further_options(input).is_some_and(|all| all.is_empty());
    let mut options = if is_project_enough {
        Vec::new()
    } else {
        input.spelled()
    };
    options.extend(input.name.iter().map(|name| format!("--name {name}")));
    options.iter().map(|option| format!(" {option}")).collect()
}
