//! Finds the settings that several resources have got for the same attribute, and spells them as one rule, such as
//! `{match: "{rack,site,van}:status", from: status.value}`. `generalise` writes such a rule for the tested
//! resources. For untested ones with the same attribute, it is only suggested.

use super::Fixer;
use crate::draft::{Addition, edit};
use crate::plan::is_argument;
use gen_model::model::Kind;
use serde_json::{Value as Json, json};
use std::collections::{BTreeMap, BTreeSet};

/// The keys that follow from how an API spells values. Others, such as `default`, say little about an untested resource.
const CONVENTIONS: [&str; 7] = ["clear", "equal", "from", "order", "read", "to", "type"];

/// The settings of one attribute that the same resources have.
pub(super) struct SharedSettings {
    /// The short names of those resources.
    pub owners: BTreeSet<String>,
    attribute: String,
    /// One owner's additions, by their last key.
    settings: BTreeMap<String, Addition>,
}

impl SharedSettings {
    /// Groups the additions that two or more resources have, by their attribute and their set of owners.
    pub fn among(additions: &[Addition]) -> Vec<Self> {
        let mut groups = BTreeMap::<_, BTreeMap<String, Addition>>::new();
        for addition in additions {
            let Some([_, attribute, key]) = attribute_key(addition) else {
                continue;
            };
            let equal = additions
                .iter()
                .filter(|other| is_same_setting(addition, other))
                .filter(|other| partner(additions, addition) == partner(additions, other));
            let owners = BTreeSet::from_iter(equal.map(resource_name));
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
        let mut settings = self.settings.values();
        settings.any(|setting| is_same_setting(setting, addition))
            && self.owners.contains(&resource_name(addition))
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
        // The key `-` appends to the list.
        Addition {
            keys: vec!["rules".to_owned(), "-".to_owned()],
            value: rule,
            evidence: Vec::from_iter(evidence).join("; "),
        }
    }
}

impl Fixer<'_> {
    /// A resource type, and a note for its report with the rule for the untested resources that have the attribute.
    pub(super) fn rule_for_untested(&self, shared: &SharedSettings) -> Option<(String, String)> {
        let mut keys = shared.settings.keys();
        if !keys.all(|key| CONVENTIONS.contains(&key.as_str())) {
            return None;
        }
        let model = &self.analysis.model;
        let first_owner = format!("{}_{}", model.name, shared.owners.first()?);
        let tested = model.resources.get(&first_owner)?;
        let untested = self.untested_with(shared, &tested.attributes.find(&shared.attribute)?.kind);
        if untested.is_empty() {
            return None;
        }
        let rule = [shared.rule(&untested)];
        // Only a rule that gives a valid model is suggested.
        self.draft_for_all(&[&self.additions[..], &rule[..]].concat())?;
        let note = format!(
            "{} resources need the same for `{}`; for those that were not tested, consider {}",
            shared.owners.len(),
            shared.attribute,
            edit::line(&rule)
        );
        Some((first_owner, note))
    }

    /// The untested resources that have the attribute as an argument of this type, without any of the settings.
    fn untested_with(&self, shared: &SharedSettings, kind: &Kind) -> BTreeSet<String> {
        let mut untested = BTreeSet::new();
        for (type_name, resource) in &self.analysis.model.resources {
            let Some(attribute) = resource.attributes.find(&shared.attribute) else {
                continue;
            };
            let is_decided = attribute
                .mapped_keys()
                .any(|key| shared.settings.contains_key(key));
            let fits = attribute.kind == *kind && is_argument(attribute) && !is_decided;
            let name = self.analysis.short(type_name).to_owned();
            if fits && !self.measured.contains(&name) && !self.is_assumed(type_name) {
                untested.insert(name);
            }
        }
        untested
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

/// The `clear` beside a `default`, or the reverse. They apply together only if one entry or rule has both.
fn partner<'a>(additions: &'a [Addition], addition: &Addition) -> Option<&'a Json> {
    let wanted = match attribute_key(addition)? {
        [resource, attribute, "default"] => [resource, attribute, "clear"],
        [resource, attribute, "clear"] => [resource, attribute, "default"],
        _ => return None,
    };
    let mut others = additions.iter();
    let found = others.find(|other| attribute_key(other) == Some(wanted))?;
    Some(&found.value)
}

/// `van` for an addition below `resources.van`.
fn resource_name(addition: &Addition) -> String {
    addition.keys[1].clone()
}

/// Whether both give the same value to the same keys below their resources.
fn is_same_setting(addition: &Addition, other: &Addition) -> bool {
    addition.keys.get(2..) == other.keys.get(2..) && addition.value == other.value
}
