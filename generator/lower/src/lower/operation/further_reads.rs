//! Lowers additional read requests (a list under the mapping's `read`). The provider sends them after the main read,
//! and merges their responses into the object.

mod built_object;
mod only_element;

use super::{pagination, request};
use crate::diagnostic::{Code, Diagnostic, Sink};
use crate::infer::{self, json_pointer};
use crate::lower::attribute::relocated::is_called;
use crate::lower::body::envelope;
use crate::lower::body::template;
use crate::lower::context::{Context, Subject};
use crate::lower::field::per_body::Shapes;
use crate::lower::field::secrets;
use crate::lower::reference::lookup;
use crate::mapping::{FurtherRead, OperationMapping, ThenMapping};
use crate::model::{self, Body, ThenRole};
use crate::model::{Attribute, AttributeMap, Resource, Returned, Then};
use crate::naming;
use crate::openapi::Schema;
use crate::openapi::{Method, Operation, Property, Shape};
use crate::source::Position;
use std::collections::BTreeMap;
use std::rc::Rc;
use tfsdk_conventions::PropertyPath;
use tfsdk_conventions::collections::OrderBy;

/// One further read.
pub struct Part<'a> {
    pub call: &'a Operation,
    pub entry: &'a OperationMapping,
    /// JSON Pointer to the value in the response.
    pub unwraps: String,
    pub place: Place,
}

/// How the response is merged into the object.
pub enum Place {
    /// These properties of the response become properties of the object.
    Merged(Vec<String>),
    Value(String),
    List(String),
}

impl Part<'_> {
    pub fn properties(&self) -> &[String] {
        match &self.place {
            Place::Merged(names) => names,
            Place::Value(name) | Place::List(name) => std::slice::from_ref(name),
        }
    }

    /// The names of the attributes that it returns.
    pub fn attributes(&self, attributes: &AttributeMap) -> Vec<String> {
        let supplied = attributes.iter().filter(|(_, one)| self.supplies(one));
        supplied.map(|(name, _)| name.clone()).collect()
    }

    fn supplies(&self, attribute: &Attribute) -> bool {
        let path = json_pointer::normalize(&attribute.wire);
        let is_inside =
            |name: &String| PropertyPath::new(&path).is_within(&json_pointer::of(&[name]));
        attribute.returned == Returned::Always
            && !attribute.inline
            && self.properties().iter().any(is_inside)
    }

    /// The request, which supplies `attributes`.
    pub fn lower(
        &self,
        context: Context<'_>,
        bound: &BTreeMap<String, String>,
        attributes: Vec<String>,
        sink: &mut Sink,
    ) -> Then {
        let (api, entry) = (context.api, Some(self.entry));
        let mut call = request::lower(api, context.servers, self.call, bound, entry);
        call.unwraps.clone_from(&self.unwraps);
        // For a further read, `wraps` is the response's location in the object.
        if let Some((wrap, body)) = self.entry.wrap.as_ref().zip(template::parse(self.entry)) {
            call.body = Body::Fixed(template::wrapped(wrap, body).to_string());
        } else if call.method == model::Method::Post && self.entry.body.is_none() {
            call.body = self
                .call
                .body()
                .map_or(Body::None, |_| Body::Fixed("{}".to_owned()));
        }
        call.wraps = match &self.place {
            Place::Merged(_) => String::new(),
            Place::Value(name) => json_pointer::of(&[name]),
            Place::List(name) => {
                pagination::decide(api, self.call, entry, &mut call, sink);
                json_pointer::of(&[name]) + "/*"
            }
        };
        Then::further_read(call, attributes)
    }
}

const KEEP_OR_REMOVE: &str = "name an attribute for its response under `into`, or remove it";

/// Adds what the mapping's further reads return to the read's schema.
pub fn merge<'a>(subject: Subject<'a>, shapes: &mut Shapes, sink: &mut Sink) -> Vec<Part<'a>> {
    let reads = subject.entry.map_or(&[][..], |entry| &entry.parts.reads);
    let Some(main) = shapes.read.as_deref().filter(|_| !reads.is_empty()) else {
        return Vec::new();
    };
    let mut merged = main.clone();
    // Lowered objects are cached by position.
    merged.position = main.position.child(&subject.proposal.name);
    let Shape::Object(object) = &mut merged.shape else {
        return Vec::new();
    };
    let sent = sent(subject, shapes);
    let add = |read| add(subject, read, &sent, &mut object.properties, sink);
    let parts = reads.iter().filter_map(add).collect();
    object.properties.order_by(|a, b| a.name.cmp(&b.name));
    shapes.read = Some(Rc::new(merged));
    parts
}

