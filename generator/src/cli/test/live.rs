//! `gen test --live`: the confirmation, the journal's file, the mapping's file and the output.

use super::Arguments;
use crate::cli::arguments::{Format, InputArguments};
use crate::cli::{DONE, WRONG, input, report};
use crate::diagnostic::{Sink, harmless};
use crate::files::Problem;
use crate::live::{
    self, Draft, Environment, Files, Journal, Options, Rebuild, Report, Searches, Selection, Store,
};
use crate::report::Analysis;
use crate::source;
use indicatif::{ProgressBar, ProgressStyle};
use std::cell::RefCell;
use std::collections::BTreeSet;
use std::io::Write as _;
use std::path::{Path, PathBuf};
use std::time::Duration;
use tfsdk_conventions::text::Encoding;

/// The default time limit for one Terraform command, in seconds.
const TIMEOUT: u32 = 120;

#[derive(Debug, clap::Args)]
#[command(next_help_heading = "Live test")]
pub struct LiveArguments {
    /// Test against the real server at this URL; credentials come from the provider's environment variables
    #[arg(
        long = "live",
        id = "live",
        value_name = "URL",
        conflicts_with = "record"
    )]
    pub url: Option<String>,

    /// Add the mapping entries that the server's behaviour calls for
    #[arg(long, requires = "live")]
    pub fix: bool,

    /// Run the commands with the `terraform` or `tofu` on the PATH, or that of TERRAFORM_BINARY
    #[arg(long, requires = "live", conflicts_with_all = ["fix", "cleanup"])]
    terraform: bool,

    /// Create objects without asking
    #[arg(long, short, requires = "live")]
    yes: bool,

    /// Only delete what an earlier run has left in the journal
    #[arg(long, requires = "live", conflicts_with_all = ["fix", "resources"])]
    cleanup: bool,

    /// The record of the objects that may exist; removed when none does
    #[arg(
        long,
        value_name = "FILE",
        requires = "live",
        default_value = "gen-live-journal.json"
    )]
    journal: PathBuf,

    /// Stop and clean up after this many requests
    #[arg(
        long,
        value_name = "COUNT",
        requires = "live",
        default_value_t = 20_000
    )]
    max_requests: u32,

    /// How many resources to test at a time [default: 4 for more than ten resources, else 1]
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

