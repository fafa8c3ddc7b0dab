//! Drafts a mapping from the schema of an existing ("old") provider, so that the generated one can replace it: `gen
//! init --from schema.json` and `--beside`.
//!
//! `types` matches the old resources to inferred ones, `pairing` matches their attributes, and `settings` writes the
//! mapping keys that remove each difference.

mod attributes;
pub(super) mod beside;
mod default;
mod pairing;
mod resource;
mod settings;
mod shape;
mod types;
mod words;

use self::resource::{Successor, Written};
use self::types::{Certainty, Match, Profile};
use super::node::Node;
use super::{Draft, Origin};
use crate::model::{self, Lookup};
use crate::naming;
use crate::provider_schema::{self, ProviderSchema, TypeSchema};
use crate::report::Analysis;
use std::collections::BTreeSet;
use tfsdk_conventions::collections::{IntoMap, OrderBy};

impl Draft {
    /// Starts a draft under which every resource that might match one of `old` is inferred.
    pub(crate) fn succeeding(old: &ProviderSchema) -> Self {
        let mut draft = Self::start(Origin::Inference);
        if naming::is_provider_name(old.name()) {
            draft.root.entry("provider").entry("name").text(old.name());
        }
        let needs_reads = old
            .data_sources
            .keys()
            .any(|name| !old.resources.contains_key(name));
        let data_sources = if needs_reads { "auto" } else { "none" };
        let extent = format!("{{confidence: low, data_sources: {data_sources}}}");
        draft.root.entry("generate").raw(&extent);
        draft
    }

    /// Adds an entry for each type of `old` that matches an inferred one. `analysis` is that of the draft so far.
    pub(crate) fn add_predecessor(&mut self, old: &ProviderSchema, analysis: &Analysis) {
        let provider = self.root.entry("provider");
        provider.entry("name").text(&analysis.model.name);
        let (host, source) = old.address.split_once('/').unwrap_or_default();
        let is_public = ["registry.terraform.io", "registry.opentofu.org"].contains(&host);
        // An executable does not know its address.
        if !source.is_empty() {
            provider
                .entry("registry")
                .text(if is_public { source } else { &old.address });
        }
        self.root
            .entry("generate")
            .raw("{resources: listed, data_sources: listed}");
        let mut importer = Importer {
            draft: self,
            old,
            analysis,
            prefix: format!("{}_", old.name()),
            active: BTreeSet::new(),
        };
        importer.resources();
        importer.data_sources();
        if importer.active.is_empty() {
            let extent = self.root.entry("generate").suggested();
            extent.introduce(
                "No old resource has a certain match, so all inferred ones are generated.",
            );
        }
    }

    /// Notes the breaking changes from `old` to `model`, the model of the finished draft.
    pub(crate) fn add_remaining_changes(&mut self, old: &ProviderSchema, model: &model::Provider) {
        let changes = provider_schema::compare(old, model);
        let breaking = Vec::from_iter(changes.iter().filter(|change| change.breaking));
        let of_provider = breaking
            .iter()
            .filter(|one| one.kind == "provider" && old.arguments.contains_key(&one.attribute));
        let of_provider = BTreeSet::from_iter(of_provider.map(|one| &one.attribute));
        self.note_all("arguments of the provider block", of_provider);
        if !breaking.is_empty() {
            let count = breaking.len();
            self.not_carried.push(format!(
                "{count} details of the old schema, each a breaking change; `gen diff` with the \
                 same schema lists them"
            ));
        }
    }

    fn note_all<T: AsRef<str>>(&mut self, what: &str, names: impl IntoIterator<Item = T>) {
        let names = listed(names);
        self.not_carried
            .extend((!names.is_empty()).then(|| format!("{what}: {names}")));
    }
}

fn listed<T: AsRef<str>>(names: impl IntoIterator<Item = T>) -> String {
    let quoted = names.into_iter().map(|name| format!("`{}`", name.as_ref()));
    quoted.collect::<Vec<_>>().join(", ")
}

struct Importer<'a> {
    draft: &'a mut Draft,
    old: &'a ProviderSchema,
    analysis: &'a Analysis,
    prefix: String,
    /// The old resources whose entries are not commented out.
    active: BTreeSet<&'a str>,
}

impl<'a> Importer<'a> {
    fn resources(&mut self) {
        let (old, analysis) = (self.old, self.analysis);
        let inferred = &analysis.model.resources;
        let selectable = inferred.iter().filter(|(_, one)| !one.at.is_empty());
        let profiles = selectable
            .map(|(name, one)| (name.as_str(), Profile::of_resource(name, one, analysis)));
        let matches = types::match_all(old, &old.resources, &profiles.into_map());
        self.draft.root.entry("resources").introduce(
            "A commented `extra` line is an old argument that the document lacks. Uncommented, it is accepted but has \
             no effect; give it a `default` if it had one.",
        );
        let (mut likely, doubtful): (Vec<_>, Vec<_>) = matches
            .iter()
            .partition(|(_, one)| one.certainty != Certainty::Doubtful);
        for (type_name, _) in &likely {
            self.draft
                .root
                .entry("resources")
                .entry(&type_name[self.prefix.len()..]);
            self.active.insert(type_name);
        }
        // If several entries match one inferred resource, the best gets `at`. An entry with the inferred name would
        // select it even without `at`, so it comes first.
        likely.order_by(|(_, one), (_, other)| other.score.total_cmp(&one.score));
        likely.order_by_key(|(type_name, found)| **type_name != found.name);
        let mut selected = BTreeSet::new();
        for (type_name, found) in likely {
            self.resource(type_name, found, !selected.insert(found.name));
        }
        for (type_name, found) in &doubtful {
            self.resource(type_name, found, selected.contains(found.name));
        }
        self.draft.not_carried.sort();
        self.draft.note_all(
            "resources with an uncertain match, commented out",
            doubtful.iter().map(|(name, _)| name),
        );
        let unmatched = old
            .resources
            .keys()
            .filter(|name| !matches.contains_key(name.as_str()));
        self.draft.note_all("resources without a match", unmatched);
    }

