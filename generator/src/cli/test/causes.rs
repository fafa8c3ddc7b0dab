//! Traces a failure of `gen test` to its place in the document: by a finding that can cause it, or else by the request
//! that failed.

use super::schemas::{below, in_response};
use super::{Found, Reports};
use crate::diagnostic::line_and_column;
use crate::model::{Attribute, Operation, Presence, Resource, Sent, Validator};
use crate::openapi::Shape;
use crate::report::Analysis;
use crate::source::{Place, Pointer, Position};
use crate::{infer, naming, openapi};
use gen_review::findings::Entry;
use openapi_mock::Lack;
use serde::Serialize;
use std::collections::BTreeMap;
use tfsdk_acceptance::{Cause, Failure, Report};
use tfsdk_conventions::suggestion::Suggestion;
use tfsdk_rest::observe::Stop;

const OVERLAY: &str = "correct the document with an overlay";

#[derive(Serialize)]
pub struct Explanation {
    pub message: String,
    /// `openapi.yaml:12:7`
    pub document: String,
    pub help: String,
}

/// By the name of the test.
pub type Causes = BTreeMap<String, Explanation>;

pub fn of(reports: &Reports, found: &Found, analysis: &Analysis) -> Causes {
    let explain = |(name, report): (&String, &Report)| {
        let type_name = name.split('.').next()?;
        let test = Test {
            analysis,
            entry: analysis.model.entry_of(type_name),
            resource: analysis.model.resources.get(type_name)?,
            report,
        };
        let mut findings = found.get(name).into_iter().flatten();
        let explanation = match findings.find(|one| may_cause(one, report)) {
            Some(finding) => of_finding(finding),
            None => test.explain()?,
        };
        Some((name.clone(), explanation))
    };
    reports.iter().filter_map(explain).collect()
}

/// Turns a failure into a skip if the provider has stopped as one of the type's questions says that it will.
pub fn excuse_predicted_stops(reports: &mut Reports, questions: &Found) {
    for (name, report) in reports {
        let type_name = name.split('.').next().unwrap_or(name);
        let mut own = questions.get(type_name).into_iter().flatten();
        let stop = report.stop;
        if let Some(question) = own.find(|question| predicts(question, stop)) {
            let excuse = format!("only a server can answer the question `{}`", question.id);
            *report = std::mem::take(report).excused(&excuse);
        }
    }
}

fn predicts(question: &Entry, stop: Option<Stop>) -> bool {
    stop == Some(Stop::Secret) && question.id.split('/').next() == Some("secret.omitted")
}

/// Whether a fault of this kind shows in the step that failed, and in that way.
pub fn may_cause(finding: &Entry, report: &Report) -> bool {
    let Some((step, failure)) = report.failure() else {
        return false;
    };
    let is_refused = failure.cause == Cause::InvalidRequest;
    let fits = match finding.id.split('/').next().unwrap_or_default() {
        "key.missing" | "create.edits" => step == "create" && report.lacks.is_empty(),
        "input.unsent" | "input.optional" => is_refused,
        "update.refused" => step != "create",
        _ => true,
    };
    finding.may_fail_on_mock
        && !report.is_harmful
        && report.stop.is_none()
        && fits
        && !matches!(failure.cause, Cause::Setup | Cause::ProtocolViolation)
}

fn of_finding(finding: &Entry) -> Explanation {
    Explanation {
        message: finding.message.clone(),
        document: finding.document.clone(),
        help: match finding.repair.first() {
            Some(line) => format!("add `{line}` to the mapping"),
            None => format!(
                "no known mapping line fixes that; {OVERLAY}, or leave the resource out with `ignore`"
            ),
        },
    }
}

struct Test<'a> {
    analysis: &'a Analysis,
    /// The resource's name in the mapping.
    entry: &'a str,
    resource: &'a Resource,
    report: &'a Report,
}

