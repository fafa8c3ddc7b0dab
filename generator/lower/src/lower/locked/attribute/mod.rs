//! Merges the attributes of an object in the lock (the previous model) with the newly inferred ones, so that existing
//! configurations keep working.
//!
//! `pairs` matches the two sets. `decisions` merges each pair, `retained` keeps attributes that only the lock has, and
//! `addition` adds new ones. A decision that the mapping makes is *open*: the lock does not keep it (see `stated`).
//! `literal_lines` has the exception: an unchanged line keeps its meaning.

mod addition;
mod decisions;
mod limits;
mod literal_lines;
mod pairs;
mod retained;
mod rivals;
mod stated;
mod unfolded;

pub use limits::keep as keep_limits;
pub use literal_lines::keep_in_resource as keep_literal_lines;
pub use retained::as_locked;
pub use stated::{Hidden, hidden, moved_properties};

use self::pairs::Pairs;
use self::stated::Stated;
use super::body::{is_sent, request_pointer};
use super::entry::Changed;
use super::place::Place;
use super::spelling::wire;
use crate::compare::equivalence;
use crate::lower::schema::relations;
use crate::model::{Attribute, AttributeMap, Attributes, Presence, Sent};
use std::collections::{BTreeMap, BTreeSet};

/// Whether users configure the attributes, or only read them.
#[derive(Clone, Copy, Default, PartialEq, Eq)]
pub enum Usage {
    #[default]
    Configured,
    /// Those of a data source.
    Read,
}

/// The settings and results of merging the attributes of one resource or other type.
#[derive(Default)]
pub struct Merge<'a> {
    pub usage: Usage,
    /// The mapping keys that have changed. If they reshape the type, it keeps only names, validators and sensitivity.
    pub changed: Option<&'a Changed>,
    /// The addresses that the changed keys decide, such as that of the id. The lock does not keep those.
    pub opened: BTreeSet<String>,
    /// The properties that a `from` or `to` was added for or removed from. The attributes that had them are not
    /// retained.
    pub moved: BTreeSet<String>,
    /// Whether the locked resource had an update.
    pub had_update: bool,
    pub has_update: bool,
    /// Locked addresses that the operations depend on as they are.
    pub fixed: BTreeSet<String>,
    /// Addresses at which the locked attribute no longer fits the document. They keep only their names.
    pub followed: BTreeSet<String>,
    /// Inferred addresses that are left out, because only discarded operations need them.
    pub withheld: BTreeSet<String>,
    /// Locked addresses whose entries in the mapping are applied afterwards.
    pub deferred: BTreeSet<String>,
    /// Inferred addresses that fill the path of the create.
    pub needed: BTreeSet<String>,
    /// What the mapping hides at an address.
    pub hides: Option<&'a dyn Fn(&str) -> Hidden>,
    /// The resulting addresses by the inferred ones, where they differ.
    pub renames: BTreeMap<String, String>,
}

/// An object within the type.
#[derive(Clone)]
struct Scope<'a> {
    place: Place<'a>,
    /// Its address with a final dot, in the result and in the inferred type.
    prefix: String,
    inferred_prefix: String,
    /// The decisions that the mapping makes for all members of this object.
    stated: Stated,
    /// Whether the locked provider never read this object back.
    is_newly_read: bool,
    /// Whether any change of it replaces the resource's object.
    replaces: bool,
    /// For a variant, the request pointers of its sibling attributes in the enclosing object.
    outer: BTreeSet<String>,
}

