//! Sends an object's id and parent keys in the query or the body, for operations whose paths lack them, such as `POST
//! /deletePet` with `{"id": 1}`.

mod bodies;
mod queries;

use crate::infer::{self, json_pointer};
use crate::lower::context::Subject;
use crate::lower::decided::{self, OperationKey};
use crate::lower::identity::Identity;
use crate::lower::operation::bodies::Bodies;
use crate::lower::operation::crud::Crud;
use crate::lower::operation::keys;
use crate::lower::overrides::renaming;
use crate::model::{self, Fact, Presence, Resource, Told};

/// The results of the earlier passes.
#[derive(Clone, Copy)]
pub struct Addressing<'a> {
    pub subject: Subject<'a>,
    pub crud: &'a Crud<'a>,
    pub bodies: &'a Bodies<'a>,
    pub identity: &'a Identity,
}

impl Addressing<'_> {
    /// Runs the steps that need the attributes' final names, so it comes after the overrides.
    pub fn complete(&self, resource: &mut Resource) {
        self.in_bodies(resource);
        self.locate_id(resource);
        self.version_in_delete(resource);
        self.complete_import(resource);
        self.explain(resource);
    }

    /// The keys, with their attributes, that the path of `call` does not have.
    fn missing(&self, call: &model::Operation) -> Vec<(&String, &String)> {
        let keys = self.identity.parameters.iter();
        let keys = keys.filter_map(|key| Some((key, self.identity.bound.get(key)?)));
        keys.filter(|(_, name)| {
            !call
                .path_parameters
                .values()
                .any(|own| own == *name || *own == self.final_name(name))
        })
        .collect()
    }

    fn final_name(&self, name: &str) -> String {
        self.subject
            .entry
            .map_or_else(|| name.to_owned(), |entry| renaming::followed(name, entry))
    }

    /// Records where the create response has a key that reads return under another name. The provider searches the
    /// response itself only for path parameters.
    fn locate_id(&self, resource: &mut Resource) -> Option<()> {
        let (context, proposal) = (self.subject.context, self.subject.proposal);
        let item = context.operation(proposal.read.or(proposal.delete))?;
        let mut keys = self
            .identity
            .parameters
            .iter()
            .skip(infer::parameters(&item.path).len());
        let (key, create) = (keys.next_back()?, &mut resource.operations.create);
        let id = resource
            .attributes
            .get(&self.final_name(self.identity.id()?))?;
        let response = self.crud.create.success()?;
        let has =
            |pointer: &String| json_pointer::schema_at(context.api, response, pointer).is_some();
        let entry = self.subject.step(|entry| &entry.create);
        let is_undocumented = entry.is_some_and(|entry| entry.undocumented)
            && decided::in_operation(entry, &[OperationKey::Unwrap]);
        if create.told.is_some()
            || is_undocumented
            || id.presence == Presence::Required
            || has(&(create.unwraps.clone() + &json_pointer::normalize(&id.wire)))
        {
            return None;
        }
        let outer = [create.unwraps.clone(), String::new()].into_iter();
        let outer = outer.chain(json_pointer::names(context.api, response, "/"));
        create.told = outer
            .map(|at| at + &json_pointer::of(&[key]))
            .find(has)
            .map(Told::Answer);
        Some(())
    }

    /// Adds to the import ID the parents that only the path of the read, update or delete has.
    fn complete_import(&self, resource: &mut Resource) {
        let Resource {
            operations, import, ..
        } = resource;
        let facts = [
            Fact::Assembled,
            Fact::ReadByEvidence,
            Fact::DeleteByEvidence,
        ];
        if !facts.iter().any(|fact| self.subject.proposal.is(*fact)) {
            return;
        }
        for call in [&operations.read, &operations.update, &operations.delete]
            .into_iter()
            .flatten()
        {
            let parameters = infer::parameters(&call.path);
            for name in parameters
                .iter()
                .filter_map(|one| call.path_parameters.get(one))
            {
                if !import.contains(name) {
                    import.insert(import.len().saturating_sub(1), name.clone());
                }
            }
        }
    }

    /// Corrects the reasons of keys, which the identity pass has taken for path parameters.
    fn explain(&self, resource: &mut Resource) {
        let item = self.subject.proposal.read.or(self.subject.proposal.delete);
        let Some(item) = self.subject.context.operation(item) else {
            return;
        };
        let keys = self
            .identity
            .parameters
            .iter()
            .skip(infer::parameters(&item.path).len());
        for key in keys {
            let name = self
                .identity
                .bound
                .get(key)
                .map(|name| self.final_name(name));
            let Some((name, input)) = name.zip(keys::find(self.subject, item, key)) else {
                continue;
            };
            let place = if input.is_in_query { "query" } else { "body" };
            let because = format!(
                "`{name}` fills `{}` in the {place} of `{}`",
                input.name,
                item.call()
            );
            if let Some(attribute) = resource.attributes.get_mut(&name) {
                attribute
                    .reasons
                    .retain(|one| !one.is(Fact::FillsId) && !one.is(Fact::FillsParent));
                attribute.handling.identifies = true;
                attribute.reasons.push(Fact::Key.because(&because));
            }
            resource.reasons.push(Fact::Key.because(because));
        }
    }
}
