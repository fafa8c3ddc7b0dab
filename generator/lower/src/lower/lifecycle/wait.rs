//! Decides what a resource waits for after a create, update or delete, and its timeouts. The waits are the mapping's,
//! or else those that the document clearly shows: a 202, a status enum (see `tfsdk_conventions::status`), or a
//! long-running operation (see `task_waits`).

use super::polling::Polling;
use super::status::Outcomes;
use super::{lock, lost_status, task_waits, then};
use crate::diagnostic::{Code, Diagnostic, Sink};
use crate::infer::{self, keywords};
use crate::lexicon::states;
use crate::lower::attribute::{address, collision};
use crate::lower::context::Context;
use crate::lower::overrides::value_names::with_accepted_names;
use crate::lower::reference::lookup::unmatched;
use crate::mapping::{Mapping, Placed, ResourceMapping};
use crate::model::{
    AttributeMap, Fact, Kind, LifeStep, Operations, Presence, Reason, Sign, Wait, Waiting,
};
use crate::openapi::{Operation, Schema};
use std::collections::BTreeMap;
use tfsdk_conventions::status::{self, State};

/// The resource whose waits are decided.
#[derive(Clone, Copy)]
pub struct Facts<'a> {
    pub context: Context<'a>,
    pub name: &'a str,
    pub has_soft_delete: bool,
    pub create: &'a Operation,
    pub update: Option<&'a Operation>,
    pub delete: Option<&'a Operation>,
    /// Further operations whose tasks are awaited like the update's.
    pub follow_ups: &'a [&'a Operation],
    /// The schema of the read response.
    pub read_schema: &'a Schema,
    pub attributes: &'a AttributeMap,
    pub operations: &'a Operations,
}

/// The default timeout in seconds, as in hand-written providers.
const DEFAULT_TIMEOUT: u64 = 20 * 60;

/// The resource's waits, timeouts and lock key.
pub fn decide(
    facts: Facts<'_>,
    mapping: &Mapping,
    entry: Option<&ResourceMapping>,
    reasons: &mut Vec<Reason>,
    sink: &mut Sink,
) -> Waiting {
    let waiting = entry.map(|entry| &entry.waiting);
    let stated = waiting.and_then(|keys| keys.waits.as_ref());
    let waits: Vec<Wait> = match stated {
        Some(waits) => {
            for wait in waits {
                check(facts, wait, sink);
                check_polling(facts, entry, wait, sink);
            }
            with_tasks(facts, waits, reasons)
        }
        None => inferred(facts, reasons),
    };
    let is_create_awaited = waits
        .iter()
        .any(|wait| wait.after.contains(&LifeStep::Create));
    if let Some(entry) = entry
        && stated.is_none()
        && !is_create_awaited
    {
        lost_status::report(facts, entry, sink);
    }
    let may_wait = !waits.is_empty() || task_waits::may_start_task(facts);
    let default = may_wait.then_some(DEFAULT_TIMEOUT);
    let timeouts = timeouts(facts, mapping, entry, default, reasons, sink);
    let named = (facts.name, facts.attributes);
    Waiting {
        waits,
        ignores_status: stated.is_some_and(Vec::is_empty),
        timeouts,
        lock: lock::decide(entry, named, reasons, sink),
        consistency: waiting.and_then(|keys| keys.consistency),
    }
}

/// The mapping's waits. Those for the object itself follow the API's tasks, and do not replace them.
fn with_tasks(facts: Facts<'_>, stated: &[Placed<Wait>], reasons: &mut Vec<Reason>) -> Vec<Wait> {
    let is_for_object =
        |wait: &Placed<Wait>| matches!(wait.value.sign, Sign::Attribute(_) | Sign::Gone);
    let mut waits = Vec::new();
    if !stated.is_empty() && stated.iter().all(is_for_object) {
        waits = task_waits::decide(facts, reasons);
        task_waits::extend_to_follow_ups(facts, &mut waits);
    }
    waits.extend(stated.iter().map(|wait| wait.value.clone()));
    waits
}

/// Validates a mapped wait against the operations that start it.
fn check_polling(
    facts: Facts<'_>,
    entry: Option<&ResourceMapping>,
    wait: &Placed<Wait>,
    sink: &mut Sink,
) {
    let begins = |step: &LifeStep| match step {
        LifeStep::Create => Some(facts.create),
        LifeStep::Update => facts.update,
        LifeStep::Delete => facts.delete,
        LifeStep::Read => None,
    };
    let mut calls: Vec<_> = wait.value.after.iter().filter_map(begins).collect();
    let following = then::used(facts.context.api, entry).into_iter();
    calls.extend(following.map(|index| &facts.context.api.operations[index]));
    let polling = Polling {
        api: facts.context.api,
        calls: &calls,
        attributes: facts.attributes,
    };
    polling.report(wait, sink);
}

