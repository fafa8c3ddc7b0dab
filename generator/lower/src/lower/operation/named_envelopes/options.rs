//! Makes arguments of the options beside an envelope, and sends them through a body template.

use crate::infer::json_pointer;
use crate::lower::body::template;
use crate::lower::context::Subject;
use crate::lower::field::per_body::Shapes;
use crate::lower::operation::shared_parameters::request_steps;
use crate::model::{self, AttributeMap, Body, Presence, Resource};
use crate::openapi::{Api, Property, Shape};
use crate::source::Position;
use serde_json::Value;
use std::rc::Rc;
use tfsdk_conventions::collections::OrderBy;

/// What later passes need to know of the envelopes.
#[derive(Default)]
pub struct Envelopes {
    pub(super) create_options: Vec<Property>,
    pub(super) update_options: Vec<Property>,
    /// The envelopes in the responses of writes, by the whole response.
    pub(super) responses: Vec<(Position, Property)>,
}

impl Envelopes {
    /// The property that holds the object in the `response` of a write.
    pub fn of_response(&self, response: &Position) -> Option<&Property> {
        let found = self.responses.iter().find(|(whole, _)| whole == response);
        found.map(|(_, property)| property)
    }

    /// Adds the options to the requests' objects, so that they become arguments.
    pub fn add_options(&self, api: &Api, shapes: &mut Shapes) {
        for (request, options) in [
            (&mut shapes.create, &self.create_options),
            (&mut shapes.update, &self.update_options),
        ] {
            if let Some(request) = request
                && !options.is_empty()
                && let Shape::Object(object) = &mut Rc::make_mut(request).shape
            {
                let arguments = options.iter().filter(|one| constant(api, one).is_none());
                object.properties.extend(arguments.cloned());
                object.properties.order_by(|a, b| a.name.cmp(&b.name));
            }
        }
    }

    /// Sends those arguments beside the envelopes. They must have their final names.
    pub fn send_options(&self, subject: Subject<'_>, resource: &mut Resource) {
        let api = subject.context.api;
        let attributes = &resource.attributes;
        let operations = &mut resource.operations;
        send_beside(
            slots(api, &self.create_options, attributes),
            &mut operations.create,
        );
        if let Some(update) = &mut operations.update {
            send_beside(slots(api, &self.update_options, attributes), update);
        }
    }
}

/// The only value of a required option.
fn constant(api: &Api, option: &Property) -> Option<Value> {
    match &api.schema(&option.schema).values[..] {
        [only] if option.required => serde_json::from_str(&only.to_json()).ok(),
        _ => None,
    }
}

/// A path in a body template, with its constant or placeholder.
type Slot = (Vec<String>, Value);

fn slots(api: &Api, options: &[Property], attributes: &AttributeMap) -> Vec<Slot> {
    let mut slots = Vec::new();
    for option in options {
        if let Some(value) = constant(api, option) {
            slots.push((vec![option.name.clone()], value));
            continue;
        }
        let own = attributes.iter().filter(|(_, one)| {
            one.request_property() == option.name
                && (option.required || one.presence != Presence::Computed)
        });
        slots.extend(own.map(|(name, one)| (request_steps(one), format!("{{{name}}}").into())));
    }
    slots
}

fn send_beside(slots: Vec<Slot>, call: &mut model::Operation) {
    if slots.is_empty() {
        return;
    }
    call.wraps = json_pointer::normalize(&call.wraps);
    let known = call
        .template()
        .and_then(|text| serde_json::from_str(text).ok());
    let mut body =
        known.unwrap_or_else(|| template::wrapped(&call.wraps, template::others_with([])));
    for (steps, value) in slots {
        insert(&mut body, &steps, value);
    }
    call.body = Body::Fixed(body.to_string());
}

fn insert(template: &mut Value, steps: &[String], value: Value) {
    match (steps.split_first(), template) {
        (None, place) => *place = value,
        (Some((first, rest)), Value::Object(members)) => {
            let inner = members
                .entry(first)
                .or_insert_with(|| serde_json::json!({}));
            insert(inner, rest, value);
        }
        _ => {}
    }
}
