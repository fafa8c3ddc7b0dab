//! Suggests a `gone` entry for the mapping when a failed read seems to mean a deleted object: 400 "pet not found".

use super::{Exchange, Reply};
use crate::declaration::{Gone, Operation};
use crate::failure::{Failure, Observation};
use crate::wire::response::{Response, parse_quietly, reports_error};
use tfsdk::value::json::Json;
use tfsdk_conventions::absence::{AFTER_SUBJECT, BEFORE_SUBJECT};
use tfsdk_conventions::suggestion::Value;

const FILLERS: [&str; 11] = [
    "a",
    "an",
    "the",
    "specified",
    "requested",
    "given",
    "with",
    "id",
    "name",
    "was",
    "is",
];

const REMOVE: &str =
    "If the object was deleted outside Terraform, remove it with `terraform state rm`.";

impl Exchange<'_> {
    /// Suggests a `gone` entry if the error says that the object at `path` is missing, not a tenant, token or backend.
    pub(super) fn gone_by_error(
        &self,
        read: &Operation,
        path: &str,
        response: &Response,
    ) -> Option<Observation> {
        let is_possible = matches!(response.status, 400 | 409 | 412 | 422 | 500);
        (is_possible && self.is_read(read)).then(|| self.says_gone(read, path, response))?
    }

    fn says_gone(&self, read: &Operation, path: &str, response: &Response) -> Option<Observation> {
        let noun = self.resource?.type_name.rsplit('_').next()?;
        let id = path.trim_end_matches('/').rsplit('/').next()?;
        let said = self.explanation(response)?;
        let quote = absence_in(said.as_str(), noun, &id.to_ascii_lowercase())?;
        let gone = gone_with(read, response.status, quote.into());
        Some(Observation::ErrorSaysMissing(gone))
    }

    pub(super) fn with_observation(&self, reply: Reply, observation: Option<Observation>) -> Reply {
        match reply {
            Reply::Refused(failure, refusal) if observation.is_some() => {
                Reply::Refused(self.suggest(failure.advise(REMOVE), observation), refusal)
            }
            reply => reply,
        }
    }

    /// Explains a successful response to `read` that is empty, or has an error in place of the object.
    pub(crate) fn without_object(
        &self,
        read: &Operation,
        response: &Response,
        failure: Failure,
    ) -> Failure {
        if !self.is_read(read) {
            return failure;
        }
        match parse_quietly(response.report()) {
            None => failure.advise(REMOVE).with_empty_response(response.status),
            Some(json) if reports_error(&json) => {
                let said = self
                    .explanation(response)
                    .map(|said| format!("The API reports: {said}"));
                let failure = said.iter().fold(failure, |failure, said| failure.and(said));
                match self.says_gone(read, "", response) {
                    None => failure,
                    observation => self.suggest(failure.advise(REMOVE), observation),
                }
            }
            Some(_) => response.classified(failure),
        }
    }

    pub(super) fn is_read(&self, operation: &Operation) -> bool {
        let read = self.object.as_ref().and_then(|own| own.0.read.as_ref());
        read.is_some_and(|read| std::ptr::eq(read, operation))
    }
}

/// The words of `text` which say that the `noun` or the object `id` is missing.
/// Only these words and the noun are quoted, so that the suggestion has no secret and fits every object.
fn absence_in<'a>(text: &'a str, noun: &str, id: &str) -> Option<&'a str> {
    let lower = text.to_ascii_lowercase();
    let words = |part: &'_ str| {
        let all = part.split(|sign: char| !sign.is_alphanumeric() && sign != '-');
        let meaningful = all.filter(|word| !word.is_empty() && !FILLERS.contains(word));
        Vec::from_iter(meaningful.map(str::to_owned))
    };
    let quote = |phrase: &str, with_noun: String| {
        let part = if lower.contains(&with_noun) {
            &with_noun
        } else {
            phrase
        };
        let start = lower.find(part)?;
        text.get(start..start + part.len())
    };
    let after = AFTER_SUBJECT.iter().find_map(|phrase| {
        let before = words(lower.split_once(phrase)?.0);
        let subject = before.iter().rfind(|word| *word != id);
        let is_about_it = subject.map_or(!before.is_empty(), |word| word == noun);
        is_about_it.then(|| quote(phrase, format!("{noun} {phrase}")))?
    });
    after.or_else(|| {
        BEFORE_SUBJECT.iter().find_map(|phrase| {
            let rest = words(lower.split_once(phrase)?.1);
            let is_about_it =
                !rest.is_empty() && rest.iter().all(|word| word == noun || word == id);
            is_about_it.then(|| quote(phrase, format!("{phrase} {noun}")))?
        })
    })
}

/// The `gone` list of `read` plus one response. It repeats the defaults, because a list in the mapping replaces them.
pub(crate) fn gone_with(read: &Operation, status: u16, body: Value) -> Vec<Value> {
    extended_gone(read, gone_entry(status, Some(body)))
}

/// The same for every response with `status`.
pub(crate) fn gone_with_status(read: &Operation, status: u16) -> Vec<Value> {
    extended_gone(read, gone_entry(status, None))
}

fn extended_gone(read: &Operation, entry: Value) -> Vec<Value> {
    let known =
        |gone: &Gone| gone_entry(gone.status, Json::parse(gone.body).ok().as_ref().map(value));
    let mut all = match read.gone {
        [] => vec![404.into(), 410.into()],
        all => all.iter().map(known).collect(),
    };
    all.push(entry);
    all
}

fn gone_entry(status: u16, body: Option<Value>) -> Value {
    match body {
        Some(body) => Value::object([("status", status.into()), ("body", body)]),
        None => status.into(),
    }
}

fn value(json: &Json) -> Value {
    match json {
        Json::Null => Value::Null,
        Json::Bool(flag) => (*flag).into(),
        Json::Number(number) => Value::Number(number.to_string()),
        Json::String(text) => text.as_str().into(),
        Json::Array(all) => Value::list(all.iter().map(value)),
        Json::Object(all) => Value::object(all.iter().map(|(name, one)| (name, value(one)))),
    }
}
