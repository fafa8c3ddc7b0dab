//! After a live test, replaces equal mapping entries of several resources by one under `defaults` or `rules`.

use super::Fixer;
use crate::draft::Addition;
use serde_json::json;

/// Fewer equal entries are no pattern.
const FEWEST: usize = 3;
const DEFAULTS: [&str; 2] = ["unwrap", "gone"];
const SETTINGS: [&str; 8] = [
    "clear", "default", "equal", "order", "read", "replace", "type", "volatile",
];

impl Fixer<'_> {
    /// Merges equal additions and saves the result, unless that would add or remove a resource.
    pub fn generalise(&mut self) {
        let mut additions = self.additions.clone();
        for addition in self
            .additions
            .iter()
            .filter(|one| one.keys[0] == "resources")
        {
            additions = generalised(&additions, addition, &self.measured).unwrap_or(additions);
        }
        if additions != self.additions
            && self.can_write(&additions)
            && let Some(analysis) = self.draft("", &additions, None)
            && analysis
                .model
                .resources
                .keys()
                .eq(self.analysis.model.resources.keys())
        {
            (self.additions, self.analysis) = (additions, analysis.into());
            self.save();
        }
    }
}

/// Merges the additions that equal `pattern`. A default applies to all resources, so each `measured` one must need it.
fn generalised(all: &[Addition], pattern: &Addition, measured: &[String]) -> Option<Vec<Addition>> {
    let is_equal = |one: &&Addition| {
        one.keys[0] == "resources"
            && one.keys[2..] == pattern.keys[2..]
            && one.value == pattern.value
    };
    let owners: Vec<_> = all
        .iter()
        .filter(is_equal)
        .map(|one| one.keys[1].as_str())
        .collect();
    if owners.len() < FEWEST {
        return None;
    }
    let evidence = format!(
        "{} resources; in `{}`, {}",
        owners.len(),
        pattern.keys[1],
        pattern.evidence
    );
    let mut rest: Vec<_> = all.iter().filter(|one| !is_equal(one)).cloned().collect();
    let default = |key: &str, value, evidence| Addition {
        keys: vec!["defaults".to_owned(), key.to_owned()],
        value,
        evidence,
    };
    match &pattern.keys[2..] {
        [key]
            if DEFAULTS.contains(&key.as_str())
                && measured.iter().all(|one| owners.contains(&one.as_str())) =>
        {
            let count = rest.len();
            rest.retain(|one| {
                key != "unwrap"
                    || one.keys.get(2..) != Some(&["undocumented".to_owned()])
                    || !owners.contains(&one.keys[1].as_str())
            });
            let is_undocumented = rest.len() < count;
            rest.push(default(key, pattern.value.clone(), evidence.clone()));
            rest.extend(is_undocumented.then(|| default("undocumented", true.into(), evidence)));
        }
        [section, attribute, key]
            if section == "attributes" && SETTINGS.contains(&key.as_str()) =>
        {
            let rule = json!({"match": format!("{{{}}}:{attribute}", owners.join(",")), key: pattern.value});
            rest.push(Addition {
                keys: vec!["rules".to_owned(), "-".to_owned()],
                value: rule,
                evidence,
            });
        }
        _ => return None,
    }
    Some(rest)
}
