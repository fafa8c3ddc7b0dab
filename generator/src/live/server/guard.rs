//! Lets a write through only if it creates a test object or addresses one.

use super::exchange::{self, Exchange};
use super::locate::{has_content, is_absence};
use super::{Intent, Object, Parameters, Server, Stage};
use crate::live::body::{self, members};
use tfsdk_rest::declaration::Method;
use tfsdk_rest::observe::HttpRequest;

impl Server {
    pub(super) fn is_read(&self, request: &HttpRequest) -> bool {
        let is_search = || {
            self.lane()
                .searches
                .iter()
                .any(|route| route.matches(request).is_some())
        };
        request.method == Method::Get || request.method == Method::Post && is_search()
    }

    pub(super) async fn authorise(&self, request: &HttpRequest) -> Result<(), String> {
        if self.is_read(request) {
            return self.expect_findable(request).await;
        }
        let intent = self.lane().intent.clone();
        let create =
            intent.and_then(|one| one.object.create.matches(request).map(|found| (one, found)));
        let verdict = match create {
            Some((intent, parents)) => self.begin_create(intent, parents, request).await,
            None if self.is_own_path(&request.path) || self.addresses_own_object(request).await => {
                Ok(())
            }
            None => Err("nothing proves that this run created the object".to_owned()),
        };
        verdict.map_err(|why| {
            format!(
                "The live test did not send {}: {why}.",
                exchange::line(request)
            )
        })
    }

    /// Spares the provider's long wait for a new object under an id that is provably not its own.
    async fn expect_findable(&self, request: &HttpRequest) -> Result<(), String> {
        let is_miss =
            |one: &&Exchange| !one.is_raw && one.status == 404 && one.request.path == request.path;
        let misses = self.lane().traffic.iter().rev().take_while(is_miss).count();
        let Some(index) = self.newest().filter(|_| misses == 2) else {
            return Ok(());
        };
        let object = self.object(index);
        let is_its_read = object.ids.is_empty()
            && object
                .read
                .as_ref()
                .is_some_and(|read| read.matches(request).is_some());
        match is_its_read
            && self.search(index).await.found().is_some()
            && self.object(index).paths().all(|path| path != request.path)
        {
            true => Err(format!(
                "{} returns 404, and the new object has another id.",
                exchange::line(request)
            )),
            false => Ok(()),
        }
    }

    /// Whether the path has one of the run's names, or lies below an object that it created.
    pub fn is_own_path(&self, path: &str) -> bool {
        let state = self.state();
        let created = state
            .objects
            .iter()
            .filter(|one| matches!(one.stage, Stage::Created | Stage::Uncertain));
        let by_path = created.filter(|one| {
            one.read
                .as_ref()
                .is_some_and(|read| read.path.contains('{'))
        });
        path.to_lowercase().contains(&self.token)
            || by_path
                .flat_map(Object::paths)
                .any(|own| is_below(path, &own))
    }

    async fn addresses_own_object(&self, request: &HttpRequest) -> bool {
        for index in (0..self.object_count()).rev() {
            let object = self.object(index);
            if matches!(object.stage, Stage::Gone | Stage::Rejected) {
                continue;
            }
            for route in &object.writes {
                let Some(found) = route.matches(request) else {
                    continue;
                };
                let mut id = object.id().clone();
                id.extend(found);
                let is_own = match object.own_attributes(route).is_empty() {
                    true => {
                        id == *object.id()
                            && (object.is_created_in_place() || names(request, &object))
                    }
                    false => object.ids.contains(&id) || self.prove(index, id).await,
                };
                // Deleting a singleton would reset what others have set.
                if is_own && !(object.stage == Stage::Borrowed && request.method == Method::Delete)
                {
                    return true;
                }
            }
        }
        false
    }

