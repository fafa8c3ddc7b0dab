//! Handles a create that returns the id of something other than the new object, such as its first revision.
//!
//! ```text
//! POST /pages {"title": "Tea"} -> {"id": 31, "revision": 1}     lacks `title`, so the id is checked
//! GET /pages/31                -> 404, or another page
//! GET /pages                   -> [{"id": 7, "title": "Tea"}]   it was not listed before, so the state gets id = 7
//! ```
//!
//! `confirm` calls this file twice: to decide whether an id needs a read, and to search the list if that read shows a
//! wrong id.

use super::conflict::Before;
use super::creation::{Creation, NewObject};
use super::{id_errors, observations};
use crate::declaration::{Attribute, Safeguard, Sent};
use crate::failure::{Failure, Warning};
use crate::resource::identity;
use crate::resource::identity::evidence::Evidence;
use crate::resource::identity::likeness::Likeness;
use crate::resource::lookup::in_list;
use crate::value::{look_up, member};
use tfsdk::Value;
use tfsdk::resource::CreateResponse;

/// Whether an assigned id needs a check because the response lacks attributes of the object.
pub(super) fn may_be_of_other_type(
    creation: &Creation<'_>,
    evidence: &Evidence,
    object: &NewObject,
) -> bool {
    let Some(returned) = &object.returned else {
        return false;
    };
    if !creation.is_assigned(evidence.name) || returned.lacks.is_empty() {
        return false;
    }
    let declaration = creation.declaration;
    let is_configured = |attribute: &&Attribute| !member(creation.config, attribute.name).is_null();
    let configured = || declaration.attributes.iter().filter(is_configured);
    let has_follow_ups = !declaration.binding.then.is_empty()
        || configured().any(|attribute| attribute.sent == Sent::OnUpdate);
    let lacks_sent_value = configured()
        .filter(|attribute| !matches!(attribute.sent, Sent::OnUpdate | Sent::Never))
        .any(|attribute| returned.lacks.contains(&attribute.name));
    // Without follow-ups, the check costs no request, because its read also serves as the read-back. With them it is an
    // extra request, which is only worthwhile if the response lacks a value that the create has sent.
    !has_follow_ups || lacks_sent_value
}

/// Replaces a wrong returned id with that of the only listed object that has the configured values. Fails with
/// `wrong_id_error` if there is no such object, if it may have existed before, or if the id is configured.
pub(super) async fn identify_by_values(
    creation: &Creation<'_>,
    evidence: &Evidence,
    object: &mut NewObject,
    response: &mut CreateResponse,
    wrong_id_error: Failure,
) -> Result<(), Failure> {
    let declaration = creation.declaration;
    if !creation.is_assigned(evidence.name) {
        return Err(wrong_id_error);
    }
    let Some(id) = id_of_only_match(creation, evidence, object).await else {
        return Err(wrong_id_error);
    };
    // With `find`, the list was searched before the create too.
    let is_new = declaration.binding.find.is_some()
        || matches!(
            creation.before,
            Before::Listed {
                is_complete: true,
                ..
            }
        );
    let exchange = creation.exchange;
    if !is_new && exchange.has(Safeguard::ExistingObjects) && !exchange.client.is_inspected() {
        return Err(wrong_id_error);
    }
    let returned = creation.shown_ids(&object.state);
    object.replace_id(declaration, evidence.name, id);
    if is_new {
        exchange.log("the create returned another id, so the new object was found in the list");
        return Ok(());
    }
    let note = Failure::new(format!(
        "{} returned an ID{returned} that is not that of the new object. The provider has taken the only listed object \
         with the configured values{}. If that object existed before, remove it with `terraform state rm`.",
        creation.accepted.call,
        creation.shown_ids(&object.state)
    ));
    let note = id_errors::with_id_advice(creation, note, observations::suggest_id_source(creation));
    let type_name = declaration.type_name;
    let summary = format!("{type_name} was identified by its values");
    Warning::Waived.report(summary, note.to_string(), &mut response.diagnostics);
    Ok(())
}

/// `None` if there are several matches, or if the match has the wrong id or existed before the request.
async fn id_of_only_match(
    creation: &Creation<'_>,
    evidence: &Evidence,
    object: &NewObject,
) -> Option<Value> {
    let declaration = creation.declaration;
    let expected = creation.expected(object);
    let matches = in_list::look_alikes(
        declaration,
        creation.exchange,
        &expected,
        Likeness::is_match,
    );
    let mut matches = Box::pin(matches).await;
    let before = &creation.before;
    matches.retain(|listed| {
        !before.is_namesake(declaration, listed)
            && !before.was_listed(declaration, creation.exchange, listed)
    });
    let [only] = matches.as_slice() else {
        return None;
    };
    if identity::has_same_id(declaration, only, &object.state) || creation.is_older(only) {
        return None;
    }
    look_up(only, evidence.name).cloned()
}
