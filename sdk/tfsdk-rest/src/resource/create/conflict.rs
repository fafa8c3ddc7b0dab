//! Checks before a create whether the object already exists. Many creates are upserts: `PUT /users/ann` would overwrite
//! an existing `ann`, and a later destroy would delete her.
//!
//! | `on_conflict` | Id | If the object exists | If the check fails |
//! | --- | --- | --- | --- |
//! | `Adopt` | any | It is updated and saved in the state | Error |
//! | `Refuse` | any | Error | Error |
//! | `AsAnswered`, the default | configured | Error | An upsert fails, unless the error or the list shows that the id is free |
//! | `AsAnswered` | assigned | The create must return another object | The create is sent, unless several match |
//!
//! `Refuse` is `on_conflict: error` in the mapping. An id is *assigned* if the API chooses it, and the check then needs
//! the mapping's `find`, or a list. By default, settings that always exist are not
//! checked. The result is a [`Before`], with which later steps tell the new object from an older one.

use super::adopt::{self, Adoption, as_state, existing};
use super::creation::Creation;
use super::gained;
use crate::declaration::{OnConflict, OnDestroy, Resource, Safeguard};
use crate::exchange::Exchange;
use crate::failure::{Failure, Observation};
use crate::resource::concurrency::lock::{self, Lock};
use crate::resource::identity::object_key::object_key;
use crate::resource::lookup::in_list::{self, Listed, ListedId, Pages, Seen};
use crate::resource::lookup::occupant;
use crate::resource::{RestResource, absence, identity, import};
use crate::schema::is_valid;
use crate::value::{at, declared, look_up, put};
use crate::wire::response::Decoded;
use tfsdk::resource::{CreateRequest, CreateResponse};
use tfsdk::{Context, Value};

const NOT_CREATED: &str = "Nothing was created, because a new object could not be told from these.";

/// What was found before the create was sent.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) enum Before {
    /// Nothing could be checked.
    Unknown,
    /// No such object existed.
    Vacant,
    /// This object had the same name, or the same id in lower case. The API may allow a second object, so the create is
    /// sent, but must not return this one.
    Namesake(Value),
    /// The list had objects with these ids, so the create must return another.
    Listed {
        ids: Vec<ListedId>,
        is_complete: bool,
    },
    /// An object was adopted, and nothing is left to create.
    Adopted,
}

impl Before {
    pub(super) fn namesake(&self) -> Option<&Value> {
        match self {
            Self::Namesake(namesake) => Some(namesake),
            _ => None,
        }
    }

    pub(super) fn was_listed(
        &self,
        declaration: &'static Resource,
        exchange: &Exchange<'_>,
        object: &Value,
    ) -> bool {
        self.listed_id(declaration, exchange, object).is_some()
    }

    /// What the list had for `object` before the create. The server may use an id again that this run has deleted since.
    pub(super) fn listed_id(
        &self,
        declaration: &'static Resource,
        exchange: &Exchange<'_>,
        object: &Value,
    ) -> Option<&ListedId> {
        let Self::Listed { ids, .. } = self else {
            return None;
        };
        let id = at(object, identity::own_id(declaration)?);
        let deletions = exchange.client.deletions.of(declaration.type_name);
        if id.is_null() || deletions.has_id(id) {
            return None;
        }
        ids.iter().find(|listed| listed.id == *id)
    }

    pub(super) fn is_namesake(&self, declaration: &'static Resource, object: &Value) -> bool {
        self.namesake()
            .is_some_and(|namesake| identity::has_same_id(declaration, namesake, object))
    }
}

/// Waits for the other creates with the key of `plan`, or both would find it free. The key is the configured id, or
/// else the values that `find` searches for. `None` if there is neither.
pub(super) async fn take_turn(
    declaration: &'static Resource,
    context: &Context,
    plan: &Value,
) -> Result<Option<Lock>, Failure> {
    let key = match declaration.binding.find {
        _ if !needs_free_id(declaration) => return Ok(None),
        _ if identity::is_complete(declaration, plan) => object_key(declaration, plan),
        Some(list) => {
            let sought = Value::list(list.among.iter().map(|(_, name)| at(plan, name).clone()));
            format!("{} {}", declaration.type_name, sought.describe())
        }
        None => return Ok(None),
    };
    // The server may ignore the case of a key.
    let name = format!("create {}", key.to_lowercase());
    lock::acquire(&name, context).await.map(Some)
}