/// Resolves one further read, and adds what it returns to the object's `properties`. Reports one that adds nothing.
fn add<'a>(
    subject: Subject<'a>,
    read: &'a FurtherRead,
    sent: &[Property],
    properties: &mut Vec<Property>,
    sink: &mut Sink,
) -> Option<Part<'a>> {
    let (api, entry) = (subject.context.api, &read.operation);
    let call = get(subject, entry, sink)?;
    let is_described = |schema: &&Position| !api.takes_any_object(&api.schema(schema));
    let described = call.success().filter(is_described).cloned();
    let response = described.or_else(|| assumed(subject, read, (sent, properties)));
    let Some(response) = &response.or_else(|| call.success().cloned()) else {
        refuse(
            call,
            entry,
            "has no response schema, and earlier reads return all arguments",
            KEEP_OR_REMOVE,
            sink,
        );
        return None;
    };
    envelope::report(api, call, Some(entry), sink);
    let noun = infer::fixed_segments(&call.path).pop().unwrap_or_default();
    let (unwraps, position) = envelope::response(api, response, &noun.into(), Some(entry));
    let schema = infer::flat(api, &position);
    if !matches!(schema.shape, Shape::Array(Some(_))) {
        only_element::report(subject.context, (call, response), entry, &unwraps, sink);
    }
    let into = read.into.clone().or_else(|| {
        let envelope = json_pointer::steps(&unwraps).pop();
        let called = envelope.as_deref().unwrap_or(noun);
        written_object(subject, (called, &schema), sent, properties)
    });
    let name = || into.as_deref().unwrap_or(noun).to_owned();
    let is_bare = unwraps.is_empty() && into.is_none();
    let place = match &schema.shape {
        Shape::Array(Some(_))
            if is_bare && let Some(names) = built_object::properties(subject, entry) =>
        {
            let is_new = |property: &&Property| {
                names.contains(&property.name)
                    && properties.iter().all(|known| known.name != property.name)
            };
            let mut arguments = Vec::from_iter(sent.iter().filter(is_new).cloned());
            properties.append(&mut arguments);
            Place::Merged(names)
        }
        Shape::Array(Some(_)) => Place::List(name()),
        Shape::Object(object) if into.is_none() && !object.properties.is_empty() => {
            let mut new = object.properties.clone();
            new.retain(|one| properties.iter().all(|known| known.name != one.name));
            let names = new.iter().map(|one| one.name.clone()).collect();
            properties.append(&mut new);
            Place::Merged(names)
        }
        _ => Place::Value(name()),
    };
    if entry.pagination.is_some() && !matches!(place, Place::List(_)) {
        let problem = "does not return a list, so `pagination` does not apply";
        refuse(call, entry, problem, "name the list with `unwrap`", sink);
    }
    match &place {
        Place::Merged(names) if names.is_empty() => {
            let problem = "returns only properties that an earlier read has";
            refuse(call, entry, problem, KEEP_OR_REMOVE, sink);
            return None;
        }
        Place::Merged(_) => {}
        Place::Value(name) | Place::List(name) => {
            let is_scalar = |schema: &Position| infer::is_single(&infer::flat(api, schema).shape);
            let is_taken = |one: &Property| one.name == *name && is_scalar(&one.schema);
            if read.into.is_some() && !is_scalar(&position) && properties.iter().any(is_taken) {
                let problem = format!("would replace the object's scalar property `{name}`");
                refuse(
                    call,
                    entry,
                    &problem,
                    "choose another name for `into`",
                    sink,
                );
                return None;
            }
            properties.retain(|one| one.name != *name);
            properties.push(Property {
                name: name.clone(),
                required: false,
                schema: position,
            });
        }
    }
    Some(Part {
        call,
        entry,
        unwraps,
        place,
    })
}

/// The object of a request whose members the `response` has, if the mapping keeps that object as one attribute. Merged
/// into the root, they would be attributes of their own, and nothing would read the object.
fn written_object(
    subject: Subject<'_>,
    (called, response): (&str, &Schema),
    sent: &[Property],
    known: &[Property],
) -> Option<String> {
    let returned = response.properties();
    let has = |all: &[Property], name: &str| all.iter().any(|one| one.name == name);
    let is_returned = |object: &Property| {
        let schema = infer::flat(subject.context.api, &object.schema);
        let is_member = |one: &&Property| has(schema.properties(), &one.name);
        let shared = returned.iter().filter(is_member).count();
        shared > 0 && (object.name == called || shared == returned.len())
    };
    let mut unread = sent
        .iter()
        .filter(|one| !has(known, &one.name) && !has(returned, &one.name));
    let object = unread.find(|one| is_kept_whole(subject, &one.name) && is_returned(one))?;
    Some(object.name.clone())
}

