//! Assumes a schema for a read response that is documented as a free-form object: it may return what the requests send.

use crate::infer;
use crate::infer::keywords::choice;
use crate::lower::field::per_body::Shapes;
use crate::lower::field::{compatibility, secrets};
use crate::model::{AttributeMap, Returned};
use crate::openapi::{Api, Object, Property, Schema, Shape};
use std::rc::Rc;
use tfsdk_conventions::collections::OrderBy;

/// The object that an untyped read may return: the fields that an update can change, and the create's `id`.
///
/// Create-only fields are left out, because an import that did not find one would replace the object.
pub fn assumed(api: &Api, shapes: &Shapes, id: Option<&Property>) -> Option<Rc<Schema>> {
    let read = shapes
        .read
        .as_ref()
        .filter(|one| api.takes_any_object(one))?;
    let update = compatibility::of_object(api, shapes).update?;
    if choice(&update).is_some() || shapes.create.as_deref().and_then(choice).is_some() {
        return None;
    }
    let is_public =
        |one: &&Property| !secrets::is_secret_key(&one.name) && !api.schema(&one.schema).write_only;
    let fields = update.properties().iter().filter(is_public);
    let mut properties: Vec<_> = fields.map(|one| as_returned(api, one)).collect();
    if properties.is_empty() {
        return None;
    }
    properties.extend(id.filter(|id| update.property(&id.name).is_none()).cloned());
    properties.order_by(|left, right| left.name.cmp(&right.name));
    Some(Rc::new(Schema {
        shape: Shape::Object(Object {
            properties,
            ..Object::default()
        }),
        ..Schema::clone(read)
    }))
}

/// A sent property as responses are assumed to return it. A nullable request does not imply a nullable response.
pub(super) fn as_returned(api: &Api, sent: &Property) -> Property {
    let mut schema = Schema::clone(&api.schema(&sent.schema));
    let required = std::mem::take(&mut schema.nullable);
    Property {
        name: sent.name.clone(),
        required,
        schema: api.derive(&sent.schema, "assumed", schema),
    }
}

/// Records that responses may lack each argument that an update can set again.
pub fn mark(attributes: &mut AttributeMap) {
    let arguments = attributes.values_mut().filter(|one| {
        one.presence.is_argument() && one.returned == Returned::Always && !one.replaces
    });
    for attribute in arguments {
        let because = "the read's response is not described, so it may or may not have it";
        attribute.handling.maybe_returned = true;
        attribute
            .reasons
            .push(infer::reason("returned.maybe", because));
    }
}
