//! Turns a command's input options into a model: opens the files, runs the pipeline, and prints its diagnostics.

use super::arguments::InputArguments;
use super::beside::OldProvider;
use super::overview::{Mention, Warnings, flaws};
use super::progress::Progress;
use super::project;
use super::report;
use crate::diagnostic::{Code, Diagnostic, Sink, Stopped};
use crate::evolve::Lock;
use crate::files::Problem;
use crate::lower::NameOrigin;
use crate::model::Provider;
use crate::report::Analysis;
use crate::source::{Limits, Remote, STDIN, Sources, stream_name};
use crate::{Inputs, mapping, naming, view};
use gen_lower::Focus;
use std::path::{Path, PathBuf};

/// The model that the input gives.
pub struct Understood {
    pub model: Provider,
    /// Whether nothing is left out and nothing was warned of.
    pub complete: bool,
    /// What the provider's name was derived from, if the user did not give one.
    pub named: Option<Named>,
    pub old: Option<OldProvider>,
    /// Those that are not printed yet.
    pub warnings: Warnings,
}

/// Sees the API with the mapping, the lowered model and its diagnostics.
type Review<'a> = &'a mut dyn FnMut(&crate::openapi::Api, &mapping::Mapping, (&Provider, &Sink));

/// What a provider is named after.
pub struct Named {
    /// As in "the title `Acme API`".
    pub origin: String,
    /// Whether the document names no product, so that the user should choose a name.
    pub is_fallback: bool,
}

/// `None` if the user or the lock has named the provider.
pub fn named(model: &Provider, inputs: &Inputs, sources: &Sources) -> Option<Named> {
    let is_named_in_mapping = inputs.mapping.is_some_and(|number| {
        let file = sources.file(number);
        let provider = file.tree.get("provider");
        provider.and_then(|entry| entry.get("name")).is_some()
    });
    if is_named_in_mapping || inputs.name.is_some() || inputs.lock.previous().is_some() {
        return None;
    }
    let short = |text: &str| view::plain(text).chars().take(60).collect::<String>();
    let origin = NameOrigin::of(model, &inputs.fallback_name);
    Some(Named {
        origin: match origin {
            NameOrigin::File => format!("the file's name `{}`", short(&inputs.fallback_name)),
            NameOrigin::Host => "the vendor's host".to_owned(),
            _ => format!("the title `{}`", short(&model.title)),
        },
        is_fallback: origin.is_fallback(),
    })
}

/// Builds the model, keeping the decisions of the command's lock. Adds the paths that it tried to `read`, for `--watch`. `None`
/// after errors, which it has printed.
pub fn understand(input: &InputArguments, read: &mut Vec<PathBuf>) -> Option<Understood> {
    let mut understood = run(
        input,
        &project::lock(input),
        read,
        |_, _| {},
        &mut |_, _, _| {},
    )?;
    understood.warnings.print();
    project::mention_other_provider(input, &understood.model);
    Some(understood)
}

/// Like [`understand`], and shows the API and the model to `review`.
pub fn understand_comparing(
    input: &InputArguments,
    lock: &Lock,
    review: Review<'_>,
) -> Option<Understood> {
    let mut understood = run(input, lock, &mut Vec::new(), |_, _| {}, review)?;
    understood.warnings.print();
    Some(understood)
}

/// Like [`understand`], and also checks a new provider's name. `inspect` sees the parsed API and mapping, and `review`
/// the model too. The caller prints the warnings.
pub fn understand_reviewed(
    input: &InputArguments,
    lock: &Lock,
    read: &mut Vec<PathBuf>,
    inspect: impl FnOnce(&crate::openapi::Api, &mapping::Mapping),
    review: Review<'_>,
) -> Option<Understood> {
    let understood = run(input, lock, read, inspect, review)?;
    let exists = lock
        .previous()
        .is_some_and(|previous| previous.name == understood.model.name);
    if let (false, Err(problem)) = (exists, check_new_name(input)) {
        report::problem(&problem, input.format);
        return None;
    }
    Some(understood)
}

