//! Does each line of the mapping do what it promises? Compares the keys that a line sets with the finished requests.
//!
//! | The line | promises | but |
//! | --- | --- | --- |
//! | `replace`, `extra`, an update's list of attributes | an update in place | no request sends the new value |
//! | `replace`, `optional`, `required` | an update in place | the update does not document the property |
//! | `write_only: true` | an update in place | no plan shows the change |
//! | a create's list of attributes | a configured object | the others are never sent |
//! | an argument in the update's template, `clear` | an update in place | a change replaces the object |
//! | `read: never` | that only drift goes unnoticed | the update lacks the server's value |
//! | a `then` that sends an argument | one more request | the full update leaves the argument out |
//! | jq's `error` in the `from` of a write | that the write fails | the provider reads the object instead |

use crate::audit::subject::{Member, Step, Subject};
use crate::audit::{Finding, Kind, Repair};
use crate::fit::{Role, is_described};
use crate::model::{
    Attribute, Body, Converts, Direction, Expression, Operation, Presence, Returned, Sent,
};
use gen_input::mapping::keys::{AttributeKey, BlockKey, ResourceKey, SettingsKey};
use tfsdk_conventions::suggestion::Value;

pub fn check(subject: &Subject<'_>) -> Vec<Finding> {
    // A hook may add anything to a request.
    if !subject.resource.hooks.is_empty() {
        return Vec::new();
    }
    let mut found = ignored_errors(subject);
    let members = subject.members.iter().filter(|one| one.is_single());
    for member in members.filter(|one| one.attribute.presence != Presence::Constant) {
        let losses = [
            lost_change,
            ignored_change,
            unplanned_change,
            lost_at_create,
        ];
        found.extend(losses.iter().find_map(|check| check(subject, member)));
        found.extend(
            needless_replacement(subject, member).or_else(|| replacing_removal(subject, member)),
        );
        if let Some(update) = subject.step(Role::Update) {
            found.extend(unread_value(subject, update, member));
            found.extend(reset_value(subject, update, member));
        }
    }
    found
}

/// The update, and the follow-up requests of an update.
fn updates<'a>(subject: &Subject<'a>) -> impl Iterator<Item = &'a Operation> {
    let operations = &subject.resource.operations;
    let follow_ups = operations.then.iter();
    let follow_ups = follow_ups.filter(|then| then.when.is_after_update() && !then.is_read());
    operations
        .update
        .iter()
        .chain(follow_ups.map(|then| &then.call))
}

fn is_key(subject: &Subject<'_>, address: &str) -> bool {
    subject.resource.import.iter().any(|key| key == address)
}

/// Whether a template, a list or a parameter of `call` has the value, other than to address the object.
fn names_value(subject: &Subject<'_>, call: &Operation, address: &str) -> bool {
    let overlaps = |name: &&str| {
        name.split('.')
            .zip(address.split('.'))
            .all(|(one, other)| one == other)
    };
    let is_address = |name: &&str| *name == address && is_key(subject, address);
    call.inputs().filter(overlaps).count() > call.parameters().filter(is_address).count()
}

/// Whether an expression for a whole request names `property`.
pub(super) fn may_add(subject: &Subject<'_>, property: &str) -> bool {
    let mut expressions = Expression::all(&subject.resource.jq);
    expressions
        .any(|one| one.key.direction == Direction::ToRequest && one.source.contains(property))
}

fn is_in_updated_object(member: &Member<'_>) -> bool {
    (member.chain()).all(|one| matches!(one.sent, Sent::Always | Sent::OnUpdate))
}

fn replaces(attribute: &Attribute) -> bool {
    attribute.replaces || !attribute.replaces_when.is_empty()
}

fn finding(subject: &Subject<'_>, kind: Kind, address: &str, message: String) -> Finding {
    let step = subject.step(Role::Update).unwrap_or(subject.create);
    Finding::new(kind, address, &step.documented.position, message).suspected_if(true)
}

