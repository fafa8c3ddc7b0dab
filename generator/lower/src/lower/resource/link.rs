//! Handles creates that link an existing object, such as `POST /teams/{id}/members` with the user's `id`. The request
//! often shares that object's schema, in which the id is read-only; this makes it an argument.

use crate::infer::evidence::fields::{self, own_key};
use crate::infer::evidence::meaning::Meaning;
use crate::infer::{self, Form, json_pointer, safety};
use crate::lower::context::Subject;
use crate::lower::decided::{self, EntryKey, OperationKey};
use crate::lower::field::Occurrence;
use crate::lower::field::per_body::Shapes;
use crate::lower::identity::{Identity, key_attribute};
use crate::model::{Attribute, AttributeMap, Fact, Presence, Resource, Sent};
use crate::naming::{self, Verb};
use crate::openapi::{Api, Method, Operation, Property, Schema, Shape};
use std::rc::Rc;
use tfsdk_conventions::id;

/// Lets the request send the read-only id of the object that it refers to. Returns that property, if it is at the root.
pub fn make_id_writable(
    subject: Subject<'_>,
    create: &Operation,
    shapes: &mut Shapes,
) -> Option<String> {
    let (api, noun) = (subject.context.api, &subject.proposal.noun);
    let request = shapes.create.as_mut().filter(|_| is_inferred(subject))?;
    let key = read_only_key(api, request, noun).filter(|_| is_on_collection(subject, create))?;
    let is_only_key = !has_writable(api, request);
    let is_link = match safety::links(create) {
        true => is_only_key || has_own_create(subject, create),
        false => {
            is_only_key
                && !Meaning::of(create).states(Verb::Create)
                && (has_own_create(subject, create)
                    || is_only_required(request, key) && needs_body(create))
        }
    };
    let name = is_link.then(|| key.name.clone())?;
    make_writable(api, Rc::make_mut(request), &name);
    Some(name)
}

/// Whether the mapping leaves it to inference what the create sends and which attribute is the id.
fn is_inferred(subject: Subject<'_>) -> bool {
    let entry = subject.user_entry();
    let create = entry.and_then(|entry| entry.create.as_ref());
    !decided::in_operation(create, &[OperationKey::Body])
        && !decided::in_entry(entry, &[EntryKey::Id, EntryKey::To])
        && !decided::has_attribute_entry(entry, "id")
}

fn is_on_collection(subject: Subject<'_>, create: &Operation) -> bool {
    subject.proposal.form == Form::Item && !Meaning::of(create).route.has_item()
}

fn needs_body(create: &Operation) -> bool {
    create.request.as_ref().is_some_and(|one| one.required)
}

fn is_only_required(object: &Schema, key: &Property) -> bool {
    let mut others = object
        .properties()
        .iter()
        .filter(|one| one.name != key.name);
    key.required && others.all(|one| !one.required || one.name == "type")
}

/// Whether another POST with fewer parents creates these objects, as `POST /users` does for `POST /teams/{id}/users`.
fn has_own_create(subject: Subject<'_>, create: &Operation) -> bool {
    let api = subject.context.api;
    let noun = infer::fixed_segments(&create.path).pop();
    let request = |one| fields::request(one).map(|body| api.schema(body).position.clone());
    api.operations.iter().any(|other| {
        other.method == Method::Post
            && other.path.trim_end_matches('/').rsplit('/').next() == noun
            && infer::parameters(&other.path).len() < infer::parameters(&create.path).len()
            && (request(other) != request(create) || safety::links(create))
    })
}

fn read_only_key<'a>(api: &Api, object: &'a Schema, noun: &str) -> Option<&'a Property> {
    object.properties().iter().find(|one| {
        own_key(&one.name, noun).is_some_and(|kind| id::OPAQUE.contains(&kind))
            && !is_writable(api, one)
    })
}

fn is_writable(api: &Api, property: &Property) -> bool {
    let schema = api.schema(&property.schema);
    !schema.read_only || schema.write_only
}

fn has_writable(api: &Api, object: &Schema) -> bool {
    object.properties().iter().any(|one| is_writable(api, one))
}

