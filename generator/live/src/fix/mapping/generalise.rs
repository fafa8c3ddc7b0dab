//! After a live test, replaces equal mapping entries of several resources by one under `defaults` or `rules`.
//!
//! | Added to `rack`, `site` and `van` | Written instead |
//! | --- | --- |
//! | `unwrap: data`, and no other resource was tested | `defaults: {unwrap: data}` |
//! | `attributes: {status: {from: status.value}}` | `rules: [{match: "{rack,site,van}:status", from: status.value}]` |

use super::Fixer;
use super::rules::SharedSettings;
use crate::draft::Addition;
use gen_model::model::Provider;
use serde_json::{Value as Json, json};

/// Fewer equal entries are no pattern.
const FEWEST: usize = 3;

/// The keys of a resource that may move to `defaults`.
const DEFAULTS: [&str; 2] = ["unwrap", "gone"];

impl Fixer<'_> {
    /// Merges equal additions, saves the result, and suggests rules for the resources that were not tested.
    pub fn generalise(&mut self) {
        self.merge_into_defaults();
        let mut shared = SharedSettings::among(&self.additions);
        self.suggested_rules = shared
            .iter()
            .filter_map(|settings| self.rule_for_untested(settings))
            .collect();
        shared.retain(|settings| settings.owners.len() >= FEWEST);
        self.merge_into_rules(&shared);
    }

    fn merge_into_defaults(&mut self) {
        let mut additions = self.additions.clone();
        for pattern in &self.additions {
            additions = with_default(&additions, pattern, &self.measured).unwrap_or(additions);
        }
        self.rewrite(additions, has_same_resources);
    }

    /// A rule skips the attributes that it does not fit, so it is written only if it gives the provider that was tested.
    /// Building a model is slow, so all rules are tried at once, and then in halves.
    fn merge_into_rules(&mut self, shared: &[SharedSettings]) {
        let mut additions = self.additions.clone();
        for settings in shared {
            additions.retain(|addition| !settings.includes(addition));
            additions.push(settings.rule(&settings.owners));
        }
        let is_merged = self.rewrite(additions, |old, new| decisions(old) == decisions(new));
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

/// The resources and data sources, without the record of which line has decided what.
fn decisions(model: &Provider) -> Json {
    fn drop_reasons(value: &mut Json) {
        match value {
            Json::Object(members) => {
                members.retain(|name, member| name != "reasons" || !member.is_array());
                members.values_mut().for_each(drop_reasons);
            }
            Json::Array(elements) => elements.iter_mut().for_each(drop_reasons),
            _ => {}
        }
    }
    let resources = model
        .resources
        .iter()
        .map(|(name, resource)| json!([name, *resource.attributes, resource.operations]));
    let sources = model
        .data_sources
        .iter()
        .map(|(name, source)| json!([name, *source.attributes]));
    let mut decisions = Json::from_iter(resources.chain(sources));
    drop_reasons(&mut decisions);
    decisions
}

/// Returns `additions` with one default in place of those that equal `pattern`. A default applies to all resources, so
/// each one that was tested (`measured`) must need it.
fn with_default(
    additions: &[Addition],
    pattern: &Addition,
    measured: &[String],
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
    if equal.len() < FEWEST || !measured.iter().all(|name| is_owner(name)) {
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
