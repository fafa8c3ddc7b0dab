//! Names the attributes that hold the path parameters and the key which the live test's search found, keeping the
//! model's names where it can, so that a fix renames nothing in users' configurations.
//!
//! If the model fills `POST /zones/{zone}/records` from `zone_id`, the fixes use `zone_id` too, and not `zone`.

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

    /// The attribute for the parameter `name` in the create's path. If that is the object's key, `property` is where
    /// responses have its value.
    fn parameter(&self, name: &str, property: Option<&str>) -> String {
        // The names of an assumed resource are guesses, so the response's name is better.
        if self.is_assumed
            && let Some(property) = property
        {
            return self.named(property);
        }
        let create = self.inferred.map(|resource| &resource.operations.create);
        match create.and_then(|create| create.path_parameters.get(name)) {
            Some(attribute) => attribute.clone(),
            None => self.named(name),
        }
    }

    fn key_in(&self, step: &Step, key: &Key) -> String {
        self.kept_key(step).unwrap_or_else(|| self.key(key))
    }

    /// The model's attribute for `key`, if the model already reads or deletes by that key with the same operation.
    fn assigned(&self, key: &Key) -> Option<String> {
        let resource = self.inferred?;
        for (found, modelled) in [
            (&self.structure.read, &resource.operations.read),
            (&self.structure.delete, &resource.operations.delete),
        ] {
            if let Some(modelled) = modelled
                && self.analysis.index_of(modelled) == Some(found.call.operation.index)
                && found.call.key() == Some(key)
                && let Some(attribute) = key_attribute(found, resource, modelled)
                && takes_id(resource, &attribute, key)
            {
                return Some(attribute);
            }
        }
        None
    }
}

/// The attribute that `modelled` puts into the URL at the position where the search's request had the object's key.
pub(super) fn key_attribute(
    step: &Step,
    resource: &Resource,
    modelled: &Operation,
) -> Option<String> {
    let key = tree::text(&step.call.key()?.value)?;
    let route = Route::to_object(modelled, resource);
    // Rebuilds the search's request, and parses it as if the model had sent it.
    let parameters = Parameters::from([("key".to_owned(), key.clone())]);
    let request = route
        .to_call(&step.call, "key")
        .request(&parameters, &Scope::default())?;
    let mut by_attribute = route.matches(&request)?.into_iter();
    let (attribute, _) = by_attribute.find(|(_, value)| *value == key)?;
    Some(attribute)
}

/// Whether the attribute can hold a key that the server has assigned: it is computed, or read from the key's property.
pub(super) fn takes_id(resource: &Resource, name: &str, key: &Key) -> bool {
    resource.attributes.find(name).is_some_and(|attribute| {
        attribute.presence == Presence::Computed || fold(&attribute.wire) == fold(&key.name)
    })
}
