//! Replaces equal entries of several resources by one default or rule.

use super::{Addition, Fixer};
use serde_json::json;

/// Fewer equal entries are no pattern.
const FEWEST: usize = 3;
const DEFAULTS: [&str; 2] = ["unwrap", "gone"];
const SETTINGS: [&str; 8] = [
    "clear", "default", "equal", "order", "read", "replace", "type", "volatile",
];

impl Fixer<'_> {
    pub async fn generalise(&mut self) {
        let mut seen = Vec::new();
        for addition in self.additions.clone() {
            let pattern = (addition.keys[2..].to_vec(), addition.value.clone());
            if !seen.contains(&pattern)
                && let Some(additions) = generalised(&self.additions, &addition)
            {
                self.adopt_unless_worse(additions).await;
            }
            seen.push(pattern);
        }
    }

    /// A default also reaches resources that did not need it, so all that it changes are tested again.
    async fn adopt_unless_worse(&mut self, additions: Vec<Addition>) {
        let Some(analysis) = self.analyse(&additions) else {
            return;
        };
        let (old, new) = (&self.analysis.model.resources, &analysis.model.resources);
        if !old.keys().eq(new.keys()) {
            return;
        }
        let mut outcomes = self.outcomes.clone();
        for (type_name, result) in outcomes
            .iter_mut()
            .filter(|(name, _)| old.get(*name) != new.get(*name))
        {
            let Ok(before) = result else { continue };
            match self.context.test(&analysis, type_name, None).await {
                Ok(after)
                    if !after.is_worse_than(before) && self.context.server.stopped().is_none() =>
                {
                    *before = after
                }
                _ => return,
            }
        }
        (self.additions, self.analysis, self.outcomes) = (additions, analysis, outcomes);
    }
}

fn generalised(all: &[Addition], model: &Addition) -> Option<Vec<Addition>> {
    let is_equal = |one: &&Addition| {
        one.keys[0] == "resources" && one.keys[2..] == model.keys[2..] && one.value == model.value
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
        model.keys[1],
        model.evidence
    );
    let mut rest: Vec<_> = all.iter().filter(|one| !is_equal(one)).cloned().collect();
    let default = |key: &str, value, evidence| Addition {
        keys: vec!["defaults".to_owned(), key.to_owned()],
        value,
        evidence,
    };
    match &model.keys[2..] {
        [key] if DEFAULTS.contains(&key.as_str()) => {
            let count = rest.len();
            rest.retain(|one| {
                key != "unwrap"
                    || one.keys.get(2..) != Some(&["undocumented".to_owned()])
                    || !owners.contains(&one.keys[1].as_str())
            });
            let is_undocumented = rest.len() < count;
            rest.push(default(key, model.value.clone(), evidence.clone()));
            rest.extend(is_undocumented.then(|| default("undocumented", true.into(), evidence)));
        }
        [section, attribute, key]
            if section == "attributes" && SETTINGS.contains(&key.as_str()) =>
        {
            let rule =
                json!({"match": format!("{{{}}}:{attribute}", owners.join(",")), key: model.value});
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
