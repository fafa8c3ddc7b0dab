//! `gen import`: writes `import` blocks and configuration for the objects on a server.

use super::arguments::{Format, InputArguments};
use super::progress::Progress;
use super::{DONE, WRONG, input, project, report, whole_file};
use crate::adopt::{self, Adoption, Condition, Managed, Selection, Severity};
use crate::diagnostic::harmless;
use crate::files::Problem;
use crate::model::Provider;
use std::io::Read as _;
use std::path::{Path, PathBuf};

const OTHER_FOLDER: &str = "choose another folder with `--out`";

const EXAMPLES: &str = "\
The endpoint and the credentials come from the provider's environment variables.

Examples:
  ACME_TOKEN=... gen import
  gen import --type pet --type store --out pets
  gen import --set region=north --set region=south
  gen import --where 'name=prod-*' --where labels.team!=qa
  terraform state pull | gen import --state -";

#[derive(Debug, clap::Args)]
#[command(after_help = EXAMPLES)]
pub struct Arguments {
    /// The folder for the `.tf` files; no file is ever overwritten
    #[arg(long, value_name = "FOLDER", default_value = "imported")]
    out: PathBuf,

    /// Only this resource type; the provider's prefix is optional [default: all]
    #[arg(long = "type", value_name = "TYPE")]
    types: Vec<String>,

    /// The id of a parent to look in; repeat it for several
    #[arg(long, value_name = "ATTRIBUTE=VALUE", value_parser = assignment)]
    set: Vec<(String, String)>,

    /// Only objects whose attribute has this value, in which `*` is any text; `!=` leaves them out
    ///
    /// With a type, as in `zone:name=example.com`, the condition selects only the objects of that type, and those below
    /// them. Of several `=` conditions on one attribute, one must hold; all others must hold together.
    #[arg(long = "where", value_name = "[TYPE:]ATTRIBUTE=PATTERN")]
    conditions: Vec<Condition>,

    /// Leave out the objects that this Terraform state manages; `-` reads it from standard input
    #[arg(long = "state", value_name = "FILE")]
    states: Vec<PathBuf>,

    /// Give up on a list that has more objects than this
    #[arg(long, value_name = "OBJECTS", default_value_t = 1000, value_parser = clap::value_parser!(u32).range(1..))]
    limit: u32,

    #[command(flatten)]
    pub(super) input: InputArguments,
}

fn assignment(text: &str) -> Result<(String, String), &'static str> {
    let parts = text.split_once('=').filter(|(_, value)| !value.is_empty());
    let (name, value) = parts.ok_or("write it as `project_id=default`")?;
    Ok((name.to_owned(), value.to_owned()))
}

pub fn run(arguments: &Arguments) -> u8 {
    let input = &arguments.input;
    let Some((mut analysis, mut sink, old)) = input::analyse_beside(input) else {
        return WRONG;
    };
    project::mention_other_provider(input, &analysis.model);
    let mut model = analysis.model_for_import();
    if let Some(old) = old {
        if let Some(variable) = super::beside::unread_endpoint_variable(&old, &model) {
            let problem = Problem {
                sentence: format!(
                    "{variable} is set, and `gen import` does not read the old provider's variables"
                ),
                help: format!("set {} to the API's URL", model.endpoint.environment),
            };
            return report::problem(&problem, input.format);
        }
        old.types()
            .remove_from(&mut model, &mut analysis.mapping, &mut sink);
    }
    let adoption = match import(arguments, &model) {
        Ok(adoption) => adoption,
        Err(problem) => return report::problem(&problem, input.format),
    };
    match input.format {
        Format::Json => report::json(&adoption),
        _ => report::out(&harmless(&summary(arguments, &adoption))),
    }
    let failed = has_failed(&adoption);
    let complete = adoption.notes.is_empty() && report::is_complete(&sink, &analysis.model);
    report::enforce_strict(input, complete, if failed { WRONG } else { DONE })
}

