//! Does a change replace the object only where the API cannot update it?

use super::element_requests;
use super::setters::{self, Write};
use super::words;
use crate::audit::finding::listed;
use crate::audit::subject::{Member, Subject};
use crate::audit::{Finding, Kind, Repair};
use crate::fit::Role;
use crate::lexicon::{has_phrase, writes};
use crate::model;
use crate::naming::fold;
use crate::openapi::{Location, Method, Operation};
use gen_input::mapping::keys::{ResourceKey, SettingsKey};
use std::collections::{BTreeMap, BTreeSet};

pub fn check(subject: &Subject<'_>) -> Vec<Finding> {
    let mut arguments =
        Vec::from_iter(subject.members.iter().filter(|one| forces_replacement(one)));
    let Some((whole, taken)) = unused(subject).or_else(|| repeatable_create(subject)) else {
        return of_arguments(subject, &arguments);
    };
    // That update may leave other arguments to other writes.
    arguments.retain(|one| !taken.contains(&one.name));
    let others = of_arguments(subject, &arguments).into_iter();
    [whole]
        .into_iter()
        .chain(others.map(|one| one.suspected_if(true)))
        .collect()
}

fn of_arguments(subject: &Subject<'_>, arguments: &[&Member<'_>]) -> Vec<Finding> {
    if arguments.is_empty() {
        return Vec::new();
    }
    let writes = setters::writes_below(subject);
    let update_only = update_only(subject);
    let mut found = Vec::new();
    let mut asked = BTreeSet::new();
    for argument in arguments {
        let is_whole = argument.outer.is_empty() && argument.attribute.replaces;
        // Variants repeat their members.
        if !is_whole && asked.contains(argument.name) {
            continue;
        }
        let mut all = Vec::from_iter(beside_write(subject, argument, &writes));
        if is_whole {
            all.extend(respelled(subject, argument, &update_only));
            all.extend(option(subject, argument));
        }
        if let Some(finding) = all.into_iter().min_by_key(|finding| finding.is_suspected) {
            asked.insert(argument.name);
            found.push(finding);
        }
    }
    found
}

/// Whether a change of it, or of one of its elements, replaces the object, and the mapping has not asked for that.
fn forces_replacement(argument: &Member<'_>) -> bool {
    let attribute = argument.attribute;
    let is_decided = argument
        .chain()
        .any(|one| one.has_mapped(SettingsKey::Replace));
    if is_decided || !argument.is_single() || argument.outer.iter().any(|outer| outer.replaces) {
        return false;
    }
    let is_collection = !matches!(attribute.kind, model::Kind::Object(_));
    attribute.replaces || is_collection && attribute.kind.contains(|member| member.replaces)
}

/// Every change replaces the object, although an unused operation takes some of its arguments. Also returns those.
fn unused<'a>(subject: &Subject<'a>) -> Option<(Finding, Vec<&'a str>)> {
    if subject.resource.operations.update.is_some() {
        return None;
    }
    let calls = subject
        .audit
        .unused_updates
        .get(subject.type_name)?
        .split(", ");
    let operations = calls.filter_map(|call| subject.audit.operations.get(call).copied());
    let mut operations = operations.filter(|one| is_update(one));
    let (operation, names) = operations.find_map(|one| {
        let names = taken_by(subject, one);
        (!names.is_empty()).then_some((one, names))
    })?;
    let call = operation.call();
    let message = format!(
        "Changing {} destroys the {}. Should `{call}` be its update?",
        listed(&names),
        noun(subject)
    );
    let finding = Finding::new(Kind::UpdateUnused, "", &operation.position, message);
    Some((
        finding.repaired_by([Repair::entry(ResourceKey::Update, call)]),
        names,
    ))
}

/// A custom method such as `:attach` does something else, whatever its HTTP method.
fn is_update(operation: &Operation) -> bool {
    let last = operation.path.rsplit('/').next().unwrap_or_default();
    if last
        .rsplit_once("}:")
        .is_some_and(|(_, verb)| !words::sets(verb))
    {
        return false;
    }
    operation.method != Method::Post || writes::edits(operation)
}

/// The arguments that force replacement, and that the operation has in its body or its query.
fn taken_by<'a>(subject: &Subject<'a>, operation: &Operation) -> Vec<&'a str> {
    let api = subject.api;
    let (envelope, body) = setters::unwrapped(subject, operation);
    let mut properties = body.names(api);
    properties.extend(envelope);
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
fn repeatable_create<'a>(subject: &Subject<'a>) -> Option<(Finding, Vec<&'a str>)> {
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
        "Every change destroys the {}. Should `{call}`, which is also described as its update, be used?",
        noun(subject)
    );
    let finding = Finding::new(Kind::UpdateUnused, "", &create.position, message);
    Some((
        finding.repaired_by([Repair::entry(ResourceKey::Update, call)]),
        taken_by(subject, create),
    ))
}

/// A write below the object takes the argument. The likeliest is one that is named after it, or plainly sets it.
fn beside_write(
    subject: &Subject<'_>,
    argument: &Member<'_>,
    writes: &[Write<'_>],
) -> Option<Finding> {
    let address = &argument.address;
    if !argument.is_sent_argument() || subject.resource.import.contains(address) {
        return None;
    }
    let takers = writes.iter().filter(|write| write.takes(subject, argument));
    let write = takers.min_by_key(|write| {
        let is_post = write.operation.method == Method::Post;
        (
            !write.is_own_operation(argument),
            write.follow_up(subject, argument).is_none(),
            !write.is_named_after(argument),
            write.removes(),
            write.size(subject) > 1,
            is_post,
        )
    })?;
    let (operation, noun) = (write.operation, noun(subject));
    let call = operation.call();
    let message = format!(
        "Changing `{address}` destroys the {noun}. Should the provider call `{call}` instead?"
    );
    let mut finding = Finding::new(Kind::UpdateUnused, address, &operation.position, message)
        .suspected_if(!write.is_own_operation(argument));
    if write.is_own_operation(argument) {
        finding = finding.repaired_by(element_requests::repairs(subject, argument, operation));
    }
    let in_place = format!(
        "`{address}` changes in place, and an apply fails if the API rejects the new value"
    );
    Some(
        finding
            .repaired_by(write.follow_up(subject, argument))
            .with_outcomes(
                in_place,
                format!("a change of `{address}` destroys the {noun} and creates another"),
            ),
    )
}

/// `load balancer` for `acme_load_balancer`.
fn noun(subject: &Subject<'_>) -> String {
    let prefix = format!("{}_", subject.audit.provider.name);
    let name = subject.type_name.strip_prefix(&prefix);
    name.unwrap_or(subject.type_name).replace('_', " ")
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
        "Changing `{address}` destroys the {}. Is it the same value as `{}`, which `{}` takes?",
        noun(subject),
        twin.name,
        update.call()
    );
    let finding = Finding::new(Kind::UpdateUnused, address, &update.position, message);
    argument.is_sent_argument().then_some(finding)
}
