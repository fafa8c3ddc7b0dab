//! The properties that `wrap`, a body template or `unwrap` leaves outside the object.

use super::{Document, bodies, operation};
use crate::audit::subject::pointer;
use crate::decisions::Managed;
use crate::fit::body::Body;
use crate::row::{Label, Row};
use crate::spelling::{first_words, word};
use gen_input::openapi::{Api, Envelope};
use gen_model::model::{self, Method, Operation, Returned, Sign, Told};
use serde_json::{Value as Json, json};

const MOST_NAMES: usize = 20;
/// The key in a template that stands for the attributes.
const SPREAD: &str = "...";

/// A property of the document that a skeleton lacks.
struct Outside {
    /// `data.relationships`
    path: String,
    /// The names that lead to it from the skeleton in which it was looked for.
    steps: Vec<String>,
    name: String,
    body: Body,
}

/// The objects and lists that lead to `place`.
fn skeleton(place: &str) -> Json {
    if place.is_empty() {
        return Json::Null;
    }
    let steps = Vec::from_iter(pointer(place).segments());
    steps
        .into_iter()
        .rev()
        .fold(Json::Null, |inner, step| Json::from_iter([(step, inner)]))
}

fn outside(api: &Api, skeleton: &Json, body: &Body, prefix: &str) -> Vec<Outside> {
    let members = match skeleton {
        Json::Object(members) if !members.contains_key(SPREAD) => members,
        Json::Array(elements) if !elements.is_empty() => {
            let mut found = outside(api, &elements[0], &body.elements(api), prefix);
            found.retain(|property| {
                let steps = &property.steps;
                !elements.iter().any(|element| has_path(element, steps))
            });
            return found;
        }
        _ => return Vec::new(),
    };
    // Such a key may stand for any property.
    let has_variable_key = members.keys().any(|key| key == "*" || key.starts_with('{'));
    let mut found = Vec::new();
    for name in body.names(api) {
        if !has_variable_key && !members.contains_key(&name) {
            found.push(Outside {
                path: format!("{prefix}{name}"),
                steps: vec![name.clone()],
                body: body.at(api, &bodies::pointer(&name)),
                name,
            });
        }
    }
    for (name, member) in members {
        let inner = body.at(api, &bodies::pointer(name));
        for mut property in outside(api, member, &inner, &format!("{prefix}{name}.")) {
            property.steps.insert(0, name.clone());
            found.push(property);
        }
    }
    found
}

/// Whether a template sends the property at `steps`, in any element of the lists on the way.
fn has_path(template: &Json, steps: &[String]) -> bool {
    match (template, steps) {
        (_, []) => true,
        (Json::Array(elements), _) => elements.iter().any(|element| has_path(element, steps)),
        (Json::Object(members), [name, rest @ ..]) => {
            members.contains_key(SPREAD)
                || members
                    .get(name)
                    .is_some_and(|member| has_path(member, rest))
        }
        // A placeholder may stand for a whole object.
        (Json::String(text), _) => text.starts_with('{'),
        _ => false,
    }
}

/// A row for each property around the object that the request does not send. An expression may add those that it `is_named` by.
pub fn unsent(
    document: &Document<'_>,
    step: &str,
    call: &Operation,
    is_named: &dyn Fn(&str) -> bool,
) -> Vec<Row> {
    let has_object = call.sends_object() || matches!(call.body, model::Body::Only(_));
    let sent = match call.template() {
        Some(text) => serde_json::from_str(text).unwrap_or_default(),
        None if has_object => skeleton(&call.wraps),
        None => return Vec::new(),
    };
    let whole = Body::request(document.api, document.operation(call), "");
    let mut rows = Vec::new();
    for Outside {
        path, name, body, ..
    } in outside(document.api, &sent, &whole, "")
    {
        let is_mask = call
            .mask
            .as_ref()
            .is_some_and(|mask| mask.is_in_property(&name));
        let is_input = body.is_required || body.schemas.iter().any(|schema| !schema.read_only);
        if !is_input || is_mask || is_named(&name) {
            continue;
        }
        // Stored records have this subject.
        let mut subject = format!("property {}", word(&path));
        if call.template().is_none() {
            subject += &format!(" beside {}", word(&call.wraps));
        }
        let shown = format!("property {}", word(&path));
        let mut row =
            Row::new(Label::Unsent, &format!("{step} {subject}"), &shown).tracking_evidence();
        row.is_recent = true;
        rows.push(operation::of_input(document, row, &body, ""));
    }
    rows
}

