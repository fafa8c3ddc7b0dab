//! Applies the mapping's `rules`, which set keys on all attributes that match a pattern such as `*:created_at`. The
//! rules are turned into entries for single attributes, and those without effect are reported.
//!
//! They are applied to finished attributes, which are copied on write, so an object that several resources share
//! changes only where a rule matches.
//!
//! | Question | Modules |
//! | --- | --- |
//! | Which rules match an attribute, and which of their keys fit it? | `index`, `condition`, `fit` |
//! | Which keys act before the attributes exist? | `structure`, `corrections`, `mentions`, `unshaped` |
//! | Which act on finished types? | `arguments`, `references`, `twins` |

mod arguments;
mod condition;
mod corrections;
mod fit;
mod index;
mod mentions;
mod references;
mod structure;
mod twins;
mod unshaped;

use super::retype::Around;
use super::{Entries, constraints, entry, renaming, secrets};
use crate::diagnostic::{Code, Diagnostic, Sink, nearest};
use crate::lower::attribute::address;
use crate::lower::attribute::max_depth::Recursions;
use crate::lower::field::per_body::Shapes;
use crate::mapping::{AttributeMapping, Mapping, ResourceMapping, Rule, combine};
use crate::model::{Attribute, AttributeMap, Kind, Provider, Reason};
use crate::openapi::{Api, Schema};
use crate::source::Position;
use std::cell::{Cell, RefCell};
use std::collections::{BTreeMap, BTreeSet};
use std::rc::Rc;

/// The kind of type that has the attributes.
#[derive(Clone, Copy, PartialEq, Eq)]
pub enum Owner {
    Resource,
    DataSource,
    /// An action or an ephemeral resource.
    Call,
}

/// How far a rule has matched so far. Chooses the error for a rule without effect.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
enum Reach {
    Nothing,
    Resource,
    Attribute,
    Conditions,
    Effect,
}

/// A rule with the record of its matches.
struct Tracked<'a> {
    rule: &'a Rule,
    reach: Cell<Reach>,
    /// The keys that have fitted some attribute.
    fitted: RefCell<BTreeSet<String>>,
    /// For a rule with `write_only`, the resources and addresses that it has matched.
    matched: RefCell<BTreeSet<(String, String)>>,
    /// The resources in which a key such as `from` has shaped an attribute.
    placed_in: RefCell<BTreeSet<String>>,
    /// For a rule with `reference`, the addresses that it has matched, by type.
    referring: RefCell<BTreeMap<String, BTreeSet<String>>>,
}

impl Tracked<'_> {
    fn keys(&self) -> impl Iterator<Item = &str> {
        self.rule.settings.written.iter().map(|(key, _)| &**key)
    }

    fn record(&self, keys: &[&str]) {
        self.fitted
            .borrow_mut()
            .extend(keys.iter().map(|key| (*key).to_owned()));
    }

    /// Warns of the keys that fit nowhere in a rule whose other keys do.
    fn report_keys(&self, sink: &mut Sink) {
        for key in self
            .keys()
            .filter(|key| !self.fitted.borrow().contains(*key))
        {
            let message = format!(
                "`{key}` of the rule `{}` applies to none of the attributes that it matches",
                self.rule.selector
            );
            sink.push(
                Diagnostic::warning(Code::RuleUnmatched, message)
                    .at(&self.rule.position.child(key), "")
                    .help("remove it, or write it under `attributes` of one resource to see why"),
            );
        }
    }

    fn passes(&self, stage: Reach, holds: bool) -> bool {
        if holds {
            self.reach.set(self.reach.get().max(stage));
        }
        holds
    }
}

/// All rules of a run.
pub struct Rules<'a> {
    api: &'a Api,
    all: Vec<Tracked<'a>>,
}

impl<'a> Rules<'a> {
    pub fn new(api: &'a Api, mapping: &'a Mapping) -> Self {
        let tracked = |rule| Tracked {
            rule,
            reach: Cell::new(Reach::Nothing),
            fitted: RefCell::default(),
            matched: RefCell::default(),
            placed_in: RefCell::default(),
            referring: RefCell::default(),
        };
        Self {
            api,
            all: mapping.rules.iter().map(tracked).collect(),
        }
    }