fn import(arguments: &Arguments, model: &Provider) -> Result<Adoption, Problem> {
    // Fail before the first request if this is a second run.
    ensure_absent(&arguments.out.join(adopt::IMPORTS))?;
    let selection = Selection {
        types: &arguments.types,
        parents: &arguments.set,
        conditions: &arguments.conditions,
        managed: &managed(&arguments.states, model)?,
        limit: arguments.limit,
    };
    let runtime = crate::runtime().map_err(|error| Problem::bug(&error.to_string()))?;
    let _progress = Progress::start("reading the server");
    let adoption = runtime.block_on(adopt::adopt(model, selection))?;
    create_all(&arguments.out, &adoption)?;
    Ok(adoption)
}

fn managed(states: &[PathBuf], model: &Provider) -> Result<Managed, Problem> {
    let mut managed = Managed::default();
    for path in states {
        let source = path.display().to_string();
        let text = read_state(path).map_err(|error| Problem {
            sentence: format!("cannot read the state `{source}`: {error}"),
            help: "pass a state file, or run `terraform state pull | gen import --state -`"
                .to_owned(),
        })?;
        managed.add(model, &source, &text)?;
    }
    Ok(managed)
}

fn read_state(path: &Path) -> std::io::Result<Vec<u8>> {
    if path != Path::new("-") {
        return std::fs::read(path);
    }
    let mut text = Vec::new();
    std::io::stdin().read_to_end(&mut text)?;
    Ok(text)
}

/// Refuses a path at which there is anything, even a dangling link.
fn ensure_absent(path: &Path) -> Result<(), Problem> {
    match path.symlink_metadata() {
        Err(_) => Ok(()),
        Ok(_) => Err(Problem {
            sentence: format!("`{}` exists; nothing was written", path.display()),
            help: OTHER_FOLDER.to_owned(),
        }),
    }
}

/// Creates the files in `folder`, or none if one of them exists.
fn create_all(folder: &Path, adoption: &Adoption) -> Result<(), Problem> {
    let paths = Vec::from_iter(adoption.files.keys().map(|name| folder.join(name)));
    let (Some(first), failed) = (paths.first(), whole_file::with_help(OTHER_FOLDER)) else {
        return Ok(());
    };
    whole_file::create_folder(first).map_err(failed)?;
    let _turn = whole_file::take_turn(first);
    paths.iter().try_for_each(|path| ensure_absent(path))?;
    let texts = adoption.files.values().map(String::as_bytes);
    let files = Vec::from_iter(paths.iter().map(PathBuf::as_path).zip(texts));
    whole_file::write_all(&files).map_err(failed)
}

fn has_failed(adoption: &Adoption) -> bool {
    let mut notes = adoption.notes.iter();
    notes.any(|note| note.severity == Severity::Failed)
}

fn summary(arguments: &Arguments, adoption: &Adoption) -> String {
    let mut text = String::new();
    for (type_name, addresses) in &adoption.resources {
        // After a failure, 0 would claim that the server has none.
        if !(addresses.is_empty() && has_failed(adoption)) {
            text += &format!("{:>5} {type_name}\n", addresses.len());
        }
    }
    let left_out = &adoption.left_out;
    for (count, why) in [
        (left_out.unselected, "left out by `--where`"),
        (left_out.managed, "already in the state"),
    ] {
        if count > 0 {
            text += &format!("{count:>5} {why}\n");
        }
    }
    for notes in adoption.notes.chunk_by(|a, b| a.severity == b.severity) {
        let (label, help) = match notes[0].severity {
            Severity::Skipped => (
                "skipped",
                "these objects are not imported; if you need them, remove the cause and import \
                 again, or write their `import` blocks by hand",
            ),
            Severity::Review => (
                "review",
                "correct the written configuration before you apply it; if the provider \
                 rejects a value that the API has, correct the document or the mapping",
            ),
            Severity::Failed => (
                "failed",
                "these objects are not imported; correct the cause, then import them into \
                 another `--out` folder. If a response does not match the schema, correct the \
                 document or the mapping",
            ),
        };
        for note in notes {
            text += &format!("{label}: {}: {}\n", note.subject, note.reason);
        }
        text += &format!("  help: {help}\n");
    }
    for name in &adoption.variables {
        text += &format!("needs a value: TF_VAR_{name}\n");
    }
    let folder = arguments.out.display();
    text + &match adoption.files.len() {
        0 => "nothing to import; no file written\n".to_owned(),
        files => format!("{folder}: {files} files written; run `terraform plan` there\n"),
    }
}