/// Whether the mapping addresses `property` or a member of it, and neither ignores it nor says where it is read from.
fn is_kept_whole(subject: Subject<'_>, property: &str) -> bool {
    let Some(entry) = subject.entry else {
        return false;
    };
    let is_within =
        |address: &str| is_called(property, address.split('.').next().unwrap_or_default());
    let mut is_addressed = false;
    for (address, attribute) in entry.attributes.iter().filter(|(one, _)| is_within(one)) {
        if attribute.from.is_some() || attribute.ignore && !address.contains('.') {
            return false;
        }
        is_addressed = true;
    }
    let is_in_body = |then: &ThenMapping| match &then.operation.body {
        Some(Body::Only(names)) => names.iter().any(|name| is_within(name)),
        _ => false,
    };
    is_addressed || entry.then.iter().any(is_in_body)
}

/// The operation that `entry` names, if it can be a read.
pub fn get<'a>(
    subject: Subject<'a>,
    entry: &OperationMapping,
    sink: &mut Sink,
) -> Option<&'a Operation> {
    let api = subject.context.api;
    let call = &api.operations[lookup::find(api, entry, sink)?];
    let (problem, help) = match (call.method, &entry.body) {
        (Method::Get | Method::Post, None | Some(Body::Fixed(_) | Body::None)) => {
            return Some(call);
        }
        (Method::Get | Method::Post, _) => (
            "reads, so its `body` must be a template",
            "write the JSON that it takes, with attribute names in braces for their values",
        ),
        _ => (
            "is neither a `GET` nor a `POST`",
            "name an operation that reads",
        ),
    };
    refuse(call, entry, problem, help, sink);
    None
}

/// The schema assumed for an undescribed response: the arguments that earlier reads lack, under their `from` names.
fn assumed(
    subject: Subject<'_>,
    read: &FurtherRead,
    (sent, known): (&[Property], &[Property]),
) -> Option<Position> {
    let (api, position) = (subject.context.api, &read.operation.position);
    let place = |property: &Property| {
        let entry = subject
            .entry?
            .attributes
            .get(&naming::property(&property.name).ok()?)?;
        <[String; 1]>::try_from(json_pointer::steps(entry.from.as_ref()?))
            .ok()
            .map(|[only]| only)
    };
    let placed = sent.iter().map(|one| Property {
        name: place(one).unwrap_or_else(|| one.name.clone()),
        required: false,
        schema: one.schema.clone(),
    });
    let mut lacking = placed.filter(|one| {
        known.iter().all(|other| other.name != one.name) && !secrets::is_secret_key(&one.name)
    });
    match &read.into {
        Some(into) => Some(lacking.find(|one| one.name == *into).map_or_else(
            || api.derive(position, "any", Schema::default()),
            |one| one.schema,
        )),
        None => {
            let properties = Some(Vec::from_iter(lacking)).filter(|all| !all.is_empty())?;
            Some(api.derive(
                position,
                "assumed",
                Schema::of_properties(properties, position),
            ))
        }
    }
}

/// The properties of all requests that write the object.
fn sent(subject: Subject<'_>, shapes: &Shapes) -> Vec<Property> {
    let api = subject.context.api;
    let following = subject
        .entry
        .iter()
        .flat_map(|entry| &entry.then)
        .filter_map(|then| {
            let (entry, operation) = (
                &then.operation,
                &api.operations[lookup::index(api, then.operation.named()?)?],
            );
            let object = envelope::request(
                api,
                operation,
                &subject.proposal.noun.as_str().into(),
                Some(entry),
            )
            .1
            .map(|one| infer::flat(api, &one));
            template::Request {
                api,
                operation,
                entry,
                known: shapes,
                echoes: false,
            }
            .schema(object.as_ref())
            .or(object)
        });
    let bodies = Vec::from_iter(
        shapes
            .create
            .iter()
            .chain(&shapes.update)
            .cloned()
            .chain(following),
    );
    bodies
        .iter()
        .flat_map(|body| body.properties())
        .cloned()
        .collect()
}

pub fn refuse(
    call: &Operation,
    entry: &OperationMapping,
    problem: &str,
    help: &str,
    sink: &mut Sink,
) {
    sink.push(
        Diagnostic::error(Code::MappingValue, format!("`{}` {problem}", call.call()))
            .at(&entry.position, "")
            .help(help),
    );
}

/// Stops reading attributes that overrides have ignored or made unread.
pub fn drop_unused(resource: &mut Resource) {
    let attributes = &resource.attributes;
    let is_read = |name: &String| {
        let attribute = attributes.get(name);
        attribute.is_some_and(|one| one.returned == Returned::Always)
    };
    resource.operations.then.retain_mut(|then| {
        let ThenRole::Read(supplied) = &mut then.role else {
            return true;
        };
        supplied.retain(is_read);
        !supplied.is_empty()
    });
}
