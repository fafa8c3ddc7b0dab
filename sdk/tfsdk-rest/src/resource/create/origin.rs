//! Detects a create that returned an existing object, as a get-or-create operation does. The signs are a creation time
//! before the request, and values that differ from the configured ones. For the request `{"name": "a", "size": 1}`:
//!
//! | Response | With 200 | With 201 |
//! | --- | --- | --- |
//! | Created just now, in any time zone | The object is new | The same |
//! | Created earlier | Error, and the object is not saved | Warning, or that error if a string differs too |
//! | No creation time, and another string or create-only value | That error | Warning |
//! | No creation time, and `size` 5 | Warning: the server may have capped the number | The same |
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

/// Returns a warning if the object is too old or has other values. Fails if it probably existed before.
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
    if signs.is_likely && creation.exchange.has(Safeguard::ExistingObjects) {
        let state = &object.state;
        return Err(existing::unsaved(creation, state, failure, response));
    }
    // After `201 Created`, other values more likely mean that the server has replaced them, and `find` would not help.
    if signs.is_older || creation.accepted.response.status != 201 {
        let observation = observations::lookup_by_name(creation).map(Observation::MayHaveExisted);
        failure = failure.suggest(declaration.type_name, observation);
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
