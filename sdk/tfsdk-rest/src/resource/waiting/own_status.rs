//! Judges an object by its own status, whether or not the document lists the values. No IO. The mapping's `done` and
//! `fail` classify a value first, and then the table in `tfsdk_conventions::status`.
//!
//! | The status has become | After a create or an update | After a delete |
//! | --- | --- | --- |
//! | `provisioning` | Wait | Wait |
//! | `processing` | Wait after a 202, and otherwise briefly | Wait briefly |
//! | `brewing` | Wait after a 202 | Wait briefly |
//! | `pending` | Wait briefly after a 202 | Wait briefly |
//! | `failed` | Error | Error |
//! | `canceled` | Error after a create | Done |
//! | `closed`, or any other | Done | Done, unless it is one such as `active` |
//!
//! A status that the object had before the write says nothing about that write, except that work is still awaited.

use crate::declaration::{Attribute, Kind, Presence, Resource, Sign, Step};
use crate::exchange::poll::verdict::{Verdict, as_listed};
use crate::value::{at, declared, is_zero, member};
use crate::wire::response::{Deletion, is_own_status};
use tfsdk::Value;
use tfsdk_conventions::status::{self, Activity};
use tfsdk_conventions::{fold, is_listed};

/// The value of an attribute such as `status`, `disk_state` or `status.phase`.
#[derive(Clone, Debug)]
pub(crate) struct OwnStatus {
    pub address: String,
    pub value: String,
    pub activity: Activity,
    /// Whether users can configure it.
    pub is_argument: bool,
}

impl OwnStatus {
    fn is_in(&self, object: &Value) -> bool {
        at(object, &self.address)
            .as_str()
            .is_some_and(|other| fold(other) == fold(&self.value))
    }

    /// The state has null for an argument that users leave to the server, whatever its value.
    fn differs_from(&self, before: &Value) -> bool {
        let is_hidden =
            self.is_argument && !before.is_null() && at(before, &self.address).is_null();
        !is_hidden && !self.is_in(before)
    }
}

/// The addresses of the attributes that have the status of the object itself, and not that of a backup or a payment.
fn attributes(declaration: &'static Resource) -> Vec<(String, &'static Attribute)> {
    let is_own = |attribute: &Attribute| is_own_status(declaration.type_name, attribute.name);
    let mut all = Vec::new();
    for outer in declaration.attributes {
        match &outer.kind {
            Kind::Object(members) if is_own(outer) || outer.name == "properties" => {
                let inner = members.iter().filter(|inner| is_own(inner));
                all.extend(inner.map(|inner| (format!("{}.{}", outer.name, inner.name), inner)));
            }
            _ if is_own(outer) => all.push((outer.name.to_owned(), outer)),
            _ => {}
        }
    }
    for wait in declaration.binding.waits {
        if let Sign::Attribute(address) = wait.sign {
            all.extend(
                declared(declaration.attributes, address)
                    .map(|polled| (address.to_owned(), polled)),
            );
        }
    }
    all.retain(|(_, attribute)| {
        matches!(attribute.kind, Kind::String)
            && attribute.returned
            && !attribute.sensitive
            && attribute.presence != Presence::Required
    });
    all
}

pub(super) fn has_status(declaration: &'static Resource) -> bool {
    !attributes(declaration).is_empty()
}

pub(crate) fn own_statuses(declaration: &'static Resource, object: &Value) -> Vec<OwnStatus> {
    let read = |(address, attribute): (String, &Attribute)| {
        let value = at(object, &address).as_str()?.to_owned();
        Some(OwnStatus {
            activity: activity(declaration, &address, &value),
            is_argument: attribute.is_argument(),
            address,
            value,
        })
    };
    attributes(declaration)
        .into_iter()
        .filter_map(read)
        .collect()
}

fn activity(declaration: &'static Resource, address: &str, value: &str) -> Activity {
    let waits = declaration.binding.waits.iter();
    let verdicts: Vec<_> = waits
        .filter(|wait| matches!(wait.sign, Sign::Attribute(polled) if polled == address))
        .map(|wait| as_listed(wait, value, None))
        .collect();
    if verdicts.contains(&Verdict::Succeeded) {
        Activity::Settled
    } else if verdicts
        .iter()
        .any(|verdict| matches!(verdict, Verdict::Failed(..)))
    {
        Activity::Failed
    } else {
        status::activity(value)
    }
}

/// What an object's statuses say about a create or an update.
pub(super) enum Judgement {
    Done,
    Wait(OwnStatus),
    /// The object may well stay so.
    WaitBriefly(OwnStatus),
    Failed(OwnStatus),
}

