//! Summarises a resource's plan as its action and the known values that change, for a plan of the simulated core (the
//! harness) or of the real Terraform.

use crate::value::{Value, to_json};
use crate::{Action, Plan};
use serde_json::Value as Json;
use std::collections::BTreeSet;

const UNKNOWN: &str = "(known after apply)";

/// A path without list indexes, and its values before and after.
pub type Change = (String, Json, Json);

/// A plan for one resource, of the harness or of the real Terraform.
#[derive(Clone, Debug)]
#[non_exhaustive]
pub struct Summary {
    /// The planned action.
    pub action: Action,
    /// The changes of an update or a replacement.
    pub changes: Vec<Change>,
}

impl Summary {
    fn new(action: Action, before: &Json, after: &Json) -> Self {
        let mut changes = Vec::new();
        if matches!(action, Action::Update | Action::Replace) {
            compare("", before, after, &mut changes);
        }
        Self { action, changes }
    }

    /// Summarises a plan of the harness.
    pub fn of(plan: &Plan) -> Self {
        Self::new(plan.action, &json(&plan.prior), &json(&plan.planned))
    }

    /// Summarises the first resource in the output of `terraform show -json PLAN`.
    pub fn of_shown(plan: &Json) -> Self {
        let change = &plan["resource_changes"][0]["change"];
        let action = match (change["actions"][0].as_str(), change["actions"].get(1)) {
            (_, Some(_)) => Action::Replace,
            (Some("create"), _) => Action::Create,
            (Some("update"), _) => Action::Update,
            (Some("delete"), _) => Action::Delete,
            _ => Action::NoOp,
        };
        let mut after = change["after"].clone();
        mark_unknown(&mut after, &change["after_unknown"]);
        Self::new(action, &change["before"], &after)
    }
}

/// A value as JSON, with a placeholder for each unknown part.
pub fn json(value: &Value) -> Json {
    let known = value.map_unknowns(&|_| Value::text(UNKNOWN));
    serde_json::from_str(&to_json(&known)).unwrap_or_default()
}

fn compare(path: &str, before: &Json, after: &Json, changes: &mut Vec<Change>) {
    match (before, after) {
        _ if before == after || after == UNKNOWN => {}
        (Json::Object(_) | Json::Null, Json::Object(new)) if !new.is_empty() => {
            let old = before.as_object().into_iter().flat_map(|old| old.keys());
            for name in old.chain(new.keys()).collect::<BTreeSet<_>>() {
                let path = format!("{path}.{name}");
                let path = path.trim_start_matches('.');
                compare(path, &before[name], &after[name], changes);
            }
        }
        (Json::Array(old), Json::Array(new))
            if old.len() == new.len() && old.iter().all(Json::is_object) =>
        {
            for (old, new) in old.iter().zip(new) {
                compare(path, old, new, changes);
            }
        }
        _ => changes.push((path.to_owned(), before.clone(), after.clone())),
    }
}

fn mark_unknown(value: &mut Json, unknown: &Json) {
    match (value, unknown) {
        (value, Json::Bool(true)) => *value = UNKNOWN.into(),
        (Json::Object(members), Json::Object(unknown)) => {
            for (name, unknown) in unknown {
                mark_unknown(members.entry(name).or_insert(Json::Null), unknown);
            }
        }
        (Json::Array(elements), Json::Array(unknown)) => {
            for (element, unknown) in elements.iter_mut().zip(unknown) {
                mark_unknown(element, unknown);
            }
        }
        _ => {}
    }
}
