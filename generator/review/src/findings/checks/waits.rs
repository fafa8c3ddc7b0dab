//! Does a write end only when the object is ready? Structure raises the questions: a computed status that nothing
//! awaits, or a wait that ends at a value which looks like an activity. The word lists only spell the repair.

use super::states::{Status, endings};
use super::words;
use crate::audit::finding::listed;
use crate::audit::subject::Subject;
use crate::audit::{Finding, Kind, Repair};
use crate::fit::Role;
use crate::lexicon::states::{self, Endings, State, States};
use crate::model::{Fact, LifeStep, Presence, Sign, Wait};
use crate::openapi::{Method, Schema};
use crate::source::Tree;
use gen_input::mapping::keys::ResourceKey;
use tfsdk_conventions::suggestion::Value;

const NO_WAIT: &str = "an apply may end before the object is usable, and a failure goes unnoticed";

pub fn check(subject: &Subject<'_>, statuses: &[Status<'_>]) -> Vec<Finding> {
    let waits = &subject.resource.waiting.waits;
    let after_create = Vec::from_iter(
        waits
            .iter()
            .filter(|one| one.after.contains(&LifeStep::Create)),
    );
    let of_wait = |wait: &&Wait| {
        statuses
            .iter()
            .find_map(|status| misread(subject, status, wait))
    };
    let found = match after_create.split_first() {
        // After a task has ended, the object may be past any such value.
        Some((first, later)) => {
            of_wait(first).or_else(|| Some(later.iter().find_map(of_wait)?.suspected_if(true)))
        }
        None => without_wait(subject, statuses),
    };
    found.into_iter().chain(unawaited_delete(subject)).collect()
}

/// What the document shows comes before what is only suspected.
fn without_wait(subject: &Subject<'_>, statuses: &[Status<'_>]) -> Option<Finding> {
    // While the object waits for a person, so may its parts.
    let awaits_person = statuses
        .iter()
        .any(|one| is_own(subject, one) && one.states.has(State::Awaiting));
    let statuses = statuses
        .iter()
        .filter(|one| is_own(subject, one) || !awaits_person);
    let found = statuses.filter_map(|status| unawaited(subject, status));
    found
        .chain(accepted(subject))
        .min_by_key(|one| one.is_suspected)
}

fn is_own(subject: &Subject<'_>, status: &Status<'_>) -> bool {
    states::is_own(
        subject.api,
        subject.type_name,
        words::without_label(status.address),
    )
}

fn returns_202(subject: &Subject<'_>) -> bool {
    let mut responses = subject.create.documented.responses.iter();
    responses.any(|one| one.status == "202")
}

/// The values that look like work in progress, known or not.
fn activities<'s>(status: &'s Status<'_>) -> Vec<&'s str> {
    let mut unknown = status.states.those(&[State::Other]);
    unknown.retain(|value| words::is_activity(value));
    status.states.those_and(
        &[State::Creating, State::Working, State::Changing],
        &unknown,
    )
}

fn unawaited(subject: &Subject<'_>, status: &Status<'_>) -> Option<Finding> {
    // A status that users set, as in an inventory, does not change by itself.
    if !status.is_computed && !returns_202(subject) {
        return None;
    }
    let address = status.address;
    let ready = status.states.those(&[State::Ready, State::Finished]);
    let shown = shown_busy(subject, status);
    let is_shown = !shown.is_empty() && !ready.is_empty() && !address.ends_with("_name");
    let fact = if is_shown {
        format!(
            "`{address}` may be {} before it is {}",
            listed(&shown),
            listed(&ready)
        )
    } else {
        suspicion(subject, status)?
    };
    let message = format!("{fact}, and the provider does not wait. Should apply wait for it?");
    let finding = Finding::new(Kind::StateUnawaited, "", &status.position, message);
    let described = as_described(status);
    let status = described.as_ref().unwrap_or(status);
    // Without a failure or a creation among them, the states may be those of a business process.
    let has = |state| status.states.has(state);
    let is_lifecycle = has(State::Ready) && has(State::Failed)
        || has(State::Creating) && (has(State::Ready) || has(State::Finished));
    let repair = (is_shown || is_lifecycle).then(|| wait_for(subject, status, &shown));
    let waiting = format!(
        "a create ends only when `{address}` has a value listed under `done`, and times out if that needs a person or another resource"
    );
    Some(
        finding
            .repaired_by(repair.flatten())
            .with_outcomes(waiting, NO_WAIT)
            .suspected_if(!is_shown),
    )
}

