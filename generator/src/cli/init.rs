//! `gen init`: writes a first mapping for a document, from inference or from another tool's configuration. It runs the
//! pipeline on the draft after each part, and comments out entries that cause errors.

use super::arguments::{Format, InputArguments};
use super::overview::{self, Mention, Overview, Warnings};
use super::progress::Progress;
use super::{DONE, WRONG, input, project, report, whole_file};
use crate::diagnostic::{Code, Diagnostic, Severity, Sink, harmless};
use crate::draft::{self, Draft, OVERLAY_FILE, Origin, SCHEMA_FILE, Stainless};
use crate::files::Problem;
use crate::provider_schema::{self, ProviderSchema};
use crate::report::{Analysis, one_line};
use crate::source::{SourceFile, Sources, stream_name};
use crate::{Inputs, naming};
use gen_review::findings::{Findings, of_provider};
use std::path::{Path, PathBuf};
use std::rc::Rc;

const EXAMPLES: &str = "\
Examples:
  gen init --spec openapi.yaml
  gen init --spec openapi.yaml --verbose   # with possible data sources, actions and `ignore`, commented out
  gen init --spec openapi.yaml --name acme --mapping acme/mapping.yaml
  gen init --spec openapi.yaml --from schema.json
  gen init --spec openapi.yaml --beside ./terraform-provider-acme_v2.7.0
  gen init --spec openapi.yaml --from generator_config.yml
  gen init --spec openapi.yaml --from stainless
  gen init --spec openapi.yaml --from speakeasy --print";

#[derive(Debug, clap::Args)]
#[command(
    after_help = EXAMPLES,
    mut_arg("mapping", |mapping| mapping.help("Where to write the draft [default: mapping.yaml beside the document]")),
    mut_arg("no_lock", |flag| flag.hide(true)),
    mut_arg("strict", |strict| strict.help("Exit with 1 when anything cannot be carried over")),
)]
pub struct Arguments {
    #[command(flatten)]
    pub(super) input: InputArguments,

    /// Convert the output of `terraform providers schema -json`, HashiCorp's generator_config.yml, a stainless.yml (`stainless` finds it), or the document's `speakeasy` or `dikhan` annotations
    #[arg(
        long,
        value_name = "FILE|speakeasy|stainless|dikhan",
        conflicts_with = "beside"
    )]
    from: Option<PathBuf>,

    /// Write nothing; print the draft
    #[arg(long)]
    print: bool,

    /// Replace an existing mapping
    #[arg(long, conflicts_with = "print")]
    force: bool,
}

pub fn run(arguments: &Arguments) -> u8 {
    init(arguments).unwrap_or_else(|problem| report::problem(&problem, arguments.input.format))
}

