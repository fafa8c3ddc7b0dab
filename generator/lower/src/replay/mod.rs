//! Reads and validates a `model.yaml`, for `--model` and the lock. It may have been edited, so nothing is trusted.

mod baseline;
mod nesting;
mod packed;
mod references;
mod values;

pub use baseline::baseline;
pub(crate) use baseline::whole;
pub use packed::{pack, unpack};

use crate::check;
use crate::diagnostic::{Code, Diagnostic, Sink, Stopped, nearest};
use crate::model::{FORMAT_KEY, FORMAT_VERSION, Provider};
use crate::naming;
use crate::source::{self, Pointer, Position, Sources};

/// Reads a model for comparison: it must be well formed and finite, with legal type and attribute names. Other rules
/// may have differed when it was written.
///
/// # Errors
/// The diagnostics are in `sink`.
pub fn read(sources: &Sources, number: usize, sink: &mut Sink) -> Result<Provider, Stopped> {
    let number = unpacked(sources, number, sink)?;
    check_format(sources, number, sink)?;
    let file = sources.file(number);
    let error = |message: String| Diagnostic::error(Code::ModelFile, message);
    let twice = |key: &str| error(format!("the key `{key}` appears twice")).help("remove one");
    for message in sources.repeated(number, twice) {
        sink.push(message);
    }
    let mut model = gen_stored::parse(&file).map_err(|(message, bytes)| {
        let help = "correct the marked value, or write the file again with `gen model`; an \
                 OpenAPI document belongs after `--spec`";
        let message = error(format!("this is not a valid `model.yaml`: {message}"));
        sink.push(message.at_bytes(number, bytes, "").help(help));
        Stopped
    })?;
    let mut faults = Faults { file: number, sink };
    nesting::check(&model, &mut faults);
    sink.stop_if_errors()?;
    if let Err(message) = model.link() {
        sink.push(error(message));
    }
    sink.stop_if_errors()?;
    Ok(model)
}

/// The number of the file with the model, which the record of a release has packed.
fn unpacked(sources: &Sources, number: usize, sink: &mut Sink) -> Result<usize, Stopped> {
    let file = sources.file(number);
    let error = match unpack(&file.text) {
        Ok(None) => return Ok(number),
        Ok(Some(yaml)) => match sources.add(&file.path, yaml) {
            Ok(inner) => return Ok(inner),
            Err(error) => *error,
        },
        Err(cause) => {
            let message = format!("the model in `{}` is damaged: {cause}", file.path.display());
            Diagnostic::error(Code::ModelFile, message)
                .help("restore the file from version control")
        }
    };
    sink.push(error);
    Err(Stopped)
}

/// Refuses a model from a newer `gen`, before its new fields can be reported as mistakes.
pub(crate) fn check_format(sources: &Sources, file: usize, sink: &mut Sink) -> Result<(), Stopped> {
    let format_version = sources
        .file(file)
        .tree
        .get(FORMAT_KEY)
        .map(source::Tree::to_json);
    let is_newer = |text: &String| {
        text.trim_matches('"')
            .parse()
            .is_ok_and(|version: f64| version > FORMAT_VERSION as f64)
    };
    let Some(version) = format_version.filter(is_newer) else {
        return Ok(());
    };
    Faults { file, sink }.add(
        &Pointer::root().child(FORMAT_KEY),
        format!(
            "this `model.yaml` has format version {version}, but this gen reads only up to \
            {FORMAT_VERSION}"
        ),
        "upgrade gen to the release that wrote the file, or a later one",
    );
    Err(Stopped)
}

/// Reads a model for generation: it must also pass every check of a freshly lowered model.
///
/// # Errors
/// The diagnostics are in `sink`.
pub fn checked(sources: &Sources, number: usize, sink: &mut Sink) -> Result<Provider, Stopped> {
    let number = unpacked(sources, number, sink)?;
    let mut model = read(sources, number, sink)?;
    let mut faults = Faults { file: number, sink };
    refuse_retired(&model, &mut faults);
    references::check(&model, &mut faults);
    values::check(&model, &mut faults);
    sink.stop_if_errors()?;
    check::check_file(&model, number, &sources.file(number).tree, sink);
    sink.stop_if_errors()?;
    // Releases up to 0.2.0 inferred references for each page and test, and stored none.
    if model.references.is_empty() {
        crate::lower::references::decide(&mut model);
    }
    Ok(model)
}

/// A crate from such a model would send other requests than its predecessor.
fn refuse_retired(model: &Provider, faults: &mut Faults<'_>) {
    let help = "generate the crate from its document and mapping, which names the upgrade step";
    if model.extensions.behaves_as.is_some() {
        let message = "`behaves_as: \"0.1.5\"` is no longer supported";
        faults.add(&entry("extensions", "behaves_as"), message, help);
    }
    if model.has_unconfirmed_hooks() {
        let message = "the model's hooks may predate `hook_points: all`";
        faults.add(&Pointer::root().child("resources"), message, help);
    }
}

/// Reports errors at positions in one model file.
struct Faults<'a> {
    file: usize,
    sink: &'a mut Sink,
}

impl Faults<'_> {
    fn add(&mut self, at: &Pointer, message: impl Into<String>, help: &str) {
        let position = Position {
            file: self.file,
            pointer: at.clone(),
        };
        let error = Diagnostic::error(Code::ModelFile, message);
        self.sink.push(error.at(&position, "").help(help));
    }

    fn type_name(&mut self, at: &Pointer, name: &str) {
        if !naming::is_type_name(name) {
            self.name(at, name);
        }
    }

    fn name(&mut self, at: &Pointer, name: &str) {
        if !naming::is_legal(name) {
            let help = "use lower-case letters, digits and underscores, and begin with a letter";
            self.add(at, format!("`{name}` is not a valid name"), help);
        }
    }

    /// `name` must be one of `known`, each of which is a `what`.
    fn among<T: AsRef<str>>(
        &mut self,
        at: &Pointer,
        what: &str,
        name: &str,
        known: impl IntoIterator<Item = T>,
    ) {
        let known: Vec<T> = known.into_iter().collect();
        if known.iter().all(|one| one.as_ref() != name) {
            let help = match nearest(known, name) {
                Some(near) => format!("did you mean `{}`?", near.as_ref()),
                None => "add it, or remove the reference".to_owned(),
            };
            self.add(at, format!("there is no {what} `{name}`"), &help);
        }
    }
}

/// The entry `name` of a top-level section.
fn entry(section: &str, name: &str) -> Pointer {
    Pointer::root().child(section).child(name)
}
