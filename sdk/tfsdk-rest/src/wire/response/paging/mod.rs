//! Finds the signs in one response that a list has more pages: links, cursors, flags and totals. The declared property
//! takes precedence, and otherwise one of the usual `names` counts. `link` parses the `Link` header.
//!
//! ```text
//! {"items": […], "meta": {"next": "c2", "total": 250}}    has_next, and a likely_total of 250
//! ```

mod link;
mod names;

pub(super) use link::next_link;

use super::Response;
use crate::declaration::{Pages, Paging};
use names::{
    HOLDERS, LAST_PAGES, MORE, PAGE_COUNT_HEADERS, PAGE_COUNTS, POINTERS, TOTAL_HEADERS, TOTALS,
};
use tfsdk::value::json::Json;
use tfsdk_conventions::{PropertyPath, fold, folds_to};

/// How deep the *holders*, objects such as `meta` that contain the pagination properties, may be nested.
const DEPTH: usize = 3;

/// The pagination metadata of one response, whether the document describes it or not.
#[derive(Clone, Copy, Debug, Default)]
pub(super) struct Metadata {
    /// A flag such as `has_more`.
    pub more: Option<bool>,
    /// Whether there is a link to, or cursor for, a next page.
    pub has_next: bool,
    /// The number of elements on all pages.
    pub total: Option<u64>,
    /// The same from an undeclared property, which may instead count this page or ignore filters.
    pub likely_total: Option<u64>,
    /// The number of pages.
    pub page_count: Option<u64>,
    /// The page number of the last one.
    pub last_page: Option<u64>,
}

impl Metadata {
    pub(super) fn of(paging: Option<&Paging>, response: &Response, json: &Json) -> Self {
        let declared = |pointer: Option<&str>| match pointer {
            None | Some("") => None,
            Some(pointer) => json.pointer(pointer),
        };
        let declared_flag = declared(paging.map(|paging| paging.more)).and_then(parse_flag);
        let declared_total = declared(paging.map(|paging| paging.total)).and_then(parse_count);
        let total_header = (response.total.as_deref()).and_then(|text| text.trim().parse().ok());
        let count_in_body = |names| value_of(json, names, parse_count);
        let count_in_headers = |names: &[&str]| {
            names
                .iter()
                .find_map(|name| response.header(name)?.parse().ok())
        };
        Self {
            more: declared_flag.or_else(|| value_of(json, MORE, parse_flag)),
            has_next: next_link(response).is_some()
                || path_of(json, POINTERS, points_to_page).is_some(),
            total: declared_total.or(total_header),
            likely_total: count_in_headers(TOTAL_HEADERS).or_else(|| count_in_body(TOTALS)),
            page_count: count_in_body(PAGE_COUNTS).or_else(|| count_in_headers(PAGE_COUNT_HEADERS)),
            last_page: count_in_body(LAST_PAGES),
        }
    }
}

/// Whether the top-level property `name` is about pagination, by the declaration or by its usual meaning.
pub(super) fn is_metadata(paging: Option<&Paging>, name: &str) -> bool {
    let mut declared = paging.into_iter().flat_map(|paging| match paging.pages {
        Pages::Cursor { next, .. } | Pages::Url(next) => [paging.more, paging.total, next],
        _ => [paging.more, paging.total, ""],
    });
    let usual = [POINTERS, MORE, TOTALS, PAGE_COUNTS, LAST_PAGES, HOLDERS].concat();
    let folded = fold(name);
    declared.any(|path| PropertyPath::new(path).steps().next().as_deref() == Some(name))
        || usual.iter().any(|usual| folds_to(usual, &folded))
}

/// For a list without declared pagination: describes, for a message, a sign that it has more elements than the number
/// that were `read`. `None` if the response has no such sign.
pub(crate) fn sign_of_more(response: &Response, json: &Json, read: usize) -> Option<String> {
    if next_link(response).is_some() {
        return Some("a Link header for the next page".to_owned());
    }
    let total = response.total.as_deref().and_then(|text| text.parse().ok());
    if total.is_some_and(|total: usize| total > read) {
        return Some(
            "an X-Total-Count header that exceeds the number of objects returned".to_owned(),
        );
    }
    path_of(json, POINTERS, points_to_page)
        .or_else(|| path_of(json, MORE, |flag| parse_flag(flag) == Some(true)))
        .or_else(|| path_of(json, TOTALS, |total| parse_count(total) > Some(read as u64)))
        .map(|path| format!("`{path}`"))
}

/// The path, such as `meta.total`, of the first property among `names` whose value `fits`.
fn path_of(json: &Json, names: &[&str], fits: impl Fn(&Json) -> bool) -> Option<String> {
    let (path, _) = find(json, names, &fits, DEPTH)?;
    Some(path)
}

/// The value of the first property among `names` that `parse` accepts.
fn value_of<T>(json: &Json, names: &[&str], parse: impl Fn(&Json) -> Option<T>) -> Option<T> {
    let (_, value) = find(json, names, &|value| parse(value).is_some(), DEPTH)?;
    parse(value)
}

/// Looks in `json` itself, and then in its holders down to `depth`.
fn find<'a>(
    json: &'a Json,
    names: &[&str],
    fits: &dyn Fn(&Json) -> bool,
    depth: usize,
) -> Option<(String, &'a Json)> {
    let members = json.as_object()?;
    for name in names {
        if let Some(value) = members.get(*name)
            && fits(value)
        {
            return Some(((*name).to_owned(), value));
        }
    }
    let depth = depth.checked_sub(1)?;
    HOLDERS.iter().find_map(|holder| {
        let (path, value) = find(members.get(*holder)?, names, fits, depth)?;
        Some((format!("{holder}.{path}"), value))
    })
}

/// Whether the value of a property such as `next` is a cursor, a page number, a true flag or a link object.
fn points_to_page(json: &Json) -> bool {
    match json {
        Json::String(text) => !text.is_empty(),
        Json::Number(_) => parse_count(json) > Some(0),
        Json::Bool(value) => *value,
        Json::Object(_) => json.get("href").is_some_and(|href| !href.is_null()),
        _ => false,
    }
}

/// The URL in a string or a link object.
pub(super) fn next_address(json: &Json) -> Option<String> {
    let text = json.as_str().or_else(|| json.get("href")?.as_str())?;
    (!text.trim().is_empty()).then(|| text.trim().to_owned())
}

/// The URL of the next page in one of the usual properties.
pub(super) fn address_in(json: &Json) -> Option<String> {
    const STARTS: [&str; 4] = ["/", "?", "https://", "http://"];
    let is_address = |text: &String| STARTS.iter().any(|start| text.starts_with(start));
    value_of(json, POINTERS, |value| {
        next_address(value).filter(is_address)
    })
}

/// Parses a boolean, or the string `true` or `false`.
pub(super) fn parse_flag(json: &Json) -> Option<bool> {
    match json {
        Json::Bool(value) => Some(*value),
        Json::String(text) => text.parse().ok(),
        _ => None,
    }
}

pub(super) fn parse_count(json: &Json) -> Option<u64> {
    json.scalar_text()?.parse().ok()
}
