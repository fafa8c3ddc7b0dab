//! Records the references that the mapping and the overrides state, checks those of the mapping, and applies them.
//!
//! ```text
//! attributes: {place: {reference: shelf}}          `place` holds the key of a shelf
//! rules: [{match: "*:maker", reference: a.slug}]   each `maker` holds that `slug`
//! attributes: {project_id: {reference: false}}     whatever its name suggests
//! ```

use super::resource_of;
use super::sites::Site;
use crate::diagnostic::{Code, Diagnostic, Sink};
use crate::lower::attribute::address;
use crate::lower::context::Context;
use crate::lower::overrides::renaming;
use crate::lower::reference::lookup::unmatched;
use crate::mapping::{ReferenceMapping, ResourceMapping};
use crate::model::data::StatedReference;
use crate::model::reference::{
    has_natural_key, id_member, is_key, key_addresses, key_attribute, may_refer, type_argument,
};
use crate::model::{
    AttributeMap, Fact, Provider, Reason, Reference, ReferenceEvidence, References, Resource,
};
use crate::source::Position;
use std::collections::BTreeMap;

/// The target of each attribute, by its final address. `None` denies a reference.
type Statements<'a> = BTreeMap<String, Option<&'a str>>;

/// Gives each type a fact for each statement. `is_left_out` says whether a resource may exist although the model lacks it.
pub fn record(
    context: Context<'_>,
    provider: &mut Provider,
    is_left_out: &dyn Fn(&str) -> bool,
    sink: &mut Sink,
) {
    let mapping = context.mapping;
    let mut recorder = Recorder {
        context,
        provider,
        is_left_out,
        // After an error, the types and attributes that a line names may be missing.
        is_checked: !sink.has_errors(),
        sink,
    };
    recorder.check_rules();
    let model = recorder.provider;
    let mut facts = Vec::new();
    for (name, resource) in &model.resources {
        let entry = mapping.resources.get(model.entry_of(name));
        let overridden = recorder.overridden(name, resource);
        facts.push(recorder.facts(name, entry, &[&*resource.attributes], overridden));
    }
    for (name, source) in &model.data_sources {
        let entry = mapping.data_sources.get(model.without_prefix(name));
        let trees = [&source.arguments, &*source.attributes];
        if entry.is_none() && resource_of(model, name, source).is_some() {
            facts.push(Vec::new());
        } else {
            facts.push(recorder.facts(name, entry, &trees, Statements::new()));
        }
    }
    for (name, action) in &model.actions {
        let entry = mapping.actions.get(model.without_prefix(name));
        let entry = entry.map(|entry| &entry.about);
        facts.push(recorder.facts(name, entry, &[&*action.arguments], Statements::new()));
    }
    for (name, ephemeral) in &model.ephemeral {
        let entry = mapping.ephemeral.get(model.without_prefix(name));
        let entry = entry.map(|entry| &entry.about);
        facts.push(recorder.facts(name, entry, &[&*ephemeral.attributes], Statements::new()));
    }
    replace_facts(provider, facts);
}

/// `facts` are in the order of the model's types. A type that the lock keeps has those of an earlier mapping.
fn replace_facts(provider: &mut Provider, facts: Vec<Vec<Reason>>) {
    let resources = provider.resources.values_mut();
    let sources = provider.data_sources.values_mut();
    let actions = provider.actions.values_mut();
    let ephemerals = provider.ephemeral.values_mut();
    let all = resources
        .map(|resource| &mut resource.reasons)
        .chain(sources.map(|source| &mut source.reasons))
        .chain(actions.map(|action| &mut action.reasons))
        .chain(ephemerals.map(|ephemeral| &mut ephemeral.reasons));
    for (reasons, own) in all.zip(facts) {
        reasons.retain(|reason| !reason.is(Fact::StatedReference));
        reasons.extend(own);
    }
}

struct Recorder<'a, 'c> {
    context: Context<'c>,
    provider: &'a Provider,
    is_left_out: &'a dyn Fn(&str) -> bool,
    is_checked: bool,
    sink: &'a mut Sink,
}

