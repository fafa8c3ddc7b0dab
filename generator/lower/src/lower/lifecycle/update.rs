//! Decides how an update is sent: as a JSON Patch or merge patch, with a field mask, with which unchanged values.

use crate::diagnostic::Sink;
use crate::infer::{self, json_pointer, keywords};
use crate::lower::attribute::presence;
use crate::lower::attribute::undescribed;
use crate::lower::field::per_body::Shapes;
use crate::lower::operation::arguments::Parameters;
use crate::lower::operation::parameter_names::Names;
use crate::lower::reference::lookup::unmatched;
use crate::mapping::OperationMapping;
use crate::model::{self, AttributeMap, Body, Fact, Mask, Operations, Presence, Sent, Style};
use crate::naming::fold;
use crate::openapi::{Api, Location, Operation, Property, Schema, Shape};

/// Sets the update's body format, field mask and parameters.
pub fn settle(
    parameters: &Parameters<'_>,
    (update, entry): (&Operation, Option<&OperationMapping>),
    commands: Option<&String>,
    call: &mut model::Operation,
    attributes: &mut AttributeMap,
    names: &Names,
    sink: &mut Sink,
) {
    if let Some(wrap) = commands
        && call.media_type != "application/json-patch+json"
    {
        call.body = Body::JsonPatch;
        if let Some(operations) = infer::scim_operations(parameters.api, update) {
            (call.wraps, call.scim) = (operations, true);
        } else {
            call.wraps.clone_from(wrap);
        }
    }
    prefer_merge_patch(update, call);
    call.mask = mask(parameters, update, entry, call, sink);
    let parameter = match &call.mask {
        Some(Mask::Joined(name) | Mask::Repeated(name)) => Some(name.clone()),
        Some(mask @ Mask::Body(_)) => {
            attributes.retain(|_, attribute| !mask.is_in_property(&attribute.wire));
            None
        }
        None => None,
    };
    // A temporary constant keeps the mask parameter from becoming an attribute.
    if let Some(name) = &parameter {
        let taken = model::Argument::Constant(String::new());
        call.query.insert(name.clone(), taken);
    }
    parameters.bind(update, call, attributes, names);
    if let Some(name) = &parameter {
        call.query.remove(name);
    }
}

/// A partial body removes values by null, which only a merge patch (RFC 7396) defines.
pub(super) fn prefer_merge_patch(update: &Operation, call: &mut model::Operation) {
    let is_partial =
        call.method == model::Method::Patch && matches!(call.body, Body::ByMethod | Body::Changed);
    let mut offered = update.request.iter().flat_map(|request| &request.content);
    if let Some(media) = offered.find(|media| media.essence() == "application/merge-patch+json")
        && is_partial
        && call.media_type.is_empty()
    {
        call.media_type.clone_from(&media.name);
    }
}

/// A POST below the object's path sends only changed fields: it may reject those that it cannot change.
pub fn send_changes_below(proposal: &infer::Proposal, operations: &mut Operations) {
    if let Some(call) = &mut operations.update
        && proposal.is(Fact::UpdateBelow)
        && (call.method, &call.body) == (model::Method::Post, &Body::ByMethod)
    {
        call.body = Body::Changed;
    }
}

/// Records a `maxProperties` that the changes of one update may exceed. Such a body cannot be the whole object.
pub fn limit_properties(shapes: &Shapes, resource: &mut model::Resource) {
    // If the create has the limit too, it is that of the object.
    let of_object = shapes
        .create
        .as_ref()
        .and_then(|create| create.max_properties);
    if let (Some(call), Some(schema)) = (&mut resource.operations.update, &shapes.update)
        && let Some(limit) = schema
            .max_properties
            .filter(|limit| *limit < of_object.unwrap_or(schema.properties().len() as u64))
        && matches!(call.body, Body::ByMethod | Body::Changed)
    {
        if call.sends_full_object() {
            call.body = Body::Changed;
        }
        resource.writes.max_properties = limit.try_into().ok();
        let because = format!("one request of the update takes at most {limit} of its properties");
        resource
            .reasons
            .push(infer::reason("update.max_properties", because));
    }
}

