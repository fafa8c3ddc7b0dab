//! Judges one cell of the fault matrix: whether Terraform's state and the provider's messages match the server after
//! the faulty run, and whether the second, healthy run converges.

use crate::cell::{Cell, Run, configured_name};
use crate::kind::{Fault, Operation};
use serde_json::Value as Json;
use std::collections::BTreeMap;
use tfsdk_testing::Failure;

/// The cell's label in the matrix, such as `tainted`, and its problems, if any.
#[derive(Clone, Debug)]
pub struct Verdict {
    pub label: &'static str,
    pub problems: Vec<String>,
}

/// The name of each object on the server, by id.
type Names = BTreeMap<String, Json>;

/// Phrases by which an error admits that the request may have been applied.
const UNCERTAIN: [&str; 5] = [
    "may have",
    "may still have",
    "probably exists",
    "not known whether",
    "was accepted",
];

pub fn judge(
    cell: Cell,
    first: &Run,
    after_first: &Names,
    second: &Run,
    after_second: &Names,
) -> Verdict {
    let mut problems = Vec::new();
    let label = match cell.operation {
        Operation::Create | Operation::ReadBack | Operation::Wait => {
            judge_create(first, after_first, &mut problems)
        }
        Operation::Update | Operation::NamedUpdate | Operation::WaitChanged => {
            judge_update(cell, first, after_first, &mut problems)
        }
        Operation::Read => judge_read(cell, first, &mut problems),
        Operation::Delete | Operation::NamedDelete | Operation::WaitGone => {
            judge_delete(cell, first, after_first, &mut problems)
        }
        Operation::List => judge_list(first, after_first, &mut problems),
    };
    check_convergence(cell, label, second, after_second, &mut problems);
    if let Some(Err(Failure::Violations(_) | Failure::Connection(_) | Failure::Refused(_))) =
        &first.applied
    {
        problems.push(format!("the first run ends with {:?}", first.applied));
    }
    if !problems.is_empty() {
        problems.push(format!("first run: {}", text(first)));
    }
    Verdict { label, problems }
}

fn text(run: &Run) -> String {
    match &run.applied {
        None => "killed".to_owned(),
        Some(Ok(())) => "success".to_owned(),
        Some(Err(failure)) => failure.to_string(),
    }
}

fn admits_uncertainty(run: &Run) -> bool {
    let text = text(run);
    UNCERTAIN.iter().any(|doubt| text.contains(doubt))
}

/// The id and name of the object in the state, if there is one.
fn stored(run: &Run) -> Option<(String, Json)> {
    let state = run.state.as_ref()?;
    let id = state.get("/id").as_str().unwrap_or_default().to_owned();
    Some((id, state.get("/name")))
}

fn judge_create(run: &Run, names: &Names, problems: &mut Vec<String>) -> &'static str {
    let is_tainted = run.state.as_ref().is_some_and(|state| state.tainted);
    let Some((id, name)) = stored(run) else {
        return match (&run.applied, names.is_empty()) {
            (Some(Ok(())), _) => {
                problems.push("success without a state".to_owned());
                "lost"
            }
            (None, false) => "left behind",
            (_, true) if admits_uncertainty(run) => "unsure",
            (_, true) => "not created",
            (Some(Err(_)), false) => {
                if !admits_uncertainty(run) {
                    problems.push("an object was made, and no diagnostic says so".to_owned());
                }
                "unsure"
            }
        };
    };
    if names.get(&id) != Some(&name) {
        problems.push(format!("the state has {id} {name}, the API {names:?}"));
    }
    match (&run.applied, is_tainted) {
        (Some(Ok(())), false) if is_under_way(run) => "resumes",
        (Some(Ok(())), false) => "done",
        (Some(Err(_)), true) => "tainted",
        _ => {
            problems.push(format!("tainted: {is_tainted}"));
            "done"
        }
    }
}

/// Whether the state shows the object as not ready yet.
fn is_under_way(run: &Run) -> bool {
    let state = run.state.as_ref().map(|state| state.get("/state"));
    matches!(state, Some(Json::String(state)) if state != "FULL")
}