/// The values that show a new object to be busy.
fn shown_busy<'s>(subject: &Subject<'_>, status: &'s Status<'_>) -> Vec<&'s str> {
    let has = |state| status.states.has(state);
    let mut busy = vec![State::Creating];
    if status.is_computed && words::is_lifecycle(status.address) {
        // The states of a business process, such as an order's, have neither of these.
        if returns_202(subject) && (has(State::Ready) || has(State::Failed)) {
            busy.extend([State::Working, State::Pending]);
        } else if has(State::Failed) && has(State::Ready) && !has(State::Finished) {
            busy.push(State::Working);
        }
    }
    status.states.those(&busy)
}

/// Why the object's own status may take time, although no known value shows that.
fn suspicion(subject: &Subject<'_>, status: &Status<'_>) -> Option<String> {
    let address = status.address;
    if !status.is_computed || !is_own(subject, status) {
        return None;
    }
    let mut busy = activities(status);
    if status.states.has(State::Failed) && status.states.has(State::Ready) {
        busy.extend(status.states.those(&[State::Pending]));
    }
    if !busy.is_empty() {
        return Some(format!("`{address}` may be {}", listed(&busy)));
    }
    if status.has_enum {
        return None;
    }
    let mut values = words::values_in(&status.prose).into_iter();
    if let Some(value) = values.find(|value| words::is_activity(value)) {
        return Some(format!("`{address}` may be `{value}`"));
    }
    let is_slow = words::is_lifecycle(words::without_label(address)) && may_take_time(subject);
    is_slow
        .then(|| format!("The server sets `{address}` to values that the document does not list"))
}

/// Whether the object is infrastructure, or the API accepts many writes before it has carried them out.
fn may_take_time(subject: &Subject<'_>) -> bool {
    const ONE_IN: usize = 15;
    let mut names = subject.resource.attributes.iter();
    if names.any(|(name, one)| one.presence != Presence::Computed && words::is_infrastructure(name))
    {
        return true;
    }
    let writes = subject
        .api
        .operations
        .iter()
        .filter(|one| one.method != Method::Get);
    let accepted = writes.clone().filter(|one| {
        one.responses
            .iter()
            .any(|response| response.status == "202")
    });
    ONE_IN * accepted.count() >= writes.count()
}

/// The status with the values that its description lists, for want of an enum.
fn as_described<'a>(status: &Status<'a>) -> Option<Status<'a>> {
    if status.has_enum || !words::lists_values(&status.prose) {
        return None;
    }
    let values = words::values_in(&status.prose).into_iter();
    let schema = Schema {
        values: values.map(|value| Tree::String(value.into())).collect(),
        ..Schema::default()
    };
    Some(Status {
        states: States::of(&[schema.into()]),
        position: status.position.clone(),
        prose: String::new(),
        ..*status
    })
}

/// The create is asynchronous, and no status shows what to wait for. A `wait` in the mapping removes the fact.
fn accepted(subject: &Subject<'_>) -> Option<Finding> {
    let create = subject.create.documented;
    let evidence = if Fact::WaitUndecided.is_among(&subject.resource.reasons) {
        "returns 202"
    } else if words::says_asynchronous(create) && !returns_202(subject) {
        "is described as asynchronous"
    } else {
        return None;
    };
    let message = format!(
        "`{}` {evidence}, and the provider does not wait. What shows that it has finished?",
        create.call()
    );
    Some(Finding::new(
        Kind::StateUnawaited,
        "",
        &create.position,
        message,
    ))
}

