//! Runs the rows of `rules.yaml`, each of which must show its rules.

use super::Case;
use gen_lower::evolve::Lock;
use gen_lower::report::{Analysis, explain};
use gen_lower::{Inputs, analyse};
use gen_model::diagnostic::Sink;
use gen_model::source::Sources;
use json_patch::merge;
use serde::Deserialize;
use serde_json::{Value, json};
use std::collections::BTreeMap;
use std::path::Path;

#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Table {
    document: Value,
    rows: BTreeMap<String, Row>,
    /// What each rule decides that has no case.
    pub without_case: BTreeMap<String, String>,
}

#[derive(Default, Deserialize)]
#[serde(default, deny_unknown_fields)]
struct Row {
    shows: Vec<String>,
    /// Merge patches of the properties of `Kiln`, of the paths, and of the whole document.
    properties: Option<Value>,
    paths: Option<Value>,
    patch: Option<Value>,
    /// Adds eight resources, from which on an API counts as large.
    large: bool,
    mapping: Option<Value>,
    /// A further patch, with which the lock was written.
    locked: Option<Value>,
    /// The subjects of `gen explain`, for the rules that only it prints.
    explain: Vec<String>,
}

fn apply(target: &mut Value, patch: Option<&Value>) {
    if let Some(patch) = patch {
        merge(target, patch);
    }
}

/// Each reason and doubt at any depth of a serialised model or explanation.
fn collect(tree: &Value, found: &mut BTreeMap<String, String>) {
    if let (Some(rule), Some(because)) = (tree["rule"].as_str(), tree["because"].as_str()) {
        found.entry(rule.to_owned()).or_insert(because.to_owned());
    }
    match tree {
        Value::Array(all) => all.iter().for_each(|one| collect(one, found)),
        Value::Object(all) => all.values().for_each(|one| collect(one, found)),
        _ => {}
    }
}

impl Row {
    fn document(&self, base: &Value) -> Value {
        let mut document = base.clone();
        let properties = &mut document["components"]["schemas"]["Kiln"]["properties"];
        apply(properties, self.properties.as_ref());
        for letter in ('a'..='h').filter(|_| self.large) {
            for end in ["", "/{id}"] {
                let item = base["paths"][format!("/kilns{end}")].clone();
                document["paths"][format!("/{letter}_racks{end}")] = item;
            }
        }
        apply(&mut document["paths"], self.paths.as_ref());
        apply(&mut document, self.patch.as_ref());
        document
    }

    fn analyse(&self, document: &Value, lock: Lock) -> Result<Analysis, String> {
        let mapping = self.mapping.clone().unwrap_or_else(|| json!({}));
        let (sources, mut sink) = (Sources::default(), Sink::default());
        let add = |name, tree: &Value| sources.add(Path::new(name), tree.to_string()).unwrap();
        let inputs = Inputs {
            document: add("openapi.json", document),
            mapping: Some(add("mapping.json", &mapping)),
            lock,
            ..Inputs::default()
        };
        let (_, analysis) = analyse(sources, &inputs, &mut sink);
        analysis.map_err(|_| format!("{:?}", sink.diagnostics()))
    }

    /// The reason of each rule that applies.
    fn reasons(&self, base: &Value) -> Result<BTreeMap<String, String>, String> {
        let (document, mut lock) = (self.document(base), Lock::default());
        if let Some(patch) = &self.locked {
            let mut earlier = document.clone();
            merge(&mut earlier, patch);
            lock = Lock::of(self.analyse(&earlier, Lock::default())?.model);
        }
        let analysis = self.analyse(&document, lock)?;
        let mut found = BTreeMap::new();
        collect(&json!(analysis.model), &mut found);
        for subject in &self.explain {
            let explanation = explain(&analysis, subject).map_err(|unknown| unknown.message)?;
            collect(&json!(explanation), &mut found);
        }
        Ok(found)
    }
}

impl Table {
    pub fn read() -> Self {
        let text = std::fs::read_to_string(Path::new(super::CRATE).join("tests/it/rules.yaml"));
        serde_yaml::from_str(&text.expect("rules.yaml")).unwrap()
    }

    pub fn cases(&self) -> BTreeMap<String, Case> {
        let (mut cases, mut faults) = (BTreeMap::new(), Vec::new());
        for (name, row) in &self.rows {
            let reasons = row.reasons(&self.document);
            let reasons = reasons.unwrap_or_else(|error| panic!("rules.yaml, {name}: {error}"));
            for id in &row.shows {
                let Some(reason) = reasons.get(id).cloned() else {
                    faults.push(format!(
                        "rules.yaml, {name}: `{id}` is not among {:?}",
                        reasons.keys()
                    ));
                    continue;
                };
                let link = format!("`{name}` in [rules.yaml](tests/it/rules.yaml)");
                cases.insert(id.clone(), Case { reason, link });
            }
        }
        assert!(faults.is_empty(), "{}", faults.join("\n"));
        cases
    }
}