/// Looks for an object that the create would overwrite or be confused with.
pub(super) async fn check_for_existing(
    resource: &RestResource,
    exchange: &Exchange<'_>,
    request: &CreateRequest<'_>,
    response: &mut CreateResponse,
) -> Result<Before, Failure> {
    let (declaration, plan) = (resource.declaration, request.plan);
    match declaration.binding.on_conflict {
        OnConflict::Adopt => {
            match adopt::adopt_existing(resource, exchange, request, response).await? {
                Adoption::Done => Ok(Before::Adopted),
                Adoption::NotFound => Ok(Before::Vacant),
            }
        }
        OnConflict::Refuse => {
            let found = existing(resource, exchange, plan).await?;
            refuse_if_found(declaration, exchange, plan, found).await
        }
        OnConflict::AsAnswered if !identity::is_complete(declaration, plan) => {
            look_for_namesake(resource, exchange, plan).await
        }
        OnConflict::AsAnswered if needs_free_id(declaration) => {
            check_configured_id(resource, exchange, plan).await
        }
        OnConflict::AsAnswered => Ok(Before::Unknown),
    }
}

/// For an id that the API assigns, searches the list for the configured values. A failed search stops the create only
/// if several objects match.
async fn look_for_namesake(
    resource: &RestResource,
    exchange: &Exchange<'_>,
    plan: &Value,
) -> Result<Before, Failure> {
    let declaration = resource.declaration;
    if declaration.binding.find.is_none() || gained::lacks_criteria(declaration, plan) {
        return Ok(Box::pin(list_existing(declaration, exchange, plan)).await);
    }
    match existing(resource, exchange, plan).await {
        Ok(Some(namesake)) => Ok(Before::Namesake(as_state(declaration, plan, &namesake))),
        Err(failure) if failure.is_ambiguous => Err(failure.and(NOT_CREATED)),
        Ok(None) | Err(_) => Ok(Before::Unknown),
    }
}

/// Notes the ids that exist: those of the first page, or all if the resource reads its whole list anyway.
async fn list_existing(
    declaration: &'static Resource,
    exchange: &Exchange<'_>,
    plan: &Value,
) -> Before {
    let is_needed = exchange.has(Safeguard::ExistingObjects)
        && needs_free_id(declaration)
        && in_list::collection(declaration).is_some()
        && !exchange.client.is_inspected();
    let Some(name) = identity::own_id(declaration).filter(|_| is_needed) else {
        return Before::Unknown;
    };
    let read = declaration.binding.read.as_ref();
    let pages = if read.is_some_and(|read| !read.among.is_empty()) {
        Pages::All
    } else {
        Pages::First
    };
    let (ids, seen) = in_list::listed_ids(declaration, exchange, plan, name, pages).await;
    Before::Listed {
        ids,
        is_complete: seen != Seen::Part,
    }
}

/// Reads the object with the configured id, and decides whether a failure of that read stops the create.
async fn check_configured_id(
    resource: &RestResource,
    exchange: &Exchange<'_>,
    plan: &Value,
) -> Result<Before, Failure> {
    let declaration = resource.declaration;
    let failure = match absence::fetch_before_create(resource, exchange, plan).await {
        Ok(found) => {
            let found = occupant::unless_placeholder(declaration, exchange, plan, found).await;
            return refuse_if_found(declaration, exchange, plan, found).await;
        }
        Err(failure) => failure,
    };
    if failure.is_ambiguous {
        return Err(failure.and(NOT_CREATED));
    }
    // `POST /users` normally refuses a name that is taken, but `PUT /users/ann` would replace the object.
    let may_overwrite = occupant::is_created_in_place(declaration);
    if may_overwrite && failure.is_conflict() {
        return Err(failure);
    }
    if !may_overwrite || shows_free_id(declaration, exchange, plan, &failure).await {
        return Ok(Before::Unknown);
    }
    if let Some(name) = identity::own_id(declaration)
        && Box::pin(rejects_id(declaration, exchange, plan, &failure)).await
    {
        return Err(failure
            .preceded_by(&format!("The API rejected `{name}`."))
            .and("Nothing was created.")
            .or_advise(&format!("Correct `{name}` in the configuration."))
            .at_address(name));
    }
    let failure = failure.and(
        "Nothing was created, because the provider could not check whether the request would overwrite an existing \
         object.",
    );
    // The read has no other input.
    let failure = match identity::own_id(declaration) {
        Some(name) if failure.is_invalid_request() => failure.at_address(name),
        _ => failure,
    };
    Err(
        match is_refusal_of_missing(&failure) || failure.is_forbidden() {
            true => absence::suggest_gone(declaration, failure),
            false => failure,
        },
    )
}

