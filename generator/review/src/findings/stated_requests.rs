//! Does each request that the mapping states do what its line promises? `checks/effects` asks that of each argument.
//!
//! | The line | promises | but |
//! | --- | --- | --- |
//! | `read`, `find` | to find the object | the request has no credentials, so the server may hide it |
//! | `where` | to find the object | the compared attributes may have no value |
//! | `gone` | to notice a deletion | any response with that status counts as one |
//! | the only `then` that `sets` a value | a step that follows | it is sent only if users configure that value |
//! | `wait` | one more wait | it replaces the wait after a delete |
//! | an update's template | an update in place | it lacks arguments that the operation accepts, which now replace the object |

use super::checks::slow_deletion;
use crate::audit::finding::listed;
use crate::audit::subject::{Member, Subject};
use crate::audit::{Finding, Kind};
use crate::fit::Role;
use crate::mapping::ResourceMapping;
use crate::model::{LifeStep, OnConflict, Operation, Presence};
use gen_input::mapping::keys::SettingsKey;
use tfsdk_conventions::suggestion::Value;

/// The runtime confirms a 403 by the list.
const STATUSES_OF_ABSENCE: [u16; 3] = [403, 404, 410];

pub fn check(subject: &Subject<'_>, entry: &ResourceMapping) -> Vec<Finding> {
    let resource = subject.resource;
    let mut found = Vec::new();
    if let (Some(_), Some(read)) = (&entry.read, &resource.operations.read) {
        let further = resource.operations.then.iter();
        let further = further.filter(|then| then.is_read());
        let mut reads = std::iter::once(read).chain(further.map(|then| &then.call));
        let unseen = reads.find_map(|read| anonymous(subject, "read", read));
        found.extend(unseen.or_else(|| unset_key(subject, "read", read, true)));
    }
    if let (Some(_), Some(find)) = (&entry.identity.find, &resource.find) {
        let is_after_create = resource.on_conflict == OnConflict::AsAnswered;
        let unseen = anonymous(subject, "find", find);
        found.extend(unseen.or_else(|| unset_key(subject, "find", find, is_after_create)));
    }
    found.extend(broad_absence(subject, entry));
    if !entry.then.is_empty() {
        found.extend(optional_steps(subject));
    }
    found.extend(lost_delete_wait(subject, entry));
    found.extend(partial_template(subject, entry));
    found
}

fn finding(subject: &Subject<'_>, kind: Kind, key: &str, message: String) -> Finding {
    Finding::new(kind, key, &subject.create.documented.position, message).suspected_if(true)
}

fn anonymous(subject: &Subject<'_>, key: &str, call: &Operation) -> Option<Finding> {
    let has_credentials =
        !subject.create.call.anonymous && !subject.audit.provider.authentication.is_empty();
    (call.anonymous && has_credentials).then(|| {
        let message = format!(
            "`{}` is sent without credentials, unlike the create, so the server may refuse it or hide the object; `gen explain 'request without credentials'` has the fix",
            call.call()
        );
        finding(subject, Kind::ObjectMissed, key, message)
    })
}

/// `knows_computed` is false for a search that precedes the create.
fn unset_key(
    subject: &Subject<'_>,
    key: &str,
    search: &Operation,
    knows_computed: bool,
) -> Option<Finding> {
    let may_be_unset = |address: &String| {
        let attribute = subject.member(address).map(|member| member.attribute);
        let is_given = subject.resource.from_provider.contains_key(address);
        attribute.is_some_and(|attribute| match attribute.presence {
            _ if is_given || attribute.default.is_some() => false,
            Presence::Optional => true,
            Presence::Computed | Presence::OptionalComputed => !knows_computed,
            _ => false,
        })
    };
    let compared = Vec::from_iter(search.among.values());
    if compared.is_empty() || !compared.iter().copied().all(may_be_unset) {
        return None;
    }
    let message = format!(
        "`{key}` looks for the object by {}, so the provider fails for a configuration without that value; make it `required`, or compare a required argument under `where`",
        listed(&compared)
    );
    Some(finding(subject, Kind::ObjectMissed, key, message))
}

