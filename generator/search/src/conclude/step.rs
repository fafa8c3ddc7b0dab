//! One lifecycle step that a search found: the request that worked on the test object, and the envelopes around that
//! object. A *key* is the object's id or name, and a *tracer* a unique test string that was sent as an argument.

use crate::call::{Call, Key};
use crate::document::{BODY, Family, Input, PATH, QUERY};
use crate::log::Observation;
use crate::observe::{FoundObject, Reading, TestObject};
use crate::tree::{self, FIRST, Steps};
use serde_json::{Value as Json, json};

/// The mapping's placeholder for an object of all remaining arguments.
const REMAINING_ARGUMENTS: &str = "{*}";

/// A request that has worked, and the envelopes around the object.
#[derive(Clone, Debug)]
pub struct Step {
    pub call: Call,
    /// The body of its response.
    pub response: Json,
    /// The path of the object in the request body.
    pub wrap: Steps,
    /// The path of the object, or of its list, in the response; `None` if the response lacks it.
    pub unwrap: Option<Steps>,
    /// The object in the response.
    pub object: Json,
    /// Inputs that repeat a value of the create, each with that value's path in the create request.
    copies: Vec<(Steps, Steps)>,
    /// Whether the request body contains the object.
    has_object: bool,
}

impl Step {
    pub(super) fn without_response(family: &Family, call: Call) -> Self {
        Self {
            copies: copies(family, &call, None),
            call,
            response: Json::Null,
            wrap: Steps::new(),
            unwrap: None,
            object: Json::Null,
            has_object: false,
        }
    }

    pub(super) fn of_read(subject: &TestObject, reading: &Reading) -> Self {
        let body = &reading.response.body;
        let place = reading.list().unwrap_or(&reading.found.envelope);
        let mut unwrap = with_wildcards(subject, body, place);
        if !reading.row_wrapper.is_empty() {
            let row = tree::get(body, &reading.found.envelope);
            unwrap.push("*".to_owned());
            unwrap.extend(with_wildcards(subject, row, &reading.row_wrapper));
        }
        Self {
            response: body.clone(),
            unwrap: Some(unwrap),
            object: reading.found.object.clone(),
            ..Self::without_response(subject.family, reading.call.clone())
        }
    }

    /// Builds the step of a write. Its envelopes are found by comparison with the object that `read` returned.
    pub(super) fn of_write(subject: &TestObject, write: &Observation, read: &Reading) -> Self {
        let (call, body) = (&write.call, &write.response.body);
        let has_object = write.purpose != crate::log::Purpose::Delete;
        let wrap = has_object.then(|| wrap(subject, call, read));
        let keys = subject.keys();
        let id = keys.iter().find(|key| {
            subject
                .path_of(&key.value, read.found.object)
                .is_some_and(|steps| steps.len() == 1)
                && !subject.is_tracer(&key.value)
        });
        // A response with only the name is an acknowledgement, not the object.
        let is_object = |found: &FoundObject| {
            let members = found.object.as_object().into_iter().flatten();
            members
                .filter(|(name, _)| read.found.object.get(name).is_some())
                .count()
                > 1
        };
        let found = subject
            .find_object(body, id.map(|key| &key.value))
            .filter(|one| has_object && is_object(one));
        Self {
            call: call.clone(),
            response: body.clone(),
            unwrap: found
                .as_ref()
                .map(|one| with_wildcards(subject, body, &one.envelope)),
            object: found.map(|one| one.object.clone()).unwrap_or_default(),
            copies: copies(subject.family, call, wrap.as_deref()),
            wrap: wrap.unwrap_or_default(),
            has_object,
        }
    }

    /// Builds the `call`, `query`, and `body` or `wrap` of the step's mapping entry. `attribute` names the attribute
    /// for a path in the create request, and `key` the attribute for a key. With `only`, the body has just these inputs
    /// (each paired with its path in the create request) instead of the whole object.
    pub fn request(
        &self,
        attribute: &dyn Fn(&[String]) -> String,
        key: &dyn Fn(&Key) -> String,
        only: Option<&[(Steps, Steps)]>,
    ) -> Json {
        let placeholder = |name: String| Json::from(format!("{{{name}}}"));
        let mut template = json!({});
        for (steps, source) in self.copies.iter().chain(only.into_iter().flatten()) {
            tree::put(&mut template, steps, placeholder(attribute(source)));
        }
        if let Some((steps, own)) = &self.call.key {
            tree::put(&mut template, steps, placeholder(key(own)));
        }
        let mut call = self.call.operation.call();
        for (name, value) in template[PATH].as_object().into_iter().flatten() {
            call = call.replace(&format!("{{{name}}}"), value.as_str().unwrap_or_default());
        }
        let mut entry = json!({"call": call});
        for (name, value) in template[QUERY].as_object().into_iter().flatten() {
            entry[QUERY][name] = value.get(0).unwrap_or(value).clone();
        }
        let mut body = template[BODY].take();
        match (self.has_object && only.is_none(), &body) {
            (true, Json::Null) if self.wrap.is_empty() => {}
            (true, Json::Null) => entry["wrap"] = tree::spelled(&self.wrap).into(),
            (false, Json::Null) => {}
            (has_object, _) => {
                let mut place = self.wrap.clone();
                place.extend(
                    tree::get(&body, &place)
                        .is_object()
                        .then(|| "...".to_owned()),
                );
                if has_object {
                    tree::put(&mut body, &place, REMAINING_ARGUMENTS.into());
                }
                entry[BODY] = body;
            }
        }
        entry
    }
}

