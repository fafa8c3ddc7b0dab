//! Determines the id of a new object: from the create response, its asynchronous operation, or a list.

use super::conflict::{self, Before};
use super::observations::{self, is_unrelated};
use super::response::{self, is_unknown_in};
use super::{Creation, ORPHAN_ADVICE, confirm, find};
use crate::convergence::{Against, compare};
use crate::declaration::{Resource, Step};
use crate::exchange::{Accepted, Exchange, check_types};
use crate::failure::{Failure, Observation, Trait};
use crate::private_state::Underway;
use crate::resource::identity::evidence::{Evidence, Likeness, Source};
use crate::resource::waiting::{self, Sought, consistency};
use crate::resource::{identity, read};
use crate::value::{fill, look_up, nothing, put};
use crate::wire;
use crate::wire::location;
use crate::wire::request::argument;
use crate::wire::response::Decoded;
use tfsdk::Value;
use tfsdk::resource::CreateResponse;
use tfsdk_conventions::Template;

pub(crate) struct NewObject {
    /// The plan, completed from the response to the create.
    pub state: Value,
    /// The object in that response.
    pub returned: Option<Decoded>,
    /// The object as it was last read.
    pub read: Option<Decoded>,
    pub underway: Underway,
}

impl NewObject {
    /// The latest response that had the object, and not its operation.
    pub(crate) fn last_seen(&self) -> Option<&Decoded> {
        let is_object = !self.underway.has_operations();
        self.read
            .as_ref()
            .or(self.returned.as_ref().filter(|_| is_object))
    }
}

/// Determines and verifies the new object's id. May send reads, and may set the state in `response` before failing.
pub(super) async fn identify_created(
    creation: &Creation<'_>,
    response: &mut CreateResponse,
) -> Result<NewObject, Failure> {
    let declaration = creation.resource.declaration;
    let (exchange, plan) = (creation.exchange, creation.request.plan);
    let mut evidence = confirm::evidence_of(creation);
    let (mut object, unusable) = decode_created(creation, evidence.as_ref());
    if let (Some(failure), Some(_)) = (&unusable.body, &object.returned) {
        let type_name = declaration.type_name;
        let summary = format!("A value of the new {type_name} could not be converted");
        response.diagnostics.warning(summary, failure.to_string());
    }
    if !identity::missing_identity(declaration, &object.state).is_empty() {
        discover_id(creation, &mut evidence, &mut object, response).await?;
        if !identity::missing_identity(declaration, &object.state).is_empty() {
            let found = Box::pin(observations::id_elsewhere(creation, &object.state)).await;
            return Err(missing_id_failure(creation, &object.state, unusable, found));
        }
    } else {
        conflict::refuse_namesake(creation, &object.state)?;
        let returned = object.returned.as_ref();
        let mut other = returned.map_or_else(Vec::new, |one| {
            identity::differing_ids(declaration, plan, &one.value)
        });
        // The `type` of an operation is not the `{type}` of a parent.
        if object.underway.has_operations() {
            other.retain(|(name, ..)| wire::identity(declaration).last() == Some(name));
        }
        let mut stored_as = object.state.clone();
        for (name, _, id) in &other {
            put(&mut stored_as, name, id.clone());
        }
        conflict::refuse_namesake(creation, &stored_as)?;
        if other.is_empty()
            && !object.underway.has_operations()
            && Box::pin(find::confirm_or_find(creation, &mut object)).await
        {
            return Ok(object);
        }
        match evidence.filter(|_| other.is_empty()) {
            Some(evidence) => {
                confirm::confirm_id(creation, &evidence, &mut object, response).await?
            }
            None => {
                check_returned_ids(declaration, exchange, &other, &object.state, response).await?
            }
        }
    }
    Ok(object)
}