impl<'c> Recorder<'_, 'c> {
    fn overridden(&self, type_name: &str, resource: &Resource) -> Statements<'c> {
        let names = [type_name, self.provider.without_prefix(type_name)];
        let mut all: Vec<_> = self.context.mapping.overridden_references.iter().collect();
        all.retain(|stated| names.iter().any(|name| stated.matches_type(name)));
        let mut statements = Statements::new();
        if all.is_empty() {
            return statements;
        }
        for site in Site::all(&resource.attributes) {
            let last = all
                .iter()
                .copied()
                .rfind(|stated| stated.matches_argument(&site.address));
            // For `owner_id` beside `owner_type`, a test only picks one of the possible types.
            if let Some(stated) = last
                && site.is_argument
                && type_argument(&resource.attributes, &site.address).is_none()
            {
                statements.insert(site.address, Some(stated.target.as_str()));
            }
        }
        statements
    }

    /// An attribute's own entry takes precedence, then the last rule, and then the earlier `statements`.
    fn facts(
        &mut self,
        type_name: &str,
        entry: Option<&'c ResourceMapping>,
        trees: &[&AttributeMap],
        mut statements: Statements<'c>,
    ) -> Vec<Reason> {
        let renamed = |address: &str| match entry {
            Some(entry) => renaming::followed(address, entry),
            None => address.to_owned(),
        };
        let provider = self.provider;
        let names = [
            provider.without_prefix(type_name),
            provider.entry_of(type_name),
        ];
        for (rule, matched) in self.context.rules.reference_matches(names) {
            let mut addresses: Vec<String> =
                matched.iter().map(|address| renamed(address)).collect();
            // The lock may have kept attributes and names that inference does not have.
            if rule.conditions.is_empty() {
                let all = trees.iter().flat_map(|tree| Site::all(tree));
                let all = all.map(|site| site.address);
                addresses.extend(all.filter(|address| rule.matches_attribute(address)));
            }
            let stated = rule.settings.reference.as_ref();
            let target = stated.and_then(|stated| stated.target.as_deref());
            for address in addresses {
                if !self.is_own_key(type_name, &address, target) {
                    statements.insert(address, target);
                }
            }
        }
        for (address, stated) in entry.into_iter().flat_map(|entry| &entry.references) {
            let own = entry.and_then(|entry| entry.attributes.get(address));
            if !own.is_some_and(|own| own.ignore) {
                let address = renamed(address);
                self.check_entry(type_name, trees, &address, stated);
                statements.insert(address, stated.target.as_deref());
            }
        }
        statements.retain(|address, _| {
            trees
                .iter()
                .any(|tree| tree.find(address).is_some_and(may_refer))
        });
        let all = statements.iter();
        all.map(|(address, &target)| Reason::of(StatedReference { address, target }))
            .collect()
    }

    /// `*:shelf_id` also matches the key of the shelf itself.
    fn is_own_key(&self, type_name: &str, address: &str, target: Option<&str>) -> bool {
        let resolved = target.and_then(|target| resolve(self.provider, target));
        resolved.is_some_and(|target| {
            target.type_name == type_name && target.resource.key().is_some_and(|key| key == address)
        })
    }

    fn check_rules(&mut self) {
        let rules = self.context.mapping.rules.iter();
        for stated in rules.filter_map(|rule| rule.settings.reference.as_ref()) {
            self.check_target(stated);
        }
    }

    fn check_entry(
        &mut self,
        type_name: &str,
        trees: &[&AttributeMap],
        address: &str,
        stated: &ReferenceMapping,
    ) {
        let provider = self.provider;
        let name = provider.without_prefix(type_name);
        let Some(attribute) = trees.iter().find_map(|tree| tree.find(address)) else {
            // The variants of a split entry have other attributes.
            if provider.entry_of(type_name) == name {
                let all = trees.iter().flat_map(|tree| Site::all(tree));
                let known = all.map(|site| site.address).collect();
                let message = format!("`{name}` has no attribute `{address}`");
                self.report_unmatched(&stated.position, message, address, known);
            }
            return;
        };
        self.check_target(stated);
        let text = stated.target.as_deref();
        let Some(target) = text.and_then(|text| resolve(provider, text)) else {
            return;
        };
        let holders = key_addresses((address, attribute), (target.type_name, target.resource));
        if self.is_checked && (holders.is_empty() || !may_refer(attribute)) {
            let message = format!(
                "`reference` does not apply to `{address}` of `{name}`: it cannot hold a key"
            );
            let help = "move it to the string or number, or the list of those, that holds the key";
            let error = Diagnostic::error(Code::ModelInvariant, message);
            self.sink
                .push(error.at(&stated.position, "configured here").help(help));
        }
    }

    fn check_target(&mut self, stated: &ReferenceMapping) {
        let (provider, Some(text)) = (self.provider, stated.target.as_deref()) else {
            return;
        };
        let Some(target) = resolve(provider, text) else {
            let name = provider.without_prefix(text.split('.').next().unwrap_or(text));
            if !(self.is_left_out)(name) {
                let all = provider.resources.keys();
                let known = all
                    .map(|own| provider.without_prefix(own).to_owned())
                    .collect();
                let message = format!("the provider has no resource `{name}`");
                self.report_unmatched(&stated.position, message, name, known);
            }
            return;
        };
        let name = provider.without_prefix(target.type_name);
        match target.key.or(target.resource.key().map(String::as_str)) {
            Some(key) if can_be_key(target.resource, key) => {}
            Some(key) => {
                let mut known = address::scalars(&target.resource.attributes);
                known.retain(|own| can_be_key(target.resource, own));
                let message = format!("`{name}` has no string or number `{key}` in its state");
                self.report_unmatched(&stated.position, message, key, known);
            }
            None if self.is_checked => {
                let error = Diagnostic::error(Code::ModelInvariant, format!("`{name}` has no id"));
                let help = format!("name one of its attributes after a dot, as in `{name}.name`");
                self.sink
                    .push(error.at(&stated.position, "configured here").help(help));
            }
            None => {}
        }
    }

    fn report_unmatched(&mut self, at: &Position, message: String, name: &str, known: Vec<String>) {
        if self.is_checked {
            unmatched(self.sink, at, message, name, known);
        }
    }
}

