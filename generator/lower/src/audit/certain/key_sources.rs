//! Does every key that a request needs have a source, in the configuration or in a documented response?
//!
//! | `GET /pets/{id}` needs `id`, and `POST /pets` returns | Finding |
//! | --- | --- |
//! | `{"id": 7}`, a link to the pet, or a `Location` header | None |
//! | `{"petId": 7}` | The provider has to guess the id |
//! | `{"done": true}` | A new pet may be orphaned |

use crate::audit::subject::{Member, Step, Subject, pointer};
use crate::audit::{Finding, Kind, Repair};
use crate::fit::Role;
use crate::fit::body::{Body, is_sent};
use crate::lexicon::{has_phrase, ids};
use crate::mapping::keys::{ResourceKey, SettingsKey};
use crate::model::{Fact, LifeStep, Presence, Resource, Sign, Topic, Wait};
use crate::naming::{fold, singular};
use crate::openapi::{Location, Method, Shape};
use crate::source::{Pointer, Tree};
use tfsdk_conventions::suggestion::Value;
use tfsdk_conventions::{envelope, id};

/// Where the provider gets the value of a key.
enum Source {
    /// The configuration has it, or the document shows the way to it.
    Known,
    /// It tries the value at this place of the create's response, which has another name.
    Guessed(String),
}

pub fn check(subject: &Subject<'_>) -> Vec<Finding> {
    let mut found = Vec::new();
    for step in subject.steps.iter().filter(|one| one.role != Role::Create) {
        for key in needed(*step).filter_map(|address| subject.member(address)) {
            match source(subject, *step, key) {
                Some(Source::Known) => {}
                Some(Source::Guessed(place)) => found.push(guessed_key(subject, key, place)),
                None => found.push(missing_key(subject, *step, key)),
            }
        }
    }
    found
}