/// Decodes the object and its id from the declared locations in the create response.
fn decode_created(creation: &Creation<'_>, evidence: Option<&Evidence>) -> (NewObject, Unusable) {
    let declaration = creation.resource.declaration;
    let (exchange, operation) = (creation.exchange, creation.operation);
    let accepted = &creation.accepted;
    let (binding, attributes) = (declaration.binding, declaration.attributes);
    let plan = creation.request.plan;
    let underway = waiting::underway(declaration, Step::Create, exchange, accepted, plan);
    // For an element, the response is its parent.
    let decoded = match waiting::is_identified_by_operation(declaration, &underway)
        || binding.element.is_some()
    {
        true => Ok(None),
        false => response::object_in_response(declaration, exchange, operation, accepted, plan),
    };
    let (mut returned, body) = match decoded {
        Ok(returned) => (returned, None),
        Err(failure) => (convertible_part(creation), Some(failure)),
    };
    returned.take_if(|one| {
        evidence.is_some_and(|id| is_task_response(declaration, id, &underway, plan, &one.value))
    });
    let ids = returned.as_mut().map_or_else(Vec::new, |one| {
        identity::take_unusable_ids(declaration, &mut one.value)
    });
    let mut known = returned
        .as_ref()
        .map_or_else(|| nothing(attributes), |one| one.value.clone());
    response::add_returned_ids(declaration, exchange, operation, accepted, plan, &mut known);
    response::add_shown_once(declaration, exchange, operation, accepted, plan, &mut known);
    let mut state = compare(attributes, plan, &known, Against::Plan).value;
    if Template::new(operation.path).has_parameters() || binding.element.is_some() {
        fill(&mut state, &wire::identity(declaration), plan);
    }
    let object = NewObject {
        state,
        returned,
        read: None,
        underway,
    };
    (object, Unusable { body, ids })
}

/// The object in a response on which a hook or an expression has failed, without the values that it converts.
fn convertible_part(creation: &Creation<'_>) -> Option<Decoded> {
    let declaration = creation.resource.declaration;
    let (lenient, plan) = (creation.exchange.lenient(), creation.request.plan);
    let part = response::object_in_response(
        declaration,
        &lenient,
        creation.operation,
        &creation.accepted,
        plan,
    );
    let mut part = part.ok()??;
    // Any attribute may lack a nested value, so the object must be read back.
    part.lacks = Vec::from_iter(
        declaration
            .attributes
            .iter()
            .map(|attribute| attribute.name),
    );
    Some(part)
}

/// Whether the response describes an asynchronous task, whose `id` would address an unrelated object.
fn is_task_response(
    declaration: &'static Resource,
    evidence: &Evidence,
    underway: &Underway,
    plan: &Value,
    returned: &Value,
) -> bool {
    let id = look_up(returned, evidence.name).and_then(argument);
    let is_task = |url: &str| evidence.id_in(url).is_none() && location::last_segment(url) == id;
    (is_unknown_in(plan, evidence.name) || look_up(plan, evidence.name).and_then(argument) != id)
        && underway.operations.iter().any(|(_, url)| is_task(url))
        && Likeness::of(declaration.attributes, evidence.name, plan, returned).same == 0
}

/// Fills in an id that the response lacks at the declared location: from the result of the asynchronous operation,
/// from other values of the response, or by the `find` operation.
async fn discover_id(
    creation: &Creation<'_>,
    evidence: &mut Option<Evidence>,
    object: &mut NewObject,
    response: &mut CreateResponse,
) -> Result<(), Failure> {
    let declaration = creation.resource.declaration;
    let (exchange, plan) = (creation.exchange, creation.request.plan);
    let is_missing =
        |object: &NewObject| !identity::missing_identity(declaration, &object.state).is_empty();
    let mut finished = Vec::new();
    if object.underway.has_operations() {
        let (underway, state) = (&mut object.underway, &mut object.state);
        finished = waiting::steps::identified_by_operation(
            creation.resource,
            exchange,
            underway,
            state,
            response,
        )
        .await?;
    }
    let find = declaration.binding.find;
    let is_sought = is_missing(object) && creation.operation.told.is_none();
    if let Some(evidence) = evidence.as_mut().filter(|_| is_sought) {
        for operation in &finished {
            evidence.add_body(operation, "", Source::Hint);
        }
        // Try the configured name as the id only if the API returns no id at all.
        if find.is_none() && !evidence.attribute.returned {
            evidence.add_names(plan);
        }
        confirm::take_candidate(creation, evidence, object).await;
    }
    if let Some(list) = find.filter(|_| is_missing(object)) {
        let sought = Sought::In {
            list,
            except: creation.before.namesake(),
        };
        let found =
            consistency::find_with_retries(declaration, &exchange.lenient(), sought, plan).await;
        if let Some(found) = found.map_err(|why| search_failure(&creation.accepted, &why))? {
            fill(
                &mut object.state,
                &wire::identity(declaration),
                &found.value,
            );
        } else if let Before::Namesake(other) = &creation.before {
            return conflict::refuse_namesake(creation, other);
        }
    }
    conflict::refuse_namesake(creation, &object.state)
}

