//! Binds the query parameters of operations that take the object's keys, or its values, in the query.

use super::Addressing;
use crate::infer::evidence::fields;
use crate::infer::evidence::values::Values;
use crate::lower::operation::{keys, parameter, placed_values};
use crate::model::{self, Argument, AttributeMap, Body, IfMatch, Resource, Sent};
use crate::openapi::{Location, Operation};

impl Addressing<'_> {
    /// Sends the object's keys in the query of a read, update or delete whose path lacks them, as in `GET /pet?id=7`.
    /// Also binds the values of a create or update that takes them in the query instead of a body.
    pub fn in_queries(&self, operations: &mut model::Operations, attributes: &AttributeMap) {
        let (subject, crud, bodies) = (self.subject, self.crud, self.bodies);
        let is_listed = crud.reading.listed.is_some();
        let steps = [
            (
                keys::READ,
                (!is_listed).then_some(crud.reading.call),
                &mut operations.read,
            ),
            (keys::UPDATE, crud.update, &mut operations.update),
            (keys::DELETE, crud.delete, &mut operations.delete),
        ];
        for (step, operation, call) in steps {
            let Some((operation, call)) = operation
                .zip(call.as_mut())
                .filter(|_| keys::are_inferred(subject, step))
            else {
                continue;
            };
            for (key, name) in self.missing(call) {
                let input = keys::find(subject, operation, key);
                if let Some(input) =
                    input.filter(|one| one.is_in_query && !keys::is_mapped(subject, step, one))
                {
                    call.query
                        .insert(input.name, Argument::Attribute(name.clone()));
                }
            }
        }
        if placed_values::creates_by_query(subject, crud, bodies.values.as_ref()) {
            values_in_query(
                crud.create,
                &mut operations.create,
                attributes,
                Sent::OnCreate,
            );
        }
        if let (Some(Values::Query), Some(update), Some(call)) =
            (&bodies.values, crud.update, &mut operations.update)
        {
            values_in_query(update, call, attributes, Sent::OnUpdate);
        }
    }

    /// Sends the object's version with the delete too, if that has a query parameter for it (AIP-154).
    pub(super) fn version_in_delete(&self, resource: &mut Resource) -> Option<()> {
        let (operations, attributes) = (&mut resource.operations, &resource.attributes);
        let IfMatch::Field(name) = operations.update.as_ref()?.if_match.as_ref()? else {
            return None;
        };
        let declared = fields::in_query(self.crud.delete?);
        let parameter = declared.get(&attributes.get(name)?.wire)?.to_owned();
        let query = &mut operations.delete.as_mut()?.query;
        query
            .entry(parameter)
            .or_insert_with(|| Argument::Attribute(name.clone()));
        Some(())
    }
}

/// Binds the query parameters that `placed_values` has made attributes of.
fn values_in_query(
    operation: &Operation,
    call: &mut model::Operation,
    attributes: &AttributeMap,
    step: Sent,
) {
    for parameter in operation.parameters_in(Location::Query) {
        let mut sent = attributes
            .iter()
            .filter(|(_, one)| [Sent::Always, step].contains(&one.sent));
        let found = sent.find(|(_, one)| one.request_property() == parameter.name);
        let Some((name, attribute)) = found.filter(|(_, one)| one.presence.is_argument()) else {
            continue;
        };
        let argument = parameter::argument(parameter, name, &attribute.kind);
        call.query.entry(parameter.name.clone()).or_insert(argument);
    }
    call.body = Body::None;
}
