//! Is an object that its status shows as deleted treated as gone? `waits` asks about the other states.

use super::{waits, words};
use crate::audit::finding::listed;
use crate::audit::subject::{Member, Subject};
use crate::audit::{Finding, Kind, Repair};
use crate::fit::Role;
use crate::lexicon::deletion::{Actions, Mention};
use crate::lexicon::states::{self, Endings, State, States};
use crate::model::{self, Literal, Presence, Sign};
use crate::source::Position;
use gen_input::mapping::keys::ResourceKey;
use tfsdk_conventions::id;
use tfsdk_conventions::suggestion::Value;

/// An attribute with the object's state, and its documented values.
pub struct Status<'a> {
    pub address: &'a str,
    pub position: Position,
    pub is_computed: bool,
    pub states: States,
    pub has_enum: bool,
    /// Its description and its example, which may name values.
    pub prose: String,
}

pub fn check(subject: &Subject<'_>) -> Vec<Finding> {
    let statuses = statuses(subject);
    let after_delete = statuses.iter().find_map(|status| gone(subject, status));
    let mut found = waits::check(subject, &statuses);
    found.extend(after_delete.or_else(|| flagged(subject)));
    found
}

/// How the document shows that a deletion takes time, if it does.
pub fn slow_deletion(subject: &Subject<'_>) -> Option<String> {
    let delete = subject.step(Role::Delete)?.documented;
    if delete.responses.iter().any(|one| one.status == "202") {
        return Some(format!("`{}` may return 202", delete.call()));
    }
    statuses(subject).iter().find_map(|status| {
        let value = status.states.those(&[State::Deleting]).pop()?;
        Some(format!("`{}` may be `{value}`", status.address))
    })
}

fn statuses<'a>(subject: &'a Subject<'_>) -> Vec<Status<'a>> {
    let members = subject.members.iter();
    members.filter_map(|one| status(subject, one)).collect()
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
        || !words::is_status(words::without_label(member.name))
        || states::is_foreign(
            subject.api,
            subject.type_name,
            words::without_label(&member.address),
        )
    {
        return None;
    }
    let place = member.in_response(subject.api, &subject.read);
    let example = match &attribute.example {
        Some(Literal::String(text)) => text.as_str(),
        _ => "",
    };
    Some(Status {
        prose: format!("{} `{example}`", attribute.description),
        address: &member.address,
        position: subject.position(&place),
        is_computed: !member.is_sent_argument(),
        states: States::of(&place.schemas),
        has_enum: place
            .schemas
            .iter()
            .any(|one| !one.values.is_empty() || one.extensions.contains_key("x-extensible-enum")),
    })
}

pub fn endings<'s>(subject: &Subject<'_>, status: &'s Status<'_>) -> Endings<'s> {
    let delete = subject.step(Role::Delete).map(|one| one.documented);
    status.states.endings(subject.api, delete)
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
    Some(finding.repaired_by([Repair::entry(ResourceKey::SoftDelete, sign)]))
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
    Some(finding.repaired_by([Repair::entry(ResourceKey::SoftDelete, sign)]))
}
