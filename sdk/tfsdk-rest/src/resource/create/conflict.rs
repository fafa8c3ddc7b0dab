//! Checks before a create whether the object already exists, and then refuses or adopts it, as `on_conflict` says.

use super::Creation;
use crate::convergence::{Against, compare, hide_unconfigured};
use crate::declaration::{OnConflict, OnDestroy, Resource};
use crate::exchange::{Exchange, check_types};
use crate::failure::{Failure, Observation};
use crate::resource::lookup::{self, occupant};
use crate::resource::members::adoption;
use crate::resource::ownership::shared_collections;
use crate::resource::update::{self, Occasion};
use crate::resource::{RestResource, absence, delete, identity, read};
use crate::schema::is_valid;
use crate::schema::replacement::may_be_change;
use crate::value::{changed, declared, fill, look_up, nothing, put, put_into};
use crate::wire;
use crate::wire::response::Decoded;
use tfsdk::Value;
use tfsdk::resource::{CreateRequest, CreateResponse, UpdateRequest, UpdateResponse};

const NOT_CREATED: &str = "Nothing was created, because a new object could not be told from these.";

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Adoption {
    /// No object exists, so it must be created.
    NotFound,
    /// An existing object was updated and saved in the state.
    Done,
}

/// What was found before the create was sent.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) enum Before {
    /// Nothing could be checked.
    Unknown,
    /// No such object existed.
    Vacant,
    /// This object had the same name. The API assigns ids, so it may allow a second one.
    Namesake(Value),
    /// An object was adopted, and nothing is left to create.
    Adopted,
}

impl Before {
    pub(crate) fn namesake(&self) -> Option<&Value> {
        match self {
            Self::Namesake(other) => Some(other),
            _ => None,
        }
    }
}

/// Looks for an object that the create would overwrite or be confused with.
pub(super) async fn check_for_existing(
    resource: &RestResource,
    exchange: &Exchange<'_>,
    request: &CreateRequest<'_>,
    response: &mut CreateResponse,
) -> Result<Before, Failure> {
    let declaration = resource.declaration;
    let (binding, plan) = (declaration.binding, request.plan);
    let existing = match binding.on_conflict {
        OnConflict::Adopt => {
            return Ok(
                match adopt_existing(resource, exchange, request, response).await? {
                    Adoption::Done => Before::Adopted,
                    Adoption::NotFound => Before::Vacant,
                },
            );
        }
        OnConflict::Refuse => existing(declaration, exchange, plan).await?,
        OnConflict::AsAnswered if !identity::missing_identity(declaration, plan).is_empty() => {
            return match existing(declaration, exchange, plan).await {
                Ok(Some(namesake)) => Ok(Before::Namesake(known(declaration, plan, &namesake))),
                Err(failure) if failure.is_ambiguous => Err(failure.and(NOT_CREATED)),
                _ => Ok(Before::Unknown),
            };
        }
        OnConflict::AsAnswered if !needs_free_id(declaration) => return Ok(Before::Unknown),
        OnConflict::AsAnswered => match occupant::occupant(declaration, exchange, plan).await {
            Ok(occupant) => occupant,
            Err(failure) if failure.is_ambiguous => return Err(failure.and(NOT_CREATED)),
            Err(failure)
                if failure.is_transient()
                    && occupant::is_created_in_place(declaration)
                    && is_unavailable(declaration, exchange, plan).await =>
            {
                return Err(failure.and(
                    "Nothing was created, because the provider could not check whether the \
                     request would overwrite an existing object.",
                ));
            }
            Err(failure)
                if Box::pin(absence::means_gone(resource, exchange, &failure, plan)).await =>
            {
                None
            }
            // APIs refuse to read a missing object with 400, 403 and even 500.
            Err(_) => return Ok(Before::Unknown),
        },
    };
    let Some(existing) = existing else {
        return Ok(lower_case_namesake(declaration, exchange, plan)
            .await
            .map_or(Before::Vacant, Before::Namesake));
    };
    Err(Failure::new(format!(
        "The object already exists{}, and creating it could overwrite it. Import it to \
         manage it, or delete it first.",
        identity::shown_ids(declaration, exchange, &known(declaration, plan, &existing))
    )))
}

