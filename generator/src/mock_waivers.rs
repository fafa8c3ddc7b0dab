//! Lists for the mock the properties that a request's schema requires only because responses or a create share it.

use crate::model::{AttributeMap, Fact, Presence, Provider, Resource, Sign};
use serde_json::{Map, Value, json};
use tfsdk_conventions::PropertyPath;

pub const KEY: &str = "x-mock-waivers";

pub fn by_operation(model: &Provider) -> Map<String, Value> {
    let mut all = Map::new();
    for resource in model.resources.values() {
        let operations = &resource.operations;
        for call in operations.update.iter().chain([&operations.create]) {
            let envelope = steps(&call.wraps);
            let mut waivers = of_object(&resource.attributes, &envelope);
            waivers.extend(of_status(resource, &envelope));
            if !waivers.is_empty() {
                all.insert(call.call(), waivers.into());
            }
        }
    }
    all
}

/// The mock fills in only read-only properties, and a wait needs its status.
fn of_status(resource: &Resource, envelope: &[String]) -> Option<Value> {
    let status = resource
        .waiting
        .waits
        .iter()
        .find_map(|wait| match &wait.sign {
            Sign::Attribute(name) => resource.attributes.get(name),
            _ => None,
        })?;
    let path = [envelope, &steps(&status.wire)].concat();
    let (property, object) = path.split_last()?;
    status
        .is(Fact::ServerOwned)
        .then(|| json!({"object": object, "readOnly": property}))
}

fn of_object(attributes: &AttributeMap, outer: &[String]) -> Vec<Value> {
    let mut waivers = Vec::new();
    for attribute in attributes.values() {
        let own = match attribute.sent_at.as_str() {
            _ if attribute.inline => "",
            "" => &attribute.wire,
            other => other,
        };
        let path = [outer, &steps(own)].concat();
        if let Some(members) = attribute.kind.object()
            && attribute.presence != Presence::Computed
        {
            waivers.extend(of_object(members, &path));
        }
        if attribute.is(Fact::Waived)
            && let Some((property, object)) = path.split_last()
        {
            waivers.push(match attribute.presence {
                Presence::Computed => json!({"object": object, "optional": property}),
                _ => json!({"object": object, "sufficient": property}),
            });
        }
    }
    waivers
}

/// The property names in a name or a JSON Pointer.
fn steps(place: &str) -> Vec<String> {
    let mut steps = PropertyPath::new(place).to_steps();
    steps.retain(|step| !step.is_empty() && !step.starts_with(['*', '{']));
    steps
}
