//! Does a change replace the object only where the API cannot update it?

use super::element_requests;
use super::words;
use crate::audit::finding::listed;
use crate::audit::subject::{Member, Subject, pointer};
use crate::audit::{Finding, Kind, Repair};
use crate::fit::Role;
use crate::fit::body::Body;
use crate::lexicon::{has_phrase, writes};
use crate::model;
use crate::naming::{fold, singular};
use crate::openapi::{Location, Method, Operation};
use std::collections::{BTreeMap, BTreeSet};

pub fn check(subject: &Subject<'_>) -> Vec<Finding> {
    if let Some(finding) = unused(subject).or_else(|| repeatable_create(subject)) {
        return vec![finding];
    }
    let replacing = subject.members.iter().filter(|one| {
        one.outer.is_empty() && one.attribute.replaces && !one.attribute.has_mapped("replace")
    });
    let update_only = update_only(subject);
    replacing
        .filter_map(|one| {
            own_operation(subject, one)
                .or_else(|| respelled(subject, one, &update_only))
                .or_else(|| option(subject, one))
        })
        .collect()
}

/// Every change replaces the object, although an unused operation takes some of its arguments.
fn unused(subject: &Subject<'_>) -> Option<Finding> {
    if subject.resource.operations.update.is_some() {
        return None;
    }
    let calls = subject
        .audit
        .unused_updates
        .get(subject.type_name)?
        .split(", ");
    let operations = calls.filter_map(|call| subject.audit.operations.get(call).copied());
    let mut operations = operations.filter(|one| one.method != Method::Post || writes::edits(one));
    let (operation, names) = operations.find_map(|one| {
        let names = taken_by(subject, one);
        (!names.is_empty()).then_some((one, names))
    })?;
    let call = operation.call();
    let message = format!(
        "a change of {} replaces the object, although `{call}` takes it",
        listed(&names)
    );
    let finding = Finding::new(Kind::UpdateUnused, "", &operation.position, message);
    Some(finding.repaired_by([Repair::entry("update", call)]))
}

/// The arguments that force replacement, and that the operation has in its body or its query.
fn taken_by<'a>(subject: &Subject<'a>, operation: &Operation) -> Vec<&'a str> {
    let api = subject.api;
    let body = Body::request(api, Some(operation), "");
    let mut properties = body.names(api);
    if let [envelope] = &properties[..] {
        let inner = body
            .at(api, pointer("").child(envelope).as_str())
            .names(api);
        properties.extend(inner);
    }
    properties.extend(
        operation
            .parameters_in(Location::Query)
            .map(|one| one.name.clone()),
    );
    let properties = BTreeSet::from_iter(properties);
    let taken = subject.members.iter().filter(|one| {
        one.outer.is_empty()
            && one.attribute.replaces
            && one.is_sent_argument()
            && !subject.resource.import.contains(&one.address)
            && properties.contains(&one.attribute.request_property())
    });
    taken.map(|one| one.name).collect()
}

/// Settings are written at their own URL, and their delete only resets them.
fn repeatable_create(subject: &Subject<'_>) -> Option<Finding> {
    let create = subject.create.documented;
    let is_own_url = subject
        .step(Role::Read)
        .is_some_and(|read| read.call.among.is_empty() && read.documented.path == create.path);
    let says_update = has_phrase(
        &format!("{} {}", create.summary, create.description),
        &["update", "overwrit"],
    );
    if subject.resource.operations.update.is_some()
        || !is_own_url
        || !says_update
        || taken_by(subject, create).is_empty()
    {
        return None;
    }
    let call = create.call();
    let message = format!(
        "every change replaces the object, although `{call}` is also described as its update"
    );
    let finding = Finding::new(Kind::UpdateUnused, "", &create.position, message);
    Some(finding.repaired_by([Repair::entry("update", call)]))
}

