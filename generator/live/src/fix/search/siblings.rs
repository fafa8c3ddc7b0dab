//! Keeps a search from taking an object by its position among its siblings. A child's write may return the parent, in which
//! the test's object is the first only because the parent is new.

use gen_search::{Origin, PATH, Step, Structure, tree};

/// Makes the structure ignore such responses, so that a new object is found in its list.
pub fn forget_positions(structure: &mut Structure) {
    let create = &structure.create;
    let place_of_id = match &structure.key.origin {
        Origin::Returned => create.unwrap.as_ref(),
        Origin::Told(place) => Some(place),
        _ => None,
    };
    if place_of_id.is_some_and(|place| is_among_siblings(create, place)) {
        structure.key.origin = Origin::Shown;
    }
    for step in [&mut structure.create]
        .into_iter()
        .chain(&mut structure.update)
    {
        if step
            .unwrap
            .as_ref()
            .is_some_and(|place| is_among_siblings(step, place))
        {
            step.unwrap = None;
        }
    }
}

/// Whether `place` leads through an array that has other objects, or that belongs to the parent in the request's path.
fn is_among_siblings(step: &Step, place: &[String]) -> bool {
    let parameters = tree::leaves(&step.call.request[PATH]);
    (0..place.len()).any(|depth| {
        let Some(elements) = tree::get(&step.response, &place[..depth]).as_array() else {
            return false;
        };
        let holder = tree::get(&step.response, &place[..depth.saturating_sub(1)]);
        let mut members = holder.as_object().into_iter().flatten();
        let is_parent = members.any(|(name, value)| {
            let is_key = tfsdk_conventions::id::marked().any(|key| key == name)
                || name.to_lowercase().ends_with("id");
            is_key
                && parameters
                    .iter()
                    .any(|(_, parameter)| tree::is_same(parameter, value))
        });
        is_parent
            || elements
                .iter()
                .filter(|element| element.is_object())
                .count()
                > 1
    })
}
