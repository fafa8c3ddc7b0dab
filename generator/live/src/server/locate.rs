//! Finds, reads and lists the live test's objects by raw requests, which bypass the provider. `index` is an object's
//! position in the journal.

use super::route::split_link;
use super::{Exchange, Object, Parameters, Route, Server, Stage, decoded};
use crate::body::{self, elements, members};
use crate::marks;

use serde_json::Value as Json;
use tfsdk_conventions::absence::OF_TEST_OBJECTS;

const MOST_GUESSES: usize = 10;
const MOST_PAGES: usize = 50;
/// The smallest page size that servers commonly apply without saying so.
const SMALLEST_PAGE: usize = 10;

/// The result of looking for an object.
#[derive(Clone, Debug)]
pub enum Lookup {
    Found(Json),
    Missing,
    /// The resource has no read, or the response was inconclusive.
    Unknown,
}

impl Lookup {
    pub fn found(self) -> Option<Json> {
        match self {
            Self::Found(body) => Some(body),
            _ => None,
        }
    }
}

pub(super) fn has_content(read: &Exchange) -> bool {
    read.is_success() && (read.status == 204 || !body::is_empty(&read.body))
}

/// Whether the status or the text says that an object of the run is gone. This is too weak to prove a name free.
pub(super) fn is_absence(read: &Exchange) -> bool {
    match read.status {
        404 | 410 | 400 | 422 => true,
        200..300 => !has_content(read),
        0 | 401 | 429 => false,
        _ => OF_TEST_OBJECTS
            .iter()
            .any(|phrase| body::mentions(&read.body, phrase)),
    }
}

impl Server {
    /// Whether `id` addresses the object. If so, it is remembered.
    pub async fn verify_id(&self, index: usize, id: Parameters) -> bool {
        let object = self.object(index);
        if object.read.is_some() {
            let is_found = self.read(index, &id).await.found().is_some();
            if is_found {
                self.allow_reuse();
            }
            return is_found;
        }
        let is_proved = object.list.is_none() && object.is_named_by(&id)
            || self.verify_without_read(index, &id).await;
        if is_proved {
            self.remember(index, &id, None);
            self.allow_reuse();
        }
        is_proved
    }

    /// Reads the object, and first searches for it if its id is not known.
    pub async fn look_up(&self, index: usize) -> Lookup {
        let object = self.object(index);
        if object.read.is_none() {
            return self.look_in_list(index).await;
        }
        if object.is_created_in_place() || !object.ids.is_empty() {
            return self.read(index, object.id()).await;
        }
        self.search(index).await
    }

    /// Finds the object in its list. For an object without a read, this also updates its history.
    pub(super) async fn look_in_list(&self, index: usize) -> Lookup {
        let found = self.find_listed(&self.object(index)).await;
        let object = &mut self.state().objects[index];
        object.history.was_listed |= matches!(found, Lookup::Found(_));
        match &found {
            _ if object.read.is_some() || object.history.deletion.is_some() => {}
            Lookup::Found(element) => object.see(element),
            Lookup::Missing => object.history.interrupt(),
            Lookup::Unknown => {}
        }
        found
    }

    pub(super) async fn read(&self, index: usize, id: &Parameters) -> Lookup {
        let object = self.object(index);
        match self.read_raw(&object, id).await {
            Some(read) if read.status == 403 && !self.explains_denial(&object).await => {
                Lookup::Unknown
            }
            Some(read) => self.interpret_read(index, id, &read),
            None => Lookup::Unknown,
        }
    }

    /// Whether a 403 for the object is about it, and not about credentials that are wrong or have expired.
    async fn explains_denial(&self, object: &Object) -> bool {
        let owner = object.owner.as_ref().and_then(|marker| self.latest(marker));
        let is_deleted = |one: &Object| one.history.deletion.is_some() || one.stage == Stage::Gone;
        if is_deleted(object) || owner.is_some_and(|owner| is_deleted(&self.object(owner))) {
            return true;
        }
        match (self.list(object).await, owner) {
            (Some((all, _)), _) => !all.iter().any(|one| marks::is_marked(one, &object.marker)),
            (None, Some(owner)) => !matches!(Box::pin(self.look_up(owner)).await, Lookup::Unknown),
            (None, None) => false,
        }
    }

    pub(super) async fn read_raw(&self, object: &Object, id: &Parameters) -> Option<Exchange> {
        let request = object.read.as_ref()?.request(id, &object.scope)?;
        self.fetch(&request).await
    }