/// `place` with `*` for each map key that is the test object's name or id.
fn with_wildcards(subject: &TestObject, body: &Json, place: &[String]) -> Steps {
    let keys = subject.keys();
    let step = |(at, step): (usize, &String)| {
        let name = Json::from(step.as_str());
        let is_key =
            subject.is_tracer(&name) || keys.iter().any(|key| tree::is_same(&key.value, &name));
        let is_member = tree::get(body, &place[..at]).is_object();
        if is_key && is_member {
            "*".to_owned()
        } else {
            step.clone()
        }
    };
    place.iter().enumerate().map(step).collect()
}

/// Finds the request's envelope: `["pet"]` for the body `{"pet": {…}}`, unless the object that was read nests a `pet`
/// too. The result is empty if nothing confirms that the envelope holds the object's arguments.
fn wrap(subject: &TestObject, call: &Call, read: &Reading) -> Steps {
    let (object_path, object) = (call.operation.content(), read.found.object);
    let mut wrap = Vec::from_iter(
        object_path[1..]
            .iter()
            .take_while(|step| !object[*step].is_object() && !object[*step].is_array())
            .cloned(),
    );
    if wrap.len() + 1 < object_path.len() {
        // Only a part of the path is an envelope. If that part enters a list, it ends at the list's element.
        wrap.truncate(
            wrap.iter()
                .rposition(|step| step == FIRST)
                .map_or(wrap.len(), |at| at + 1),
        );
    }
    let members = tree::get(&call.request[BODY], &wrap).as_object();
    let is_returned = |(name, value): (&String, &Json)| {
        object.get(name).is_some()
            || subject
                .tracers(value)
                .iter()
                .any(|(_, one)| tree::leaves(object).iter().any(|(_, other)| other == one))
    };
    let mut wrapped_inputs = call
        .operation
        .body()
        .filter(|one| one.steps[1..].starts_with(&wrap));
    let is_argument = |one: &Input| {
        let source = subject.family.source_of(&call.operation, one);
        source.is_some_and(|own| own.parent() == subject.family.create.content())
    };
    let is_update = call.key.is_some() && wrapped_inputs.any(is_argument);
    if is_update || members.into_iter().flatten().any(is_returned) {
        wrap
    } else {
        Steps::new()
    }
}

/// Pairs each input that repeats a value of the create with that value's path in the create request, such as `team` in
/// `DELETE /teams/{team}/pets/{id}`. The key and the inputs inside the envelope `wrap` are left out.
fn copies(family: &Family, call: &Call, wrap: Option<&[String]>) -> Vec<(Steps, Steps)> {
    let operation = &call.operation;
    let is_create = operation.index == family.create.index;
    let mut all = Vec::<(Steps, Steps)>::new();
    for input in &operation.inputs {
        let is_inside =
            input.is_in(BODY) && wrap.is_some_and(|wrap| input.steps[1..].starts_with(wrap));
        let is_key = call
            .key
            .as_ref()
            .is_some_and(|(steps, _)| *steps == input.steps);
        let source = family
            .source_of(operation, input)
            .filter(|_| !is_inside && !is_key);
        let pair = match source {
            // In `{"pet": {…}, "options": {…}}`, all of `options` becomes one argument.
            Some(_) if is_create && input.is_in(BODY) => {
                let shared = input.steps[1..]
                    .iter()
                    .zip(wrap.unwrap_or_default())
                    .take_while(|(one, other)| one == other)
                    .count();
                let steps = input.steps[..shared + 2].to_vec();
                Some((steps.clone(), steps))
            }
            Some(_) if is_create && input.is_in(PATH) => {
                let value = tree::get(&call.request, &input.steps);
                let mut in_body = tree::leaves(&call.request)
                    .into_iter()
                    .filter(|(steps, one)| {
                        steps[0] == BODY && *one == value && !family.is_scope(input)
                    });
                Some((
                    input.steps.clone(),
                    in_body
                        .next()
                        .map_or(input.steps.clone(), |(steps, _)| steps),
                ))
            }
            Some(own) if input.is_required && !is_create => {
                Some((input.property().to_vec(), own.property().to_vec()))
            }
            _ => None,
        };
        all.extend(pair.filter(|pair| !all.contains(pair)));
    }
    all
}