/// Whether a request of an update sends the argument, other than in the whole object.
fn is_sent_by_name(subject: &Subject<'_>, member: &Member<'_>) -> bool {
    updates(subject).any(|call| names_value(subject, call, &member.address))
        || subject.resource.is_switched(&member.address)
        || may_add(subject, &member.attribute.wire)
        || may_add(subject, member.name)
}

fn is_updated_in_place(member: &Member<'_>) -> bool {
    member.attribute.presence.is_argument() && !member.chain().any(replaces)
}

/// The line that makes a plan show an update of the argument, whether or not a request sends it.
fn cause_of_update(subject: &Subject<'_>, member: &Member<'_>) -> Option<&'static str> {
    let mut updates = subject.resource.operations.update.iter();
    let has_list = updates.any(|update| matches!(update.body, Body::Only(_)));
    if member.attribute.has_mapped(SettingsKey::Replace) {
        Some("has `replace: false`")
    } else if member.attribute.has_mapped(AttributeKey::Extra) {
        Some("is `extra`")
    } else if has_list && member.outer.is_empty() && is_in_updated_object(member) {
        Some("is not in the update's `body`")
    } else {
        None
    }
}

fn lost_change(subject: &Subject<'_>, member: &Member<'_>) -> Option<Finding> {
    let address = &member.address;
    let cause = cause_of_update(subject, member)?;
    let is_in_object =
        is_in_updated_object(member) && updates(subject).any(Operation::sends_object);
    let operations = &subject.resource.operations;
    let of_deletion = operations
        .then
        .iter()
        .filter(|then| then.when.is_of_deletion());
    let mut deletes = operations
        .delete
        .iter()
        .chain(of_deletion.map(|then| &then.call));
    let is_used = is_in_object
        || is_sent_by_name(subject, member)
        || deletes.any(|delete| names_value(subject, delete, address));
    if is_used || !is_updated_in_place(member) {
        return None;
    }
    let message = format!(
        "`{address}` {cause}, and no request of an update sends it, so a change never reaches the server"
    );
    let finding = finding(subject, Kind::ChangeLost, address, message).with_outcomes(
        "a change replaces the object",
        "a change is only written to the state, which suits an option of the create",
    );
    Some(finding.repaired_by([Repair::attribute(address, SettingsKey::Replace, true)]))
}

/// Most servers ignore a property that their update does not know.
fn ignored_change(subject: &Subject<'_>, member: &Member<'_>) -> Option<Finding> {
    let (api, address, attribute) = (subject.api, &member.address, member.attribute);
    let keys = [
        SettingsKey::Replace,
        SettingsKey::Optional,
        SettingsKey::Required,
    ];
    let key = keys
        .into_iter()
        .find(|key| attribute.has_mapped(*key))?
        .name();
    let update = subject.step(Role::Update)?;
    let is_only_in_object = update.call.sends_object()
        && is_in_updated_object(member)
        && !is_sent_by_name(subject, member);
    let is_vouched_for = member
        .chain()
        .any(|one| one.has_mapped(AttributeKey::Undocumented));
    let can_change = attribute.presence.is_argument() && !member.chain().any(|one| one.replaces);
    if !is_only_in_object || is_vouched_for || !can_change || !member.outer.is_empty() {
        return None;
    }
    let request = update.request(api);
    let property = member.in_request(api, &request);
    let is_documented = property.schemas.iter().any(|schema| !schema.read_only);
    if is_documented || !is_described(&request) || update.documented.commands().is_some() {
        return None;
    }
    let message = format!(
        "`{key}` makes an update send `{address}`, which `{}` does not accept by the document, so the server may ignore a change; if it does accept it, mark the attribute as `undocumented`",
        update.documented.call()
    );
    let finding = finding(subject, Kind::ChangeLost, address, message)
        .with_outcomes("a change replaces the object", "the update sends a change");
    Some(finding.repaired_by([Repair::attribute(address, SettingsKey::Replace, true)]))
}

