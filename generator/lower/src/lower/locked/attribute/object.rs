//! Merges the members of one object: the root of a type, or a nested attribute.
//!
//! The members are matched by their properties. Then the unmatched locked ones are retained, the matched ones merged,
//! and the unmatched inferred ones added, in that order, so that an existing attribute has the first claim to its name.
//!
//! ```text
//! locked:    label (property `title`)
//! inferred:  title (property `title`), label (new property `label`)
//! merged:    label (property `title`), label_2 (property `label`)
//! ```

use super::mapping::MappedDecisions;
use super::matching::{Match, Matching};
use super::pair::{self, Pair};
use super::{Merge, Renames, Usage};
use super::{addition, kinds, reasons, renames, retained, validators, variants};
use crate::compare::equivalence;
use crate::lower::locked::body::{is_sent, request_pointer};
use crate::lower::locked::place::Place;
use crate::lower::locked::spelling::properties;
use crate::model::{Attribute, AttributeMap, Attributes, Presence};
use std::collections::{BTreeMap, BTreeSet};

/// Where an object is within its type, and what it inherits from the attributes around it.
#[derive(Clone)]
pub struct Scope<'a> {
    /// The object's schemas in the document.
    pub place: Place<'a>,
    /// The object's address in the merged type with a final dot, such as `disk.`. Empty at the root.
    pub prefix: String,
    /// The same in the inferred type.
    pub inferred_prefix: String,
    /// The decisions that the mapping makes for all members.
    pub mapped: MappedDecisions,
    /// Whether the merged type reads this object back and the locked type did not.
    pub is_newly_read: bool,
    /// Whether any change of this object replaces the resource.
    pub replaces: bool,
    /// The JSON pointers that existing attributes send. A variant inherits those of the object around it, because
    /// both write into the same JSON object.
    pub sent_pointers: BTreeSet<String>,
}

impl<'a> Scope<'a> {
    pub fn root(place: &Place<'a>) -> Self {
        Self {
            place: place.clone(),
            prefix: String::new(),
            inferred_prefix: String::new(),
            mapped: MappedDecisions::default(),
            is_newly_read: false,
            replaces: false,
            sent_pointers: BTreeSet::new(),
        }
    }

    pub fn is_root(&self) -> bool {
        self.prefix.is_empty()
    }

    /// The address of the member `name` in the merged type.
    pub fn address(&self, name: &str) -> String {
        format!("{}{name}", self.prefix)
    }

    /// The address of the member `name` in the inferred type.
    pub fn inferred_address(&self, name: &str) -> String {
        format!("{}{name}", self.inferred_prefix)
    }
}

/// Returns the merged members, and adds to `renames` those that lose their inferred name.
pub fn merge(
    merge: &Merge<'_>,
    locked: &AttributeMap,
    inferred: &Attributes,
    scope: &Scope<'_>,
    renames: &mut Renames,
) -> Attributes {
    // The members of a newly read object need the merge even if they are equal; see `pair::presence`.
    if !scope.is_newly_read && equivalence::attributes(locked, inferred) {
        return inferred.clone();
    }
    // The document may have respelled properties, such as `userName` to `user_name`.
    let locked = &*properties::respelled(locked, inferred, &scope.place);
    // An object that has become a `oneOf` stays flat, unless a changed key such as `variants` decides its shape.
    let flattened = match merge.mapping.redefines_all() {
        true => None,
        false => variants::flat::flattened(locked, inferred),
    };
    let mut object = Object {
        merge,
        locked,
        inferred: flattened.as_ref().unwrap_or(inferred),
        scope: scope.clone(),
        merged: AttributeMap::default(),
        merged_names: BTreeMap::new(),
    };

    let matching = Matching::of(locked, object.inferred, &scope.place, merge.usage);
    object.retain(&matching.only_locked);
    object.note_sent_pointers(&matching.matches);
    let displaced = object.merge_matches(&matching.matches, renames);
    let existing = BTreeSet::from_iter(object.merged.keys().cloned());
    object.add(&[matching.only_inferred, displaced].concat());
    object.follow_renames(renames);
    object.settle_relations(&existing);

    // The clone carries the name of the object's schema.
    let mut result = inferred.clone();
    *result = object.merged;
    result
}

/// One object while it is merged.
struct Object<'a> {
    merge: &'a Merge<'a>,
    locked: &'a AttributeMap,
    inferred: &'a AttributeMap,
    scope: Scope<'a>,
    merged: AttributeMap,
    /// The name in `merged` of each inferred member, by its inferred name.
    merged_names: BTreeMap<&'a str, String>,
}

