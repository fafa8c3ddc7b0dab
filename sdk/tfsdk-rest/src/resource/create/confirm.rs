//! Verifies the id of a new object by reading the object back. A create response may contain several values that could
//! be the id (*candidates*, collected in an [`Evidence`]), such as `id`, `uuid` and the `Location` header.

use super::identify::NewObject;
use super::response::is_unknown_in;
use super::{Creation, ORPHAN_ADVICE, conflict, observations, other_type};
use crate::declaration::Resource;
use crate::declaration::{Step, Told};
use crate::exchange::Exchange;
use crate::failure::{Failure, Observation};
use crate::resource::identity::evidence::{self, Candidate, Evidence, Likeness, Source};
use crate::resource::identity::{self};
use crate::resource::lookup::occupant;
use crate::resource::read;
use crate::resource::waiting::consistency;
use crate::value::{declared, look_up, member, put_into};
use crate::wire::request::argument;
use crate::wire::response::{Decoded, parse_quietly};
use tfsdk::Value;
use tfsdk::resource::CreateResponse;

/// Bounds the requests that one response can cause.
const MAX_CANDIDATES: usize = 4;

/// An id by which the object was read.
pub(crate) struct Confirmed<'e> {
    pub candidate: &'e Candidate,
    /// The state with that id.
    pub state: Value,
    read: Decoded,
}

/// The id candidates in the response; `None` if the request determined the id, or there is no read.
pub(super) fn evidence_of(creation: &Creation<'_>) -> Option<Evidence> {
    let declaration = creation.resource.declaration;
    declaration.binding.read.as_ref()?;
    let mut evidence =
        evidence::evidence(declaration).filter(|_| !occupant::is_created_in_place(declaration))?;
    let response = &creation.accepted.response;
    let own = match creation.operation.told {
        Some(Told::Header(name)) => Some(*name),
        _ => None,
    };
    for header in own.into_iter().chain(["Location", "Content-Location"]) {
        if let Some(url) = response.header(header) {
            evidence.add_link(&url, &format!("header:{header}"));
        }
    }
    // If the expression has failed, a read can still confirm an id of its input.
    let unconverted = || parse_quietly(response.unconverted.as_ref()?);
    if let Some(json) = parse_quietly(&response.body).or_else(unconverted) {
        let is_task = response.status == 202;
        let root = if is_task { Source::Hint } else { Source::Id };
        evidence.add_body(&json, creation.operation.unwraps, root);
    }
    Some(evidence)
}

/// Checks the new object's id by reading it, unless the id is certain. If only another candidate finds the object,
/// switches `object` and the state in `response` to that id. Fails if no id leads to the object.
pub(super) async fn confirm_id(
    creation: &Creation<'_>,
    evidence: &Evidence,
    object: &mut NewObject,
    response: &mut CreateResponse,
) -> Result<(), Failure> {
    let declaration = creation.resource.declaration;
    // An object that is still being created is read back after its operation.
    if object.underway.has_operations() || is_id_certain(creation, evidence, &object.state) {
        return Ok(());
    }
    let is_trusted =
        evidence.is_named_alike() && other_candidates(evidence, &object.state).next().is_none();
    if is_trusted && !other_type::may_be_of_other_type(creation, evidence, object) {
        return Ok(());
    }
    let exchange = creation.exchange;
    let link = other_candidates(evidence, &object.state).find(|one| one.source == Source::Link);
    let linked = link.and_then(|link| with_id(declaration, evidence, link, &object.state));
    response.created(linked.clone().unwrap_or_else(|| object.state.clone()));
    let expected = expected(creation, object);
    let (attributes, config) = (declaration.attributes, creation.request.config);
    let likeness = |read: &Decoded| Likeness::of(attributes, evidence.name, &expected, &read.value);
    let is_another = |read: &Decoded| {
        is_unknown_in(creation.request.plan, evidence.name)
            && likeness(read).is_another()
            && Likeness::of(attributes, evidence.name, config, &read.value).is_another()
    };
    let waits = polls_new_object(declaration);
    // After Ctrl-C, keep an id that no link contradicts. Tainting is no safer: the next apply would delete by it.
    let keeps_id_after_stop = || exchange.is_cut_short() && link.is_none();
    let mut retries = consistency::read_retries(declaration, exchange);
    loop {
        let mut read = read::fetch_main(declaration, exchange, &object.state).await;
        let is_match = matches!(&read, Ok(Some(read)) if likeness(read).different == 0 && (link.is_none() || likeness(read).same > 0));
        if !is_match
            && let Some(other) =
                first_confirmed(declaration, exchange, evidence, &object.state, &expected).await
        {
            // Both ids may be valid, and the first read too early.
            if !matches!(read, Ok(Some(_))) {
                read = read::fetch_main(declaration, exchange, &object.state).await;
            }
            match &read {
                Ok(Some(read))
                    if likeness(read) == likeness(&other.read)
                        && look_up(&read.value, evidence.name)
                            == look_up(&other.read.value, evidence.name) => {}
                Err(failure) if failure.is_transient() => {}
                _ => return switch_id(creation, evidence, other, object, response),
            }
        }
        match read {
            Ok(Some(read)) if is_another(&read) => {
                response.created(linked.unwrap_or_default());
                let failure = wrong_object_failure(creation, &object.state);
                return other_type::identify_by_values(creation, evidence, object, response)
                    .await
                    .ok_or(failure);
            }
            Ok(Some(read)) => {
                object.read = Some(read);
                return Ok(());
            }
            // The declared wait polls for longer.
            _ if waits => return Ok(()),
            _ if keeps_id_after_stop() => return Ok(()),
            Err(failure) if is_trusted => return Err(failure),
            Err(failure) => {
                let failure = failure.and(&format!(
                    "The object was created{}, but could not be read.",
                    label(creation)
                ));
                return Err(observations::with_id_advice(
                    declaration,
                    failure,
                    observations::suggest_id_source(creation),
                ));
            }
            Ok(None)
                if consistency::pause_for_new(
                    declaration,
                    exchange,
                    &mut retries,
                    &object.state,
                )
                .await => {}
            Ok(None) if keeps_id_after_stop() => return Ok(()),
            Ok(None) => {
                let failure = not_found_failure(creation, &object.state);
                return other_type::identify_by_values(creation, evidence, object, response)
                    .await
                    .ok_or(failure);
            }
        }
    }
}