/// The timeout of each step in seconds.
fn timeouts(
    facts: Facts<'_>,
    mapping: &Mapping,
    entry: Option<&ResourceMapping>,
    default: Option<u64>,
    reasons: &mut Vec<Reason>,
    sink: &mut Sink,
) -> BTreeMap<LifeStep, u64> {
    let waiting = entry.map(|entry| &entry.waiting);
    let has = |step: LifeStep| match step {
        LifeStep::Create | LifeStep::Read => true,
        LifeStep::Update => facts.operations.update.is_some() || !facts.follow_ups.is_empty(),
        LifeStep::Delete => facts.operations.delete.is_some(),
    };
    let all = [
        LifeStep::Create,
        LifeStep::Read,
        LifeStep::Update,
        LifeStep::Delete,
    ];
    let mut timeouts = BTreeMap::new();
    for step in all.into_iter().filter(|step| has(*step)) {
        let stated = waiting.and_then(|keys| keys.timeouts.get(&step));
        let stated = stated.or_else(|| mapping.defaults.timeouts.get(&step));
        let limit = stated.map(|limit| limit.value);
        if let Some(limit) = limit.or(default) {
            timeouts.insert(step, limit);
        }
    }
    for (step, limit) in waiting
        .map(|keys| keys.timeouts.iter())
        .into_iter()
        .flatten()
    {
        if !has(*step) {
            let message = format!(
                "`{}` has no `{}` operation to set a timeout for",
                facts.name,
                step.as_str()
            );
            let known = all
                .into_iter()
                .filter(|step| has(*step))
                .map(|step| step.as_str().to_owned());
            unmatched(
                sink,
                &limit.position,
                message,
                step.as_str(),
                known.collect(),
            );
        }
    }
    if facts.attributes.contains_key("timeouts") && !timeouts.is_empty() {
        if let Some(limit) = waiting.and_then(|keys| keys.timeouts.values().next()) {
            sink.push(
                Diagnostic::error(
                    Code::NameCollision,
                    format!("`{}` already has an attribute `timeouts`", facts.name),
                )
                .at(&limit.position, "requested here")
                .help("rename the attribute, or remove `timeouts`"),
            );
        }
        timeouts.clear();
        collision::timeouts(facts.name, entry, sink);
        reasons.push(infer::reason(
            "timeouts.taken",
            "the API itself has an attribute `timeouts`",
        ));
    }
    timeouts
}

/// Reports attributes and status values in a mapped wait that do not exist.
fn check(facts: Facts<'_>, wait: &Placed<Wait>, sink: &mut Sink) {
    let Sign::Attribute(field) = &wait.value.sign else {
        return;
    };
    let message = &wait.value.message;
    let named = [("field", field), ("message", message)];
    for (key, name) in named.into_iter().filter(|(_, name)| !name.is_empty()) {
        let known = address::scalars(facts.attributes);
        let awaits_absence = key == "field" && wait.value.done == [""];
        let is_known =
            known.contains(name) || awaits_absence && facts.attributes.find_single(name).is_some();
        if !is_known {
            let text = format!("`{}` has no scalar attribute `{name}`", facts.name);
            unmatched(sink, &wait.position.child(key), text, name, known);
        }
    }
    let attribute = facts.attributes.get(field);
    let states = attribute.map(|attribute| states(facts, &attribute.wire));
    let states = with_accepted_names(attribute, states.unwrap_or_default());
    if states.is_empty() {
        return;
    }
    for (key, named) in [("done", &wait.value.done), ("fail", &wait.value.fail)] {
        for (index, state) in named
            .iter()
            .enumerate()
            .filter(|(_, state)| !state.is_empty() && !states.contains(state))
        {
            let place = wait.position.child(key).child(&index.to_string());
            let text = format!(
                "the document does not allow the value `{state}` for `{field}` of `{}`",
                facts.name
            );
            unmatched(sink, &place, text, state, states.clone());
        }
    }
}

/// The enum values of a response property.
fn states(facts: Facts<'_>, wire: &str) -> Vec<String> {
    let property = facts.read_schema.property(wire);
    property.map_or_else(Vec::new, |property| {
        keywords::enum_values(facts.context.api, &property.schema)
    })
}