    /// Checks that the create cannot overwrite anything, and journals it.
    async fn begin_create(
        &self,
        intent: Intent,
        parents: Parameters,
        request: &HttpRequest,
    ) -> Result<(), String> {
        let mut object = intent.object;
        (object.parents, object.created_at) = (parents, request.path.clone());
        let is_own = self.is_own_path(&request.path);
        if !is_own && object.is_created_in_place() {
            let read = object
                .read
                .as_ref()
                .and_then(|read| read.request(&object.parents));
            let found = match &read {
                Some(read) => self.fetch(read).await,
                None => None,
            };
            match found {
                Some(found) if has_content(&found) && intent.may_exist => {
                    object.stage = Stage::Borrowed
                }
                Some(found) if is_absence(&found) => {}
                _ => {
                    return Err("an object that this run did not create may exist there".to_owned());
                }
            }
        } else if is_own && object.is_created_in_place() {
            // Its URL proves whose it is.
        } else if !is_own
            && request.method == Method::Put
            && exchange::parse(&request.body).is_array()
        {
            return Err("it may replace the whole collection".to_owned());
        } else if !intent.has_unique_name
            || !body::mentions(&exchange::parse(&request.body), &object.marker)
        {
            let listed = self.list(&object).await.map(|(elements, _)| elements);
            // Nobody else has objects below a test object.
            let is_nested = object
                .read
                .as_ref()
                .is_some_and(|read| is_below(&read.path, &object.create.path));
            object.others = listed.or((is_own && is_nested).then(Vec::new));
            let mut others = object.others.iter().flatten();
            let has_name = |other, name| members(other).iter().any(|one| one.value == name);
            if intent
                .plain_name
                .as_ref()
                .is_some_and(|name| others.any(|other| has_name(other, name)))
            {
                return Err("an object of this name exists".to_owned());
            }
        }
        object.lane = self.lane().number;
        let index = self.object_count();
        self.state().objects.push(object);
        self.save().inspect_err(|why| {
            self.stop(why);
            self.state().objects.pop();
        })?;
        self.lane().creating = Some(index);
        Ok(())
    }

    pub(super) fn finish_create(&self, exchange: &Exchange) {
        let Some(index) = self.lane().creating.take() else {
            return;
        };
        if exchange.is_success() {
            self.expect_create(None);
        }
        // An upsert has returned an earlier object of the run, so there is no new one.
        let is_repeated = self.remaining().into_iter().any(|other| {
            let other = self.object(other);
            let earlier = other.creation.filter(|_| !other.was_deleted);
            exchange.status == 200
                && exchange.body.get("id").is_some()
                && earlier.is_some_and(|one| one.body == exchange.body)
        });
        self.update(index, |object| {
            object.creation = Some(exchange.clone());
            object.stage = match exchange.status {
                400..500 => Stage::Rejected,
                _ if is_repeated => Stage::Gone,
                _ if object.stage == Stage::Borrowed => Stage::Borrowed,
                200..300 if exchange.status != 202 => Stage::Created,
                _ => Stage::Uncertain,
            };
            if object.is_created_in_place() && exchange.is_success() {
                object.ids.push(object.parents.clone());
            }
        });
    }
}

pub(super) fn is_below(path: &str, parent: &str) -> bool {
    let rest = path.strip_prefix(parent.trim_end_matches('/'));
    rest.is_some_and(|rest| rest.is_empty() || rest.starts_with('/'))
}

/// Whether a request to the collection has the object's marker or id in its body or query.
fn names(request: &HttpRequest, object: &Object) -> bool {
    let sent = exchange::parse(&request.body);
    let in_body = members(&sent)
        .into_iter()
        .filter(|one| one.key().ends_with("id"))
        .filter_map(|one| body::text(one.value));
    let mut values = in_body.chain(request.query.iter().map(|(_, value)| value.clone()));
    let own = object
        .id()
        .iter()
        .filter(|(name, _)| !object.parents.contains_key(*name));
    let own: Vec<_> = own.map(|(_, value)| value).collect();
    let replaces_all = request.method == Method::Put && sent.is_array();
    !replaces_all
        && (body::mentions(&sent, &object.marker)
            || values.any(|value| own.contains(&&value) || value.contains(&object.marker)))
}
