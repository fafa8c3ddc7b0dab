//! Finds and reads the live test's objects by raw requests, which bypass the provider. `index` is an object's
//! position in the journal.

use super::route::split_link;
use super::{Exchange, Object, Parameters, Route, Server, Stage, decoded};
use crate::body::{self, members};
use crate::marks;
use tfsdk_conventions::collections::OrderBy;

use serde_json::Value as Json;
use tfsdk_conventions::absence::OF_TEST_OBJECTS;

const MOST_GUESSES: usize = 10;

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
        values.order_by_key(|(depth, key, text)| (*depth, rank(key, text)));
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
        let Some((mut elements, is_complete)) = self.list_for(object).await else {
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
}