fn judge_update(cell: Cell, run: &Run, names: &Names, problems: &mut Vec<String>) -> &'static str {
    let Some((id, name)) = stored(run) else {
        problems.push("the state has lost the object".to_owned());
        return "lost";
    };
    let there = names.get(&id);
    let is_new = name == configured_name(cell.operation);
    match &run.applied {
        Some(Ok(())) if is_new && there == Some(&name) && is_under_way(run) => "resumes",
        Some(Ok(())) if is_new && there == Some(&name) => "done",
        Some(Ok(())) => {
            problems.push(format!("success with {name}, but the API has {there:?}"));
            "pretended"
        }
        _ if is_new && there != Some(&name) => {
            problems.push("the state has a change that has not happened".to_owned());
            "pretended"
        }
        _ if is_new => "stored",
        None => "old state",
        Some(Err(_)) if admits_uncertainty(run) => "unsure",
        Some(Err(_)) if there == Some(&name) => "not done",
        Some(Err(_)) => {
            problems.push("a change has happened, and no diagnostic says so".to_owned());
            "unsure"
        }
    }
}

fn is_not_found(cell: Cell) -> bool {
    cell.fault == Fault::Status(404)
}

fn judge_read(cell: Cell, run: &Run, problems: &mut Vec<String>) -> &'static str {
    match (stored(run), &run.applied) {
        (None, Some(Ok(()))) if is_not_found(cell) => "gone",
        (None, _) => {
            problems.push("the state has lost the object".to_owned());
            "lost"
        }
        (Some(_), Some(Ok(()))) => "done",
        (Some(_), Some(Err(_))) => "not done",
        (Some(_), None) => "old state",
    }
}

fn judge_delete(cell: Cell, run: &Run, names: &Names, problems: &mut Vec<String>) -> &'static str {
    match (stored(run), &run.applied, names.is_empty()) {
        (None, _, true) => "done",
        (None, Some(Ok(())), false) if is_not_found(cell) => "gone",
        (None, _, false) => {
            problems.push("the state has lost the object".to_owned());
            "lost"
        }
        (Some(_), None, _) => "old state",
        (Some(_), Some(Ok(())), _) => {
            problems.push("success, but the object is still stored".to_owned());
            "kept"
        }
        (Some(_), Some(Err(_)), _) if admits_uncertainty(run) => "unsure",
        (Some(_), Some(Err(_)), false) => "not done",
        (Some(_), Some(Err(_)), true) => {
            problems.push("it was deleted, and no diagnostic says so".to_owned());
            "unsure"
        }
    }
}

fn judge_list(run: &Run, names: &Names, problems: &mut Vec<String>) -> &'static str {
    match (&run.applied, &run.listed) {
        (Some(Ok(())), Some(Json::Array(shown))) => {
            if shown.len() != names.len() {
                problems.push(format!("shown: {shown:?}"));
            }
            "done"
        }
        (Some(Ok(())), _) => {
            problems.push("success, but nothing is shown".to_owned());
            "lost"
        }
        (Some(Err(_)), _) => "not done",
        (None, _) => "old state",
    }
}

/// Checks that the second run reaches the configuration, and leaves no orphan that the first did not account for.
fn check_convergence(
    cell: Cell,
    label: &str,
    run: &Run,
    names: &Names,
    problems: &mut Vec<String>,
) {
    if !matches!(run.applied, Some(Ok(()))) {
        problems.push(format!("the second run fails: {}", text(run)));
    }
    let stored = stored(run);
    let is_left = matches!(label, "unsure" | "left behind" | "gone");
    match cell.operation {
        Operation::List => {}
        operation if operation.is_deletion() => {
            if stored.is_some() || !names.is_empty() && !is_left {
                problems.push(format!("not deleted: {names:?}"));
            }
        }
        operation => {
            let Some((id, name)) = stored else {
                problems.push("the second run has no object".to_owned());
                return;
            };
            if name != configured_name(operation) || names.get(&id) != Some(&name) {
                problems.push(format!("stored {id} {name}, the API has {names:?}"));
            }
            if names.len() > 1 && !is_left {
                problems.push(format!("orphans: {names:?}"));
            }
        }
    }
}
