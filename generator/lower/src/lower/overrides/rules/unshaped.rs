//! Lowers the attributes without the mapping keys that change their shape, to learn which secrets those must not uncover.

use super::{Settings, condition};
use crate::diagnostic::Sink;
use crate::lower::attribute::address;
use crate::lower::attribute::scope::Scope;
use crate::lower::attribute::tree::AttributeTree;
use crate::lower::field::per_body::Shapes;
use crate::mapping::{AttributeMapping, Variants};
use crate::model::AttributeMap;
use std::rc::Rc;

impl Settings<'_> {
    /// The attributes as the document shapes them, with the secrets that the mapping names. `None` if the mapping
    /// changes no shape.
    pub(super) fn lower_unshaped(&self, shapes: &Shapes, scope: &Scope) -> Option<AttributeMap> {
        let entries = self.entry.iter().flat_map(|entry| &entry.attributes);
        let rules = self.rules.iter().map(|one| one.rule);
        let of_rules = rules.clone().map(|rule| &rule.settings);
        let mut all = entries.clone().map(|(_, entry)| entry).chain(of_rules);
        let is_flat = |layout: &Variants| *layout == Variants::Flat;
        let is_reshaped = scope.overrides.variants.values().any(is_flat)
            || !scope.overrides.depths.is_empty()
            || all.any(changes_type);
        let mut scope = is_reshaped.then(|| scope.clone())?;
        let overrides = Rc::make_mut(&mut scope.overrides);
        overrides.variants.retain(|_, layout| !is_flat(layout));
        overrides.depths.clear();
        let mut all =
            AttributeTree::lower(self.api, shapes, scope, "", &mut Sink::default()).attributes;
        let mut stated = Vec::new();
        for rule in rules.filter(|rule| secrecy(&rule.settings).is_some()) {
            let mut matched = address::all(&all);
            matched.retain(|one| {
                rule.matches_attribute(one)
                    && condition::holds_at(self.api, rule, &self.schemas, &all, one)
            });
            stated.extend(matched.into_iter().map(|one| (one, &rule.settings)));
        }
        stated.extend(entries.map(|(address, entry)| (address.clone(), entry)));
        for (address, entry) in stated {
            if let Some(is_secret) = secrecy(entry)
                && let Some(attribute) = all.find_mut(&address)
            {
                attribute.sensitive = is_secret;
            }
        }
        Some(all)
    }
}

fn changes_type(entry: &AttributeMapping) -> bool {
    (entry.of.is_some() || entry.stated_type().is_some()) && !super::fit::keeps_elements(entry)
}

/// Whether the entry says that the attribute is a secret, or that it is none or left out.
fn secrecy(entry: &AttributeMapping) -> Option<bool> {
    let is_write_only = entry.write_only.filter(|is| *is);
    entry
        .ignore
        .then_some(false)
        .or(entry.sensitive)
        .or(is_write_only)
}
