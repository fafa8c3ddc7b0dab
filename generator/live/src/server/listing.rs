//! Pages through a collection by raw requests, and decides whether the result has all of its objects.

use super::route::encoded;
use super::{Exchange, Object, Server};
use crate::body::{self, elements, members};
use serde_json::Value as Json;

pub(super) const MOST_PAGES: usize = 50;
/// A list with more pages is *long*: the test then reads only these, where a filter can take the place of the rest.
const FEW_PAGES: usize = 3;
/// The smallest page size that servers commonly apply without saying so.
const SMALLEST_PAGE: usize = 10;

/// The elements of the pages that were read.
#[derive(Default)]
pub(super) struct Listing {
    pub elements: Vec<Json>,
    pub is_complete: bool,
    /// How many pages said that another follows.
    continued: usize,
}

impl Listing {
    pub fn is_long(&self) -> bool {
        self.continued >= FEW_PAGES
    }
}

impl Server {
    /// Pages through the collection until the object appears. Returns the elements, and whether they are all.
    pub async fn list(&self, object: &Object) -> Option<(Vec<Json>, bool)> {
        let listing = self.list_with(object, None, MOST_PAGES).await?;
        Some((listing.elements, listing.is_complete))
    }

    pub(super) async fn list_start(&self, object: &Object) -> Option<Listing> {
        self.list_with(object, None, FEW_PAGES).await
    }

    /// `filter` is a query parameter and its value.
    pub(super) async fn list_with(
        &self,
        object: &Object,
        filter: Option<(&str, &str)>,
        most_pages: usize,
    ) -> Option<Listing> {
        let route = object.list.as_ref()?;
        let mut request = route.request(object.id(), &object.scope)?;
        if request.method != tfsdk_rest::declaration::Method::Get && request.body.is_empty() {
            request.body = object.search.as_deref().unwrap_or("{}").into();
        }
        request
            .query
            .extend(filter.map(|(name, value)| (encoded(name), encoded(value))));
        let mut listing = Listing::default();
        // A short first page is the whole list, unless it lacks the object and a second page has more.
        let is_expected = object.history.has_seen() && object.history.deletion.is_none();
        let (mut is_short, mut has_followed_link) = (false, false);
        for number in 1..=most_pages {
            // A web interface returns its page for any path, which is no empty list.
            let is_list = |page: &Exchange| page.is_success() && !page.body.is_string();
            let Some(page) = self.fetch(&request).await.filter(is_list) else {
                listing.is_complete = is_short;
                return (number > 1).then_some(listing);
            };
            let found = elements_of(object, &page.body);
            let known = listing.elements.len();
            let new = Vec::from_iter(
                found
                    .iter()
                    .filter(|one| !listing.elements.contains(one))
                    .map(|&one| one.clone()),
            );
            let count = new.len();
            let is_found = new.iter().any(|element| {
                body::is_marked(element, &object.marker)
                    || is_expected && object.is_listed_as(element) == Some(true)
            });
            listing.elements.extend(new);
            let (total, next) = (known + count, next_query(&page));
            is_short = match number {
                1 => count < SMALLEST_PAGE && !has_more(&page, count) && next.is_none(),
                _ => is_short && count == 0,
            };
            request.query = match next {
                _ if is_found => return Some(listing),
                Some(query) if count > 0 => {
                    has_followed_link = true;
                    query
                }
                // A server that ignores `page` repeats its elements, which may be one page of a round size.
                _ if count == 0 => {
                    let is_round = known.is_multiple_of(5) || known.is_power_of_two();
                    listing.is_complete = match found.is_empty() {
                        true if known > 0 => is_short || is_empty_page(&page),
                        true => is_empty_page(&page) && !has_more(&page, known),
                        false => is_short || !is_round && !has_more(&page, known),
                    };
                    return Some(listing);
                }
                _ if is_short && !is_expected || is_last(&page, total, has_followed_link) => {
                    listing.is_complete = true;
                    return Some(listing);
                }
                _ => {
                    let others = request.query.into_iter().filter(|(name, _)| name != "page");
                    others
                        .chain([("page".to_owned(), (number + 1).to_string())])
                        .collect()
                }
            };
            listing.continued += 1;
            // The link to the next page may have only the cursor.
            route.takes.add_to(&mut request, &object.scope)?;
        }
        Some(listing)
    }
}

