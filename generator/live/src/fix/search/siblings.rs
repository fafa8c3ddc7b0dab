//! Keeps a search from taking an object by its position among its siblings.
//!
//! `POST /teams/3/members` may return the team: `{"id": 3, "members": [{"id": 7}]}`. The search then finds the new member
//! at `members[0]`, but it is the first only because the team is new. With that envelope, the provider would take
//! another member's id.

use gen_search::{Origin, PATH, Step, Structure, tree};
use serde_json::Value as Json;

/// Makes the structure ignore such responses, so that a new object is found in its list.
pub fn forget_positions(structure: &mut Structure) {
    let create = &structure.create;
    let steps_to_key = match &structure.key.origin {
        Origin::Returned => create.unwrap.as_ref(),
        Origin::Told(steps) => Some(steps),
        _ => None,
    };
    if steps_to_key.is_some_and(|steps| is_among_siblings(create, steps)) {
        // The key then comes from a read or a list, and not from the create.
        structure.key.origin = Origin::Shown;
    }
    for write in [&mut structure.create]
        .into_iter()
        .chain(&mut structure.update)
    {
        if let Some(envelope) = &write.unwrap
            && is_among_siblings(write, envelope)
        {
            write.unwrap = None;
        }
    }
}

/// Whether `steps` lead through an array of the response that has other objects, or that belongs to the parent.
fn is_among_siblings(write: &Step, steps: &[String]) -> bool {
    (0..steps.len()).any(|depth| {
        let Some(elements) = tree::get(&write.response, &steps[..depth]).as_array() else {
            return false;
        };
        let objects = elements.iter().filter(|element| element.is_object());
        let holder = tree::get(&write.response, &steps[..depth.saturating_sub(1)]);
        objects.count() > 1 || is_parent(write, holder)
    })
}

/// Whether the object has an id or a name that is in the request's path.
fn is_parent(write: &Step, object: &Json) -> bool {
    let parameters = tree::leaves(&write.call.request[PATH]);
    let is_in_path = |value| {
        parameters
            .iter()
            .any(|(_, parameter)| tree::is_same(parameter, value))
    };
    let mut properties = object.as_object().into_iter().flatten();
    properties.any(|(name, value)| {
        let is_key = tfsdk_conventions::id::marked().any(|key| key == name)
            || name.to_lowercase().ends_with("id");
        is_key && is_in_path(value)
    })
}
