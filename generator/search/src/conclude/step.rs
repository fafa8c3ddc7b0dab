//! Turns one request that has worked on the test object into the mapping's entry for that lifecycle step. The request has
//! concrete values, and the entry must say where each comes from:
//!
//! ```text
//! create      POST /teams/red/pets    {"pet": {"name": "tf1x"}}
//! request     PUT /teams/red/pets/7   {"pet": {"name": "tf1y"}}
//! response    {"data": {"id": 7, "name": "tf1y"}}
//!
//! entry       {call: "PUT /teams/{team}/pets/{id}", wrap: pet, unwrap: data}
//! ```
//!
//! `7` is a *key*: the object's id or name. `red` is copied from the create. `pet` and `data` are envelopes, which are found
//! by the *tracers*: unique strings such as `tf1y` that were sent as arguments.

use crate::call::{Call, Key};
use crate::document::{BODY, Family, Input, PATH, QUERY};
use crate::log::{Observation, Purpose};
use crate::observe::{Reading, TestObject};
use crate::tree::{self, FIRST, Steps};
use serde_json::{Value as Json, json};

/// The path of an input that repeats a value of the create, and the path of that value in the create request.
type CopiedInput = (Steps, Steps);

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
    copies: Vec<CopiedInput>,
    /// Whether the request body contains the object.
    has_object: bool,
}