impl Test<'_> {
    fn explain(&self) -> Option<Explanation> {
        let Some((step, failure)) = self.report.failure() else {
            self.report.outcome.skipped.as_ref()?;
            return self.delimited_pattern();
        };
        match failure.cause {
            _ if self.report.is_harmful => self.wrong_object(failure),
            // No response is to blame, and the provider's message has the remedy.
            _ if self.report.stop.is_some() => None,
            Cause::Setup | Cause::ProtocolViolation | Cause::InvalidConfiguration => None,
            Cause::Timeout if !super::text::was_polling(&self.report.outcome.requests) => None,
            Cause::Timeout if !self.resource.waiting.waits.is_empty() => None,
            Cause::Timeout => self.last_response(),
            Cause::InvalidRequest => self.refused_request(failure),
            Cause::ProviderError if step == "create" => {
                self.key_without_source().or_else(|| self.last_response())
            }
            Cause::ProviderError => self.last_response(),
            Cause::UnexpectedPlan if step == "remove" => self
                .changed_value(&step, failure)
                .or_else(|| self.ineffective_write(&step)),
            Cause::UnexpectedPlan => self
                .changed_value(&step, failure)
                .or_else(|| self.last_response()),
            Cause::NotDestroyed => self.ineffective_write(&step),
        }
    }

    /// The failure begins with the request, as in `DELETE /boats/1 deleted …`.
    fn wrong_object(&self, failure: &Failure) -> Option<Explanation> {
        let (key, _, operation) = self.operation(&failure.detail)?;
        Some(self.at(
            &operation.position,
            format!(
                "`{}` does not get the id of the resource's own object",
                operation.call()
            ),
            format!(
                "`gen explain {}` shows what fills its parameters; correct `{key}` in the mapping",
                self.entry
            ),
        ))
    }

    fn at(&self, position: &Position, message: String, help: String) -> Explanation {
        let sources = &self.analysis.api.sources;
        let (file, bytes) = sources.locate(position, Place::Key);
        let file = sources.file(file);
        let (line, column) = line_and_column(&file.text, bytes.start);
        Explanation {
            message,
            document: format!("{}:{line}:{column}", file.path.display()),
            help,
        }
    }

    /// The operation of a logged request such as `GET /pets/7 200`, with its key in the mapping.
    fn operation(&self, request: &str) -> Option<(&'static str, &Operation, &openapi::Operation)> {
        let mut words = request.split(' ');
        let method = words.next()?;
        let path = words.next()?.trim_end_matches(':');
        let operations = &self.resource.operations;
        let lists = [operations.list.as_ref(), self.resource.find.as_ref()];
        let calls = operations.steps().into_iter().chain(lists);
        let keys = ["create", "read", "update", "delete", "list", "find"];
        let own = keys
            .into_iter()
            .zip(calls)
            .filter_map(|(key, call)| Some((key, call?)));
        let further = operations.then.iter().map(|then| ("then", &then.call));
        let (key, call) = own
            .chain(further)
            .find(|(_, call)| call.method.as_str() == method && matches(&call.path, path))?;
        Some((key, call, self.analysis.documented(call)?))
    }

    /// The failure's detail is the request and its violations, each of which begins with its subject.
    fn refused_request(&self, failure: &Failure) -> Option<Explanation> {
        let (key, call, operation) = self.operation(&failure.detail)?;
        let subject = failure.detail.split(": ").nth(1)?;
        let entry = self.entry;
        let Some(pointer) = subject.strip_prefix("body") else {
            let parameter = operation.parameter(subject.rsplit(' ').next()?)?;
            let message = format!("`{}` gets no valid value for its {subject}", call.call());
            let help = format!(
                "state the parameter's source under `resources.{entry}.{key}` in the mapping, or give other values in the `--overrides` file"
            );
            return Some(self.at(&parameter.position, message, help));
        };
        let body = operation.body().and_then(|body| body.schema.as_ref());
        let position = body.and_then(|body| below(&self.analysis.api, body, pointer));
        let (problem, keys) = match self.report.lacks.first() {
            Some(Lack::Property) => (
                "requires a property that is not sent",
                "`required` for its attribute",
            ),
            Some(_) => (
                "has no variant for the value that is sent",
                "`required` for the attributes of one variant",
            ),
            None => (
                "allows other values than the provider sends",
                "the attribute's `type`",
            ),
        };
        let message = format!("the schema of `{subject}` in `{}` {problem}", call.call());
        let help = format!(
            "set {keys}, or `{key}.body`, under `resources.{entry}` in the mapping; if the server accepts the request, {OVERLAY}"
        );
        Some(self.at(
            position.as_ref().or(body).unwrap_or(&operation.position),
            message,
            help,
        ))
    }

    fn key_without_source(&self) -> Option<Explanation> {
        let create = &self.resource.operations.create;
        let operation = self.analysis.documented(create)?;
        let is_returned = |key: &Attribute| {
            let property = in_response(self.analysis, create, key);
            property.is_some_and(|one| {
                !matches!(
                    self.analysis.api.schema(&one).shape,
                    Shape::Object(_) | Shape::Array(_)
                )
            })
        };
        let is_parameter = |name: &String| {
            let mut others = create.query.values().chain(create.headers.values());
            create.path_parameters.values().any(|own| own == name)
                || others.any(|one| one.attribute() == Some(name))
        };
        let message = self.resource.import.iter().find_map(|name| {
            let key = self.resource.attributes.get(name)?;
            match key.presence {
                Presence::Computed if !is_returned(key) && create.told.is_none() => Some(format!(
                    "the response of `{}` has no `{}` where the provider looks for the ID",
                    create.call(),
                    key.wire
                )),
                Presence::Required if key.sent == Sent::Never && !is_parameter(name) => {
                    Some(format!(
                        "the argument `{name}` identifies the object, but `{}` does not take it",
                        create.call()
                    ))
                }
                _ => None,
            }
        })?;
        let entry = self.entry;
        let help = match operation
            .success()
            .and_then(|body| self.likely_id(body, &Pointer::root()))
        {
            Some(pointer) => format!(
                "if `{pointer}` of the response is the ID, add {} to the mapping",
                Suggestion::resource(entry).set("id", pointer.as_str())
            ),
            None => format!("set `id` or `find` under `resources.{entry}` in the mapping"),
        };
        Some(self.at(
            operation.success().unwrap_or(&operation.position),
            message,
            help,
        ))
    }

    /// The shortest property that is named like an id, at the top of a response or one level below.
    fn likely_id(&self, object: &Position, above: &Pointer) -> Option<Pointer> {
        let schema = infer::flat(&self.analysis.api, object);
        let names = schema.properties().iter().map(|one| &one.name);
        let ids = names.filter(|name| naming::fold(name).ends_with("id"));
        match ids.min_by_key(|name| name.len()) {
            Some(name) => Some(above.child(name)),
            None if *above == Pointer::root() => (schema.properties().iter())
                .find_map(|one| self.likely_id(&one.schema, &above.child(&one.name))),
            None => None,
        }
    }

    /// The failure's detail lists the changes of the plan as `; path: old -> new`.
    fn changed_value(&self, step: &str, failure: &Failure) -> Option<Explanation> {
        let name = failure
            .detail
            .split("; ")
            .nth(1)?
            .split([':', '.'])
            .next()?;
        let attribute = self.resource.attributes.get(name)?;
        let read = self.resource.operations.read.as_ref()?;
        let (problem, advice) = match step {
            "import" => (
                "does not return the configured",
                "`default` if the server fills it in, or `read` if no response has it",
            ),
            _ => (
                "does not return the written",
                "`from` if responses have it elsewhere, or `replace` if no update stores it",
            ),
        };
        let message = format!(
            "`{}` {problem} value of `{name}` at `{}`",
            read.call(),
            attribute.wire
        );
        let help = format!(
            "under `resources.{}.attributes.{name}` in the mapping, set {advice}",
            self.entry
        );
        let position = in_response(self.analysis, read, attribute);
        let operation = self.analysis.documented(read)?;
        Some(self.at(
            position.as_ref().unwrap_or(&operation.position),
            message,
            help,
        ))
    }

    fn ineffective_write(&self, step: &str) -> Option<Explanation> {
        let operations = &self.resource.operations;
        let (call, subject, keys) = match step {
            "destroy" => (&operations.delete, "object", "`delete` or `soft_delete`"),
            _ => (
                &operations.update,
                "value in place",
                "the attribute's `clear` or `replace`",
            ),
        };
        let call = call.as_ref()?;
        let message = format!(
            "`{}`, as it is sent, does not remove the {subject}",
            call.call()
        );
        let help = format!("set {keys} under `resources.{}` in the mapping", self.entry);
        Some(self.at(&self.analysis.documented(call)?.position, message, help))
    }

    fn last_response(&self) -> Option<Explanation> {
        let mut requests = self.report.outcome.requests.iter().rev();
        let request = requests.find(|request| self.operation(request).is_some())?;
        let (key, call, operation) = self.operation(request)?;
        let status = request.rsplit(' ').next()?;
        let problem = match call.unwraps.as_str() {
            _ if status.starts_with('4') => format!("returns {status} for this object's keys"),
            "" => "does not return the object as the provider expects it".to_owned(),
            pointer => format!("does not return the expected object at `{pointer}`"),
        };
        let message = format!("`{}` {problem}", call.call());
        let help = format!(
            "check the operation, its parameters and its `unwrap` under `resources.{}.{key}` in the mapping; `--verbose` shows the requests",
            self.entry
        );
        Some(self.at(
            operation.success().unwrap_or(&operation.position),
            message,
            help,
        ))
    }

    /// No string matches `/^a$/`, so the test has no value.
    fn delimited_pattern(&self) -> Option<Explanation> {
        let is_delimited = |one: &Validator| matches!(one, Validator::Pattern(pattern) if pattern.starts_with("/^"));
        let (name, attribute) = (self.resource.attributes.iter()).find(|(_, one)| {
            one.presence == Presence::Required && one.validators.iter().any(is_delimited)
        })?;
        let operation = self.analysis.documented(&self.resource.operations.create)?;
        let body = operation.body()?.schema.as_ref()?;
        let position = below(&self.analysis.api, body, &attribute.wire);
        let message =
            format!("the `pattern` of `{name}` is enclosed in slashes, so no value matches it");
        Some(self.at(
            position.as_ref().unwrap_or(body),
            message,
            OVERLAY.to_owned(),
        ))
    }
}

fn matches(template: &str, path: &str) -> bool {
    let [template, path] =
        [template, path].map(|one| Vec::from_iter(one.trim_end_matches('/').split('/')));
    template.len() == path.len()
        && (template.iter().zip(path))
            .all(|(wanted, segment)| wanted.contains('{') || *wanted == segment)
}
