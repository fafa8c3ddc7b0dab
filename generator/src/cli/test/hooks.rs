//! Connects `gen test` to the hooks in the crate of its lock, which is compiled only when a test needs them.

use crate::cli::arguments::{Format, InputArguments};
use crate::cli::{project, report};
use crate::diagnostic::{Sink, harmless};
use crate::evolve::{self, Lock};
use crate::files::Problem;
use crate::model::Provider;
use crate::source::Sources;
use crate::view;
use std::path::{Path, PathBuf};
use std::sync::{Mutex, OnceLock, PoisonError};
use tfsdk_acceptance::hook_process::{self, Process};
use tfsdk_rest::hooks::remote;

const REGENERATE: &str = "run `gen provider` for it, with the same document and mapping";

/// Static, as the hooks that call it are.
static CRATE: OnceLock<Crate> = OnceLock::new();

struct Crate {
    folder: PathBuf,
    package: String,
    /// The environment variables of the credentials. Without them, a hook's own HTTP client cannot act on the server.
    withheld: Vec<String>,
    format: Format,
    program: OnceLock<Result<PathBuf, Problem>>,
    process: Mutex<Option<Process>>,
}

impl Crate {
    fn program(&self) -> Result<&PathBuf, Problem> {
        let built = self.program.get_or_init(|| {
            let folder = self.folder.display();
            let note = format!("compiling the hooks in `{folder}`; a first build takes minutes");
            report::note(&harmless(&note), self.format);
            hook_process::build(&self.folder, &self.package).map_err(|output| Problem {
                sentence: format!("the crate in `{folder}` does not compile"),
                help: format!(
                    "correct it, or test without hooks by `--no-lock`; Cargo reports:\n\n{output}"
                ),
            })
        });
        built.as_ref().map_err(Problem::clone)
    }

    /// A process that has failed is replaced in the next call, so that the cleanup still has its hooks.
    fn call(&self, line: &str) -> Result<String, String> {
        let program = self.program().map_err(|problem| problem.sentence)?;
        let mut running = self.process.lock().unwrap_or_else(PoisonError::into_inner);
        let mut process = match running.take() {
            Some(process) => process,
            None => Process::start(program, &self.withheld)
                .map_err(|error| format!("`{}` does not start: {error}", program.display()))?,
        };
        let reply = process.call(line)?;
        *running = Some(process);
        Ok(reply)
    }
}

/// Lets the providers of this process run the hooks of `model`, or warns why the crate of the lock cannot.
pub fn connect(input: &InputArguments, model: &Provider) {
    let Some(folder) = project::locked_crate(input) else {
        return;
    };
    if !are_declared(model) {
        return;
    }
    let lock = Lock::in_crate(folder);
    let generated = lock.open(&model.name, &Sources::default(), &mut Sink::default());
    let warn = |why: &str, help: &str| {
        let sentence = format!("the crate in `{}` {why}", folder.display());
        let help = help.to_owned();
        report::message("warning", &Problem { sentence, help }, input.format);
    };
    if let Some((why, help)) = obstacle(folder, generated, model) {
        return warn(&format!("{why}, so its hooks do not run"), help);
    }
    if generated.is_some_and(|generated| !evolve::diff(generated, model).is_empty()) {
        warn(
            "is out of date, so this tests its hooks with a mapping that it does not have",
            REGENERATE,
        );
    }

    let connected = CRATE.get_or_init(|| Crate {
        folder: folder.clone(),
        package: view::package(&model.name),
        withheld: credential_variables(model),
        format: input.format,
        program: OnceLock::new(),
        process: Mutex::default(),
    });
    remote::connect(Box::new(|line| connected.call(line)));
}

/// The environment variables that may hold a credential, or the path of one. `before_request` gets its arguments with
/// each request.
fn credential_variables(model: &Provider) -> Vec<String> {
    let extensions = &model.extensions;
    let mut sources = Vec::from_iter(
        model
            .authentication
            .iter()
            .flat_map(|scheme| scheme.sources()),
    );
    sources.extend(
        extensions
            .schemes
            .values()
            .flat_map(|scheme| scheme.sources()),
    );
    if let Some(connection) = &model.connection {
        let secrets = [
            &connection.certificate,
            &connection.certificate_key,
            &connection.extra_headers,
        ];
        sources.extend(secrets.into_iter().flatten().map(|source| source.pair()));
    }
    let arguments = extensions
        .arguments
        .values()
        .filter(|argument| argument.sensitive);
    let variables = sources.into_iter().map(|(_, variable)| variable.to_owned());
    variables
        .chain(arguments.map(|argument| argument.environment.clone()))
        .collect()
}

