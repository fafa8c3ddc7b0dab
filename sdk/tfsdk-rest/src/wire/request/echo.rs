//! Builds a body from the object that the API returned, with the plan's changes. Properties that Terraform does not
//! manage are sent back unchanged.

use super::{Transition, cleared, encode};
use crate::declaration::{Attribute, Kind, Wire};
use crate::failure::Failure;
use crate::value::{changed, configured, pointer};
use tfsdk::Value;
use tfsdk::value::json::Json;

/// Applies the changes of `step` to `object`.
pub(super) fn merge(
    object: &mut Json,
    attributes: &[Attribute],
    step: Transition<'_>,
) -> Result<(), Failure> {
    // Remove the former variant first: the new one may have the same properties.
    for form in attributes.iter().filter(|attribute| attribute.is_form()) {
        if let (Kind::Object(members), true) = (&form.kind, step.of(form.name).wanted.is_null()) {
            for member in members
                .iter()
                .filter(|_| !step.of(form.name).prior.is_null())
            {
                remove(object, &pointer::of_attribute(member));
            }
        }
    }
    // Remove all before any is put back: one attribute's response property may be another's request property.
    for attribute in attributes
        .iter()
        .filter(|a| encode::is_sendable(a, step.phase))
    {
        if let Wire::Different(_) = attribute.wire {
            remove(object, &pointer::of_attribute(attribute));
        }
    }
    for attribute in attributes
        .iter()
        .filter(|a| encode::is_sendable(a, step.phase))
    {
        let part = step.of(attribute.name);
        if attribute.write_only {
            if let Some(secret) = encode::member(attribute, part.wanted, step.phase)? {
                encode::put(object, attribute, secret);
            }
            continue;
        }
        if !attribute.is_shown() {
            let value = configured(attribute, part.wanted);
            if let Some(constant) = encode::member(attribute, &value, step.phase)? {
                encode::put(object, attribute, constant);
            }
            continue;
        }
        let is_moved = moves(attribute) && !part.wanted.is_null() && !part.wanted.is_unknown();
        if !changed(attribute, part.wanted, part.prior) && !is_moved {
            continue;
        }
        let place = pointer::in_request(attribute);
        if let (Kind::Object(members), Value::Object(_), Value::Object(_), false) =
            (&attribute.kind, part.wanted, part.prior, attribute.inline)
            && let Some(inner @ Json::Object(_)) = object.pointer_mut(&place)
        {
            merge(inner, members, part)?;
            continue;
        }
        match encode::member(attribute, part.wanted, step.phase)? {
            Some(value) => encode::put(object, attribute, value),
            None if cleared::is_silent(attribute, part.wanted) || attribute.inline => {}
            None => match cleared::full(attribute) {
                Some(cleared) => encode::put(object, attribute, cleared),
                None => remove(object, &place),
            },
        }
    }
    Ok(())
}

/// Whether requests have the attribute, or something in it, elsewhere than responses do.
fn moves(attribute: &Attribute) -> bool {
    let mut kind = &attribute.kind;
    while let Kind::List(element) | Kind::Set(element) | Kind::Map(element) = kind {
        kind = element;
    }
    matches!(attribute.wire, Wire::Different(_))
        || matches!(kind, Kind::Object(members) if members.iter().any(moves))
}

fn remove(object: &mut Json, place: &str) {
    let Some((around, last)) = place.rsplit_once('/') else {
        return;
    };
    let name = pointer::unescape(last);
    if let Some(members) = object.pointer_mut(around).and_then(Json::as_object_mut) {
        members.shift_remove(&name);
    }
}