/// An update follows the create with the values that a read lacks, so only the others are lost.
fn lost_at_create(subject: &Subject<'_>, member: &Member<'_>) -> Option<Finding> {
    let (address, attribute, create) = (&member.address, member.attribute, subject.create.call);
    let is_expected = matches!(create.body, Body::Only(_))
        && member.outer.is_empty()
        && attribute.presence.is_argument()
        && matches!(attribute.sent, Sent::Always | Sent::OnCreate);
    let follow_ups = subject
        .resource
        .operations
        .then
        .iter()
        .map(|then| &then.call);
    let mut calls = follow_ups.chain([create]);
    let is_sent = calls.any(|call| call.inputs().any(|input| input == address));
    let is_sent_later = attribute.is_readable() && attribute.sent == Sent::Always;
    if !is_expected || is_sent || is_sent_later || may_add(subject, &attribute.wire) {
        return None;
    }
    let message = format!(
        "`{address}` is not in the create's `body`, so a new object never gets it; add it there, or `ignore` it"
    );
    Some(finding(subject, Kind::ChangeLost, address, message))
}

fn replacing_removal(subject: &Subject<'_>, member: &Member<'_>) -> Option<Finding> {
    let (address, attribute) = (&member.address, member.attribute);
    let is_surprising = attribute.has_mapped(SettingsKey::Clear)
        && attribute.replaces
        && !attribute.has_mapped(SettingsKey::Replace);
    is_surprising.then(|| {
        let message = format!(
            "`{address}` has `clear`, but no update sends it, so removing it replaces the object"
        );
        finding(subject, Kind::ChangeReplaces, address, message)
    })
}

/// Terraform stores no write-only value, so only another argument can show that it has changed.
fn unplanned_change(subject: &Subject<'_>, member: &Member<'_>) -> Option<Finding> {
    let (address, attribute) = (&member.address, member.attribute);
    let is_unplanned = attribute.write_only
        && attribute.has_mapped(SettingsKey::WriteOnly)
        && member.outer.iter().all(|outer| !outer.write_only)
        && !subject.resource.versions.contains_key(address);
    is_unplanned.then(|| {
        let message = format!(
            "`{address}` is write-only and has no `version`, so a change of it alone is never planned"
        );
        let version = format!("{}_version", member.name);
        let finding = finding(subject, Kind::ChangeLost, address, message).with_outcomes(
            format!("users change `{version}` to send a new value"),
            "a new value is sent only with another change",
        );
        finding.repaired_by([Repair::attribute(address, AttributeKey::Version, version)])
    })
}

fn needless_replacement(subject: &Subject<'_>, member: &Member<'_>) -> Option<Finding> {
    let (address, attribute) = (&member.address, member.attribute);
    if !attribute.replaces
        || attribute.has_mapped(SettingsKey::Replace)
        || !attribute.presence.is_argument()
    {
        return None;
    }
    let is_set_by = |call: &&Operation| match is_key(subject, address) {
        true => renames(call, member),
        false => is_in_template(call, address),
    };
    let call = updates(subject).find(is_set_by)?.call();
    let message = format!("`{call}` sends `{address}`, but a change of it replaces the object");
    let finding = finding(subject, Kind::ChangeReplaces, address, message).with_outcomes(
        format!("`{call}` changes it in place"),
        "a change destroys the object and creates another",
    );
    Some(finding.repaired_by([Repair::attribute(address, SettingsKey::Replace, false)]))
}

fn is_in_template(call: &Operation, address: &str) -> bool {
    let count = |names: &mut dyn Iterator<Item = &str>| names.filter(|one| *one == address).count();
    count(&mut call.inputs()) > count(&mut call.parameters())
}

/// Whether the path has the key, and the template has it under another name, as in `{new_name: "{name}"}`.
fn renames(call: &Operation, member: &Member<'_>) -> bool {
    let template = call
        .template()
        .and_then(|text| serde_json::from_str(text).ok());
    let Some(serde_json::Value::Object(template)) = template else {
        return false;
    };
    let placeholder = format!("{{{}}}", member.address);
    let is_other = |property: &String| {
        *property != member.attribute.request_property()
            && !call.path_parameters.contains_key(property)
    };
    call.path_parameters
        .values()
        .any(|own| *own == member.address)
        && (template.iter()).any(|(property, value)| *value == *placeholder && is_other(property))
}

