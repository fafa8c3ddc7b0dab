//! Builds the request schemas of a create or update that `infer::evidence` chose outside REST conventions. Its values
//! may be in a list, in the query, or undocumented.

use super::crud::Crud;
use super::keys;
use crate::infer::evidence::address::{Address, Producer};
use crate::infer::evidence::fields::{self, Names};
use crate::infer::evidence::values::Values;
use crate::infer::{self, server_fields};
use crate::lower::context::Subject;
use crate::lower::decided::{self, OperationKey};
use crate::lower::field::per_body::Shapes;
use crate::lower::operation::parameter;
use crate::model::Fact;
use crate::openapi::{Location, Object, Operation, Property, Schema, Shape};
use std::rc::Rc;
use tfsdk_conventions::collections::OrderBy;

/// Where the update takes its values, unless the mapping or a path convention has chosen or described it.
pub fn of_update(subject: Subject<'_>, crud: &Crud<'_>) -> Option<Values> {
    let entry = subject.step(|entry| &entry.update);
    let is_described = decided::in_operation(entry, &[OperationKey::Wrap, OperationKey::Body]);
    let update = crud
        .update
        .filter(|_| !is_described && keys::are_inferred(subject, keys::UPDATE))?;
    let producer = Producer::new(subject.context.api, crud.create, &subject.proposal.noun);
    let values = Values::of(&producer, update)?;
    // An operation that the mapping names may have no body on purpose.
    (values != Values::Undocumented || subject.proposal.is(Fact::UpdateByEvidence))
        .then_some(values)
}

/// Whether the create has no body, and takes its values in the query.
pub fn creates_by_query(subject: Subject<'_>, crud: &Crud<'_>, update: Option<&Values>) -> bool {
    crud.create.request.is_none()
        && (subject.proposal.is(Fact::Assembled)
            || update == Some(&Values::Query)
            || super::query_values::applies(subject, crud))
}

/// Builds the request schemas in `shapes` from query parameters where the values are sent there. Removes the keys from
/// the update's schema, because it cannot change them.
pub fn reshape(
    subject: Subject<'_>,
    crud: &Crud<'_>,
    values: Option<&Values>,
    shapes: &mut Shapes,
) {
    if creates_by_query(subject, crud, values) {
        shapes.create = Some(of_query(subject, crud.create, crud, shapes));
    }
    let Some((update, values)) = crud.update.zip(values) else {
        return;
    };
    if *values == Values::Query {
        shapes.update = Some(of_query(subject, update, crud, shapes));
    }
    let noun = &subject.proposal.noun;
    let missing = Address::in_path(crud.reading.named).missing(update, crud.create, noun);
    if let Some(request) = &mut shapes.update
        && let Shape::Object(object) = &mut Rc::make_mut(request).shape
    {
        let names = Names::from_iter(object.properties.iter().map(|one| one.name.as_str()));
        let keys = missing
            .iter()
            .flatten()
            .filter_map(|key| names.scalar_key(key, noun));
        let keys = Vec::from_iter(keys);
        let id = infer::parameters(&update.path).pop().unwrap_or_default();
        let repeats_id = names.key(&id, noun).is_some() || !keys.is_empty();
        object
            .properties
            .retain(|one| !keys.contains(&one.name.as_str()));
        object
            .required
            .retain(|name| !keys.contains(&name.as_str()));
        // An update with the id and a version uses optimistic locking, although protobuf marks no field required.
        let versions = object
            .properties
            .iter_mut()
            .filter(|one| server_fields::is_version(&one.name));
        let is_created = |name: &str| {
            shapes
                .create
                .as_ref()
                .is_some_and(|one| one.property(name).is_some())
        };
        let is_read = |name: &str| {
            shapes
                .read
                .as_ref()
                .is_some_and(|one| one.property(name).is_some())
        };
        for version in
            versions.filter(|one| repeats_id && !is_created(&one.name) && is_read(&one.name))
        {
            version.required = true;
        }
    }
}

/// The query parameters that are values of the object, as the properties of a request body.
fn of_query(
    subject: Subject<'_>,
    operation: &Operation,
    crud: &Crud<'_>,
    shapes: &Shapes,
) -> Rc<Schema> {
    let api = subject.context.api;
    let bodies = [&shapes.read, &shapes.create].into_iter().flatten();
    let known = bodies.flat_map(|body| body.properties());
    let known = Names::from_iter(known.map(|one| one.name.as_str()));
    let is_in = |other: &Operation, name: &str| fields::in_query(other).get(name).is_some();
    let is_value = |name: &str| {
        known.get(name).is_some()
            || is_in(crud.create, name)
                && crud.update.is_some_and(|one| is_in(one, name))
                && !is_in(crud.reading.call, name)
    };
    let parameters = operation.parameters.iter().filter(|one| {
        one.location == Location::Query && is_value(&one.name) && !parameter::is_ours(api, one)
    });
    let mut properties = Vec::from_iter(parameters.filter_map(|one| {
        Some(Property {
            name: one.name.clone(),
            required: one.required,
            schema: one.schema.clone()?,
        })
    }));
    properties.order_by(|a, b| a.name.cmp(&b.name));
    let required = properties.iter().filter(|one| one.required);
    Rc::new(Schema {
        position: operation.position.child("parameters"),
        shape: Shape::Object(Object {
            required: required.map(|one| one.name.clone()).collect(),
            properties,
            ..Object::default()
        }),
        ..Schema::default()
    })
}
