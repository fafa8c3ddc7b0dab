//! Is each documented state of the object's lifecycle treated as what it means: busy, done, failed or gone?

use super::words;
use crate::audit::finding::listed;
use crate::audit::subject::{Member, Subject};
use crate::audit::{Finding, Kind, Repair};
use crate::fit::Role;
use crate::lexicon::deletion::{Actions, Mention};
use crate::lexicon::states::{self, Endings, State, States};
use crate::model::{self, Fact, LifeStep, Presence, Sign, Wait};
use crate::source::Position;
use tfsdk_conventions::id;
use tfsdk_conventions::suggestion::Value;

/// An attribute with the object's state, and its documented values.
struct Status<'a> {
    address: &'a str,
    position: Position,
    is_computed: bool,
    states: States,
}

pub fn check(subject: &Subject<'_>) -> Vec<Finding> {
    let statuses = Vec::from_iter(
        subject
            .members
            .iter()
            .filter_map(|one| status(subject, one)),
    );
    let mut waits = subject.resource.waiting.waits.iter();
    let after_create = match waits.find(|one| one.after.contains(&LifeStep::Create)) {
        Some(wait) => statuses
            .iter()
            .find_map(|status| misread(subject, status, wait)),
        None => (statuses
            .iter()
            .find_map(|status| unawaited(subject, status)))
        .or_else(|| accepted(subject)),
    };
    let after_delete = statuses.iter().find_map(|status| gone(subject, status));
    let after_delete = after_delete.or_else(|| flagged(subject));
    after_create
        .into_iter()
        .chain(after_delete)
        .chain(unawaited_delete(subject))
        .collect()
}

fn status<'a>(subject: &Subject<'_>, member: &'a Member<'_>) -> Option<Status<'a>> {
    let attribute = member.attribute;
    // An object with a key of its own is a copy of another object.
    let is_foreign = member.outer.iter().any(|outer| {
        let members = outer.kind.object();
        let is_key = |name: &String| id::is_self_link(name) || id::is_name(name);
        let is_section = || states::is_own(subject.api, subject.type_name, &member.address);
        members.is_some_and(|all| {
            id::OPAQUE.iter().any(|key| all.contains_key(*key))
                || all.keys().any(is_key) && !is_section()
        })
    });
    let is_own = member.outer.len() <= 1 && member.is_single() && !is_foreign;
    if !is_own
        || attribute.kind != model::Kind::String
        || attribute.presence == Presence::Required
        || !words::is_status(member.name)
        || states::is_foreign(subject.api, subject.type_name, &member.address)
    {
        return None;
    }
    let place = member.in_response(subject.api, &subject.read);
    Some(Status {
        address: &member.address,
        position: subject.position(&place),
        is_computed: !member.is_sent_argument(),
        states: States::of(&place.schemas),
    })
}

fn endings<'s>(subject: &Subject<'_>, status: &'s Status<'_>) -> Endings<'s> {
    let delete = subject.step(Role::Delete).map(|one| one.documented);
    status.states.endings(subject.api, delete)
}

fn returns_202(subject: &Subject<'_>) -> bool {
    subject
        .create
        .documented
        .responses
        .iter()
        .any(|one| one.status == "202")
}

fn unawaited(subject: &Subject<'_>, status: &Status<'_>) -> Option<Finding> {
    // A status that users set, as in an inventory, does not change by itself.
    if !status.is_computed && !returns_202(subject) {
        return None;
    }
    let mut busy = status.states.those(&[State::Creating]);
    let is_own = status.is_computed && words::is_lifecycle(status.address);
    // The states of a business process, such as an order's, have neither of these.
    let is_technical = status.states.has(State::Ready) || status.states.has(State::Failed);
    if is_own && is_technical && returns_202(subject) {
        busy.extend(status.states.those(&[State::Working, State::Pending]));
    } else if is_own
        && status.states.has(State::Failed)
        && status.states.has(State::Ready)
        && !status.states.has(State::Finished)
    {
        busy.extend(status.states.those(&[State::Working]));
    }
    let ready = status.states.those(&[State::Ready, State::Finished]);
    if busy.is_empty() || ready.is_empty() {
        return None;
    }
    let message = format!(
        "`{}` may be {} before it is {}, and the create does not wait for that",
        status.address,
        listed(&busy),
        listed(&ready)
    );
    let finding = Finding::new(Kind::StateUnawaited, "", &status.position, message);
    Some(finding.repaired_by(wait_for(subject, status)))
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
        "`{}` {evidence}, and nothing waits until it has finished",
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
    let mut wrong = status.states.those(&[
        State::Failed,
        State::Creating,
        State::Changing,
        State::Deleting,
    ]);
    wrong.extend(endings(subject, status).failed);
    wrong.retain(|value| wait.done.iter().any(|done| done == value));
    if wrong.is_empty() {
        return None;
    }
    let message = format!(
        "a create succeeds when `{}` is {}",
        status.address,
        listed(&wrong)
    );
    let finding = Finding::new(Kind::StateMisread, "", &status.position, message);
    Some(finding.repaired_by(wait_for(subject, status)))
}

