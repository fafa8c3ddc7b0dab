//! After a live test, replaces equal mapping entries of several resources by one under `defaults` or `rules`.
//!
//! | Added to `rack`, `site` and `van` | Written instead |
//! | --- | --- |
//! | `unwrap: data`, and there is no other resource | `defaults: {unwrap: data}` |
//! | `attributes: {status: {from: status.value}}` | `rules: [{match: "{rack,site,van}:status", from: status.value}]` |

use super::Fixer;
use super::rules::SharedSettings;
use crate::draft::{Addition, edit};
use gen_model::model::{Attribute, AttributeMap, Provider, Reasons};
use serde_json::Value as Json;

/// Fewer equal entries are no pattern.
const FEWEST: usize = 3;

/// The keys of a resource that may move to `defaults`.
const DEFAULTS: [&str; 2] = ["unwrap", "gone"];

impl Fixer<'_> {
    /// Merges equal additions, saves the result, and suggests rules for the resources that were not tested.
    pub fn generalise(&mut self) {
        self.merge_into_defaults();
        let mut shared = SharedSettings::among(&self.additions);
        let rules: Vec<(String, String)> = shared
            .iter()
            .filter_map(|settings| self.rule_for_untested(settings))
            .collect();
        self.suggested_rules.extend(rules);
        shared.retain(|settings| settings.owners.len() >= FEWEST);
        self.merge_into_rules(&shared);
    }

    /// A default applies to every resource, so it is written only if each has shown its need. If only the untested ones
    /// have not, it is suggested.
    fn merge_into_defaults(&mut self) {
        let mut additions = self.additions.clone();
        let mut notes: Vec<(String, String)> = Vec::new();
        for pattern in &self.additions {
            let Some((owner, key)) = resource_key(pattern) else {
                continue;
            };
            if let Some(merged) = with_default(&additions, pattern, &self.affected_by(key)) {
                additions = merged;
            } else if let Some(mut defaults) = with_default(&additions, pattern, &self.measured) {
                defaults.retain(|addition| !additions.contains(addition));
                let note = format!(
                    "every tested resource needs this `{key}`; for those that were not tested, consider {}",
                    edit::line(&defaults)
                );
                if notes.iter().all(|(_, known)| *known != note) {
                    notes.push((format!("{}_{owner}", self.analysis.model.name), note));
                }
            }
        }
        self.suggested_rules.extend(notes);
        self.rewrite(additions, has_same_resources);
    }

    /// The short names of the resources that a default for `key` would change. Without a delete, no object is ever gone.
    fn affected_by(&self, key: &str) -> Vec<String> {
        let resources = self.analysis.model.resources.iter();
        resources
            .filter(|(type_name, _)| !self.is_assumed(type_name))
            .filter(|(_, resource)| key != "gone" || resource.operations.delete.is_some())
            .map(|(type_name, _)| self.analysis.short(type_name).to_owned())
            .collect()
    }

    /// A rule skips the attributes that it does not fit, so it is written only if it gives the provider that was tested.
    /// Building a model is slow, so all rules are tried at once, and then in halves.
    fn merge_into_rules(&mut self, shared: &[SharedSettings]) {
        let mut additions = self.additions.clone();
        for settings in shared {
            additions.retain(|addition| !settings.includes(addition));
            additions.push(settings.rule(&settings.owners));
        }
        let is_merged = self.rewrite(additions, behave_alike);
        if !is_merged && shared.len() > 1 {
            let (first, second) = shared.split_at(shared.len() / 2);
            self.merge_into_rules(first);
            self.merge_into_rules(second);
        }
    }

    /// Saves `additions` in place of the earlier ones if their model `is_alike`. Returns whether it has.
    fn rewrite(
        &mut self,
        additions: Vec<Addition>,
        is_alike: fn(&Provider, &Provider) -> bool,
    ) -> bool {
        if additions != self.additions
            && self.fits_files(&additions)
            && let Some(analysis) = self.draft_for_all(&additions)
            && is_alike(&self.analysis.model, &analysis.model)
        {
            self.additions = additions;
            self.analysis = analysis.into();
            self.save();
            return true;
        }
        false
    }
}

fn has_same_resources(old: &Provider, new: &Provider) -> bool {
    old.resources.keys().eq(new.resources.keys())
}

/// Whether both have the same resources and data sources, whichever lines have decided them.
fn behave_alike(old: &Provider, new: &Provider) -> bool {
    let mut resources = old.resources.values().zip(new.resources.values());
    let mut sources = old.data_sources.values().zip(new.data_sources.values());
    has_same_resources(old, new)
        && old.data_sources.keys().eq(new.data_sources.keys())
        && resources.all(|(old, new)| {
            old.operations == new.operations && are_alike(&old.attributes, &new.attributes)
        })
        && sources.all(|(old, new)| are_alike(&old.attributes, &new.attributes))
}

fn are_alike(old: &AttributeMap, new: &AttributeMap) -> bool {
    let mut pairs = old.values().zip(new.values());
    old.keys().eq(new.keys())
        && pairs.all(|(old, new)| old == new || without_reasons(old) == without_reasons(new))
}

fn without_reasons(attribute: &Attribute) -> Attribute {
    let mut plain = attribute.clone();
    plain.reasons = Reasons::default();
    if let Some(members) = plain.kind.object_mut() {
        for member in members.values_mut() {
            *member = without_reasons(member);
        }
    }
    plain
}

/// Returns `additions` with one default in place of those that equal `pattern`, if all these `resources` have one.
fn with_default(
    additions: &[Addition],
    pattern: &Addition,
    resources: &[String],
) -> Option<Vec<Addition>> {
    let (first_owner, key) = resource_key(pattern)?;
    if !DEFAULTS.contains(&key) {
        return None;
    }
    let is_equal = |addition: &Addition| {
        let has_same_key = resource_key(addition).is_some_and(|(_, other_key)| other_key == key);
        has_same_key && addition.value == pattern.value
    };
    let (equal, mut rest): (Vec<_>, Vec<_>) = additions.iter().cloned().partition(is_equal);
    let is_owner = |name: &str| {
        equal
            .iter()
            .filter_map(resource_key)
            .any(|(owner, _)| owner == name)
    };
    if equal.len() < FEWEST || !resources.iter().all(|name| is_owner(name)) {
        return None;
    }
    let default = |key: &str, value: Json| Addition {
        keys: vec!["defaults".to_owned(), key.to_owned()],
        value,
        evidence: format!(
            "{} resources; in `{first_owner}`, {}",
            equal.len(),
            pattern.evidence
        ),
    };
    rest.push(default(key, pattern.value.clone()));
    // `unwrap` needs `undocumented: true` beside it if the document lacks the envelope, so that key moves too.
    let is_undocumented = |addition: &Addition| {
        resource_key(addition).is_some_and(|(name, key)| key == "undocumented" && is_owner(name))
    };
    if key == "unwrap" && rest.iter().any(is_undocumented) {
        rest.retain(|addition| !is_undocumented(addition));
        rest.push(default("undocumented", true.into()));
    }
    Some(rest)
}

/// `van` and `gone` for an addition at `resources.van.gone`.
fn resource_key(addition: &Addition) -> Option<(&str, &str)> {
    match &addition.keys[..] {
        [section, name, key] if section == "resources" => Some((name, key)),
        _ => None,
    }
}
