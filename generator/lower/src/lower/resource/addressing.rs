//! Sends the keys of an object in the query or the body of the operations whose paths lack them.

use crate::infer::evidence::fields::{self, Names};
use crate::infer::evidence::values::Values;
use crate::infer::{self, json_pointer};
use crate::lower::context::Subject;
use crate::lower::identity::Identity;
use crate::lower::operation::bodies::Bodies;
use crate::lower::operation::crud::Crud;
use crate::lower::operation::{keys, parameter, placed_values};
use crate::lower::overrides::renaming;
use crate::model::{self, Argument, Attribute, AttributeMap, Body, Fact, Presence, Resource, Sent};
use crate::openapi::{Location, Operation};
use serde_json::{Map, Value};

/// A property of a request body, and the attribute that it gets.
type Slot = (String, String);

#[derive(Clone, Copy)]
pub struct Addressing<'a> {
    pub subject: Subject<'a>,
    pub crud: &'a Crud<'a>,
    pub bodies: &'a Bodies<'a>,
    pub identity: &'a Identity,
}

impl Addressing<'_> {
    /// The keys, with their attributes, that the path of `call` does not have.
    fn missing(&self, call: &model::Operation) -> Vec<(&String, &String)> {
        let keys = self.identity.parameters.iter();
        let keys = keys.filter_map(|key| Some((key, self.identity.bound.get(key)?)));
        keys.filter(|(_, name)| {
            !call
                .path_parameters
                .values()
                .any(|own| own == *name || *own == self.final_name(name))
        })
        .collect()
    }

    fn final_name(&self, name: &str) -> String {
        self.subject
            .own
            .map_or_else(|| name.to_owned(), |own| renaming::followed(name, own))
    }

    /// Binds the keys and the values that are query parameters.
    pub fn in_queries(&self, operations: &mut model::Operations, attributes: &AttributeMap) {
        let Self {
            subject,
            crud,
            bodies,
            ..
        } = *self;
        let is_listed = crud.reading.listed.is_some();
        let steps = [
            (
                keys::READ,
                Some(crud.reading.call).filter(|_| !is_listed),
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

    /// Puts the keys that are properties into the bodies. The attributes have their final names by now.
    pub fn in_bodies(&self, resource: &mut Resource) {
        let Self { subject, crud, .. } = *self;
        let Resource {
            operations,
            attributes,
            ..
        } = resource;
        if let Some(call) = operations
            .read
            .as_mut()
            .filter(|_| crud.reading.listed.is_none())
            && keys::are_inferred(subject, keys::READ)
            && call.method != model::Method::Get
        {
            call.body = match crud.reading.call.request {
                Some(_) => template(&self.at_root(crud.reading.call, call), Map::new()),
                None => Body::None,
            };
        }
        if let Some((delete, call)) = crud.delete.zip(operations.delete.as_mut())
            && keys::are_inferred(subject, keys::DELETE)
        {
            self.in_delete(delete, call, attributes);
        }
        if let Some((update, call)) = crud.update.zip(operations.update.as_mut())
            && keys::are_inferred(subject, keys::UPDATE)
        {
            self.in_update(update, call, attributes);
        }
        self.complete_import(resource);
        self.explain(resource);
    }

    fn at_root(&self, operation: &Operation, call: &model::Operation) -> Vec<Slot> {
        let slots = self.missing(call).into_iter().filter_map(|(key, name)| {
            let input = keys::find(self.subject, operation, key).filter(|one| !one.is_in_query)?;
            Some((input.name, self.final_name(name)))
        });
        slots.collect()
    }

    /// The keys and what else the body requires; for a binding, all that it takes of the create.
    fn in_delete(
        &self,
        delete: &Operation,
        call: &mut model::Operation,
        attributes: &AttributeMap,
    ) {
        let mut slots = self.at_root(delete, call);
        let is_binding = self.subject.proposal.is(Fact::Unread);
        let inputs = fields::inputs(self.subject.context.api, delete).into_iter();
        for input in inputs.filter(|one| !one.is_in_query && (one.is_required || is_binding)) {
            let mut all = attributes.iter();
            let same = all.find(|(_, one)| one.request_property() == input.name && !one.write_only);
            if let Some((name, _)) =
                same.filter(|_| slots.iter().all(|(property, _)| *property != input.name))
            {
                slots.push((input.name, name.clone()));
            }
        }
        if !slots.is_empty() {
            call.body = template(&slots, Map::new());
        }
    }

    fn in_update(
        &self,
        update: &Operation,
        call: &mut model::Operation,
        attributes: &mut AttributeMap,
    ) {
        let (api, noun) = (self.subject.context.api, &self.subject.proposal.noun);
        let pointer = json_pointer::normalize(&call.wraps);
        let object =
            fields::request(update).and_then(|body| json_pointer::schema_at(api, body, &pointer));
        let names = object
            .map(|object| Names::of(api, &object))
            .unwrap_or_default();
        let missing = self.missing(call).into_iter();
        let inside = missing.filter_map(|(key, name)| {
            Some((names.key(key, noun)?.to_owned(), self.final_name(name)))
        });
        let inside = Vec::from_iter(inside);
        let beside = match pointer.is_empty() {
            true => Vec::new(),
            false => self.beside_envelope(update, &inside),
        };
        if beside.is_empty() && inside.iter().all(|slot| can_repeat(attributes, slot)) {
            for (property, name) in inside {
                let attribute = attributes
                    .get_mut(&name)
                    .filter(|one| one.request_property() != property);
                attribute
                    .into_iter()
                    .for_each(|one| one.sent_at.clone_from(&property));
                call.always
                    .extend((!call.always.contains(&name)).then_some(name));
            }
            return;
        }
        let object = spelled_out(attributes, &inside);
        let wrapped = json_pointer::steps(&pointer)
            .into_iter()
            .filter(|_| !pointer.is_empty())
            .rev();
        let wrapped = wrapped.fold(Value::Object(object), |inner, step| match step.as_str() {
            "0" => Value::Array(vec![inner]),
            _ => Value::Object(Map::from_iter([(step, inner)])),
        });
        call.body = match wrapped {
            Value::Object(members) => template(&beside, members),
            list => Body::Fixed(list.to_string()),
        };
        call.wraps.clear();
        call.always.clear();
    }

    /// The keys beside the envelope: those that it requires, and those that nothing else sends.
    fn beside_envelope(&self, update: &Operation, inside: &[Slot]) -> Vec<Slot> {
        let (in_path, keys) = (infer::parameters(&update.path), &self.identity.parameters);
        let slots = keys.iter().filter_map(|key| {
            let name = self.final_name(self.identity.bound.get(key)?);
            let input = keys::find(self.subject, update, key).filter(|one| !one.is_in_query)?;
            let is_sent = in_path.contains(key) || inside.iter().any(|(_, own)| *own == name);
            (input.is_required || !is_sent).then_some((input.name, name))
        });
        slots.collect()
    }

    /// An operation at another path than the item's needs its own parents after an import.
    fn complete_import(&self, resource: &mut Resource) {
        let Resource {
            operations, import, ..
        } = resource;
        let facts = [
            Fact::Assembled,
            Fact::ReadByEvidence,
            Fact::DeleteByEvidence,
        ];
        if !facts.iter().any(|fact| self.subject.proposal.is(*fact)) {
            return;
        }
        for call in [&operations.read, &operations.update, &operations.delete]
            .into_iter()
            .flatten()
        {
            let parameters = infer::parameters(&call.path);
            for name in parameters
                .iter()
                .filter_map(|one| call.path_parameters.get(one))
            {
                if !import.contains(name) {
                    import.insert(import.len().saturating_sub(1), name.clone());
                }
            }
        }
    }

    /// Corrects the reasons of keys, which the identity pass has taken for path parameters.
    fn explain(&self, resource: &mut Resource) {
        let item = self.subject.proposal.read.or(self.subject.proposal.delete);
        let Some(item) = self.subject.context.operation(item) else {
            return;
        };
        let keys = self
            .identity
            .parameters
            .iter()
            .skip(infer::parameters(&item.path).len());
        for key in keys {
            let name = self
                .identity
                .bound
                .get(key)
                .map(|name| self.final_name(name));
            let Some((name, input)) = name.zip(keys::find(self.subject, item, key)) else {
                continue;
            };
            let place = if input.is_in_query { "query" } else { "body" };
            let because = format!(
                "`{name}` fills `{}` in the {place} of `{}`",
                input.name,
                item.call()
            );
            if let Some(attribute) = resource.attributes.get_mut(&name) {
                attribute
                    .reasons
                    .retain(|one| !one.is(Fact::FillsId) && !one.is(Fact::FillsParent));
                attribute
                    .reasons
                    .push(infer::reason("identity.key", &because));
            }
            resource
                .reasons
                .push(infer::reason("identity.key", because));
        }
    }
}

/// Binds the query parameters that `placed_values` has made attributes of.
fn values_in_query(
    operation: &Operation,
    call: &mut model::Operation,
    attributes: &AttributeMap,
    step: Sent,
) {
    let parameters = operation
        .parameters
        .iter()
        .filter(|one| one.location == Location::Query);
    for parameter in parameters {
        let mut sent = attributes
            .iter()
            .filter(|(_, one)| [Sent::Always, step].contains(&one.sent));
        let found = sent.find(|(_, one)| one.request_property() == parameter.name);
        let Some((name, attribute)) = found
            .filter(|(_, one)| !matches!(one.presence, Presence::Computed | Presence::Constant))
        else {
            continue;
        };
        let argument = parameter::argument(parameter, name, &attribute.kind);
        call.query.entry(parameter.name.clone()).or_insert(argument);
    }
    call.body = Body::None;
}

/// Whether the attribute can be sent as the property, without another request losing its own name for it.
fn can_repeat(attributes: &AttributeMap, (property, name): &Slot) -> bool {
    let attribute = attributes.get(name);
    attribute.is_some_and(|one| one.sent == Sent::Never || one.request_property() == *property)
}

/// The object of an update as a template. What a template cannot place replaces the object instead.
fn spelled_out(attributes: &mut AttributeMap, keys: &[Slot]) -> Map<String, Value> {
    let is_sent = |one: &Attribute| {
        one.presence != Presence::Computed && matches!(one.sent, Sent::Always | Sent::OnUpdate)
    };
    let mut object = Map::new();
    for (name, attribute) in attributes.iter_mut().filter(|(_, one)| is_sent(one)) {
        let place = if attribute.sent_at.is_empty() {
            &attribute.wire
        } else {
            &attribute.sent_at
        };
        match attribute.inline || place.starts_with('/') {
            true => (attribute.sent, attribute.replaces) = (Sent::OnCreate, true),
            false => drop(object.insert(place.clone(), placeholder(name))),
        }
    }
    object.extend(
        keys.iter()
            .map(|(property, name)| (property.clone(), placeholder(name))),
    );
    object
}

fn template(slots: &[Slot], mut members: Map<String, Value>) -> Body {
    members.extend(
        slots
            .iter()
            .map(|(property, name)| (property.clone(), placeholder(name))),
    );
    Body::Fixed(Value::Object(members).to_string())
}

fn placeholder(name: &str) -> Value {
    Value::String(format!("{{{name}}}"))
}