/// Drafts the mapping in stages (provider, resources, attributes, advice), then saves or prints it.
fn init(arguments: &Arguments) -> Result<u8, Problem> {
    let input = &arguments.input;
    input::check_new_name(input)?;
    if input.mapping.as_deref().and_then(stream_name).is_some() && !arguments.print {
        return Err(Problem {
            sentence: "`--mapping` must name the file to write".to_owned(),
            help: "`--print` writes the draft to standard output".to_owned(),
        });
    }
    let Some((sources, inputs)) = input::open(input, None, &mut Vec::new()) else {
        return Ok(WRONG);
    };
    let path = project::mapping_place(input);
    check_absent(arguments, &path)?;
    let config;
    let (mut predecessor, mut stainless) = (None, None);
    let fail = |diagnostic: Box<Diagnostic>| {
        let mut sink = Sink::default();
        sink.push(*diagnostic);
        report::diagnostics(&sink, &sources, input);
        Ok(WRONG)
    };
    let found = match arguments.from.as_deref() {
        Some(word) if word == "stainless" => Some(find_stainless(input)?),
        _ => None,
    };
    let origin = match found.as_deref().or(arguments.from.as_deref()) {
        None => Origin::Inference,
        Some(word) if word == "speakeasy" => Origin::Speakeasy,
        Some(word) if word == "dikhan" => Origin::Dikhan,
        Some(file) => match open(file, &sources, &inputs) {
            Ok((_, _, Some(schema))) => {
                predecessor = Some(schema);
                Origin::Inference
            }
            Ok((number, file, None)) if found.is_some() || Stainless::recognises(&file.tree) => {
                config = file;
                match Stainless::read(&config.tree, number) {
                    Ok(read) => stainless = Some(read),
                    Err(diagnostic) => return fail(diagnostic),
                }
                Origin::Inference
            }
            Ok((_, file, None)) => {
                config = file;
                check_generator_config(&config)?;
                Origin::HashiCorp(&config.tree)
            }
            Err(diagnostic) => return fail(diagnostic),
        },
    };
    if let Some(executable) = &input.beside {
        match super::beside::schema(executable) {
            Ok(schema) => predecessor = Some(schema),
            Err(diagnostic) => return fail(diagnostic),
        }
    }
    let trial = Trial {
        input,
        sources: &sources,
        inputs: &inputs,
        path: &path,
    };
    let mut draft = match (&predecessor, &stainless) {
        (Some(old), _) => Draft::succeeding(old),
        (_, Some(config)) => config.start(&sources.file(inputs.document).tree),
        _ => Draft::start(origin),
    };
    let overlay_path = path.with_file_name(OVERLAY_FILE);
    if let Some(overlay) = &draft.overlay {
        check_absent(arguments, &overlay_path)?;
        let added = sources.add_unwritten(&overlay_path, overlay.clone());
        added.map_err(|error| Problem::bug(&error.message))?;
    }
    let Some((analysis, _)) = trial.analyse_until_valid(&mut draft)? else {
        return Ok(WRONG);
    };
    let mut stainless_steps = None;
    match (&predecessor, &stainless) {
        (Some(old), _) => draft.add_predecessor(old, &analysis),
        (_, Some(config)) => match config.add_resources(&mut draft, &analysis) {
            Ok(steps) => stainless_steps = Some((config, steps)),
            Err(diagnostic) => return fail(diagnostic),
        },
        _ => draft.add_resources(origin, &analysis),
    }
    drop(analysis);
    if let Some((config, steps)) = stainless_steps {
        let Some((analysis, _)) = trial.analyse_until_valid(&mut draft)? else {
            // These notes explain why nothing is left to generate.
            let notes = draft.not_carried.iter();
            for note in notes.filter(|_| input.format != Format::Json) {
                report::err(&format!("note: not carried over: {}\n", one_line(note)));
            }
            return Ok(WRONG);
        };
        config.add_attributes(&mut draft, &steps, &analysis);
    }
    let Some((analysis, sink)) = trial.analyse_until_valid(&mut draft)? else {
        return Ok(WRONG);
    };
    let findings = Findings::detailing(&analysis, &|_| input.format == Format::Json);
    if input.verbose {
        draft.add_advice(&analysis);
    }
    match (&predecessor, &input.beside) {
        (Some(old), Some(executable)) => {
            let folder = path.parent().unwrap_or(Path::new(""));
            draft.keep_predecessor(old, &super::beside::relative_file(folder, executable));
        }
        (Some(old), None) => draft.add_remaining_changes(old, &analysis.model),
        (None, _) => {}
    }
    let mut next_options = Vec::new();
    if !arguments.print {
        save(arguments, &draft, &path)?;
        next_options = project::remember(input, &path);
    }
    // The overview shows which resources have no delete.
    let mut warnings = Sink::default();
    let is_shown =
        |one: &&Diagnostic| one.severity == Severity::Warning && one.code != Code::NoDelete;
    for warning in sink.diagnostics().iter().filter(is_shown) {
        warnings.push(warning.clone());
    }
    let mut warnings = Warnings::hold(&warnings, &analysis.api.sources, input, &|_| Mention::Whole);
    // Another tool's configuration may name the provider.
    let named = match arguments.from {
        Some(_) => None,
        None => input::named(&analysis.model, &inputs, &sources),
    };
    let next = print_result(
        arguments,
        &draft,
        &analysis,
        &findings,
        &path,
        &next_options,
        named.as_ref(),
    );
    warnings.print_below();
    overview::print_next(next);
    Ok(report::enforce_strict(
        input,
        draft.not_carried.is_empty(),
        DONE,
    ))
}

