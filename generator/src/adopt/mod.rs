//! Implements `gen import`: lists the objects on a server, and writes `import` blocks and configuration for them.
//!
//! The provider runs in this process and is asked to list, import and plan, never to apply.

mod configuration;
mod discover;
mod expression;
mod names;
mod object;
mod output;
mod references;
mod route;
mod secret;

pub use names::Names;
pub use output::IMPORTS;

use crate::declared;
use crate::diagnostic::nearest;
use crate::files::Problem;
use crate::model::Provider;
use route::Routes;
use serde::Serialize;
use std::collections::{BTreeMap, BTreeSet};
use tfsdk_conventions::suggestion::Suggestion;
use tfsdk_rest::RestProvider;
use tfsdk_testing::{Core, Failure, Message};

const OMITTED: &str = "looks like a secret and is left out; the server keeps its value";

/// What to look for.
#[derive(Clone, Copy, Debug)]
pub struct Selection<'a> {
    /// Resource types, with or without the provider's prefix. None means all.
    pub types: &'a [String],
    /// Attributes that name a parent, each with a value to look in.
    pub parents: &'a [(String, String)],
    /// The most objects that one list may have.
    pub limit: u32,
}

#[derive(Debug, Default, Serialize)]
pub struct Adoption {
    /// Addresses by type.
    pub resources: BTreeMap<String, Vec<String>>,
    /// The input variables that need a value.
    pub variables: Vec<String>,
    pub notes: Vec<Note>,
    /// Texts by file name.
    #[serde(skip)]
    pub files: BTreeMap<String, String>,
}

/// Why a type or an object is missing, or needs attention.
#[derive(Debug, Serialize)]
pub struct Note {
    pub severity: Severity,
    pub subject: String,
    pub reason: String,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
#[serde(rename_all = "snake_case")]
pub enum Severity {
    /// There is no way to list the type.
    Skipped,
    /// An object is written but its plan is not empty, or the provider has a warning.
    Review,
    /// Objects that were asked for may be missing.
    Failed,
}

impl Adoption {
    fn note(&mut self, severity: Severity, subject: &str, reason: String) {
        self.notes.push(Note {
            severity,
            subject: subject.to_owned(),
            reason,
        });
    }
}

/// Lists and imports the selected objects, from the server that the provider's environment variables point to. Returns
/// the text of the `.tf` files and notes on what is missing; it writes nothing.
pub async fn adopt(model: &Provider, selection: Selection<'_>) -> Result<Adoption, Problem> {
    let model = route::with_all_lists(model);
    let wanted = wanted(&model, selection.types)?;
    let routes = Routes::new(&model, selection.parents)?;
    let mut adoption = Adoption::default();
    let mut core = connect(&model, &mut adoption).await?;
    let mut inventory = discover::Inventory::new(selection.limit);
    let mut objects = Vec::new();
    let mut importer = object::Importer::default();
    for type_name in routes.parents_first(&wanted) {
        let found = match inventory
            .list(&mut core, &routes, type_name, &mut adoption)
            .await
        {
            Ok(found) if wanted.contains(type_name) => found,
            Ok(_) => continue,
            Err(reason) => {
                let severity = match selection.types {
                    [] => Severity::Skipped,
                    _ => Severity::Failed,
                };
                adoption.note(severity, type_name, reason);
                continue;
            }
        };
        let mut addresses = Vec::new();
        for one in found {
            let address = one.address.to_string();
            match importer
                .import(&mut core, type_name, &model.resources[type_name], one)
                .await
            {
                Ok(None) => {}
                Ok(Some((object, plan_problem))) => {
                    let configuration = &object.configuration;
                    adoption
                        .variables
                        .extend(configuration.variables.iter().map(|one| one.name.clone()));
                    if let Some(plan_problem) = plan_problem {
                        adoption.note(Severity::Review, &address, plan_problem);
                    }
                    let suspected = configuration.suspected.iter().map(|path| {
                        let line = sensitivity(&model, type_name, path, true);
                        let note = format!(
                            "looks like a secret and is replaced by a variable; add {line} to \
                             the mapping, or the first plan shows an update"
                        );
                        (path, note)
                    });
                    let omitted = configuration.omitted.iter();
                    let omitted = omitted.map(|path| (path, OMITTED.to_owned()));
                    for (path, note) in suspected.chain(omitted) {
                        adoption.note(Severity::Review, &address, format!("`{path}` {note}"));
                    }
                    addresses.push(address);
                    objects.push(object);
                }
                Err(failure) => adoption.note(Severity::Failed, &address, reason(&failure)),
            }
        }
        adoption.resources.insert(type_name.to_owned(), addresses);
    }
    if selection.types.is_empty() {
        for name in &model.custom.resources {
            adoption.note(Severity::Skipped, name, "it is hand-written".to_owned());
        }
    }
    references::link(&model, &mut objects);
    let mut output = output::Output::default();
    for one in &objects {
        output.add(
            (&one.type_name, &model.resources[&one.type_name]),
            &one.found,
            &one.configuration,
        )?;
    }
    adoption.files = output.finish(&model);
    Ok(adoption)
}

/// The resource types that `types` selects.
fn wanted<'m>(model: &'m Provider, types: &[String]) -> Result<BTreeSet<&'m str>, Problem> {
    let all = || model.resources.keys().map(String::as_str);
    if types.is_empty() {
        return Ok(all().collect());
    }
    let resolve = |requested: &String| {
        let prefixed = format!("{}_{requested}", model.name);
        all()
            .find(|name| name == requested || *name == prefixed)
            .ok_or_else(|| Problem {
                sentence: format!("there is no resource type `{requested}`"),
                help: suggestion(nearest(all(), &prefixed)),
            })
    };
    types.iter().map(resolve).collect()
}

