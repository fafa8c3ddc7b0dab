//! Computes a digest of each mapping key that shapes a type, and compares those with the digests in the lock. Locks store
//! the names of the keys and their digests, so neither may change.
//!
//! ```text
//! team: {id: slug, update: {call: putTeam, body: "{name}"}, read: getTeam}
//!
//! id, update      a digest each
//! templates       one digest for all body templates of the entry
//! read            none: it only names an operation, and the locked model has that operation anyway
//! ```

use super::{Changed, Line, is_ignored};
use crate::infer;
use crate::lower::context::Context;
use crate::mapping::keys::{
    ACTION, BlockKey, CallKey, DATA_SOURCE, EphemeralKey, RESOURCE, ResourceKey, Trait,
};
use crate::mapping::{
    AttributeMapping, Collections, Mapping, ParameterPlace, ResourceMapping, ServerDefaults,
};
use crate::model::data::EntryDigests;
use crate::model::{Fact, Reason, Resource};
use crate::openapi::Method;
use crate::source::{Position, Tree};
use std::collections::BTreeMap;

/// The digest of each key's value.
#[derive(Debug, Default)]
pub struct Digests(BTreeMap<String, String>);

impl Digests {
    /// The digests of a resource's entry. An ignored delete is recorded too, so that removing it from `ignore` gives
    /// the resource its delete; `operations::restored` would otherwise keep it without one.
    pub fn of_resource(
        context: Context<'_>,
        entry: Option<&ResourceMapping>,
        resource: &Resource,
    ) -> Self {
        let mut digests = Self::of_entry(context, entry.map(|entry| &entry.position));
        if resource.operations.delete.is_none() && has_ignored_delete(context, resource) {
            digests.add(Line::IgnoredDelete, "delete");
        }
        digests
    }

    /// The digests of the keys that apply to a data source. Its arguments do not record their own mapping keys as a
    /// resource's attributes do, so each line or rule that removes or renames one is recorded here.
    pub fn of_data_source(context: Context<'_>, entry: Option<&ResourceMapping>) -> Self {
        let mapping = context.mapping;
        let mut digests = Self::of_entry(context, entry.map(|entry| &entry.position));
        digests
            .0
            .retain(|key, _| !RESOURCE.has(key, Trait::OfWrites));
        digests.0.remove(Line::DefaultTimeouts.name());

        let mut arguments = Vec::new();
        for (address, settings) in entry.into_iter().flat_map(|entry| &entry.attributes) {
            if !address.contains('.') && removes_or_renames(settings) {
                arguments.push(format!(
                    "{address} {}",
                    settings.rename.as_deref().unwrap_or_default()
                ));
            }
        }
        digests.add_all(Line::Key(ResourceKey::Attributes), arguments.iter());
        let lookups = mapping.default_lookups();
        digests.add_all(
            Line::DefaultDataSources,
            lookups.iter().map(|lookup| &lookup.value),
        );
        let rules = mapping
            .rules
            .iter()
            .filter(|rule| removes_or_renames(&rule.settings));
        digests.add_all(Line::Rules, rules.map(|rule| &rule.selector));
        digests
    }

    /// The digests of the entry at `position`, and of the settings that apply to all types.
    pub fn of_entry(context: Context<'_>, position: Option<&Position>) -> Self {
        let mut digests = Self::default();
        if let Some(position) = position
            && let Some(entry) = context
                .api
                .sources
                .file(position.file)
                .at(&position.pointer)
        {
            digests.add_entry(entry);
        }
        digests.add_defaults(context);
        let no_exceptions = &[];
        digests.set_parameters(context.mapping, no_exceptions);
        digests.add_all(Line::Extensions, context.mapping.extensions.iter());
        digests
    }

    /// Skips `attributes`, because each attribute records its own keys.
    fn add_entry(&mut self, entry: &Tree) {
        let mut templates = Vec::new();
        for (key, value) in entry.members() {
            let (key, text) = (&**key, value.in_order().to_json());
            if let Some(template) = body_template(key, value) {
                templates.push(format!("{key} {}", template.in_order().to_json()));
            }
            let describes_operation = is_operation(key);
            match value {
                // `read: [getTeam, getQuota]` lists further reads, which add attributes.
                Tree::Array(_) if describes_operation => self.add(Line::FurtherReads, &text),
                _ if describes_operation && only_names_operation(value) => {}
                _ if describes_operation || overrules_lock(key) => self.add_named(key, &text),
                _ => {}
            }
        }
        templates.sort();
        self.add_all(Line::Templates, templates.iter());
    }

    /// Adds the mapping's `defaults`, where they differ from the built-in ones.
    fn add_defaults(&mut self, context: Context<'_>) {
        let defaults = &context.mapping.defaults;
        if defaults.collections != Collections::default() {
            let Collections { arrays, unique } = defaults.collections;
            self.add(Line::DefaultOrder, &format!("{arrays:?} {unique:?}"));
        }
        if defaults.server_defaults != ServerDefaults::default() {
            self.add(
                Line::ServerDefaults,
                &format!("{:?}", defaults.server_defaults),
            );
        }
        // The steps are enough: the lock only supplies the timeout of a step that has none, so a new duration applies.
        let timed_steps = Vec::from_iter(
            defaults
                .timeouts
                .keys()
                .map(|step| step.as_str().to_owned()),
        );
        self.add_all(Line::DefaultTimeouts, timed_steps.iter());
        if let Some(envelope) = &context.api.envelope {
            self.add(Line::DefaultUnwrap, &format!("{envelope:?}"));
        }
    }

