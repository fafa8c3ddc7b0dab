//! Resets an enum that responses show as `{value, label}` when it is removed. Such a value is the user's choice, even
//! if it is called `status` or `kind`.

use super::presence;
use crate::infer::{self, json_pointer};
use crate::lexicon;
use crate::lower::field::per_body::Shapes;
use crate::lower::field::{Field, projection};
use crate::lower::schema::values;
use crate::model::{Attribute, PlanRule, Presence, Reset, Topic};
use crate::openapi::{Api, Schema};
use std::rc::Rc;

pub fn reset(api: &Api, field: &Field, parent: &Shapes, name: &str, attribute: &mut Attribute) {
    let is_open = presence::is_optional(attribute.presence)
        && matches!(attribute.reset, None | Some(Reset::Server))
        && attribute.default.is_none()
        && !attribute.replaces;
    if !is_open || !field.wire.ends_with("/value") {
        return;
    }
    let (Some(update), Some(labelled)) = (&field.bodies.update, labelled(api, field, parent))
    else {
        return;
    };
    let sent = api.schema(&update.schema);
    if sent.values.is_empty() || update.required {
        return;
    }
    let mut defaults = Vec::from_iter(
        field
            .schemas(api)
            .iter()
            .filter_map(|schema| schema.default.clone()),
    );
    let of_object = labelled.default.iter();
    defaults.extend(of_object.map(|default| default.get("value").unwrap_or(default).clone()));
    let default = defaults
        .iter()
        .find(|default| sent.values.contains(default));
    let default = default.and_then(|default| values::literal(default, &attribute.kind));
    let may_be_blank = sent.values.iter().any(|value| value.as_str() == Some(""));
    let reset = match default {
        Some(default) => Reset::To(Box::new(default)),
        None if may_be_blank => Reset::Empty,
        None => Reset::Server,
    };
    if attribute.reset.as_ref() == Some(&reset) {
        return;
    }
    if reset == Reset::Empty {
        attribute.presence = Presence::Optional;
        attribute.plan = PlanRule::AsConfigured;
        attribute.redecide(&[Topic::PRESENCE]);
    }
    attribute.reset = Some(reset);
    attribute.redecide(&[Topic::REMOVAL]);
    let because = format!(
        "it is a choice with a label, so removing it resets it; `{name}: {{default: server}}` keeps the value"
    );
    attribute
        .reasons
        .push(infer::reason("removal.labelled", because));
}

/// The object around the value in responses, if it has a label.
fn labelled(api: &Api, field: &Field, parent: &Shapes) -> Option<Rc<Schema>> {
    let path = json_pointer::steps(field.wire.strip_suffix("/value")?);
    let object = api.schema(&projection::in_body(api, parent.read.as_ref()?, &path)?.schema);
    let has_label = lexicon::values::ENUM_LABELS
        .iter()
        .any(|label| object.property(label).is_some());
    has_label.then_some(object)
}
