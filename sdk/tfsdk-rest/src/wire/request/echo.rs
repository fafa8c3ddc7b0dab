//! Builds a body from the object that the API returned, with the plan's changes. Properties that Terraform does not
//! manage are sent back unchanged.

use super::decision::{Decision, Effect, Transition, is_sendable};
use super::view::View;
use super::{encode, kept, removed};
use crate::declaration::{Attribute, Kind, Wire};
use crate::failure::Failure;
use crate::value::secrets::may_be_secret;
use crate::value::{decode_quietly, elements, pair, pointer};
use tfsdk::Value;
use tfsdk::value::json::Json;
use tfsdk_conventions::secret;

/// The decision applied to `current`, from which the caller has stripped what reads only [mask](super::Masks).
pub(super) fn of(decision: &Decision, current: &Json) -> Result<Json, Failure> {
    let (attributes, content, mut json) =
        (decision.attributes, decision.content(), current.clone());
    let mut kept = kept::of(attributes, content, current);
    kept.retain(|one| one.can_be_sent(attributes, content));
    merge(&mut json, attributes, decision.root(), (&kept, ""))?;
    Ok(json)
}

/// What others have in the object, and the pointer to a part of it, with the plan's order of elements.
type Place<'a> = (&'a [kept::Kept], &'a str);

fn merge(
    object: &mut Json,
    attributes: &[Attribute],
    step: Transition<'_>,
    (kept, at): Place<'_>,
) -> Result<(), Failure> {
    let sendable = attributes.iter().filter(|one| is_sendable(one, step.phase));
    // Remove all before any is put back: one attribute's response property may be another's request property.
    let moved = sendable
        .clone()
        .filter(|one| matches!(one.wire, Wire::Different(_)));
    for attribute in moved.chain(removed::of_former_variants(attributes, step)) {
        pointer::remove(object, &pointer::of_attribute(attribute));
    }
    for attribute in sendable {
        let (part, place) = (step.of(attribute.name), pointer::in_request(attribute));
        let effect = part.effect(attribute);
        if effect == Effect::Leave && attribute.is_shown() {
            continue;
        }
        if let (Kind::Map(_), Value::Map(prior), true) =
            (attribute.kind, part.prior, attribute.inline)
        {
            let gone = prior.keys().filter(|key| part.of(key).wanted.is_null());
            gone.for_each(|key| pointer::remove(object, &pointer::of(key)));
        }
        let (at, is_kept) = (format!("{at}{place}"), effect == Effect::Keep);
        if let Some(current) = object.pointer_mut(&place)
            && merge_inside(current, &attribute.kind, part, is_kept, (kept, &at))?
        {
            continue;
        }
        let shown = object.pointer(&place).unwrap_or(&Json::Null);
        match encode::defaulted(attribute, part, View::Whole)? {
            Some(value) if is_kept && !is_hidden(attribute, &value, shown) => continue,
            Some(value) => encode::put(object, attribute, value),
            None => pointer::remove(object, &place),
        }
        // A changed list or document is replaced, but others' members of it stay.
        if let Some(replaced) = object.pointer_mut(&place) {
            kept.iter().for_each(|one| one.add_to(replaced, &at, true));
        }
    }
    Ok(())
}

/// Merges an object that existed before, or the objects of a collection that `is_kept`. Returns whether it was one.
fn merge_inside(
    json: &mut Json,
    kind: &Kind,
    step: Transition<'_>,
    is_kept: bool,
    (kept, at): Place<'_>,
) -> Result<bool, Failure> {
    match (kind, &mut *json, step.wanted, step.prior) {
        (Kind::Object(members), Json::Object(_), Value::Object(_), Value::Object(_)) => {
            merge(json, members, step, (kept, at))?;
        }
        _ if !is_kept || kind.members().is_empty() || kind.members().iter().any(moves) => {
            return Ok(false);
        }
        (Kind::Map(element), Json::Object(entries), ..) => {
            for (key, entry) in entries {
                let at = format!("{at}/{}", pointer::escape(key));
                merge_inside(entry, element, step.of(key), true, (kept, &at))?;
            }
        }
        (Kind::List(element) | Kind::Set(element), Json::Array(all), ..) => {
            let stored = Vec::from_iter(all.iter().map(|one| decode_quietly(element, one)));
            let partners = pair(elements(step.wanted), &stored);
            for (index, one) in step.elements(element).into_iter().enumerate() {
                if let Some(read) = partners[index] {
                    let at = format!("{at}/{index}");
                    merge_inside(&mut all[read], element, one, true, (kept, &at))?;
                }
            }
        }
        _ => return Ok(false),
    }
    Ok(true)
}

/// Whether a read may not show the unchanged `value` as a request needs it.
fn is_hidden(attribute: &Attribute, value: &Json, shown: &Json) -> bool {
    fn lacks(value: &Json, shown: &Json) -> bool {
        let mut members = value.as_object().into_iter().flatten();
        let elements = value.as_array().unwrap_or_default().iter();
        let mut elements = elements.zip(shown.as_array().unwrap_or_default());
        members.any(|(name, one)| {
            let shown = shown.get(name).unwrap_or(&Json::Null);
            secret::mentions_credential(name) && one != shown || lacks(one, shown)
        }) || elements.any(|(one, shown)| lacks(one, shown))
            || shown.is_null() && value.as_str().is_some_and(|text| !text.is_empty())
    }
    !attribute.returned || may_be_secret(attribute) || moves(attribute) || lacks(value, shown)
}

/// Whether requests have the attribute, or something in it, elsewhere than responses do.
fn moves(attribute: &Attribute) -> bool {
    let is_moved = |one: &Attribute| matches!(one.wire, Wire::Different(_));
    is_moved(attribute) || attribute.kind.has(is_moved)
}
