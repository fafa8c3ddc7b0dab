//! Determines the id of a new object, after the API has accepted its create. Usually the plan or the declared place in
//! the response has the id, and `verify_id` checks it. Otherwise `discover_id` takes it from the first of these sources
//! that has it:
//!
//! | Source | Example |
//! | --- | --- |
//! | The result of the asynchronous operation | `{"done": true, "result": "/drinks/7"}` |
//! | Another value of the response, if it reads the object | `{"data": {"drink_id": 7}}` |
//! | The `find` operation | `GET /drinks` returns `[{"id": 7, "name": "Tea"}]` |
//!
//! The `evidence` has the values of the response that may be the id. It is `None` if the request's path has determined
//! the id, or if the resource has no read with which to try them.
//!
//! A *namesake* is an object that had the same name before the create. `refuse_namesake` fails if an id is that of the
//! namesake, so that the state does not take over someone else's object.

use super::conflict::{self, Before};
use super::creation::{Creation, NewObject};
use super::id_errors::{self, Unusable};
use super::{body, changed_id, confirm, find, gained, observations, orphans, response};
use crate::convergence::{Against, compare};
use crate::declaration::Step;
use crate::failure::{Failure, Warning};
use crate::private_state::Recovery;
use crate::resource::identity;
use crate::resource::identity::evidence::{Evidence, Source, WHOLE_BODY};
use crate::resource::lookup::candidates;
use crate::resource::waiting::{self, consistency};
use crate::value::{fill, nothing};
use crate::wire;
use tfsdk::resource::CreateResponse;
use tfsdk_conventions::Template;

/// May send reads, and may set the state in `response` before failing.
pub(super) async fn identify_created(
    creation: &Creation<'_>,
    response: &mut CreateResponse,
) -> Result<NewObject, Failure> {
    let declaration = creation.declaration;
    let evidence = response::id_candidates(creation);
    let (mut object, unusable) = decode_created(creation, evidence.as_ref());
    // A hook or an expression has failed on some values, and the rest of the object was decoded.
    if let Some(failure) = &unusable.body
        && object.returned.is_some()
    {
        let type_name = declaration.type_name;
        let summary = format!("A value of the new {type_name} could not be converted");
        Warning::UnreadableValue.report(summary, failure.to_string(), &mut response.diagnostics);
    }

    if identity::is_complete(declaration, &object.state) {
        verify_id(creation, evidence, &mut object, response).await?;
        return Ok(object);
    }
    discover_id(creation, evidence, &mut object, response).await?;
    if identity::is_complete(declaration, &object.state) {
        return Ok(object);
    }
    let elsewhere = Box::pin(observations::id_elsewhere(creation, &object.state)).await;
    let failure = id_errors::missing_id(creation, &object.state, unusable, elsewhere);
    Err(Box::pin(orphans::naming_created(creation, failure)).await)
}

/// Decodes the object and its id from the declared places in the response.
fn decode_created(creation: &Creation<'_>, evidence: Option<&Evidence>) -> (NewObject, Unusable) {
    let (declaration, exchange) = (creation.declaration, creation.exchange);
    let (operation, plan) = (creation.operation, creation.plan);
    let (attributes, accepted) = (declaration.attributes, &creation.accepted);
    let mut underway = waiting::underway(creation.resource, Step::Create, exchange, accepted, plan);
    // An asynchronous `PUT /users/ann` may fail because `ann` exists, unless that id was free before.
    let may_exist = identity::is_complete(declaration, plan) && creation.before != Before::Vacant;
    underway.recovery = if may_exist {
        Recovery::Forget
    } else {
        Recovery::Replace
    };
    let mut unusable = Unusable::default();

    // Two responses do not have the new object: that for an element of a parent's list has the parent, and that for an
    // asynchronous create with a declared result has the task.
    let is_element = declaration.binding.element.is_some();
    let mut returned = None;
    if !is_element && !waiting::is_identified_by_task(declaration, &underway) {
        returned = body::object_in_response(creation, exchange).unwrap_or_else(|failure| {
            unusable.body = Some(failure);
            body::convertible_part(creation)
        });
    }
    if let Some(evidence) = evidence {
        returned.take_if(|returned| {
            body::describes_task(creation, evidence, &underway, &returned.value)
        });
    }
    returned.take_if(|returned| body::describes_parent(creation, &returned.value));
    let mut values = nothing(attributes);
    if let Some(returned) = &mut returned {
        unusable.ids = identity::take_unusable_ids(declaration, &mut returned.value);
        values = returned.value.clone();
    }
    response::add_returned_ids(
        declaration,
        exchange,
        operation,
        accepted,
        plan,
        &mut values,
    );
    body::add_returned_once(creation, &mut values);

    let mut state = compare(attributes, plan, &values, Against::Plan).value;
    // A response need not repeat the ids in the request's path.
    if Template::new(operation.path).has_parameters() || is_element {
        fill(&mut state, &wire::identity(declaration), plan);
    }
    let object = NewObject {
        state,
        returned,
        read: None,
        underway,
    };
    (object, unusable)
}

