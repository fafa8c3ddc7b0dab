//! Builds `x-mock-steps`, which tells the mock API whether an operation creates, reads, updates or deletes, and where
//! it takes the id, if its path does not show that (`POST /user/get`).
//!
//! The mock still checks each request against the document, but cannot tell whether the operation is the right one.

use crate::model::{Body, Fact, Operation, Provider, Resource};
use crate::source::Pointer;
use serde_json::{Map, Value, json};
use tfsdk_conventions::PropertyPath;
use tfsdk_conventions::collections::IntoMap;

pub const KEY: &str = "x-mock-steps";

pub fn by_operation(model: &Provider) -> Map<String, Value> {
    model.resources.values().flat_map(of_resource).into_map()
}

/// Each unconventional step has a fact.
fn of_resource(resource: &Resource) -> Vec<(String, Value)> {
    let has = |fact: Fact| fact.is_among(&resource.reasons);
    let is_described = |fact| has(fact) || has(Fact::Assembled);
    let operations = &resource.operations;
    let read = operations.read.as_ref();
    let read_step = if read.is_some_and(|read| !read.among.is_empty()) {
        "list"
    } else {
        "read"
    };
    let steps = [
        ("update", Fact::UpdateByEvidence, operations.update.as_ref()),
        ("delete", Fact::DeleteByEvidence, operations.delete.as_ref()),
        (read_step, Fact::ReadByEvidence, read),
        // Last, because an upsert is also the update.
        ("create", Fact::Assembled, Some(&operations.create)),
    ];
    let source_call = read.unwrap_or(&operations.create);
    let steps = steps.into_iter().filter_map(|(step, fact, call)| {
        let call = call.filter(|_| is_described(fact))?;
        let description = json!({
            "step": step,
            "create": operations.create.call(),
            "read": source_call.call(),
            "object": source_call.unwraps,
            "values": values(resource, call),
            "keys": keys(resource, call, step == "create"),
        });
        Some((call.call(), description))
    });
    steps.collect()
}

pub fn pointer(place: &str) -> String {
    PropertyPath::new(place).to_pointer()
}

/// The pointer to the object in the request.
fn values(resource: &Resource, call: &Operation) -> String {
    let mut slots = slots(call).into_iter();
    let value = slots.find(|(_, name)| !resource.import.contains(name));
    let around = value.and_then(|(at, _)| Some(at.rsplit_once('/')?.0.to_owned()));
    around.unwrap_or_else(|| pointer(&call.wraps))
}

/// Where the request has each attribute of the id. For a create, that includes one that the server assigns.
fn keys(resource: &Resource, call: &Operation, is_create: bool) -> Vec<Value> {
    let slots = slots(call);
    let keys = resource.import.iter().filter_map(|name| {
        let attribute = resource.attributes.get(name)?;
        let in_path = call.path_parameters.iter().find(|(_, own)| *own == name);
        let in_query = call
            .query
            .iter()
            .find(|(_, own)| own.attribute() == Some(name));
        let in_template = slots.iter().find(|(_, own)| own == name);
        let (place, at) = match (in_path, in_query, in_template) {
            (Some((parameter, _)), ..) => ("path", parameter.clone()),
            (_, Some((parameter, _)), _) => ("query", parameter.clone()),
            (.., Some((at, _))) => ("body", at.clone()),
            _ if is_create || call.always.contains(name) => (
                "body",
                pointer(&call.wraps) + &pointer(&attribute.request_property()),
            ),
            _ => return None,
        };
        Some(json!({"stored": pointer(&attribute.wire), place: at}))
    });
    keys.collect()
}

/// The placeholders of a body template: a pointer, and the attribute there.
fn slots(call: &Operation) -> Vec<(String, String)> {
    fn collect(value: &Value, at: &Pointer, slots: &mut Vec<(String, String)>) {
        match value {
            Value::Object(all) => all
                .iter()
                .for_each(|(name, one)| collect(one, &at.child(name), slots)),
            Value::Array(all) => all
                .iter()
                .take(1)
                .for_each(|one| collect(one, &at.child("0"), slots)),
            Value::String(text) => {
                slots.push((at.to_string(), text.trim_matches(['{', '}']).to_owned()))
            }
            _ => {}
        }
    }
    let mut slots = Vec::new();
    if let Body::Fixed(text) = &call.body {
        collect(
            &serde_json::from_str(text).unwrap_or_default(),
            &Pointer::root(),
            &mut slots,
        );
    }
    slots
}