impl Step {
    pub(super) fn without_response(family: &Family, call: Call) -> Self {
        Self {
            copies: copied_inputs(family, &call, None),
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
        let (call, response) = (&write.call, &write.response.body);
        if write.purpose == Purpose::Delete {
            return Self {
                response: response.clone(),
                ..Self::without_response(subject.family, call.clone())
            };
        }
        let wrap = request_envelope(subject, call, read.found.object);
        let (unwrap, object) = returned_object(subject, response, read.found.object).unzip();
        Self {
            call: call.clone(),
            response: response.clone(),
            unwrap,
            object: object.unwrap_or_default(),
            copies: copied_inputs(subject.family, call, Some(&wrap)),
            wrap,
            has_object: true,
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
        for (input, source) in self.copies.iter().chain(only.unwrap_or_default()) {
            tree::put(&mut template, input, placeholder(attribute(source)));
        }
        if let Some((input, sent_key)) = &self.call.key {
            tree::put(&mut template, input, placeholder(key(sent_key)));
        }

        let mut entry = json!({"call": self.call_with(&template[PATH])});
        for (name, value) in template[QUERY].as_object().into_iter().flatten() {
            entry[QUERY][name] = value.get(0).unwrap_or(value).clone();
        }
        let has_object = self.has_object && only.is_none();
        let body = template[BODY].take();
        if !body.is_null() && has_object {
            entry[BODY] = self.with_remaining_arguments(body);
        } else if !body.is_null() {
            entry[BODY] = body;
        } else if has_object && !self.wrap.is_empty() {
            entry["wrap"] = tree::spelled(&self.wrap).into();
        }
        entry
    }

    /// `GET /pets/{id}` for the operation `GET /pets/{petId}` and the `placeholders` `{"petId": "{id}"}`.
    fn call_with(&self, placeholders: &Json) -> String {
        let mut call = self.call.operation.call();
        for (name, value) in placeholders.as_object().into_iter().flatten() {
            call = call.replace(&format!("{{{name}}}"), value.as_str().unwrap_or_default());
        }
        call
    }

    /// Puts the object into its envelope: as `{"pet": "{*}"}`, or beside placeholders as `{"id": "{id}", "...": "{*}"}`.
    fn with_remaining_arguments(&self, mut body: Json) -> Json {
        let mut path = self.wrap.clone();
        if tree::get(&body, &path).is_object() {
            path.push("...".to_owned());
        }
        tree::put(&mut body, &path, REMAINING_ARGUMENTS.into());
        body
    }
}

/// The envelope and the object in the `response` to a write. `read` is the object as a read has returned it.
fn returned_object(subject: &TestObject, response: &Json, read: &Json) -> Option<(Steps, Json)> {
    let is_id = |value: &&Json| {
        let is_top_level = subject
            .path_of(value, read)
            .is_some_and(|path| path.len() == 1);
        is_top_level && !subject.is_tracer(value)
    };
    let keys = subject.keys();
    let id = keys.iter().map(|key| &key.value).find(is_id);
    let found = subject.find_object(response, id)?;
    let properties = found.object.as_object().into_iter().flatten();
    let shared = properties.filter(|(name, _)| read.get(name).is_some());
    // A response with only the name is an acknowledgement, not the object.
    if shared.count() < 2 {
        return None;
    }
    let envelope = with_wildcards(subject, response, &found.envelope);
    Some((envelope, found.object.clone()))
}

/// `path` with `*` for each map key that is the test object's name or id: `pets.*` for `pets.tf1x`.
fn with_wildcards(subject: &TestObject, body: &Json, path: &[String]) -> Steps {
    let keys = subject.keys();
    let mut general = path.to_vec();
    for (depth, step) in general.iter_mut().enumerate() {
        let name = Json::from(step.as_str());
        let is_key =
            subject.is_tracer(&name) || keys.iter().any(|key| tree::is_same(&key.value, &name));
        if is_key && tree::get(body, &path[..depth]).is_object() {
            "*".clone_into(step);
        }
    }
    general
}

/// `["pet"]` for the body `{"pet": {…}}`. Empty if nothing confirms that the envelope holds the arguments of the object,
/// which a read has returned as `read`.
fn request_envelope(subject: &TestObject, call: &Call, read: &Json) -> Steps {
    let envelope = possible_envelope(call, read);
    let is_confirmed = updates_arguments_in(subject.family, call, &envelope)
        || has_returned_property(subject, tree::get(&call.request[BODY], &envelope), read);
    if is_confirmed { envelope } else { Steps::new() }
}

/// The path to the body's content, up to the first property that the `read` object nests too.
fn possible_envelope(call: &Call, read: &Json) -> Steps {
    let content = call.operation.content();
    let path_in_body = &content[1..];
    let is_nested_in_read = |step: &String| read[step].is_object() || read[step].is_array();
    let Some(end) = path_in_body.iter().position(is_nested_in_read) else {
        return path_in_body.to_vec();
    };
    // Only a part of the path is an envelope. If that part enters a list, it ends at the list's element.
    let element = path_in_body[..end].iter().rposition(|step| step == FIRST);
    path_in_body[..element.map_or(end, |at| at + 1)].to_vec()
}

/// Whether `call` addresses the object, and takes a top-level argument of the create inside `envelope`.
fn updates_arguments_in(family: &Family, call: &Call, envelope: &[String]) -> bool {
    let is_argument = |input: &Input| {
        let source = family.source_of(&call.operation, input);
        source.is_some_and(|source| source.parent() == family.create.content())
    };
    let inputs = call.operation.body();
    let mut wrapped = inputs.filter(|input| input.steps[1..].starts_with(envelope));
    call.key.is_some() && wrapped.any(is_argument)
}

/// Whether `read` has a property of `sent`, by its name or by a tracer in it.
fn has_returned_property(subject: &TestObject, sent: &Json, read: &Json) -> bool {
    let read_values = tree::leaves(read);
    let has_returned_tracer = |value: &Json| {
        let tracers = subject.tracers(value);
        tracers
            .iter()
            .any(|(_, tracer)| read_values.iter().any(|(_, leaf)| leaf == tracer))
    };
    let mut properties = sent.as_object().into_iter().flatten();
    properties.any(|(name, value)| read.get(name).is_some() || has_returned_tracer(value))
}

/// The inputs of `call` that repeat a value of the create, such as `team` in `DELETE /teams/{team}/pets/{id}`. The key and
/// the inputs inside the envelope `wrap` are left out. `wrap` is `None` for a request without the object.
fn copied_inputs(family: &Family, call: &Call, wrap: Option<&[String]>) -> Vec<CopiedInput> {
    let mut copies = Vec::new();
    for input in &call.operation.inputs {
        let is_in_object =
            input.is_in(BODY) && wrap.is_some_and(|wrap| input.steps[1..].starts_with(wrap));
        let is_key = matches!(&call.key, Some((path, _)) if *path == input.steps);
        if !is_in_object
            && !is_key
            && let Some(copy) = as_copy(family, call, input, wrap.unwrap_or_default())
            && !copies.contains(&copy)
        {
            copies.push(copy);
        }
    }
    copies
}

fn as_copy(family: &Family, call: &Call, input: &Input, wrap: &[String]) -> Option<CopiedInput> {
    let source = family.source_of(&call.operation, input)?;
    if call.operation.index != family.create.index {
        let copy = (input.property().to_vec(), source.property().to_vec());
        return input.is_required.then_some(copy);
    }
    if input.is_in(BODY) {
        let sibling = sibling_of_envelope(input, wrap);
        Some((sibling.clone(), sibling))
    } else if input.is_in(PATH) {
        let source = same_value_in_body(family, call, input).unwrap_or(input.steps.clone());
        Some((input.steps.clone(), source))
    } else {
        None
    }
}

/// In `{"pet": {…}, "options": {"quiet": true}}`, all of `options` becomes one argument.
fn sibling_of_envelope(input: &Input, wrap: &[String]) -> Steps {
    let steps = input.steps[1..].iter().zip(wrap);
    let shared = steps.take_while(|(own, wrapping)| own == wrapping).count();
    input.steps[..shared + 2].to_vec()
}

/// In `PUT /pets/tf1x {"name": "tf1x"}`, the path's `parameter` is the argument `name`.
fn same_value_in_body(family: &Family, call: &Call, parameter: &Input) -> Option<Steps> {
    if family.is_scope(parameter) {
        return None;
    }
    let value = tree::get(&call.request, &parameter.steps);
    let mut leaves = tree::leaves(&call.request).into_iter();
    let (path, _) = leaves.find(|(path, leaf)| path[0] == BODY && *leaf == value)?;
    Some(path)
}
