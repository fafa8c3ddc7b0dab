//! Lowers follow-up requests (the mapping's `then`), which the provider sends beside a create, update or delete, and
//! makes the attributes that they send configurable.

use super::{stated_update, switches};
use crate::diagnostic::{Code, Diagnostic, Sink};
use crate::infer;
use crate::lower::attribute::object;
use crate::lower::attribute::scope::{Scope, Updatable};
use crate::lower::body::envelope;
use crate::lower::body::template;
use crate::lower::context::{Context, Subject};
use crate::lower::field::per_body::Shapes;
use crate::lower::identity::key_changes::Keys;
use crate::lower::identity::origins::{Origins, Purpose};
use crate::lower::operation::arguments::Parameters;
use crate::lower::operation::further_reads::Part;
use crate::lower::operation::parameter_names::Names;
use crate::lower::operation::request;
use crate::lower::reference::lookup::{find, unmatched};
use crate::mapping::{ResourceMapping, ThenMapping};
use crate::model::{
    Attribute, AttributeMap, Body, Fact, Operations, PlanRule, Presence, Reset, Sent, Then, When,
    mentioned,
};
use crate::naming;
use crate::openapi::Schema;
use crate::openapi::{Api, Operation};
use crate::source::Position;
use std::collections::{BTreeMap, BTreeSet};
use std::rc::Rc;
use tfsdk_conventions::placeholder;

/// A resource while its follow-up requests are lowered. `members`, `subpaths` and `rename` add methods.
#[derive(Clone, Copy)]
pub struct FollowUps<'a> {
    pub subject: Subject<'a>,
    pub parameters: Parameters<'a>,
    pub read: &'a Operation,
    /// The schema of the read response.
    pub read_schema: &'a Position,
    pub parts: &'a [Part<'a>],
    pub shapes: &'a Shapes,
    /// The attribute name for each query, header and cookie parameter.
    pub names: &'a Names,
    /// The attribute name for each path parameter.
    pub bound: &'a BTreeMap<String, String>,
    pub origins: Origins<'a>,
    pub keys: &'a Keys,
}

/// The operations that the mapping names in `then` and `members`, and as further reads.
pub fn used(api: &Api, entry: Option<&ResourceMapping>) -> Vec<usize> {
    let mut discarded = Sink::default();
    let Some(entry) = entry else {
        return Vec::new();
    };
    let reads = entry.parts.reads.iter().map(|read| &read.operation);
    let sets = entry.parts.members.values();
    let edits = sets.flat_map(|set| {
        [&set.add, &set.remove]
            .into_iter()
            .chain(&set.list)
            .chain(&set.update)
    });
    let calls = entry.then.iter().map(|then| &then.operation);
    let all = calls.chain(reads).chain(edits);
    all.filter_map(|call| find(api, call, &mut discarded))
        .collect()
}

impl<'a> FollowUps<'a> {
    /// Adds the mapping's follow-up requests, then the inferred ones. Attributes that only they send become arguments.
    pub fn lower(
        &self,
        operations: &mut Operations,
        attributes: &mut AttributeMap,
        sink: &mut Sink,
    ) {
        let steps = self.parameters.entry.into_iter().flat_map(|one| &one.then);
        for entry in steps {
            if entry.when.is_of_deletion() && operations.delete.is_none() {
                let position = entry.operation.position.child("when");
                let message = "this step runs on delete, but the resource has no delete operation";
                sink.push(
                    Diagnostic::error(Code::MappingValue, message)
                        .at(&position, "")
                        .help("name the `delete` of the resource, or remove this step"),
                );
                continue;
            }
            if let Some(index) = find(self.subject.context.api, &entry.operation, sink) {
                let call = &self.subject.context.api.operations[index];
                let then = self.lower_entry(call, entry, operations, attributes, sink);
                self.update_by_parameters(&then, entry, operations, attributes);
                operations.then.push(then);
            }
        }
        let carried = |after_update: bool| {
            let calls = operations.then.iter();
            let calls = calls.filter(|then| !then.when.is_of_deletion());
            let calls = calls.filter(|then| then.when.is_after_update() == after_update);
            let names = calls.flat_map(|then| {
                let is_set = |name: &&str| {
                    !after_update || !self.keys.only_addresses(name, then, attributes)
                };
                Vec::from_iter(then.carried().into_iter().filter(is_set))
            });
            names.map(str::to_owned).collect::<BTreeSet<String>>()
        };
        let (changed, on_create) = (carried(true), carried(false));
        for (name, attribute) in &mut *attributes {
            attribute.replaces |= on_create.contains(name) && attribute.sent == Sent::Never;
        }
        for address in &changed {
            stated_update::update_in_place(attributes, address);
        }
        self.lower_parts(&mut operations.then, attributes, sink);
        self.infer_subpaths(operations, attributes);
    }

