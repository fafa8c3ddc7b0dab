//! Builds the request bodies of a read, update or delete that takes the object's id or parent keys in its body.

use super::Addressing;
use crate::infer::evidence::fields::{self, Names};
use crate::infer::{self, json_pointer};
use crate::lower::body::template;
use crate::lower::decided::{self, OperationKey};
use crate::lower::operation::keys;
use crate::model::{self, AttributeMap, Body, Fact, Resource, Sent};
use crate::openapi::Operation;
use serde_json::{Map, Value};
use tfsdk_conventions::collections::IntoMap;
use tfsdk_conventions::placeholder::{OTHERS, SPREAD};

/// A property of a request body, and the attribute that fills it.
type Slot = (String, String);

impl Addressing<'_> {
    /// Puts the keys into the bodies of the read, delete and update, where these take them as properties.
    pub(super) fn in_bodies(&self, resource: &mut Resource) {
        let Self { subject, crud, .. } = *self;
        let (operations, attributes) = (&mut resource.operations, &mut resource.attributes);
        if let Some(call) = operations
            .read
            .as_mut()
            .filter(|_| crud.reading.listed.is_none())
            && keys::are_inferred(subject, keys::READ)
            && call.method != model::Method::Get
        {
            call.body = match crud.reading.call.request {
                Some(_) => fixed(&self.at_root(crud.reading.call, call), Map::new()),
                None => Body::None,
            };
        }
        if let Some((delete, call)) = crud.delete.zip(operations.delete.as_mut())
            && keys::are_inferred(subject, keys::DELETE)
        {
            let entry = subject.step(|entry| &entry.delete);
            let is_stated = decided::in_operation(entry, &[OperationKey::Body]);
            match call.body {
                Body::Full if is_stated => self.in_full_delete(delete, call, attributes),
                _ => self.in_delete(delete, call, attributes),
            }
        }
        if let Some((update, call)) = crud.update.zip(operations.update.as_mut())
            && keys::are_inferred(subject, keys::UPDATE)
        {
            self.in_update(update, call, attributes);
        }
    }

    fn at_root(&self, operation: &Operation, call: &model::Operation) -> Vec<Slot> {
        let slots = self.missing(call).into_iter().filter_map(|(key, name)| {
            let input = keys::find(self.subject, operation, key).filter(|one| !one.is_in_query)?;
            Some((input.name, self.final_name(name)))
        });
        slots.collect()
    }

    /// Sends the keys and the other required properties; without a read, all properties that match an attribute.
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
        let lists = self.in_lists(delete, call);
        if !slots.is_empty() || !lists.is_empty() {
            call.body = fixed(&slots, lists);
        }
    }

    /// Keeps the mapping's `body: full`, and adds only the keys that are no arguments, such as an id from the server.
    fn in_full_delete(
        &self,
        delete: &Operation,
        call: &mut model::Operation,
        attributes: &AttributeMap,
    ) {
        let pointer = json_pointer::normalize(&call.wraps);
        let is_in_body = |(property, name): &Slot| {
            attributes.get(name).is_some_and(|one| {
                one.presence.is_argument()
                    && one.sent != Sent::Never
                    && one.request_property() == *property
            })
        };
        let mut slots = self.at_root(delete, call);
        if pointer.is_empty() {
            slots.retain(|slot| !is_in_body(slot));
        }
        let mut members = self.in_lists(delete, call);
        if slots.is_empty() && members.is_empty() {
            return;
        }
        match template::wrapped(&pointer, OTHERS.into()) {
            Value::Object(envelope) => members.extend(envelope),
            others => members.extend([(SPREAD.to_owned(), others)]),
        }
        call.body = fixed(&slots, members);
    }

    /// The keys that a delete takes only as a list, such as `ids`, each as a list of one.
    fn in_lists(&self, delete: &Operation, call: &model::Operation) -> Map<String, Value> {
        let (inputs, noun) = (
            fields::inputs(self.subject.context.api, delete),
            &self.subject.proposal.noun,
        );
        let missing = self.missing(call).into_iter();
        let missing = missing.filter(|(key, _)| keys::find(self.subject, delete, key).is_none());
        let lists = missing.filter_map(|(key, name)| {
            let mut inputs = inputs.iter();
            let list = inputs.find(|one| {
                one.key().is_some_and(|own| {
                    Names::from_iter([own.as_str()])
                        .scalar_key(key, noun)
                        .is_some()
                })
            })?;
            Some((
                list.name.clone(),
                Value::Array(vec![placeholder(&self.final_name(name))]),
            ))
        });
        lists.into_map()
    }

    /// Sends the keys with the update: as attributes that are always sent if possible, or else through a body template.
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
            Some((
                names.scalar_key(key, noun)?.to_owned(),
                self.final_name(name),
            ))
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
        let object = template::others_with(inside);
        call.body = match template::wrapped(&pointer, object) {
            Value::Object(members) => fixed(&beside, members),
            other => Body::Fixed(other.to_string()),
        };
        call.wraps = pointer;
    }

    /// The keys to send beside the envelope: the required ones, and those that the request does not send elsewhere.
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
}

/// Whether the attribute can be sent as the property, without another request losing its own name for it.
fn can_repeat(attributes: &AttributeMap, (property, name): &Slot) -> bool {
    let attribute = attributes.get(name);
    attribute.is_some_and(|one| one.sent == Sent::Never || one.request_property() == *property)
}

fn fixed(slots: &[Slot], mut members: Map<String, Value>) -> Body {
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
