//! Detects a create that returned an existing object, as a get-or-create operation does. The signs are a creation time
//! before the request, and values that differ from the configured ones. For the request `{"name": "a", "size": 1}`:
//!
//! | `200` response | Result |
//! | --- | --- |
//! | `size` 1 or 5, created just now | The object is new |
//! | `size` 5, no creation time | Warning: it may have been found by its name |
//! | `size` 1, created last year | Error with the safeguard `existing_objects`, and otherwise a warning |
//! | `size` 5, created last year | Error, and the object is not saved |
//!
//! The check is skipped if a read before the create has shown that no such object existed, and for settings, which
//! always exist. `signs` finds the signs, and this file reports them.

use super::conflict::{self, Before};
use super::creation::{Creation, NewObject};
use super::signs::signs_of_existing;
use super::{existing, observations};
use crate::declaration::Safeguard;
use crate::failure::{Failure, Observation};
use crate::resource::delete;
use crate::resource::state::settle::Enforced;
use crate::value::member;
use tfsdk::Diagnostics;
use tfsdk::resource::CreateResponse;

/// The warning that a create may have returned an existing object.
pub(super) struct OriginWarning {
    summary: String,
    detail: String,
    /// The differing attributes with their stored values, if they are the only sign. `None` if the object is too old.
    differing_values: Option<Vec<Enforced>>,
}

/// Returns a warning if the object is too old or has other values. Fails if it certainly existed before.
pub(super) fn check_origin(
    creation: &Creation<'_>,
    object: &NewObject,
    response: &mut CreateResponse,
) -> Result<Option<OriginWarning>, Failure> {
    let declaration = creation.declaration;
    let may_have_existed =
        creation.before != Before::Vacant && conflict::needs_free_id(declaration);
    // The response to an asynchronous create describes the task, so it has no signs.
    if !may_have_existed || object.underway.has_tasks() {
        return Ok(None);
    }
    let Some(found) = object.last_seen() else {
        return Ok(None);
    };
    let signs = signs_of_existing(creation, &found.value);
    let Some(description) = signs.describe() else {
        return Ok(None);
    };

    let ids = creation.shown_ids(&object.state);
    let call = &creation.accepted.call;
    let mut failure = Failure::new(format!(
        "{call} returned an object{ids} that {description}."
    ));
    // After `201 Created`, other values more likely mean that the server has replaced them, and `find` would not help.
    if signs.is_older || creation.accepted.response.status != 201 {
        let observation = observations::lookup_by_name(creation).map(Observation::MayHaveExisted);
        failure = failure.suggest(declaration.type_name, observation);
    }
    if signs.is_proven {
        return Err(existing::unsaved(
            creation,
            &object.state,
            failure,
            response,
        ));
    }
    if signs.is_likely && creation.exchange.has(Safeguard::ExistingObjects) {
        let failure = existing::stopped_by(Safeguard::ExistingObjects, creation, failure);
        return Err(existing::unsaved(
            creation,
            &object.state,
            failure,
            response,
        ));
    }
    let failure = failure.advise(&format!(
        "It may have existed before. Terraform now manages it: it gets the configured values, and {}. If it belongs \
         to someone else, run `terraform state rm`.",
        delete::describe_destroy(declaration)
    ));
    let names = signs.differing.iter().map(|attribute| attribute.name);
    let values = names.map(|name| (name, member(&found.value, name).clone()));
    Ok(Some(OriginWarning {
        summary: format!("{} may not be new", declaration.type_name),
        detail: failure.to_string(),
        differing_values: (!signs.is_older).then(|| values.collect()),
    }))
}

impl OriginWarning {
    /// Warns, unless each differing value is `enforced`: the server has kept it even after a second write. Such a value
    /// is the server's choice, and no sign of an earlier owner.
    pub(super) fn report(self, enforced: &[Enforced], diagnostics: &mut Diagnostics) {
        let are_all_enforced =
            |values: Vec<Enforced>| values.iter().all(|value| enforced.contains(value));
        if !self.differing_values.is_some_and(are_all_enforced) {
            diagnostics.warning(self.summary, self.detail);
        }
    }
}