    /// Lets the values in the parameters of `then`, and those that it switches, change in place.
    fn update_by_parameters(
        &self,
        then: &Then,
        entry: &ThenMapping,
        operations: &Operations,
        attributes: &mut AttributeMap,
    ) {
        if !then.when.is_after_update() {
            return;
        }
        for address in self.parameter_values(then, &entry.operation, operations, attributes) {
            if let Some(attribute) = attributes
                .get_mut(&address)
                .filter(|attribute| attribute.replaces)
            {
                leave_out(attribute, When::Update, false);
                let because = format!("`{}` sets it", then.call.call());
                attribute
                    .reasons
                    .push(infer::reason("mapping.then", because));
            }
            stated_update::update_in_place(attributes, &address);
        }
        for address in self.switched_by(entry, attributes) {
            stated_update::update_in_place(attributes, &address);
        }
    }

    /// Adds the requests for the mapping's `members`, and for further reads (the later entries of a list under `read`).
    fn lower_parts(&self, then: &mut Vec<Then>, attributes: &mut AttributeMap, sink: &mut Sink) {
        let sets = self.subject.entry.iter().flat_map(|one| &one.parts.members);
        for (name, set) in sets {
            then.extend(
                self.members((name, set), attributes, sink)
                    .unwrap_or_default(),
            );
        }
        for part in self.parts {
            let supplied = part.attributes(attributes);
            if !supplied.is_empty() {
                then.push(self.further_read(part, supplied, attributes, sink));
            }
        }
    }

    pub(super) fn further_read(
        &self,
        part: &Part<'_>,
        supplied: Vec<String>,
        attributes: &mut AttributeMap,
        sink: &mut Sink,
    ) -> Then {
        let bound = (self.origins).bind((part.call, None), Purpose::Other, attributes);
        for name in &supplied {
            let because = format!("`{}` returns it", part.call.call());
            if let Some(attribute) = attributes.get_mut(name) {
                attribute
                    .reasons
                    .push(infer::reason("mapping.read", because));
            }
        }
        let mut then = part.lower(self.subject.context, &bound, supplied, sink);
        self.parameters
            .bind(part.call, &mut then.call, attributes, self.names);
        then
    }