    /// The rules that match any of `names`, together with the type's `entry`.
    pub fn of(
        &'a self,
        owner: Owner,
        names: &[&str],
        shapes: &Shapes,
        entry: Option<&'a ResourceMapping>,
    ) -> Settings<'a> {
        let named = |one: &&Tracked| {
            one.passes(
                Reach::Resource,
                names.iter().any(|name| one.rule.matches_resource(name)),
            )
        };
        let rules: Vec<_> = self.all.iter().filter(named).collect();
        let conditional = rules.iter().any(|one| !one.rule.conditions.is_empty());
        Settings {
            api: self.api,
            owner,
            name: names.first().copied().unwrap_or_default().to_owned(),
            schemas: shapes.all().filter(|_| conditional).cloned().collect(),
            entry,
            index: index::Index::new(&rules),
            rules,
            is_followed: false,
            skipped: RefCell::default(),
            unshaped: RefCell::default(),
            recursions: Rc::default(),
        }
    }

    /// Reports the rules that had no effect.
    pub fn report(&self, provider: &Provider, sink: &mut Sink) {
        let resources = provider
            .resources
            .iter()
            .map(|(name, one)| (name, &one.attributes));
        let sources = provider
            .data_sources
            .iter()
            .map(|(name, one)| (name, &one.attributes));
        let all = resources
            .chain(sources)
            .map(|(name, all)| (&name[provider.name.len() + 1..], all));
        let meant = |name: Option<String>| {
            name.map_or("remove the rule".to_owned(), |name| {
                format!("did you mean `{name}`?")
            })
        };
        for tracked @ Tracked { rule, reach, .. } in &self.all {
            let (resource, attribute) = rule.selector.split_once(':').unwrap_or_default();
            let (key, what, help) = match reach.get() {
                Reach::Effect => {
                    tracked.report_keys(sink);
                    continue;
                }
                Reach::Conditions if rule.settings.has_twin => {
                    twins::report_unused(rule, provider, sink);
                    continue;
                }
                Reach::Nothing => {
                    let names = all.clone().map(|(name, _)| name.to_owned());
                    (
                        "match",
                        "no resource or data source",
                        meant(nearest(names, resource)),
                    )
                }
                Reach::Resource => {
                    let wanted = attribute.trim_start_matches("**.");
                    let matched = all.clone().filter(|(name, _)| rule.matches_resource(name));
                    let known = matched.flat_map(|(_, all)| address::all(all));
                    (
                        "match",
                        "no attribute",
                        match nearest(known, wanted) {
                            Some(same) if same == wanted => {
                                "rules match the name that an attribute has without `rename`"
                                    .to_owned()
                            }
                            None if let Some(from) = &rule.settings.from => {
                                format!("to rename the property `{from}`, write `rename_from`")
                            }
                            nearest => meant(nearest),
                        },
                    )
                }
                Reach::Attribute => (
                    "where",
                    "no attribute with these keywords",
                    "spell the keywords and values in `where` as the OpenAPI document does, or \
                     remove the rule"
                        .to_owned(),
                ),
                Reach::Conditions if let Some(key) = rule.settings.reference_key() => (
                    "match",
                    "no object that can become a reference",
                    corrections::reference_help(key),
                ),
                Reach::Conditions => (
                    "match",
                    "only attributes that its settings do not apply to",
                    "match attributes that fit the settings (`order` needs a list, `replace` an \
                 argument), or remove the rule"
                        .to_owned(),
                ),
            };
            let message = format!("the rule `{}` matches {what}", rule.selector);
            sink.push(
                Diagnostic::error(Code::RuleUnmatched, message)
                    .at_value(&rule.position.child(key), "")
                    .help(help),
            );
        }
    }
}

/// The rules and the mapping entry that apply to the attributes of one type.
pub struct Settings<'a> {
    api: &'a Api,
    owner: Owner,
    name: String,
    /// Empty unless a rule has `where`.
    schemas: Vec<Rc<Schema>>,
    entry: Option<&'a ResourceMapping>,
    rules: Vec<&'a Tracked<'a>>,
    index: index::Index<'a>,
    /// Whether later passes get [`Settings::completed`], so that keys such as `rename` take effect. True for resources.
    pub is_followed: bool,
    /// A message for each key that does not fit an attribute which its rule names without a wildcard.
    skipped: RefCell<BTreeSet<String>>,
    /// The attributes without the keys that change their shape, if [`Settings::correct`] has found such a key.
    pub unshaped: RefCell<Option<AttributeMap>>,
    /// Shared with the scope that [`Settings::reshape`] returns.
    recursions: Rc<Recursions>,
}