/// Whether a declared wait reads the object after its create.
pub(super) fn polls_new_object(declaration: &'static Resource) -> bool {
    let mut waits = declaration.binding.waits.iter();
    waits.any(|wait| wait.is_after(Step::Create) && !wait.is_of_operation())
}

/// Gives an object without an id the first candidate by which it can be read.
pub(super) async fn take_candidate(
    creation: &Creation<'_>,
    evidence: &Evidence,
    object: &mut NewObject,
) {
    let declaration = creation.resource.declaration;
    let expected = expected(creation, object);
    let mut retries = consistency::read_retries(declaration, creation.exchange);
    let is_promising = evidence
        .candidates
        .iter()
        .any(|one| one.source <= Source::Id)
        || declaration.binding.find.is_none();
    let lenient = creation.exchange.lenient();
    while !evidence.candidates.is_empty() {
        if let Some(found) =
            first_confirmed(declaration, &lenient, evidence, &object.state, &expected).await
        {
            object.state = found.state;
            // Otherwise the object is read again once its id is stored, and a failed conversion is reported.
            if lenient.transforms.is_none() {
                object.read = Some(found.read);
            }
            return;
        }
        if !is_promising || !retries.pause().await {
            return;
        }
    }
}

/// The best candidate, other than the id in `state`, that reads an object like `expected`.
pub(crate) async fn first_confirmed<'e>(
    declaration: &'static Resource,
    exchange: &Exchange<'_>,
    evidence: &'e Evidence,
    state: &Value,
    expected: &Value,
) -> Option<Confirmed<'e>> {
    let attributes = declaration.attributes;
    let candidates = Vec::from_iter(other_candidates(evidence, state).take(MAX_CANDIDATES));
    for candidate in candidates {
        // APIs refuse an id of the wrong format with all kinds of statuses.
        if let Some(state) = with_id(declaration, evidence, candidate, state)
            && let Ok(Some(read)) = read::fetch_main(declaration, exchange, &state).await
            && Likeness::of(attributes, evidence.name, expected, &read.value)
                .confirms(candidate.source)
        {
            return Some(Confirmed {
                candidate,
                state,
                read,
            });
        }
    }
    None
}

fn with_id(
    declaration: &'static Resource,
    evidence: &Evidence,
    id: &Candidate,
    state: &Value,
) -> Option<Value> {
    let (mut state, id) = (state.clone(), evidence.value(id)?);
    put_into(declaration.attributes, &mut state, evidence.name, id);
    Some(state)
}