    /// Builds the request for one entry of `then`. The attributes in its body become arguments, and leave the main
    /// request unless that needs them.
    fn lower_entry(
        &self,
        call: &Operation,
        entry: &ThenMapping,
        operations: &Operations,
        attributes: &mut AttributeMap,
        sink: &mut Sink,
    ) -> Then {
        let Context { api, servers, .. } = self.subject.context;
        let step = &entry.operation;
        let (wrap, schema) = envelope::request(api, call, &self.parameters.noun.into(), Some(step));
        let object = schema.map(|schema| infer::flat(api, &schema));
        let stated = Some(step)
            .filter(|step| step.template().is_some())
            .and_then(|step| {
                template::Request {
                    api,
                    operation: call,
                    entry: step,
                    known: self.shapes,
                    echoes: false,
                }
                .schema(object.as_ref())
            });
        let mut accepted = self.accepted(stated.or(object));
        // Without a body, the update's own operation repeats what the create may have ignored.
        let is_update = self
            .subject
            .context
            .operation(self.subject.proposal.update)
            .is_some_and(|update| std::ptr::eq(update, call));
        let repeats = is_update && entry.when == When::Create && step.body.is_none();
        if repeats {
            accepted.retain(|_, one| one.presence != Presence::Computed);
        }
        let in_path = |name: &String| self.bound.values().any(|bound| bound == name);
        if entry.when.is_of_deletion() && step.body.is_none() {
            let switched = self.switched_by(entry, attributes);
            accepted.retain(|name, _| switched.contains(name));
        }
        let body = match &step.body {
            Some(Body::Fixed(text)) if placeholder::has_others(text) => {
                let is_other =
                    |name: &&String| !in_path(name) && !mentioned(text).contains(&name.as_str());
                let others = accepted.iter().filter(|(name, _)| is_other(name));
                Body::Fixed(template::spelled_out(
                    text,
                    others.map(|(name, one)| (one.request_property(), name.clone())),
                ))
            }
            Some(body) => body.clone(),
            None if accepted.is_empty() => Body::None,
            None => Body::Only(
                accepted
                    .keys()
                    .filter(|name| !in_path(name))
                    .cloned()
                    .collect(),
            ),
        };
        let names: Vec<String> = match &body {
            Body::Only(names) => names.clone(),
            Body::Fixed(text) => mentioned(text).into_iter().map(str::to_owned).collect(),
            _ => Vec::new(),
        };
        let is_switch = self.is_switch(entry, &names, attributes);
        let set = |attribute: &mut Attribute| {
            let property = self
                .shapes
                .create
                .as_ref()
                .and_then(|create| create.property(&attribute.request_property()));
            let is_needed = step.body.is_none()
                && entry.when == When::Create
                && property.is_some_and(|one| one.required);
            if !repeats && !is_needed {
                leave_out(attribute, entry.when, operations.update.is_some());
            }
            let because = format!("`{}` sets it", call.call());
            attribute
                .reasons
                .push(infer::reason("mapping.then", because));
        };
        let mut keys = Vec::new();
        for name in &names {
            // A path attribute only identifies the object, and a request on delete sets nothing.
            let is_not_set = in_path(name) || entry.when.is_of_deletion();
            let is_part = name.contains('.')
                && attributes.contains_key(name.split('.').next().unwrap_or_default());
            if is_part || is_not_set && attributes.find(name).is_some() {
                continue;
            }
            let is_value = !entry.when.is_of_deletion() && !self.keys.is_compared(name);
            if is_switch && is_value && switches::add_to_switch(name, &accepted, attributes) {
                continue;
            }
            let taken = match entry.when.is_of_deletion() {
                true => None,
                false => make_configurable(name, &accepted, attributes),
            };
            match taken {
                Some(_) if self.keys.is_compared(name) => keys.push(name),
                Some(attribute) => {
                    set(attribute);
                    if let Some(updated) =
                        accepted.get(name).filter(|_| entry.when.is_after_update())
                    {
                        take_removal(attribute, updated);
                    }
                }
                None => {
                    let known = attributes.keys().chain(accepted.keys()).cloned().collect();
                    let message = format!("there is no attribute `{name}`");
                    unmatched(sink, &step.position.child("body"), message, name, known);
                }
            }
        }
        let bound = (self.origins).bind((call, Some(step)), Purpose::Other, attributes);
        let mut lowered = request::lower(api, servers, call, &bound, Some(step));
        if step.template().is_some_and(placeholder::has_others) {
            lowered.wraps.clear();
        }
        if !matches!(body, Body::Fixed(_)) {
            lowered.wraps = wrap;
        }
        lowered.body = body;
        self.parameters
            .bind(call, &mut lowered, attributes, self.names);
        let then = Then::follow_up(entry.when, lowered);
        keys.retain(|name| !self.keys.only_addresses(name, &then, attributes));
        for name in keys {
            attributes.get_mut(name).into_iter().for_each(set);
        }
        then
    }

