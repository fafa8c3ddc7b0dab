//! Reports the refusal of a request at the arguments that the server names, so that Terraform prints their lines:
//!
//! ```text
//! 400 {"steps": {"1": {"shelf": ["There is no such shelf."]}}}
//!
//! The API rejected `steps[1].shelf`: There is no such shelf. POST /crates returned 400 Bad Request.
//! ```
//!
//! | Question | Module |
//! | --- | --- |
//! | Which argument has the server named? | `arguments` |
//! | Which argument does a plain message concern? | `mentions` |
//! | Which parent in the request's path may be missing? | `parents` |
//!
//! `wire/message/` finds the paths in a response. In `tfsdk`, `proto6/source_lines.rs` cuts each path to what Terraform can
//! find in the source, and the detail keeps the whole path.

mod arguments;
mod mentions;
mod parents;
#[cfg(test)]
mod tests;

use super::Exchange;
use crate::declaration::{Attribute, Body, Kind, Method, Operation, Then};
use crate::failure::Failure;
use crate::value::pointer;
use crate::value::secrets::Secrets;
use crate::wire::message::{self, FieldError};
use crate::wire::request::{Phase, Request, carries};
use crate::wire::response::{self, Response};
use arguments::{Found, Part};
use tfsdk::value::json::Json;
use tfsdk::{AttributePath, Step};

/// Further arguments get no diagnostic of their own.
const MAX_DIAGNOSTICS: usize = 10;

/// Characters of one message.
const LIMIT: usize = 600;

/// An argument, and what the server says about it.
struct Rejected {
    path: AttributePath,
    reasons: Vec<String>,
}

impl Rejected {
    fn sentence(&self) -> String {
        match self.reasons.join("; ").as_str() {
            "" => format!("The API rejected `{}`.", self.path),
            reasons => with_period(&format!("The API rejected `{}`: {reasons}", self.path)),
        }
    }
}

impl Exchange<'_> {
    /// The failure for an error response, at the arguments that it rejects.
    pub(super) fn refusal(&self, request: &Request, response: &Response) -> Failure {
        let located = self
            .may_reject_arguments(request, response)
            .then(|| self.refusal_at_arguments(request, response));
        located.flatten().unwrap_or_else(|| {
            let failure = self.client.refusal(request, response, &self.secrets);
            self.at_mentioned_argument(request, response, failure)
        })
    }

    /// A refresh or a delete has no arguments but ids.
    fn may_reject_arguments(&self, request: &Request, response: &Response) -> bool {
        let is_write = !matches!(request.method, Method::Get | Method::Delete);
        matches!(response.status, 400 | 409 | 422) && (is_write || self.resource.is_none())
    }

    fn refusal_at_arguments(&self, request: &Request, response: &Response) -> Option<Failure> {
        let explanation = self.explanation(response)?;
        let body = response::parse_quietly(response.report()).unwrap_or_default();
        let mut errors = message::fields(&body);
        if errors.is_empty() {
            errors.push(FieldError {
                steps: Vec::new(),
                message: self.message(response)?.to_string(),
            });
        }
        let found = self.sent_arguments(request, &errors);
        let rejected = by_argument(&errors, &found, &self.secrets);
        let (first, others) = rejected.split_first()?;

        let remainder = if first.reasons.is_empty() {
            explanation.to_string()
        } else {
            remainder(&errors, &found, body, explanation.as_str(), &self.secrets)
        };
        let sentences: Vec<String> = rejected.iter().map(Rejected::sentence).collect();
        let mut failure = self
            .client
            .refusal_with_message(request, response, &self.secrets, &remainder)
            .preceded_by(&sentences.join(" "))
            .at(outside_sets(self.attributes, &first.path));
        for other in others.iter().take(MAX_DIAGNOSTICS - 1) {
            failure = failure.also_at(outside_sets(self.attributes, &other.path), other.sentence());
        }
        if response.status == 409 {
            return Some(failure);
        }
        // Only the configuration has write-only values.
        let is_unset = [self.arguments, self.config].iter().all(|object| {
            let value = object.get(&outside_sets(self.attributes, &first.path));
            value.is_none_or(|value| value.is_null() || value.is_unknown())
        });
        let verb = if is_unset { "Set" } else { "Correct" };
        Some(failure.or_advise(&format!("{verb} `{}` in the configuration.", first.path)))
    }

    /// The argument of each of `errors`, among those that `request` has sent.
    fn sent_arguments(&self, request: &Request, errors: &[FieldError]) -> Vec<Option<Found>> {
        let sent = sent_json(request);
        let root = Part::root(self.attributes, self.arguments, &sent);
        let Some(further) = request
            .operation
            .and_then(|operation| self.further_request(operation))
        else {
            return locate(&root, errors, &self.secrets);
        };
        if let Then::Member(operation) = further {
            let mut collections = self.attributes.iter();
            let Some(collection) = collections.find(|attribute| edits(operation, attribute)) else {
                return Vec::new();
            };
            return locate(&root.sent_member(collection), errors, &self.secrets);
        }
        // The `name` in the body of a follow-up need not be the object's.
        let is_sent = |found: &Found| {
            let mut sent = self.attributes.iter().filter(|attribute| {
                [Phase::Create, Phase::Update]
                    .into_iter()
                    .any(|phase| carries(further.operation(), attribute, phase))
            });
            sent.any(|attribute| {
                found
                    .path
                    .starts_with(&AttributePath::root().attribute(attribute.name))
            })
        };
        let found = locate(&root, errors, &self.secrets);
        found
            .into_iter()
            .map(|found| found.filter(is_sent))
            .collect()
    }

    /// The role of `operation`, if it is not one of the resource's main ones.
    fn further_request(&self, operation: &Operation) -> Option<&'static Then> {
        let mut further = self.resource?.binding.then.iter();
        further.find(|then| std::ptr::eq(then.operation(), operation))
    }
}

