//! Asks about the tasks that writes return and nothing polls. They are one fact about the API, so all resources share
//! the question and its repair, `defaults.wait`. A 202 whose task is not recognised has a question without a repair.

use super::question::{Question, Topic};
use crate::audit::subject::{Step, Subject};
use crate::audit::{Finding, Kind, Repair};
use crate::fit::Role;
use crate::model::{LifeStep, Sign, Wait};
use crate::openapi::{Method, Response};
use gen_lower::for_review::tasks::{self, Task};
use tfsdk_conventions::status::TASK_NOUNS;
use tfsdk_conventions::suggestion::Value;
use tfsdk_conventions::{fold, is_listed};

const SUBJECT: &str = "task";

/// Adds the question to `own`, and merges into it the other reports of the same fault.
pub fn add(subject: &Subject<'_>, own: &mut Vec<Question>) {
    let writes = subject.steps.iter().filter(|step| step.role != Role::Read);
    let mut unpolled = writes.filter(|step| !is_polled(subject, step.role));
    let Some((step, task)) = unpolled.find_map(|step| Some((*step, task_of(subject, *step)?)))
    else {
        return add_unfollowed(subject, own);
    };
    let finding = finding(step, &task);
    let mut question = Question::of_finding(subject.audit.provider, subject.type_name, finding);
    let is_same_fault = |other: &mut Question| match other.topic {
        Topic::Fault(Kind::StateUnawaited) => {
            step.role == Role::Create || !other.subject().is_empty()
        }
        Topic::Fault(Kind::KeyMissing) => {
            step.role == Role::Create
                && !task.wait.result.is_empty()
                && subject.is_id(other.subject())
        }
        _ => false,
    };
    for other in own.extract_if(.., is_same_fault) {
        question.is_finding |= other.is_finding;
        question.absorb(Question {
            attempts: Vec::new(),
            // The warning of a missing id does not name the task.
            is_warned: false,
            ..other
        });
    }
    own.push(question);
}

/// Asks about the first write that may return a 202 whose end nothing shows, unless another question already does.
fn add_unfollowed(subject: &Subject<'_>, own: &mut Vec<Question>) {
    let is_asked = |step: Step<'_>| {
        let name = if step.role == Role::Create {
            ""
        } else {
            step.key()
        };
        own.iter().any(|one| match one.topic {
            Topic::Fault(Kind::StateUnawaited) => one.subject() == name,
            Topic::Fault(Kind::RequestSkipped) => {
                step.role == Role::Delete && one.subject() == "wait"
            }
            _ => false,
        })
    };
    let mut writes = subject.steps.iter().copied().chain(follow_ups(subject));
    let Some(step) = writes.find(|step| is_unfollowed(subject, *step) && !is_asked(*step)) else {
        return;
    };
    let message = format!(
        "`{}` may return 202 Accepted, and the provider knows no task to poll. What shows that it has succeeded?",
        step.documented.call()
    );
    let finding = Finding::new(
        Kind::StateUnawaited,
        step.key(),
        &step.documented.position,
        message,
    )
    .suspected_if(true);
    own.push(Question::of_finding(
        subject.audit.provider,
        subject.type_name,
        finding,
    ));
}

fn follow_ups<'a>(subject: &Subject<'a>) -> impl Iterator<Item = Step<'a>> {
    let (api, resource) = (subject.api, subject.resource);
    resource.operations.then.iter().filter_map(move |then| {
        let call = &then.call;
        let mut all = api.operations.iter();
        let documented =
            all.find(|one| one.method.as_str() == call.method.as_str() && one.path == call.path)?;
        Some(Step {
            role: Role::Then,
            call,
            documented,
        })
    })
}

fn is_unfollowed(subject: &Subject<'_>, step: Step<'_>) -> bool {
    let mut responses = step.documented.responses.iter();
    let Some(accepted) = responses.find(|one| one.status == "202") else {
        return false;
    };
    let is_followed = |name: &String| {
        is_listed(
            &fold(name),
            "location operationlocation azureasyncoperation",
        )
    };
    if step.documented.method == Method::Get
        || is_polled(subject, step.role)
        || accepted.headers.iter().any(is_followed)
    {
        return false;
    }
    let life_step = life_step(step.role);
    let mut waits = subject.resource.waiting.waits.iter();
    let awaits_object = waits.any(|wait| wait.after.contains(&life_step));
    // An object whose update has failed may be as ready as it was before.
    !awaits_object || life_step == LifeStep::Update && names_task(subject, accepted)
}

