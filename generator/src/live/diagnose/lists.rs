//! Candidates for a list that lacks the new object: its envelope and its pagination.

use super::{Evidence, property_path};
use crate::live::body::{self, members, normalised};
use crate::live::fix::Fix;
use crate::live::outcome::Step;
use crate::openapi::Location;
use serde_json::json;

const CURSORS: [&str; 6] = [
    "cursor",
    "pagetoken",
    "nexttoken",
    "continue",
    "marker",
    "after",
];
const OFFSETS: [&str; 4] = ["offset", "skip", "start", "from"];

pub fn pagination(evidence: &Evidence) -> Vec<Fix> {
    let list = evidence
        .recipe
        .resource
        .operations
        .list
        .as_ref()
        .filter(|_| evidence.step == Step::List);
    let page = evidence
        .failure
        .traffic
        .iter()
        .find(|one| !one.is_raw && one.is_success());
    let (Some(list), Some(page)) = (list, page) else {
        return Vec::new();
    };
    let (all, mut fixes) = (members(&page.body), Vec::new());
    let array = all
        .iter()
        .filter(|_| page.body.is_object())
        .filter_map(|one| Some((one.value.as_array()?.len(), one.pointer())))
        .max();
    let pointer = array.map(|(_, pointer)| pointer).unwrap_or_default();
    if pointer != list.unwraps {
        let why = format!("GET {} returns the objects in `{pointer}`", list.path);
        let plain = Fix::new(&["list", "unwrap"], pointer.into(), &why);
        fixes.extend([
            plain.clone(),
            plain.and(&["list", "undocumented"], true.into()),
        ]);
    }
    let documented = evidence
        .analysis
        .documented(list)
        .into_iter()
        .flat_map(|one| &one.parameters);
    let names: Vec<_> = documented
        .filter(|one| one.location == Location::Query)
        .map(|one| one.name.as_str())
        .collect();
    let parameter = |words: &[&str]| {
        names
            .iter()
            .find(|name| words.iter().any(|word| normalised(name).ends_with(word)))
            .copied()
    };
    let is_next =
        |key: &str| key.contains("next") || CURSORS.iter().any(|word| key.ends_with(word));
    let next = all
        .iter()
        .find(|one| is_next(&normalised(&one.pointer())) && body::text(one.value).is_some());
    let mut ways = Vec::new();
    if let Some(next) = next {
        let place = property_path(&next.keys);
        match next.value.as_str().is_some_and(|text| text.contains('?')) {
            true => ways.push(json!({"next_url": place})),
            false => {
                ways.push(json!({"cursor": parameter(&CURSORS).unwrap_or("cursor"), "next": place}))
            }
        }
    }
    ways.extend(page.header("link").map(|_| json!("link_header")));
    ways.extend(parameter(&OFFSETS).map(|name| json!({"offset": name})));
    let number = parameter(&["page", "pagenumber"])
        .filter(|name| !normalised(name).contains("per"))
        .unwrap_or("page");
    ways.extend([json!({"page": number}), json!({"page": number, "first": 0})]);
    let why = format!("GET {} returns only one page of the objects", list.path);
    fixes.extend(
        ways.into_iter()
            .map(|way| Fix::new(&["list", "pagination"], way, &why)),
    );
    fixes
}