impl<'a> Object<'a> {
    fn retain(&mut self, locked_names: &[&str]) {
        for &name in locked_names {
            let locked = &self.locked[name];
            if let Some(kept) = retained::unmatched(self.merge, name, locked, &self.scope) {
                self.merged.insert(name.to_owned(), kept);
            }
        }
    }

    /// Records what the matched and the retained members send, so that no new attribute sends it too.
    fn note_sent_pointers(&mut self, matches: &[Match<'_>]) {
        let matched = matches.iter().map(|names| &self.locked[names.locked]);
        for member in matched.chain(self.merged.values()) {
            if is_sent(member) && !member.inline {
                self.scope.sent_pointers.insert(request_pointer(member));
            }
        }
    }

    /// Merges each match. Returns the inferred members that must also be added as new attributes; see [`is_displaced`].
    fn merge_matches(&mut self, matches: &[Match<'a>], renames: &mut Renames) -> Vec<&'a str> {
        let mut displaced = Vec::new();
        let mut named_by_mapping = Vec::new();
        for names in matches {
            let (locked, inferred) = (&self.locked[names.locked], &self.inferred[names.inferred]);
            let address = self.scope.address(names.locked);
            let mapped = self.merge.mapping.decisions(&address, locked, inferred);
            let mapped = mapped.or(self.scope.mapped);
            let name = if mapped.name {
                names.inferred
            } else {
                names.locked
            };
            let pair = Pair {
                merge: self.merge,
                scope: &self.scope,
                name,
                inferred_name: names.inferred,
                locked,
                inferred,
                mapped,
            };
            let merged = pair::merge(pair, renames);

            if self.merge.usage == Usage::Configured && is_displaced(locked, inferred, &merged) {
                displaced.push(names.inferred);
            } else {
                self.merged_names.insert(names.inferred, name.to_owned());
            }
            if mapped.name {
                named_by_mapping.push((name.to_owned(), merged));
            } else {
                self.merged.insert(name.to_owned(), merged);
            }
        }
        // These come last, because a name that the mapping gives wins over a locked one.
        self.merged.extend(named_by_mapping);
        displaced
    }

    fn add(&mut self, inferred_names: &[&'a str]) {
        for &name in inferred_names {
            let inferred = &self.inferred[name];
            let siblings = addition::Siblings {
                locked: self.locked,
                merged: &self.merged,
            };
            let Some(added) = addition::adapted(self.merge, name, inferred, siblings, &self.scope)
            else {
                continue;
            };
            let free_name = self.free_name(name);
            let added = reasons::explained(added, inferred, free_name != name);
            self.merged_names.insert(name, free_name.clone());
            self.merged.insert(free_name, added);
        }
    }

    /// `name`, or the first unused one of `name_2`, `name_3` and so on if a merged member has it.
    fn free_name(&self, name: &str) -> String {
        if !self.merged.contains_key(name) {
            return name.to_owned();
        }
        let is_unused = |candidate: &String| {
            let objects = [&self.merged, self.locked, self.inferred];
            objects.iter().all(|object| !object.contains_key(candidate))
        };
        let mut numbered = (2_usize..).map(|number| format!("{name}_{number}"));
        numbered.find(is_unused).unwrap_or_default()
    }

    /// Passes the merged names on to the type's requests, and to validators such as `ConflictsWith`.
    fn follow_renames(&mut self, renames: &mut Renames) {
        for (&inferred_name, name) in &self.merged_names {
            if inferred_name != name {
                let inferred_address = self.scope.inferred_address(inferred_name);
                renames.insert(inferred_address, self.scope.address(name));
            }
        }
        renames::in_relations(&mut self.merged, self.inferred, &self.merged_names);
        validators::drop_dangling(&mut self.merged);
    }

    /// Makes the relations among the members accept every existing configuration. `existing` has the names of the
    /// members that were not added.
    fn settle_relations(&mut self, existing: &BTreeSet<String>) {
        if self.merge.usage == Usage::Configured && !self.merge.mapping.decides_relations() {
            validators::drop_new_relations(self.locked, existing, &mut self.merged);
            variants::conflicts::add(self.locked, &mut self.merged, &self.scope.place);
        }
    }
}

/// Whether the match stays computed with its locked type, while requests take its property in another type. The
/// inferred argument then needs an attribute of its own. For example, the lock has the computed object `owner`, and the
/// create has begun to take `owner` as a string.
fn is_displaced(locked: &Attribute, inferred: &Attribute, merged: &Attribute) -> bool {
    merged.presence == Presence::Computed
        && is_sent(inferred)
        && !inferred.is_mapped()
        && !kinds::are_compatible(&locked.kind, &inferred.kind)
}