/// The attribute that explains `status`, such as `status_message`.
fn explanation(status: &str, attributes: &AttributeMap) -> Option<String> {
    let words = states::EXPLANATIONS;
    let starts = match status.rsplit_once('.') {
        Some((outer, _)) => [
            format!("{status}_"),
            format!("{outer}.error_"),
            format!("{outer}."),
        ],
        None => [
            format!("{status}_"),
            "error_".to_owned(),
            "failure_".to_owned(),
        ],
    };
    let mut names = starts
        .iter()
        .flat_map(|start| words.map(|word| format!("{start}{word}")));
    names.find(|name| {
        attributes.find(name).is_some_and(|one| {
            one.presence == Presence::Computed && one.kind == Kind::String && !one.sensitive
        })
    })
}

/// What the object's status shows about its writes.
#[derive(Default)]
struct Progress {
    /// The address of the status to wait for.
    awaited: Option<(String, Outcomes)>,
    /// Why a deletion takes time.
    slow_delete: Option<String>,
    /// Whether a deleted object may never count as gone.
    may_remain: bool,
}

fn accepted(operation: &Operation) -> bool {
    let mut responses = operation.responses.iter();
    let success = responses.find(|response| response.status.starts_with('2'));
    success.is_some_and(|response| response.status == "202")
}

fn takes_time(status: &str, value: &str) -> String {
    format!("`{status}` may be `{value}`, so a deletion takes time")
}

fn progress(facts: Facts<'_>) -> Progress {
    let mut progress = Progress::default();
    if facts.operations.read.is_none() {
        progress.may_remain = true;
        return progress;
    }
    for one in super::status::find(
        facts.context.api,
        facts.name,
        facts.read_schema,
        facts.attributes,
    ) {
        let deleting = one.states.those(&[states::State::Deleting]).pop();
        progress.slow_delete = progress
            .slow_delete
            .or(deleting.map(|value| takes_time(&one.address, value)));
        let settled = one
            .states
            .those(&[states::State::Ended, states::State::Other]);
        let may_remain = one.states.has(states::State::Ended)
            || settled
                .iter()
                .any(|value| status::of_object(value) == State::Deleted);
        progress.may_remain |= may_remain && !facts.has_soft_delete;
        if progress.awaited.is_none() {
            let outcomes = one.outcomes(facts.context.api, facts.create, facts.delete);
            progress.awaited = outcomes.map(|outcomes| (one.address, outcomes));
        }
    }
    progress
}

/// The waits that are certain: for a computed status that has a "creating" value, and for an asynchronous deletion.
fn inferred(facts: Facts<'_>, reasons: &mut Vec<Reason>) -> Vec<Wait> {
    let mut waits = task_waits::decide(facts, reasons);
    let Progress {
        awaited,
        mut slow_delete,
        may_remain,
    } = progress(facts);
    if let Some((name, Outcomes { busy, done, fail })) = awaited {
        let because = format!("`{name}`, which only the API sets, may be `{busy}`");
        reasons.push(infer::reason("wait.status", because));
        let mut after = vec![LifeStep::Create];
        after.extend(facts.operations.update.as_ref().map(|_| LifeStep::Update));
        waits.push(Wait {
            after,
            message: explanation(&name, facts.attributes).unwrap_or_default(),
            sign: Sign::Attribute(name),
            done,
            fail,
            ..gone()
        });
    }
    task_waits::extend_to_follow_ups(facts, &mut waits);
    let may_be_accepted = |delete| infer::wording::has_status(delete, "202");
    if facts.delete.is_some_and(may_be_accepted) {
        slow_delete = Some("the deletion may return 202, and is still in progress then".to_owned());
    }
    if facts.delete.is_some_and(accepted) {
        slow_delete = Some("the delete returns 202, so deletion is asynchronous".to_owned());
    }
    if let Some(because) = slow_delete
        && facts.operations.delete.is_some()
        && !may_remain
    {
        reasons.push(infer::reason("wait.gone", because));
        waits.push(gone());
    }
    if accepted(facts.create)
        && !waits
            .iter()
            .any(|wait| wait.after.contains(&LifeStep::Create))
    {
        reasons.push(Fact::WaitUndecided.because(
            "the create returns 202, and its completion cannot be detected: set `wait` in the \
             mapping",
        ));
    }
    waits
}

pub(super) fn gone() -> Wait {
    Wait {
        after: vec![LifeStep::Delete],
        sign: Sign::Gone,
        field: String::new(),
        done: Vec::new(),
        fail: Vec::new(),
        outcome: String::new(),
        success: Vec::new(),
        message: String::new(),
        error: String::new(),
        result: String::new(),
        every: None,
        delay: None,
    }
}
