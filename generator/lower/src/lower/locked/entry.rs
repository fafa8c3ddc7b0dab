//! Detects which keys of a type's mapping entry have changed since the previous model (the lock) was written.
//!
//! The lock already has the effect of an unchanged key. So each type records a digest of each key that shapes it, and a
//! key that is new, changed or removed gives its decisions back to the mapping and to inference.

use super::fit::{Followed, Role};
use super::without_prefix;
use crate::infer::{self, Proposal};
use crate::lower::context::Context;
use crate::lower::reference::{lookup, operation_index};
use crate::mapping::ParameterPlace;
use crate::mapping::{Collections, Mapping, ResourceMapping, ServerDefaults};
use crate::model::data::EntryDigests;
use crate::model::{self, Fact, Provider, Reason, Resource};
use crate::openapi::Method;
use crate::source::{Position, Tree};
use std::collections::{BTreeMap, BTreeSet};

/// The keys of an entry that decide something which the lock would otherwise keep, and that the model does not show.
const RECORDED: [&str; 22] = [
    "cookies",
    "data_sources",
    "element",
    "etag",
    "find",
    "headers",
    "id",
    "members",
    "pagination",
    "parameters",
    "query",
    "relations",
    "skip",
    "soft_delete",
    "then",
    "timeouts",
    "undocumented",
    "unwrap",
    "variants",
    "wait",
    "wrap",
    "body",
];

/// The keys that do not apply to a resource's data sources.
const WRITE_KEYS: [&str; 12] = [
    "create",
    "defaults.timeouts",
    "delete",
    "etag",
    "find",
    "members",
    "relations",
    "skip",
    "then",
    "timeouts",
    "update",
    "wait",
];

/// The keys that may add, remove or reshape any attribute.
const RESHAPING: [&str; 6] = [
    "element",
    "etag",
    "extensions",
    "further reads",
    "templates",
    "variants",
];

/// The keys that apply to every request of a type.
const REQUEST_KEYS: [&str; 5] = [
    "defaults.unwrap",
    "parameters",
    "shared parameters",
    "undocumented",
    "unwrap",
];

const STEPS: [&str; 6] = ["create", "read", "update", "delete", "list", "open"];

/// The keys that are new, changed or removed.
#[derive(Debug, Default)]
pub struct Changed(BTreeSet<String>);

impl Changed {
    pub fn is_empty(&self) -> bool {
        self.0.is_empty()
    }

    pub fn has(&self, keys: &[&str]) -> bool {
        keys.iter().any(|key| self.0.contains(*key))
    }

    /// Adds the keys that would decide what the document has taken from the lock.
    pub fn with(mut self, followed: &Followed) -> Self {
        let keys = followed.calls.iter().map(|role| match role {
            Role::Create => "create",
            Role::Read => "read",
            Role::Update => "update",
            Role::Delete => "delete",
            Role::Then => "then",
            Role::Find => "find",
        });
        self.0
            .extend(keys.chain(followed.key.then_some("id")).map(str::to_owned));
        self
    }

    pub fn reshapes(&self) -> bool {
        self.has(&RESHAPING)
    }

    /// Whether the mapping has changed the request at index `step` of create, read, update and delete.
    pub fn has_request(&self, step: usize) -> bool {
        self.reshapes() || self.has(&REQUEST_KEYS) || self.has(&STEPS[step..=step])
    }
}

/// The digest of each key's value.
#[derive(Debug, Default)]
pub struct Digests(BTreeMap<String, String>);

impl Digests {
    /// The digests of the entry at `position`, and of the settings that apply to all types.
    pub fn of_entry(context: Context<'_>, position: Option<&Position>) -> Self {
        let (mapping, mut digests) = (context.mapping, Self::default());
        if let Some(position) = position {
            let file = context.api.sources.file(position.file);
            file.at(&position.pointer)
                .inspect(|entry| digests.add_entry(entry));
        }
        let defaults = &mapping.defaults;
        if defaults.collections != Collections::default() {
            let Collections { arrays, unique } = defaults.collections;
            digests.add("defaults.order", &format!("{arrays:?} {unique:?}"));
        }
        if defaults.server_defaults != ServerDefaults::default() {
            digests.add(
                "defaults.server_defaults",
                &format!("{:?}", defaults.server_defaults),
            );
        }
        let timeouts = Vec::from_iter(
            defaults
                .timeouts
                .keys()
                .map(|step| step.as_str().to_owned()),
        );
        digests.add_all("defaults.timeouts", timeouts.iter());
        if let Some(envelope) = &context.api.envelope {
            digests.add("defaults.unwrap", &format!("{envelope:?}"));
        }
        digests.set_parameters(mapping, &[]);
        digests.add_all("extensions", mapping.extensions.iter());
        digests
    }

