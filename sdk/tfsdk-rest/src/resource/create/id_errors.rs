//! The errors for an accepted create when no id leads to the new object. Each tells the user how to find the object, and
//! the provider's maintainer which mapping key would help:
//!
//! ```text
//! POST /drinks returned 201 Created, but the response lacks `id`, which the provider needs to read the object.
//! The object probably exists with the configured `name`, but Terraform does not manage it: look it up in the API, …
//! ```

use super::creation::Creation;
use super::{ORPHAN_ADVICE, observations};
use crate::failure::{Failure, Observation};
use crate::resource::identity;
use crate::value::{declared, member};
use tfsdk::Value;
use tfsdk_conventions::id::TITLES;

/// If the mapping already retries reads for this many seconds, more time is not suggested.
const LONG_READ_RETRY: u64 = 120;

/// The parts of a response that could not be used, which may explain a missing id.
#[derive(Default)]
pub(super) struct Unusable {
    /// Why the body could not be decoded.
    pub body: Option<Failure>,
    /// The ids that no path can hold, such as `""`, with their attributes.
    pub ids: Vec<(&'static str, Value)>,
}

/// The response lacks the id. `id_elsewhere` suggests another property by which the object could be read.
pub(super) fn missing_id(
    creation: &Creation<'_>,
    state: &Value,
    unusable: Unusable,
    id_elsewhere: Option<Observation>,
) -> Failure {
    let accepted = &creation.accepted;
    let returned = format!(
        "{} returned {}",
        accepted.call,
        accepted.response.status_text()
    );
    let label = label(creation);
    if let Some(why) = unusable.body {
        return Failure::new(format!(
            "{returned}, but the provider cannot use the response, so it is not known \
             whether the object was created{label}. If it was, Terraform does not manage it: \
             {ORPHAN_ADVICE}. {why}"
        ));
    }
    let missing = identity::missing_identity(creation.declaration, state);
    let names = Vec::from_iter(missing.iter().map(|name| format!("`{name}`")));
    let unusable_ids = unusable.ids.iter().map(|(name, id)| {
        let id = creation.exchange.shown(id);
        format!(" (`{name}` is {id}, which is not a usable ID)")
    });
    let failure = Failure::new(format!(
        "{returned}, but the response lacks {}{}, which the provider needs to read the \
         object. The object probably exists{label}, but Terraform does not manage it: \
         {ORPHAN_ADVICE}.",
        names.join(" and "),
        unusable_ids.collect::<String>()
    ));
    let observation = id_elsewhere.or_else(|| observations::suggest_id_source(creation));
    with_id_advice(creation, failure, observation)
}

/// The response lacks the id, and the search for the object has failed too.
pub(super) fn search_failed(creation: &Creation<'_>, why: &Failure) -> Failure {
    let why = why.cause();
    Failure::new(format!(
        "{} returned {}, so the object probably exists, but the response lacks its ID and the \
         search for it failed: {why} Terraform does not manage the object: {ORPHAN_ADVICE}.",
        creation.accepted.call,
        creation.accepted.response.status_text()
    ))
    .introduced_by("The provider cannot identify the new object.")
}

/// The read by the id in `state` finds nothing.
pub(super) fn not_found(creation: &Creation<'_>, state: &Value) -> Failure {
    // The reads were retried already, so a wrong id is likelier than a lag. More time is suggested only if the mapping
    // declares a short lag, or if a 202 says that the API works asynchronously.
    let may_lag = match creation.declaration.binding.consistency {
        Some(consistency) => consistency.read_retry.as_secs() < LONG_READ_RETRY,
        None => creation.accepted.response.status == 202,
    };
    let observation = observations::suggest_id_source(creation)
        .or(may_lag.then_some(Observation::NewObjectNotFound));
    let failure = Failure::new(format!(
        "{} was accepted, but the API reports that the new object{} does not exist. If that \
         ID is wrong, Terraform cannot destroy the object{}: run `terraform state rm`, \
         then {ORPHAN_ADVICE}.",
        creation.accepted.call,
        creation.shown_ids(state),
        label(creation)
    ))
    .introduced_by("The new object was not found.");
    with_id_advice(creation, failure, observation)
}

/// The read by the returned id has ended with `failure`.
pub(super) fn unreadable(creation: &Creation<'_>, failure: Failure) -> Failure {
    let failure = failure.and(&format!(
        "The object was created{}, but could not be read.",
        label(creation)
    ));
    with_id_advice(creation, failure, observations::suggest_id_source(creation))
}

/// The id in `state` belongs to a different object.
pub(super) fn wrong_object(creation: &Creation<'_>, state: &Value) -> Failure {
    let failure = Failure::new(format!(
        "{} was accepted, but the returned ID{} belongs to a different object, which the \
         provider did not change. The new object probably exists{}: {ORPHAN_ADVICE}.",
        creation.accepted.call,
        creation.shown_ids(state),
        label(creation)
    ))
    .introduced_by("The provider cannot identify the new object.");
    with_id_advice(creation, failure, observations::suggest_id_source(creation))
}

/// Adds the mapping line that `observation` suggests, or else general advice on the `id` and `find` keys.
pub(super) fn with_id_advice(
    creation: &Creation<'_>,
    failure: Failure,
    observation: Option<Observation>,
) -> Failure {
    failure
        .for_maintainer(
            "state the source of the ID under `id` in the mapping, or a lookup under `find`.",
        )
        .suggest(creation.declaration.type_name, observation)
}

/// Names a configured string by which a person can find the object, preferably a name or a title. Empty if the plan has none.
fn label(creation: &Creation<'_>) -> String {
    let attributes = creation.declaration.attributes;
    let titles_first = TITLES
        .iter()
        .copied()
        .chain(attributes.iter().map(|attribute| attribute.name));
    for name in titles_first {
        let value = member(creation.plan, name);
        let may_be_shown = declared(attributes, name).is_some_and(|attribute| !attribute.sensitive);
        if may_be_shown && value.as_str().is_some() {
            return format!(" with the configured `{name}`");
        }
    }
    String::new()
}
