//! Implements `gen import`: lists the objects on a server, and writes `import` blocks and configuration for them.
//!
//! The provider runs in this process and is asked to list, import and plan, never to apply.
//!
//! | Question | Modules |
//! | --- | --- |
//! | Which objects does the server have? | `route`, `discover` |
//! | Which of them does the user want? | `condition`, `selector`, `managed` |
//! | What is an object's configuration? | `object`, `configuration`, `expression`, `references`; `secret` and `resent` for its variables |
//! | How is it written? | `names`, `output` |

mod condition;
mod configuration;
mod discover;
mod expression;
mod managed;
mod names;
mod object;
mod output;
mod references;
mod resent;
mod route;
mod secret;
mod selector;

pub use condition::Condition;
pub use managed::Managed;
pub use names::Names;
pub use output::IMPORTS;

use crate::declared;
use crate::diagnostic::nearest;
use crate::files::Problem;
use crate::model::Provider;
use condition::{Conditions, Verdict};
use discover::Found;
use object::Imported;
use route::Routes;
use selector::{Choice, Selector};
use serde::Serialize;
use std::collections::{BTreeMap, BTreeSet};
use tfsdk_conventions::suggestion::Suggestion;
use tfsdk_rest::RestProvider;
use tfsdk_testing::{Core, Failure, Message, Objects};

const OMITTED: &str = "looks like a secret and is left out; the server keeps its value";
const RESENT: &str = "is not returned by the API, and updates need it; the first apply sends the value of its variable";

/// What to look for.
#[derive(Clone, Copy, Debug)]
pub struct Selection<'a> {
    /// Resource types, with or without the provider's prefix. None means all.
    pub types: &'a [String],
    /// Attributes that name a parent, each with a value to look in.
    pub parents: &'a [(String, String)],
    pub conditions: &'a [Condition],
    /// The objects to leave out.
    pub managed: &'a Managed,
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
    pub left_out: LeftOut,
    /// Texts by file name.
    #[serde(skip)]
    pub files: BTreeMap<String, String>,
}

/// The numbers of objects that were found and not wanted.
#[derive(Debug, Default, Serialize)]
pub struct LeftOut {
    /// By a condition.
    pub unselected: usize,
    /// A given state has them.
    pub managed: usize,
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
    let served = route::with_all_lists(model);
    let model = served.with_maps();
    let wanted = wanted(&model, selection.types)?;
    let routes = Routes::new(&model, selection.parents)?;
    let mut adoption = Adoption::default();
    let conditions = Conditions::new(&model, &wanted, selection.conditions)?;
    let wanted = matchable(&model, &conditions, selection, wanted)?;
    let served = selector::with_whole_types(&served, &conditions);
    let mut core = connect(&served, &mut adoption).await?;
    let mut inventory = discover::Inventory::new(selection.limit);
    let mut run = Run {
        model: &model,
        conditions: &conditions,
        core: &mut core,
        importer: object::Importer::default(),
        objects: Vec::new(),
        adoption,
    };
    for type_name in routes.parents_first(&wanted) {
        let objects = if conditions.select_among(type_name) {
            Objects::Included
        } else {
            Objects::Omitted
        };
        let listed = inventory.list(
            run.core,
            (&routes, selection.managed),
            (type_name, objects),
            &mut run.adoption,
        );
        match listed.await {
            Ok(found) => {
                let excluded = run
                    .take(type_name, &found, wanted.contains(type_name))
                    .await;
                inventory.exclude(type_name, &excluded);
            }
            Err(reason) if selection.types.is_empty() => {
                run.adoption.note(Severity::Skipped, type_name, reason)
            }
            Err(reason) => run.adoption.note(Severity::Failed, type_name, reason),
        }
    }
    let (mut adoption, mut objects) = (run.adoption, run.objects);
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

/// Imports the objects that the lists have found.
struct Run<'a> {
    model: &'a Provider,
    conditions: &'a Conditions,
    core: &'a mut Core,
    importer: object::Importer,
    objects: Vec<Imported>,
    adoption: Adoption,
}