/// Makes `key` a required, writable property, and likewise a required `type`.
fn make_writable(api: &Api, reference: &mut Schema, key: &str) {
    let Shape::Object(object) = &mut reference.shape else {
        return;
    };
    let needed = object.properties.iter_mut();
    for one in needed.filter(|one| one.name == key || one.name == "type" && one.required) {
        let writable = Occurrence::from(&*one).changed(api, "link", |one| one.read_only = false);
        (one.schema, one.required) = (writable.schema, true);
    }
}

/// Splits the id in two where the create sends the linked object's id and returns the link's own: `user_id` becomes the
/// argument, and `id` is computed. `writable_key` is the result of [`make_id_writable`].
pub fn separate_id(
    subject: Subject<'_>,
    (shapes, writable_key): (&Shapes, Option<&str>),
    identity: &Identity,
    attributes: &mut AttributeMap,
) -> Option<()> {
    let (api, name) = (subject.context.api, identity.id()?);
    let own = attributes
        .get(name)
        .filter(|one| one.presence == Presence::Required)?;
    shapes
        .created
        .as_ref()?
        .property(&own.wire)
        .filter(|_| is_inferred(subject))?;
    let (target, wire) = match writable_key {
        Some(key) if key == own.wire => (subject.proposal.noun.clone(), own.wire.clone()),
        _ => {
            let target =
                target(api, shapes, &own.wire).filter(|_| id::OPAQUE.contains(&name.as_str()))?;
            (
                naming::attribute(&target).ok()?,
                json_pointer::of(&[&target, &own.wire]),
            )
        }
    };
    let argument_name =
        Some(format!("{target}_{name}")).filter(|one| !attributes.contains_key(one))?;
    let mut argument = own.clone();
    if wire != own.wire {
        argument.sent_at = json_pointer::of(&[&own.wire]);
    }
    argument.wire = wire;
    argument.reasons.retain(|one| !one.is(Fact::FillsId));
    let because = "the create takes the id of the object that it refers to";
    argument
        .reasons
        .push(infer::reason("field.reference", because));
    let own = attributes.get_mut(name)?;
    key_attribute::leave_to_server(own);
    own.reasons.retain(|one| !one.is(Fact::ServerAssignedId));
    attributes.insert(argument_name, argument);
    Some(())
}

/// The one property of the read response that holds the linked object: it has all properties of the request, while the
/// response itself has only `key`.
fn target(api: &Api, shapes: &Shapes, key: &str) -> Option<String> {
    let (request, read) = (shapes.create.as_ref()?, shapes.read.as_ref()?);
    let sent = Vec::from_iter(
        request
            .properties()
            .iter()
            .filter(|one| is_writable(api, one)),
    );
    let is_foreign = |one: &&Property| one.name == key || read.property(&one.name).is_none();
    (sent.len() > 1 && sent.iter().all(is_foreign)).then_some(())?;
    let mut members = read.properties().iter().filter(|member| {
        let inner = api.schema(&member.schema);
        sent.iter().all(|one| inner.property(&one.name).is_some())
    });
    let only = members.next().filter(|_| members.next().is_none())?;
    Some(only.name.clone())
}

/// Fails if the create must specify what to add, but the resource has no argument for that.
pub fn check(subject: Subject<'_>, create: &Operation, resource: &Resource) -> Result<(), String> {
    let call = &resource.operations.create;
    let is_sent = |(name, one): (&String, &Attribute)| {
        matches!(one.sent, Sent::Always | Sent::OnCreate)
            && is_settable(one)
            && !call.path_parameters.values().any(|other| other == name)
    };
    let has_argument = resource.attributes.iter().any(is_sent)
        || call.arguments().any(|one| one.attribute().is_some());
    if has_argument || subject.user_entry().is_some() || !is_on_collection(subject, create) {
        return Ok(());
    }
    let api = subject.context.api;
    let has_properties =
        fields::request(create).is_some_and(|body| !infer::flat(api, body).properties().is_empty());
    let has_constant = resource
        .attributes
        .values()
        .any(|one| one.presence == Presence::Constant);
    let is_needed = safety::links(create)
        || needs_body(create)
            && has_properties
            && !has_constant
            && !Meaning::of(create).states(Verb::Create);
    match is_needed {
        true => Err(format!(
            "`{}` has no writable property that says what to add",
            create.call()
        )),
        false => Ok(()),
    }
}

fn is_settable(attribute: &Attribute) -> bool {
    let members = attribute.kind.object().filter(|all| !all.is_empty());
    attribute.presence.is_argument() && members.is_none_or(|all| all.values().any(is_settable))
}