/// The mapping line that marks the attribute at `path` as sensitive or not.
fn sensitivity(model: &Provider, type_name: &str, path: &str, is_secret: bool) -> Suggestion {
    let resource = model.entry_of(type_name);
    let address = String::from_iter(path.split(['[', ']']).step_by(2));
    Suggestion::attribute(resource, &address).set("sensitive", is_secret)
}

fn suggestion(name: Option<&str>) -> String {
    match name {
        Some(name) => format!("did you mean `{name}`?"),
        None => {
            "check the name against `gen coverage --verbose`, or leave the option out".to_owned()
        }
    }
}

async fn connect(model: &Provider, adoption: &mut Adoption) -> Result<Core, Problem> {
    // States are read in the model's shape; only the output has blocks.
    let extensions = declared::extensions(model).layouts(&[]);
    let provider = RestProvider::new(declared::provider(model)).extended(&extensions);
    let service = tfsdk::serve::service(provider);
    let mut core = Core::attach(service)
        .await
        .map_err(|failure| Problem::bug(&reason(&failure)))?;
    match core.configure(serde_json::Value::Null).await {
        Ok(warnings) => {
            if !warnings.is_empty() {
                adoption.note(Severity::Review, "provider", one_line(&warnings));
            }
            Ok(core)
        }
        Err(failure) => {
            let names: Vec<_> = model.settings().iter().map(|one| one.environment).collect();
            Err(Problem {
                sentence: reason(&failure),
                help: format!(
                    "set or correct the provider's environment variables: {}",
                    names.join(", ")
                ),
            })
        }
    }
}

fn reason(failure: &Failure) -> String {
    match failure {
        Failure::Errors(messages) => one_line(messages),
        Failure::Refused(reason) => reason.clone(),
        other => other.to_string(),
    }
}

fn one_line(messages: &[Message]) -> String {
    let words = messages
        .iter()
        .flat_map(|one| one.detail.split_whitespace());
    words.collect::<Vec<_>>().join(" ")
}
