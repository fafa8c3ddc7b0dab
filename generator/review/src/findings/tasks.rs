//! Asks about the tasks that writes return and nothing polls. They are one fact about the API, so all resources share
//! the question and its repair, `defaults.wait`.

use super::question::{Question, Topic};
use crate::audit::subject::{Step, Subject};
use crate::audit::{Finding, Kind, Repair};
use crate::fit::Role;
use crate::model::{LifeStep, Sign, Wait};
use gen_lower::for_review::tasks::{self, Task};
use tfsdk_conventions::suggestion::Value;

const SUBJECT: &str = "task";

/// Adds the question to `own`, and merges into it the other reports of the same fault.
pub fn add(subject: &Subject<'_>, own: &mut Vec<Question>) {
    let writes = subject.steps.iter().filter(|step| step.role != Role::Read);
    let mut unpolled = writes.filter(|step| !is_polled(subject, step.role));
    let Some((step, task)) = unpolled.find_map(|step| Some((*step, task_of(subject, *step)?)))
    else {
        return;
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
            ..other
        });
    }
    own.push(question);
}

fn task_of(subject: &Subject<'_>, step: Step<'_>) -> Option<Task> {
    // Where nothing reads the object, the request describes it.
    let mut objects = subject.read.schemas.iter().chain(&subject.sent.schemas);
    let object = objects.next().cloned().unwrap_or_default();
    tasks::find(subject.api, step.documented, &object)
        .into_iter()
        .next()
}

fn is_polled(subject: &Subject<'_>, role: Role) -> bool {
    let step = match role {
        Role::Create => LifeStep::Create,
        Role::Delete => LifeStep::Delete,
        _ => LifeStep::Update,
    };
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
        ("message", text(&wait.message)),
        ("error", text(&wait.error)),
        ("result", text(&wait.result)),
    ];
    let keys = keys
        .into_iter()
        .filter_map(|(key, value)| Some((key, value?)));
    Value::object([("operation", Value::object(keys))])
}
