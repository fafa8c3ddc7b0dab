//! Proposes `wait` and `consistency` if the server was still at work after a write.
//!
//! | Observation | Fix |
//! | --- | --- |
//! | A write returns 202 and a task | `wait: {operation: {url: …}}` |
//! | `status` goes from `pending` to `ready` | `wait: {field: status, done: [ready], fail: […]}` |
//! | A deleted object can be read for a while | `wait: {after: [delete]}` |
//! | A new object is not found for a long time | `consistency: {read_retry: 2m}` |

use crate::body::{self, Member, members};
use crate::fix::derive::overlay;
use crate::fix::derive::{Facts, Fix, Need};
use crate::table::Task;
use crate::table::status::{readiness, status, word};
use gen_model::model::{LifeStep, Sign, Validator};
use gen_search::tree;
use serde_json::{Value as Json, json};
use tfsdk_conventions::status::{FAILURES, is_failed};

/// A lag of up to this many seconds needs no line, because the provider retries the read for longer by itself.
const USUAL_LAG: u64 = 10;

/// Proposes the waits that the model lacks. They share one mapping key, so several become one fix with a list.
pub fn needs(facts: &Facts) -> Vec<Need> {
    let mut fixes = Vec::from_iter(
        [for_task(facts), for_status(facts), for_delete(facts)]
            .into_iter()
            .flatten(),
    );
    if fixes.len() < 2 {
        return fixes.into_iter().map(Need::from).collect();
    }
    let evidence = Vec::from_iter(fixes.iter().map(|fix| fix.evidence.as_str())).join("; ");
    // Each fix has its `wait` first, and then its overlay actions.
    let waits = Json::from_iter(fixes.iter_mut().map(|fix| {
        let (_, wait) = fix.entries.remove(0);
        wait
    }));
    let mut merged = Fix::new(&["wait"], waits, &evidence);
    merged
        .entries
        .extend(fixes.into_iter().flat_map(|fix| fix.entries));
    vec![merged.into()]
}

/// Proposes a longer `read_retry` if a new object could not be read for a long time.
pub fn lag(facts: &Facts) -> Vec<Need> {
    let created = facts.table.created.as_ref();
    // `read` is null if no read has ever found the object.
    let was_late =
        created.is_some_and(|created| !created.read.is_null() && created.lag > USUAL_LAG);
    if !was_late || facts.resource.waiting.consistency.is_some() {
        return Vec::new();
    }
    let evidence = "a new object is not found for many seconds";
    vec![Fix::new(&["consistency", "read_retry"], "2m", evidence).into()]
}

fn for_task(facts: &Facts) -> Option<Fix> {
    let task = facts.table.task.as_ref()?;
    let mut modelled = facts.resource.waiting.waits.iter();
    // Any wait that watches neither an attribute nor the object's absence is one for a task.
    let awaits_task = modelled.any(|wait| !matches!(wait.sign, Sign::Attribute(_) | Sign::Gone));
    if awaits_task {
        return None;
    }
    let wait = json!({"operation": operation(facts, task)});
    Some(Fix::new(&["wait"], wait, "writes return 202 and a task"))
}

fn for_delete(facts: &Facts) -> Option<Fix> {
    let deletion = facts.table.deletion.as_ref()?;
    let vanished_late = deletion.was_slow && deletion.after.status >= 400;
    let mut modelled = facts.resource.waiting.waits.iter();
    if !vanished_late || modelled.any(|wait| wait.after.contains(&LifeStep::Delete)) {
        return None;
    }
    let evidence = "the object can still be read for a while after its delete";
    Some(Fix::new(&["wait"], json!({"after": ["delete"]}), evidence))
}

