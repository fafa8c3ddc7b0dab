//! Recognises a create without a body that takes the object's values as optional query parameters. `placed_values`
//! makes arguments of them.

use super::bodies::Bodies;
use super::crud::Crud;
use super::parameter;
use crate::infer;
use crate::infer::evidence::address::Producer;
use crate::infer::evidence::fields::{self, Object};
use crate::infer::evidence::values::Values;
use crate::lower::context::Subject;
use crate::lower::decided::{self, EntryKey, OperationKey};
use crate::model::Fact;
use crate::openapi::Location;

/// Whether the read returns an optional parameter of the create, and does not take it as a scope.
pub fn applies(subject: Subject<'_>, crud: &Crud<'_>) -> bool {
    let api = subject.context.api;
    let create = subject.step(|entry| &entry.create);
    let is_mapped = decided::in_entry(subject.entry, &[EntryKey::Parameters])
        || decided::in_operation(create, &[OperationKey::Body, OperationKey::Query]);
    if crud.create.request.is_some() || is_mapped {
        return false;
    }
    let returned = match &crud.reading.listed {
        Some((_, element)) => Object::at(api, element),
        None => Object::returned(api, crud.reading.call, &subject.proposal.noun),
    };
    let scopes = fields::in_query(crud.reading.named);
    crud.create.parameters_in(Location::Query).any(|one| {
        !one.required
            && returned.own.get(&one.name).is_some()
            && scopes.get(&one.name).is_none()
            && !parameter::is_ours(api, one)
    })
}

/// Records the reason, and lets an update without a body take the values in the same way.
pub fn follow(subject: Subject<'_>, crud: &Crud<'_>, bodies: &mut Bodies<'_>) {
    if subject.proposal.is(Fact::Assembled) || !applies(subject, crud) {
        return;
    }
    let because =
        "the create takes the object's values in its query; `create: {body: none}` turns this off";
    bodies
        .reasons
        .push(infer::reason("request.query_values", because));
    let producer = Producer::new(subject.context.api, crud.create, &subject.proposal.noun);
    if let Some(update) = crud.update
        && update.request.is_none()
        && !decided::in_operation(subject.step(|entry| &entry.update), &[OperationKey::Body])
        && Values::of(&producer, update) == Some(Values::Query)
    {
        bodies.values = Some(Values::Query);
    }
}
