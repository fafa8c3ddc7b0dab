//! Separates the masks in an unmanaged value from their neighbours, which can be sent back.

use super::{Kept, Reason};
use crate::value::pointer;
use crate::value::secrets::mask;
use tfsdk::value::json::Json;

pub(crate) fn has_mask(name: &str, json: &Json) -> bool {
    match json {
        Json::String(text) => mask::has_stars(text) || mask::stands_in(name, text),
        Json::Array(all) => all.iter().any(|one| has_mask(name, one)),
        Json::Object(all) => all
            .iter()
            .any(|(name, one)| has_mask(mask::subject(json, name), one)),
        _ => false,
    }
}

/// The property without its masks, followed by each of them. It stays whole if nothing else would be left.
pub(super) fn split(property: Kept) -> Vec<Kept> {
    let is_divisible = matches!(
        property.reason,
        Reason::Unset | Reason::Computed | Reason::FollowUp
    );
    if !is_divisible || property.is_doubtful || !property.is_masked() {
        return vec![property];
    }
    let mut parts = Vec::new();
    match without_masks(
        &property.name(),
        &property.value,
        &property.pointer,
        &mut parts,
    ) {
        Some(value) => parts.insert(0, Kept { value, ..property }),
        None => return vec![property],
    }
    parts
}

/// `None` if `json`, which is `at` that pointer, must be left out as a whole.
fn without_masks(name: &str, json: &Json, at: &str, masks: &mut Vec<Kept>) -> Option<Json> {
    match json {
        _ if !has_mask(name, json) => Some(json.clone()),
        Json::Array(elements) => {
            let mut rest = Vec::new();
            for (index, element) in elements.iter().enumerate() {
                rest.push(without_masks(
                    name,
                    element,
                    &format!("{at}/{index}"),
                    masks,
                )?);
            }
            Some(Json::Array(rest))
        }
        Json::Object(properties) => {
            let mut rest = properties.clone();
            for (name, value) in properties {
                let (at, count) = (format!("{at}/{}", pointer::escape(name)), masks.len());
                if let Some(plain) = without_masks(mask::subject(json, name), value, &at, masks) {
                    rest.insert(name.clone(), plain);
                } else {
                    rest.shift_remove(name.as_str());
                    masks.truncate(count);
                    masks.push(Kept {
                        is_doubtful: true,
                        ..Kept::new(at, value.clone(), Reason::Unset)
                    });
                }
            }
            (!rest.is_empty()).then_some(Json::Object(rest))
        }
        _ => None,
    }
}
