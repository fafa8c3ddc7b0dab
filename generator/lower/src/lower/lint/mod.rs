//! The lints pass: completes the reasons (explanations) and doubts (unconfirmed guesses) of finished types, and reports
//! warnings. Nothing here changes a schema.

pub mod confidence;
pub mod example_arguments;
pub mod paths;
mod reasons;
pub mod requests;
pub mod twins;
pub mod unidentified;
mod unused_delete;
pub mod unused_operations;

pub use unused_delete::names_key;

use crate::diagnostic::{Code, Diagnostic, Severity, Sink};
use crate::lower::context::Subject;
use crate::mapping::{Lint, Mapping};
use crate::model::{Confidence, Confirmation, Doubt, Fact, Provider, Resource};
use crate::openapi::Api;
use serde_json::Value as Json;
use std::collections::BTreeMap;
use tfsdk_conventions::collections::IntoMap;
use tfsdk_conventions::suggestion::{Suggestion, Value};

/// Completes the doubts and reasons of a resource.
pub fn review(subject: Subject<'_>, resource: &mut Resource) {
    let (context, proposal, entry) = (subject.context, subject.proposal, subject.user_entry());
    resource.doubts = confidence::doubts(context, proposal, entry, resource);
    if Fact::NoDelete.is_among(&resource.reasons)
        && let Some(delete) = unused_delete::entry(context, proposal, resource)
        && names_key(&delete, resource)
    {
        context.without_delete.suggest(&proposal.name, delete);
    }
    reasons::record(context.api, proposal, entry, resource);
}

/// Reports the findings that the mapping's `lint` asks for.
pub fn report(api: &Api, provider: &Provider, lint: Lint, sink: &mut Sink) {
    if let Some(severity) = lint.unused_operations {
        unused_operations(api, provider, severity, sink);
    }
    if let Some(severity) = lint.low_confidence {
        low_confidence(provider, severity, sink);
    }
}

fn unused_operations(api: &Api, provider: &Provider, severity: Severity, sink: &mut Sink) {
    let open = provider.losses().into_iter();
    let reasons: BTreeMap<_, _> = open.map(|one| (&one.subject, &one.reason)).into_map();
    for operation in &api.operations {
        let call = operation.call();
        if let Some(reason) = reasons.get(&call) {
            let finding = Diagnostic::error(Code::Lint, format!("`{call}` is not used: {reason}"))
                .at(&operation.position, "")
                .help(format!(
                    "use it in the mapping, or add `\"{call}\"` to `ignore`"
                ));
            sink.push(Diagnostic {
                severity,
                ..finding
            });
        }
    }
}

fn low_confidence(provider: &Provider, severity: Severity, sink: &mut Sink) {
    let mut push = |message: String, help: String| {
        let finding = Diagnostic::error(Code::Lint, message).help(help);
        sink.push(Diagnostic {
            severity,
            ..finding
        });
    };
    for (name, candidate) in &provider.candidates {
        let doubts = Doubt::summary(&candidate.doubts);
        let help = match candidate.confirmed_by {
            Confirmation::Path => format!(
                "confirm it with {}, or add it to `ignore`",
                Suggestion::resource(name).set("at", candidate.at.as_str())
            ),
            _ => format!("see `gen explain {name}`, or add its operations to `ignore`"),
        };
        push(
            format!("`{name}` is not generated because of low confidence: {doubts}"),
            help,
        );
    }
    for (name, resource) in &provider.resources {
        for doubt in resource
            .doubts
            .iter()
            .filter(|doubt| doubt.confidence == Confidence::Low)
        {
            let lines = doubt.alternatives.iter();
            let lines = lines.filter_map(|one| parse_suggestion(provider.entry_of(name), one));
            let lines = Vec::from_iter(lines.map(|line| line.to_string()));
            let help = match lines.is_empty() {
                true => "list it under `resources`, or add it to `ignore`".to_owned(),
                false => format!("if it is right for the API, write {}", lines.join(" or ")),
            };
            push(
                format!("`{name}` has low confidence: {}", doubt.because),
                help,
            );
        }
    }
}

/// Parses a doubt's alternative, which the model stores as YAML, into a suggestion for the resource's entry.
fn parse_suggestion(entry: &str, alternative: &str) -> Option<Suggestion> {
    let settings = settings_of(alternative)?.into_iter();
    Some(
        settings.fold(Suggestion::resource(entry), |line, (key, value)| {
            line.set(&key, value)
        }),
    )
}

/// The keys that an alternative sets.
pub fn settings_of(alternative: &str) -> Option<Vec<(String, Value)>> {
    fn value(json: Json) -> Value {
        match json {
            Json::Null => Value::Null,
            Json::Bool(one) => one.into(),
            Json::Number(one) => Value::Number(one.to_string()),
            Json::String(one) => one.into(),
            Json::Array(all) => Value::list(all.into_iter().map(value)),
            Json::Object(all) => Value::object(all.into_iter().map(|(key, one)| (key, value(one)))),
        }
    }
    let keys: BTreeMap<String, Json> = crate::source::from_yaml(alternative).ok()?;
    Some(Vec::from_iter(
        keys.into_iter().map(|(key, one)| (key, value(one))),
    ))
}

/// Warns of each mapped delete that does not identify a single object.
pub fn report_deletes(provider: &Provider, mapping: &Mapping, sink: &mut Sink) {
    for (name, entry) in &mapping.resources {
        let resource = provider.resources.get(&format!("{}_{name}", provider.name));
        if let Some(delete) = entry
            .delete
            .as_ref()
            .filter(|_| resource.is_some_and(Resource::deletes_others))
        {
            sink.push(
                Diagnostic::warning(
                    Code::MappingContradiction,
                    format!("destroying one `{name}` may delete all of them"),
                )
                .at(
                    &delete.position,
                    "this request does not identify the object",
                )
                .help("name an operation whose path, parameters or `body` have the id"),
            );
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_candidate_is_reported_with_the_line_that_confirms_it() {
        let model = "{name: a, registry: a/a, version: '1', title: A, endpoint: {default: '', environment: A}, \
                     candidates: {lamp: {at: /lamps, doubts: [{rule: r, because: odd, confidence: low}]}}}";
        let provider = crate::source::from_yaml(model).expect("a model");
        let mut sink = Sink::default();
        low_confidence(&provider, Severity::Error, &mut sink);
        assert!(sink.has_errors());
        let help = sink.diagnostics()[0].help.as_deref().unwrap_or_default();
        assert!(help.contains("`resources: {lamp: {at: /lamps}}`"), "{help}");
    }
}