/// Whether a header, or a property that the object lacks, is named like a task.
fn names_task(subject: &Subject<'_>, accepted: &Response) -> bool {
    let schemas = accepted
        .content
        .iter()
        .filter_map(|one| one.schema.as_ref());
    let schemas = Vec::from_iter(schemas.map(|schema| subject.api.schema(schema)));
    let properties = schemas
        .iter()
        .flat_map(|schema| schema.properties())
        .map(|one| &one.name);
    let is_foreign = |name: &&String| {
        subject
            .read
            .schemas
            .iter()
            .all(|object| object.property(name).is_none())
    };
    let mut names = properties.filter(is_foreign).chain(&accepted.headers);
    names.any(|name| TASK_NOUNS.iter().any(|noun| fold(name).contains(noun)))
}

fn task_of(subject: &Subject<'_>, step: Step<'_>) -> Option<Task> {
    // Where nothing reads the object, the request describes it.
    let mut objects = subject.read.schemas.iter().chain(&subject.sent.schemas);
    let object = objects.next().cloned().unwrap_or_default();
    tasks::find(subject.api, step.documented, &object)
        .into_iter()
        .next()
}

fn life_step(role: Role) -> LifeStep {
    match role {
        Role::Create => LifeStep::Create,
        Role::Delete => LifeStep::Delete,
        _ => LifeStep::Update,
    }
}

fn is_polled(subject: &Subject<'_>, role: Role) -> bool {
    let step = life_step(role);
    let mut waits = subject.resource.waiting.waits.iter();
    waits.any(|wait| {
        wait.after.contains(&step) && !matches!(wait.sign, Sign::Attribute(_) | Sign::Gone)
    })
}

fn finding(step: Step<'_>, task: &Task) -> Finding {
    let call = step.documented.call();
    let url = match &task.wait.sign {
        Sign::Path(url) => url.as_str(),
        _ => "",
    };
    let doubt = task
        .doubt
        .as_ref()
        .map(|doubt| format!(", and {doubt}"))
        .unwrap_or_default();
    let message = format!(
        "Writes such as `{call}` start a task that the provider does not wait for{doubt}. Should `GET {url}` be polled?"
    );
    let until = match task.wait.done.as_slice() {
        [] => "has a usual state of success or failure".to_owned(),
        done => format!(
            "is `{}` or fails; any other state keeps it polling",
            done.join("` or `")
        ),
    };
    let otherwise = match task.is_alone {
        true => "a failed task goes unnoticed, and its id may be taken for that of the object",
        false => "a failed task goes unnoticed, and the next request may find the object busy",
    };
    Finding::new(
        Kind::StateUnawaited,
        SUBJECT,
        &step.documented.position,
        message,
    )
    .repaired_by([Repair::Tasks(spelled(&task.wait, url))])
    .with_outcomes(
        format!("every such write waits until its task {until}"),
        otherwise,
    )
    .suspected_if(true)
}

fn spelled(wait: &Wait, url: &str) -> Value {
    let text = |text: &str| (!text.is_empty()).then(|| Value::from(text));
    let list =
        |all: &[String]| (!all.is_empty()).then(|| Value::list(all.iter().map(String::as_str)));
    let keys = [
        ("url", text(url)),
        ("field", text(&wait.field)),
        ("done", list(&wait.done)),
        ("fail", list(&wait.fail)),
        ("outcome", text(&wait.outcome)),
        ("success", list(&wait.success)),
        ("message", text(&wait.message)),
        ("error", text(&wait.error)),
        ("result", text(&wait.result)),
    ];
    let keys = keys
        .into_iter()
        .filter_map(|(key, value)| Some((key, value?)));
    Value::object([("operation", Value::object(keys))])
}
