//! Suggests `gone` for a response to the read that looks like one for a deleted object.

use super::{Exchange, Reply};
use crate::declaration::{Gone, Operation};
use crate::failure::{Failure, Remedy};
use crate::value::pointer;
use crate::wire::response::{Response, parse_quietly};
use tfsdk::value::json::Json;
use tfsdk_conventions::suggestion::Value;

/// A line quotes only these words of an error, so that it has no secret and fits every object.
const PHRASES: [&str; 7] = [
    "not found",
    "notfound",
    "not_found",
    "does not exist",
    "doesn't exist",
    "no such",
    "could not find",
];

impl Exchange<'_> {
    /// The entry that makes an error count as gone, if its text says that.
    pub(super) fn gone_by_error(&self, read: &Operation, response: &Response) -> Option<Remedy> {
        let is_possible = matches!(response.status, 400 | 409 | 412 | 422 | 500);
        (is_possible && self.is_read(read)).then_some(())?;
        let message = self.message(response)?;
        let (text, lower) = (message.as_str(), message.as_str().to_ascii_lowercase());
        let phrase = PHRASES.iter().find_map(|phrase| {
            let start = lower.find(phrase)?;
            text.get(start..start + phrase.len())
        })?;
        Some(Remedy::gone(read, response.status, Some(phrase.into())))
    }

    pub(super) fn with_remedy(&self, reply: Reply, remedy: Option<Remedy>) -> Reply {
        match reply {
            Reply::Refused(failure, refusal) => {
                Reply::Refused(self.suggest(failure, remedy), refusal)
            }
            reply => reply,
        }
    }

    /// Explains a successful response to `read` that is empty, or has null in place of the object.
    pub(crate) fn without_object(
        &self,
        read: &Operation,
        response: &Response,
        failure: Failure,
    ) -> Failure {
        let json = parse_quietly(&response.body).unwrap_or_default();
        let place = pointer::of(read.unwraps);
        let steps = Vec::from_iter(place.split('/').skip(1).map(pointer::unescape));
        let is_null = |depth: &usize| {
            let value = (steps[..*depth].iter()).try_fold(&json, |outer, step| outer.get(step));
            value.is_some_and(Json::is_null)
        };
        let Some(depth) = (0..=steps.len())
            .find(is_null)
            .filter(|_| self.is_read(read))
        else {
            return failure;
        };
        let body = (steps[..depth].iter())
            .rfold(Value::Null, |inner, step| Value::object([(step, inner)]));
        let failure = failure.advise(
            "If the object was deleted outside Terraform, remove it with `terraform state rm`.",
        );
        self.suggest(
            failure,
            Some(Remedy::gone(read, response.status, Some(body))),
        )
    }

    fn is_read(&self, operation: &Operation) -> bool {
        let read = self.object.as_ref().and_then(|own| own.0.read.as_ref());
        read.is_some_and(|read| std::ptr::eq(read, operation))
    }
}

impl Remedy {
    /// A list in the mapping replaces the former one, so it repeats the known responses.
    pub(crate) fn gone(read: &Operation, status: u16, body: Option<Value>) -> Self {
        let entry = |status: u16, body| match body {
            Some(body) => Value::object([("status", status.into()), ("body", body)]),
            None => status.into(),
        };
        let known =
            |gone: &Gone| entry(gone.status, Json::parse(gone.body).ok().as_ref().map(value));
        let mut all = match read.gone {
            [] => vec![404.into(), 410.into()],
            all => all.iter().map(known).collect(),
        };
        all.push(entry(status, body));
        Self::Gone(all)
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