/// Checks that the id in `object` is that of the new object, and corrects it if possible.
async fn verify_id(
    creation: &Creation<'_>,
    evidence: Option<Evidence>,
    object: &mut NewObject,
    response: &mut CreateResponse,
) -> Result<(), Failure> {
    conflict::refuse_namesake(creation, &object.state)?;
    // The response may have another value for a configured id. The planned id must then read that same object.
    let changed = changed_id::changed_ids(creation, object);
    if !changed.is_empty() {
        conflict::refuse_namesake(
            creation,
            &changed_id::with_returned_ids(&object.state, &changed),
        )?;
        return changed_id::check_planned_ids(creation, &changed, &object.state, response).await;
    }
    // An object that is still being created is searched for after its wait, in `complete`.
    let is_readable = !object.underway.has_tasks();
    // `confirm_or_find` is true if a read confirms the id, or if the `find` operation shows the right one.
    if is_readable && Box::pin(find::confirm_or_find(creation, object)).await {
        return Ok(());
    }
    match evidence {
        Some(evidence) => confirm::confirm_id(creation, &evidence, object, response).await,
        None => Ok(()),
    }
}

/// Tries the sources in the table above. `object` may still lack its id afterwards.
async fn discover_id(
    creation: &Creation<'_>,
    evidence: Option<Evidence>,
    object: &mut NewObject,
    response: &mut CreateResponse,
) -> Result<(), Failure> {
    let (resource, declaration) = (creation.resource, creation.declaration);
    let (exchange, plan) = (creation.exchange, creation.plan);
    let lacks_id = |object: &NewObject| !identity::is_complete(declaration, &object.state);
    let find = declaration.binding.find;

    let mut finished_tasks = Vec::new();
    if object.underway.has_tasks() {
        let (underway, state) = (&mut object.underway, &mut object.state);
        finished_tasks =
            waiting::steps::identified_by_task(resource, exchange, underway, state, response)
                .await?;
    }

    // If the mapping says where the id is (`told`), no other value is tried.
    if let Some(mut evidence) = evidence
        && lacks_id(object)
        && creation.operation.told.is_none()
    {
        // These values are only hints, because they may belong to the task and not to the object.
        for operation in &finished_tasks {
            evidence.add_body(operation, WHOLE_BODY, Source::Hint);
        }
        // The configured name is tried as the id only if the API returns no id at all, and `find` cannot supply one.
        if find.is_none() && !evidence.attribute.returned {
            evidence.add_names(plan);
        }
        take_candidate(creation, &evidence, object).await;
    }

    if lacks_id(object)
        && let Some(found) = Box::pin(gained::only_new_object(creation)).await
    {
        fill(&mut object.state, &wire::identity(declaration), &found);
    }
    if let Some(list) = find
        && lacks_id(object)
    {
        let namesake = creation.before.namesake();
        let found =
            consistency::find_new(declaration, &exchange.lenient(), list, plan, namesake).await;
        if let Some(found) = found.map_err(|why| id_errors::search_failed(creation, &why))? {
            fill(
                &mut object.state,
                &wire::identity(declaration),
                &found.value,
            );
        } else if let Before::Namesake(namesake) = &creation.before {
            return conflict::refuse_namesake(creation, namesake);
        }
    }
    conflict::refuse_namesake(creation, &object.state)
}

/// Gives an object without an id the first candidate by which it can be read.
async fn take_candidate(creation: &Creation<'_>, evidence: &Evidence, object: &mut NewObject) {
    if evidence.candidates.is_empty() {
        return;
    }
    let declaration = creation.declaration;
    let expected = creation.expected(object);
    let mut retries = consistency::read_retries(declaration, creation.exchange);
    // A strong candidate is a URL of the object, or a property that is named like its id. Hints and configured names
    // are not worth waiting for if `find` can still be tried.
    let has_strong_candidate = evidence
        .candidates
        .iter()
        .any(|candidate| matches!(candidate.source, Source::Link | Source::Id));
    let is_worth_retries = has_strong_candidate || declaration.binding.find.is_none();
    // This exchange omits the values on which a hook or an expression fails, so that such a failure cannot hide the id.
    let lenient = creation.exchange.lenient();
    loop {
        let found =
            candidates::first_confirmed(declaration, &lenient, evidence, &object.state, &expected)
                .await;
        if let Some(found) = found {
            object.state = found.state;
            // If the resource has hooks or expressions, the read is not reused, so that a later one reports their
            // failures.
            if lenient.transforms.is_none() {
                object.read = Some(found.read);
            }
            return;
        }
        if !is_worth_retries || !retries.pause().await {
            return;
        }
    }
}
