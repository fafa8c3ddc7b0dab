//! Imports one object for `gen import` as Terraform will, and plans its configuration to check that nothing changes.

use super::configuration::{Builder, Configuration, Detail};
use super::discover::Found;
use super::expression::Expression;
use super::route;
use super::{Names, reason};
use crate::model::reference::Prefix;
use crate::model::{PlanRule, Resource};
use std::collections::BTreeMap;
use tfsdk::address::Address;
use tfsdk_conventions::collections::IntoMap;
use tfsdk_testing::{Core, Failure, Value};

/// The shape of a path and the values of its parameters.
type Location = (String, Vec<String>);

/// An object with its configuration.
pub struct Imported {
    pub type_name: String,
    pub found: Found,
    pub state: Value,
    pub configuration: Configuration,
    /// The addresses of the parents that the configuration refers to.
    pub parents: Vec<String>,
}

#[derive(Default)]
pub struct Importer {
    /// The address of each object that is imported, and the attribute with its id.
    ids: BTreeMap<Location, (String, String)>,
    variables: Names,
}

/// Imports `found` to `address`, and returns its state. `None` for a singleton that does not exist.
pub async fn read(
    core: &mut Core,
    resource: &Resource,
    found: &Found,
    address: &Address,
) -> Result<Option<Value>, Failure> {
    let address = address.to_string();
    let imported = match &found.id {
        Some(id) => core.import(&address, id).await,
        None => {
            core.import_by_identity(&address, Expression::of(&found.identity).value())
                .await
        }
    };
    match imported {
        Err(Failure::Refused(_)) if resource.operations.list.is_none() => return Ok(None),
        other => other?,
    }
    core.value(&address).await.map(Some)
}

impl Importer {
    /// Builds the configuration of the object that [`read`] has imported, and remembers its id for its children. Also
    /// returns why the plan is not empty, if so.
    pub async fn configure(
        &mut self,
        core: &mut Core,
        (type_name, resource): (&str, &Resource),
        found: &Found,
        state: Value,
    ) -> (Imported, Option<String>) {
        let address = found.address.to_string();
        let parents = self.parents(resource, found);
        let mut builder = Builder::new(
            resource,
            format!("{type_name} {}", found.name),
            &parents,
            &mut self.variables,
        );
        let mut configuration = builder.build(&state, Detail::WithoutDefaults);
        let mut plan_problem = why_plan_changes(core, &address, &configuration).await;
        for detail in [Detail::Full, Detail::Minimal] {
            if plan_problem.is_none() {
                break;
            }
            let other = builder.build(&state, detail);
            if why_plan_changes(core, &address, &other).await.is_none() {
                (configuration, plan_problem) = (other, None);
            }
        }
        let paths = route::request(resource).into_iter().flat_map(Prefix::all);
        let parents =
            paths.filter_map(|path| Some(self.ids.get(&location(&path, found)?)?.0.clone()));
        let imported = Imported {
            type_name: type_name.to_owned(),
            found: found.clone(),
            state,
            configuration,
            parents: parents.collect(),
        };
        self.ids.extend(reference(resource, found));
        (imported, plan_problem)
    }

    /// The attributes that name a parent: a reference if it is imported too, otherwise its id.
    fn parents(&self, resource: &Resource, found: &Found) -> BTreeMap<String, Expression> {
        let paths = route::request(resource).into_iter().flat_map(Prefix::all);
        let parent = |prefix: Prefix<'_>| {
            let name = *prefix.attributes.last()?;
            let id = Expression::of(&Value::text(found.keys.get(name)?));
            let expression = match self.ids.get(&location(&prefix, found)?) {
                Some((address, key)) => Expression::Atom(format!("{address}.{key}"), id.value()),
                None => id,
            };
            Some((name.to_owned(), expression))
        };
        paths.filter_map(parent).into_map()
    }
}

fn location(path: &Prefix<'_>, found: &Found) -> Option<Location> {
    let values = path
        .attributes
        .iter()
        .map(|name| found.keys.get(*name).cloned());
    Some((path.shape.clone(), values.collect::<Option<_>>()?))
}

/// The object's location, its address, and the attribute by which its children refer to it.
fn reference(resource: &Resource, found: &Found) -> Option<(Location, (String, String))> {
    let path = Prefix::of_object(resource).find(|one| one.identifies(resource))?;
    let id = *path.attributes.last()?;
    // A reference to an id that is unknown in every update's plan would replace the children.
    let is_stable =
        resource.attributes.get(id.split('.').next()?)?.plan != PlanRule::ChangesOnUpdate;
    is_stable.then_some((
        location(&path, found)?,
        (found.address.to_string(), resource.presented_path(id)),
    ))
}

/// Plans the configuration, and returns why the plan is not empty, if so.
async fn why_plan_changes(
    core: &mut Core,
    address: &str,
    configuration: &Configuration,
) -> Option<String> {
    let config = configuration
        .arguments
        .iter()
        .map(|(name, one)| (name.clone(), one.value()));
    let plan = match core.plan(address, config.collect()).await {
        Ok(plan) => plan,
        Err(failure) => return Some(format!("its plan fails: {}", reason(&failure))),
    };
    // `tfsdk-testing` has no `ignore_changes`: ignored arguments are planned as unknown, and so are the values that an
    // update would compute.
    let changed = |unknown_counts: bool| -> Vec<String> {
        let pairs = plan
            .planned
            .children()
            .into_iter()
            .zip(plan.prior.children());
        pairs
            .filter(|((_, planned), (_, prior))| {
                planned != prior && (unknown_counts || planned.is_wholly_known())
            })
            .map(|((step, _), _)| step.trim_start_matches('.').to_owned())
            .filter(|name| {
                !configuration.ignored.contains(name) && !configuration.resent.contains(name)
            })
            .collect()
    };
    let mut names = changed(false);
    if names.is_empty() && configuration.ignored.is_empty() && configuration.resent.is_empty() {
        names = changed(true);
    }
    (!names.is_empty()).then(|| format!("its plan changes `{}`", names.join("`, `")))
}