/// The circumstances of a create or an update.
#[derive(Clone, Copy)]
pub(super) struct Judge<'a> {
    pub declaration: &'static Resource,
    pub step: Step,
    /// Whether the write has returned 202 Accepted.
    pub is_deferred: bool,
    pub config: &'a Value,
    /// The object before the write, or null.
    pub before: &'a Value,
}

impl Judge<'_> {
    /// The worst judgement of any status.
    pub(super) fn judge(self, object: &Value) -> Judgement {
        let statuses = own_statuses(self.declaration, object).into_iter();
        let rank = |judgement: &Judgement| match judgement {
            Judgement::Done => 0,
            Judgement::WaitBriefly(_) => 1,
            Judgement::Wait(_) => 2,
            Judgement::Failed(_) => 3,
        };
        statuses
            .map(|status| self.judge_status(status))
            .max_by_key(rank)
            .unwrap_or(Judgement::Done)
    }

    fn judge_status(self, status: OwnStatus) -> Judgement {
        if status.is_in(self.config) {
            return Judgement::Done;
        }
        if status.activity == Activity::Working && !status.is_argument {
            return Judgement::Wait(status);
        }
        if !status.differs_from(self.before) {
            return Judgement::Done;
        }
        match status.activity {
            Activity::Failed => Judgement::Failed(status),
            Activity::Ended if self.step == Step::Create && !status.is_argument => {
                Judgement::Failed(status)
            }
            Activity::Working => Judgement::Wait(status),
            Activity::MayBeWorking | Activity::Unclear if self.is_deferred => {
                Judgement::Wait(status)
            }
            Activity::MayBeWorking if !status.is_argument => Judgement::WaitBriefly(status),
            Activity::Pending if self.is_deferred => Judgement::WaitBriefly(status),
            _ => Judgement::Done,
        }
    }
}

/// The text by which `object` explains its failed `status`.
pub(super) fn explanation<'v>(
    declaration: &'static Resource,
    status: &OwnStatus,
    object: &'v Value,
) -> Option<&'v str> {
    let address = &status.address;
    let parent = address
        .rsplit_once('.')
        .map_or(String::new(), |(parent, _)| format!("{parent}."));
    let own = ["message", "reason", "detail"].map(|word| format!("{address}_{word}"));
    let usual = [
        "error",
        "error.message",
        "error_message",
        "failure_reason",
        "message",
        "reason",
    ]
    .map(|name| format!("{parent}{name}"));
    own.iter().chain(&usual).find_map(|name| {
        let attribute = declared(declaration.attributes, name)?;
        let text = at(object, name).as_str()?;
        (!attribute.is_argument() && !attribute.sensitive && !text.is_empty()).then_some(text)
    })
}

/// What the delete has done to an object that it has left readable, judged by the values that have changed since `before`.
pub(super) fn change_by_delete(
    declaration: &'static Resource,
    before: &Value,
    object: &Value,
) -> Deletion {
    if before.is_null() {
        return Deletion::Unmarked;
    }
    for status in own_statuses(declaration, object) {
        let has_ended = status.activity == Activity::Ended && !status.is_in(before);
        if has_ended {
            return Deletion::Recorded;
        }
        // A new object may have become ready since the plan.
        let is_alive = is_listed(
            &fold(&status.value),
            "active available enabled healthy ok online ready running",
        );
        if is_alive || !status.differs_from(before) {
            continue;
        }
        return match status.activity {
            Activity::Failed => Deletion::Failed(status.value),
            Activity::Working => Deletion::Running(status.value),
            Activity::MayBeWorking | Activity::Unclear | Activity::Pending => Deletion::Changing,
            Activity::Ended | Activity::Settled => Deletion::Changed,
        };
    }
    let mut names = declaration
        .attributes
        .iter()
        .map(|attribute| attribute.name);
    if names.any(|name| has_gained_mark(name, member(before, name), member(object, name))) {
        return Deletion::Changed;
    }
    Deletion::Unmarked
}

/// Whether a flag such as `is_active` was switched off, or a value such as `canceled_at` was set.
fn has_gained_mark(name: &str, before: &Value, after: &Value) -> bool {
    let name = name.strip_prefix("is_").unwrap_or(name);
    if is_listed(name, "active enabled live published valid visible") {
        return *before == Value::Bool(true) && *after == Value::Bool(false);
    }
    let marks = "cancel canceled cancelled closed deactivated deletion disabled discarded ended hidden inactive retired suspended voided";
    name.split('_').any(|word| is_listed(word, marks)) && is_zero(before) && !is_zero(after)
}
