//! Does every key that a request needs have a source, in the configuration or in a documented response? And can a read
//! that searches a list find the object?

use super::subject::{Member, Step, Subject, pointer};
use super::{Finding, Kind, Repair, words};
use crate::fit::Role;
use crate::fit::body::{Body, is_sent};
use crate::model::{self, LifeStep, Presence, Sign};
use crate::naming::{fold, singular};
use crate::openapi::{Location, Shape};
use crate::source::Tree;
use tfsdk_conventions::suggestion::Value;
use tfsdk_conventions::{envelope, id};

pub fn check(subject: &Subject<'_>) -> Vec<Finding> {
    let mut found = Vec::new();
    for step in subject.steps.iter().filter(|one| one.role != Role::Create) {
        let keys = needed(*step).filter_map(|address| subject.member(address));
        let missing = keys.filter(|key| !has_source(subject, *step, key));
        found.extend(missing.map(|key| missing_key(subject, *step, key)));
        found.extend(reused_key(*step));
    }
    found.extend(foreign_key(subject));
    found.extend(subject.step(Role::Read).and_then(first_page));
    found
}

/// The attributes without which the request cannot be built, or its object not be found.
fn needed(step: Step<'_>) -> impl Iterator<Item = &String> {
    let required = step.call.query.iter().filter(move |(name, _)| {
        let parameter = step.documented.parameter_in(Location::Query, name);
        parameter.is_some_and(|one| one.required)
    });
    (step.call.path_parameters.values())
        .chain(step.call.among.values())
        .chain(required.filter_map(|(_, value)| value.attribute()))
}

fn has_source(subject: &Subject<'_>, step: Step<'_>, key: &Member<'_>) -> bool {
    let resource = subject.resource;
    let attribute = key.attribute;
    let is_configured = matches!(attribute.presence, Presence::Required | Presence::Constant)
        || attribute.default.is_some()
        || resource.from_provider.contains_key(&key.address);
    // A key that no property has is named after its parameter, in braces.
    let is_in = |body: &Body| {
        !attribute.wire.starts_with('{') && key.in_response(subject.api, body).exists()
    };
    is_configured
        || !resource.hooks.is_empty()
        || is_in(&subject.created)
        || step.role != Role::Read && is_in(&subject.read)
        || resource.import.last() == Some(&key.address) && is_id_obtained(subject, key)
}

/// Whether the provider has another way to the new object's id than the attribute's own property.
fn is_id_obtained(subject: &Subject<'_>, key: &Member<'_>) -> bool {
    let resource = subject.resource;
    let create = subject.create;
    let polls_task = resource.waiting.waits.iter().any(|wait| {
        wait.after.contains(&LifeStep::Create) && !matches!(wait.sign, Sign::Attribute(_))
    });
    let mut headers = create
        .documented
        .responses
        .iter()
        .flat_map(|one| &one.headers);
    let is_in_example = response_examples(subject).any(|example| {
        let object = example.at(&pointer(&create.call.unwraps));
        object.is_some_and(|one| one.at(&pointer(&key.attribute.wire)).is_some())
    });
    create.call.told.is_some()
        || resource.find.is_some() && key.attribute.is_readable()
        || polls_task
        || headers.any(|name| name.eq_ignore_ascii_case("location"))
        || is_in_example
        || id_parameter(subject, key).is_some_and(|parameter| {
            let response = Body::response(subject.api, Some(create.documented), "");
            is_scalar(&response) || has_candidate(subject, &response, &fold(parameter), 0)
        })
}

/// The examples of the create's responses, also of those without a schema.
fn response_examples<'a>(subject: &'a Subject<'_>) -> impl Iterator<Item = Tree> + 'a {
    let create = subject.create.documented;
    create.responses.iter().flat_map(move |response| {
        let content = (create.position.child("responses"))
            .child(&response.status)
            .child("content");
        response.content.iter().filter_map(move |media| {
            let bare = content.child(&media.name).child("example");
            let file = subject.api.sources.file(bare.file);
            let described = subject.example(media).map(|(example, _)| example);
            described.or_else(|| file.at(&bare.pointer).cloned())
        })
    })
}