/// Switches `object` to the id of `found`. If the id was configured, saves that state and fails instead, because
/// Terraform accepts a state that differs from the plan only together with an error.
fn switch_id(
    creation: &Creation<'_>,
    evidence: &Evidence,
    found: Confirmed<'_>,
    object: &mut NewObject,
    response: &mut CreateResponse,
) -> Result<(), Failure> {
    let declaration = creation.resource.declaration;
    let exchange = creation.exchange;
    conflict::refuse_namesake(creation, &found.state)
        .inspect_err(|_| response.created(Value::Null))?;
    if is_unknown_in(creation.request.plan, evidence.name) {
        (object.state, object.read) = (found.state, Some(found.read));
        return Ok(());
    }
    let failure = Failure::new(format!(
        "The API created the object with an ID{} that differs from the configured one{}. The \
         resource is saved as tainted with the API's ID, so Terraform can destroy it. If the \
         API assigns IDs, remove `{}` from the configuration.",
        identity::shown_ids(declaration, exchange, &found.state),
        identity::shown_ids(declaration, exchange, &object.state),
        evidence.name
    ))
    .suggest(
        declaration.type_name,
        observations::proven_id(creation, evidence, found.candidate),
    );
    response.created(found.state);
    Err(failure.describing_state())
}

/// The error for a new object that the read does not find.
pub(super) fn not_found_failure(creation: &Creation<'_>, state: &Value) -> Failure {
    let declaration = creation.resource.declaration;
    let consistency = declaration.binding.consistency;
    // The provider has waited already, so a wrong id or read is likelier, unless the API is known to lag.
    let may_lag = match consistency {
        Some(own) => own.read_retry.as_secs() < 120,
        None => creation.accepted.response.status == 202,
    };
    let observation = observations::suggest_id_source(creation)
        .or(may_lag.then_some(Observation::NewObjectNotFound));
    let failure = Failure::new(format!(
        "{} was accepted, but the API reports that the new object{} does not exist. If that \
         ID is wrong, Terraform cannot destroy the object{}: run `terraform state rm`, \
             then {ORPHAN_ADVICE}.",
        creation.accepted.call,
        identity::shown_ids(declaration, creation.exchange, state),
        label(creation)
    ));
    observations::with_id_advice(declaration, failure, observation)
}

/// The error for a returned id that belongs to a different object.
fn wrong_object_failure(creation: &Creation<'_>, state: &Value) -> Failure {
    let declaration = creation.resource.declaration;
    let failure = Failure::new(format!(
        "{} was accepted, but the returned ID{} belongs to a different object, which the \
         provider did not change. The new object probably exists{}: {ORPHAN_ADVICE}.",
        creation.accepted.call,
        identity::shown_ids(declaration, creation.exchange, state),
        label(creation)
    ));
    observations::with_id_advice(
        declaration,
        failure,
        observations::suggest_id_source(creation),
    )
}

/// A configured value by which a person can find the object, formatted for messages, such as `name` = "Tea".
pub(super) fn label(creation: &Creation<'_>) -> String {
    let attributes = creation.resource.declaration.attributes;
    let titles = tfsdk_conventions::id::TITLES.iter().copied();
    let names = titles.chain(attributes.iter().map(|one| one.name));
    let mut shown =
        names.filter(|name| declared(attributes, name).is_some_and(|one| !one.sensitive));
    let label = shown.find_map(|name| {
        let value = member(creation.request.plan, name);
        value.as_str()?;
        Some(format!(" (`{name}` = {})", creation.exchange.shown(value)))
    });
    label.unwrap_or_default()
}

/// The candidates that differ from the id in `state`.
fn other_candidates<'e>(
    evidence: &'e Evidence,
    state: &Value,
) -> impl Iterator<Item = &'e Candidate> + use<'e> {
    let id = look_up(state, evidence.name).and_then(argument);
    let candidates = evidence.candidates.iter();
    candidates.filter(move |one| Some(&one.text) != id.as_ref())
}

/// Whether the id is certain: the mapping says where it is, or it comes from a link to the object.
fn is_id_certain(creation: &Creation<'_>, evidence: &Evidence, state: &Value) -> bool {
    let id = look_up(state, evidence.name).and_then(argument);
    let best = evidence.candidates.first();
    creation.operation.told.is_some() && is_unknown_in(creation.request.plan, evidence.name)
        || best.is_some_and(|best| best.source == Source::Link && Some(&best.text) == id.as_ref())
}

/// The configured values, as the API has spelled them in its response.
pub(super) fn expected(creation: &Creation<'_>, object: &NewObject) -> Value {
    let mut expected = creation.request.config.clone();
    for (name, value) in expected.as_object_mut().into_iter().flatten() {
        let returned = object
            .returned
            .as_ref()
            .and_then(|one| one.value.attribute(name));
        if let Some(returned) = returned.filter(|returned| !returned.is_null() && !value.is_null())
        {
            value.clone_from(returned);
        }
    }
    expected
}
