//! Finds the signs in a response that a list has more pages: links, cursors, flags and totals, under their usual names.

use super::Response;
use crate::declaration::{Pages, Paging};
use tfsdk::value::json::Json;
use tfsdk_conventions::{PropertyPath, fold, folds_to};

/// Properties by which APIs point to the next page.
const POINTERS: &[&str] = &[
    "next",
    "next_cursor",
    "nextCursor",
    "next_page",
    "nextPage",
    "next_page_token",
    "nextPageToken",
    "next_url",
    "nextUrl",
    "next_link",
    "nextLink",
    "@odata.nextLink",
    "next_page_url",
    "nextPageUrl",
    "next_page_uri",
    "next_offset",
    "nextOffset",
    "next_marker",
    "nextMarker",
    "NextToken",
    "nextToken",
    "next_token",
    "continue",
    "continuation_token",
    "continuationToken",
];

/// Properties that are true when there is more.
const MORE: &[&str] = &[
    "has_more",
    "hasMore",
    "has_next",
    "hasNext",
    "has_next_page",
    "hasNextPage",
    "is_truncated",
    "isTruncated",
    "IsTruncated",
];

/// Properties that say how many elements there are on all pages.
const TOTALS: &[&str] = &[
    "total",
    "total_count",
    "totalCount",
    "total_items",
    "totalItems",
    "total_results",
    "totalResults",
    "total_elements",
    "totalElements",
    "total_records",
    "totalRecords",
    "total_entries",
    "totalEntries",
    "count",
];

/// Properties that hold the number of pages.
const PAGE_COUNTS: &[&str] = &[
    "total_pages",
    "totalPages",
    "page_count",
    "pageCount",
    "num_pages",
    "pages",
];

/// Properties that hold the number of the last page.
const LAST_PAGES: &[&str] = &["last_page", "lastPage"];

const TOTAL_HEADERS: &[&str] = &[
    "x-total",
    "total-count",
    "x-wp-total",
    "x-pagination-total-count",
];

const PAGE_COUNT_HEADERS: &[&str] = &[
    "x-total-pages",
    "x-wp-totalpages",
    "x-pagination-page-count",
];

/// Objects that hold these properties.
const HOLDERS: &[&str] = &[
    "meta",
    "metadata",
    "links",
    "_links",
    "paging",
    "pagination",
    "page",
    "pages",
    "page_info",
    "pageInfo",
    "response_metadata",
    "cursors",
];

/// How deep holders may be nested.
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
    pub page_count: Option<u64>,
    pub last_page: Option<u64>,
}

impl Metadata {
    pub(super) fn of(paging: Option<&Paging>, response: &Response, json: &Json) -> Self {
        let (more, total) = paging.map_or(("", ""), |paging| (paging.more, paging.total));
        let declared = |pointer: &str| json.pointer(pointer).filter(|_| !pointer.is_empty());
        let count = |names| Some(find(json, names, &number, DEPTH)?.1);
        let counted = |name: &&str| response.header(name)?.parse().ok();
        let header = |names: &[&str]| names.iter().find_map(counted);
        Self {
            more: declared(more)
                .and_then(is_true)
                .or_else(|| Some(find(json, MORE, &is_true, DEPTH)?.1)),
            has_next: link(response)
                .or_else(|| property(json, POINTERS, points_to_page))
                .is_some(),
            total: declared(total)
                .and_then(number)
                .or_else(|| response.total.as_deref()?.trim().parse().ok()),
            likely_total: header(TOTAL_HEADERS).or_else(|| count(TOTALS)),
            page_count: count(PAGE_COUNTS).or_else(|| header(PAGE_COUNT_HEADERS)),
            last_page: count(LAST_PAGES),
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

/// Describes a sign that the list has more than the `read` elements; `None` if the response has none.
pub(crate) fn sign_of_more(response: &Response, json: &Json, read: usize) -> Option<String> {
    if link(response).is_some() {
        return Some("a Link header for the next page".to_owned());
    }
    let total = response.total.as_deref().and_then(|text| text.parse().ok());
    if total.is_some_and(|total: usize| total > read) {
        return Some(
            "an X-Total-Count header that exceeds the number of objects returned".to_owned(),
        );
    }
    property(json, POINTERS, points_to_page)
        .or_else(|| property(json, MORE, |flag| is_true(flag) == Some(true)))
        .or_else(|| property(json, TOTALS, |total| number(total) > Some(read as u64)))
        .map(|path| format!("`{path}`"))
}

/// The path of the first property among `names` whose value `fits`.
fn property(json: &Json, names: &[&str], fits: impl Fn(&Json) -> bool) -> Option<String> {
    Some(find(json, names, &|value| fits(value).then_some(()), DEPTH)?.0)
}

/// The path and value of the first property among `names` that `parse` accepts.
fn find<T>(
    json: &Json,
    names: &[&str],
    parse: &dyn Fn(&Json) -> Option<T>,
    depth: usize,
) -> Option<(String, T)> {
    let members = json.as_object()?;
    let here = names
        .iter()
        .find_map(|name| parse(members.get(*name)?).map(|value| ((*name).to_owned(), value)));
    here.or_else(|| {
        HOLDERS.iter().find_map(|holder| {
            let (path, value) = find(members.get(*holder)?, names, parse, depth.checked_sub(1)?)?;
            Some((format!("{holder}.{path}"), value))
        })
    })
}

fn points_to_page(json: &Json) -> bool {
    match json {
        Json::String(text) => !text.is_empty(),
        Json::Number(_) => number(json) > Some(0),
        Json::Bool(value) => *value,
        Json::Object(_) => json.get("href").is_some_and(|href| !href.is_null()),
        _ => false,
    }
}

/// The URL of the `Link` header with the relation `next`.
pub(super) fn link(response: &Response) -> Option<String> {
    response.links.iter().find_map(|header| link_in(header))
}

/// The target of the first link of a header that has the relation `next`.
fn link_in(header: &str) -> Option<String> {
    let mut rest = header;
    loop {
        let (target, after) = rest.split_once('<')?.1.split_once('>')?;
        // The parameters extend to the next comma outside quotes.
        let mut quoted = false;
        let end = after.find(|c: char| {
            quoted ^= c == '"';
            c == ',' && !quoted
        });
        let (parameters, others) = after.split_at(end.unwrap_or(after.len()));
        let is_next = parameters.split(';').any(|parameter| {
            let Some((name, relations)) = parameter.split_once('=') else {
                return false;
            };
            let mut relations = relations.trim().trim_matches('"').split_whitespace();
            name.trim().eq_ignore_ascii_case("rel")
                && relations.any(|one| one.eq_ignore_ascii_case("next"))
        });
        // Sentry always links a next page, and marks the one past the end.
        if is_next && !parameters.contains(r#"results="false""#) && !target.trim().is_empty() {
            return Some(target.trim().to_owned());
        }
        rest = others;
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
    let address = |value: &Json| next_address(value).filter(is_address);
    Some(find(json, POINTERS, &address, DEPTH)?.1)
}

/// Parses a boolean, or the string `true` or `false`.
pub(super) fn is_true(json: &Json) -> Option<bool> {
    match json {
        Json::Bool(value) => Some(*value),
        Json::String(text) => text.parse().ok(),
        _ => None,
    }
}

/// Parses a count.
pub(super) fn number(json: &Json) -> Option<u64> {
    json.scalar_text()?.parse().ok()
}