    /// The attributes of a follow-up's request body, lowered as for an update.
    pub(super) fn accepted(&self, schema: Option<Rc<Schema>>) -> AttributeMap {
        let api = self.subject.context.api;
        let Some(schema) = schema else {
            return AttributeMap::default();
        };
        let shapes = Shapes {
            update: Some(schema.clone()),
            read: match self.parts {
                [] => Some(infer::flat(api, self.read_schema)),
                _ => self.shapes.read.clone(),
            },
            ..Shapes::default()
        };
        let scope = Scope {
            objects: Rc::default(),
            ..self
                .subject
                .scope(&api.schema(self.read_schema).position, Updatable::Yes)
        };
        let mut all = object::lower(api, &shapes, &scope);
        all.retain(|_, attribute| schema.property(&attribute.request_property()).is_some());
        all
    }
}

/// Makes the attribute `name` configurable, taking it from `accepted` if it is missing or computed.
pub(super) fn make_configurable<'a>(
    name: &str,
    accepted: &AttributeMap,
    attributes: &'a mut AttributeMap,
) -> Option<&'a mut Attribute> {
    let computed = |attribute: &Attribute| attribute.presence == Presence::Computed;
    let open = attributes.get(name).is_none_or(computed);
    if let Some(found) = accepted.get(name).filter(|_| open) {
        let mut found = found.clone();
        found.sent = Sent::Never;
        found.reasons.retain(|one| !one.is(Fact::SentOnUpdate));
        attributes.insert(name.to_owned(), found);
    }
    let attribute = attributes.get_mut(name)?;
    if computed(attribute) {
        attribute.presence = Presence::OptionalComputed;
        attribute.plan = PlanRule::KeepsPriorValue;
        attribute.sent = Sent::Never;
    }
    Some(attribute)
}

/// A value that only the create takes is kept when it is removed. One that a follow-up updates is reset like `updated`,
/// the same attribute in that request.
fn take_removal(attribute: &mut Attribute, updated: &Attribute) {
    let is_kept = attribute.effective_reset().is_none() && attribute.default.is_none();
    let is_optional = matches!(
        attribute.presence,
        Presence::Optional | Presence::OptionalComputed
    );
    if is_kept && is_optional && updated.reset.is_some() {
        if attribute.presence == Presence::OptionalComputed {
            attribute.reset.get_or_insert(Reset::Server);
        }
        let because = "a follow-up request updates it, so removing it resets it";
        attribute.handling.reset_by_follow_up = true;
        attribute
            .reasons
            .push(infer::reason("removal.follow_up", because));
    }
    if let Some((members, others)) = attribute.kind.object_mut().zip(updated.kind.object()) {
        for (name, member) in members.iter_mut() {
            others
                .get(name)
                .into_iter()
                .for_each(|other| take_removal(member, other));
        }
    }
}

/// Removes an attribute that a follow-up sends from the main request.
pub(super) fn leave_out(attribute: &mut Attribute, when: When, is_updated: bool) {
    let in_create = matches!(attribute.sent, Sent::Always | Sent::OnCreate);
    let in_update = matches!(attribute.sent, Sent::Always | Sent::OnUpdate) && is_updated;
    attribute.sent = match when {
        When::Create if in_update => Sent::OnUpdate,
        When::Update if in_create => Sent::OnCreate,
        _ => Sent::Never,
    };
}

/// The attribute that is named like a path parameter.
pub(super) fn by_name(parameter: &str, attributes: &AttributeMap) -> Option<String> {
    let name = naming::attribute(parameter).ok()?;
    attributes.contains_key(&name).then_some(name)
}