    /// Tries the ids that the create and the list suggest.
    pub async fn search(&self, index: usize) -> Lookup {
        let object = self.object(index);
        let Some(read) = &object.read else {
            return Lookup::Unknown;
        };
        let mut by_name = Lookup::Unknown;
        if let Some(id) = object.id_by_name() {
            by_name = self.read(index, &id).await;
            if let Lookup::Found(_) = by_name {
                return by_name;
            }
        }
        if let Some(found) = self.first_proved(index, read, object.id_sources()).await {
            return found;
        }
        match self.look_in_list(index).await {
            Lookup::Found(element) => self
                .first_proved(index, read, vec![element])
                .await
                .unwrap_or(Lookup::Unknown),
            // A server that has confirmed the create may have respelled the name.
            Lookup::Unknown if object.stage == Stage::Uncertain => by_name,
            other => other,
        }
    }

    /// Whether the server reads the deleted object as an empty one, and no longer lists it.
    pub async fn is_empty_remnant(&self, object: &Object, found: &Lookup) -> bool {
        let Lookup::Found(found) = found else {
            return false;
        };
        members(found).iter().any(|one| body::is_empty(one.value))
            && matches!(self.find_listed(object).await, Lookup::Missing)
    }

    /// Reads the ids that `sources` suggest, until one shows the object.
    async fn first_proved(&self, index: usize, read: &Route, sources: Vec<Json>) -> Option<Lookup> {
        let object = self.object(index);
        let mut tried = Vec::new();
        for id in sources
            .iter()
            .flat_map(|source| self.guess_ids(&object, read, source))
        {
            if tried.contains(&id) || tried.len() == MOST_GUESSES {
                continue;
            }
            if let found @ Lookup::Found(_) = self.read(index, &id).await {
                return Some(found);
            }
            tried.push(id);
        }
        None
    }

    /// Ids that `source` may hold: links first, then properties that are named like ids.
    pub(super) fn guess_ids(
        &self,
        object: &Object,
        route: &Route,
        source: &Json,
    ) -> Vec<Parameters> {
        let own = object.own_attributes(route);
        let Some((last, others)) = own.split_last() else {
            return vec![object.parents.clone()];
        };
        let mut values: Vec<_> = members(source)
            .into_iter()
            .filter_map(|one| Some((one.keys.len(), one.key(), body::text(one.value)?)))
            .collect();
        values.extend(body::text(source).map(|text| (0, "id".to_owned(), text)));
        let rank = |key: &str, text: &str| match () {
            () if key == body::normalised(last.rsplit('.').next().unwrap_or(last)) => Some(0),
            () if key == "id" || text.to_lowercase().contains(&object.marker) => Some(1),
            () => tfsdk_conventions::id::endings()
                .any(|end| key.ends_with(end))
                .then_some(2),
        };
        values.retain(|(_, key, text)| rank(key, text).is_some());
        values.sort_by_key(|(depth, key, text)| (*depth, rank(key, text)));
        let mut base = object.parents.clone();
        for name in others {
            // A parent that the read names differently, as `{owner}` for the create's `{org}`.
            let named = values
                .iter()
                .find(|(_, key, _)| *key == body::normalised(name));
            let value = named
                .map(|(_, _, text)| text)
                .or(object.parents.values().next_back());
            base.extend(value.map(|value| ((*name).to_owned(), value.clone())));
        }
        let guess = |(_, _, text): &(usize, String, String)| {
            let mut id = base.clone();
            let path = split_link(text).map_or(text.as_str(), |(path, _)| path);
            match route.matches_path(&self.relative(path)) {
                Some(found) if path.contains('/') => id.extend(found),
                _ => drop(
                    id.insert(
                        (*last).to_owned(),
                        decoded(
                            path.trim_end_matches('/')
                                .rsplit('/')
                                .next()
                                .unwrap_or(path),
                        ),
                    ),
                ),
            }
            id
        };
        values.iter().map(guess).collect()
    }

    /// An absolute path without the endpoint's base path.
    pub fn relative(&self, path: &str) -> String {
        let client = self.worker().client.clone();
        client
            .and_then(|client| client.below_endpoint(path))
            .unwrap_or(path)
            .to_owned()
    }