/// Refuses a `--name` that Terraform would reject.
pub fn check_new_name(input: &InputArguments) -> Result<(), Problem> {
    match &input.name {
        Some(name) if !naming::is_provider_name(name) => Err(Problem {
            sentence: format!("`{name}` cannot be the name of a new provider"),
            help: "replace each underscore with a hyphen, or remove it".to_owned(),
        }),
        _ => Ok(()),
    }
}

/// The diagnostic for an underscore in `name`. It is only a note, so that existing providers pass `--strict`.
fn underscore_note(name: &str) -> Option<Diagnostic> {
    let (local, _) = name.split_once('_')?;
    let message = format!("Terraform does not allow underscores in a provider's name: `{name}`");
    Some(Diagnostic::note(Code::Unnamed, message).help(format!(
        "rename it to `{}`. If it is released already, keep the name: set \
                 `provider.registry` to an address without underscores, and have users call \
                 it `{local}` in `required_providers`",
        name.replace('_', "-")
    )))
}

fn run(
    input: &InputArguments,
    lock: &Lock,
    read: &mut Vec<PathBuf>,
    inspect: impl FnOnce(&crate::openapi::Api, &mapping::Mapping),
    review: Review<'_>,
) -> Option<Understood> {
    let (sources, mut inputs) = open(input, project::mapping(input), read)?;
    inputs.lock = lock.clone().updating(&input.update);
    let old = old_provider(input, &sources, &mut inputs).ok()?;
    let (types, mut sink) = (old.as_ref().map(OldProvider::types), Sink::default());
    let progress = Progress::start("inferring resources");
    let (mut findings, mut ignored) = (Vec::new(), Vec::new());
    let (sources, mut model) = gen_lower::understand_reviewed(
        sources,
        &inputs,
        types.as_ref(),
        &mut sink,
        inspect,
        |api, mapping, (model, warned)| {
            if input.strict {
                findings = gen_review::findings::warnings(api, mapping, model, warned);
            }
            ignored = flaws::ignored(api, mapping, model, warned.diagnostics());
            review(api, mapping, (model, warned));
        },
    );
    drop(progress);
    for warning in findings {
        sink.push(warning);
    }
    if let (Some(old), Ok(model)) = (&old, &mut model) {
        old.add_to(model, &sources, &mut sink);
    }
    if let Some(note) = model
        .as_ref()
        .ok()
        .and_then(|model| underscore_note(&model.name))
    {
        sink.push(note);
    }
    read.extend(sources.paths());
    report::hosts(&sources, input);
    project::announce_lock(input);
    let (Ok(model), false) = (model, sink.has_errors()) else {
        report::diagnostics(&sink, &sources, input);
        return None;
    };
    // `gen init` or the run that wrote the lock has printed the document's flaws, and `gen coverage` repeats them.
    let are_flaws_known = match lock.previous() {
        Some(locked) => Warnings::has_same_parts(locked, &model),
        None => project::is_initialised(input),
    };
    let mention = |warning: &Diagnostic| {
        let is_known = are_flaws_known && flaws::is_flaw(warning, inputs.mapping);
        let is_seen = match lock.previous() {
            Some(locked) => Warnings::is_seen(warning, locked, &model),
            None => are_flaws_known && Warnings::is_in_overview(warning),
        };
        if is_known || ignored.contains(warning) {
            Mention::None
        } else if is_seen {
            Mention::OneLine
        } else {
            Mention::Whole
        }
    };
    Some(Understood {
        warnings: Warnings::hold(&sink, &sources, input, &mention),
        named: named(&model, &inputs, &sources),
        complete: report::is_complete(&sink, &model),
        model,
        old,
    })
}

