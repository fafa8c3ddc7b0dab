//! Builds `gen explain` for a whole resource, data source, action or ephemeral resource: the rules that shaped it, and
//! the mapping lines that override them.

use super::{Decision, Explanation, Location, key_at};
use crate::mapping::AttributeMapping;
use crate::model::{Fact, Operation, Reason, Resource};
use crate::report::Analysis;
use crate::report::entity::{Entity, Mode};
use crate::report::summary::Summary;
use crate::source::Position;
use crate::{infer, naming};
use std::collections::BTreeMap;

/// How to present a family of rules: their operation, and the mapping keys and lines that override them.
struct Topic {
    /// Words of the rules' names.
    rules: &'static [&'static str],
    /// The operation that they look at.
    role: &'static str,
    /// The keys of the mapping that override them.
    keys: &'static [&'static str],
    change: &'static [&'static str],
}

/// A rule belongs to the first topic that has a word of its name.
#[rustfmt::skip]
const TOPICS: &[Topic] = &[
    Topic { rules: &["version_field", "if_match"], role: "update", keys: &["etag"], change: &["etag: never"] },
    Topic { rules: &["wrap"], role: "create", keys: &["create"], change: &["create: {wrap: PROPERTY}", "update: {wrap: PROPERTY}"] },
    Topic { rules: &["unwrap"], role: "read", keys: &["unwrap"], change: &["unwrap: PROPERTY"] },
    Topic { rules: &["data_source"], role: "read", keys: &["data_sources"], change: &["data_sources: false"] },
    Topic { rules: &["pagination"], role: "list", keys: &["list"], change: &["list: {pagination: none}", "list: {pagination: {cursor: PARAMETER, next: PROPERTY}}"] },
    Topic { rules: &["parent"], role: "read", keys: &["id"], change: &["id: [PARENT_ATTRIBUTE, ATTRIBUTE]"] },
    Topic { rules: &["identity"], role: "read", keys: &["id", "find"], change: &["id: ATTRIBUTE"] },
    Topic { rules: &["gone"], role: "delete", keys: &["wait"], change: &["wait: none", "soft_delete: ATTRIBUTE"] },
    Topic { rules: &["wait"], role: "create", keys: &["wait"], change: &["wait: none", "wait: {field: ATTRIBUTE, done: [VALUE]}"] },
    Topic { rules: &["cascade"], role: "delete", keys: &["on_destroy"], change: &["on_destroy: {no_cascade_to: RESOURCE}"] },
    Topic { rules: &["destroy"], role: "delete", keys: &["on_destroy"], change: &["on_destroy: error", "delete: OPERATION"] },
    Topic { rules: &["create"], role: "create", keys: &["create"], change: &["create: OPERATION"] },
    Topic { rules: &["read"], role: "read", keys: &["read"], change: &["read: OPERATION", "read: {list: OPERATION}"] },
    Topic { rules: &["update"], role: "update", keys: &["update"], change: &["update: OPERATION", "skip: [update]"] },
    Topic { rules: &["delete"], role: "delete", keys: &["delete"], change: &["delete: OPERATION", "on_destroy: forget"] },
    Topic { rules: &["list"], role: "list", keys: &["list"], change: &["list: OPERATION"] },
    Topic { rules: &["sets"], role: "then", keys: &["then"], change: &[] },
    Topic { rules: &["expires"], role: "open", keys: &["expires"], change: &["expires: ATTRIBUTE"] },
    Topic { rules: &["name", "group"], role: "create", keys: &["at"], change: &["at: PATH  # the entry's key is the name"] },
];

/// The entry of the mapping that governs an entity; it need not exist yet.
pub struct Entry<'a> {
    pub under: Vec<String>,
    /// The resource that the entry describes, whose data sources follow it.
    pub resource: Option<&'a Resource>,
    pub beside: Option<String>,
    position: Option<&'a Position>,
    pub attributes: Option<&'a BTreeMap<String, AttributeMapping>>,
}

