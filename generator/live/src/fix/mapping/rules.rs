//! Finds the settings that several resources have got for the same attribute, and spells them as one rule, such as
//! `{match: "{rack,site,van}:status", from: status.value}`.

use super::Fixer;
use crate::draft::{Addition, edit};
use crate::plan::is_argument;
use serde_json::json;
use std::collections::{BTreeMap, BTreeSet};

/// The keys that follow from how an API spells values. Others, such as `default`, say little about an untested resource.
const CONVENTIONS: [&str; 7] = ["clear", "equal", "from", "order", "read", "to", "type"];

/// The settings of one attribute that the same resources have.
pub(super) struct SharedSettings {
    pub owners: BTreeSet<String>,
    attribute: String,
    /// One owner's additions, by their last key.
    settings: BTreeMap<String, Addition>,
}

impl SharedSettings {
    /// Those of two or more resources.
    pub fn among(additions: &[Addition]) -> Vec<Self> {
        let mut groups = BTreeMap::<_, BTreeMap<String, Addition>>::new();
        for addition in additions {
            let Some([_, attribute, key]) = attribute_key(addition) else {
                continue;
            };
            let equal = additions
                .iter()
                .filter(|other| is_same_setting(addition, other));
            let owners = BTreeSet::from_iter(equal.map(|other| other.keys[1].clone()));
            if owners.len() > 1 {
                let settings = groups.entry((attribute.to_owned(), owners)).or_default();
                settings
                    .entry(key.to_owned())
                    .or_insert_with(|| addition.clone());
            }
        }
        groups
            .into_iter()
            .map(|((attribute, owners), settings)| Self {
                owners,
                attribute,
                settings,
            })
            .collect()
    }

    pub fn includes(&self, addition: &Addition) -> bool {
        self.settings
            .values()
            .any(|setting| is_same_setting(setting, addition))
    }

    /// The rule that gives the settings to `resources`.
    pub fn rule(&self, resources: &BTreeSet<String>) -> Addition {
        let mut names = Vec::from_iter(resources.iter().cloned()).join(",");
        if resources.len() > 1 {
            names = format!("{{{names}}}");
        }
        let mut rule = json!({"match": format!("{names}:{}", self.attribute)});
        let mut evidence = BTreeSet::new();
        for (key, setting) in &self.settings {
            rule[key] = setting.value.clone();
            evidence.insert(setting.evidence.as_str());
        }
        Addition {
            keys: vec!["rules".to_owned(), "-".to_owned()],
            value: rule,
            evidence: Vec::from_iter(evidence).join("; "),
        }
    }
}

impl Fixer<'_> {
    /// A note with the rule for the untested resources that have the attribute, and the type under which to report it.
    pub(super) fn rule_for_untested(&self, shared: &SharedSettings) -> Option<(String, String)> {
        if !shared
            .settings
            .keys()
            .all(|key| CONVENTIONS.contains(&key.as_str()))
        {
            return None;
        }
        let model = &self.analysis.model;
        let owner = format!("{}_{}", model.name, shared.owners.first()?);
        let tested = model
            .resources
            .get(&owner)?
            .attributes
            .find(&shared.attribute)?;
        let mut untested = BTreeSet::new();
        for (type_name, resource) in &model.resources {
            let name = self.analysis.short(type_name).to_owned();
            let is_alike = resource
                .attributes
                .find(&shared.attribute)
                .is_some_and(|attribute| {
                    let is_decided = shared.settings.keys().any(|key| attribute.has_mapped(key));
                    attribute.kind == tested.kind && is_argument(attribute) && !is_decided
                });
            if is_alike && !self.measured.contains(&name) && !self.is_assumed(type_name) {
                untested.insert(name);
            }
        }
        untested.first()?;
        let rule = [shared.rule(&untested)];
        self.draft("", &[&self.additions[..], &rule[..]].concat(), None)?;
        let note = format!(
            "{} resources need the same for `{}`; for those that were not tested, consider {}",
            shared.owners.len(),
            shared.attribute,
            edit::line(&rule)
        );
        Some((owner, note))
    }
}

/// `van`, `status` and `from` for an addition at `resources.van.attributes.status.from`.
fn attribute_key(addition: &Addition) -> Option<[&str; 3]> {
    match &addition.keys[..] {
        [_, resource, section, attribute, key] if section == "attributes" => {
            Some([resource, attribute, key].map(String::as_str))
        }
        _ => None,
    }
}

fn is_same_setting(addition: &Addition, other: &Addition) -> bool {
    addition.keys.get(2..) == other.keys.get(2..) && addition.value == other.value
}