impl Settings<'_> {
    /// Applies the matching rules, the entries and the relations. Returns reasons for removed attributes and skipped
    /// keys.
    pub fn apply(&self, attributes: &mut AttributeMap, sink: &mut Sink) -> Vec<Reason> {
        let mut entries = self.entries(attributes);
        if self.owner == Owner::DataSource {
            // Errors in a resource's entry are reported for the resource.
            let has_own_entry = self.entry.is_some_and(|entry| entry.is_data_source);
            if !has_own_entry {
                entry::forget_unlisted_sources(attributes, &mut entries);
            }
            let sink = has_own_entry.then_some(sink);
            entry::apply_to_data_source(attributes, &self.name, &entries, sink);
        } else {
            entry::apply(attributes, &self.name, &entries, sink);
            for relation in self.entry.iter().flat_map(|entry| &entry.relations) {
                constraints::relate(attributes, &self.name, relation, sink);
            }
        }
        if let Some(unshaped) = &*self.unshaped.borrow() {
            secrets::keep_hidden(attributes, unshaped);
        }
        let removed = entries
            .iter()
            .filter(|(address, entry)| entry.ignore && self.entry_at(address).is_none());
        let reasons = removed.flat_map(|(address, entry)| {
            entry.reasons.iter().map(move |reason| Reason {
                rule: reason.rule.clone(),
                because: format!("`{address}` is left out: {}", reason.because),
            })
        });
        let skipped = self.skipped.take().into_iter();
        reasons
            .chain(skipped.map(|because| crate::infer::reason("mapping.rule_skipped", because)))
            .collect()
    }

    /// The addresses that a rule matches, that have an entry, or that contain an attribute with one.
    pub fn named(&self, attributes: &AttributeMap) -> BTreeSet<String> {
        let addresses = self.entry.iter().flat_map(|entry| entry.attributes.keys());
        let outer = addresses.flat_map(|address| {
            address
                .match_indices('.')
                .map(|(at, _)| address[..at].to_owned())
        });
        self.entries(attributes).into_keys().chain(outer).collect()
    }

    fn entry_at(&self, address: &str) -> Option<&AttributeMapping> {
        self.entry?.attributes.get(address)
    }

    fn entries(&self, attributes: &AttributeMap) -> Entries {
        self.entries_of(attributes, attributes)
    }

    /// Matches the rules only against the `wanted` ones of the `attributes`.
    fn entries_of(&self, attributes: &AttributeMap, wanted: &AttributeMap) -> Entries {
        let mut entries = self
            .entry
            .map(|entry| entry.attributes.clone())
            .unwrap_or_default();
        if !self.rules.is_empty() {
            self.skipped.take();
            let root = (attributes, "", Around::Object);
            self.walk(wanted, root, &self.schemas, &mut entries);
            self.add_extras(attributes, &mut entries);
        }
        if let Some(entry) = self.entry {
            renaming::follow_in_changes_with(&mut entries, entry);
        }
        entries
    }

    fn walk(
        &self,
        attributes: &AttributeMap,
        (root, prefix, around): (&AttributeMap, &str, Around),
        schemas: &[Rc<Schema>],
        entries: &mut Entries,
    ) {
        let objects = condition::objects(self.api, schemas);
        for (name, attribute) in attributes {
            let address = format!("{prefix}{name}");
            let places = condition::places(self.api, &objects, attribute);
            let mut entry = self.combined(&address, (root, attribute, around), &places);
            if let Some(nested) = attribute.kind.object() {
                let inner = match attribute.inline {
                    true => objects.clone(),
                    false => places.iter().map(|place| self.api.schema(place)).collect(),
                };
                let around = match attribute.kind {
                    Kind::Object(_) => around,
                    _ => Around::Collection,
                };
                let prefix = format!("{address}.");
                self.walk(nested, (root, &prefix, around), &inner, entries);
                // An object whose members are all ignored is ignored too.
                let ignored = |name| {
                    entries
                        .get(&format!("{address}.{name}"))
                        .filter(|one| one.ignore)
                };
                let all: Option<Vec<_>> = nested.keys().map(ignored).collect();
                if let Some([first, ..]) = all.as_deref()
                    && !attribute.inline
                    && !self.is_named(&address)
                {
                    entry = Some(AttributeMapping::clone(first));
                }
                if entry.as_ref().is_some_and(|one| one.ignore) && !self.has_entry_inside(&address)
                {
                    entries.retain(|inner, _| !is_inside(inner, &address));
                }
            }
            entries.extend(entry.map(|entry| (address, entry)));
        }
    }

    fn has_entry_inside(&self, address: &str) -> bool {
        self.entry
            .is_some_and(|one| one.attributes.keys().any(|inner| is_inside(inner, address)))
    }

    fn is_named(&self, address: &str) -> bool {
        self.entry_at(address).is_some() || self.has_entry_inside(address)
    }

    fn note_skipped(&self, address: &str, layers: &[(&Rule, Vec<&str>)]) {
        for (rule, fitting) in layers.iter().filter(|(rule, _)| rule.spells_out(address)) {
            let keys = rule.settings.written.iter().map(|(key, _)| &**key);
            for key in keys.filter(|key| *key != "ignore" && !fitting.contains(key)) {
                let because = format!(
                    "in the rule `{}`, `{key}` does not apply to `{address}`",
                    rule.selector
                );
                self.skipped.borrow_mut().insert(because);
            }
        }
    }

    /// Merges the fitting keys of all matching rules with the attribute's own entry. `None` if no rule applies.
    fn combined(
        &self,
        address: &str,
        (root, attribute, around): (&AttributeMap, &Attribute, Around),
        places: &[Position],
    ) -> Option<AttributeMapping> {
        let prefix = &address[..address.rfind('.').map_or(0, |dot| dot + 1)];
        let former = attribute
            .replaced_object()
            .map(|replaced| format!("{prefix}{}", replaced.object));
        let names = || former.as_deref().into_iter().chain([address]);
        let candidates = self.index.candidates(names()).into_iter();
        let matching = candidates.map(|at| &self.rules[at]).filter(|one| {
            one.passes(
                Reach::Attribute,
                names().any(|name| one.rule.matches_attribute(name)),
            ) && one.passes(
                Reach::Conditions,
                condition::holds(self.api, one.rule, places),
            )
        });
        let matching: Vec<_> = matching.collect();
        self.record_write_only(&matching, address);
        self.record_references(&matching, address, attribute);
        let own = self.entry_at(address);
        let target = fit::Target {
            root,
            owner: self.owner,
            around,
            is_followed: self.is_followed,
            is_recursive: self.recursions.any_within(address),
        };
        let layers = |outcome: Option<&Attribute>| -> Vec<(&Rule, Vec<&str>)> {
            let all = matching.iter().map(|one| {
                let mut keys = fit::keys(one.rule, target, attribute, outcome);
                one.record(&keys);
                one.passes(Reach::Effect, !keys.is_empty());
                keys.retain(|key| match *key {
                    "ignore" => !one.rule.settings.ignore,
                    "type" => {
                        !self.has_entry_inside(address) || fit::keeps_elements(&one.rule.settings)
                    }
                    _ => true,
                });
                (one.rule, keys)
            });
            all.collect()
        };
        matching.first()?;
        // Type and presence decide which other settings fit, and `clear` can change the presence again.
        // `own` fits a list of objects only after `order`.
        let mut combined = combine(own, &layers(None));
        let first = entry::preview(attribute, combined.as_ref().or(own));
        combined = combine(own, &layers(Some(&first)));
        let second = entry::preview(attribute, combined.as_ref().or(own));
        if second.presence != first.presence
            || second.reset != first.reset
            || second.equality != first.equality
        {
            combined = combine(own, &layers(Some(&second)));
        }
        if self.owner == Owner::Resource {
            self.note_skipped(address, &layers(Some(&second)));
            if let Some(entry) = &mut combined {
                fit::relax_set(entry, attribute);
            }
        }
        if let Some(entry) = &mut combined {
            entry.typed_by_rule &= !matching
                .iter()
                .any(|tracked| fit::converts_like_entry(tracked.rule));
        }
        let states_ignore = |rule: &&Rule| {
            rule.settings
                .written
                .iter()
                .any(|(key, _)| &**key == "ignore")
        };
        match matching.iter().map(|one| one.rule).rfind(states_ignore) {
            Some(rule) if rule.settings.ignore && !self.is_named(address) => {
                combine(None, &[(rule, vec!["ignore"])])
            }
            _ => combined,
        }
    }
}

fn is_inside(address: &str, outer: &str) -> bool {
    address != outer && address::is_within(address, outer)
}