/// The object with the planned id in lower case, which a server that ignores case would overwrite.
async fn lower_case_namesake(
    declaration: &'static Resource,
    exchange: &Exchange<'_>,
    plan: &Value,
) -> Option<Value> {
    let name = wire::identity(declaration)
        .pop()
        .filter(|_| !occupant::is_created_in_place(declaration))?;
    let id = look_up(plan, name)?
        .as_str()
        .filter(|id| id.contains(char::is_uppercase))?;
    let mut folded = plan.clone();
    let attribute = declared(declaration.attributes, name)?;
    let id = Some(Value::string(id.to_lowercase())).filter(|id| is_valid(attribute, id))?;
    put(&mut folded, name, id);
    let found = occupant::occupant(declaration, exchange, &folded)
        .await
        .ok()??;
    Some(known(declaration, &folded, &found))
}

/// Whether a failed read was an outage, and not the API's usual 500 for a missing object.
pub(super) async fn is_unavailable(
    declaration: &'static Resource,
    exchange: &Exchange<'_>,
    plan: &Value,
) -> bool {
    let read = declaration.binding.read.as_ref();
    let Some(Ok(request)) = read.map(|read| exchange.request(read, plan, None)) else {
        return false;
    };
    !exchange
        .response(&request)
        .await
        .is_ok_and(|response| matches!(response.status, 404 | 500 | 501))
}

/// Whether an existing object with the planned id is a conflict. Settings that are written in place and never
/// deleted always exist, and an element of a parent's list is checked when the parent is read.
pub(crate) fn needs_free_id(declaration: &'static Resource) -> bool {
    let binding = declaration.binding;
    let is_deleted = binding.delete.is_some() && !matches!(binding.on_destroy, OnDestroy::Reset(_));
    occupant::is_keyed(declaration)
        && binding.element.is_none()
        && (is_deleted || !occupant::is_created_in_place(declaration))
}

/// Fails if the create has returned the object that had the name before.
pub(super) fn refuse_namesake(creation: &Creation<'_>, state: &Value) -> Result<(), Failure> {
    let declaration = creation.resource.declaration;
    if !creation
        .before
        .namesake()
        .is_some_and(|other| identity::has_same_id(declaration, other, state))
    {
        return Ok(());
    }
    Err(Failure::new(format!(
        "{} was accepted, but the only matching object{} already existed, and the request \
         may have changed it. Import it to manage it with Terraform.",
        creation.accepted.call,
        identity::shown_ids(declaration, creation.exchange, state)
    ))
    .suggest(declaration.type_name, Some(Observation::ReturnedNamesake)))
}

