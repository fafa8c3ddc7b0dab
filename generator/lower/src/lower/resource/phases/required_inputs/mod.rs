//! Makes the update and the delete send what the document requires of them.

mod delete_body;

use crate::infer;
use crate::lower::context::Subject;
use crate::lower::decided;
use crate::lower::operation::bodies::Bodies;
use crate::lower::operation::crud::Crud;
use crate::lower::operation::shared_parameters::require;
use crate::model::{Body, Method, Presence, Resource, Sent, Validator};
use crate::openapi::Shape;

/// The steps that add or change arguments. They come before the mapping's overrides.
pub fn add(subject: Subject<'_>, crud: &Crud<'_>, bodies: &Bodies<'_>, resource: &mut Resource) {
    send_json_patch(subject, crud, resource);
    require_for_update(subject, bodies, resource);
    delete_body::add_arguments(subject, crud, resource);
}

/// The step that needs the final names and bodies.
pub fn send(subject: Subject<'_>, crud: &Crud<'_>, resource: &mut Resource) {
    delete_body::send(subject, crud, resource);
}

/// By its method alone, a `PUT` or `POST` would send the whole object under the media type of a JSON Patch.
fn send_json_patch(subject: Subject<'_>, crud: &Crud<'_>, resource: &mut Resource) {
    let schema = crud
        .update
        .and_then(|update| update.commands()?.schema.as_ref());
    if let Some(update) = &mut resource.operations.update
        && update.method != Method::Patch
        && update.body == Body::ByMethod
        && schema
            .is_some_and(|one| matches!(subject.context.api.schema(one).shape, Shape::Array(_)))
    {
        update.body = Body::JsonPatch;
        let because = "the update takes only a JSON Patch; `update: {body: full}` turns this off";
        resource
            .reasons
            .push(infer::reason("request.json_patch", because));
    }
}

/// Requires the arguments of the create without which every update would be refused, since no read supplies them.
fn require_for_update(subject: Subject<'_>, bodies: &Bodies<'_>, resource: &mut Resource) {
    let (Some(update), Some(request)) = (&resource.operations.update, &bodies.shapes.update) else {
        return;
    };
    let mut validators = resource.attributes.values().flat_map(|one| &one.validators);
    if !update.sends_full_object() || validators.any(Validator::is_relation) {
        return;
    }
    for (name, attribute) in &mut *resource.attributes {
        if let [property] = &attribute.request_path()[..]
            && let Some(property) = request.property(property)
            && property.required
            && !subject.context.api.schema(&property.schema).nullable
            && attribute.presence == Presence::Optional
            && attribute.sent == Sent::Always
            && !attribute.is_readable()
            && !decided::refers_to(subject.entry, name)
        {
            require(attribute);
            let because =
                "every update requires it, and no read returns it; `optional: true` turns this off";
            attribute
                .reasons
                .push(infer::reason("presence.required_in_update", because));
        }
    }
}
