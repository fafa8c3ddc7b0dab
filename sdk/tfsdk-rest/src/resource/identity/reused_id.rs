//! Notices in a refresh that the object was deleted outside Terraform, and that the server has given its id to
//! somebody's new object. That one must not get into the state.
//!
//! ```text
//! state:           id = 7, name = "Tea", created in 2020
//! GET /drinks/7 -> {"name": "Cola", "created_at": "2024-…"}
//! ```

use super::likeness::Likeness;
use crate::declaration::{Form, Presence, Resource};
use crate::exchange::Exchange;
use crate::failure::Warning;
use crate::resource::identity;
use crate::value::time::creation_time;
use crate::value::{at, declared, format};
use std::time::Duration;
use tfsdk::{Diagnostics, Value};

/// Whether the server has given the id of a deleted object to `found`: the server assigns the ids, which are
/// no UUIDs, and `found` is younger than `prior` and has other values.
pub(crate) fn has_reused_id(declaration: &'static Resource, prior: &Value, found: &Value) -> bool {
    let (Some(prior_created), Some(found_created)) = (creation_time(prior), creation_time(found))
    else {
        return false;
    };
    let Some(id) = identity::own_id(declaration) else {
        return false;
    };
    let is_younger = prior_created.is_before(found_created.time, Duration::from_secs(1));
    let is_id_assigned =
        declared(declaration.attributes, id).is_some_and(|id| id.presence == Presence::Computed);
    is_younger
        && is_id_assigned
        && format::canonical(Form::Uuid, at(prior, id)).is_none()
        && Likeness::of(declaration.attributes, id, prior, found).is_another()
}

pub(crate) fn warn_of_reused_id(
    declaration: &'static Resource,
    exchange: &Exchange<'_>,
    prior: &Value,
    diagnostics: &mut Diagnostics,
) {
    Warning::Gone.report(
        format!("{} counts as deleted", declaration.type_name),
        format!(
            "The object with its ID{} was created later and has other values, so the API has reused the ID. The \
             resource was removed from the state. If it is the same object, import it before you apply.",
            identity::shown_ids(declaration, exchange, prior)
        ),
        diagnostics,
    );
}