impl Run<'_> {
    /// Imports those of `found` that are selected, if their type `is_wanted` and not only a parent. Returns the names of
    /// the objects whose children are left out.
    async fn take(
        &mut self,
        type_name: &str,
        found: &[Found],
        is_wanted: bool,
    ) -> BTreeSet<String> {
        let (resource, mut excluded) = (&self.model.resources[type_name], BTreeSet::new());
        let decides_on_children = self.conditions.names(type_name);
        if is_wanted {
            self.adoption
                .resources
                .entry(type_name.to_owned())
                .or_default();
            self.adoption.left_out.managed += found.iter().filter(|one| one.is_managed).count();
        }
        let mut selector = Selector::new(self.model, self.conditions, type_name);
        for object in found {
            let (address, is_new) = (object.address.to_string(), is_wanted && !object.is_managed);
            if !is_new && !decides_on_children {
                continue;
            }
            match selector.choose(self.core, object).await {
                Ok(Choice::Selected(state)) if is_new => {
                    let configured =
                        self.importer
                            .configure(self.core, (type_name, resource), object, state);
                    let (imported, plan_problem) = configured.await;
                    self.add(imported, plan_problem);
                }
                Ok(Choice::Selected(_) | Choice::Absent) => {}
                Ok(Choice::Excluded(verdict)) => {
                    self.adoption.left_out.unselected += usize::from(is_new);
                    if verdict == Verdict::LeftOutWithChildren {
                        excluded.insert(object.name.clone());
                    }
                }
                Err(failure) => {
                    self.adoption
                        .note(Severity::Failed, &address, reason(&failure));
                    excluded.extend(decides_on_children.then(|| object.name.clone()));
                }
            }
            self.core.set_state(&address, None);
        }
        excluded
    }

    fn add(&mut self, object: Imported, plan_problem: Option<String>) {
        let (model, adoption) = (self.model, &mut self.adoption);
        let (address, configuration) = (object.found.address.to_string(), &object.configuration);
        let variables = configuration.variables.iter();
        adoption
            .variables
            .extend(variables.map(|one| one.name.clone()));
        let suspected = configuration.suspected.iter().map(|path| {
            let line = sensitivity(model, &object.type_name, path, true);
            format!(
                "`{path}` looks like a secret and is replaced by a variable; add {line} to the mapping, or the first \
                 plan shows an update"
            )
        });
        let omitted = configuration
            .omitted
            .iter()
            .map(|path| format!("`{path}` {OMITTED}"));
        let resent = configuration
            .resent
            .iter()
            .map(|path| format!("`{path}` {RESENT}"));
        for note in plan_problem
            .into_iter()
            .chain(suspected)
            .chain(omitted)
            .chain(resent)
        {
            adoption.note(Severity::Review, &address, note);
        }
        adoption
            .resources
            .entry(object.type_name.clone())
            .or_default()
            .push(address);
        self.objects.push(object);
    }
}

/// The resource types that `types` selects.
fn wanted<'m>(model: &'m Provider, types: &[String]) -> Result<BTreeSet<&'m str>, Problem> {
    match types {
        [] => Ok(model.resources.keys().map(String::as_str).collect()),
        _ => types.iter().map(|name| resolve(model, name)).collect(),
    }
}

/// The resource type that is `requested`, with or without the provider's prefix.
fn resolve<'m>(model: &'m Provider, requested: &str) -> Result<&'m str, Problem> {
    let all = || model.resources.keys().map(String::as_str);
    let prefixed = format!("{}_{requested}", model.name);
    all()
        .find(|name| *name == requested || *name == prefixed)
        .ok_or_else(|| Problem {
            sentence: format!("there is no resource type `{requested}`"),
            help: suggestion(nearest(all(), &prefixed)),
        })
}

/// The `wanted` types whose objects can meet the conditions. Any other is an error if the user has named it.
fn matchable<'m>(
    model: &Provider,
    conditions: &Conditions,
    selection: Selection<'_>,
    mut wanted: BTreeSet<&'m str>,
) -> Result<BTreeSet<&'m str>, Problem> {
    let lacking = |type_name: &str| conditions.lacking(&model.resources[type_name].attributes);
    let unmatchable = wanted.iter().find_map(|name| Some((*name, lacking(name)?)));
    if let Some((type_name, path)) = unmatchable.filter(|_| !selection.types.is_empty()) {
        return Err(Problem {
            sentence: format!(
                "`{type_name}` has no `{path}`, so `--where` would leave out all its objects"
            ),
            help: format!(
                "name the type that the condition is for, as in `--where TYPE:{path}=VALUE`"
            ),
        });
    }
    wanted.retain(|name| lacking(name).is_none());
    Ok(wanted)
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
    let provider = RestProvider::new(declared::flat_provider(model)).with_objects_as_listed();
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
