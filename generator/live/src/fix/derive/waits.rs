//! Derives the mapping's `wait` and `consistency` from what the live test saw after writes: tasks, changing statuses,
//! slow deletes and lagging reads.

use super::{Facts, Fix, Need, overlay};
use crate::body::{self, Member, members};
use crate::table::Task;
use crate::table::status::{readiness, status, word};
use gen_model::model::{LifeStep, Sign, Validator};
use gen_search::tree;
use serde_json::{Value as Json, json};
use tfsdk_conventions::status::{FAILURES, is_failed};

/// The provider waits longer than this for a new object by itself, in seconds.
const USUAL_LAG: u64 = 10;

/// Proposes one `wait` entry for all that the model does not wait for: a task, a changing status and a slow delete.
pub fn waits(facts: &Facts) -> Vec<Need> {
    let known = &facts.resource.waiting.waits;
    let has = |fits: fn(&Sign) -> bool| known.iter().any(|one| fits(&one.sign));
    let task = facts
        .table
        .task
        .as_ref()
        .filter(|_| !has(|sign| !matches!(sign, Sign::Attribute(_) | Sign::Gone)));
    let task = task.map(|task| {
        Fix::new(
            &["wait"],
            json!({"operation": operation(facts, task)}),
            "writes return 202 and a task",
        )
    });
    let status = settling(facts).filter(|_| !has(|sign| matches!(sign, Sign::Attribute(_))));
    let awaits_delete = known
        .iter()
        .any(|one| one.after.contains(&LifeStep::Delete));
    let deletion = facts
        .table
        .deletion
        .as_ref()
        .filter(|one| one.was_slow && one.after.status >= 400 && !awaits_delete);
    let evidence = "the object can still be read for a while after its delete";
    let deletion = deletion.map(|_| Fix::new(&["wait"], json!({"after": ["delete"]}), evidence));
    let mut all = task.into_iter().chain(status).chain(deletion);
    let Some(mut fix) = all.next() else {
        return Vec::new();
    };
    for mut other in all {
        let (_, wait) = other.entries.remove(0);
        let first = &mut fix.entries[0].1;
        let mut list = first
            .as_array()
            .cloned()
            .unwrap_or_else(|| vec![first.clone()]);
        list.push(wait);
        *first = list.into();
        fix.entries.extend(other.entries);
        fix.evidence += &format!("; {}", other.evidence);
    }
    vec![fix.into()]
}

/// Proposes a longer `read_retry` if a new object could not be read for a long time.
pub fn lag(facts: &Facts) -> Vec<Need> {
    let created = facts
        .table
        .created
        .iter()
        .filter(|one| !one.read.is_null() && one.lag > USUAL_LAG);
    let late = created.filter(|_| facts.resource.waiting.consistency.is_none());
    late.map(|_| {
        Fix::new(
            &["consistency", "read_retry"],
            "2m",
            "a new object is not found for many seconds",
        )
        .into()
    })
    .collect()
}

/// Builds the mapping's `wait.operation` from the response of the finished task.
fn operation(facts: &Facts, task: &Task) -> Json {
    let (object, mut operation) = (task.object(&task.last), json!({"url": task.url}));
    let place = |member: &Member| [&object.keys[..], &member.keys].concat().join(".");
    if let Some(status) = status(object.value) {
        operation["field"] = place(&status).into();
        operation["done"] = json!([status.value]);
        operation["fail"] = in_case_of(status.value, FAILURES).into();
    }
    let mut texts = members(object.value)
        .into_iter()
        .filter(|one| one.value.is_string());
    if let Some(message) = texts.find(|one| one.key().starts_with("err")) {
        operation["message"] = place(&message).into();
    }
    if let Some(result) = result(facts, task) {
        operation["result"] = result.into();
    }
    operation
}

/// The task's property with the new object, if nothing else has its id.
fn result(facts: &Facts, task: &Task) -> Option<String> {
    let created = facts.table.created.as_ref()?;
    let has_id = |one: &Member| body::text(one.value) == created.id && created.id.is_some();
    let is_known = [&created.response.body, &created.config]
        .into_iter()
        .flat_map(members)
        .any(|one| has_id(&one) && *one.value != task.id);
    let name = facts
        .test_plan
        .wire_keys(facts.resource.import.last()?)
        .pop()?;
    let mut all = members(&task.last).into_iter().filter(|_| !is_known);
    let id = all
        .find(|one| has_id(one) && one.keys.len() > 1 && one.keys.last() == Some(&name.as_str()))?;
    Some(id.keys[..id.keys.len() - 1].join("."))
}

/// Proposes a wait for the object's status, if that changed from busy to ready after a write.
fn settling(facts: &Facts) -> Option<Fix> {
    let [busy, settled] = facts.table.settling.as_ref()?;
    let (first, last) = (
        status(busy)?,
        readiness(settled).filter(|one| !is_failed(&word(one)))?,
    );
    let keys = facts.without_envelope(&tree::steps(&last.keys))?;
    let names: Vec<_> = keys
        .iter()
        .filter_map(|key| gen_model::naming::attribute(key).ok())
        .collect();
    let field = names.join(".");
    let validators = facts
        .attribute(&field)
        .into_iter()
        .flat_map(|one| &one.validators);
    let documented = validators.filter_map(|check| match check {
        Validator::OneOf(values) => Some(values),
        _ => None,
    });
    let mut fail: Vec<_> = documented
        .flatten()
        .filter(|one| is_failed(one))
        .cloned()
        .collect();
    if fail.is_empty() {
        fail = in_case_of(last.value, &["failed", "error"]);
    }
    let evidence = format!(
        "`{}` went from {} to {} after a write",
        keys.join("."),
        first.value,
        last.value
    );
    let fix = Fix::new(
        &["wait"],
        json!({"field": field, "done": [last.value], "fail": fail}),
        &evidence,
    );
    Some(overlay::with_property(
        facts,
        fix,
        facts.resource.operations.read.as_ref()?,
        settled,
        &last.keys,
    ))
}

fn in_case_of(done: &Json, words: &[&str]) -> Vec<String> {
    let done = done.as_str().unwrap_or_default();
    let spell = |word: &&str| match done.starts_with(char::is_uppercase) {
        true if done == done.to_uppercase() => word.to_uppercase(),
        true => word[..1].to_uppercase() + &word[1..],
        false => (*word).to_owned(),
    };
    words.iter().map(spell).collect()
}
