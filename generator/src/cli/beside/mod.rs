//! Supports `--beside`: an existing ("old") provider that is packaged with the generated one, and keeps serving the
//! types that the mapping has not taken over.
//!
//! It is run for its schema before the pipeline, and `gen-lower` leaves its types out of the model. So at run time, a
//! type that the model lacks is the old provider's. No other input can make `gen` run an executable.

mod arguments;
mod pins;

use super::arguments::InputArguments;
use crate::diagnostic::{Code, Diagnostic, Sink};
use crate::evolve::{Change, serves};
use crate::mapping::{self, BesideMapping, Placed};
use crate::model::{Beside, Provider};
use crate::provider_schema::{self, ProviderSchema};
use crate::source::Sources;
use crate::{Inputs, naming};
use gen_lower::OldTypes;
use std::path::{Path, PathBuf};
use tfsdk_beside::Log;

pub use arguments::unread_endpoint_variable;
pub use pins::{platform, relative_file, relative_to, without_paths};

type Result<T> = std::result::Result<T, Box<Diagnostic>>;

pub struct OldProvider {
    pub executable: PathBuf,
    pub schema: ProviderSchema,
    /// The licence file that the mapping names.
    pub licence: Option<PathBuf>,
    mapping: BesideMapping,
    /// Whether the mapping has chosen the default endpoint.
    has_endpoint: bool,
}

impl OldProvider {
    /// Runs the old provider for its schema; `None` if neither `--beside` nor the mapping names one. Sets `inputs.name`
    /// to its name, unless something else names the provider.
    pub fn open(
        input: &InputArguments,
        sources: &Sources,
        inputs: &mut Inputs,
    ) -> Result<Option<Self>> {
        let mut sink = Sink::default();
        let mapping = inputs
            .mapping
            .map(|number| mapping::read(sources, number, &mut sink));
        let mapping = mapping.unwrap_or_default();
        let (provider, stated) = (&mapping.provider, mapping.beside().cloned());
        // The pipeline reports the errors.
        if sink.has_errors() || input.beside.is_none() && stated.is_none() {
            return Ok(None);
        }
        let mapping = stated.unwrap_or_default();
        let (executable, schema) = match &input.beside {
            Some(path) => (path.clone(), schema(path)?),
            None => {
                let named = named_executable(&mapping)?;
                let path = resolved(named, sources)?;
                let schema =
                    schema(&path).map_err(|error| error.at_value(&named.position, "named here"))?;
                (path, schema)
            }
        };
        if provider.name.is_none() && naming::is_provider_name(schema.name()) {
            inputs.name.get_or_insert_with(|| schema.name().to_owned());
        }
        Ok(Some(Self {
            executable,
            schema,
            licence: mapping
                .licence
                .as_ref()
                .map(|one| resolved(one, sources))
                .transpose()?,
            has_endpoint: provider.endpoint.is_some(),
            mapping,
        }))
    }

    pub fn types(&self) -> OldTypes {
        let kinds = self.schema.kinds().into_iter();
        let addresses = kinds
            .flat_map(|(prefix, _, types)| types.keys().map(move |name| format!("{prefix}{name}")));
        addresses.collect()
    }

    /// Records the old provider in a model from which its types have been removed.
    pub fn add_to(&self, model: &mut Provider, sources: &Sources, sink: &mut Sink) {
        let mut beside = model.extensions.beside.take().unwrap_or_default();
        beside.executable = file_name(&self.executable).to_owned();
        beside.arguments = arguments::sources(self, model, sink);
        if let Err(error) = pins::add(self, &mut beside, sources) {
            sink.push(*error);
        }
        let (new, old) = (&model.name, self.schema.name());
        if new != old {
            let message = format!(
                "the provider is named `{new}`, but the old provider's types begin with `{old}_`"
            );
            let help = format!("name it `{old}`, or no type can be taken over");
            sink.push(Diagnostic::warning(Code::Unnamed, message).help(help));
        }
        model.extensions.beside = Some(beside);
        if let names @ [_, ..] = &self.ignored_arguments(model)[..] {
            let message = format!(
                "the generated types ignore these arguments of the provider block: `{}`",
                names.join("`, `")
            );
            sink.push(Diagnostic::note(Code::MappingUnmatched, message).help(
                "if one selects the server, a tenant or the credentials, add it to `provider.beside.arguments`",
            ));
        }
    }