/// Handles a response whose ids differ from the planned ones; `other` has the name, the planned and the returned
/// value of each. Unless the planned ids also find the object, saves it under the returned ids and fails, because
/// the next refresh would consider it deleted.
async fn check_returned_ids(
    declaration: &'static Resource,
    exchange: &Exchange<'_>,
    other: &[(&'static str, Value, Value)],
    first: &Value,
    response: &mut CreateResponse,
) -> Result<(), Failure> {
    if other.is_empty() || declaration.binding.read.is_none() {
        return Ok(());
    }
    let mut with_returned_ids = first.clone();
    for (name, _, answered) in other {
        put(&mut with_returned_ids, name, answered.clone());
    }
    // Save the state now, in case a later step fails.
    response.created(with_returned_ids.clone());
    if let Some(decoded) = read::fetch(declaration, exchange, first).await? {
        let is_same_object = other.iter().all(|(name, _, answered)| {
            look_up(&decoded.value, name).is_none_or(|found| found == answered)
        });
        if is_same_object {
            return Ok(());
        }
    }
    let ids = |of: for<'v> fn(&'v (&'static str, Value, Value)) -> &'v Value| {
        let shown = |id: &(_, _, _)| format!("`{}` = {}", id.0, exchange.shown(of(id)));
        Vec::from_iter(other.iter().map(shown)).join(" and ")
    };
    let (planned, answered) = (ids(|id| &id.1), ids(|id| &id.2));
    let fate = match consistency::fetch_new(declaration, exchange, &with_returned_ids).await? {
        Some(decoded) => {
            check_types(exchange, &decoded)?;
            "is saved as tainted with the API's ID"
        }
        None => {
            "is saved as tainted with the API's ID, although the API does not find the \
            object by that ID yet either"
        }
    };
    let assigned = other.iter().find(|(name, planned, answered)| {
        wire::identity(declaration).last() == Some(name) && is_unrelated(planned, answered)
    });
    let observation =
        assigned.map(|one| Observation::Attribute(one.0.to_owned(), Trait::AssignedId));
    Err(Failure::new(format!(
        "The plan has {planned}, but the API created the object with {answered} and does not \
         find it by the planned value. The resource {fate}. Set {answered} in the \
         configuration, then run `terraform untaint` to keep the object. Otherwise the next \
         apply replaces it."
    ))
    .suggest(declaration.type_name, observation)
    .describing_state())
}

/// The error for an accepted create whose response does not lead to the object.
fn missing_id_failure(
    creation: &Creation<'_>,
    state: &Value,
    unusable: Unusable,
    id_elsewhere: Option<Observation>,
) -> Failure {
    let declaration = creation.resource.declaration;
    let (exchange, accepted) = (creation.exchange, &creation.accepted);
    let status = accepted.response.status_text();
    let answered = format!("{} returned {status}", accepted.call);
    let which = confirm::label(creation);
    if let Some(why) = unusable.body {
        return Failure::new(format!(
            "{answered}, but the provider cannot use the response, so it is not known \
             whether the object was created{which}. If it was, Terraform does not manage it: \
             {ORPHAN_ADVICE}. {why}"
        ));
    }
    let missing = identity::missing_identity(declaration, state);
    let names = Vec::from_iter(missing.iter().map(|name| format!("`{name}`")));
    let found = unusable.ids.iter().map(|(name, id)| {
        let id = exchange.shown(id);
        format!(" (`{name}` is {id}, which is not a usable ID)")
    });
    let failure = Failure::new(format!(
        "{answered}, but the response lacks {}{}, which the provider needs to read the \
         object. The object probably exists{which}, but Terraform does not manage it: \
         {ORPHAN_ADVICE}.",
        names.join(" and "),
        found.collect::<String>()
    ));
    let observation = id_elsewhere.or_else(|| observations::suggest_id_source(creation));
    observations::with_id_advice(declaration, failure, observation)
}

/// Why a response may lack the id.
struct Unusable {
    body: Option<Failure>,
    /// Ids that no path can hold.
    ids: Vec<(&'static str, Value)>,
}

/// The error for an accepted create whose response lacks the id, when the search for the object has failed too.
fn search_failure(accepted: &Accepted, why: &Failure) -> Failure {
    let why = why.cause();
    Failure::new(format!(
        "{} returned {}, so the object probably exists, but the response lacks its ID and the \
         search for it failed: {why} Terraform does not manage the object: {ORPHAN_ADVICE}.",
        accepted.call,
        accepted.response.status_text()
    ))
}