/// The objects in the body of a page.
fn elements_of<'a>(object: &Object, page: &'a Json) -> Vec<&'a Json> {
    let list = object.list.as_ref();
    if let Some(list) = list.filter(|list| !object.is_searched && !list.envelope.is_empty()) {
        return body::each(page, &list.envelope);
    }
    let found = match list
        .filter(|_| object.is_searched)
        .and_then(|list| list.unwrapped(page))
    {
        Some(Json::Array(all)) => all.iter().collect(),
        Some(one) => vec![one],
        None => own_elements(object, page),
    };
    match page.as_object().filter(|_| found.is_empty()) {
        Some(entries) => entries
            .values()
            .filter(|one| one.is_object() && !body::is_empty(one))
            .collect(),
        None => found,
    }
}

/// A page may have related objects in further arrays. Its own are those with the most of the resource's properties.
fn own_elements<'a>(object: &Object, page: &'a Json) -> Vec<&'a Json> {
    if page.is_array() {
        return elements(page);
    }
    let arrays: Vec<_> = members(page)
        .iter()
        .filter_map(|one| one.value.as_array())
        .collect();
    let likeness = |array: &[Json]| {
        let keys = object.possible_keys.iter();
        keys.filter(|key| array.iter().any(|one| key.is_in(one)))
            .count()
    };
    let best = arrays.iter().map(|array| likeness(array)).max();
    let is_objects = |array: &[Json]| array.iter().all(Json::is_object);
    // Scalars may be the ids of the objects, unless those have their own.
    let has_ids = arrays.iter().any(|array| {
        best > Some(0)
            && Some(likeness(array)) == best
            && array.iter().all(|one| one.get("id").is_some())
    });
    let own = arrays
        .into_iter()
        .filter(|array| !is_objects(array) && !has_ids || Some(likeness(array)) == best);
    own.flatten().collect()
}

/// The query of the next page's URL, from the `Link` header or the body.
fn next_query(page: &Exchange) -> Option<Vec<(String, String)>> {
    let in_header = page
        .header("link")
        .into_iter()
        .flat_map(|links| links.split(','));
    let in_header = in_header
        .filter(|link| link.contains("\"next\""))
        .filter_map(|link| link.split(['<', '>']).nth(1));
    let in_body = members(&page.body)
        .into_iter()
        .filter(|one| one.pointer().to_lowercase().contains("next"));
    in_header
        .chain(in_body.filter_map(|one| one.value.as_str()))
        .find_map(super::query_of)
}

/// Whether a response without elements is an empty list, and not an error or a body that the test cannot read.
fn is_empty_page(page: &Exchange) -> bool {
    let all = members(&page.body);
    let has_error =
        |one: &body::Member| one.key().starts_with("error") && !body::is_empty(one.value);
    let has_list = |one: &body::Member| one.value.is_array() || one.value.is_null();
    let has_text = |one: &body::Member| one.keys.len() == 1 && one.value.is_string();
    !all.iter().any(has_error) && (all.iter().any(has_list) || !all.iter().any(has_text))
}

/// Whether the page says that the list ends after `count` elements: it lacks the link that the page before it had, or it
/// has that total. A `count` may be that of the page alone, so it needs a `next` of null beside it.
fn is_last(page: &Exchange, count: usize, follows_link: bool) -> bool {
    let headers = paging_headers(page);
    let all = [members(&page.body), members(&headers)].concat();
    let has_no_next = all
        .iter()
        .any(|one| one.key().contains("next") && one.value.is_null());
    let is_total = |key: &str| {
        key.starts_with("total") && !key.contains("page") || key == "count" && has_no_next
    };
    let has_total = all
        .iter()
        .any(|one| is_total(&one.key()) && *one.value == count);
    (follows_link || has_total) && !has_more(page, count)
}

/// The headers as an object, with `total-count` for `X-Total-Count`.
fn paging_headers(page: &Exchange) -> Json {
    let headers = page.headers.iter().filter_map(|(name, value)| {
        let name = name.as_str().trim_start_matches("x-");
        let value = value.to_str().ok()?;
        let value = serde_json::from_str(value).unwrap_or_else(|_| Json::from(value));
        Some((name.trim_start_matches("pagination-").to_owned(), value))
    });
    headers.collect()
}

/// Whether the page indicates that more than `count` elements exist.
fn has_more(page: &Exchange, count: usize) -> bool {
    let headers = paging_headers(page);
    let has_link = page.header("link").is_some_and(|one| one.contains("next"));
    let mut all = members(&page.body).into_iter().chain(members(&headers));
    page.status == 206
        || has_link
        || all.any(|one| {
            let key = one.key();
            let is_total = key.starts_with("total") || key == "count";
            is_total && one.value.as_u64().is_some_and(|total| total > count as u64)
                || ["next", "cursor", "more", "continu", "truncated"]
                    .iter()
                    .any(|word| key.contains(word))
                    && !body::is_empty(one.value)
        })
}