/// The object in the body of `request`, without its envelope. Null if the body is not JSON.
fn sent_json(request: &Request) -> Json {
    let body = request
        .body
        .as_deref()
        .and_then(response::parse_quietly)
        .unwrap_or_default();
    let wraps = request.operation.map_or("", |operation| operation.wraps);
    let sent = body.pointer(&pointer::of(wraps));
    sent.cloned().unwrap_or_default()
}

/// Whether the body of `operation` has members of `collection`.
fn edits(operation: &Operation, collection: &Attribute) -> bool {
    let start = format!("{}.to-", collection.name);
    match operation.body {
        Body::Only(names) => names.iter().any(|name| name.starts_with(&start)),
        Body::Fixed(template) => template.contains(&format!("{{{start}")),
        _ => false,
    }
}

/// The argument of each error: by its path, or else by its words, if the server gives no path that leads to one.
fn locate(root: &Part<'_>, errors: &[FieldError], secrets: &Secrets) -> Vec<Option<Found>> {
    let by_path = |error: &FieldError| root.find_wrapped(&error.steps);
    let by_words = |error: &FieldError| {
        // With a longer path, the error is about a property without an argument.
        if error.property().len() > 1 {
            return None;
        }
        let names = message::named_in(&error.message);
        let mut named = names.iter().filter_map(|steps| root.find(steps));
        let named = named.find(|found| !found.is_doubtful);
        let path = named.map_or_else(|| root.path().clone(), |found| found.path);
        Some(Found {
            path,
            rest: error.property().to_vec(),
            is_doubtful: false,
        })
    };
    let mut all: Vec<Option<Found>> = errors.iter().map(by_path).collect();
    if all.iter().all(Option::is_none) {
        all = errors.iter().take(MAX_DIAGNOSTICS).map(by_words).collect();
        all.resize_with(errors.len(), || None);
    }
    let narrowed = |(found, error): (Option<Found>, &FieldError)| {
        let mut found = found?;
        if let Some(quoted) = secrets.only_quoted_place(&error.message, &found.path) {
            found.path = quoted;
        }
        (!found.path.is_root()).then_some(found)
    };
    all.into_iter().zip(errors).map(narrowed).collect()
}

/// Groups the errors that have an argument, and masks them.
fn by_argument(errors: &[FieldError], found: &[Option<Found>], secrets: &Secrets) -> Vec<Rejected> {
    let mut all: Vec<Rejected> = Vec::new();
    for (error, found) in errors.iter().zip(found) {
        let Some(found) = found else {
            continue;
        };
        let reason = secrets.shown(&labelled(&found.rest, &error.message), LIMIT);
        let reason = secrets
            .without_configured_near(reason, &found.path)
            .to_string();
        let position = all.iter().position(|known| known.path == found.path);
        let position = position.unwrap_or_else(|| {
            all.push(Rejected {
                path: found.path.clone(),
                reasons: Vec::new(),
            });
            all.len() - 1
        });
        let reasons = &mut all[position].reasons;
        if !reason.is_empty() && !reasons.contains(&reason) {
            reasons.push(reason);
        }
    }
    all
}

/// What the response says besides its errors about arguments.
fn remainder(
    errors: &[FieldError],
    found: &[Option<Found>],
    body: Json,
    explanation: &str,
    secrets: &Secrets,
) -> String {
    let shown = |text: &str| {
        secrets
            .without_configured(secrets.shown(text, LIMIT))
            .to_string()
    };
    let (mut said, mut others) = (Vec::new(), Vec::new());
    for (error, found) in errors.iter().zip(found) {
        match found {
            Some(_) => said.push(shown(&error.message)),
            None => others.push(error),
        }
    }
    let repeats = |text: &str| {
        said.iter()
            .any(|said| !said.is_empty() && text.contains(said))
    };
    let mut parts = Vec::new();
    for error in others {
        let text = shown(&error.message);
        let is_news = !error.property().is_empty() || !(message::is_vague(&text) || repeats(&text));
        // The explanation has no text that may be another's secret.
        if is_news && explanation.contains(&text) {
            parts.push(shown(&labelled(error.property(), &error.message)));
        }
    }
    let known = [said.as_slice(), parts.as_slice()].concat().join("\n");
    let further = message::reasons_beside(&known, body, secrets);
    let further = further.iter().map(|reason| shown(reason));
    parts.extend(further.filter(|reason| !known.contains(reason) && !repeats(reason)));
    parts.join("; ")
}

/// `message` after the property at `steps`, as in `hosts[0].port: is required`.
fn labelled(steps: &[String], message: &str) -> String {
    if steps.is_empty() {
        return message.to_owned();
    }
    let step = |name: &String| {
        name.parse()
            .map_or_else(|_| Step::Attribute(name.clone()), Step::Index)
    };
    let path: AttributePath = steps.iter().map(step).collect();
    format!("{path}: {message}")
}

fn with_period(text: &str) -> String {
    Failure::new(text).cause()
}

/// `path` up to its first set. Terraform would take the index in the plan for one in the source.
fn outside_sets(attributes: &'static [Attribute], path: &AttributePath) -> AttributePath {
    let mut kind = Kind::Object(attributes);
    let mut outside = AttributePath::root();
    for step in path.steps() {
        let inner = match (kind, step) {
            (Kind::Set(_), _) => break,
            (Kind::Object(members), Step::Attribute(name)) => members
                .iter()
                .find(|member| member.name == name)
                .map(|member| &member.kind),
            _ => kind.element(),
        };
        kind = inner.copied().unwrap_or(kind);
        outside.push(step.clone());
    }
    outside
}
