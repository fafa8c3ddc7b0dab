//! Converts Speakeasy's annotations to a mapping, for `gen init --from speakeasy`. Those about entities and attributes
//! keep their effect through `extensions: [x-speakeasy]`; those about behaviour become entries.

mod effect;
mod transforms;

use super::Draft;
use super::annotations::{self, Annotations, number};
use super::node::Node;
use crate::model::Resource;
use crate::naming;
use crate::openapi::{Api, Location, Operation};
use crate::report::Analysis;
use crate::source::Tree;
use crate::source::quote::{flow, list};
use std::collections::{BTreeMap, BTreeSet};

pub const FAMILY: &str = "x-speakeasy";

const OPERATION: &str = "x-speakeasy-entity-operation";

const EQUIVALENTS: &[(&str, &str)] = &[
    ("polling", "wait"),
    ("pagination", "pagination"),
    ("retries", "provider.http.retry"),
    ("timeout", "provider.http.timeout"),
    ("globals", "provider.parameters"),
    ("validators", "validate"),
    ("modifiers", "hooks"),
    ("transform", "jq"),
    ("custom-default", "default"),
    ("custom-type", "equal"),
    ("alias-to", "from"),
    ("wrapped-attribute", "unwrap"),
    ("missing-codes", "gone"),
    ("soft-delete", "soft_delete"),
    ("entity-version", "schema_version"),
    ("computed", "computed"),
];

/// Adds the annotated entities to `draft` as resources, actions and ephemeral resources, and notes lost annotations.
pub fn import(draft: &mut Draft, analysis: &Analysis) {
    let mut annotations = Annotations::new(&analysis.api);
    let root = annotations.root();
    if let Some(codes) = annotations.take(&root, "x-speakeasy-retries", |retries| {
        codes(retries.get("statusCodes")?)
    }) {
        draft
            .root
            .entry("provider")
            .entry("http")
            .entry("retry")
            .entry("codes")
            .raw(&codes);
    }
    draft.root.entry("generate").raw("{resources: listed}");
    let mut further = BTreeMap::<String, BTreeMap<String, String>>::new();
    let mut created = BTreeSet::new();
    for operation in &analysis.api.operations {
        let stated = analysis.api.stated(&operation.position, OPERATION);
        for (name, steps, is_first) in stated.iter().flat_map(entity_operations) {
            let call = operation.call();
            match steps.as_str() {
                _ if !is_first => further
                    .entry(name)
                    .or_default()
                    .entry(call)
                    .or_default()
                    .push_str(&steps),
                "invoke" => draft.root.entry("actions").entry(&name).text(&call),
                "open" | "close" | "renew" => draft
                    .root
                    .entry("ephemeral")
                    .entry(&name)
                    .entry(&steps)
                    .text(&call),
                _ if steps.contains("create") => created.extend([name]),
                _ => {}
            }
        }
    }
    for name in created {
        let entry = draft.root.entry("resources").entry(&name);
        let model = &analysis.model;
        match model.resources.get(&format!("{}_{name}", model.name)) {
            Some(resource) => {
                entry.entry("at").text(&resource.at);
                operations(entry, analysis, resource);
                behaviour(entry, analysis, resource, &mut annotations);
                transforms::offer(entry, analysis, resource);
            }
            // An empty entry confirms the resource, or makes the pipeline report why it cannot be one.
            None => entry.raw("{}"),
        }
    }
    for (name, calls) in &further {
        follow_ups(draft, name, calls);
    }
    let judge = effect::Judge::new(analysis);
    annotations.finish_by(draft, FAMILY, EQUIVALENTS, |one| judge.effect(one));
}

/// Makes `entry` behave like Speakeasy, which offers every parameter as an argument and calls only annotated
/// operations.
fn operations(entry: &mut Node, analysis: &Analysis, resource: &Resource) {
    let (api, calls) = (&analysis.api, &resource.operations);
    let annotated = |call| {
        let documented = analysis.documented(call)?;
        api.stated(&documented.position, OPERATION)
            .map(|_| documented)
    };
    // The parameters of a list that stands in for the read are filters.
    let read = calls.read.iter().filter(|read| read.among.is_empty());
    let used = [&calls.create].into_iter().chain(read);
    let used = used.chain(&calls.update).chain(&calls.delete);
    let parameters: BTreeSet<_> = used
        .filter_map(annotated)
        .flat_map(|operation| optional_parameters(api, operation))
        .collect();
    if !parameters.is_empty() {
        entry.entry("parameters").list(parameters);
    }
    if calls.delete.iter().any(|call| annotated(call).is_none()) {
        entry
            .entry("on_destroy")
            .introduce("The API can delete it, but the entity has no delete operation.")
            .raw("forget");
    }
}