/// Adds to the rows of one request of a resource, unless they have the property already.
pub fn add_unsent(
    document: &Document<'_>,
    managed: Managed<'_>,
    call: &Operation,
    rows: &mut Vec<Row>,
) {
    let Some(step) = rows.first().map(Row::key) else {
        return;
    };
    let is_named = |name: &str| {
        let key = format!("{}.to", expression_owner(managed, call, &step));
        let expressions = managed.resource.expressions();
        expressions
            .get(&key)
            .is_some_and(|source| source.contains(name))
    };
    for row in unsent(document, &step, call, &is_named) {
        if rows.iter().all(|known| known.subject != row.subject) {
            rows.push(row);
        }
    }
}

/// The start of the key of a request's expressions.
fn expression_owner(managed: Managed<'_>, call: &Operation, step: &str) -> String {
    let operations = &managed.resource.operations;
    let is_call = |other: &Operation| std::ptr::eq(other, call);
    match operations.then.iter().position(|then| is_call(&then.call)) {
        Some(index) => format!("then.{index}"),
        None if operations.delete.as_ref().is_some_and(is_call) => "delete".to_owned(),
        None => step.to_owned(),
    }
}

/// What the responses of a resource have around its object. For an element, that is its parent.
pub fn dropped_by_resource(document: &Document<'_>, managed: Managed<'_>) -> Vec<Row> {
    let resource = managed.resource;
    if resource.element.is_some() {
        return Vec::new();
    }
    let steps = ["create", "read", "update"]
        .into_iter()
        .zip(resource.operations.steps());
    let mut calls = Vec::from_iter(steps.filter_map(|(step, call)| Some((step, call?))));
    let follow_ups = resource.operations.then.iter().map(|then| &then.call);
    calls.extend(
        follow_ups
            .filter(|call| call.method == Method::Get)
            .map(|call| ("further read", call)),
    );
    // The provider also looks in the envelope for a value that only the create returns.
    let shown_once = bodies::first_steps(&resource.attributes, |attribute| {
        let is_searched = attribute.returned == Returned::Never || attribute.sensitive;
        is_searched.then_some(attribute.wire.as_str())
    });
    dropped(document, &calls, &|name| {
        shown_once.contains(name) || names_task(&resource.waiting.waits, name)
    })
}

/// Requests whose responses have the same properties around the object share a row.
pub fn dropped(
    document: &Document<'_>,
    calls: &[(&str, &Operation)],
    is_taken: &dyn Fn(&str) -> bool,
) -> Vec<Row> {
    let mut groups: Vec<(String, Vec<&str>)> = Vec::new();
    for (step, call) in calls {
        let mut found = outside_response(document, call);
        found.retain(|property| !is_used(call, &property.name) && !is_taken(&property.name));
        if found.is_empty() {
            continue;
        }
        let names = first_words(found.iter().map(|property| &property.path), MOST_NAMES);
        let text = format!(
            "no attribute stores {names}, outside {}",
            word(&call.unwraps)
        );
        match groups.iter_mut().find(|(known, _)| *known == text) {
            Some((_, steps)) => steps.push(*step),
            None => groups.push((text, vec![*step])),
        }
    }
    let rows = groups.into_iter().map(|(text, steps)| {
        let steps = steps.join(", ");
        Row::new(
            Label::Dropped,
            &steps,
            &format!("{text} in the response to the {steps}"),
        )
    });
    rows.collect()
}

fn outside_response(document: &Document<'_>, call: &Operation) -> Vec<Outside> {
    let api = document.api;
    let place = match &api.envelope {
        Some(Envelope::Undocumented(outer)) => call.unwraps.strip_prefix(outer.as_str()),
        _ => None,
    };
    let place = place.unwrap_or(&call.unwraps);
    let schema = document
        .operation(call)
        .and_then(|operation| operation.success());
    let whole = Body::of(schema.map(|schema| api.schema(schema)));
    if !whole.at(api, place).exists() {
        return Vec::new();
    }
    outside(api, &skeleton(place), &whole, "")
}

/// Whether the id or the next page is taken from the property.
fn is_used(call: &Operation, name: &str) -> bool {
    let has_id = matches!(&call.told, Some(Told::Answer(place)) if has_step(place, name));
    has_id || has_step(&json!(call.paging).to_string(), name)
}

pub fn names_task(waits: &[model::Wait], name: &str) -> bool {
    waits.iter().any(|wait| matches!(&wait.sign, Sign::Answer(place) | Sign::Path(place) if has_step(place, name)))
}

fn has_step(place: &str, name: &str) -> bool {
    place
        .split(['/', '.', '{', '}', '"'])
        .any(|step| step == name)
}
