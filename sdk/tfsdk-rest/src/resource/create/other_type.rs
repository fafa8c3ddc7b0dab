//! Handles a create that returns the id of something other than the new object, such as its first revision.

use super::confirm::expected;
use super::identify::NewObject;
use super::response::is_unknown_in;
use super::{Creation, observations};
use crate::declaration::{Attribute, Sent};
use crate::failure::Failure;
use crate::resource::identity;
use crate::resource::identity::evidence::{Evidence, Likeness};
use crate::resource::lookup::in_list;
use crate::value::{look_up, member, put_into};
use tfsdk::Value;
use tfsdk::resource::CreateResponse;

/// Whether the id needs a check because the response lacks attributes of the object. If it has all configured ones
/// and further writes follow, no extra read is spent on the check.
pub(super) fn may_be_of_other_type(
    creation: &Creation<'_>,
    evidence: &Evidence,
    object: &NewObject,
) -> bool {
    let declaration = creation.resource.declaration;
    let lacks = object.returned.as_ref().map_or(&[][..], |one| &one.lacks);
    let attributes = declaration.attributes.iter();
    let configured = attributes.filter(|one| !member(creation.request.config, one.name).is_null());
    let (late, sent): (Vec<&Attribute>, Vec<_>) =
        configured.partition(|one| one.sent == Sent::OnUpdate);
    let is_followed = !late.is_empty() || !declaration.binding.then.is_empty();
    let is_lacking = |one: &&Attribute| one.sent != Sent::Never && lacks.contains(&one.name);
    is_unknown_in(creation.request.plan, evidence.name)
        && !lacks.is_empty()
        && (!is_followed || sent.iter().any(is_lacking))
}

/// Replaces a wrong returned id with the id of the only listed object that has the configured values.
pub(super) async fn identify_by_values(
    creation: &Creation<'_>,
    evidence: &Evidence,
    object: &mut NewObject,
    response: &mut CreateResponse,
) -> Option<()> {
    let declaration = creation.resource.declaration;
    let (exchange, plan) = (creation.exchange, creation.request.plan);
    is_unknown_in(plan, evidence.name).then_some(())?;
    let mut found = Box::pin(in_list::look_alikes(
        declaration,
        exchange,
        &expected(creation, object),
        Likeness::is_match,
    ))
    .await;
    if let Some(namesake) = creation.before.namesake() {
        found.retain(|one| !identity::has_same_id(declaration, namesake, one));
    }
    let [found] = <[Value; 1]>::try_from(found).ok()?;
    // A match that is older than the request existed before it.
    if identity::has_same_id(declaration, &found, &object.state) || creation.is_older(&found) {
        return None;
    }
    let returned = identity::shown_ids(declaration, exchange, &object.state);
    let (attributes, id) = (declaration.attributes, look_up(&found, evidence.name)?);
    put_into(attributes, &mut object.state, evidence.name, id.clone());
    (object.returned, object.read) = (None, None);
    // With `find`, an earlier object with these values was looked for before the create.
    if declaration.binding.find.is_some() {
        return Some(());
    }
    let note = Failure::new(format!(
        "{} returned an ID{returned} that is not that of the new object. The provider has taken the only listed object \
         with the configured values{}. If that object existed before, remove it with `terraform state rm`.",
        creation.accepted.call,
        identity::shown_ids(declaration, exchange, &object.state)
    ));
    let note =
        observations::with_id_advice(declaration, note, observations::suggest_id_source(creation));
    let type_name = declaration.type_name;
    let summary = format!("{type_name} was identified by its values");
    response.diagnostics.warning(summary, note.to_string());
    Some(())
}