    /// Sets the digests of the parameters that all types share. `except` names provider arguments that inference has
    /// added, which must not count as edits of the mapping.
    ///
    /// `shared parameters` governs the queries and headers of requests, and `provider.parameters` the attributes that
    /// the provider block fills.
    pub fn set_parameters(&mut self, mapping: &Mapping, except: &[String]) {
        use ParameterPlace::{Body, Header, Path, Query};
        let of_provider = |place| {
            let names = mapping.provider.parameters.keys();
            names.filter(move |name| {
                !except.contains(name) && mapping.provider.places(name).contains(&place)
            })
        };
        let shared = mapping.parameters.iter().map(|parameter| &parameter.value);
        let shared = shared.chain([Query, Header].into_iter().flat_map(of_provider));
        self.0.remove(Line::SharedParameters.name());
        self.add_all(Line::SharedParameters, shared);
        self.0.remove(Line::ProviderParameters.name());
        self.add_all(
            Line::ProviderParameters,
            [Path, Query, Body, Header]
                .into_iter()
                .flat_map(of_provider),
        );
    }

    /// The digests that a locked type has among its `reasons`.
    pub fn recorded(reasons: &[Reason]) -> Self {
        let digests = Reason::find(reasons).map(|EntryDigests(digests)| digests);
        Self(digests.unwrap_or_default())
    }

    pub fn has(&self, line: impl Into<Line>) -> bool {
        self.0.contains_key(line.into().name())
    }

    /// Without recorded digests, the mapping is taken to be the one that the lock was written for.
    pub fn changed_since(&self, reasons: &[Reason]) -> Changed {
        if Reason::find(reasons) == Some(EntryDigests::unknown()) {
            return Changed::default();
        }
        let recorded = Self::recorded(reasons);
        let keys = self.0.keys().chain(recorded.0.keys());
        let changed = keys.filter(|key| self.0.get(*key) != recorded.0.get(*key));
        Changed(changed.cloned().collect())
    }

    fn add(&mut self, line: Line, text: &str) {
        self.add_named(line.name(), text);
    }

    fn add_named(&mut self, key: &str, text: &str) {
        // `"/a/b"` and `"a.b"` are the same property path, so they get the same digest.
        let text = text.replace("\"/", "\"").replace('/', ".");
        let digest = format!("{:08x}", crc32fast::hash(text.as_bytes()));
        self.0.insert(key.to_owned(), digest);
    }

    fn add_all<'v>(&mut self, line: Line, values: impl Iterator<Item = &'v String>) {
        let values = Vec::from_iter(values.map(String::as_str));
        if !values.is_empty() {
            self.add(line, &values.join("\n"));
        }
    }

    pub(super) fn write(&self, reasons: &mut Vec<Reason>) {
        reasons.retain(|reason| !reason.is(Fact::EntryDigests));
        if !self.0.is_empty() {
            reasons.push(Reason::of(EntryDigests(self.0.clone())));
        }
    }
}

/// Whether the key of an entry describes one of its main operations.
fn is_operation(name: &str) -> bool {
    use ResourceKey::{Create, Delete, List, Read, Update};
    matches!(
        ResourceKey::named(name),
        Some(Create | Read | Update | Delete | List)
    ) || name == EphemeralKey::Open.name()
}

/// The locked model does not show whether the mapping or inference has decided what such a key decides.
fn overrules_lock(name: &str) -> bool {
    [RESOURCE, DATA_SOURCE, ACTION]
        .iter()
        .any(|block| block.has(name, Trait::OverrulesLock))
}

/// The body template in the value of an entry's `key`. A plain word, as in `body: changed`, is a style and no template.
fn body_template<'t>(key: &str, value: &'t Tree) -> Option<&'t Tree> {
    let body_key = CallKey::Body.name();
    let body = match key {
        _ if key == body_key => value,
        _ if is_operation(key) => value.get(body_key)?,
        _ => return None,
    };
    let is_style = body.as_str().is_some_and(|word| !word.contains('{'));
    (!is_style).then_some(body)
}

fn only_names_operation(step: &Tree) -> bool {
    step.members()
        .iter()
        .all(|(key, _)| &**key == CallKey::Call.name())
}

fn removes_or_renames(settings: &AttributeMapping) -> bool {
    settings.ignore || settings.hide || settings.rename.is_some()
}

/// Whether the mapping ignores a `DELETE` on the path of the read or the update.
fn has_ignored_delete(context: Context<'_>, resource: &Resource) -> bool {
    let operations = &resource.operations;
    let mut item_calls = operations.read.iter().chain(&operations.update);
    item_calls.any(|call| {
        let delete = context.calls.at(Method::Delete, &infer::key(&call.path));
        delete.is_some_and(|index| is_ignored(context, index))
    })
}
