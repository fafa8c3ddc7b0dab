//! Collects the attributes that the mapping depends on, so that no convention renames or reshapes them.

use super::Settings;
use crate::lower::attribute::scope::Scope;
use crate::lower::decided;
use crate::lower::overrides::entry;
use crate::mapping::AttributeMapping;
use crate::mapping::Order;
use crate::model::{Attribute, AttributeMap};
use crate::source::Tree;
use std::rc::Rc;

impl Settings<'_> {
    /// Records them in `scope`. A final dot means that the mapping depends on the attribute's members.
    pub fn add_mentions(&self, scope: &mut Scope) {
        for rule in self.rules.iter().map(|tracked| tracked.rule) {
            let states_role = rule.settings.presence.is_some() || rule.settings.server_default;
            if super::fit::is_exact(rule) && states_role && decided::is_argument(&rule.settings) {
                let arguments = &mut Rc::make_mut(&mut scope.overrides).arguments;
                arguments.extend(rule.literal_addresses().cloned());
            }
        }
        let overrides = Rc::make_mut(&mut scope.overrides);
        let mut settings = Vec::from_iter(self.entry.iter().flat_map(|entry| &entry.attributes));
        for rule in self.rules.iter().map(|tracked| tracked.rule) {
            settings.extend(
                rule.literal_addresses()
                    .map(|address| (address, &rule.settings)),
            );
            overrides.states_references |= rule.settings.reference_key().is_some()
                && rule.literal_addresses().next().is_none();
        }
        for (address, entry) in settings {
            if needs_members(entry) {
                overrides.mentioned.push(format!("{address}."));
            } else if !decided::keeps_inferred(entry) {
                overrides.mentioned.push(address.clone());
            } else if decided::is_argument(entry) {
                overrides.arguments.insert(address.clone());
            }
        }
        overrides.mentioned.extend(self.placeholders());
    }

    /// Whether an entry or a rule keeps inference from changing the role of the attribute `name`. A wildcard such as
    /// `pet:*` is about the attributes with the roles that they have without it, unless it has `inferred: undo`.
    pub fn mentions(&self, attributes: &AttributeMap, name: &str) -> bool {
        let Some(combined) = self.entry_for(attributes, name) else {
            return false;
        };
        let of_rules = self
            .rules
            .iter()
            .map(|tracked| tracked.rule)
            .filter(|rule| rule.matches_attribute(name) && rule.spells_out(name))
            .map(|rule| &rule.settings);
        let mut by_name = of_rules.chain(self.entry_at(name));
        !decided::keeps_inferred(&combined)
            || (decided::is_argument(&combined) && by_name.any(decided::is_argument))
    }

    /// The attribute at `address` as the entries and rules will leave it.
    pub fn preview(&self, attributes: &AttributeMap, address: &str) -> Option<Attribute> {
        let entry = self.entry_for(attributes, address);
        Some(entry::preview(attributes.find(address)?, entry.as_ref()))
    }

    /// The combined entry of one attribute, on which the other attributes of the root have no effect.
    fn entry_for(&self, attributes: &AttributeMap, address: &str) -> Option<AttributeMapping> {
        let root = address.split('.').next().unwrap_or(address);
        let own = attributes
            .get(root)
            .map(|own| (root.to_owned(), own.clone()));
        self.entries_of(attributes, &AttributeMap::from_iter(own))
            .remove(address)
    }

    /// The addresses in braces anywhere in the type's entry, as in paths, queries and body templates.
    pub fn placeholders(&self) -> Vec<String> {
        let mut found = Vec::new();
        let sources = &self.api.sources;
        // An entry that the generator has made up has no source.
        if let Some(position) = self.entry.map(|entry| &entry.position)
            && position.pointer.as_str().starts_with("/resources/")
            && position.file < sources.count()
            && let Some(entry) = sources.file(position.file).at(&position.pointer)
        {
            collect(entry, &mut found);
        }
        found
    }
}

fn needs_members(entry: &AttributeMapping) -> bool {
    entry.reference_key().is_some()
        || entry.block.is_some()
        || matches!(entry.order, Some(Order::Key(_)))
}

fn collect(tree: &Tree, found: &mut Vec<String>) {
    let parts = tree.as_str().unwrap_or_default().split('{').skip(1);
    found.extend(parts.filter_map(|part| Some(part.split_once('}')?.0.to_owned())));
    let members = tree.members().iter().map(|(_, member)| member);
    for part in members.chain(tree.elements()) {
        collect(part, found);
    }
}