fn old_provider(
    input: &InputArguments,
    sources: &Sources,
    inputs: &mut Inputs,
) -> Result<Option<OldProvider>, Stopped> {
    OldProvider::open(input, sources, inputs).map_err(|error| {
        let mut sink = Sink::default();
        sink.push(*error);
        report::diagnostics(&sink, sources, input);
        Stopped
    })
}

/// Like [`analyse`], and also runs the old provider of `--beside`. The model still has that provider's types.
pub fn analyse_beside(input: &InputArguments) -> Option<(Analysis, Sink, Option<OldProvider>)> {
    let (sources, mut inputs) = open(input, project::mapping(input), &mut Vec::new())?;
    let old = old_provider(input, &sources, &mut inputs).ok()?;
    let (analysis, sink) = attempt(input, sources, &inputs, crate::analyse).report(input)?;
    Some((analysis, sink, old))
}

/// Runs the pipeline for a report. Warnings and notes would bury that, so they are printed only on request.
pub fn analyse(input: &InputArguments) -> Option<(Analysis, Sink)> {
    analyse_by(input, crate::analyse)
}

type Analysed = (Sources, Result<Analysis, Stopped>);

/// Like [`analyse`], for a command about the named types, or else about all.
pub fn analyse_about(input: &InputArguments, names: &[String]) -> Option<(Analysis, Sink)> {
    analyse_focused(
        input,
        Focus {
            near: None,
            ..focus_on(names)
        },
    )
}

/// Like [`analyse_about`], for a command that needs no other types. Its model may be [`Analysis::partial`].
pub fn analyse_only(input: &InputArguments, names: &[String]) -> Option<(Analysis, Sink)> {
    match input.verbose {
        // It prints the diagnostics of all types.
        true => analyse_about(input, names),
        false => analyse_focused(input, focus_on(names)),
    }
}

pub fn focus_on(names: &[String]) -> Focus<'_> {
    Focus {
        names,
        near: Some(gen_review::near_operations),
        earlier: None,
    }
}

fn analyse_focused(input: &InputArguments, focus: Focus<'_>) -> Option<(Analysis, Sink)> {
    let focus = (!focus.names.is_empty() && !input.strict).then_some(focus);
    analyse_by(input, |sources, inputs, sink| {
        gen_lower::analyse_about(sources, inputs, focus, sink)
    })
}

pub fn analyse_by(
    input: &InputArguments,
    analyse: impl FnOnce(Sources, &Inputs, &mut Sink) -> Analysed,
) -> Option<(Analysis, Sink)> {
    let (sources, inputs) = open(input, project::mapping(input), &mut Vec::new())?;
    attempt(input, sources, &inputs, analyse).report_with_lock_notes(input)
}

/// A run of the pipeline whose diagnostics are not printed yet.
struct Outcome {
    sources: Sources,
    sink: Sink,
    analysis: Result<Analysis, Stopped>,
}

impl Outcome {
    fn report(self, input: &InputArguments) -> Option<(Analysis, Sink)> {
        report::hosts(&self.sources, input);
        project::announce_lock(input);
        if self.analysis.is_err() || input.verbose || input.strict {
            report::diagnostics(&self.sink, &self.sources, input);
        }
        Some((self.analysis.ok()?, self.sink))
    }

    fn report_with_lock_notes(self, input: &InputArguments) -> Option<(Analysis, Sink)> {
        let (analysis, sink) = self.report(input)?;
        project::mention_other_provider(input, &analysis.model);
        Some((analysis, sink))
    }
}

fn attempt(
    input: &InputArguments,
    sources: Sources,
    inputs: &Inputs,
    analyse: impl FnOnce(Sources, &Inputs, &mut Sink) -> Analysed,
) -> Outcome {
    let mut sink = Sink::default();
    let progress = Progress::start("inferring resources");
    let (sources, analysis) = analyse(sources, inputs, &mut sink);
    if input.strict
        && let Ok(Analysis {
            api,
            mapping,
            model,
            ..
        }) = &analysis
    {
        for warning in gen_review::findings::warnings(api, mapping, model, &sink) {
            sink.push(warning);
        }
    }
    drop(progress);
    Outcome {
        sources,
        sink,
        analysis,
    }
}