fn for_status(facts: &Facts) -> Option<Fix> {
    let [busy_read, settled_read] = facts.table.settling.as_ref()?;
    // `readiness` is like `status`, but `None` for a status that ends a job, such as `succeeded`. That needs no wait,
    // because the object is usable before its job ends.
    let (busy, ready) = (status(busy_read)?, readiness(settled_read)?);
    let mut modelled = facts.resource.waiting.waits.iter();
    let has_ended_in_failure = is_failed(&word(&ready));
    let awaits_status = modelled.any(|wait| matches!(wait.sign, Sign::Attribute(_)));
    if has_ended_in_failure || awaits_status {
        return None;
    }
    let keys = facts.without_envelope(&tree::steps(&ready.keys))?;
    let names = keys
        .iter()
        .filter_map(|key| gen_model::naming::attribute(key).ok());
    let field = Vec::from_iter(names).join(".");
    let mut fail = documented_failures(facts, &field);
    if fail.is_empty() {
        fail = with_letter_case_of(ready.value, &["failed", "error"]);
    }
    let evidence = format!(
        "`{}` went from {} to {} after a write",
        keys.join("."),
        busy.value,
        ready.value
    );
    let wait = json!({"field": field, "done": [ready.value], "fail": fail});
    let fix = Fix::new(&["wait"], wait, &evidence);
    let read = facts.resource.operations.read.as_ref()?;
    // If the document lacks the status property, the fix also gets an overlay action that adds it.
    Some(overlay::with_property(
        facts,
        fix,
        read,
        settled_read,
        &ready.keys,
    ))
}

/// The values of the status's enumeration that mean failure.
fn documented_failures(facts: &Facts, field: &str) -> Vec<String> {
    let mut failures = Vec::new();
    for validator in facts
        .attribute(field)
        .iter()
        .flat_map(|status| &status.validators)
    {
        if let Validator::OneOf(values) = validator {
            failures.extend(values.iter().filter(|value| is_failed(value)).cloned());
        }
    }
    failures
}

/// Builds the mapping's `wait.operation` from the response of the finished task.
fn operation(facts: &Facts, task: &Task) -> Json {
    // The response may have the task inside an envelope, where the mapping's paths then begin.
    let object = task.object(&task.last);
    let mut operation = json!({"url": task.url});
    let place = |member: &Member| [&object.keys[..], &member.keys].concat().join(".");
    if let Some(status) = status(object.value) {
        operation["field"] = place(&status).into();
        operation["done"] = json!([status.value]);
        operation["fail"] = with_letter_case_of(status.value, FAILURES).into();
    }
    let mut texts = members(object.value)
        .into_iter()
        .filter(|member| member.value.is_string());
    if let Some(message) = texts.find(|member| member.key().starts_with("err")) {
        operation["message"] = place(&message).into();
    }
    if let Some(result) = result(facts, task) {
        operation["result"] = result.into();
    }
    operation
}

/// The task's property with the new object, such as `target` in `{"target": {"id": 7}}`, if nothing else has its id.
fn result(facts: &Facts, task: &Task) -> Option<String> {
    let created = facts.table.created.as_ref()?;
    let id = created.id.as_ref()?;
    let has_id = |member: &Member| body::text(member.value).as_ref() == Some(id);
    let known = [members(&created.response.body), members(&created.config)].concat();
    // No `result` is needed if the create's response or request has the id. The task's own id may equal it by chance.
    if known
        .iter()
        .any(|member| has_id(member) && *member.value != task.id)
    {
        return None;
    }
    let id_key = facts.test_plan.wire_keys(facts.resource.key()?).pop()?;
    members(&task.last).iter().find_map(|member| {
        let (key, outer) = member.keys.split_last()?;
        // An `id` at the top level is the task's.
        (has_id(member) && *key == id_key && !outer.is_empty()).then(|| outer.join("."))
    })
}

/// Spells `words` in the letter case of `done`: `FAILED` beside `READY`, and `Failed` beside `Ready`.
fn with_letter_case_of(done: &Json, words: &[&str]) -> Vec<String> {
    let done = done.as_str().unwrap_or_default();
    let spell = |word: &&str| match done.starts_with(char::is_uppercase) {
        true if done == done.to_uppercase() => word.to_uppercase(),
        true => word[..1].to_uppercase() + &word[1..],
        false => (*word).to_owned(),
    };
    words.iter().map(spell).collect()
}
