//! Applies the keys of rules that act before attributes exist (`from`, `to`, `read`, `variants`, `max_depth`, `order`),
//! add an attribute (`extra`), or concern the whole resource (`rename`, `own`, `version`).

use super::{Entries, Owner, Reach, Settings, Tracked, condition, fit};
use crate::diagnostic::Sink;
use crate::lower::attribute::address;
use crate::lower::attribute::scope::Scope;
use crate::lower::attribute::tree::AttributeTree;
use crate::lower::attribute::tree_overrides::TreeOverrides;
use crate::lower::field::per_body::Shapes;
use crate::lower::field::steps_of;
use crate::mapping::{AttributeMapping, ResourceMapping, combine};
use crate::model::{Attribute, AttributeMap, Kind};
use std::rc::Rc;

fn shapes_the_tree(entry: &AttributeMapping) -> bool {
    let is_moved = entry.from.is_some() || entry.to.is_some();
    is_moved
        || entry.variants.is_some()
        || entry.max_depth.is_some()
        || entry.returned == Some(true)
}

fn concerns_the_resource(entry: &AttributeMapping) -> bool {
    entry.rename.is_some() || entry.own_listed || entry.block.is_some() || entry.version.is_some()
}

/// Whether `lifecycle::stated_update` needs the keys as an entry.
fn concerns_the_update(entry: &AttributeMapping) -> bool {
    entry.replace == Some(false) || entry.clear.is_some() || entry.to.is_some()
}

/// Whether a data source's argument of the same name follows the keys.
fn concerns_the_arguments(entry: &AttributeMapping) -> bool {
    entry.rename.is_some() || entry.sensitive.is_some()
}

impl Settings<'_> {
    /// Returns `scope` with the rules' `from`, `to`, `read`, `variants`, `max_depth` and `order`. To match their patterns,
    /// the attributes are first lowered without these keys.
    pub fn reshape(&self, shapes: &Shapes, mut scope: Scope) -> Scope {
        let mut rules = self.rules.clone();
        rules.retain(|tracked| {
            let settings = &tracked.rule.settings;
            shapes_the_tree(settings) || settings.order.is_some()
        });
        if rules.is_empty() {
            return scope;
        }
        let plain = AttributeTree::lower(self.api, shapes, scope.clone(), "", &mut Sink::default());
        let known = address::all(&plain.attributes);
        let mut overrides = TreeOverrides::clone(&scope.overrides);
        overrides.recursions = Rc::clone(&self.recursions);
        for tracked in rules {
            let rule = tracked.rule;
            let matched = known.iter().filter(|one| rule.matches_attribute(one));
            let matched = matched.filter(|one| {
                condition::holds_at(self.api, rule, &self.schemas, &plain.attributes, one)
            });
            let new = rule.literal_addresses().filter(|address| {
                !known.contains(address) && self.may_add(tracked, &plain.attributes, address)
            });
            for address in matched.chain(new) {
                if self.owner == Owner::Resource {
                    tracked.placed_in.borrow_mut().insert(self.name.clone());
                }
                if shapes_the_tree(&rule.settings) {
                    overrides.add(address, &rule.settings);
                }
                // Only for a set does `order` decide the type.
                if let Some(set) = plain.attributes.find(address)
                    && matches!(set.kind, Kind::Set(_))
                    && rule.settings.order.is_some()
                    && fit::takes_order(&rule.settings, set)
                {
                    overrides.ordered.push(address.clone());
                }
            }
        }
        for (address, entry) in self.entry.iter().flat_map(|entry| &entry.attributes) {
            overrides.add(address, entry);
        }
        scope.overrides = overrides.into();
        scope
    }

    /// Whether the rule adds an attribute at `address` to a type that has none. A rule for several types leaves a property
    /// that has an attribute of its own alone: `*:set_grants` with `from: grants` is not about a type's own `grants`.
    fn may_add(&self, tracked: &Tracked<'_>, attributes: &AttributeMap, address: &str) -> bool {
        let settings = &tracked.rule.settings;
        let renames = settings
            .written
            .iter()
            .any(|(key, _)| &**key == "rename_from");
        // A data source follows its resource.
        let is_in_resource =
            self.owner == Owner::DataSource && tracked.placed_in.borrow().contains(&self.name);
        if fit::is_exact(tracked.rule)
            || renames
            || is_in_resource
            || self.entry_at(address).is_some()
        {
            return true;
        }
        let siblings = match address.rsplit_once('.') {
            Some((outer, _)) => attributes
                .find(outer)
                .and_then(|object| object.kind.object())
                .map(|members| &**members),
            None => Some(attributes),
        };
        let is_taken = |sibling: &Attribute| {
            let is_read = settings.from.as_ref() == Some(&steps_of(&sibling.wire).join("."));
            let is_sent = settings.to.as_ref() == Some(&sibling.request_path().join("."));
            is_read || (is_sent && sibling.presence.is_argument())
        };
        !siblings.is_some_and(|siblings| siblings.values().any(is_taken))
    }

    /// Adds the entries of attributes that only a rule's `extra` creates.
    pub(super) fn add_extras(&self, attributes: &AttributeMap, entries: &mut Entries) {
        let rules = self.rules.iter().filter(|one| one.rule.settings.extra);
        for tracked in rules.filter(|_| self.owner == Owner::Resource) {
            let is_free = |address: &&String| {
                let outer = address
                    .rsplit_once('.')
                    .map(|(outer, _)| attributes.find(outer));
                attributes.find(address).is_none()
                    && outer
                        .is_none_or(|outer| outer.is_some_and(|one| one.kind.object().is_some()))
            };
            for address in tracked.rule.literal_addresses().filter(is_free) {
                let keys: Vec<_> = tracked.keys().collect();
                tracked.passes(Reach::Effect, true);
                tracked.record(&keys);
                let entry = combine(self.entry_at(address), &[(tracked.rule, keys)]);
                entries.extend(entry.map(|entry| (address.clone(), entry)));
            }
        }
    }

    /// The type's entry with what rules add for the later passes; `None` if they add nothing.
    pub fn completed(&self, attributes: &AttributeMap) -> Option<ResourceMapping> {
        let is_needed = |keys: &AttributeMapping| match self.owner {
            Owner::DataSource => concerns_the_arguments(keys),
            Owner::Resource | Owner::Call => {
                concerns_the_resource(keys) || concerns_the_update(keys)
            }
        };
        let mut rules = self.rules.iter().map(|one| one.rule);
        let first = rules.find(|rule| is_needed(&rule.settings))?;
        let empty = || ResourceMapping::at(&first.position);
        let mut type_entry = self.entry.cloned().unwrap_or_else(empty);
        let mut entries = self.entries(attributes);
        entries.retain(|_, entry| is_needed(entry));
        let is_changed = !entries.is_empty();
        type_entry.attributes.extend(entries);
        is_changed.then_some(type_entry)
    }
}