/// A write below the object is named after the argument: `PUT /kilns/{id}/shelves/{shelf}` for `shelves`.
fn own_operation(subject: &Subject<'_>, argument: &Member<'_>) -> Option<Finding> {
    let address = &argument.address;
    let item = subject.step(Role::Delete).or(subject.step(Role::Read))?;
    if !argument.is_sent_argument() || subject.resource.import.contains(address) {
        return None;
    }
    let noun = singular(&fold(
        argument
            .name
            .trim_end_matches("_ids")
            .trim_end_matches("_id"),
    ));
    let is_collection = matches!(
        argument.attribute.kind,
        model::Kind::List(_) | model::Kind::Set(_) | model::Kind::Map(_)
    );
    let is_setter = |rest: &str, method: &str| {
        let (segment, element) = rest.split_once('/').unwrap_or((rest, ""));
        let is_one = element.is_empty() && method != "POST" && fold(segment) == noun;
        singular(&fold(segment)) == noun && (is_one || is_collection && !element.contains('/'))
    };
    let setter = ["PUT", "PATCH", "POST"].into_iter().find_map(|method| {
        let prefix = format!("{method} {}/", item.documented.path.trim_end_matches('/'));
        let below = subject.audit.operations.range(prefix.clone()..);
        let mut below = below.map_while(|(call, one)| Some((call.strip_prefix(&prefix)?, *one)));
        below
            .find(|(rest, _)| is_setter(rest.trim_end_matches('/'), method))
            .map(|(_, one)| one)
    })?;
    let message = format!(
        "a change of `{address}` replaces the object, although `{}` changes it in place",
        setter.call()
    );
    let finding = Finding::new(Kind::UpdateUnused, address, &setter.position, message);
    Some(finding.repaired_by(element_requests::repairs(subject, argument, setter)))
}

/// The argument is about the request, and is no part of the object.
fn option(subject: &Subject<'_>, argument: &Member<'_>) -> Option<Finding> {
    let address = &argument.address;
    let is_flag_of_read = argument.attribute.kind == model::Kind::Boolean
        && subject.step(Role::Read).is_some_and(|read| {
            read.call
                .arguments()
                .any(|one| one.attribute() == Some(address))
        });
    if !is_flag_of_read && !has_phrase(argument.name, words::REQUEST_OPTIONS) {
        return None;
    }
    let message = format!(
        "`{address}` is only an option of a request, and a change of it replaces the object"
    );
    Some(Finding::new(
        Kind::ArgumentOption,
        address,
        &subject.create.documented.position,
        message,
    ))
}

/// Arguments by the [`stem`] of their name.
type ByStem<'a> = BTreeMap<String, Vec<&'a Member<'a>>>;

fn update_only<'a>(subject: &'a Subject<'a>) -> ByStem<'a> {
    let mut all = ByStem::new();
    for argument in subject.arguments() {
        if argument.attribute.sent == model::Sent::OnUpdate {
            all.entry(stem(argument.name)).or_default().push(argument);
        }
    }
    all
}

fn stem(name: &str) -> String {
    let bare = name.trim_start_matches("is_").trim_start_matches("new_");
    fold(bare.trim_end_matches("_id"))
}

/// The update takes the same value under another name, which has become a second argument.
fn respelled(
    subject: &Subject<'_>,
    argument: &Member<'_>,
    update_only: &ByStem<'_>,
) -> Option<Finding> {
    let update = subject.step(Role::Update)?.documented;
    let mut alike = update_only.get(&stem(argument.name))?.iter();
    let twin = alike
        .find(|one| one.name != argument.name && one.attribute.kind == argument.attribute.kind)?;
    let address = &argument.address;
    let message = format!(
        "a change of `{address}` replaces the object, although `{}` takes it as the second argument `{}`",
        update.call(),
        twin.name
    );
    let finding = Finding::new(Kind::UpdateUnused, address, &update.position, message);
    argument.is_sent_argument().then_some(finding)
}
