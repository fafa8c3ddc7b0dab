//! The attributes that have the values of a search.

use super::Lines;
use crate::plan::named;
use crate::server::{Parameters, Route};
use gen_model::model::{Operation, Presence, Resource};
use gen_model::naming;
use gen_search::{BODY, Key, Origin, PATH, Step, tree};
use tfsdk_conventions::fold;

impl Lines<'_> {
    /// The attribute for a place in a request.
    pub(super) fn attribute(&self, steps: &[String]) -> String {
        let structure = self.structure;
        let name = tree::name(&steps[1..]);
        let inside = steps[1..]
            .strip_prefix(&structure.create.wrap[..])
            .filter(|_| steps[0] == BODY);
        if let Some([outer, members @ ..]) =
            inside.filter(|all| all.len() > 1 && !all.iter().any(|one| one == tree::FIRST))
        {
            let members = members.iter().filter_map(|one| naming::property(one).ok());
            return Vec::from_iter([self.named(outer)].into_iter().chain(members)).join(".");
        }
        let in_path = self
            .inferred
            .and_then(|one| one.operations.create.path_parameters.get(name));
        let value = tree::get(&structure.create.call.request, steps);
        let mut shown = structure.read.object.as_object().into_iter().flatten();
        let is_own = matches!(&structure.key.origin, Origin::Sent(own) if own == steps);
        match shown
            .find(|(_, one)| *one == value)
            .filter(|_| is_own && self.is_assumed)
        {
            Some((property, _)) if steps[0] == PATH => self.named(property),
            _ => in_path
                .filter(|_| steps[0] == PATH)
                .cloned()
                .unwrap_or_else(|| self.named(name)),
        }
    }

    pub(super) fn named(&self, property: &str) -> String {
        named(property, self.noun)
    }

    pub(super) fn key(&self, key: &Key) -> String {
        if let Origin::Sent(steps) = &key.origin {
            return self.attribute(steps);
        }
        let structure = self.structure;
        let bound = self.inferred.and_then(|resource| {
            let operations = &resource.operations;
            let steps = [
                (&structure.read, &operations.read),
                (&structure.delete, &operations.delete),
            ];
            let mut all = steps.into_iter().filter_map(|(step, one)| {
                let is_same =
                    self.analysis.index_of(one.as_ref()?) == Some(step.call.operation.index);
                bound(step, resource, one.as_ref()?)
                    .filter(|_| is_same && step.call.key() == Some(key))
            });
            all.find(|name| takes_id(resource, name, key))
        });
        let objects = [&structure.read.object, &structure.create.object];
        let is_shown = objects.iter().any(|one| one.get(&key.name).is_some());
        bound.unwrap_or_else(|| self.named(if is_shown { &key.name } else { "id" }))
    }
}

/// The attribute that the model's operation sends where the step had its key.
pub(super) fn bound(step: &Step, resource: &Resource, modelled: &Operation) -> Option<String> {
    let value = tree::text(&step.call.key()?.value)?;
    let route = Route::to_object(modelled, resource);
    let own = Parameters::from([("key".to_owned(), value.clone())]);
    let found = route.matches(&route.to_call(&step.call, "key").request(&own)?)?;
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