/// For an upsert, makes arguments that are described as create-only force replacement. Create and update share one
/// schema there, so only descriptions can show this.
pub fn keep_create_only(operations: &Operations, attributes: &mut AttributeMap) {
    let create = &operations.create;
    if operations
        .update
        .as_ref()
        .is_none_or(|one| (one.method, &one.path) != (create.method, &create.path))
    {
        return;
    }
    for attribute in attributes.values_mut() {
        let is_described = is_create_only(&attribute.description);
        if is_described
            && attribute.sent == Sent::Always
            && presence::is_optional(attribute.presence)
        {
            attribute.keep_when_removed();
            (attribute.sent, attribute.replaces) = (Sent::OnCreate, true);
            let because = "its description allows it only in a create";
            attribute
                .reasons
                .push(infer::reason("sent.described", because));
        }
    }
}

/// Matches texts such as "This can only be set during role creation."
fn is_create_only(description: &str) -> bool {
    let after = description
        .split_once("only be set ")
        .map_or("", |(_, after)| after);
    after
        .split(' ')
        .take(4)
        .any(|word| word.starts_with("creat"))
}

/// Lists in `always` the attributes that a request sends even if they are unchanged, such as required properties in a
/// PATCH: servers that validate would refuse it otherwise.
pub fn send_required(shapes: &Shapes, operations: &mut Operations, attributes: &AttributeMap) {
    if let Some(call) = &mut operations.update {
        call.always = required_in_partial(call, shapes.update.as_deref(), attributes);
        let repeated = repeated_from_path(call, shapes.update.as_deref(), attributes);
        call.always.extend(repeated);
        call.always
            .extend(repeated_id(call, shapes.update.as_deref(), attributes));
        let by_convention = repeated_by_convention(call, attributes);
        call.always.extend(by_convention);
    }
    // A constant is never a change, so a create by PATCH would lack it.
    let mut constants =
        required_in_partial(&operations.create, shapes.create.as_deref(), attributes);
    constants.retain(|name| attributes[name.as_str()].presence == Presence::Constant);
    operations.create.always = constants;
}

/// Adds to `always` the collections with `own: listed` that the update requires. They are sent also without any element.
pub fn send_required_collections(api: &Api, shapes: &Shapes, resource: &mut model::Resource) {
    let (Some(call), Some(schema)) = (&mut resource.operations.update, &shapes.update) else {
        return;
    };
    for address in &resource.owns_listed {
        let outer = address.match_indices('.').map(|(dot, _)| &address[..dot]);
        let chain = outer.chain([address.as_str()]);
        let chain = Vec::from_iter(chain.filter_map(|one| resource.attributes.find(one)));
        let path = Vec::from_iter(chain.iter().flat_map(|one| one.request_path()));
        let is_required =
            json_pointer::property(api, schema, &path).is_some_and(|one| one.required);
        let may_be_null = chain.iter().any(|one| one.presence != Presence::Required);
        if is_required && may_be_null && !call.always.contains(address) {
            call.always.push(address.clone());
        }
    }
}

/// The server-assigned id, if the update's body must repeat it: servers compare it with the path.
fn repeated_id(
    call: &model::Operation,
    schema: Option<&Schema>,
    attributes: &AttributeMap,
) -> Option<String> {
    let mut all = attributes.iter();
    let (name, id) = all.find(|(_, one)| one.is(Fact::ServerAssignedId))?;
    let property = schema?.property(&id.request_property())?;
    (property.required || call.method != model::Method::Patch).then(|| name.clone())
}

/// The attributes that an update has by convention, although they are unchanged or computed.
fn repeated_by_convention(call: &model::Operation, attributes: &AttributeMap) -> Vec<String> {
    if !call.sends_object() || matches!(call.body, Body::JsonPatch | Body::Echo) {
        return Vec::new();
    }
    let is_full = call.sends_full_object();

    let repeated = attributes.iter().filter(|(name, one)| {
        (one.is(Fact::Repeated) || is_full && one.is(Fact::Echoed)) && !call.always.contains(name)
    });
    repeated.map(|(name, _)| name.clone()).collect()
}

