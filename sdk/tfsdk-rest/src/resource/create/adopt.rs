//! Implements `on_conflict: adopt`. Before a create is sent, and again if it is refused with 409, this file looks for
//! an existing object. It takes that object over by an ordinary update, with the object as the prior state.
//!
//! ```text
//! GET /users/ann -> {"name": "ann", "role": "guest"}
//! PATCH /users/ann {"role": "admin"}                    in place of the create, with a warning
//! ```
//!
//! The adoption fails if the object differs from the plan in a value that no update can change.

use crate::convergence::{Against, compare, hide_unconfigured};
use crate::declaration::{OnConflict, Resource};
use crate::exchange::{Exchange, check_types};
use crate::failure::{Failure, Warning};
use crate::resource::members::adoption;
use crate::resource::ownership::shared_collections;
use crate::resource::update::{self, Occasion};
use crate::resource::{RestResource, absence, delete, identity, lookup};
use crate::schema::replacement::may_be_change;
use crate::value::{changed, declared, fill, look_up, nothing, put, put_into};
use crate::wire;
use crate::wire::response::Decoded;
use tfsdk::Value;
use tfsdk::resource::{CreateRequest, CreateResponse, UpdateRequest, UpdateResponse};

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Adoption {
    /// No object exists, so it must be created.
    NotFound,
    /// An existing object was updated and saved in the state.
    Done,
}

/// Updates an existing object to match the plan, and saves it in the state.
pub(super) async fn adopt_existing(
    resource: &RestResource,
    exchange: &Exchange<'_>,
    request: &CreateRequest<'_>,
    response: &mut CreateResponse,
) -> Result<Adoption, Failure> {
    let declaration = resource.declaration;
    let Some(mut found) = existing(resource, exchange, request.plan).await? else {
        return Ok(Adoption::NotFound);
    };
    check_types(exchange, &found)?;

    // The plan showed a create, so the user has not agreed to the removal of anything that the object has. The prior
    // state therefore omits the elements and values that the configuration lacks, and the update leaves them alone.
    let respelled = shared_collections::added_as_stored(
        declaration,
        [request.plan, &Value::Null],
        &found.value,
    );
    shared_collections::remove_foreign(resource, &[request.plan, &respelled], &mut found.value);
    let mut prior = as_state(declaration, request.plan, &found);
    let memory = hide_unconfigured(declaration.attributes, request.plan, &mut prior);
    // The private state records the omitted values as filled in by the server.
    resource.private.get().memory = memory.into();
    // For messages, such as " (`id` = 7)".
    let shown_ids = identity::shown_ids(declaration, exchange, &prior);
    check_updatable(declaration, request.plan, &prior, &shown_ids)?;
    // Collections whose elements have their own requests (`members`) become null, so that the update removes none.
    adoption::forget_elements(declaration, request.plan, &mut prior);

    let plan = with_ids_of(declaration, request.plan, &prior);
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
    // With an error, a saved object would be tainted, and the next apply would delete it.
    let outcome = outcome.and(match updated.diagnostics.has_errors() {
        true => Err(Failure::new("The update did not have the planned result.")),
        false => Ok(()),
    });
    response.diagnostics.extend(updated.diagnostics);
    outcome.map_err(|failure| {
        failure.and(&format!(
            "The object{shown_ids} already exists, and the provider could not adopt it. It is \
             not in the state, and the next apply tries again."
        ))
    })?;

    Warning::Adopted.report(
        format!("{} was adopted instead of created", declaration.type_name),
        format!(
            "The object{shown_ids} already existed, and the provider updated it to match the \
             configuration. Terraform now manages it, and {}. If that is not intended, run \
             `terraform state rm`, and change or remove the resource block.",
            delete::describe_destroy(declaration)
        ),
        &mut response.diagnostics,
    );
    response.created(updated.state);
    Ok(Adoption::Done)
}

/// `plan` with the ids of the `existing` object. The plan of a create lacks the ids that the API assigns.
fn with_ids_of(declaration: &'static Resource, plan: &Value, existing: &Value) -> Value {
    let mut plan = plan.clone();
    for name in wire::identity(declaration) {
        if let Some(id) = look_up(existing, name).filter(|id| !id.is_null()) {
            put(&mut plan, name, id.clone());
        }
    }
    plan
}

/// Reads the object with the planned id, or else searches for it with `find`.
pub(super) async fn existing(
    resource: &RestResource,
    exchange: &Exchange<'_>,
    plan: &Value,
) -> Result<Option<Decoded>, Failure> {
    let (declaration, binding) = (resource.declaration, resource.declaration.binding);
    if identity::is_complete(declaration, plan) && binding.read.is_some() {
        return absence::fetch_before_create(resource, exchange, plan).await;
    }
    match binding.find {
        Some(list) if binding.on_conflict != OnConflict::AsAnswered => {
            lookup::find::duplicate(declaration, exchange, list, plan).await
        }
        Some(list) => lookup::find::find(declaration, exchange, list, plan).await,
        None => Ok(None),
    }
}

/// Converts an object that was found to a state, with the ids of `plan` where it has none.
pub(super) fn as_state(declaration: &'static Resource, plan: &Value, decoded: &Decoded) -> Value {
    let attributes = declaration.attributes;
    let mut found = decoded.value.clone();
    fill(&mut found, &wire::identity(declaration), plan);
    let mut only_ids = nothing(attributes);
    for name in wire::identity(declaration) {
        if let Some(value) = look_up(&found, name) {
            put_into(attributes, &mut only_ids, name, value.clone());
        }
    }
    // This is the state that a refresh would store if the prior state had only the ids, as after an import.
    compare(attributes, &only_ids, &found, Against::State).value
}

/// Fails if the existing object `prior` differs from the plan in a way that would force a replacement.
fn check_updatable(
    declaration: &'static Resource,
    plan: &Value,
    prior: &Value,
    shown_ids: &str,
) -> Result<(), Failure> {
    let identity = wire::identity(declaration);
    let create_only = declaration.attributes.iter().filter(|attribute| {
        let planned = plan.attribute(attribute.name).unwrap_or(&Value::Null);
        let stored = prior.attribute(attribute.name).unwrap_or(&Value::Null);
        attribute.replaces
            && attribute.returned
            && planned.is_wholly_known()
            && !identity.contains(&attribute.name)
            && changed(attribute, planned, stored)
    });
    // Some attributes force a replacement only for certain changes, such as a size that an update can raise but not
    // lower.
    let conditionally_replacing =
        declaration
            .binding
            .replaced_when
            .iter()
            .filter_map(|(name, change)| {
                let attribute = declared(declaration.attributes, name)
                    .filter(|attribute| attribute.returned)?;
                let planned = look_up(plan, name).filter(|value| !value.is_unknown())?;
                let stored = look_up(prior, name).unwrap_or(&Value::Null);
                may_be_change(*change, attribute, stored, planned).then_some(*name)
            });
    let lists_with_element_to_replace = adoption::lists_in_conflict(declaration, plan, prior);
    let mut names: Vec<_> = create_only
        .map(|attribute| attribute.name)
        .chain(conditionally_replacing)
        .chain(lists_with_element_to_replace)
        .map(|name| format!("`{name}`"))
        .collect();
    names.dedup();
    if names.is_empty() {
        return Ok(());
    }
    Err(Failure::new(format!(
        "The object{shown_ids} already exists, but the provider cannot adopt it: it differs \
         in {}, which cannot be updated. Change the configuration to match the object, \
         or delete the object first.",
        names.join(" and ")
    )))
}
