//! Determines which decisions about an attribute the mapping makes, or made when the previous model (the lock) was
//! written. The lock keeps none of those.

use crate::lower::overrides::renaming;
use crate::mapping::{Mapping, ResourceMapping};
use crate::model::data::VendorExtension;
use crate::model::{Attribute, AttributeMap, Fact, Presence};
use std::collections::BTreeSet;

/// For each kind of decision, whether the mapping makes it.
#[derive(Clone, Copy, Default, PartialEq, Eq)]
pub struct Stated {
    pub name: bool,
    pub kind: bool,
    /// The choice between list and set.
    pub containers: bool,
    /// The set of nested attributes, and every decision about them.
    pub members: bool,
    /// The property path in requests and responses.
    pub place: bool,
    pub presence: bool,
    pub replacement: bool,
    pub secrecy: bool,
    pub equality: bool,
    /// The validators.
    pub limits: bool,
}

impl Stated {
    const ALL: Self = Self {
        name: true,
        members: true,
        secrecy: true,
        limits: true,
        ..Self::RESHAPED
    };

    /// The decisions that a reshaping key of the resource, such as `variants`, may affect.
    pub const RESHAPED: Self = Self {
        name: false,
        kind: true,
        containers: true,
        members: false,
        place: true,
        presence: true,
        replacement: true,
        secrecy: false,
        equality: true,
        limits: false,
    };

    /// The decisions that the attribute's mapping keys make, now or when the lock was written. Adding or removing a key
    /// may change the presence too.
    pub fn of(locked: &Attribute, inferred: &Attribute) -> Self {
        let [then, now] = [locked, inferred].map(keys);
        let mut stated = then
            .union(&now)
            .map(|key| Self::of_key(key))
            .fold(Self::default(), Self::or);
        let mut changed = then.symmetric_difference(&now).map(|key| Self::of_key(key));
        stated.presence |= changed.any(|one| one.kind || one.replacement || one.secrecy);
        // A vendor extension that was added or removed is a change of the API.
        let [then, now] = [locked, inferred].map(|one| {
            Vec::from_iter(
                one.reasons
                    .iter()
                    .filter(|one| one.get::<VendorExtension<'_>>().is_some()),
            )
        });
        let is_corrected = [locked, inferred]
            .iter()
            .any(|one| one.is(Fact::MappedSchema) || one.is(Fact::MappedReference));
        let has_other_conventions =
            locked.is(Fact::KeepsInferred) != inferred.is(Fact::KeepsInferred);
        if then == now && !is_corrected && !has_other_conventions {
            stated
        } else {
            Self::ALL
        }
    }

    fn of_key(key: &str) -> Self {
        let mut stated = Self::default();
        match key {
            "description" | "deprecated" | "example" | "ignore" | "block" | "inferred" => {}
            "rename" => stated.name = true,
            "from" | "to" => (stated.place, stated.kind) = (true, true),
            "read" => (stated.place, stated.presence) = (true, true),
            "type" => (stated.kind, stated.equality) = (true, true),
            "order" | "own" => (stated.containers, stated.equality) = (true, true),
            "required" | "optional" | "default" | "clear" | "stable" | "volatile" => {
                stated.presence = true;
            }
            "computed" => (stated.presence, stated.replacement) = (true, true),
            "replace" => stated.replacement = true,
            "sensitive" => stated.secrecy = true,
            "equal" => stated.equality = true,
            "validate" => stated.limits = true,
            _ => stated = Self::ALL,
        }
        stated
    }

    pub fn or(self, other: Self) -> Self {
        Self {
            name: self.name || other.name,
            kind: self.kind || other.kind,
            containers: self.containers || other.containers,
            members: self.members || other.members,
            place: self.place || other.place,
            presence: self.presence || other.presence,
            replacement: self.replacement || other.replacement,
            secrecy: self.secrecy || other.secrecy,
            equality: self.equality || other.equality,
            limits: self.limits || other.limits,
        }
    }

    pub fn has_any(self) -> bool {
        self != Self::default()
    }

    /// `computed` in the mapping applies to all members of an object.
    pub fn of_members(self, locked: &Attribute, inferred: &Attribute) -> Self {
        let is_open = self.presence
            && [locked, inferred]
                .iter()
                .any(|one| one.presence == Presence::Computed);
        Self {
            presence: is_open,
            replacement: is_open,
            limits: is_open,
            ..Self::default()
        }
    }
}

fn keys(attribute: &Attribute) -> BTreeSet<&str> {
    attribute.mapped_keys().collect()
}

/// The steps of the `from` and `to` paths that only one of the two attribute sets has.
pub fn moved_properties(locked: &AttributeMap, inferred: &AttributeMap) -> BTreeSet<String> {
    fn collect<'a>(attributes: &'a AttributeMap, found: &mut BTreeSet<&'a str>) {
        for one in attributes.values() {
            if one.is(Fact::MappedFrom) || one.is(Fact::MappedTo) {
                found.extend([one.wire.as_str(), &one.sent_at]);
            }
            one.kind.object().inspect(|members| collect(members, found));
        }
    }
    let [mut then, mut now] = [BTreeSet::new(), BTreeSet::new()];
    collect(locked, &mut then);
    collect(inferred, &mut now);
    let steps = then
        .symmetric_difference(&now)
        .flat_map(|path| path.split('/'));
    let mut moved: BTreeSet<String> = steps.map(str::to_owned).collect();
    if count_local(inferred) > count_local(locked) {
        add_paired_properties(inferred, &mut moved);
    }
    moved
}