    /// The changes that users see when they switch from the old provider alone to both providers together.
    pub fn changes(&self, model: &Provider) -> Vec<Change> {
        let alone = ProviderSchema {
            address: model.registry.clone(),
            ..self.schema.clone()
        };
        provider_schema::compare_beside(alone, &self.schema, model)
    }

    /// The breaking changes in the types that have been taken over since `previous`.
    pub fn breaking_moves(&self, previous: Option<&Provider>, model: &Provider) -> Vec<Change> {
        let mut changes = self.changes(model);
        changes.retain(|one| {
            one.breaking && previous.is_none_or(|previous| !serves(previous, one.kind, &one.name))
        });
        changes
    }

    /// The arguments of the old provider block from which no generated argument gets a value.
    pub fn ignored_arguments(&self, model: &Provider) -> Vec<&str> {
        let used = arguments::used(model);
        let all = self.schema.arguments.keys().map(String::as_str);
        all.filter(|name| !used.contains(name)).collect()
    }
}

fn named_executable(mapping: &BesideMapping) -> Result<&Placed<String>> {
    let platform = platform();
    let of_platform = mapping.platforms.get(&platform).map(|one| &one.file);
    let of_platform =
        of_platform.filter(|file| !Beside::is_url(&file.value) && !file.value.ends_with(".zip"));
    mapping.executable.as_ref().or(of_platform).ok_or_else(|| {
        let message = format!("`beside` names no executable for this machine, which is {platform}");
        let error = Diagnostic::error(Code::MappingFile, message).at(&mapping.position, "");
        error
            .help("give its path as `executable`, or pass `--beside PATH`")
            .into()
    })
}

/// Resolves a path that is relative to the mapping.
fn resolved(name: &Placed<String>, sources: &Sources) -> Result<PathBuf> {
    let file = sources.file(name.position.file);
    if file.url.is_some() {
        let error = Diagnostic::error(
            Code::MappingFile,
            "a mapping from a URL cannot name a file of this machine",
        );
        return Err(error
            .at_value(&name.position, "")
            .help("save the mapping as a file")
            .into());
    }
    Ok(file
        .path
        .parent()
        .unwrap_or(Path::new(""))
        .join(&name.value))
}

fn file_name(executable: &Path) -> &str {
    executable
        .file_name()
        .and_then(|name| name.to_str())
        .unwrap_or_default()
}

/// Runs the executable, and returns its schema.
pub fn schema(executable: &Path) -> Result<ProviderSchema> {
    let failed = |message: String| {
        if executable.extension().is_some_and(|one| one == "zip") {
            return Box::new(
                Diagnostic::error(Code::MappingFile, message)
                    .help("unpack the archive, and name the executable in it"),
            );
        }
        let help = "name the provider's executable for this machine, such as the one that `terraform init` has put \
            below `.terraform/providers`";
        Box::new(Diagnostic::error(Code::MappingFile, message).help(help))
    };
    let runtime = crate::runtime()
        .map_err(|error| failed(format!("cannot start the old provider: {error}")))?;
    let schemas = runtime
        .block_on(tfsdk_beside::OldProvider::new(executable.to_owned(), Log::Hidden).schemas());
    let schemas = schemas.map_err(|fault| failed(fault.to_string()))?;
    let name = file_name(executable);
    if !Beside::is_file_name(name) {
        let message = format!(
            "a package cannot have a file with the name of `{}`",
            executable.display()
        );
        let help = "rename it to letters, digits, `.`, `_`, `+` and `-`";
        return Err(Diagnostic::error(Code::MappingFile, message)
            .help(help)
            .into());
    }
    let name = name
        .trim_start_matches("terraform-provider-")
        .split(['_', '.'])
        .next();
    provider_schema::of_plugin(&schemas, name.unwrap_or_default().to_owned()).map_err(|fault| {
        failed(format!(
            "the schema of `{}` has {fault}",
            executable.display()
        ))
    })
}