fn optional_parameters<'a>(api: &Api, operation: &'a Operation) -> Vec<&'a str> {
    let parameters = operation.parameters.iter().filter(|parameter| {
        let is_ignored = ["x-speakeasy-ignore", "x-speakeasy-terraform-ignore"]
            .into_iter()
            .any(|name| api.stated(&parameter.position, name) == Some(Tree::Boolean(true)));
        // The runtime fills preconditions from the `ETag`.
        let is_precondition = parameter.name.to_ascii_lowercase().starts_with("if-");
        !parameter.required
            && parameter.location != Location::Path
            && !is_ignored
            && !is_precondition
    });
    parameters.map(|one| one.name.as_str()).collect()
}

/// Suggests `then` entries for further operations; `calls` has the steps that each follows. They are commented out: a
/// `then` may use only the resource's attributes, which Speakeasy does not demand.
fn follow_ups(draft: &mut Draft, name: &str, calls: &BTreeMap<String, String>) {
    let named: Vec<_> = calls.keys().map(|call| format!("`{call}`")).collect();
    draft.not_carried.push(format!(
        "additional operations of `{name}`: {}",
        named.join(", ")
    ));
    let lines = calls.iter().filter_map(|(call, steps)| {
        let when = match (steps.contains("create"), steps.contains("update")) {
            (true, true) => "",
            (true, false) => "when: create, ",
            (false, true) => "when: update, ",
            (false, false) => return None,
        };
        Some(format!("- {{{when}call: {}}}", flow(call)))
    });
    for line in lines {
        draft
            .root
            .entry("resources")
            .entry(name)
            .entry("then")
            .suggest(&line);
    }
}

/// Parses `Pet#create,update#2`: the name, the steps, and whether it is their first call.
fn entity_operations(stated: &Tree) -> Vec<(String, String, bool)> {
    let Some(text) = stated.as_str() else {
        let inner = stated
            .elements()
            .iter()
            .chain(stated.members().iter().map(|(_, value)| value));
        return inner.flat_map(entity_operations).collect();
    };
    let mut parts = text.split('#').map(str::trim);
    match (parts.next().map(naming::attribute), parts.next()) {
        (Some(Ok(name)), Some(steps)) => vec![(
            name,
            steps.to_owned(),
            parts.next().is_none_or(|order| order == "1"),
        )],
        _ => Vec::new(),
    }
}

fn behaviour(
    entry: &mut Node,
    analysis: &Analysis,
    resource: &Resource,
    annotations: &mut Annotations<'_>,
) {
    if let Some(read) = resource
        .operations
        .read
        .as_ref()
        .and_then(|read| analysis.documented(read))
    {
        if let Some(codes) =
            annotations.take(&read.position, "x-speakeasy-entity-missing-codes", codes)
        {
            entry.entry("gone").raw(&codes);
        }
        if let Some(wait) = annotations.take(&read.position, "x-speakeasy-polling", wait) {
            entry.entry("wait").raw(&wait);
        }
    }
    let Some(object) = annotations::object(analysis, resource) else {
        return;
    };
    if let Some(version) = annotations.take(&object.position, "x-speakeasy-entity-version", number)
    {
        entry.entry("schema_version").raw(&version.to_string());
    }
    for property in object.properties() {
        let marked = |value: &Tree| {
            naming::attribute(&property.name)
                .ok()
                .filter(|_| value.as_bool() == Some(true))
        };
        if let Some(name) =
            annotations.take(&property.schema, "x-speakeasy-soft-delete-property", marked)
        {
            entry.entry("soft_delete").text(&name);
        }
    }
}

fn codes(stated: &Tree) -> Option<String> {
    let codes = stated.elements().iter().map(|code| match code.as_str() {
        Some("5XX") => Some("500, 502, 503, 504".to_owned()),
        _ => number(code).map(|code| code.to_string()),
    });
    Some(format!(
        "[{}]",
        codes.collect::<Option<Vec<_>>>()?.join(", ")
    ))
}

/// Converts `x-speakeasy-polling` to a `wait`, if it has a single poll that compares one property with strings.
fn wait(polling: &Tree) -> Option<String> {
    let [poll] = polling.elements() else {
        return None;
    };
    let mut fields = BTreeSet::new();
    let mut parts = Vec::new();
    for (criteria, key) in [("successCriteria", "done"), ("failureCriteria", "fail")] {
        let mut states = Vec::new();
        for criterion in poll.list(criteria) {
            let (left, state) = criterion.get("condition")?.as_str()?.split_once("==")?;
            if left.trim() != "$statusCode" {
                let names = left
                    .trim()
                    .strip_prefix("$response.body#/")?
                    .split('/')
                    .map(naming::attribute);
                fields.insert(names.collect::<Result<Vec<_>, _>>().ok()?.join("."));
                states.push(state.trim().trim_matches(['"', '\'']));
            }
        }
        parts.extend((!states.is_empty()).then(|| format!("{key}: {}", list(states))));
    }
    for (seconds, key) in [("intervalSeconds", "every"), ("delaySeconds", "delay")] {
        parts.extend(
            poll.get(seconds)
                .and_then(number)
                .map(|seconds| format!("{key}: {seconds}s")),
        );
    }
    let field = fields.first().filter(|_| fields.len() == 1)?;
    Some(format!("{{field: {field}, {}}}", parts.join(", ")))
}