/// The finding about an id that only the server can assign.
pub fn of_assigned_id(subject: &Subject<'_>) -> Option<Finding> {
    let id = subject.id()?;
    if id.attribute.presence != Presence::Computed {
        return None;
    }
    let mut found = check(subject).into_iter();
    found.find(|finding| finding.subject == id.address)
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

fn source(subject: &Subject<'_>, step: Step<'_>, key: &Member<'_>) -> Option<Source> {
    let resource = subject.resource;
    let attribute = key.attribute;
    let is_configured = matches!(attribute.presence, Presence::Required | Presence::Constant)
        || attribute.default.is_some()
        || resource.from_provider.contains_key(&key.address);
    // A key that no property has is named after its parameter, in braces.
    let is_in = |body: &Body| {
        !attribute.wire.starts_with('{') && key.in_response(subject.api, body).exists()
    };
    let is_returned = || match step.role {
        Role::Read => is_in(&subject.created),
        _ => is_in(&subject.created) || is_in(&subject.read),
    };
    if is_configured || !resource.hooks.is_empty() || is_returned() {
        return Some(Source::Known);
    }
    if !subject.is_id(&key.address) {
        return None;
    }
    if is_id_obtained(subject, key) {
        return Some(Source::Known);
    }
    // The values of the response are those of the task.
    if task_polls(resource).next().is_some() {
        return None;
    }
    tried_id(subject, key)
}

/// Whether the document or the mapping shows another way to the new object's id than the attribute's own property.
fn is_id_obtained(subject: &Subject<'_>, key: &Member<'_>) -> bool {
    let resource = subject.resource;
    let create = subject.create;
    // Whoever writes a wait knows how it ends.
    let is_wait_mapped =
        (resource.reasons.iter()).any(|one| one.is_about(Topic::WAIT) && one.is_mapped());
    let polls_id = task_polls(resource).any(|wait| is_wait_mapped || !wait.result.is_empty());
    let mut headers = create
        .documented
        .responses
        .iter()
        .flat_map(|one| &one.headers);
    let is_in_example = subject
        .response_examples(create.documented)
        .iter()
        .any(|(example, _)| {
            let object = example.at(&pointer(&create.call.unwraps));
            let wire = key.attribute.wire.trim_matches(['{', '}']);
            let has_id = |one: &Tree| one.at(&pointer(wire)).or(one.get("id")).is_some();
            object.is_some_and(|one| has_id(one) || one.get("data").is_some_and(has_id))
        });
    create.call.told.is_some()
        || resource.find.is_some() && key.attribute.is_readable()
        || polls_id
        || headers.any(|name| name.eq_ignore_ascii_case("location"))
        || is_in_example
}

/// The waits that follow the create's task.
fn task_polls(resource: &Resource) -> impl Iterator<Item = &Wait> {
    resource.waiting.waits.iter().filter(|wait| {
        wait.after.contains(&LifeStep::Create) && !matches!(wait.sign, Sign::Attribute(_))
    })
}

/// What the provider finds when it tries the values of the create's response as the id.
fn tried_id(subject: &Subject<'_>, key: &Member<'_>) -> Option<Source> {
    let parameter = fold(id_parameter(subject, key)?);
    let response = Body::response(subject.api, Some(subject.create.documented), "");
    if allows_string_or_number(&response) {
        return Some(Source::Known);
    }
    let tried = candidates(subject, &response, &parameter, (&Pointer::root(), 0));
    if tried.is_empty() {
        return None;
    }
    // Users can configure any other key, and `find` confirms a guess.
    if key.attribute.presence != Presence::Computed || subject.resource.find.is_some() {
        return Some(Source::Known);
    }
    if key.attribute.is(Fact::PathParameter)
        && let Some(place) = id_in_response(subject, key)
    {
        return Some(Source::Guessed(place));
    }
    let is_known = |one: &Source| match one {
        Source::Known => true,
        Source::Guessed(place) => place.rsplit('/').next() == Some(&key.attribute.wire),
    };
    if tried.iter().any(is_known) {
        return Some(Source::Known);
    }
    tried.into_iter().next()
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

fn allows_string_or_number(body: &Body) -> bool {
    (body.schemas.iter()).any(|one| {
        matches!(
            one.shape,
            Shape::String | Shape::Integer | Shape::Number | Shape::Scalar(_)
        )
    })
}

/// The values that the provider tries as the id, by reading the object with each: those that are named like an id or a
/// link, also inside an envelope that is no argument. `body` is the part of the response `at` that place.
fn candidates(
    subject: &Subject<'_>,
    body: &Body,
    parameter: &str,
    (at, depth): (&Pointer, usize),
) -> Vec<Source> {
    const DEEPEST: usize = 3;
    let api = subject.api;
    let is_noun = |name: &str| name.len() > 2 && fold(subject.type_name).ends_with(name);
    let is_owner = |owner: &str| {
        is_noun(owner) || matches!(owner, "" | "resource" | "object" | "entity" | "target")
    };
    let names = body.names(api);
    let mut found = Vec::new();
    for name in &names {
        let (folded, mut place) = (fold(name), at.child(name));
        let mut value = body.at(api, pointer("").child(name).as_str());
        if allows_string_or_number(&value) {
            let mut owners = id::in_responses().filter_map(|id| folded.strip_suffix(id));
            if folded == parameter || id::is_self_link(&folded) {
                found.push(Source::Known);
            } else if owners.any(is_owner) {
                found.push(Source::Guessed(place.to_string()));
            }
            continue;
        }
        if value
            .schemas
            .iter()
            .any(|one| matches!(one.shape, Shape::Array(_)))
        {
            (value, place) = (value.elements(api), place.child("0"));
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
        if !is_envelope || depth >= DEEPEST {
            continue;
        }
        match value.is_free_form() {
            true => found.push(Source::Known),
            false => found.extend(candidates(subject, &value, parameter, (&place, depth + 1))),
        }
    }
    found
}

fn guessed_key(subject: &Subject<'_>, key: &Member<'_>, place: String) -> Finding {
    let (create, address) = (subject.create.documented, &key.address);
    let message = format!(
        "the response of `{}` does not have `{address}`, so the provider has to guess it; it seems to be at `{place}`",
        create.call()
    );
    let finding = Finding::new(Kind::KeyMissing, address, &create.position, message);
    finding.repaired_by([Repair::entry(ResourceKey::Id, place)])
}

fn missing_key(subject: &Subject<'_>, step: Step<'_>, key: &Member<'_>) -> Finding {
    let create = subject.create.documented;
    let address = &key.address;
    let lack = match create.success() {
        Some(_) if subject.created.is_free_form() => {
            format!("the response of `{}` names no properties", create.call())
        }
        Some(_) => format!("the response of `{}` does not have it", create.call()),
        None => match create.unsupported().filter(|media| !media.is_empty()) {
            Some(media) => format!("`{}` returns `{media}`, which is not JSON", create.call()),
            None => format!("`{}` documents no JSON response", create.call()),
        },
    };
    let setting = match key.attribute.presence {
        Presence::Computed => "it cannot be configured",
        _ => "it is optional",
    };
    let call = step.documented.call();
    let cause = format!("`{call}` needs `{address}`, but {setting} and {lack}");
    let message = format!("{cause}, so a new object may be orphaned");
    let mut repairs = Vec::new();
    if subject.is_id(address) {
        repairs.extend(
            id_in_response(subject, key).map(|place| Repair::entry(ResourceKey::Id, place)),
        );
        repairs.extend(lookup(subject));
    }
    if is_sent(key.attribute) && id::NATURAL.contains(&key.name) {
        repairs.insert(0, Repair::rule(&[address], SettingsKey::Required, true));
    }
    let mut finding = Finding::new(Kind::KeyMissing, address, &create.position, message);
    // A finished task may have the id, although its schema does not show where.
    let is_polled = task_polls(subject.resource).next().is_some();
    let is_never_returned = !is_polled && is_response_complete(subject);
    if is_never_returned && repairs.is_empty() {
        finding.why_orphaned = Some(cause);
    }
    let is_certain = key.attribute.presence == Presence::Computed && is_never_returned;
    finding.repaired_by(repairs).certain_if(is_certain)
}

/// Whether the document can be believed that the create returns no more than it shows. Many omit a response or a
/// `Location` header, in which the provider would still find the id.
fn is_response_complete(subject: &Subject<'_>) -> bool {
    const FEWEST: usize = 4;
    let api = subject.api;
    let create = subject.create.documented;
    let response = Body::response(api, Some(create), "");
    if has_phrase(&create.description, &["header"]) {
        return false;
    }
    if response.exists() && !response.is_free_form() {
        // A schema that requests share often omits the id, which the server does return.
        let is_object = subject.created.names(api) == subject.read.names(api);
        return !is_object;
    }
    if create.responses.iter().all(|one| one.status == "204") {
        return !create.responses.is_empty();
    }
    let posts = Vec::from_iter(
        api.operations
            .iter()
            .filter(|one| one.method == Method::Post),
    );
    let described = posts.iter().filter(|one| {
        let response = Body::response(api, Some(one), "");
        response.exists() && !response.is_free_form()
    });
    described.count() >= FEWEST.max(posts.len() / 2)
}

/// The only property of the create's response, at its top or one level down, that is named like the object's id.
fn id_in_response(subject: &Subject<'_>, key: &Member<'_>) -> Option<String> {
    let api = subject.api;
    let response = Body::response(api, Some(subject.create.documented), "");
    let is_own = |name: &str| {
        let folded = fold(name);
        let mut owners = id::OPAQUE.iter().filter_map(|id| folded.strip_suffix(id));
        folded == fold(key.name) || owners.any(|owner| means_new_object(subject, owner))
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

/// Whether the start of a folded name, such as `newpet` in `newPetId`, means the new object and not a request or a task.
fn means_new_object(subject: &Subject<'_>, owner: &str) -> bool {
    let mut prefixes = ids::NEW_ID_WORDS.iter();
    let noun = prefixes.find_map(|word| owner.strip_prefix(word));
    let is_own = |noun: &str| {
        matches!(noun, "" | "entity") || fold(subject.type_name).ends_with(&singular(noun))
    };
    is_own(owner) || noun.is_some_and(is_own)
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
    Some(Repair::entry(ResourceKey::Find, find))
}