fn broad_absence(subject: &Subject<'_>, entry: &ResourceMapping) -> Option<Finding> {
    let of_read = entry.read.iter().flat_map(|read| &read.gone);
    let mut stated = entry.gone.iter().chain(of_read);
    let status = stated
        .find(|gone| gone.body.is_empty() && !STATUSES_OF_ABSENCE.contains(&gone.status))?
        .status;
    let message = format!(
        "`gone` takes any {status} for a deleted object, so another error with that status drops the object from the state; give its `status` together with a part of the error's `body`"
    );
    Some(finding(subject, Kind::ObjectMissed, "gone", message))
}

/// With one value to choose from, the request is more likely a required step, such as an approval, than a choice.
fn optional_steps(subject: &Subject<'_>) -> Vec<Finding> {
    let switches = subject.resource.switches();
    let switches = switches.filter(|(then, _)| !then.when.is_of_deletion());
    let effects = switches.flat_map(|(then, switch)| {
        let call = &then.call;
        switch
            .sets
            .iter()
            .map(move |(address, value)| (call, address, value))
    });
    let found = effects.clone().filter_map(|(call, address, value)| {
        let (value, attribute) = (value.constant()?, subject.member(address)?.attribute);
        let is_only = effects.clone().filter(|(_, own, _)| *own == address).count() == 1;
        let is_optional = attribute.presence != Presence::Required && attribute.default.is_none();
        let is_decided = attribute.has_mapped(SettingsKey::Optional);
        (is_only && is_optional && !is_decided).then(|| {
            let message = format!(
                "`{}` is sent only if users set `{address}` to `{value}`; if every object needs it, remove its `sets`, and send it on `create`",
                call.call()
            );
            finding(subject, Kind::RequestSkipped, address, message)
        })
    });
    found.collect()
}

/// `wait: none` states that nothing is awaited.
fn lost_delete_wait(subject: &Subject<'_>, entry: &ResourceMapping) -> Option<Finding> {
    let is_stated = !entry.waiting.waits.as_ref()?.is_empty();
    let mut waits = subject.resource.waiting.waits.iter();
    if !is_stated || waits.any(|wait| wait.after.contains(&LifeStep::Delete)) {
        return None;
    }
    let wait = Value::object([("after", Value::list(["delete"]))]);
    let message = format!(
        "{}, but `wait` replaces the inferred waits, so a destroy ends before the object is gone; add `{wait}` to its list",
        slow_deletion(subject)?
    );
    Some(finding(subject, Kind::RequestSkipped, "wait", message))
}

fn partial_template(subject: &Subject<'_>, entry: &ResourceMapping) -> Option<Finding> {
    let (api, update) = (subject.api, subject.step(Role::Update)?);
    entry.update.as_ref()?.body.as_ref()?;
    if update.call.template().is_none() || update.call.sends_object() {
        return None;
    }
    let request = update.request(api);
    let is_left_out = |member: &&Member<'_>| {
        let is_explained = member.attribute.has_mapped(SettingsKey::Replace)
            || subject.resource.import.contains(&member.address)
            || update.call.inputs().any(|input| input == member.address);
        let property = member.in_request(api, &request);
        let is_accepted = property.schemas.iter().any(|schema| !schema.read_only);
        member.attribute.replaces && is_accepted && !is_explained
    };
    let left_out = Vec::from_iter(subject.arguments().filter(is_left_out).map(|one| one.name));
    (!left_out.is_empty()).then(|| {
        let message = format!(
            "the update's `body` lacks {}, which `{}` accepts, so a change replaces the object; add `...: \"{{*}}\"` to send all other arguments",
            listed(&left_out),
            update.documented.call()
        );
        finding(subject, Kind::ChangeReplaces, "update", message)
    })
}