    /// Sets the digests of the parameters that all types share, `except` for some of the provider's.
    pub fn set_parameters(&mut self, mapping: &Mapping, except: &[String]) {
        self.0.remove("shared parameters");
        self.0.remove("provider.parameters");
        let shared = mapping.parameters.iter().map(|one| &one.value);
        let provided = |place| {
            mapping
                .provider
                .parameters
                .keys()
                .filter(|key| !except.contains(key))
                .filter(move |key| mapping.provider.places(key).contains(&place))
        };
        self.add_all(
            "shared parameters",
            shared
                .chain(provided(ParameterPlace::Query))
                .chain(provided(ParameterPlace::Header)),
        );
        let places = [
            ParameterPlace::Path,
            ParameterPlace::Query,
            ParameterPlace::Body,
            ParameterPlace::Header,
        ];
        self.add_all("provider.parameters", places.into_iter().flat_map(provided));
    }

    /// Adds the digests of an entry's keys. Skips operation names, which the model has, and `attributes`, which record
    /// their own keys.
    fn add_entry(&mut self, entry: &Tree) {
        let mut templates = Vec::new();
        let is_template = |body: &&Tree| body.as_str().is_none_or(|word| word.contains('{'));
        for (key, value) in entry.members() {
            let (key, text) = (&**key, value.in_order().to_json());
            let is_step = STEPS.contains(&key);
            let body = if key == "body" {
                Some(value)
            } else {
                value.get("body").filter(|_| is_step)
            };
            templates.extend(
                body.filter(is_template)
                    .map(|body| format!("{key} {}", body.in_order().to_json())),
            );
            match value {
                Tree::Array(_) if is_step => self.add("further reads", &text),
                _ if is_step && value.members().iter().all(|(key, _)| &**key == "call") => {}
                _ if is_step || RECORDED.contains(&key) => self.add(key, &text),
                _ => {}
            }
        }
        templates.sort();
        self.add_all("templates", templates.iter());
    }

    pub fn of_resource(
        context: Context<'_>,
        entry: Option<&ResourceMapping>,
        resource: &Resource,
    ) -> Self {
        let mut digests = Self::of_entry(context, entry.map(|entry| &entry.position));
        if resource.operations.delete.is_none() && has_ignored_delete(context, resource) {
            digests.add("ignore", "delete");
        }
        digests
    }

    /// A data source's arguments follow its resource's attributes and record no keys, so those are added here.
    pub fn of_data_source(context: Context<'_>, entry: Option<&ResourceMapping>) -> Self {
        let mut digests = Self::of_entry(context, entry.map(|entry| &entry.position));
        digests
            .0
            .retain(|key, _| !WRITE_KEYS.contains(&key.as_str()));
        let entries = entry.into_iter().flat_map(|entry| &entry.attributes);
        let entries = entries.filter(|(address, one)| {
            !address.contains('.') && (one.ignore || one.hide || one.rename.is_some())
        });
        let entries =
            Vec::from_iter(entries.map(|(name, one)| {
                format!("{name} {}", one.rename.as_deref().unwrap_or_default())
            }));
        digests.add_all("attributes", entries.iter());
        digests.add_all(
            "defaults.data_sources",
            context
                .mapping
                .default_lookups()
                .iter()
                .map(|one| &one.value),
        );
        let rules = context.mapping.rules.iter().filter(|rule| {
            let settings = &rule.settings;
            settings.ignore || settings.hide || settings.rename.is_some()
        });
        digests.add_all("rules", rules.map(|rule| &rule.selector));
        digests
    }

    pub fn recorded(reasons: &[Reason]) -> Self {
        let digests = Reason::find(reasons).map(|EntryDigests(digests)| digests);
        Self(digests.unwrap_or_default())
    }

    pub fn has(&self, key: &str) -> bool {
        self.0.contains_key(key)
    }