/// Why the crate, whose model is `generated`, cannot run the hooks of `model`, and the remedy.
fn obstacle(
    folder: &Path,
    generated: Option<&Provider>,
    model: &Provider,
) -> Option<(&'static str, &'static str)> {
    let main = std::fs::read_to_string(folder.join("src/main.rs")).unwrap_or_default();
    if !model.tests {
        Some((
            "has no tests",
            "remove `tests` from `generate` in the mapping, and run `gen provider`",
        ))
    } else if generated.map(hook_points) != Some(hook_points(model))
        || !main.contains(hook_process::TEST)
    {
        Some(("is out of date", REGENERATE))
    } else if !hook_process::has_cargo() {
        Some((
            "cannot be compiled without Cargo",
            "install Rust, and put `cargo` on the PATH",
        ))
    } else {
        None
    }
}

pub fn are_declared(model: &Provider) -> bool {
    !hook_points(model).is_empty()
}

/// Each hook with the name of its resource or provider.
fn hook_points(model: &Provider) -> Vec<(&str, &str)> {
    let mut points = Vec::new();
    for (name, resource) in &model.resources {
        points.extend(
            resource
                .hooks
                .iter()
                .map(|hook| (name.as_str(), hook.as_str())),
        );
    }
    if model.extensions.before_request {
        points.push((&model.name, crate::model::BEFORE_REQUEST));
    }
    points.sort_unstable();
    points
}

/// Compiles the crate if one of these resources has hooks, so that an error comes before the first request.
pub fn compile<'a>(
    model: &Provider,
    types: impl Iterator<Item = &'a String>,
) -> Result<(), Problem> {
    let mut resources = types.filter_map(|name| model.resources.get(name));
    match CRATE.get() {
        Some(connected) if resources.any(|resource| !resource.hooks.is_empty()) => {
            connected.program().map(drop)
        }
        _ => Ok(()),
    }
}

/// Like [`compile`], for a real server, whose requests also pass `before_request`.
pub fn compile_for_server<'a>(
    input: &InputArguments,
    model: &Provider,
    types: impl Iterator<Item = &'a String>,
) -> Result<(), Problem> {
    if !model.extensions.before_request {
        return compile(model, types);
    }
    let Some(connected) = CRATE.get() else {
        let note = format!(
            "the `before_request` hook runs only with the crate: {}",
            command(input, model)
        );
        report::note(&harmless(&note), input.format);
        return Ok(());
    };
    connected.program().map(drop)
}

/// The present command line with the crate.
pub fn command(input: &InputArguments, model: &Provider) -> String {
    let mut words = Vec::from_iter(std::env::args_os().skip(1));
    if project::locked_crate(input).is_none() {
        // The crate takes the place of a lock file.
        if let Some(position) = words.iter().position(|word| word == "--lock") {
            words.drain(position..words.len().min(position + 2));
        }
        words.retain(|word| word != "--no-lock" && !word.to_string_lossy().starts_with("--lock="));
        let folders = [project::crate_folder(input, model), ".".into()];
        let found = folders
            .into_iter()
            .find(|folder| folder.join("model.yaml").is_file() && folder.is_dir());
        words.extend(["--lock".into(), found.unwrap_or("CRATE".into()).into()]);
    }
    let words = words.iter().map(|word| for_shell(&word.to_string_lossy()));
    format!("gen {}", Vec::from_iter(words).join(" "))
}

fn for_shell(word: &str) -> String {
    if word.contains("://") && word.contains(['@', '?']) {
        // It may have a credential.
        "URL".to_owned()
    } else {
        report::shell_quoted(word)
    }
}

/// Lists the resources that were not run, with the [`command`] that runs them.
pub fn print_unrun(names: &[&str], command: &str, format: Format) {
    if names.is_empty() {
        return;
    }
    let names = names.join(", ");
    let text = harmless(&format!(
        "not run without the crate's hooks: {names}\n  to run them: {command}"
    ));
    match format {
        Format::Json => report::note(&text, format),
        _ => report::out(&format!("{text}\n")),
    }
}