/// The attributes that a partial body must have, because the document requires their properties.
fn required_in_partial(
    call: &model::Operation,
    schema: Option<&Schema>,
    attributes: &AttributeMap,
) -> Vec<String> {
    let partial = match call.body {
        Body::ByMethod => call.method == model::Method::Patch,
        Body::Fixed(_) => call.sends_object() && !call.sends_full_object(),
        Body::Changed => true,
        _ => false,
    };
    let patch = call.media_type == "application/json-patch+json";
    let Some(schema) = schema.filter(|_| partial && !patch) else {
        return Vec::new();
    };
    let in_all_variants = |attribute: &model::Attribute| {
        keywords::choice(schema).is_some_and(|choice| choice.required.contains(&attribute.wire))
    };
    let required = attributes.iter().filter(|(_, attribute)| {
        let is_sent = matches!(attribute.sent, Sent::Always | Sent::OnUpdate);
        let configured = attribute.presence != Presence::Computed;
        let alone = !attribute.inline && !attribute.write_only;
        let property = schema.property(&attribute.request_property());
        let required =
            property.is_some_and(|property| property.required) || in_all_variants(attribute);
        let holds_required = match &attribute.kind {
            model::Kind::Object(members) => {
                attribute.inline && members.values().any(in_all_variants)
            }
            _ => false,
        };
        is_sent && configured && (alone && required || holds_required)
    });
    required.map(|(name, _)| name.clone()).collect()
}

/// The attributes of path parameters that the body requires too, without describing them.
fn repeated_from_path(
    call: &model::Operation,
    schema: Option<&Schema>,
    attributes: &AttributeMap,
) -> Vec<String> {
    let undescribed = schema.map(undescribed::undescribed).unwrap_or_default();
    let is_required = |name: &&String| {
        attributes
            .get(*name)
            .is_some_and(|one| undescribed.contains(&one.wire))
    };
    call.path_parameters
        .values()
        .filter(is_required)
        .cloned()
        .collect()
}

/// The mask that the mapping names, or that the document declares under its usual name.
pub(super) fn mask(
    parameters: &Parameters<'_>,
    update: &Operation,
    entry: Option<&OperationMapping>,
    call: &model::Operation,
    sink: &mut Sink,
) -> Option<Mask> {
    let api = parameters.api;
    let mapped_name = entry.and_then(|entry| entry.mask.as_deref());
    let is_mask = |name: &str| match mapped_name {
        Some(mapped_name) => mapped_name == name,
        None => infer::is_mask(name),
    };
    let mut query = update
        .parameters_in(Location::Query)
        .filter(|parameter| is_mask(&parameter.name));
    let found = query.find(|parameter| mapped_name.is_some() || !parameters.wants(parameter));
    if let Some(parameter) = found.filter(|found| !call.query.contains_key(&found.name)) {
        let schema = parameter.schema.as_ref().map(|schema| api.schema(schema));
        let list = schema.is_some_and(|schema| matches!(schema.shape, Shape::Array(_)));
        return Some(match list && parameter.style != Some(Style::Commas) {
            true => Mask::Repeated(parameter.name.clone()),
            false => Mask::Joined(parameter.name.clone()),
        });
    }
    let body = update.body().and_then(|body| body.schema.as_ref());
    let body = body.map(|schema| infer::flat(api, schema));
    let properties = body
        .as_ref()
        .map(|body| body.properties())
        .unwrap_or_default();
    // The object may have a `fieldMask` of its own.
    let response = update.success().map(|schema| infer::flat(api, schema));
    let is_returned = |name: &str| {
        response
            .as_ref()
            .is_some_and(|object| object.property(name).is_some())
    };
    let is_of_object =
        |name: &str| mapped_name.is_none() && fold(name) == "fieldmask" && is_returned(name);
    let found = properties
        .iter()
        .filter(|property| is_mask(&property.name) && !is_of_object(&property.name))
        .find_map(|property| body_mask(api, property));
    if let (None, Some(entry), Some(name)) = (&found, entry, mapped_name) {
        let in_query = update
            .parameters
            .iter()
            .map(|parameter| parameter.name.clone());
        let known = in_query.chain(properties.iter().map(|property| property.name.clone()));
        let message = format!(
            "`{}` has no query parameter or string body property named `{name}`",
            update.call()
        );
        unmatched(
            sink,
            &entry.position.child("mask"),
            message,
            name,
            known.collect(),
        );
    }
    found
}

/// A `FieldMask` is one string in JSON (AIP-161), but some gateways keep its list of `paths`.
fn body_mask(api: &Api, property: &Property) -> Option<Mask> {
    let schema = api.schema(&property.schema);
    let pointer = json_pointer::of(&[&property.name]);
    let place = match schema.shape {
        Shape::String => property.name.clone(),
        Shape::Array(_) => format!("{pointer}/*"),
        _ if schema.property("paths").is_some() => format!("{pointer}/paths/*"),
        _ => return None,
    };
    Some(Mask::Body(place))
}