pub fn run(
    arguments: &Arguments,
    url: &str,
    analysis: Analysis,
    complete: bool,
) -> Result<u8, Problem> {
    let (own, input) = (&arguments.live, &arguments.input);
    let progress = Progress::new(input.format);
    let show = |text: &str| progress.show(text);
    let mut environment = Environment {
        journal: store(own.journal.clone()),
        progress: &show,
        rebuild: None,
    };
    let runtime = tokio::runtime::Builder::new_current_thread()
        .enable_all()
        .build();
    let runtime = runtime.map_err(|error| Problem::bug(&error.to_string()))?;
    let mapping = mapping_path(input);
    let analyse = |draft: &Draft| analyse_with(input, &mapping, draft);
    let save = |files: &Files| save_mapping(&mapping, files);
    let result = if own.cleanup {
        let options = options(arguments, url, &analysis, Searches::default())?;
        let journal = read_journal(&own.journal, url)?;
        runtime.block_on(live::clean_up(&options, &analysis, journal, environment))
    } else {
        if own.journal.exists() {
            let sentence = format!(
                "`{}` lists objects of an earlier run",
                own.journal.display()
            );
            return Err(problem(
                sentence,
                "delete them with `--cleanup`; if you have dealt with them yourself, remove the file",
            ));
        }
        let text = match read_mapping(input, &mapping) {
            Err(problem) if own.fix => return Err(problem),
            text => text.ok(),
        };
        environment.rebuild = text.map(|text| Rebuild {
            mapping: text,
            overlay: source::read_text(&mapping.with_file_name(live::OVERLAY)).ok(),
            analyse: &analyse,
            save: own.fix.then_some(&save),
        });
        let (searches, analysis) = match environment.rebuild.as_ref().filter(|_| own.fix) {
            Some(rebuild) => Searches::plan(analysis, rebuild, !arguments.resources.is_empty()),
            None => (Searches::default(), analysis),
        };
        let options = options(arguments, url, &analysis, searches)?;
        let selection = options.select(&analysis, own.fix);
        confirm(arguments, &options, &selection)?;
        runtime.block_on(live::run(&options, analysis, selection, environment))
    };
    progress.bar.finish_and_clear();
    let help = "check the URL, and the provider's environment variables, which `gen model` lists";
    let result = result.map_err(|why| problem(why, help))?;
    publish(arguments, &result)?;
    let code = if result.is_success() { DONE } else { WRONG };
    Ok(report::strictly(
        input,
        complete && result.skipped == 0 && result.unresolved.is_empty(),
        code,
    ))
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

fn confirm(arguments: &Arguments, options: &Options, selection: &Selection) -> Result<(), Problem> {
    if selection.tests.is_empty() || arguments.live.yes && arguments.input.format == Format::Json {
        return Ok(());
    }
    let mut text = format!(
        "This creates, changes and deletes objects at {}, with `{}` in their names:\n",
        options.url, selection.token
    );
    for (name, created) in &selection.tests {
        text += &match &created[..created.len().saturating_sub(1)] {
            [] => format!("  {name}\n"),
            parents => format!("  {name}, with {}\n", parents.join(", ")),
        };
        if let Some(family) = options.searches.family(name) {
            let calls = Vec::from_iter(family.operations().map(|one| one.call()));
            text += &format!("    tries {}\n", calls.join(", "));
        }
    }
    report::err(&harmless(&text));
    if arguments.live.yes {
        return Ok(());
    }
    report::err("Continue? [y/N] ");
    let mut answer = String::new();
    let _ = std::io::stdin().read_line(&mut answer);
    match answer.trim().to_lowercase().as_str() {
        "y" | "yes" => Ok(()),
        _ => Err(problem(
            "the live test was not confirmed, and nothing was sent",
            "answer `y`, or pass `--yes`",
        )),
    }
}

fn publish(arguments: &Arguments, result: &Report) -> Result<(), Problem> {
    let (own, input) = (&arguments.live, &arguments.input);
    match input.format {
        Format::Json => report::json(result),
        _ => report::out(&result.text(input.verbose)),
    }
    let save = |path: &Path, text: &str| {
        write(path, text).map_err(|why| problem(why, "check the folder and its permissions"))
    };
    if let Some(path) = &own.junit {
        save(path, &result.junit())?;
    }
    if let Some((path, (analysis, sink))) = own
        .html
        .as_ref()
        .and_then(|path| Some((path, input::analyse(input)?)))
    {
        let mut coverage = crate::report::Coverage::new(&analysis, &sink);
        coverage.live = serde_json::to_value(result).ok();
        save(path, &crate::render::coverage_page(&coverage)?)?;
    }
    Ok(())
}

fn save_mapping(path: &Path, (text, overlay): &Files) -> Result<(), String> {
    if let Some(overlay) = overlay {
        rewrite(&path.with_file_name(live::OVERLAY), overlay)?;
    }
    rewrite(path, text)
}

/// Replaces a user's file, in the encoding that it has.
fn rewrite(path: &Path, text: &str) -> Result<(), String> {
    let encoding = Encoding::of(&std::fs::read(path).unwrap_or_default());
    write(path, encoding.encode(text))
}

/// Replaces the file in one step, so that a kill leaves the old text or the new one.
fn write(path: &Path, text: impl AsRef<[u8]>) -> Result<(), String> {
    let text = text.as_ref();
    let target = path.canonicalize().unwrap_or_else(|_| path.to_owned());
    let replace = || {
        let existing = std::fs::metadata(&target).ok();
        if existing.as_ref().is_some_and(|one| !one.is_file()) {
            return std::fs::write(&target, text);
        }
        let folder = target
            .parent()
            .filter(|folder| !folder.as_os_str().is_empty());
        let usual = std::os::unix::fs::PermissionsExt::from_mode(0o644);
        let mut builder = tempfile::Builder::new();
        let mut file = builder
            .permissions(existing.map_or(usual, |one| one.permissions()))
            .tempfile_in(folder.unwrap_or(Path::new(".")))?;
        file.write_all(text)?;
        file.as_file().sync_data()?;
        file.persist(&target).map(drop).map_err(|error| error.error)
    };
    replace().map_err(|error| format!("`{}` cannot be written: {error}", path.display()))
}

fn store(path: PathBuf) -> Store {
    Box::new(move |text| match text {
        Some(text) => write(&path, text),
        None if path.is_file() => std::fs::remove_file(&path)
            .map_err(|error| format!("`{}` cannot be removed: {error}", path.display())),
        None => Ok(()),
    })
}

/// A missing journal is an empty one, so that CI can always clean up.
fn read_journal(path: &Path, url: &str) -> Result<Journal, Problem> {
    if !path.exists() {
        return Ok(Journal {
            url: url.to_owned(),
            token: String::new(),
            objects: Vec::new(),
        });
    }
    let text = std::fs::read_to_string(path).map_err(|error| error.to_string());
    let journal = text.and_then(|text| Journal::parse(&text));
    let journal = journal.map_err(|why| {
        problem(
            format!("`{}` is not a journal: {why}", path.display()),
            "name the right file with `--journal`",
        )
    })?;
    match journal.url.trim_end_matches('/') == url.trim_end_matches('/') {
        true => Ok(journal),
        false => Err(problem(
            format!("`{}` belongs to {}", path.display(), journal.url),
            "pass that URL to `--live`",
        )),
    }
}

/// The mapping in use, or the one that `gen` would find beside the document.
fn mapping_path(input: &InputArguments) -> PathBuf {
    let beside = || {
        input.spec.first().map_or("mapping.yaml".into(), |spec| {
            spec.with_file_name("mapping.yaml")
        })
    };
    input::mapping_path(input).unwrap_or_else(beside)
}

fn read_mapping(input: &InputArguments, path: &Path) -> Result<String, Problem> {
    let is_file = |path: &Path| path.is_file() && source::stream_name(path).is_none();
    let is_remote = |path: &Path| input.mapping.is_some() && path.to_string_lossy().contains("://");
    if !input
        .spec
        .iter()
        .chain(&input.overlay)
        .chain(&input.mapping)
        .all(|path| is_file(path) || is_remote(path))
    {
        return Err(problem(
            "`--fix` reads its inputs several times, and one is not a file",
            "save it to a file first",
        ));
    }
    match path.exists() {
        true => source::read_text(path)
            .map_err(|fault| problem(fault.message, &fault.help.unwrap_or_default())),
        false => Ok(String::new()),
    }
}

/// The input with `text` as its mapping; `None` if that has errors.
fn analyse_with(input: &InputArguments, path: &Path, draft: &Draft) -> Option<Analysis> {
    let (sources, mut inputs) = input::open(input, input::mapping_path(input), &mut Vec::new())?;
    if !draft.mapping.trim().is_empty() {
        inputs.mapping = Some(sources.add(path, draft.mapping.to_owned()).ok()?);
    }
    if let Some(overlay) = draft.overlay {
        let file = sources.add(&path.with_file_name(live::OVERLAY), overlay.to_owned());
        inputs.overlays.insert(0, file.ok()?);
    }
    match draft.change {
        Some((before, type_name)) => gen_lower::analyse_again(sources, &inputs, before, type_name),
        None => gen_lower::analyse_draft(sources, &inputs, &mut Sink::default())
            .1
            .ok(),
    }
}

/// The current step on a terminal; elsewhere a line for each resource.
struct Progress {
    bar: ProgressBar,
    format: Format,
    begun: RefCell<BTreeSet<String>>,
}

impl Progress {
    fn new(format: Format) -> Self {
        let style = ProgressStyle::with_template("{spinner} ({elapsed}) {wide_msg}");
        let bar = ProgressBar::new_spinner()
            .with_style(style.unwrap_or_else(|_| ProgressStyle::default_spinner()));
        Self {
            bar,
            format,
            begun: RefCell::default(),
        }
    }

    fn show(&self, text: &str) {
        let (type_name, _) = text.split_once(": ").unwrap_or((text, ""));
        let is_new = self.begun.borrow_mut().insert(type_name.to_owned());
        if !self.bar.is_hidden() {
            if is_new {
                self.bar.enable_steady_tick(Duration::from_millis(100));
            }
            self.bar.set_message(harmless(text));
        } else if self.format == Format::Text && is_new {
            report::err(&format!("testing {type_name}\n"));
        }
    }
}
