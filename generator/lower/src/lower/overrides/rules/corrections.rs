//! Collects the entries and rules that correct a schema (`type`, `undocumented`). It lowers the attributes once without
//! corrections, to see what the entries match.

use super::{Owner, Settings, condition};
use crate::diagnostic::Sink;
use crate::lower::attribute::address;
use crate::lower::attribute::corrections::Corrections;
use crate::lower::attribute::corrections::reference::{self, Reference};
use crate::lower::attribute::corrections::retyped::Retyped;
use crate::lower::attribute::scope::Scope;
use crate::lower::attribute::tree::AttributeTree;
use crate::lower::field::per_body::Shapes;
use crate::lower::overrides::{renaming, retype};
use crate::mapping::{AttributeMapping, Rule, combine};
use crate::model::{Attribute, AttributeMap, Fact, Kind, Presence};
use std::rc::Rc;
use tfsdk_conventions::suggestion::Suggestion;

fn may_correct(entry: &AttributeMapping) -> bool {
    entry.is_undocumented() || entry.reference_key().is_some() || entry.stated_type().is_some()
}

/// Whether the rule corrects schemas. A simple `type` does not: it only converts the attributes that it fits.
fn may_correct_all(rule: &Rule) -> bool {
    may_correct(&rule.settings)
        && (rule.settings.of.is_none()
            || rule.settings.is_undocumented()
            || rule.settings.has_expression())
}

impl Settings<'_> {
    /// Returns `scope` with the corrections added. For a resource's plural data source, `resource` has its attributes.
    pub fn correct(
        &self,
        shapes: &Shapes,
        mut scope: Scope,
        resource: Option<&AttributeMap>,
    ) -> Scope {
        self.unshaped.replace(self.lower_unshaped(shapes, &scope));
        let rules = self.rules.iter().map(|one| one.rule);
        // Only an argument can become a reference.
        let has_request = self.owner != Owner::DataSource || shapes.request().is_some();
        let may_apply = |rule: &Rule| has_request || rule.settings.reference_key().is_none();
        let rules = Vec::from_iter(rules.filter(|rule| may_correct_all(rule) && may_apply(rule)));
        let entries = self.entry.iter().flat_map(|entry| &entry.attributes);
        let entries = Vec::from_iter(entries.filter(|(_, entry)| may_correct(entry)));
        if rules.is_empty() && entries.is_empty() {
            return scope;
        }
        let plain = AttributeTree::lower(self.api, shapes, scope.clone(), "", &mut Sink::default());
        let (plain, known) = (&plain.attributes, address::all(&plain.attributes));
        let overrides = Rc::make_mut(&mut scope.overrides);
        for rule in rules {
            let matched = known.iter().filter(|one| rule.matches_attribute(one));
            let matched = matched
                .filter(|one| condition::holds_at(self.api, rule, &self.schemas, plain, one));
            let is_new = |one: &&String| !known.contains(one) && rule.settings.is_undocumented();
            for address in matched.chain(rule.literal_addresses().filter(is_new)) {
                let keys = rule.settings.written.iter().map(|(key, _)| &**key);
                let combined = combine(self.entry_at(address), &[(rule, keys.collect())]);
                let entry = combined.as_ref().unwrap_or(&rule.settings);
                if entry.is_undocumented() {
                    overrides.add_places(address, entry);
                }
                let corrections = &mut overrides.corrections;
                self.add(corrections, plain, (address, entry), resource);
                // Other rules pass over such objects, and their released schemas depend on that.
                if let Some(reference) = corrections.references.get_mut(address) {
                    reference.takes_mixed_key |= condition::names_property(rule);
                }
            }
        }
        for (address, entry) in entries {
            self.add(
                &mut overrides.corrections,
                plain,
                (address, entry),
                resource,
            );
        }
        scope
    }

    fn add(
        &self,
        corrections: &mut Corrections,
        plain: &AttributeMap,
        (address, entry): (&String, &AttributeMapping),
        resource: Option<&AttributeMap>,
    ) {
        if let Some(key) = entry.reference_key() {
            let is_named = self.entry_at(address).is_some();
            corrections
                .references
                .extend(referred(plain, address, key, is_named));
            return;
        }
        if entry.is_undocumented() {
            corrections
                .undocumented
                .insert(address.clone(), entry.into());
        }
        let found = plain.find(address);
        let is_replaced = entry.of.is_none()
            || entry.is_undocumented()
            || entry.has_expression()
            || match (resource, self.entry) {
                // A list may well have another type than the resource.
                (Some(resource), Some(type_entry)) => resource
                    .find(&renaming::followed(address, type_entry))
                    .is_some_and(|one| one.is(Fact::MappedSchema)),
                _ if self.owner == Owner::DataSource
                    && self.entry.is_none_or(|entry| !entry.is_data_source) =>
                {
                    false
                }
                _ => found.is_some_and(|one| !retype::converts(one, entry)),
            };
        if let Some(of) = entry.stated_type().filter(|_| is_replaced) {
            let retyped = Retyped {
                of,
                position: entry.position.child("type"),
                has_secret: found.is_some_and(retype::holds_secret),
            };
            corrections.types.insert(address.clone(), retyped);
        }
    }
}

/// For a rule that has made no reference. `key` is empty unless the rule names one.
pub(super) fn reference_help(key: &str) -> String {
    let key = if key.is_empty() { "id" } else { key };
    let condition = Suggestion::at(["where"]).set("properties", key);
    format!(
        "match arguments that are objects with `{key}`; if `{key}` has several types, add {condition}"
    )
}

/// Finds the object attribute that `address` means, as `site` or `site_id`, and returns its address and the reference.
/// With `is_named` (it has its own entry), the reference keeps the name in `address`.
fn referred(
    plain: &AttributeMap,
    address: &str,
    key: &str,
    is_named: bool,
) -> Option<(String, Reference)> {
    let (prefix, name) = address.split_at(address.rfind('.').map_or(0, |dot| dot + 1));
    let siblings = match prefix.strip_suffix('.') {
        Some(outer) => &**plain.find(outer)?.kind.object()?,
        None => plain,
    };
    let is_meant = |(own, one): &(&String, &Attribute)| {
        let is_list = matches!(one.kind, Kind::List(_) | Kind::Set(_));
        let is_object = matches!(one.kind.innermost(), Kind::Object(_) | Kind::Json);
        (*own == name || reference::name(own, key, is_list) == name)
            && is_object
            && one.presence != Presence::Computed
            && !one.inline
    };
    let (own, object) = siblings.iter().find(is_meant)?;
    let reference = Reference {
        wire: object.wire.clone(),
        key: key.to_owned(),
        name: is_named.then(|| name.to_owned()),
        takes_mixed_key: is_named,
    };
    Some((format!("{prefix}{own}"), reference))
}