/// Whether the read's `failure` is about the configured id, since the API responds otherwise for a missing object.
async fn rejects_id(
    declaration: &'static Resource,
    exchange: &Exchange<'_>,
    plan: &Value,
    failure: &Failure,
) -> bool {
    if !failure.is_invalid_request() {
        return false;
    }
    match occupant::read_made_up_id(declaration, exchange, plan).await {
        Ok(_) => true,
        Err(missing) => missing.is_forbidden() || missing.rejection().reports_absence(),
    }
}

/// Whether the read's `failure` is how the API reports a missing object.
async fn shows_free_id(
    declaration: &'static Resource,
    exchange: &Exchange<'_>,
    plan: &Value,
    failure: &Failure,
) -> bool {
    // A success without the object, such as an empty body.
    if failure.status().is_none() {
        return !failure.is_transient() && !failure.is_unanswered();
    }
    // The live test must create an object to learn this, and has chosen a new name.
    if exchange.client.is_inspected() {
        return is_refusal_of_missing(failure) || failure.is_forbidden();
    }
    is_refusal_of_missing(failure)
        && (failure.rejection().reports_absence()
            || Box::pin(in_list::listed(declaration, exchange, plan)).await == Listed::No)
}

/// Whether the status is one with which some APIs refuse to read a missing object. After a 403, the object may as well
/// be hidden from the list and the message.
fn is_refusal_of_missing(failure: &Failure) -> bool {
    matches!(failure.status(), Some(400 | 404 | 409 | 412 | 422 | 500))
}

async fn refuse_if_found(
    declaration: &'static Resource,
    exchange: &Exchange<'_>,
    plan: &Value,
    found: Option<Decoded>,
) -> Result<Before, Failure> {
    if let Some(found) = found {
        let failure = Failure::new(format!(
            "The object already exists{}, and creating it could overwrite it. Import it to \
             manage it, or delete it first.{}",
            identity::shown_ids(declaration, exchange, &as_state(declaration, plan, &found)),
            import::id_format(declaration)
        ));
        let configured_id =
            identity::own_id(declaration).filter(|name| !at(plan, name).is_unknown());
        return Err(match configured_id {
            Some(name) => failure.at_address(name),
            None => failure,
        });
    }
    Ok(vacant_or_namesake(declaration, exchange, plan).await)
}

/// The result for a planned id that no object has.
async fn vacant_or_namesake(
    declaration: &'static Resource,
    exchange: &Exchange<'_>,
    plan: &Value,
) -> Before {
    let namesake = lower_case_namesake(declaration, exchange, plan).await;
    namesake.map_or(Before::Vacant, Before::Namesake)
}

/// The object `ann` for the planned id `Ann`, which a server that ignores case would overwrite.
async fn lower_case_namesake(
    declaration: &'static Resource,
    exchange: &Exchange<'_>,
    plan: &Value,
) -> Option<Value> {
    // The create has the id in its path, as the read does, so the read of `Ann` has found whatever it would overwrite.
    if occupant::is_created_in_place(declaration) {
        return None;
    }
    let name = identity::own_id(declaration)?;
    let id = look_up(plan, name)?.as_str()?;
    let lower_case = Value::string(id.to_lowercase());
    if !id.contains(char::is_uppercase)
        || !is_valid(declared(declaration.attributes, name)?, &lower_case)
    {
        return None;
    }
    let mut lower_case_plan = plan.clone();
    put(&mut lower_case_plan, name, lower_case);
    let found = occupant::occupant(declaration, exchange, &lower_case_plan)
        .await
        .ok()??;
    Some(as_state(declaration, &lower_case_plan, &found))
}

/// Whether an existing object with the planned id is a conflict. Settings that are written in place and never
/// deleted always exist, and an element of a parent's list is checked when the parent is read.
pub(crate) fn needs_free_id(declaration: &'static Resource) -> bool {
    let binding = declaration.binding;
    let is_deleted = binding.delete.is_some() && !matches!(binding.on_destroy, OnDestroy::Reset(_));
    let is_setting = !is_deleted && occupant::is_created_in_place(declaration);
    occupant::is_keyed(declaration) && binding.element.is_none() && !is_setting
}

/// Fails if `state` has the id of the object that had the name before the create.
pub(super) fn refuse_namesake(creation: &Creation<'_>, state: &Value) -> Result<(), Failure> {
    let declaration = creation.declaration;
    if !creation.before.is_namesake(declaration, state) {
        return Ok(());
    }
    Err(Failure::new(format!(
        "{} was accepted, but the only matching object{} already existed, and the request \
         may have changed it. Import it to manage it with Terraform.",
        creation.accepted.call,
        creation.shown_ids(state)
    ))
    .introduced_by("The object already existed.")
    .suggest(declaration.type_name, Some(Observation::ReturnedNamesake)))
}