fn unread_value(subject: &Subject<'_>, update: Step<'_>, member: &Member<'_>) -> Option<Finding> {
    let (api, address, attribute) = (subject.api, &member.address, member.attribute);
    let is_unread = attribute.has_mapped(SettingsKey::Read)
        && attribute.returned == Returned::Never
        && attribute.presence != Presence::Required
        && attribute.default.is_none()
        && !replaces(attribute);
    if !is_unread || may_add(subject, &attribute.wire) {
        return None;
    }
    let property = member.in_request(api, &update.request(api));
    let is_writable = property.schemas.iter().any(|schema| !schema.read_only);
    let is_returned =
        (member.in_response(api, &subject.read).schemas.iter()).any(|one| !one.write_only);
    let is_whole = update.call.sends_full_object() || update.call.body == Body::Echo;
    let is_needed = match attribute.presence {
        Presence::Computed => is_whole && is_writable || is_in_template(update.call, address),
        _ => is_whole && is_writable && (is_returned || !is_described(&subject.read)),
    };
    (is_needed || property.is_required && member.outer.is_empty()).then(|| {
        let call = update.documented.call();
        let message = format!(
            "`{address}` has `read: never`, so unless it is configured, `{call}` does not send the server's value back"
        );
        let finding = finding(subject, Kind::ValueUnread, address, message).with_outcomes(
            "the value is read, and an update keeps it",
            "each update may clear the value, or be refused",
        );
        // A response may have only the mask of a secret.
        finding.repaired_by((is_returned && !attribute.sensitive).then(|| Repair::attribute(address, SettingsKey::Read, "always")))
    })
}

fn reset_value(subject: &Subject<'_>, update: Step<'_>, member: &Member<'_>) -> Option<Finding> {
    let (api, address) = (subject.api, &member.address);
    let mut follow_ups = subject.resource.operations.then.iter();
    let follow_up = follow_ups
        .find(|then| !then.when.is_of_deletion() && then.carried().contains(&address.as_str()))?;
    let is_left_out = update.call.sends_full_object()
        && member.outer.is_empty()
        && !is_in_updated_object(member)
        && !names_value(subject, update.call, address)
        && !may_add(subject, &member.attribute.wire);
    let property = member.in_request(api, &update.request(api));
    if !is_left_out || property.schemas.iter().all(|schema| schema.read_only) {
        return None;
    }
    let call = update.documented.call();
    let message = format!(
        "`{}` sets `{address}`, so the full update `{call}` leaves it out, and the server may reset it",
        follow_up.call.call()
    );
    let echo = Repair::entry(
        ResourceKey::Update,
        Value::object([("body", "echo".into())]),
    );
    let finding = finding(subject, Kind::ValueReset, address, message).with_outcomes(
        "the update sends the object as it was read, with the changes",
        "the server keeps a value that an update lacks",
    );
    Some(finding.repaired_by(update.call.template().is_none().then_some(echo)))
}

fn ignored_errors(subject: &Subject<'_>) -> Vec<Finding> {
    let expressions = Expression::all(&subject.resource.jq);
    let found = expressions.filter_map(|Expression { key, source }| {
        let Converts::Body(step) = key.converts else {
            return None;
        };
        let is_write = !["read", "list", "find"].contains(&step);
        let raises = source.contains("error(") || source.trim_end().ends_with("| error");
        (key.direction == Direction::FromResponse && is_write && raises).then(|| {
            let message = format!(
                "jq's `error` in `{key}` does not fail the write; give the request the key `error`, such as `error: {{field: status, except: [ok]}}`"
            );
            finding(subject, Kind::ErrorIgnored, step, message)
        })
    });
    found.collect()
}
