//! Does each request address the object by its own key?

use super::words;
use crate::audit::subject::{Step, Subject};
use crate::audit::{Finding, Kind, Repair};
use crate::fit::Role;
use crate::fit::body::Body;
use crate::lexicon::{first_sentence, has_phrase, last_word, split, writes};
use crate::model::{self, LifeStep, Presence, Sign};
use crate::naming::{fold, singular};
use crate::openapi::{Location, Shape};
use gen_input::mapping::keys::ResourceKey;
use tfsdk_conventions::{Safeguard, is_listed};

pub fn check(subject: &Subject<'_>) -> Vec<Finding> {
    let later = subject.steps.iter().filter(|one| one.role != Role::Create);
    let mut found = Vec::from_iter(later.clone().filter_map(|step| reused_key(*step)));
    let requests = later.clone().copied().chain(further_steps(subject));
    found.extend(requests.filter_map(|step| key_in_other_collection(subject, step)));
    found.extend(later.filter_map(|step| unlike_parameter(subject, *step)));
    found.extend(foreign_key(subject));
    found.extend(key_of_task(subject));
    found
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

/// The follow-up requests, further reads, requests for members, and `find`.
fn further_steps<'a>(subject: &Subject<'a>) -> Vec<Step<'a>> {
    let resource = subject.resource;
    let follow_ups = resource
        .operations
        .then
        .iter()
        .map(|then| (Role::Then, &then.call));
    let calls = follow_ups.chain(resource.find.iter().map(|call| (Role::Find, call)));
    let steps = calls.filter_map(|(role, call)| {
        let documented = *subject.audit.operations.get(&call.call())?;
        Some(Step {
            role,
            call,
            documented,
        })
    });
    steps.collect()
}

/// A key fills a parameter of another collection only because both are called `id`: `POST /makers/{id}/notify` beside
/// `/crates/{id}`. The last parameter of an update or a delete addresses the object, wherever it is.
fn key_in_other_collection(subject: &Subject<'_>, step: Step<'_>) -> Option<Finding> {
    let item = subject.resource.item()?;
    let is_write = matches!(step.role, Role::Update | Role::Delete);
    let mut all = subject
        .resource
        .unexplained(subject.type_name, step.call)
        .into_iter();
    let guess = all.find(|one| {
        let name = &one.slot.name;
        let is_by_name = name == one.address || item.path_parameters.contains_key(name);
        let is_last = one.position + 1 == step.call.path_parameters.len();
        is_by_name && !one.slot.is_specific() && one.slot.follows_plural && !(is_write && is_last)
    })?;
    let message = format!(
        "`{}` fills `{{{}}}` of `{}`, which may take the key of a `{}`; if so, write the attribute that has it into the path",
        guess.address,
        guess.slot.name,
        step.documented.call(),
        guess.slot.noun
    );
    let finding = Finding::new(
        Kind::KeyMissing,
        guess.address,
        &step.documented.position,
        message,
    );
    Some(finding)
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
    // `{external_tenant_id}` is the tenant's `external_id`.
    if fold(parameter) == format!("{other}{own}id") {
        return None;
    }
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

/// A name fills a parameter that takes an id, or the reverse.
fn unlike_parameter(subject: &Subject<'_>, step: Step<'_>) -> Option<Finding> {
    let key = subject.id()?;
    let address = &key.address;
    let (parameter, _) = step
        .call
        .path_parameters
        .iter()
        .find(|(_, own)| *own == address)?;
    let declared = step.documented.parameter_in(Location::Path, parameter)?;
    if key.attribute.is_mapped() || subject.create.call.inputs().any(|one| one == address) {
        return None;
    }
    let words = split(&format!(
        "{parameter} {}",
        first_sentence(&declared.description)
    ));
    let takes_name = words
        .iter()
        .any(|word| is_listed(word, words::NATURAL_KEYS));
    let takes_id = words
        .iter()
        .any(|word| writes::is_opaque_id(word) || word == "identifier");
    let schemas = Body::parameter(subject.api, step.documented, parameter).schemas;
    let is_typed = schemas
        .iter()
        .any(|one| matches!(one.shape, Shape::Integer | Shape::Number) || one.format == "uuid");
    let is_text = key.is_sent_argument()
        && key.attribute.kind == model::Kind::String
        && !writes::is_opaque_id(key.name);
    let is_other = fold(parameter) != fold(key.name) && key.name == "name";
    let top = subject
        .members
        .iter()
        .filter(|one| one.outer.is_empty() && one.address != *address);
    let (wanted, better) = if is_text && takes_id && !takes_name && (is_typed || is_other) {
        let mut ids = top.filter(|one| one.attribute.presence == Presence::Computed);
        (
            "an id",
            ids.find(|one| is_listed(one.name, words::ASSIGNED_IDS)),
        )
    } else if writes::is_opaque_id(key.name)
        && is_listed(&last_word(parameter), words::NATURAL_KEYS)
        && !takes_id
        && !is_typed
    {
        let mut names = top;
        (
            "a name",
            names.find(|one| last_word(one.name) == last_word(parameter)),
        )
    } else {
        return None;
    };
    let message = format!(
        "`{address}` fills `{{{parameter}}}` of `{}`, which takes {wanted}",
        step.documented.call()
    );
    let finding = Finding::new(Kind::KeyMissing, address, &declared.position, message);
    Some(finding.repaired_by(better.map(|one| Repair::entry(ResourceKey::Id, one.name))))
}

/// The create returns a task, whose id is taken for that of the object.
fn key_of_task(subject: &Subject<'_>) -> Option<Finding> {
    let resource = subject.resource;
    let key = subject.id()?;
    let is_task = |body: &Body| {
        let mut names = body.schemas.iter().filter_map(|one| one.name());
        names.any(|name| has_phrase(&name, words::TASKS))
    };
    // Without the safeguard, any poll ends the question.
    let safeguards = subject.audit.provider.safeguards(Safeguard::OTHER_TYPES);
    let needs_result = safeguards.contains(&Safeguard::KnownOutcomes);
    let mut polls = resource.waiting.waits.iter().filter(|wait| {
        wait.after.contains(&LifeStep::Create) && !matches!(wait.sign, Sign::Attribute(_))
    });
    let is_polled = polls.clone().next().is_some();
    if polls.any(|wait| !needs_result || !wait.result.is_empty())
        || resource.find.is_some()
        || subject.create.call.told.is_some()
        || key.attribute.presence != Presence::Computed
        || !is_task(&subject.created)
        || is_task(&subject.read)
        || has_phrase(subject.type_name, words::TASKS)
        || !key.in_response(subject.api, &subject.created).exists()
    {
        return None;
    }
    let create = subject.create.documented;
    let fault = match is_polled {
        true => "but its wait has no `result` with the id of the new object".to_owned(),
        false => format!(
            "whose `{}` is taken for that of the new object",
            key.address
        ),
    };
    let message = format!("`{}` returns a task, {fault}", create.call());
    Some(Finding::new(
        Kind::KeyMissing,
        &key.address,
        &create.position,
        message,
    ))
}