/// A target as it is written, such as `shelf` or `acme_shelf.slug`.
struct Resolved<'a> {
    type_name: &'a str,
    resource: &'a Resource,
    key: Option<&'a str>,
}

fn resolve<'a>(provider: &'a Provider, target: &'a str) -> Option<Resolved<'a>> {
    let (name, key) = match target.split_once('.') {
        Some((name, key)) => (name, Some(key)),
        None => (target, None),
    };
    let resources = &provider.resources;
    let (type_name, resource) = resources
        .get_key_value(&format!("{}_{name}", provider.name))
        .or_else(|| resources.get_key_value(name))?;
    Some(Resolved {
        type_name,
        resource,
        key,
    })
}

fn can_be_key(resource: &Resource, address: &str) -> bool {
    let attribute = resource.attributes.find_single(address);
    attribute.is_some_and(|key| key.kind.is_scalar() && is_key(&key.kind) && !key.write_only)
}

/// Lets the statements among a type's `reasons` replace what inference has `found`.
pub fn apply(
    provider: &Provider,
    attributes: &AttributeMap,
    reasons: &[Reason],
    found: &mut References,
) {
    for stated in Reason::all::<StatedReference<'_>>(reasons) {
        let Some(target) = stated.target else {
            found.retain(|own, _| !address::is_within(own, stated.address));
            continue;
        };
        let Some(target) = resolve(provider, target) else {
            continue;
        };
        for (holder, mut reference) in references(attributes, stated.address, &target) {
            // A parent in the path stays one, since a delete cascades along paths.
            let is_parent = found.get(&holder).is_some_and(|inferred| {
                inferred.evidence == ReferenceEvidence::Path
                    && inferred.resource == reference.resource
            });
            if is_parent {
                reference.evidence = ReferenceEvidence::Path;
            }
            found.insert(holder, reference);
        }
    }
}

/// The reference of the attribute at `address`, or those of its members that hold the key.
fn references(attributes: &AttributeMap, address: &str, target: &Resolved<'_>) -> References {
    let mut found = References::new();
    let Some(attribute) = attributes.find(address) else {
        return found;
    };
    let members = attribute.kind.object();
    let is_natural = id_member(attribute).is_none()
        && members.is_some_and(|members| has_natural_key(target.resource, members));
    for holder in key_addresses((address, attribute), (target.type_name, target.resource)) {
        let name = holder.rsplit('.').next().unwrap_or_default();
        let inferred = || key_attribute(target.resource, name, attributes.find(&holder)?);
        let key = if is_natural {
            Some(name)
        } else {
            target.key.or_else(inferred)
        };
        if let Some(key) = key.filter(|key| can_be_key(target.resource, key)) {
            let reference = Reference::new((target.type_name, key), ReferenceEvidence::Stated);
            found.insert(holder.clone(), reference);
        }
    }
    found
}