/// The parameter that the key fills in the object's own URL.
fn id_parameter<'a>(subject: &Subject<'a>, key: &Member<'_>) -> Option<&'a String> {
    let mut parameters = subject
        .resource
        .operations
        .direct_read()?
        .path_parameters
        .iter();
    parameters
        .find(|(_, own)| **own == key.address)
        .map(|(name, _)| name)
}

fn is_scalar(body: &Body) -> bool {
    (body.schemas.iter()).any(|one| {
        matches!(
            one.shape,
            Shape::String | Shape::Integer | Shape::Number | Shape::Scalar(_)
        )
    })
}

/// Whether the response has a value that the provider tries as the id, by reading the object with it: one that is named
/// like an id or a link, also inside an envelope that is no argument.
fn has_candidate(subject: &Subject<'_>, body: &Body, parameter: &str, depth: usize) -> bool {
    const DEEPEST: usize = 3;
    let api = subject.api;
    let is_noun = |name: &str| name.len() > 2 && fold(subject.type_name).ends_with(name);
    let names = body.names(api);
    names.iter().any(|name| {
        let folded = fold(name);
        let mut value = body.at(api, pointer("").child(name).as_str());
        if is_scalar(&value) {
            let mut owners = id::in_responses().filter_map(|id| folded.strip_suffix(id));
            return folded == parameter
                || id::is_self_link(&folded)
                || owners.any(|owner| {
                    owner.is_empty()
                        || is_noun(owner)
                        || matches!(owner, "resource" | "object" | "entity" | "target")
                });
        }
        if value
            .schemas
            .iter()
            .any(|one| matches!(one.shape, Shape::Array(_)))
        {
            value = value.elements(api);
        }
        let mut attributes = subject.resource.attributes.values();
        let is_argument =
            attributes.any(|one| one.wire == *name && one.presence != Presence::Computed);
        let is_envelope = match is_argument {
            true => envelope::is_generic(&folded),
            false => {
                is_noun(&folded)
                    || folded == "result"
                    || envelope::may_hold_id(&folded)
                    || names.len() == 1
            }
        };
        is_envelope
            && depth < DEEPEST
            && (value.is_free_form() || has_candidate(subject, &value, parameter, depth + 1))
    })
}

fn missing_key(subject: &Subject<'_>, step: Step<'_>, key: &Member<'_>) -> Finding {
    let create = subject.create.documented;
    let address = &key.address;
    let lack = match create.success() {
        Some(_) if subject.created.is_free_form() => {
            format!("the response of `{}` names no properties", create.call())
        }
        Some(_) => format!("the response of `{}` does not have it", create.call()),
        None => format!("`{}` documents no JSON response", create.call()),
    };
    let setting = match key.attribute.presence {
        Presence::Computed => "it cannot be configured",
        _ => "it is optional",
    };
    let message = format!(
        "`{}` needs `{address}`, but {setting} and {lack}, so a new object may be orphaned",
        step.documented.call()
    );
    let mut repairs = Vec::new();
    if subject.resource.import.last() == Some(address) {
        repairs.extend(id_in_response(subject, key).map(|place| Repair::entry("id", place)));
        repairs.extend(lookup(subject));
    }
    if is_sent(key.attribute) && id::NATURAL.contains(&key.name) {
        repairs.insert(0, Repair::rule(&[address], "required", true));
    }
    Finding::new(Kind::KeyMissing, address, &create.position, message).repaired_by(repairs)
}

/// The only property of the create's response, at its top or one level down, that is named like the object's id.
fn id_in_response(subject: &Subject<'_>, key: &Member<'_>) -> Option<String> {
    let api = subject.api;
    let response = Body::response(api, Some(subject.create.documented), "");
    let is_own = |name: &str| {
        let folded = fold(name);
        let noun = folded.strip_suffix("id").filter(|noun| !noun.is_empty());
        folded == fold(key.name)
            || folded == "id"
            || noun.is_some_and(|noun| fold(subject.type_name).ends_with(noun))
    };
    let is_envelope = |name: &str| {
        envelope::is_generic(&fold(name)) || fold(subject.type_name).ends_with(&fold(name))
    };
    let mut places = Vec::new();
    for name in response.names(api) {
        let outer = pointer("").child(&name);
        if is_own(&name) {
            places.push(outer);
        } else if is_envelope(&name) {
            let inner = response.at(api, outer.as_str()).names(api);
            places.extend(
                inner
                    .iter()
                    .filter(|one| is_own(one))
                    .map(|one| outer.child(one)),
            );
        }
    }
    match &places[..] {
        [only] => Some(only.to_string()),
        _ => None,
    }
}