const FROM_HELP: &str = "`--from` takes the path of a generator_config.yml, of a stainless.yml or of the \
                    output of `terraform providers schema -json`, `speakeasy`, `stainless` or `dikhan`";

/// Looks for a Stainless configuration beside the document, and then in the current folder.
fn find_stainless(input: &InputArguments) -> Result<PathBuf, Problem> {
    let beside = input.spec.first().filter(|document| document.is_file());
    let folders = beside.and_then(|document| document.parent()).into_iter();
    let stems = ["stainless", "openapi.stainless", ".stainless/stainless"];
    let names = stems.map(|stem| [format!("{stem}.yml"), format!("{stem}.yaml")]);
    let names = names.concat();
    let mut paths = folders
        .chain([Path::new("")])
        .flat_map(|folder| names.iter().map(|name| folder.join(name)));
    paths.find(|path| path.is_file()).ok_or_else(|| Problem {
        sentence: "there is no `stainless.yml`, `openapi.stainless.yml` or \
            `.stainless/stainless.yml` beside the document or in the current folder"
            .to_owned(),
        help: "pass its path: `--from path/to/stainless.yml`".to_owned(),
    })
}

/// Reads the file of `--from`. Returns its number in `sources`, the file, and the provider that it describes if it is a
/// schema. Of several providers, `--name` or else the document's title selects one.
fn open(
    path: &Path,
    sources: &Sources,
    inputs: &Inputs,
) -> Result<(usize, Rc<SourceFile>, Option<ProviderSchema>), Box<Diagnostic>> {
    let number = sources.read(path).map_err(|error| error.help(FROM_HELP))?;
    let (file, document) = (sources.file(number), sources.file(inputs.document));
    let title = document
        .tree
        .get("info")
        .and_then(|info| info.get("title")?.as_str());
    let is_wanted = |name: &str| match &inputs.name {
        Some(wanted) => wanted == name,
        None => naming::fold(title.unwrap_or_default()).contains(&naming::fold(name)),
    };
    let is_schema = provider_schema::is_schema_file(&file.tree);
    let schema = is_schema.then(|| provider_schema::read(&file.tree, number, is_wanted));
    Ok((number, file.clone(), schema.transpose()?))
}

fn check_generator_config(file: &SourceFile) -> Result<(), Problem> {
    match file.tree.get("resources").or(file.tree.get("data_sources")) {
        Some(_) => Ok(()),
        None => Err(Problem {
            sentence: format!(
                "`{}` has neither `resources` nor `data_sources`",
                file.path.display()
            ),
            help: FROM_HELP.to_owned(),
        }),
    }
}

/// Runs the pipeline on a draft that is not written yet.
struct Trial<'a> {
    input: &'a InputArguments,
    sources: &'a Sources,
    inputs: &'a Inputs,
    path: &'a Path,
}

impl Trial<'_> {
    /// Analyses the draft, and comments out its faulty entries until none is left. Prints any other errors.
    fn analyse_until_valid(&self, draft: &mut Draft) -> Result<Option<(Analysis, Sink)>, Problem> {
        let progress = Progress::start("inferring resources");
        loop {
            let (sources, mut sink) = (self.sources.clone(), Sink::default());
            let file = sources
                .add(self.path, draft.text())
                .map_err(|error| Problem::bug(&error.message))?;
            let inputs = Inputs {
                mapping: Some(file),
                ..self.inputs.clone()
            };
            match crate::analyse(sources, &inputs, &mut sink) {
                (_, Ok(analysis)) => return Ok(Some((analysis, sink))),
                _ if draft.withdraw_errors(file, &sink) => {}
                (sources, Err(_)) => {
                    drop(progress);
                    report::diagnostics(&sink, &sources, self.input);
                    return Ok(None);
                }
            }
        }
    }
}