    fn resource(&mut self, type_name: &str, found: &Match<'_>, is_taken: bool) {
        let (analysis, name) = (self.analysis, &type_name[self.prefix.len()..]);
        let new = &analysis.model.resources[found.name];
        let entry = self.draft.root.entry("resources").entry(name);
        introduce(
            entry,
            found,
            found
                .runner_up
                .map(|other| analysis.model.resources[other].at.clone()),
        );
        select(entry, new, is_taken, analysis);
        let has_lookup =
            self.old.data_sources.contains_key(type_name) && new.operations.read.is_some();
        entry
            .entry("data_sources")
            .raw(if has_lookup { "{many: false}" } else { "false" });
        let successor = Successor {
            name,
            old: &self.old.resources[type_name],
            new,
            provider: &self.old.arguments,
            analysis,
        };
        let written = successor.write(entry);
        if found.certainty != Certainty::Doubtful {
            self.record(type_name, written);
        }
    }

    fn record(
        &mut self,
        type_name: &str,
        Written {
            outcome,
            from_provider,
        }: Written,
    ) {
        let provider = &self.analysis.model.name;
        for parameter in from_provider
            .iter()
            .filter_map(|name| naming::attribute(name).ok())
        {
            let variable = naming::environment_variable(&format!("{provider}_{parameter}"));
            self.draft
                .root
                .entry("provider")
                .entry("parameters")
                .entry(&parameter)
                .text(&variable);
        }
        let missing = (!outcome.missing.is_empty())
            .then(|| format!("no counterpart for {}", listed(&outcome.missing)));
        let clauses = Vec::from_iter(missing.into_iter().chain(outcome.differences));
        if !clauses.is_empty() {
            self.draft
                .not_carried
                .push(format!("`{type_name}`: {}", clauses.join("; ")));
        }
    }

    /// Drafts the old data sources that are not generated along with a resource of the same name.
    fn data_sources(&mut self) {
        let (old, analysis) = (self.old, self.analysis);
        let inferred = &analysis.model.data_sources;
        let profiles = inferred
            .iter()
            .map(|(name, one)| (name.as_str(), Profile::of_data_source(name, one, analysis)));
        let mut matches = types::match_all(old, &old.data_sources, &profiles.into_map());
        // Many operations return the same objects, so their attributes prove little.
        for found in matches.values_mut() {
            found.certainty = match found.certainty {
                Certainty::Certain => Certainty::Likely,
                _ => Certainty::Doubtful,
            };
        }
        let mut missing = Vec::new();
        for (type_name, schema) in old
            .data_sources
            .iter()
            .filter(|(name, _)| !self.active.contains(name.as_str()))
        {
            let found = matches
                .get(type_name.as_str())
                .filter(|_| !old.resources.contains_key(type_name));
            if found.is_none_or(|found| found.certainty == Certainty::Doubtful) {
                missing.push(type_name);
            }
            let Some(found) = found else { continue };
            let entry = self
                .draft
                .root
                .entry("data_sources")
                .entry(&type_name[self.prefix.len()..]);
            introduce(
                entry,
                found,
                found
                    .runner_up
                    .map(|other| call(&inferred[other].read, analysis)),
            );
            data_source(entry, schema, &inferred[found.name], analysis);
        }
        self.draft
            .note_all("data sources without a certain match", missing);
    }
}

fn introduce(entry: &mut Node, found: &Match<'_>, runner_up: Option<String>) {
    let other = runner_up
        .map(|other| format!(" `{other}` fits almost as well."))
        .unwrap_or_default();
    match found.certainty {
        Certainty::Certain => {}
        Certainty::Likely => _ = entry.introduce(&format!("Check this match.{other}")),
        Certainty::Doubtful => {
            _ = entry
                .introduce(&format!("An uncertain match.{other}"))
                .suggested()
        }
    }
}

fn call(operation: &model::Operation, analysis: &Analysis) -> String {
    let plain = || operation.call();
    analysis
        .documented(operation)
        .map_or_else(plain, |one| one.call())
}

/// Makes the entry select `resource`. Only one entry can have a given `at`, so a further one names its operations.
fn select(entry: &mut Node, resource: &model::Resource, is_taken: bool, analysis: &Analysis) {
    let calls = &resource.operations;
    let is_plain = calls
        .read
        .as_ref()
        .is_some_and(|read| read.among.is_empty());
    if !is_taken || !is_plain {
        return entry.entry("at").text(&resource.at);
    }
    for (step, operation) in super::operations(resource).filter(|(step, _)| *step != "list") {
        entry.entry(step).text(&call(operation, analysis));
    }
}

fn data_source(entry: &mut Node, old: &TypeSchema, new: &model::DataSource, analysis: &Analysis) {
    entry.entry("call").text(&call(&new.read, analysis));
    let members = match &new.lookup {
        Lookup::One => Some(&old.members),
        Lookup::Many(list) => old.members.get(list).and_then(|list| list.ty.object()),
    };
    let outputs = members
        .into_iter()
        .flatten()
        .filter(|(name, _)| !new.arguments.contains_key(*name));
    for pair in pairing::Pairing::by_name(outputs, &new.attributes, "", false).pairs {
        if pair.doubt.is_none() && !new.arguments.contains_key(pair.path[0]) {
            settings::write_output(
                entry
                    .entry("attributes")
                    .entry(pair.path[0])
                    .in_flow_style(),
                &pair,
            );
        }
    }
}
