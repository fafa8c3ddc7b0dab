//! Handles a property that must have one constant value in the create and another in the update, such as an `action` of
//! `create` and `update`.

use super::construct;
use crate::infer::reason;
use crate::lower::field::{Field, compatibility};
use crate::lower::schema::values;
use crate::model::{Attribute, AttributeMap, Fact, Presence, Returned, Sent};
use crate::openapi::Api;

/// If the attribute `name` is such a constant, restricts it to the create and adds `{name}_on_update` for the update.
pub fn add(api: &Api, field: &Field, name: &str, attributes: &mut AttributeMap) {
    let own_name = format!("{name}_on_update");
    let is_free = !attributes.contains_key(&own_name);
    let created = attributes.get_mut(name).filter(|_| is_free);
    if let Some(constant) = created.and_then(|created| split(api, field, created)) {
        attributes.insert(own_name, constant);
    }
}

/// Restricts `created` to the create request, and returns the constant of the update.
fn split(api: &Api, field: &Field, created: &mut Attribute) -> Option<Attribute> {
    if created.presence != Presence::Constant {
        return None;
    }
    let [create, update] = [field.bodies.create.as_ref()?, field.bodies.update.as_ref()?]
        .map(|one| api.schema(&one.schema));
    if !compatibility::are_different_constants(&create, &update) {
        return None;
    }
    let because = "the update request allows only this value, and the create request another";
    let mut constant = Attribute {
        sent_at: created.sent_at.clone(),
        sent: Sent::OnUpdate,
        returned: Returned::Never,
        ..construct::constant(
            &created.wire,
            values::only(&update)?,
            reason("presence.constant", because),
        )
    };
    constant
        .reasons
        .push(Fact::Repeated.because("it identifies the request"));
    // Responses may have either value, or a third one.
    (created.sent, created.returned) = (Sent::OnCreate, Returned::Never);
    created.reasons.retain(|one| !one.is(Fact::Repeated));
    Some(constant)
}