/// The number of attributes with `inferred: keep`, at any depth.
fn count_local(attributes: &AttributeMap) -> usize {
    let mut count = 0;
    for attribute in attributes.values() {
        count += usize::from(attribute.is(Fact::KeepsInferred));
        if let Some(members) = attribute.kind.object() {
            count += count_local(members);
        }
    }
    count
}

/// Adds the properties that conventions read. A new `inferred: keep` ends the duplicates that the lock has for them.
fn add_paired_properties(attributes: &AttributeMap, properties: &mut BTreeSet<String>) {
    for attribute in attributes.values() {
        if attribute.is_conventional() {
            properties.extend(attribute.wire.split('/').map(str::to_owned));
        }
        if let Some(members) = attribute.kind.object() {
            add_paired_properties(members, properties);
        }
    }
}

/// What the mapping hides of an attribute, which need not be an inferred one.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub enum Hidden {
    Nothing,
    /// It is sensitive.
    Value,
    Attribute,
}

/// What the mapping's entries and rules hide at `address` in the type `name`.
pub fn hidden(
    mapping: &Mapping,
    type_entry: Option<&ResourceMapping>,
    name: &str,
    address: &str,
) -> Hidden {
    let entries = type_entry.into_iter().flat_map(|type_entry| {
        let all = type_entry.attributes.iter();
        all.filter(move |(key, _)| renaming::followed(key, type_entry) == address)
    });
    let owner = type_entry.map(|entry| entry.position.pointer.last());
    let rules = mapping.rules.iter().filter(|rule| {
        let mut names = [Some(name), owner.as_deref()].into_iter().flatten();
        // Only the inferred attributes have schemas for `where`.
        let applies = rule.conditions.is_empty() || rule.settings.ignore;
        applies && names.any(|name| rule.matches_resource(name)) && rule.matches_attribute(address)
    });
    let all = entries
        .map(|(_, entry)| entry)
        .chain(rules.map(|rule| &rule.settings));
    let hidden = all.map(|one| match () {
        () if one.ignore
            || one.hide
            || one.write_only == Some(true)
            || one.returned == Some(false) =>
        {
            Hidden::Attribute
        }
        () if one.sensitive == Some(true) => Hidden::Value,
        () => Hidden::Nothing,
    });
    hidden.max().unwrap_or(Hidden::Nothing)
}
