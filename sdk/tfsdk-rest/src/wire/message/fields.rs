//! The errors in a response, each with the path of the property that it is about.
//!
//! | Body | Path |
//! | --- | --- |
//! | `{"rules": [{}, {"port": ["…"]}]}` | `rules`, `1`, `port` |
//! | `{"errors": {"rules.1.port": ["…"]}}` | `errors`, `rules`, `1`, `port` |
//! | `{"detail": [{"loc": ["body", "rules", 1, "port"], "msg": "…"}]}` | `rules`, `1`, `port` |
//! | `{"errors": [{"pointer": "#/rules/1/port", "detail": "…"}]}` | The same |
//! | `{"message": "…"}` | None |
//!
//! Only the request can tell a wrapper such as `errors` from a property, so paths keep their wrappers.

use super::details::{is_echo, is_sentence};
use super::{HOLDERS, LISTED_PLACES, MAX_ERRORS, MESSAGES, PLACES, in_json, in_object, is_list};
use crate::value::pointer;
use tfsdk::value::json::Json;
use tfsdk_conventions::{fold, is_listed};

/// Further pointers to the field of an error, whose message usually names it too.
const REPEATED_PLACES: &[&str] = &["/extensions/field", "/dataPath", "/fieldName", "/target"];

/// Ajv reports these properties at the object around them.
const MEMBERS: &[&str] = &["/params/missingProperty", "/params/additionalProperty"];

/// Neither part is masked yet.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct FieldError {
    /// Property names and indexes. Empty for an error about the whole request.
    pub steps: Vec<String>,
    pub message: String,
}

impl FieldError {
    /// The steps without leading wrappers.
    pub(crate) fn property(&self) -> &[String] {
        let wrappers = self.steps.iter().take_while(|step| is_wrapper(step));
        &self.steps[wrappers.count()..]
    }
}

pub(crate) fn fields(body: &Json) -> Vec<FieldError> {
    let mut members = body.as_object().into_iter().flatten();
    let mut search = Search {
        is_envelope: members.any(|(_, value)| value.scalar_text().is_some()),
        steps: Vec::new(),
        found: Vec::new(),
    };
    search.visit(body, Members::MayBeFields);
    search.found
}

/// What the members of an object are.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Members {
    /// The object is under a name such as `errors`.
    Fields,
    /// Nothing around the object has a message.
    MayBeFields,
    /// They accompany a message, and may be any data.
    Extras,
}

struct Search {
    /// Whether the body has a scalar such as `status`, so that its `message` is no property of the request.
    is_envelope: bool,
    steps: Vec<String>,
    found: Vec<FieldError>,
}

impl Search {
    fn visit(&mut self, json: &Json, members: Members) {
        if let Some(steps) = place(json, PLACES).or_else(|| place(json, REPEATED_PLACES)) {
            self.add_placed(steps, json);
        } else if let Some(elements) = json.as_array() {
            self.visit_elements(elements, members);
        } else {
            self.visit_members(json, members);
        }
    }

    fn visit_elements(&mut self, elements: &[Json], members: Members) {
        let inner = match members {
            Members::Fields | Members::MayBeFields => Members::MayBeFields,
            Members::Extras => Members::Extras,
        };
        for (index, element) in elements.iter().enumerate() {
            if let Some(text) = element.as_str() {
                if members != Members::Extras || is_sentence(text) {
                    self.add(text);
                }
            } else if let Some(steps) = listed_place(element) {
                self.add_placed(steps, element);
            } else if message_of(element, inner).is_some() {
                // One of several errors, and no element of the request.
                self.visit(element, inner);
            } else {
                self.below(vec![index.to_string()], |search| {
                    search.visit(element, inner)
                });
            }
        }
    }

    fn visit_members(&mut self, json: &Json, members: Members) {
        let message = message_of(json, members);
        let members = match message {
            Some(message) => {
                self.add(message);
                Members::Extras
            }
            None => members,
        };
        for (name, value) in json.as_object().into_iter().flatten() {
            if is_echo(name) && (members == Members::Extras || json.get("detail").is_some()) {
                continue;
            }
            self.below(steps(name), |search| match (value.as_str(), members) {
                (Some(text), Members::Fields) => search.add(text),
                (Some(text), Members::MayBeFields) if is_sentence(text) => search.add(text),
                (Some(_), _) => {}
                (None, _) => search.visit(value, members_of(name, value, members)),
            });
        }
    }

