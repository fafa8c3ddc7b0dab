//! Adds computed attributes for values that only the create response has, such as a generated secret. No read could
//! recover them, so the state keeps them.
//!
//! The attributes pass handles a response that is the object itself. This covers envelopes and other responses, and
//! runs after the identity pass, which it must not affect.

use crate::infer::evidence::fields::own_key;
use crate::infer::{self, json_pointer, wording};
use crate::lower::attribute::from_field;
use crate::lower::attribute::scope::Updatable;
use crate::lower::body::envelope;
use crate::lower::context::Subject;
use crate::lower::field::per_body::{PerBody, Shapes};
use crate::lower::field::{Field, Occurrence};
use crate::lower::identity::id_evidence::is_id_name;
use crate::lower::operation::crud::Crud;
use crate::lower::resource::phases::object;
use crate::mapping::OperationMapping;
use crate::model::{Attribute, Fact, Kind, PlanRule, Presence, Resource, Returned, Topic};
use crate::naming;
use crate::openapi::{Api, Operation, Schema, Shape};
use crate::source::{Pointer, Position};
use std::rc::Rc;
use tfsdk_conventions::envelope::{is_metadata, is_report, is_short_report};
use tfsdk_conventions::status::TASK_NOUNS;
use tfsdk_conventions::{id, secret};

/// Levels of objects that are searched for a secret.
const DEEPEST: usize = 2;

/// A property of the create's response.
struct Found {
    /// The path from the object or the envelope that has it.
    path: Vec<String>,
    schema: Position,
    is_secret: bool,
}

/// Adds an attribute for each such value, or makes an existing optional argument keep the generated value.
pub fn add(subject: Subject<'_>, crud: &Crud<'_>, shapes: &Shapes, resource: &mut Resource) {
    if object::returns_parent(subject, crud) {
        return;
    }
    let noun = &subject.proposal.noun;
    for found in find(subject, crud, shapes, resource) {
        let wire = match &found.path[..] {
            [only] => only.clone(),
            deeper => json_pointer::of(deeper),
        };
        let has_it = |one: &&mut Attribute| {
            let is_kept = one.returned == Returned::Never && one.presence == Presence::Computed;
            one.wire == wire || is_kept && one.wire == found.path[0]
        };
        if let Some(known) = resource.attributes.values_mut().find(has_it) {
            keep_generated(shapes, &found, known);
            continue;
        }
        let name = naming::root_property(&found.path.join("_"), noun).map(|one| one.name);
        match name
            .ok()
            .filter(|name| !resource.attributes.contains_key(name))
        {
            Some(name) => {
                let attribute = lower(subject, &found, wire, &name);
                resource.attributes.extend(attribute.map(|one| (name, one)));
            }
            None => resource.reasons.push(Fact::Dropped.because(format!(
                "`{wire}` of the create response is left out: it has no free attribute name"
            ))),
        }
    }
}

/// The secrets, and the other values of the object that neither a read nor an update returns.
fn find(subject: Subject<'_>, crud: &Crud<'_>, shapes: &Shapes, resource: &Resource) -> Vec<Found> {
    let (api, noun) = (subject.context.api, &subject.proposal.noun);
    let (operations, entry) = (&resource.operations, subject.step(|entry| &entry.create));
    let created = levels(api, crud.create, &operations.create.unwraps, entry);
    let (mut all, response) = (Vec::new(), infer::flat(api, &crud.response));
    for (depth, level) in created.iter().enumerate() {
        let read = shapes
            .read
            .as_deref()
            .filter(|_| depth == 0)
            .unwrap_or(&response);
        let mut properties = level.properties().iter();
        let is_object = depth == 0 && properties.any(|one| read.property(&one.name).is_some());
        let mut found = Vec::new();
        search(api, (level, Some(read)), &[], &mut found);
        // A number outside of the object counts something, or is a version.
        found.retain(|one| {
            is_object || one.is_secret || api.schema(&one.schema).shape == Shape::String
        });
        all.extend(found);
    }
    all.retain(|one| !contains(api, &crud.response, &one.schema, DEEPEST + 1));
    let updated = crud.update.zip(operations.update.as_ref());
    let updated = updated
        .map(|(update, call)| levels(api, update, &call.unwraps, subject.step(|one| &one.update)));
    let is_task = wording::has_status(crud.create, "202")
        || created
            .first()
            .is_some_and(|one| has_only_other_id(one, noun));
    let parameters = infer::parameters(&crud.reading.named.path);
    all.retain(|found| {
        let property = &found.path[0];
        let name = naming::attribute(property).unwrap_or_default();
        let is_value = !is_task
            && !is_id_name(&name)
            && own_key(&name, noun).is_none()
            && !describes_call(property)
            && !updated
                .iter()
                .flatten()
                .any(|one| one.property(property).is_some());
        let is_in_path = found.path.len() == 1
            && parameters
                .iter()
                .any(|one| naming::fold(one) == naming::fold(property));
        !is_in_path && (found.is_secret || is_value)
    });
    all
}

/// Whether the schema at `wanted` is that of a property of `schema`, at most `depth` levels down.
fn contains(api: &Api, schema: &Position, wanted: &Position, depth: usize) -> bool {
    let schema = api.schema(schema);
    let below = |inner| depth > 0 && contains(api, inner, wanted, depth - 1);
    match &schema.shape {
        Shape::Array(Some(element)) => below(element),
        _ => (schema.properties().iter()).any(|one| one.schema == *wanted || below(&one.schema)),
    }
}