/// Updates an existing object to match the plan, and saves it in the state.
pub(super) async fn adopt_existing(
    resource: &RestResource,
    exchange: &Exchange<'_>,
    request: &CreateRequest<'_>,
    response: &mut CreateResponse,
) -> Result<Adoption, Failure> {
    let declaration = resource.declaration;
    let Some(mut decoded) = existing(declaration, exchange, request.plan).await? else {
        return Ok(Adoption::NotFound);
    };
    check_types(exchange, &decoded)?;
    shared_collections::take_foreign(declaration, &[request.plan], &mut decoded.value);
    let mut prior = known(declaration, request.plan, &decoded);
    let memory = hide_unconfigured(declaration.attributes, request.plan, &mut prior);
    resource.private.get().memory = memory.into();
    let shown_ids = identity::shown_ids(declaration, exchange, &prior);
    check_updatable(declaration, request.plan, &prior, &shown_ids)?;
    adoption::disown_members(declaration, request.plan, &mut prior);
    let mut plan = request.plan.clone();
    for name in wire::identity(declaration) {
        if let Some(value) = look_up(&prior, name).filter(|value| !value.is_null()) {
            put(&mut plan, name, value.clone());
        }
    }
    let update = UpdateRequest {
        context: request.context,
        config: request.config,
        plan: &plan,
        prior: &prior,
        identity: &Value::Null,
    };
    let mut updated = UpdateResponse {
        state: prior.clone(),
        ..UpdateResponse::default()
    };
    let outcome = update::update_locked(resource, update, Occasion::Adoption, &mut updated).await;
    response.diagnostics.extend(updated.diagnostics);
    outcome.map_err(|failure| {
        failure.and(&format!(
            "The object{shown_ids} already exists, and the provider could not adopt it. It is \
             not in the state, and the next apply tries again."
        ))
    })?;
    response.diagnostics.warning(
        format!("{} was adopted instead of created", declaration.type_name),
        format!(
            "The object{shown_ids} already existed, and the provider updated it to match the \
             configuration. Terraform now manages it, and {}. If that is not intended, run \
             `terraform state rm`, and change or remove the resource block.",
            delete::describe_destroy(declaration)
        ),
    );
    response.created(updated.state);
    Ok(Adoption::Done)
}

/// Reads the object with the planned id, or else searches for it with `find`.
async fn existing(
    declaration: &'static Resource,
    exchange: &Exchange<'_>,
    plan: &Value,
) -> Result<Option<Decoded>, Failure> {
    let binding = declaration.binding;
    if identity::missing_identity(declaration, plan).is_empty() && binding.read.is_some() {
        return read::fetch(declaration, exchange, plan).await;
    }
    match binding.find {
        Some(list) => lookup::find::find(declaration, exchange, list, plan).await,
        None => Ok(None),
    }
}

/// Converts an object that was found to a state, with the ids of `plan` where it has none.
fn known(declaration: &'static Resource, plan: &Value, decoded: &Decoded) -> Value {
    let attributes = declaration.attributes;
    let mut found = decoded.value.clone();
    fill(&mut found, &wire::identity(declaration), plan);
    let mut start = nothing(attributes);
    for name in wire::identity(declaration) {
        if let Some(value) = look_up(&found, name) {
            put_into(attributes, &mut start, name, value.clone());
        }
    }
    compare(attributes, &start, &found, Against::State).value
}

/// Fails if the existing object `prior` differs from the plan in an attribute that forces replacement.
fn check_updatable(
    declaration: &'static Resource,
    plan: &Value,
    prior: &Value,
    shown_ids: &str,
) -> Result<(), Failure> {
    let identity = wire::identity(declaration);
    let fixed = declaration.attributes.iter().filter(|attribute| {
        let planned = plan.attribute(attribute.name).unwrap_or(&Value::Null);
        let known = prior.attribute(attribute.name).unwrap_or(&Value::Null);
        attribute.replaces
            && attribute.returned
            && planned.is_wholly_known()
            && !identity.contains(&attribute.name)
            && changed(attribute, planned, known)
    });
    let conditions = declaration.binding.replaced_when.iter();
    let met = conditions.filter_map(|(name, change)| {
        let attribute = declared(declaration.attributes, name).filter(|one| one.returned)?;
        let planned = look_up(plan, name).filter(|value| !value.is_unknown())?;
        let known = look_up(prior, name).unwrap_or(&Value::Null);
        may_be_change(*change, attribute, known, planned).then_some(*name)
    });
    let names = fixed.map(|one| one.name).chain(met);
    let names = names.chain(adoption::lists_in_conflict(declaration, plan, prior));
    let mut names: Vec<_> = names.map(|name| format!("`{name}`")).collect();
    names.dedup();
    match names.is_empty() {
        true => Ok(()),
        false => Err(Failure::new(format!(
            "The object{shown_ids} already exists, but the provider cannot adopt it: it differs \
             in {}, which cannot be updated. Change the configuration to match the object, \
             or delete the object first.",
            names.join(" and ")
        ))),
    }
}