    fn below(&mut self, steps: Vec<String>, visit: impl FnOnce(&mut Self)) {
        if self.found.len() >= MAX_ERRORS {
            return;
        }
        let length = self.steps.len();
        self.steps.extend(steps);
        visit(self);
        self.steps.truncate(length);
    }

    fn add(&mut self, message: &str) {
        let mut steps = self.steps.clone();
        while steps.last().is_some_and(|step| is_whole_object(step)) {
            steps.pop();
        }
        if self.is_envelope && steps.iter().all(|step| is_wrapper(step)) {
            steps.clear();
        }
        self.push(steps, message.to_owned());
    }

    fn add_placed(&mut self, mut steps: Vec<String>, error: &Json) {
        let member = MEMBERS.iter().find_map(|at| error.pointer(at)?.as_str());
        steps.extend(member.map(str::to_owned));
        let in_member = |name| in_json(error.get(name)?);
        let message =
            in_object(error).or_else(|| ["messages", "code"].into_iter().find_map(in_member));
        self.push(steps, message.unwrap_or_default());
    }

    fn push(&mut self, steps: Vec<String>, message: String) {
        if self.found.len() < MAX_ERRORS {
            self.found.push(FieldError { steps, message });
        }
    }
}

/// `outer` describes the object that has `value` under `name`.
fn members_of(name: &str, value: &Json, outer: Members) -> Members {
    if !is_list(name, value) {
        return match outer {
            Members::Fields | Members::MayBeFields => Members::MayBeFields,
            Members::Extras => Members::Extras,
        };
    }
    // `details` with strings describes the object, as in a Kubernetes Status.
    if name.starts_with("detail") {
        Members::MayBeFields
    } else {
        Members::Fields
    }
}

/// The message of `json` if it is one error. Among fields, `title` and `description` are properties like any other.
fn message_of(json: &Json, members: Members) -> Option<&str> {
    let text = |name: &&str| json.get(name)?.as_str();
    match members {
        Members::Fields => ["message", "msg"].iter().find_map(text),
        _ => MESSAGES.iter().chain(HOLDERS).find_map(text),
    }
}

fn is_wrapper(step: &str) -> bool {
    step == "errors"
        || is_listed(
            &fold(step),
            "error message detail details validationerrors fielderrors",
        )
}

/// Whether `step` has the errors of the object itself, as `non_field_errors` does.
fn is_whole_object(step: &str) -> bool {
    is_listed(
        step,
        "errors _errors __all__ _schema non_field_errors formErrors",
    )
}

fn listed_place(error: &Json) -> Option<Vec<String>> {
    place(error, PLACES).or_else(|| place(error, LISTED_PLACES))
}

/// The path at the first of `pointers`. In `{"field": ["is required"]}`, `field` is a property and has no path.
fn place(error: &Json, pointers: &[&str]) -> Option<Vec<String>> {
    let has_text = error
        .as_object()?
        .values()
        .any(|value| value.as_str().is_some());
    pointers.iter().find_map(|at| match error.pointer(at)? {
        Json::String(path) if !is_sentence(path) => Some(steps(path)),
        Json::Array(steps) if has_text || *at == "/loc" => {
            // Pydantic starts with the part of the request.
            let is_part = |step: &Json| matches!(step.as_str(), Some("body" | "query" | "path"));
            let part = usize::from(*at == "/loc" && steps.first().is_some_and(is_part));
            let steps = steps.iter().skip(part).filter_map(Json::scalar_text);
            Some(steps.collect())
        }
        _ => None,
    })
}

/// Splits a JSON pointer, or a path such as `$.rules[0].port` or `labels['a.io/b']`.
pub(super) fn steps(path: &str) -> Vec<String> {
    let path = path.trim_start_matches(['#', '$']);
    if let Some(steps) = path.strip_prefix('/') {
        return steps.split('/').map(pointer::unescape).collect();
    }
    let mut steps = Vec::new();
    for part in path.split('[') {
        let (key, dotted) = part.split_once(']').unwrap_or(("", part));
        steps.push(key.trim_matches(['\'', '"']));
        steps.extend(dotted.split('.'));
    }
    let steps = steps.into_iter().filter(|step| !step.is_empty());
    steps.map(str::to_owned).collect()
}
