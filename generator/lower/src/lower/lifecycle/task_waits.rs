//! Decides the waits for the tasks that a resource's writes start, and validates the mapping's `defaults.wait`.

use super::polling::Polling;
use super::wait::Facts;
use crate::diagnostic::{Code, Diagnostic, Sink};
use crate::infer;
use crate::infer::long_running::{may_return_task, tasks};
use crate::lower::operation::tasks::{names_parent, started_by};
use crate::mapping::Mapping;
use crate::model::{self, AttributeMap, LifeStep, Reason, Sign, Then, Wait};
use crate::openapi::{Api, Method, Operation, Schema};

/// The waits for the tasks of the create, the update, the delete and the follow-up requests.
pub fn decide(facts: Facts<'_>, reasons: &mut Vec<Reason>) -> Vec<Wait> {
    let mut waits = Vec::new();
    for (step, call) in writes(facts).into_iter().chain(further_writes(facts)) {
        for wait in of_api(facts, step, call) {
            add(wait, (step, call), &mut waits, reasons);
        }
    }
    waits
}

/// Whether the document shows a task that the runtime polls without a declaration, or Azure's `provisioningState`.
pub fn may_start_task(facts: Facts<'_>) -> bool {
    let api = facts.context.api;
    let properties = facts
        .read_schema
        .property("properties")
        .map(|one| infer::flat(api, &one.schema));
    let mut calls = writes(facts).into_iter().chain(further_writes(facts));
    calls.any(|(_, call)| may_return_task(api, call))
        || properties.is_some_and(|inner| inner.property("provisioningState").is_some())
}

/// No request inherits the wait of another step. So a wait that the mapping has not limited
/// also gets the steps in which follow-up requests need it.
pub fn extend_to_follow_ups(facts: Facts<'_>, waits: &mut [Wait]) {
    let (mapping, operations) = (facts.context.mapping, facts.operations);
    let is_write = |then: &Then| !then.is_read() && !then.when.is_of_deletion();
    if !operations.then.iter().any(is_write) {
        return;
    }
    for wait in waits {
        let is_task = match &wait.sign {
            Sign::Gone => continue,
            // In another response, that `id` would be the object's.
            Sign::Path(path) if path.contains("{id}") => continue,
            Sign::Attribute(_) => false,
            _ => true,
        };
        let is_allowed = |step| {
            !is_task
                || mapping
                    .default_waits()
                    .iter()
                    .all(|one| one.value.after.contains(&step))
        };
        let (has_create, has_update) = (
            wait.after.contains(&LifeStep::Create),
            wait.after.contains(&LifeStep::Update),
        );
        if has_create && !has_update && operations.update.is_none() && is_allowed(LifeStep::Update)
        {
            wait.after.push(LifeStep::Update);
        } else if has_update && !has_create && is_allowed(LifeStep::Create) {
            wait.after.push(LifeStep::Create);
        }
        wait.after.sort();
    }
}

fn writes(facts: Facts<'_>) -> Vec<(LifeStep, &Operation)> {
    let operations = facts.operations;
    let steps = [
        (LifeStep::Create, Some(facts.create)),
        (
            LifeStep::Update,
            operations.update.as_ref().and(facts.update),
        ),
        (
            LifeStep::Delete,
            operations.delete.as_ref().and(facts.delete),
        ),
    ];
    let steps = steps
        .into_iter()
        .filter_map(|(step, call)| Some((step, call?)));
    let switches = facts
        .follow_ups
        .iter()
        .map(|call| (LifeStep::Update, *call));
    steps.chain(switches).collect()
}

/// All follow-up requests that write, each with the step whose waits it has.
fn further_writes(facts: Facts<'_>) -> Vec<(LifeStep, &Operation)> {
    let all = facts.operations.then.iter().filter_map(|then| {
        let step = match then.when.is_of_deletion() {
            true => LifeStep::Delete,
            false => LifeStep::Update,
        };
        let call = documented(facts.context.api, &then.call)?;
        (call.method != Method::Get).then_some((step, call))
    });
    all.collect()
}

