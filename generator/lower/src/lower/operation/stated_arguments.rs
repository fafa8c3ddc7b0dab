//! Adds an argument for each new name that the mapping puts into a parameter of the create, such as `target_id` in
//! `query: {target_ids: "{target_id}"}`. A link may have its keys nowhere else.

use super::parameter;
use crate::infer;
use crate::lower::context::Subject;
use crate::lower::overrides::renaming;
use crate::model::{
    Attribute, AttributeMap, Fact, Kind, Operations, PlanRule, Presence, Returned, Sent, Topic,
};
use crate::openapi::{Location, Operation};
use tfsdk_conventions::{id, placeholder};

/// Whether the read's `where` names an attribute that only a parameter can supply.
pub fn are_compared(subject: Subject<'_>, attributes: &AttributeMap) -> bool {
    let read = subject.step(|entry| &entry.read);
    let mut names = read.into_iter().flat_map(|read| read.same.values());
    names.any(|name| is_new(subject, attributes, name))
}

fn is_new(subject: Subject<'_>, attributes: &AttributeMap, name: &str) -> bool {
    let Some(entry) = subject.entry else {
        return false;
    };
    let name = renaming::original(entry, attributes, name);
    let is_extra = entry.attributes.get(name).is_some_and(|one| one.extra);
    !name.contains('.') && !attributes.contains_key(name) && !is_extra
}

/// Adds the arguments, and returns whether there were any.
pub fn add(subject: Subject<'_>, create: &Operation, attributes: &mut AttributeMap) -> bool {
    let Some(entry) = subject.step(|entry| &entry.create) else {
        return false;
    };
    let count = attributes.len();
    for (location, values) in [
        (Location::Query, &entry.query),
        (Location::Header, &entry.headers),
        (Location::Cookie, &entry.cookies),
    ] {
        for (parameter, value) in values {
            let name = placeholder::address(value);
            // Any other name is a misspelled attribute.
            let is_meant = |name: &&str| {
                is_key(subject, name)
                    || crate::naming::attribute(parameter).is_ok_and(|own| own == *name)
            };
            if let Some(name) = name
                .filter(|name| is_new(subject, attributes, name))
                .filter(is_meant)
            {
                let argument = argument(subject, create, (location, parameter), name);
                attributes.insert(name.to_owned(), argument);
            } else if let Some(name) = name {
                make_configurable(subject, create, (location, parameter), name, attributes);
            }
        }
    }
    attributes.len() > count
}

/// Makes the attribute `name` an argument if only responses have it, since the create could send no value otherwise.
fn make_configurable(
    subject: Subject<'_>,
    create: &Operation,
    parameter: (Location, &str),
    name: &str,
    attributes: &mut AttributeMap,
) {
    let name = subject
        .entry
        .map_or(name, |entry| renaming::original(entry, attributes, name));
    let is_result = |attribute: &&mut Attribute| {
        attribute.presence == Presence::Computed
            && attribute.kind.object().is_none()
            && !attribute.is(Fact::FillsId)
            && !attribute.handling.identifies
            && !id::PLAIN.contains(&name)
    };
    let Some(attribute) = attributes.get_mut(name).filter(is_result) else {
        return;
    };
    let sent = argument(subject, create, parameter, name);
    // Configurations without it stay valid, since a server may not insist on a required parameter.
    (attribute.presence, attribute.plan) = (Presence::OptionalComputed, PlanRule::KeepsPriorValue);
    (attribute.sent, attribute.replaces) = (Sent::Never, true);
    attribute.redecide(&[Topic::PRESENCE, Topic::PLAN]);
    attribute.reasons.extend(sent.reasons.last().cloned());
    if sent.presence == Presence::Required {
        let because = format!("`{}` requires it", create.call());
        attribute.reasons.push(Fact::Needed.because(because));
    }
}

/// Whether the read or the delete of the entry names it too.
fn is_key(subject: Subject<'_>, name: &str) -> bool {
    let steps = [
        subject.step(|entry| &entry.read),
        subject.step(|entry| &entry.delete),
    ];
    steps.into_iter().flatten().any(|step| {
        step.placeholders().any(|own| own == name) || step.same.values().any(|own| own == name)
    })
}

fn argument(
    subject: Subject<'_>,
    create: &Operation,
    (location, parameter): (Location, &str),
    name: &str,
) -> Attribute {
    let declared = (create.parameters_in(location))
        .find(|declared| super::parameter::is_named(declared, parameter));
    let is_key = is_key(subject, name);
    let presence = match is_key || declared.is_some_and(|one| one.required) {
        true => Presence::Required,
        false => Presence::Optional,
    };
    let because = format!(
        "the mapping sends it as `{parameter}` of `{}`",
        create.call()
    );
    let reason = Fact::MappedParameter.because(because);
    let mut attribute = match declared {
        Some(declared) => parameter::attribute(subject.context.api, declared, name, presence, None),
        None => Attribute {
            presence,
            sent: Sent::Never,
            returned: Returned::Never,
            ..Attribute::default()
        },
    };
    // A key is one element of a parameter that takes several.
    if let Kind::List(element) | Kind::Set(element) = &attribute.kind
        && is_key
        && element.is_scalar()
    {
        attribute.kind = Kind::clone(element);
        attribute.validators.clear();
    }
    attribute.wire = name.to_owned();
    attribute.replaces = true;
    attribute.reasons.push(reason);
    attribute
}

/// The required arguments of a link that its create and its delete both send, or that its read compares.
pub fn keys_of_link(operations: &Operations, attributes: &mut AttributeMap) -> Vec<String> {
    let compared = operations.read.iter().flat_map(|read| read.among.values());
    let deleted = operations.delete.iter().flat_map(|delete| delete.inputs());
    let later = Vec::from_iter(compared.map(String::as_str).chain(deleted));
    let mut keys = Vec::new();
    for name in operations
        .create
        .inputs()
        .filter(|name| later.contains(name))
    {
        let key = attributes.get_mut(name);
        let key = key.filter(|key| key.presence == Presence::Required && !key.sensitive);
        if let Some(key) = key.filter(|_| !keys.iter().any(|known| known == name)) {
            key.replaces = true;
            if key.kind.is_scalar() {
                key.reasons.push(infer::reason(
                    "identity.link",
                    "it names a side of the link",
                ));
                keys.push(name.to_owned());
            }
        }
    }
    keys
}