fn misread(subject: &Subject<'_>, status: &Status<'_>, wait: &Wait) -> Option<Finding> {
    if !matches!(&wait.sign, Sign::Attribute(own) if own == status.address) {
        return None;
    }
    let is_done = |value: &&str| wait.done.iter().any(|done| done == value);
    let mut wrong = status.states.those(&[
        State::Failed,
        State::Creating,
        State::Changing,
        State::Deleting,
    ]);
    wrong.extend(endings(subject, status).failed);
    wrong.retain(is_done);
    let is_suspected = wrong.is_empty() || status.address.ends_with("_name");
    if wrong.is_empty() {
        wrong = activities(status);
        wrong.retain(is_done);
    }
    if wrong.is_empty() {
        return None;
    }
    let (address, values) = (status.address, listed(&wrong));
    let message =
        format!("A write succeeds when `{address}` is {values}. Is the object ready then?");
    let finding = Finding::new(Kind::StateMisread, "", &status.position, message);
    let busy = status.states.those(&[State::Pending]);
    let busy = Vec::from_iter(busy.into_iter().filter(|value| !is_done(value)));
    let waiting = format!(
        "a write does not succeed at {values}, and times out if the object rests in a state that the wait does not list"
    );
    Some(
        finding
            .repaired_by(wait_for(subject, status, &busy))
            .with_outcomes(waiting, NO_WAIT)
            .suspected_if(is_suspected),
    )
}

/// The key `wait` replaces all waits for the object, so it repeats that of a delete. `None` without a value to wait at,
/// or one to end at. A pending object may wait for a person, so it counts as done unless that value is `busy`.
fn wait_for(subject: &Subject<'_>, status: &Status<'_>, busy: &[&str]) -> Option<Repair> {
    let Endings {
        resting, failed, ..
    } = endings(subject, status);
    let settled = [
        State::Ready,
        State::Finished,
        State::Awaiting,
        State::Other,
        State::Pending,
    ];
    let mut done = status.states.those_and(&settled, &resting);
    let activities = activities(status);
    done.retain(|value| !activities.contains(value) && !busy.contains(value));
    let fail = status.states.those_and(&[State::Failed], &failed);
    if done.is_empty() || activities.is_empty() && busy.is_empty() {
        return None;
    }
    let mut own = vec![
        ("field", status.address.into()),
        ("done", Value::list(done)),
    ];
    if !fail.is_empty() {
        own.push(("fail", Value::list(fail)));
    }
    let mut others = Vec::new();
    for wait in &subject.resource.waiting.waits {
        match &wait.sign {
            Sign::Gone => others.push(Value::object([("after", Value::list(["delete"]))])),
            Sign::Attribute(address) if address != status.address => return None,
            Sign::Attribute(_) if !wait.message.is_empty() => {
                own.push(("message", wait.message.as_str().into()));
            }
            _ => {}
        }
    }
    let own = Value::object(own);
    Some(match others.is_empty() {
        true => Repair::entry(ResourceKey::Wait, own),
        false => Repair::entry(
            ResourceKey::Wait,
            Value::list([own].into_iter().chain(others)),
        ),
    })
}

fn unawaited_delete(subject: &Subject<'_>) -> Option<Finding> {
    let delete = subject.step(Role::Delete)?.documented;
    let waits = &subject.resource.waiting.waits;
    let is_awaited = waits
        .iter()
        .any(|one| one.after.contains(&LifeStep::Delete));
    if is_awaited || !words::says_asynchronous(delete) {
        return None;
    }
    let message = format!(
        "`{}` is described as asynchronous. Should a destroy wait until the object is gone?",
        delete.call()
    );
    let wait = Value::object([("after", Value::list(["delete"]))]);
    let repair = waits
        .is_empty()
        .then(|| Repair::entry(ResourceKey::Wait, wait));
    Some(
        Finding::new(Kind::StateUnawaited, "delete", &delete.position, message).repaired_by(repair),
    )
}