fn documented<'a>(api: &'a Api, call: &model::Operation) -> Option<&'a Operation> {
    let mut all = api.operations.iter();
    all.find(|one| one.method.as_str() == call.method.as_str() && one.path == call.path)
}

/// The waits for the API's tasks that `call` starts.
fn of_api(facts: Facts<'_>, step: LifeStep, call: &Operation) -> Vec<Wait> {
    let tasks = started_by(facts.context, call, facts.read_schema).into_iter();
    let mut waits = Vec::from_iter(tasks.map(|task| task.wait));
    waits.retain(|wait| wait.after.contains(&step));
    for wait in &mut waits {
        if let Sign::Path(path) = &mut wait.sign {
            *path = with_parents(facts, path);
        }
        if step != LifeStep::Create || names_parent(facts.operations) {
            wait.result.clear();
        }
    }
    waits
}

/// Names the attributes of the parents that a task shares with the object: `/projects/{projectId}/jobs/{id}` becomes
/// `/projects/{project_id}/jobs/{id}`.
fn with_parents(facts: Facts<'_>, path: &str) -> String {
    let operations = facts.operations;
    let own = operations.direct_read().unwrap_or(&operations.create);
    let mut segments = Vec::from_iter(path.split('/').map(str::to_owned));
    let last = segments.iter().rposition(|one| one.starts_with('{'));
    for (wanted, own_segment) in segments
        .iter_mut()
        .take(last.unwrap_or(0))
        .zip(own.path.split('/'))
    {
        let is_in_response = wanted.contains('.');
        if !wanted.starts_with('{') && wanted != own_segment {
            break;
        }
        let parameter = own_segment.trim_matches(['{', '}']);
        if wanted.starts_with('{')
            && !is_in_response
            && let Some(attribute) = own.path_parameters.get(parameter)
        {
            *wanted = format!("{{{attribute}}}");
        }
    }
    segments.join("/")
}

/// One wait serves all steps that poll alike.
fn add(
    wait: Wait,
    (step, call): (LifeStep, &Operation),
    waits: &mut Vec<Wait>,
    reasons: &mut Vec<Reason>,
) {
    if (waits.iter()).any(|known| known.sign == wait.sign && known.after.contains(&step)) {
        return;
    }
    match waits.iter_mut().find(|known| known.sign == wait.sign) {
        Some(known) => {
            known.after.push(step);
            known.after.sort();
        }
        None => {
            let because = format!("`{}` returns a task", call.call());
            reasons.push(infer::reason("wait.task", because));
            waits.push(Wait {
                after: vec![step],
                ..wait
            });
        }
    }
}

/// Reports the parts of `defaults.wait` that the document does not have.
pub fn report_defaults(api: &Api, mapping: &Mapping, sink: &mut Sink) {
    for wait in mapping.default_waits() {
        let writes = api
            .operations
            .iter()
            .filter(|one| one.method != Method::Get);
        let starts =
            |call: &&Operation| tasks::stated(api, call, &Schema::default(), &wait.value).is_some();
        let calls = Vec::from_iter(writes.filter(starts));
        if calls.is_empty() {
            let url = wait.position.child("operation").child("url");
            let help = "name a property of the documented responses, as in `/tasks/{id}` or `/jobs/{job.id}`";
            let message = "no write returns this task, so the provider never polls it";
            sink.push(
                Diagnostic::warning(Code::MappingUnmatched, message)
                    .at_value(&url, "")
                    .help(help),
            );
        } else if let Sign::Path(path) = &wait.value.sign {
            let polling = Polling {
                api,
                calls: &calls,
                attributes: &AttributeMap::default(),
            };
            polling.check_fields(path, wait, sink);
        }
    }
}
