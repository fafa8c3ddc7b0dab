//! Proposes `unwrap` and `pagination` for the list operation, from the pages that the experiment read.
//!
//! ```text
//! GET /widgets returns {"items": [{…}]}         list: {unwrap: items}
//! GET /widgets?page=2 returns further objects   list: {pagination: {page: page}}
//! ```

use super::envelopes;
use crate::body::{as_pointer, members};
use crate::fix::derive::overlay;
use crate::fix::derive::{Facts, Fix, Need};
use serde_json::Value as Json;

pub fn needs(facts: &Facts) -> Vec<Need> {
    let (Some(list), Some(listing)) = (&facts.resource.operations.list, &facts.table.listing)
    else {
        return Vec::new();
    };
    // Such a list is a map, and has no array to look for.
    if list.entries.is_some() {
        return Vec::new();
    }
    let page = &listing.first_page;
    let mut needs = Vec::new();
    let finds_array = page
        .pointer(&as_pointer(&list.unwraps))
        .is_some_and(Json::is_array);
    if !finds_array && let Some(pointer) = array_of_objects(facts, page) {
        let evidence = format!("{} returns the objects in `{pointer}`", list.call());
        needs.push(envelopes::unwrap(&["list"], &pointer, &evidence));
    }
    if list.paging.is_none()
        && let Some(pagination) = &listing.pagination
    {
        let evidence = format!("{} returns one page of the objects at a time", list.call());
        let fix = Fix::new(&["list", "pagination"], pagination.clone(), &evidence);
        needs.push(overlay::with_pagination(facts, fix, list, page, pagination).into());
    }
    needs
}

/// The JSON pointer of the array with the test object, or else of the longest array of objects.
fn array_of_objects(facts: &Facts, page: &Json) -> Option<String> {
    let has_objects = |value: &Json| value.get(0).is_some_and(Json::is_object);
    if !page.is_object() {
        return has_objects(page).then(String::new);
    }
    let arrays = members(page)
        .into_iter()
        .filter(|member| has_objects(member.value));
    let best = arrays.max_by_key(|array| {
        (
            facts.has_token(array.value),
            array.value.as_array().map(Vec::len),
        )
    })?;
    Some(best.pointer())
}
