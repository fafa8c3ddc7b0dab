//! Optional attributes that some request cannot do without, so that lifecycle tests configure them.

use super::attributes::Sides;
use super::form::choice;
use crate::infer::reason;
use crate::model::{Attribute, AttributeMap, NEEDED, Presence};
use crate::openapi::Api;

/// Notes what the update requires, and what the first of the create's merged forms does.
pub fn note(api: &Api, sides: &Sides, attributes: &mut AttributeMap) {
    let merged = sides
        .create
        .as_ref()
        .filter(|_| !attributes.values().any(Attribute::is_form));
    let first = merged.and_then(|create| choice(create)?.branches.first());
    let requests = [
        (
            first.map(|form| api.schema(&form.position)),
            "the first form of the create's body requires it",
        ),
        (sides.update.clone(), "the update's body requires it"),
    ];
    for attribute in attributes.values_mut() {
        let is_optional = matches!(
            attribute.presence,
            Presence::Optional | Presence::OptionalComputed
        );
        let because = requests.iter().find_map(|(schema, because)| {
            schema
                .as_ref()?
                .property(&attribute.wire)?
                .required
                .then_some(*because)
        });
        if let Some(because) = because.filter(|_| is_optional && attribute.default.is_none()) {
            attribute.reasons.push(reason(NEEDED, because.to_owned()));
        }
    }
}