/// The key `wait` replaces all waits, so it repeats that of a delete. `None` if there is a wait for a task.
fn wait_for(subject: &Subject<'_>, status: &Status<'_>) -> Option<Repair> {
    let Endings {
        resting, failed, ..
    } = endings(subject, status);
    let settled = [State::Ready, State::Finished, State::Awaiting, State::Other];
    let done = status.states.those_and(&settled, &resting);
    let fail = status.states.those_and(&[State::Failed], &failed);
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
            Sign::Attribute(address) if address == status.address => {
                if !wait.message.is_empty() {
                    own.push(("message", wait.message.as_str().into()));
                }
            }
            _ => return None,
        }
    }
    let own = Value::object(own);
    Some(match others.is_empty() {
        true => Repair::entry("wait", own),
        false => Repair::entry("wait", Value::list([own].into_iter().chain(others))),
    })
}

fn gone(subject: &Subject<'_>, status: &Status<'_>) -> Option<Finding> {
    let resource = subject.resource;
    let is_own = words::is_lifecycle(status.address)
        && states::is_own(subject.api, subject.type_name, status.address);
    let Endings {
        gone, unexplained, ..
    } = endings(subject, status);
    let values = if gone.is_empty() { unexplained } else { gone };
    if !is_own || values.is_empty() || resource.soft_delete.is_some() {
        return None;
    }
    let waits_for_404 = resource
        .waiting
        .waits
        .iter()
        .any(|one| one.sign == Sign::Gone);
    let consequence = match waits_for_404 {
        true => "a destroy waits for a 404 instead",
        false => "a refresh keeps such an object",
    };
    let message = format!(
        "`{}` is {} for a deleted object, but {consequence}",
        status.address,
        listed(&values)
    );
    let sign = Value::object([
        ("field", status.address.into()),
        ("values", Value::list(values)),
    ]);
    let finding = Finding::new(Kind::StateGone, "", &status.position, message);
    Some(finding.repaired_by([Repair::entry("soft_delete", sign)]))
}

/// The delete is described as setting a flag that the read returns, and that nothing else sets or resets.
fn flagged(subject: &Subject<'_>) -> Option<Finding> {
    let delete = subject.step(Role::Delete)?.documented;
    if subject.resource.soft_delete.is_some() {
        return None;
    }
    let mut flags = words::deletion_flags(delete).into_iter();
    let (name, value) = flags.find_map(|(phrase, flag, value)| {
        let mut all = subject.resource.attributes.iter();
        let (name, attribute) = all.find(|(name, one)| {
            name.trim_start_matches("is_") == flag
                && one.kind == model::Kind::Boolean
                && one.is_readable()
        })?;
        let is_final = || {
            let mention = Mention::of(subject.api, delete, phrase, &attribute.description);
            matches!(mention, Mention::Title | Mention::Outcome)
                && attribute.presence == Presence::Computed
                && !Actions::beside(subject.api, delete).revive()
        };
        (flag == "deleted" || is_final()).then_some((name, value))
    })?;
    let message = format!(
        "`{}` only sets `{name}` to {value}, but a refresh keeps such an object",
        delete.call()
    );
    let sign = Value::object([
        ("field", name.as_str().into()),
        ("values", Value::list([value])),
    ]);
    let finding = Finding::new(Kind::StateGone, "", &delete.position, message);
    Some(finding.repaired_by([Repair::entry("soft_delete", sign)]))
}

fn unawaited_delete(subject: &Subject<'_>) -> Option<Finding> {
    let delete = subject.step(Role::Delete)?.documented;
    let waits = &subject.resource.waiting.waits;
    if waits
        .iter()
        .any(|one| one.after.contains(&LifeStep::Delete))
        || !words::says_asynchronous(delete)
    {
        return None;
    }
    let message = format!(
        "`{}` is described as asynchronous, and nothing waits until it has finished",
        delete.call()
    );
    let wait = Value::object([("after", Value::list(["delete"]))]);
    let repair = waits.is_empty().then(|| Repair::entry("wait", wait));
    Some(
        Finding::new(Kind::StateUnawaited, "delete", &delete.position, message).repaired_by(repair),
    )
}
