//! Adds `x-mock-moves` to the mock API's document: which request values its responses must return under another name.
//!
//! A document does not say that `admin` comes back as `is_admin`, so the mock follows the model in this.

use crate::model::{
    Attribute, AttributeMap, Authentication, Flow, LifeStep, Presence, Provider, Resource, Sent,
    Sign, Topic,
};
use crate::{mock_steps, mock_waivers};
use serde_json::{Map, Value, json};
use tfsdk_conventions::PropertyPath;

const KEY: &str = "x-mock-moves";

/// Adds `x-mock-moves` and `x-mock-steps` for `model` to a bundled document.
pub fn add(mut document: Value, model: &Provider) -> Value {
    for (key, by_operation) in extensions(model) {
        document[key] = by_operation.into();
    }
    document
}

/// The same for the text of `tests/openapi.json`.
pub fn add_to_text(document: String, model: &Provider) -> String {
    extensions(model).fold(document, |text, (key, all)| append(text, key, &all))
}

/// Adds the extension `key` to that text, with a line for each of its `members`, unless it has none.
pub(crate) fn append(document: String, key: &str, members: &Map<String, Value>) -> String {
    let line = |(name, value)| crate::source::visible_json(&format!("{}:{value}", json!(name)));
    let lines = Vec::from_iter(members.iter().map(line)).join(",\n");
    match document.strip_suffix("\n}\n") {
        Some(open) if !members.is_empty() => format!("{open},\n\"{key}\":{{{lines}}}\n}}\n"),
        _ => document,
    }
}

fn extensions(model: &Provider) -> impl Iterator<Item = (&'static str, Map<String, Value>)> {
    let all = [
        (KEY, by_operation(model)),
        (mock_waivers::KEY, mock_waivers::by_operation(model)),
        (mock_steps::KEY, mock_steps::by_operation(model)),
        ("x-mock-logins", logins(model)),
    ];
    all.into_iter()
        .filter(|(_, by_operation)| !by_operation.is_empty())
}

/// Where the response to each request of a login has its token or its outputs.
fn logins(model: &Provider) -> Map<String, Value> {
    let mut all = Map::new();
    for scheme in &model.authentication {
        let Authentication::Granted(grant) = scheme else {
            continue;
        };
        let login = model.extensions.login(scheme.name());
        if login.is_none() && grant.flow == Flow::Login {
            let place = grant.token.as_deref().unwrap_or("/access_token");
            all.insert(format!("POST {}", grant.default_address), json!(place));
        }
        for request in login.iter().flat_map(|login| login.requests()) {
            let url = grant.default_address.split('?').next().unwrap_or_default();
            let path = match request.path.as_str() {
                "" => format!("/{}", url.splitn(4, '/').nth(3).unwrap_or_default()),
                path => path.to_owned(),
            };
            // Two steps may be one operation, as in JSON-RPC.
            let outputs = all.entry(format!("{} {path}", request.method.as_str()));
            if let Value::Array(outputs) = outputs.or_insert(json!([])) {
                outputs.extend(request.outputs.values().map(|output| json!(output)));
            }
        }
    }
    all
}

fn by_operation(model: &Provider) -> Map<String, Value> {
    let mut all = Map::new();
    for resource in model.resources.values() {
        let moves = [
            of_parameters(resource),
            of_object(&resource.attributes),
            of_waits(resource),
        ]
        .concat();
        let create = &resource.operations.create;
        if !moves.is_empty() {
            all.insert(create.call(), moves.into());
        }
    }
    all
}

fn of_parameters(resource: &Resource) -> Vec<Value> {
    let parameters = resource.operations.create.path_parameters.iter();
    let moves = parameters.filter_map(|(parameter, name)| {
        let attribute = resource.attributes.get(name).filter(|one| is_paired(one))?;
        (attribute.sent == Sent::Never)
            .then(|| json!({"parameter": parameter, "read": pointer(&attribute.wire)}))
    });
    moves.collect()
}

/// Which of the documented states mean that the object is ready. Those of the mapping are in `mock_resources`.
fn of_waits(resource: &Resource) -> Vec<Value> {
    let mut reasons = resource.reasons.iter();
    if reasons.any(|one| one.is_about(Topic::WAIT) && one.is_mapped()) {
        return Vec::new();
    }
    let waits = resource.waiting.waits.iter();
    let moves = waits.filter_map(|wait| match &wait.sign {
        Sign::Attribute(address) if !wait.after.contains(&LifeStep::Delete) => {
            let done = resource.attributes.api_values(address, &wait.done);
            Some(json!({"read": read_at(&resource.attributes, address)?, "done": done}))
        }
        _ => None,
    });
    moves.collect()
}

/// The pointer into a response for an address such as `status.phase`.
fn read_at(attributes: &AttributeMap, address: &str) -> Option<String> {
    let Some((name, rest)) = address.split_once('.') else {
        return Some(pointer(&attributes.get(address)?.wire));
    };
    let outer = attributes.get(name)?;
    let inner = read_at(outer.kind.object()?, rest)?;
    Some(if outer.inline {
        inner
    } else {
        pointer(&outer.wire) + &inner
    })
}

fn of_object(attributes: &AttributeMap) -> Vec<Value> {
    let mut moves = Vec::new();
    let is_sent = |one: &&Attribute| one.presence != Presence::Computed && one.sent != Sent::Never;
    for attribute in attributes.values().filter(is_sent) {
        let inside = attribute.kind.object().map(|members| of_object(members));
        let inside = inside.unwrap_or_default();
        if attribute.inline {
            moves.extend(inside);
            continue;
        }
        let read = pointer(&attribute.wire);
        let sent = match attribute.sent_at.as_str() {
            "" => read.clone(),
            other => pointer(other),
        };
        // The mock itself converts a list that is a whole body.
        let is_moved = is_paired(attribute) && read != sent && !read.starts_with("/*");
        if is_moved || !inside.is_empty() {
            moves.push(json!({"sent": sent, "read": read, "inside": inside}));
        }
    }
    moves
}

/// Whether responses may have the attribute under another name, by a naming convention or a `/*/` projection.
fn is_paired(attribute: &Attribute) -> bool {
    attribute.wire.contains("/*/") || attribute.is_conventional()
}

/// A JSON Pointer without the steps that only describe the shape of a request.
fn pointer(wire: &str) -> String {
    if !PropertyPath::new(wire).is_pointer() {
        return crate::source::Pointer::root().child(wire).to_string();
    }
    let steps = wire
        .split('/')
        .filter(|step| !(step.starts_with('{') && step.ends_with('}')));
    steps.collect::<Vec<_>>().join("/")
}