    pub fn changed_since(&self, reasons: &[Reason]) -> Changed {
        let then = Self::recorded(reasons);
        let keys = self.0.keys().chain(then.0.keys());
        Changed(
            keys.filter(|key| self.0.get(*key) != then.0.get(*key))
                .cloned()
                .collect(),
        )
    }

    fn add(&mut self, key: &str, text: &str) {
        // A property path is the same with dots and as a pointer.
        let text = text.replace("\"/", "\"").replace('/', ".");
        let digest = format!("{:08x}", crc32fast::hash(text.as_bytes()));
        self.0.insert(key.to_owned(), digest);
    }

    fn add_all<'v>(&mut self, key: &str, values: impl Iterator<Item = &'v String>) {
        let values = Vec::from_iter(values.map(String::as_str));
        if !values.is_empty() {
            self.add(key, &values.join("\n"));
        }
    }

    fn write(&self, reasons: &mut Vec<Reason>) {
        reasons.retain(|one| !one.is(Fact::EntryDigests));
        if !self.0.is_empty() {
            reasons.push(Reason::of(EntryDigests(self.0.clone())));
        }
    }
}

fn has_ignored_delete(context: Context<'_>, resource: &Resource) -> bool {
    let operations = &resource.operations;
    let mut item = operations.read.iter().chain(&operations.update);
    item.any(|call| {
        let delete = context.calls.at(Method::Delete, &infer::key(&call.path));
        delete.is_some_and(|index| is_ignored(context, index))
    })
}

pub fn is_ignored(context: Context<'_>, index: usize) -> bool {
    let mut patterns = context.mapping.ignore.iter();
    patterns.any(|one| lookup::means(&one.value, &context.api.operations[index]))
}

/// The entry that applies to a data source: its own, or that of the proposal with its operation.
pub fn of_data_source<'a>(
    context: Context<'a>,
    proposals: &[Proposal],
    name: &str,
    read: &model::Operation,
) -> Option<&'a ResourceMapping> {
    let Context { api, mapping, .. } = context;
    let is_read = |index: usize| {
        let operation = &api.operations[index];
        operation_index::method(operation.method) == read.method
            && operation_index::path(operation) == read.path
    };
    let of_owner = || {
        let mut mapped = proposals
            .iter()
            .filter_map(|one| Some((one, mapping.resources.get(&one.name)?)));
        let owner = mapped.find(|(one, _)| one.read.into_iter().chain(one.list).any(is_read));
        owner.map(|(_, own)| own)
    };
    (mapping.data_sources.get(name))
        .or(mapping.resources.get(name))
        .or_else(of_owner)
}

/// The entry of a resource, which is that of all variants if it is split.
pub fn of_resource<'a>(
    context: Context<'a>,
    name: &str,
    resource: &Resource,
) -> Option<&'a ResourceMapping> {
    let split = resource.reasons.iter().find_map(Reason::split_entry);
    context.mapping.resources.get(split.unwrap_or(name))
}

/// Stores each type's digests among its reasons, for the next run.
pub fn record(context: Context<'_>, proposals: &[Proposal], provider: &mut Provider) {
    let mut resources = std::mem::take(&mut provider.resources);
    for (name, one) in &mut resources {
        let entry = of_resource(context, without_prefix(provider, name), one);
        Digests::of_resource(context, entry, one).write(&mut one.reasons);
    }
    provider.resources = resources;
    let mut sources = std::mem::take(&mut provider.data_sources);
    for (name, one) in &mut sources {
        let entry = of_data_source(
            context,
            proposals,
            without_prefix(provider, name),
            &one.read,
        );
        Digests::of_data_source(context, entry).write(&mut one.reasons);
    }
    provider.data_sources = sources;
    for (name, entry) in &context.mapping.actions {
        let found = provider
            .actions
            .get_mut(&format!("{}_{name}", provider.name));
        let digests = Digests::of_entry(context, Some(&entry.operation.position));
        found
            .into_iter()
            .for_each(|one| digests.write(&mut one.reasons));
    }
    for (name, entry) in &context.mapping.ephemeral {
        let found = provider
            .ephemeral
            .get_mut(&format!("{}_{name}", provider.name));
        let digests = Digests::of_entry(context, Some(&entry.position));
        found
            .into_iter()
            .for_each(|one| digests.write(&mut one.reasons));
    }
}
