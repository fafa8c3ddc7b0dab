//! Refuses an object that the create has not made, so that no destroy deletes it. Another value than the configured one
//! is no evidence, since the server may have chosen it.
//!
//! | Safeguard | Evidence |
//! | --- | --- |
//! | `existing_on_200` | The create returned 200, where the API has a 201 for a new object |
//! | `existing_objects` | The object is older than the request, its list had that id before, or another resource has got it in this run |

use super::conflict::{self, Before};
use super::creation::{Creation, NewObject};
use super::{age, observations};
use crate::declaration::{OnConflict, Safeguard};
use crate::failure::{Failure, Observation};
use crate::resource::identity::{self, instances};
use crate::resource::import;
use crate::resource::lookup::{in_list, occupant};
use crate::wire::response::decode;
use tfsdk::Value;
use tfsdk::resource::CreateResponse;

/// `object` has the id that the create has led to.
pub(super) async fn refuse_existing(
    creation: &Creation<'_>,
    object: &NewObject,
    response: &mut CreateResponse,
) -> Result<(), Failure> {
    let (declaration, state) = (creation.declaration, &object.state);
    if !conflict::needs_free_id(declaration) || declaration.binding.on_conflict == OnConflict::Adopt
    {
        return Ok(());
    }
    let evidence = if is_reported_as_existing(creation) {
        "with 200, which means that it is not new"
    } else if belongs_to_sibling(creation, state) {
        "that another resource has just created"
    } else if was_listed(creation, state).await {
        "that the API's list had before"
    } else if is_older(creation, object) {
        "that is older than the request"
    } else {
        return Ok(());
    };
    let failure = Failure::new(format!(
        "{} returned an object{} {evidence}.",
        creation.accepted.call,
        creation.shown_ids(state)
    ))
    .introduced_by("The object may not be new.");
    Err(unsaved(creation, state, failure, response))
}

fn is_reported_as_existing(creation: &Creation<'_>) -> bool {
    // A read has just found nothing at the very URL that the create has written.
    let was_vacant =
        creation.before == Before::Vacant && occupant::is_created_in_place(creation.declaration);
    creation.exchange.has(Safeguard::ExistingOn200)
        && creation.accepted.response.status == 200
        && !was_vacant
}

fn belongs_to_sibling(creation: &Creation<'_>, state: &Value) -> bool {
    let (declaration, exchange) = (creation.declaration, creation.exchange);
    let is_id_assigned = !identity::is_complete(declaration, creation.plan)
        && identity::is_complete(declaration, state);
    exchange.has(Safeguard::ExistingObjects)
        && is_id_assigned
        && !instances::claim(declaration, exchange.client, state)
}

/// No create has made an element without its required values, so that was a free slot, unless the list never has them.
async fn was_listed(creation: &Creation<'_>, state: &Value) -> bool {
    let (declaration, exchange) = (creation.declaration, creation.exchange);
    let Some(listed) = creation.before.listed_id(declaration, exchange, state) else {
        return false;
    };
    if !listed.is_bare {
        return true;
    }
    let (now, _) = Box::pin(in_list::walk_list(declaration, exchange, state, |_| {})).await;
    !now.element.is_some_and(|element| {
        let object = decode(declaration.attributes, &element, "").value;
        in_list::has_required_value(declaration, &object)
    })
}

fn is_older(creation: &Creation<'_>, object: &NewObject) -> bool {
    // The response to an asynchronous create describes the task.
    let may_have_existed = creation.before != Before::Vacant && !object.underway.has_tasks();
    if !may_have_existed || !creation.exchange.has(Safeguard::ExistingObjects) {
        return false;
    }
    let found = object.last_seen();
    found.is_some_and(|found| age::is_certainly_older(creation, &found.value))
}

/// Keeps the object out of the state. There it would be tainted, and the next apply would delete it.
fn unsaved(
    creation: &Creation<'_>,
    state: &Value,
    failure: Failure,
    response: &mut CreateResponse,
) -> Failure {
    response.created(Value::Null);
    let objects = std::slice::from_ref(state);
    let hint = import::import_hint(creation.declaration, creation.exchange, objects);
    let failure = failure.advise(&format!(
        "It seems to have existed before, so the provider has neither saved it nor sent a further request. Check \
         that the create has not changed it. To manage it, import it{hint}."
    ));
    // With a search before the create, the provider knows which objects are new.
    match observations::lookup_by_name(creation) {
        Some(lookup) => failure.suggest(
            creation.declaration.type_name,
            Some(Observation::MayHaveExisted(lookup)),
        ),
        None => failure.for_maintainer(
            "if a list can find the object, give the resource `find`, and set its `on_conflict` to `error`. The \
             provider then searches before it sends the create.", ), }
}