/// Parses the files that the arguments name, or prints why it cannot.
pub fn open(
    input: &InputArguments,
    mapping_path: Option<PathBuf>,
    read: &mut Vec<PathBuf>,
) -> Option<(Sources, Inputs)> {
    let paths = input.spec.iter().chain(&input.overlay).chain(&mapping_path);
    if paths
        .filter_map(|path| stream_name(path))
        .filter(|name| name == Path::new(STDIN))
        .count()
        > 1
    {
        let problem = Problem {
            sentence: "standard input is named more than once".to_owned(),
            help: "pass the other inputs as files, or as `<(command)`".to_owned(),
        };
        report::problem(&problem, input.format);
        return None;
    }
    let mut sources = Sources::default().with_reference_root(input.ref_root.clone());
    if input.allow_remote {
        match Remote::new(Limits::default()) {
            Ok(remote) => sources = sources.with_remote(remote),
            Err(error) => {
                report::err(&format!("error: cannot fetch remote documents: {error}\n"));
                return None;
            }
        }
    }
    let mut sink = Sink::default();
    let progress = Progress::start("reading the document");
    let mut open = |path: &Path, if_empty: Option<&str>| match (sources.read(path), if_empty) {
        (Ok(number), _) => Some(number),
        (Err(diagnostic), Some(help)) if Sources::is_about_nothing(&diagnostic) => {
            sink.push(diagnostic.help(help));
            None
        }
        (Err(diagnostic), _) => {
            sink.push(*diagnostic);
            None
        }
    };
    let mut documents: Vec<_> = input.spec.iter().map(|path| open(path, None)).collect();
    let overlays: Vec<_> = (input.overlay.iter())
        .map(|path| open(path, Some(mapping::EMPTY_OVERLAY)))
        .collect();
    let mapping = (mapping_path.as_deref()).map(|path| open(path, Some(mapping::NOTHING)));
    if let (true, Some(Some(number))) = (documents.is_empty(), mapping) {
        documents.push(mapping::first_spec(&sources, number, &mut sink));
    }
    drop(progress);
    read.extend(sources.paths());
    let opened = documents.into_iter().collect::<Option<Vec<usize>>>();
    let overlays = overlays.into_iter().collect::<Option<Vec<usize>>>();
    let (Some(documents), Some(overlays), None | Some(Some(_))) = (opened, overlays, mapping)
    else {
        report::hosts(&sources, input);
        report::diagnostics(&sink, &sources, input);
        return None;
    };
    let (document, more_documents) = documents.split_first()?;
    let inputs = Inputs {
        document: *document,
        more_documents: more_documents.to_vec(),
        overlays,
        mapping: mapping.flatten(),
        fallback_name: fallback_name(&sources.file(*document).path),
        name: input.name.clone(),
        lock: project::lock_without_state(input),
    };
    Some((sources, inputs))
}

/// A name for the provider: the document's file name, or its folder's if that is generic, such as `openapi.yaml`.
fn fallback_name(document: &Path) -> String {
    let name = |part: Option<&std::ffi::OsStr>| {
        part.and_then(std::ffi::OsStr::to_str)
            .unwrap_or_default()
            .to_owned()
    };
    let stem = name(document.file_stem());
    // `<stdin>` and `<pipe 63>` do not describe the API.
    if stem.starts_with('<') {
        return String::new();
    }
    if !["openapi", "swagger", "api", "spec", "schema"].contains(&stem.as_str()) {
        return stem;
    }
    let folder = name(document.parent().and_then(Path::file_name));
    if folder.is_empty() { stem } else { folder }
}