/// Finds the mapping entry for `entity`. A data source without its own entry uses that of its resource.
pub fn entry<'a>(analysis: &'a Analysis, entity: &Entity<'_>) -> Entry<'a> {
    let mapping = &analysis.mapping;
    let mut name = analysis.short(entity.name);
    let mut resources = analysis.model.resources.iter();
    let listed = resources.find(|(one, _)| {
        [naming::plural(one), format!("{one}_list")]
            .iter()
            .any(|list| list == entity.name)
    });
    let listed = listed
        .filter(|_| entity.mode == Mode::DataSource && !mapping.data_sources.contains_key(name));
    let (owner, resource) = analysis
        .model
        .resources
        .get_key_value(entity.name)
        .or(listed)
        .unzip();
    name = owner.map_or(name, |owner| analysis.short(owner));
    // Variants are described by the entry that is split.
    let mut reasons = resource.into_iter().flat_map(|one| &one.reasons);
    if let Some(split_entry_name) = reasons.find_map(Reason::split_entry) {
        name = split_entry_name;
    }
    let (section, found) = match entity.mode {
        Mode::Action => (
            "actions",
            mapping
                .actions
                .get(name)
                .map(|found_entry| (&found_entry.position, &found_entry.about.attributes)),
        ),
        Mode::EphemeralResource => (
            "ephemeral",
            mapping
                .ephemeral
                .get(name)
                .map(|found_entry| (&found_entry.position, &found_entry.about.attributes)),
        ),
        Mode::DataSource if resource.is_none() || mapping.data_sources.contains_key(name) => (
            "data_sources",
            mapping
                .data_sources
                .get(name)
                .map(|found_entry| (&found_entry.position, &found_entry.attributes)),
        ),
        Mode::Resource | Mode::DataSource => (
            "resources",
            mapping
                .resources
                .get(name)
                .map(|found_entry| (&found_entry.position, &found_entry.attributes)),
        ),
    };
    let (position, attributes) = found.unzip();
    let file = position.map(|position| (analysis.api.sources.file(position.file), position));
    let short =
        file.and_then(|(file, position)| Some(file.at(&position.pointer)?.as_str()?.to_owned()));
    let key = match section {
        "resources" => "at",
        "ephemeral" => "open",
        _ => "call",
    };
    // An inferred resource is found by its name; all else needs its operation.
    let call = entity
        .calls
        .first()
        .and_then(|(_, call)| analysis.documented(call))
        .filter(|_| position.is_none() && key != "at");
    let beside = short
        .or(call.map(|call| call.call()))
        .map(|value| infer::line(key, &value));
    Entry {
        resource: resource.filter(|_| section == "resources"),
        beside,
        under: vec![section.to_owned(), name.to_owned()],
        position,
        attributes,
    }
}

pub fn explain(analysis: &Analysis, entity: &Entity<'_>) -> Explanation {
    let entry = entry(analysis, entity);
    let located = |role: &str, call: &Operation| {
        let operation = analysis.documented(call)?;
        Some(Location::at(
            &operation.position,
            &format!("{role}: {}", operation.call()),
        ))
    };
    let decide = |reason: &Reason| {
        let words: Vec<_> = reason.rule.split('.').collect();
        let topic = TOPICS
            .iter()
            .find(|topic| words.iter().any(|word| topic.rules.contains(word)));
        let is_role = entity.calls.iter().any(|(role, _)| *role == words[0]);
        let concerned = topic
            .filter(|_| !is_role)
            .map_or(words[0], |topic| topic.role);
        let calls = entity.calls.iter().filter(|(role, _)| *role == concerned);
        let mapping = entry.position.and_then(|position| {
            let key = key_at(analysis, position, topic.map_or(&words, |topic| topic.keys));
            key.or_else(|| {
                words
                    .contains(&"mapping")
                    .then(|| Location::at(position, ""))
            })
        });
        let change = topic
            .iter()
            .flat_map(|topic| topic.change)
            .filter(|_| entry.under[0] != "data_sources");
        // Do not suggest switching off something that is already absent.
        let switches_off = |line: &str| line.contains("none") || line.starts_with("skip");
        let change = change.filter(|line| !(words.contains(&"none") && switches_off(line)));
        Decision {
            document: calls
                .filter_map(|(role, call)| located(role, call))
                .collect(),
            mapping,
            change: change.map(|line| (*line).to_owned()).collect(),
            ..Decision::new(&reason.rule, &reason.because)
        }
    };
    let mut decisions = vec![Decision {
        document: entity
            .calls
            .iter()
            .filter_map(|(role, call)| located(role, call))
            .collect(),
        mapping: entry.position.map(|position| Location::at(position, "")),
        ..Decision::new("operations", "the API operations it uses")
    }];
    decisions.extend(
        entity
            .reasons
            .iter()
            .filter(|reason| !reason.is(Fact::EntryDigests))
            .filter(|reason| {
                entity.mode == Mode::Resource || !reason.is_about(crate::model::Topic::DELETE)
            })
            .map(decide),
    );
    decisions.extend(entity.doubts.iter().map(|doubt| Decision {
        change: doubt.alternatives.clone(),
        ..Decision::new(&doubt.rule, &format!("uncertain: {}", doubt.because))
    }));
    Explanation {
        subject: entity.address(),
        summary: match (entity.mode, entity.confidence()) {
            (_, Some(confidence)) => format!("resource, {} confidence", confidence.as_str()),
            (Mode::Action, _) => "action".to_owned(),
            (Mode::EphemeralResource, _) => "ephemeral resource".to_owned(),
            _ => "data source".to_owned(),
        },
        under: entry.under,
        beside: entry.beside,
        decisions,
        attributes: entity.attributes().into_iter().map(Summary::of).collect(),
    }
}