/// A search of the list for a required name.
fn lookup(subject: &Subject<'_>) -> Option<Repair> {
    let operations = &subject.resource.operations;
    let searched = operations
        .read
        .as_ref()
        .filter(|read| !read.among.is_empty());
    let list = operations.list.as_ref().or(searched)?;
    let (name, attribute) = id::UNIQUE.iter().find_map(|name| {
        let attribute = subject.resource.attributes.get(*name)?;
        let is_usable = attribute.presence == Presence::Required && attribute.is_readable();
        is_usable.then_some((*name, attribute))
    })?;
    let condition = Value::object([(attribute.wire.as_str(), name.into())]);
    let find = Value::object([("list", list.call().into()), ("where", condition)]);
    Some(Repair::entry("find", find))
}

/// One attribute fills the parameters of both an object and its parent.
fn reused_key(step: Step<'_>) -> Option<Finding> {
    let all = &step.call.path_parameters;
    // The `{id}` of a list's parent is not the `id` of its element.
    let in_elements = step
        .call
        .among
        .iter()
        .filter(|(property, _)| *property == "id");
    let (first, second, address) = all.iter().find_map(|(first, address)| {
        let others = all.iter().filter(|(other, _)| *other != first);
        let (second, _) = others
            .chain(in_elements.clone())
            .find(|(_, own)| *own == address)?;
        Some((first, second, address))
    })?;
    let message = format!(
        "`{address}` stands for two objects in `{}`: the `{{{first}}}` of one, and the `{second}` of another",
        step.documented.call()
    );
    Some(Finding::new(
        Kind::KeyMissing,
        address,
        &step.documented.position,
        message,
    ))
}

/// The object's own key is filled with the id of an object that it refers to.
fn foreign_key(subject: &Subject<'_>) -> Option<Finding> {
    let read = subject
        .step(Role::Read)
        .filter(|one| one.call.among.is_empty())?;
    let create = subject.create.call;
    let (collection, last) = read.call.path.trim_end_matches('/').rsplit_once('/')?;
    let parameter = last.strip_prefix('{')?.split_once('}')?.0;
    let key = subject.member(read.call.path_parameters.get(parameter)?)?;
    let noun = |path: &str| {
        singular(&fold(
            path.trim_end_matches('/')
                .rsplit('/')
                .next()
                .unwrap_or_default(),
        ))
    };
    let is_collection =
        create.method == model::Method::Post && noun(&create.path) == noun(collection);
    if !is_collection {
        return None;
    }
    let address = &key.address;
    let own = words::owner_of_id(parameter)?;
    let other = words::owner_of_id(key.name)?;
    let is_configured = key.is_sent_argument() && key.attribute.presence == Presence::Required;
    if !is_configured || !noun(collection).ends_with(&own) || noun(collection).ends_with(&other) {
        return None;
    }
    let message = format!(
        "`{address}` identifies another object, but also fills `{{{parameter}}}` of `{}`, which may then find a wrong one",
        read.documented.call()
    );
    let position = &read.documented.position;
    Some(Finding::new(Kind::KeyMissing, address, position, message))
}

fn first_page(read: Step<'_>) -> Option<Finding> {
    let call: &model::Operation = read.call;
    let is_filtered = call.query.values().any(|one| one.attribute().is_some());
    if call.among.is_empty() || call.paging.is_some() || is_filtered {
        return None;
    }
    let mut parameters = read.documented.parameters_in(Location::Query);
    let (parameter, style) =
        parameters.find_map(|one| Some((one, words::paging_style(&one.name)?)))?;
    let message = format!(
        "the read searches only the first page of `{}`, which takes `{}`, so an object on a later page counts as deleted",
        read.documented.call(),
        parameter.name
    );
    let pagination = Value::object([(style, parameter.name.as_str().into())]);
    let repair = Value::object([
        ("call", read.documented.call().into()),
        ("pagination", pagination),
    ]);
    let finding = Finding::new(Kind::ReadFirstPage, "", &parameter.position, message);
    Some(finding.repaired_by([Repair::entry("list", repair)]))
}
