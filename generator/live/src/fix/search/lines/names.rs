//! Names the attributes that hold the path parameters and the key which the live test's search found, keeping the
//! model's names where it can.

use super::Lines;
use crate::server::{Parameters, Route, Scope};
use gen_model::model::{Operation, Presence, Resource};
use gen_search::{Entries, Key, Step, Structure, tree};
use tfsdk_conventions::fold;

impl Entries for Lines<'_> {
    fn structure(&self) -> &Structure {
        self.structure
    }

    fn noun(&self) -> &str {
        self.noun
    }

    /// Keeps the model's name, unless the model only assumes the resource and the response property `shown` names the key.
    fn parameter(&self, name: &str, shown: Option<&str>) -> String {
        let inferred = self
            .inferred
            .and_then(|one| one.operations.create.path_parameters.get(name));
        match (shown.filter(|_| self.is_assumed), inferred) {
            (None, Some(inferred)) => inferred.clone(),
            (shown, _) => self.named(shown.unwrap_or(name)),
        }
    }

    /// The model's attribute for `key`, if the model already reads or deletes by that key with the same operation.
    fn assigned(&self, key: &Key) -> Option<String> {
        let (structure, resource) = (self.structure, self.inferred?);
        let steps = [
            (&structure.read, &resource.operations.read),
            (&structure.delete, &resource.operations.delete),
        ];
        let mut all = steps.into_iter().filter_map(|(step, one)| {
            let is_same = self.analysis.index_of(one.as_ref()?) == Some(step.call.operation.index);
            key_attribute(step, resource, one.as_ref()?)
                .filter(|_| is_same && step.call.key() == Some(key))
        });
        all.find(|name| takes_id(resource, name, key))
    }
}

/// The attribute that `modelled` puts into the URL at the position where the search's request had the object's key.
pub(super) fn key_attribute(
    step: &Step,
    resource: &Resource,
    modelled: &Operation,
) -> Option<String> {
    let value = tree::text(&step.call.key()?.value)?;
    let route = Route::to_object(modelled, resource);
    let own = Parameters::from([("key".to_owned(), value.clone())]);
    let found = route.matches(
        &route
            .to_call(&step.call, "key")
            .request(&own, &Scope::default())?,
    )?;
    found
        .into_iter()
        .find(|(_, one)| *one == value)
        .map(|(name, _)| name)
}

/// Whether the attribute gets a key that the server has assigned.
pub(super) fn takes_id(resource: &Resource, name: &str, key: &Key) -> bool {
    let attribute = resource.attributes.find(name);
    attribute
        .is_some_and(|one| one.presence == Presence::Computed || fold(&one.wire) == fold(&key.name))
}