impl Merge<'_> {
    /// Returns the merged attributes, and records in `self.renames` those that end up under another name.
    pub fn attributes(
        &mut self,
        locked: &AttributeMap,
        inferred: &Attributes,
        place: &Place<'_>,
    ) -> Attributes {
        let scope = Scope {
            place: place.clone(),
            prefix: String::new(),
            inferred_prefix: String::new(),
            stated: Stated::default(),
            is_newly_read: false,
            replaces: false,
            outer: BTreeSet::new(),
        };
        let mut inferred = inferred.clone();
        literal_lines::keep(locked, &mut inferred);
        self.object(locked, &inferred, &scope)
    }

    fn has_changed(&self, keys: &[&str]) -> bool {
        self.changed.is_some_and(|changed| changed.has(keys))
    }

    fn is_reshaped(&self) -> bool {
        self.changed.is_some_and(Changed::reshapes)
    }

    /// Whether inference and the mapping decide the attribute at `address`, except for its name and validators.
    fn is_open(&self, address: &str) -> bool {
        self.is_reshaped() || self.opened.contains(address)
    }

    /// The resulting address of an inferred one.
    pub fn renamed(&self, address: &str) -> String {
        match (self.renames.get(address), address.rsplit_once('.')) {
            (Some(renamed), _) => renamed.clone(),
            (None, Some((outer, name))) => format!("{}.{name}", self.renamed(outer)),
            (None, None) => address.to_owned(),
        }
    }

    /// Merges the members of one object: pairs them, retains those that only the lock has, and adds the new ones.
    fn object(
        &mut self,
        locked: &AttributeMap,
        inferred: &Attributes,
        scope: &Scope,
    ) -> Attributes {
        if !scope.is_newly_read && equivalence::attributes(locked, inferred) {
            return inferred.clone();
        }
        let locked = &*wire::properties(locked, inferred, &scope.place);
        let unfolded = unfolded::of(locked, inferred).filter(|_| !self.is_reshaped());
        let candidates = unfolded.as_ref().unwrap_or(inferred);
        let Pairs {
            paired,
            gone,
            mut new,
        } = Pairs::of(locked, candidates, &scope.place, self.usage);
        let mut merged = AttributeMap::default();
        for name in gone {
            let kept = self.unpaired(name, &locked[name], scope);
            merged.extend(kept.map(|kept| (name.to_owned(), kept)));
        }
        let mut outer = scope.outer.clone();
        let plain = paired
            .iter()
            .map(|(old, _)| &locked[*old])
            .chain(merged.values());
        outer.extend(
            plain
                .filter(|one| is_sent(one) && !one.inline)
                .map(request_pointer),
        );
        let scope = &Scope {
            outer,
            ..scope.clone()
        };
        let mut names = BTreeMap::new();
        let mut renamed = Vec::new();
        for (old_name, new_name) in paired {
            let (old, fresh) = (&locked[old_name], &candidates[new_name]);
            let stated = self.stated(old_name, old, fresh, scope);
            let name = if stated.name { new_name } else { old_name };
            let attribute = self.pair((name, old), (new_name, fresh), stated, scope);
            // A request now takes this property in another type, so it also needs a new attribute.
            let is_displaced = attribute.presence == Presence::Computed
                && is_sent(fresh)
                && !fresh.is_mapped()
                && !decisions::has_shape(&old.kind, &fresh.kind);
            if is_displaced && self.usage == Usage::Configured {
                new.push(new_name);
            } else {
                names.insert(new_name, name.to_owned());
            }
            match stated.name {
                true => renamed.push((name.to_owned(), attribute)),
                false => drop(merged.insert(name.to_owned(), attribute)),
            }
        }
        // A name that the mapping gives wins over a locked one.
        merged.extend(renamed);
        let old_names = BTreeSet::from_iter(merged.keys().cloned());
        for name in new {
            if let Some(added) = self.addition(name, &candidates[name], [locked, &merged], scope) {
                let free = addition::free_name(name, &merged, locked, candidates);
                let added = decisions::with_lock_reason(added, &candidates[name], free != name);
                names.insert(name, free.clone());
                merged.insert(free, added);
            }
        }
        self.follow_names(&mut merged, candidates, &names, scope);
        if self.usage == Usage::Configured
            && !self.is_reshaped()
            && !self.has_changed(&["relations"])
        {
            limits::keep_relations(locked, &old_names, &mut merged);
            rivals::add_conflicts(locked, &mut merged, &scope.place);
        }
        let mut result = inferred.clone();
        *result = merged;
        result
    }

    /// The decisions about this attribute that the mapping makes, and that the lock therefore does not keep.
    fn stated(
        &self,
        name: &str,
        locked: &Attribute,
        inferred: &Attribute,
        scope: &Scope,
    ) -> Stated {
        let stated = match self.deferred.contains(&format!("{}{name}", scope.prefix)) {
            true => Stated::default(),
            false => Stated::of(locked, inferred),
        };
        let of_defaults = Stated {
            containers: self.has_changed(&["defaults.order"]),
            presence: self.has_changed(&["defaults.server_defaults"]),
            ..Stated::default()
        };
        let open = self
            .is_open(&format!("{}{name}", scope.prefix))
            .then_some(Stated::RESHAPED);
        stated
            .or(scope.stated)
            .or(of_defaults)
            .or(open.unwrap_or_default())
    }

    /// Merges a locked attribute with the inferred one for the same property.
    fn pair(
        &mut self,
        (name, locked): (&str, &Attribute),
        (inferred_name, inferred): (&str, &Attribute),
        stated: Stated,
        scope: &Scope,
    ) -> Attribute {
        let address = format!("{}{name}", scope.prefix);
        if self.followed.contains(&address)
            || !scope.is_newly_read && equivalence::attribute(locked, inferred)
        {
            return decisions::with_lock_reason(inferred.clone(), inferred, name != inferred_name);
        }
        let place = scope.place.of(locked, true);
        let is_needed = self
            .needed
            .contains(&format!("{}{inferred_name}", scope.inferred_prefix));
        let follows_inference =
            is_needed || stated.presence || place.is_required() || self.usage == Usage::Read;
        let read_only = decisions::still_read_only(locked, inferred).filter(|_| !follows_inference);
        let (original, inferred) = (inferred, read_only.as_ref().unwrap_or(inferred));
        let is_fixed = self.fixed.contains(&address) && !stated.has_any();
        let is_other = decisions::is_other_attribute(locked, inferred, &place, stated, self.usage);
        if is_fixed || is_other {
            let kept = match is_fixed {
                true => Some(as_locked(locked.clone())),
                false => self.retained(&address, locked, &place),
            };
            let followed =
                || decisions::with_lock_reason(inferred.clone(), inferred, name != inferred_name);
            return kept
                .and_then(|kept| retained::with_mapping(kept, inferred, stated))
                .unwrap_or_else(followed);
        }
        let pair = decisions::Pair {
            locked,
            inferred,
            place: &place,
            stated,
            is_newly_read: scope.is_newly_read,
            had_update: self.had_update,
            is_in_replacing: scope.replaces,
            is_needed,
        };
        let mut merged = pair.merged(self.usage);
        let is_newly_read = pair.is_newly_read(&merged) && self.usage == Usage::Configured;
        let replaces = scope.replaces || merged.replaces;
        if let (Some(old), Some(members), false) = (
            locked.kind.object(),
            merged.kind.object_mut(),
            stated.members,
        ) {
            let mut place = place.inside(&locked.kind);
            // The create did not take this value before, so its requirements are not a change of the API.
            if locked.sent == Sent::OnUpdate && place.update.exists() {
                place.create = Default::default();
            }
            let inner = Scope {
                place,
                prefix: format!("{address}."),
                inferred_prefix: format!("{}{inferred_name}.", scope.inferred_prefix),
                stated: stated.of_members(locked, inferred),
                is_newly_read,
                replaces,
                outer: if locked.inline {
                    scope.outer.clone()
                } else {
                    BTreeSet::new()
                },
            };
            *members = self.object(old, members, &inner);
        }
        if !stated.equality && !stated.containers {
            decisions::keep_element_key(locked, &mut merged);
        }
        decisions::with_lock_reason(merged, original, name != inferred_name)
    }

    /// Renames attributes in the validators that relate them, and records the renames for the operations.
    fn follow_names(
        &mut self,
        merged: &mut AttributeMap,
        inferred: &AttributeMap,
        names: &BTreeMap<&str, String>,
        scope: &Scope,
    ) {
        let changed = Vec::from_iter(names.iter().filter(|(from, to)| **from != to.as_str()));
        for (from, to) in &changed {
            let from = format!("{}{from}", scope.inferred_prefix);
            self.renames.insert(from, format!("{}{to}", scope.prefix));
        }
        if !changed.is_empty() {
            let from_inference = names.iter().filter_map(|(from, to)| {
                let has_relation = inferred[*from]
                    .validators
                    .iter()
                    .any(|one| one.is_relation());
                Some((to.clone(), merged.get(to).filter(|_| has_relation)?.clone()))
            });
            let mut related = AttributeMap::from_iter(from_inference);
            // In two steps, because two attributes may exchange their names.
            let parked = |name: &str| format!(" {name}");
            let first = changed
                .iter()
                .map(|(from, to)| ((**from).to_owned(), parked(to)));
            let second = changed.iter().map(|(_, to)| (parked(to), (*to).clone()));
            for (from, to) in first.chain(second) {
                relations::follow(&mut related, &from, Some(&to));
                relations::follow_value(&mut related, &from, Some(&to));
            }
            merged.extend(related);
        }
        limits::drop_dangling(merged);
    }
}