fn check_absent(arguments: &Arguments, path: &Path) -> Result<(), Problem> {
    if arguments.print || arguments.force || path.symlink_metadata().is_err() {
        return Ok(());
    }
    let mut help =
        "pass `--force` to replace the file, or `--print` to see a new draft without writing it"
            .to_owned();
    if let Some(advice) = project::advice_for_existing(path) {
        help += &format!("; to keep it and run commands without `--spec`, {advice}");
    }
    Err(Problem {
        sentence: format!("`{}` exists already", path.display()),
        help,
    })
}

/// The mapping comes last, so that a run that is killed leaves none that blocks the next.
fn save(arguments: &Arguments, draft: &Draft, path: &Path) -> Result<(), Problem> {
    let failed = whole_file::with_help("`--mapping FILE` writes the draft elsewhere");
    whole_file::create_folder(path).map_err(failed)?;
    let _turn = whole_file::take_turn(path);
    check_absent(arguments, path)?;
    let (schema, mapping) = (super::print::schema_text(), draft.text());
    let [schema_path, overlay_path] =
        [SCHEMA_FILE, OVERLAY_FILE].map(|name| path.with_file_name(name));
    let mut files = vec![(&*schema_path, schema.as_bytes())];
    files.extend(
        draft
            .overlay
            .iter()
            .map(|text| (&*overlay_path, text.as_bytes())),
    );
    files.push((path, mapping.as_bytes()));
    whole_file::write_all(&files).map_err(failed)
}

/// Returns the next command.
fn print_result(
    arguments: &Arguments,
    draft: &Draft,
    analysis: &Analysis,
    findings: &Findings,
    path: &Path,
    next_options: &[String],
    named: Option<&input::Named>,
) -> Option<String> {
    let (input, model) = (&arguments.input, &analysis.model);
    if input.format == Format::Json {
        report::json(&serde_json::json!({
            "file": (!arguments.print).then(|| path.display().to_string()),
            "mapping": draft.text(),
            "overlay": draft.overlay,
            "resources": model.resources.keys().collect::<Vec<_>>(),
            "findings": findings.audited(),
            "questions": findings.entries(),
            "not_carried_over": draft.not_carried,
        }));
        return None;
    }
    if let (None, Some(tool)) = (&arguments.from, draft::detect(analysis)) {
        report::err(&format!(
            "note: the document has annotations that `--from {tool}` carries over\n"
        ));
    }
    if let Some(overlay) = &draft.overlay {
        report::err(&match arguments.print {
            true => format!(
                "note: save this as `{OVERLAY_FILE}` beside the mapping:\n{}",
                harmless(overlay)
            ),
            false => {
                format!("note: the mapping needs `{OVERLAY_FILE}`, which is written beside it\n")
            }
        });
    }
    if arguments.print {
        report::out(&draft.text());
        return None;
    }
    for note in &draft.not_carried {
        report::err(&format!(
            "note: not carried over: {}\n  help: the new mapping lacks this or has it commented \
             out; if your users rely on it, add it there or in a hook, or release the loss as a \
             breaking change\n",
            one_line(note)
        ));
    }
    let options = String::from_iter(next_options.iter().map(|option| format!(" {option}")));
    if input.beside.is_some() {
        report::out(&format!(
            "{}: every type of the old provider stays with it\n",
            path.display()
        ));
        return Some(format!(
            "set `provider.registry` and `provider.beside.arguments`, then run gen diff{options}"
        ));
    }
    let mut questions = findings.entries();
    questions.retain(|entry| !entry.is_candidate);
    questions.extend(of_provider(analysis));
    let questioned = questions.iter().find_map(|one| one.resources.first());
    let first = questioned.filter(|name| model.resources.contains_key(*name));
    let next = match first.or(model.resources.keys().next()) {
        Some(name) => format!("gen review {}{options}", overview::short(model, name)),
        None => format!("gen review{options}"),
    };
    let overview = Overview {
        headline: format!("Drafted provider {} in {}", model.name, path.display()),
        model,
        named,
        questions: &questions,
        is_reviewed: false,
        settled: &overview::Settled::default(),
        status: "`gen guide` shows how to correct the mapping\n".to_owned(),
        options,
        is_verbose: input.verbose,
    };
    report::out(&overview.text());
    Some(next)
}