/// The object of a response, then each envelope around it, without what it wraps.
fn levels(
    api: &Api,
    write: &Operation,
    unwraps: &str,
    entry: Option<&OperationMapping>,
) -> Vec<Rc<Schema>> {
    let pointer = json_pointer::normalize(unwraps);
    let undocumented = envelope::undocumented(api, write, entry);
    let pointer = pointer.strip_prefix(&undocumented).unwrap_or(&pointer);
    let schema = |at: &str| {
        Some(infer::flat(
            api,
            &json_pointer::schema_at(api, write.success()?, at)?,
        ))
    };
    let outer = pointer.rmatch_indices('/').filter_map(|(at, _)| {
        let inner = Vec::from_iter(Pointer::parse(&pointer[at..]).segments().take(1));
        let level = schema(&pointer[..at])?;
        Some(Rc::new(api.without(&level, &inner)))
    });
    [schema(pointer).unwrap_or_default()]
        .into_iter()
        .chain(outer)
        .collect()
}

/// Whether the response's only ids are those of a task, as in `{"task_id": 7}`.
fn has_only_other_id(response: &Schema, noun: &str) -> bool {
    let names = response
        .properties()
        .iter()
        .filter_map(|one| naming::attribute(&one.name).ok());
    let ids = Vec::from_iter(names.filter(|name| is_id_name(name)));
    let is_task = |name: &String| TASK_NOUNS.iter().any(|task| name.starts_with(task));
    !ids.is_empty()
        && ids
            .iter()
            .all(|name| is_task(name) && own_key(name, noun).is_none())
}

fn describes_call(property: &str) -> bool {
    let name = naming::fold(property);
    is_report(&name)
        || is_metadata(&name)
        || is_short_report(&name)
        || id::is_self_link(&name) && name != "url"
}

/// Collects the strings and numbers of `object` that `read` lacks. Lists and nested values count only as secrets.
fn search(
    api: &Api,
    (object, read): (&Schema, Option<&Schema>),
    above: &[String],
    all: &mut Vec<Found>,
) {
    for property in object.properties() {
        let shown = read.and_then(|read| read.property(&property.name));
        if shown.is_some_and(|one| one.schema == property.schema) {
            continue;
        }
        let schema = api.schema(&property.schema);
        let path = [above, std::slice::from_ref(&property.name)].concat();
        if !schema.properties().is_empty() && above.len() < DEEPEST {
            let shown = shown.map(|one| infer::flat(api, &one.schema));
            search(api, (&schema, shown.as_deref()), &path, all);
        } else if shown.is_none() && !schema.write_only && schema.values.is_empty() {
            let is_secret = is_secret(api, &property.name, &schema, above.is_empty());
            let is_string_or_number =
                matches!(schema.shape, Shape::String | Shape::Integer | Shape::Number);
            if is_secret || is_string_or_number && above.is_empty() {
                let schema = property.schema.clone();
                all.push(Found {
                    path,
                    schema,
                    is_secret,
                });
            }
        }
    }
}

fn is_secret(api: &Api, property: &str, schema: &Schema, is_at_root: bool) -> bool {
    let name = naming::attribute(property).unwrap_or_default();
    match &schema.shape {
        Shape::Array(Some(element)) => {
            api.schema(element).shape == Shape::String && secret::is_likely(&name)
        }
        // A string of `tokens` is a count.
        Shape::String => {
            secret::is_likely(&name) && !name.ends_with("tokens")
                || is_at_root && secret::may_be_generated(&name) && !name.ends_with("public_key")
                || schema.format == "password"
                || secret::is_described(&name, &schema.description)
        }
        _ => false,
    }
}

fn lower(subject: Subject<'_>, found: &Found, wire: String, name: &str) -> Option<Attribute> {
    let created = Some(Occurrence {
        required: false,
        schema: found.schema.clone(),
    });
    let field = Field {
        wire,
        bodies: PerBody {
            created,
            ..PerBody::default()
        },
        ..Field::default()
    };
    let scope = subject.scope(&Position::default(), Updatable::No);
    let mut attribute = from_field::lower(
        subject.context.api,
        &field,
        &Shapes::default(),
        &scope,
        name,
    )?;
    if found.is_secret && !attribute.sensitive {
        attribute.sensitive = true;
        let because = "a key that is returned only once is a secret";
        attribute
            .reasons
            .push(infer::reason("sensitive.shown_once", because));
    }
    Some(attribute)
}

/// Makes an optional argument computed if the server generates it when omitted. A response that shares the request's
/// schema only echoes it.
fn keep_generated(shapes: &Shapes, found: &Found, attribute: &mut Attribute) {
    let sent = shapes
        .create
        .as_ref()
        .and_then(|one| one.property(&attribute.wire));
    if sent.is_none_or(|one| found.is_secret && one.schema != found.schema)
        && (attribute.presence, attribute.returned) == (Presence::Optional, Returned::Never)
        && attribute.kind == Kind::String
        && !attribute.write_only
    {
        (attribute.presence, attribute.plan) =
            (Presence::OptionalComputed, PlanRule::KeepsPriorValue);
        attribute.reset = None;
        attribute.redecide(&[Topic::PRESENCE, Topic::REMOVAL]);
        let because = "unless it is configured, only the create response has it, so Terraform keeps that value";
        attribute
            .reasons
            .push(infer::reason("presence.generated", because));
    }
}