    pub(super) async fn find_listed(&self, object: &Object) -> Lookup {
        let Some((mut elements, is_complete)) = self.list(object).await else {
            return Lookup::Unknown;
        };
        elements.retain(|one| !object.existed(one));
        let has_parameters = |one: &&Json| {
            let last = object.create.attributes().pop().filter(|_| {
                object.create.path.ends_with('}') && object.name.is_none() && object.was_checked
            });
            let key = last.and_then(|name| object.parents.get(name));
            key.is_some_and(|key| {
                members(one)
                    .iter()
                    .any(|member| body::text(member.value).as_ref() == Some(key))
            })
        };
        let marked = elements
            .iter()
            .find(|one| marks::is_marked(one, &object.marker));
        let mut alike = elements.iter().filter(|one| {
            object
                .is_listed_as(one)
                .unwrap_or_else(|| object.is_shown_by(one) || has_parameters(one))
        });
        match (marked, alike.next(), alike.next()) {
            (Some(one), ..) | (None, Some(one), None) => Lookup::Found(one.clone()),
            (None, None, _) if is_complete => Lookup::Missing,
            _ => Lookup::Unknown,
        }
    }

    /// Pages through the collection until the object appears. Returns the elements, and whether they are all.
    pub async fn list(&self, object: &Object) -> Option<(Vec<Json>, bool)> {
        let route = object.list.as_ref()?;
        let mut request = route.request(object.id(), &object.scope)?;
        if request.method != tfsdk_rest::declaration::Method::Get && request.body.is_empty() {
            request.body = object.search.as_deref().unwrap_or("{}").into();
        }
        let mut all: Vec<Json> = Vec::new();
        // A short first page is the whole list, unless it lacks the object and a second page has more.
        let is_expected = object.history.has_seen() && object.history.deletion.is_none();
        let mut is_short = false;
        for number in 2..MOST_PAGES {
            // A web interface returns its page for any path, which is no empty list.
            let is_list = |page: &Exchange| page.is_success() && !page.body.is_string();
            let page = self.fetch(&request).await.filter(is_list);
            let Some(page) = page else {
                return (number > 2).then_some((all, is_short));
            };
            let place = object.list.as_ref().filter(|_| object.is_searched);
            let is_grouped = !object.is_searched && !route.envelope.is_empty();
            let mut found = match place.and_then(|list| list.unwrapped(&page.body)) {
                _ if is_grouped => body::each(&page.body, &route.envelope),
                Some(Json::Array(all)) => all.iter().collect(),
                Some(one) => vec![one],
                None => own_elements(object, &page.body),
            };
            if found.is_empty()
                && !is_grouped
                && let Some(entries) = page.body.as_object()
            {
                found = entries
                    .values()
                    .filter(|one| one.is_object() && !body::is_empty(one))
                    .collect();
            }
            let known = all.len();
            all.extend(
                found
                    .iter()
                    .map(|&one| one.clone())
                    .filter(|one| !all.contains(one))
                    .collect::<Vec<_>>(),
            );
            let count = all.len() - known;
            let is_found = all[known..].iter().any(|element| {
                body::is_marked(element, &object.marker)
                    || is_expected && object.is_listed_as(element) == Some(true)
            });
            is_short = match number {
                2 => {
                    count < SMALLEST_PAGE && !has_more(&page, count) && next_query(&page).is_none()
                }
                _ => is_short && count == 0,
            };
            request.query = match next_query(&page) {
                _ if is_found => return Some((all, false)),
                Some(query) if count > 0 => query,
                // A server that ignores `page` repeats its elements, which may be one page of a round size.
                _ if count == 0 => {
                    let is_round = known.is_multiple_of(5) || known.is_power_of_two();
                    let is_complete = match found.is_empty() {
                        true if known > 0 => is_short || is_empty_page(&page),
                        true => is_empty_page(&page) && !has_more(&page, known),
                        false => is_short || !is_round && !has_more(&page, known),
                    };
                    return Some((all, is_complete));
                }
                _ if is_short && !is_expected => return Some((all, true)),
                _ => {
                    let others = request.query.into_iter().filter(|(name, _)| name != "page");
                    others
                        .chain([("page".to_owned(), number.to_string())])
                        .collect()
                }
            };
            // The link to the next page may have only the cursor.
            route.takes.add_to(&mut request, &object.scope)?;
        }
        Some((all, false))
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

/// Whether the page indicates that more than `count` elements exist.
fn has_more(page: &Exchange, count: usize) -> bool {
    let headers = page.headers.iter().filter_map(|(name, value)| {
        let name = name.as_str().trim_start_matches("x-");
        let value = value.to_str().ok()?;
        let value = serde_json::from_str(value).unwrap_or_else(|_| Json::from(value));
        Some((name.trim_start_matches("pagination-").to_owned(), value))
    });
    let headers: Json = headers.collect();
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
