//! Checks that a create of the live test cannot harm an existing object and that the new object can be recognised
//! later, and journals it. Objects are recognised by a *marker*, a unique text in their values.

use super::collision::Create;
use super::exchange::{self, Exchange, decoded};
use super::existing_objects::ExistingObjects;
use super::listing::MOST_PAGES;
use super::locate::has_content;
use super::possible_key::PossibleKey;
use super::restore::Original;
use super::route::is_below;
use super::vacancy::{expect_free, proves_absence};
use super::{Intent, Object, Parameters, Server, Stage, form};
use crate::body;
use crate::marks::{has_mark, is_mark, is_marked};
use serde_json::Value as Json;
use std::collections::BTreeMap;
use tfsdk_conventions::collections::IntoMap;
use tfsdk_rest::declaration::Method;
use tfsdk_rest::observe::HttpRequest;

/// A collection of this size is listed only once for the creates that have a unique name, whatever their other values.
const LARGE: usize = 100;

/// How much of its collection a create must know.
#[derive(Clone, Copy, PartialEq)]
enum Census {
    /// Every object, as of now.
    Fresh,
    /// Every object, although an earlier list serves.
    Whole,
    /// The first pages: only its unique name could make the create reach an existing object.
    Start,
}

impl Server {
    /// Checks and journals a create before it is sent.
    pub(super) async fn begin_create(
        &self,
        intent: Intent,
        parents: Parameters,
        request: &HttpRequest,
    ) -> Result<(), String> {
        let mut object = intent.object.clone();
        (object.parents, object.created_at) = (parents, request.path.clone());
        if self.has_hit_existing(&object.type_name) {
            return Err("an earlier create returned an object that existed before".to_owned());
        }
        let sent = arguments(request);
        let owner = self.owner(request).await?;
        object.owner = owner.map(|index| self.object(index).marker);
        object.references = owner.into_iter().chain(self.referenced(&sent)).collect();
        let is_inside = owner.is_some() || self.has_token(&request.path);
        match object.is_created_in_place() {
            true if is_inside || object.is_named_by(&object.parents) => {}
            true => self.check_own_url(&mut object, intent.may_exist).await?,
            false
                if !is_inside
                    && request.method == Method::Put
                    && exchange::parse(&request.body).is_array() =>
            {
                return Err("it may replace the whole collection".to_owned());
            }
            false => {
                self.check_collection(&intent, &mut object, &sent, is_inside)
                    .await?
            }
        }
        match self.stopped() {
            Some(reason) => Err(reason),
            None => self.journal_create(object),
        }
    }

    /// Whether a create of this type has returned somebody else's object, and made none of its own.
    fn has_hit_existing(&self, type_name: &str) -> bool {
        self.state().objects.iter().any(|one| {
            let is_unfound = one.type_name == type_name && one.is_alive() && one.ids.is_empty();
            is_unfound && one.has_returned_existing()
        })
    }

    /// The run's object below whose URL the request creates.
    async fn owner(&self, request: &HttpRequest) -> Result<Option<usize>, String> {
        let mut outside = request.clone();
        loop {
            let mut targets = self.targets(&outside, false);
            targets.retain(|one| one.is_known && self.object(one.index).is_alive());
            match (targets.first(), outside.path.rsplit_once('/')) {
                (Some(one), _) if self.owns(one.index, &one.id).await => {
                    return Ok(Some(one.index));
                }
                (Some(_), _) => {
                    return Err("nothing proves that this run created its parent".to_owned());
                }
                (None, Some((start, _))) => outside.path = start.to_owned(),
                (None, None) => return Ok(None),
            }
        }
    }

    fn referenced(&self, sent: &Json) -> Vec<usize> {
        let mut all = self.remaining();
        all.retain(|index| self.state().objects[*index].is_referenced_by(sent));
        all
    }

    /// Checks a create at the object's own URL, such as `PUT /pets/rex`: nothing may exist there, unless `may_exist`.
    async fn check_own_url(&self, object: &mut Object, may_exist: bool) -> Result<(), String> {
        let doubt = || "an object that this run did not create may exist there".to_owned();
        let read = self.read_raw(object, &object.parents).await;
        let read = read.ok_or_else(doubt)?;
        let is_absent = proves_absence(object, &read);
        let key = object.read.as_ref().and_then(|one| one.attributes().pop());
        let name = key.and_then(|key| Some((key, object.parents.get(key)?.as_str())));
        match name.filter(|_| !object.is_singleton()) {
            _ if may_exist && has_content(&read) && !is_absent => {
                self.save_original(object, &read).await
            }
            // It has no values to restore.
            _ if may_exist && read.is_success() => Ok(()),
            _ if has_content(&read) && !is_absent => Err(doubt()),
            Some((_, name)) if is_mark(name, &object.marker) => Ok(()),
            Some(name) => {
                let (all, is_complete) = self.list(object).await.unwrap_or_default();
                expect_free(object, name, Some(&read), (&all, is_complete))
            }
            None if is_absent => Ok(()),
            None => Err(doubt()),
        }
    }

    /// Saves the values of an existing singleton, unless an earlier create has saved and changed them already.
    async fn save_original(&self, object: &mut Object, found: &Exchange) -> Result<(), String> {
        let is_same = |other: &&Object| {
            other.stage == Stage::Borrowed && other.created_at == object.created_at
        };
        let earlier = self
            .state()
            .objects
            .iter()
            .find(is_same)
            .and_then(|one| one.original.clone());
        object.original = match earlier {
            Some(original) => Some(original),
            None => {
                let again = self
                    .read_raw(object, &object.parents)
                    .await
                    .filter(has_content);
                Some(Original::new(
                    &found.body,
                    again.ok_or("its values could not be read")?.body,
                ))
            }
        };
        object.stage = Stage::Borrowed;
        object.writes.push(object.create.clone());
        Ok(())
    }

    /// Checks a create that goes to a collection, such as `POST /pets`. `is_inside` means below an object of the run.
    async fn check_collection(
        &self,
        intent: &Intent,
        object: &mut Object,
        sent: &Json,
        is_inside: bool,
    ) -> Result<(), String> {
        let is_marked = has_mark(sent, &object.marker);
        let has_unique_name = intent.has_unique_name && is_marked;
        if has_unique_name && is_inside {
            return Ok(());
        }
        let census = match has_unique_name && !object.may_upsert {
            false => Census::Fresh,
            true if may_collide(object, sent) => Census::Whole,
            true => Census::Start,
        };
        let mut existing = self.list_existing(object, sent, census).await;
        let is_start = (object.existing_objects.as_ref()).is_some_and(|all| all.is_start);
        if is_start && self.as_create(object, sent).has_distinctive_value() {
            existing = self.list_existing(object, sent, Census::Whole).await;
        }
        let is_complete = object
            .existing_objects
            .as_ref()
            .is_some_and(|one| one.is_complete);
        let listing = (existing.as_deref().unwrap_or_default(), is_complete);
        for (attribute, name) in unmarked_names(intent, object, sent) {
            self.check_name(object, (&attribute, &name), listing, is_inside)
                .await?;
        }
        // No earlier object can refer to one of the run's.
        if is_inside || !object.references.is_empty() && !has_unique_name {
            let is_nested =
                (object.read.as_ref()).is_none_or(|read| is_below(&read.path, &object.create.path));
            if object.existing_objects.is_none() && (is_nested || !is_inside) {
                object.existing_objects = Some(ExistingObjects::of(&[], None, true));
            }
            return Ok(());
        }
        let create = Create {
            has_unique_name: has_unique_name || intent.plain_name.is_some(),
            existing: existing.as_deref(),
            ..self.as_create(object, sent)
        };
        create
            .check()
            .map_err(|collision| self.note_collision(collision))?;
        match is_marked || is_complete || object.free_name.is_some() {
            true => Ok(()),
            false => Err("no argument can hold a unique test name, and no complete list could show that it is new".to_owned()),
        }
    }

    /// The collection before an earlier create, if this one needs no other.
    fn earlier_census(
        &self,
        object: &Object,
        sent: &Json,
        wanted: Census,
    ) -> Option<ExistingObjects> {
        let state = self.state();
        let mut alike =
            state.objects.iter().rev().filter(|other| {
                other.type_name == object.type_name && other.parents == object.parents
            });
        alike.find_map(|other| {
            let census = other.existing_objects.as_ref()?;
            let is_enough = wanted == Census::Start || !census.is_start;
            let is_reusable = census.len() >= LARGE || repeats_create(object, sent, other);
            (is_enough && is_reusable).then(|| census.clone())
        })
    }

    /// Stores the collection's other objects in `object`. Returns the elements, unless there is no list.
    async fn list_existing(
        &self,
        object: &mut Object,
        sent: &Json,
        census: Census,
    ) -> Option<Vec<Json>> {
        if census != Census::Fresh {
            if let Some(mut earlier) = self.earlier_census(object, sent, census) {
                earlier.is_complete = false;
                let elements = earlier.elements.to_vec();
                object.existing_objects = Some(earlier);
                return Some(elements);
            }
            self.allow_reuse();
        }
        let needs_only_start = census == Census::Start && object.name_filter().is_some();
        let listing = match needs_only_start {
            true => self.list_start(object).await?,
            false => self.list_with(object, None, MOST_PAGES).await?,
        };
        let same = |other: &&Object| {
            other.type_name == object.type_name && other.parents == object.parents
        };
        let is_long = listing.is_long();
        let (elements, is_complete) = (listing.elements, listing.is_complete);
        let mut foreign = elements.clone();
        {
            let state = self.state();
            let own: Vec<_> = state.objects.iter().filter(same).collect();
            // The ids of the run's objects may be assigned again.
            foreign.retain(|one| {
                !own.iter()
                    .any(|own| !own.existed(one) && is_marked(one, &own.marker))
            });
        }
        let mut existing_objects = ExistingObjects::of(&foreign, object.own_key(), is_complete);
        existing_objects.is_long = is_long;
        existing_objects.is_start = is_long && needs_only_start;
        object.existing_objects = Some(existing_objects);
        Some(elements)
    }

    fn journal_create(&self, mut object: Object) -> Result<(), String> {
        (object.worker, object.was_checked) = (self.worker().number, true);
        let index = self.object_count();
        self.state().objects.push(object);
        self.save().inspect_err(|why| {
            self.stop(why);
            self.state().objects.pop();
        })?;
        self.worker().creating = Some(index);
        Ok(())
    }

    /// Records the response if the request was a create.
    pub(super) fn finish_create(&self, exchange: &Exchange) {
        let Some(index) = self.worker().creating.take() else {
            return;
        };
        if exchange.is_success() {
            self.expect_create(None);
        }
        // An upsert has returned an earlier object of the run, so there is no new one.
        let is_repeated = self.remaining().into_iter().any(|other| {
            let objects = &self.state().objects;
            let other = &objects[other];
            let has_same_response = exchange.status == 200
                && exchange.body.get("id").is_some()
                && (other.creation.as_ref()).is_some_and(|one| one.body == exchange.body);
            other.history.deletion.is_none()
                && (has_same_response || objects[index].has_got_back(other, exchange))
        });
        self.update(index, |object| {
            object.creation = Some(exchange.clone().into());
            object.stage = match exchange.status {
                400..500 => Stage::Rejected,
                _ if is_repeated && !object.is_parent(&exchange.body) => Stage::Gone,
                _ if object.stage == Stage::Borrowed => Stage::Borrowed,
                200..300 if exchange.status != 202 => Stage::Created,
                _ => Stage::Uncertain,
            };
            object.may_remain = object.stage == Stage::Rejected
                && !matches!(exchange.status, 401 | 429)
                && !object.is_singleton();
            if object.is_created_in_place() && exchange.is_success() {
                object.ids.push(object.parents.clone());
            }
        });
    }
}

/// The values of a create that lack the marker and that a server may go by.
fn unmarked_keys<'a>(
    object: &'a Object,
    sent: &'a Json,
) -> impl Iterator<Item = (&'a PossibleKey, &'a Json)> {
    let keys = object.possible_keys.iter().filter(|key| key.may_identify());
    keys.filter_map(move |key| Some((key, key.value(sent)?)))
        .filter(move |(_, value)| !has_mark(value, &object.marker))
}

/// Whether an object anywhere in a long list may have the key of this one. Many of those share each member of an
/// enumeration, and none refers to an object of the run.
fn may_collide(object: &Object, sent: &Json) -> bool {
    unmarked_keys(object, sent).any(|(key, _)| {
        let refers_to_own = !object.references.is_empty() && !key.is_given;
        !key.has_choices && !refers_to_own
    })
}

/// Whether `earlier` was created with the same possible keys, and a read has then shown it with its marker.
fn repeats_create(object: &Object, sent: &Json, earlier: &Object) -> bool {
    let Some(creation) = earlier.creation.as_ref().filter(|one| one.is_success()) else {
        return false;
    };
    earlier.history.has_shown_marker()
        && unmarked_keys(object, sent).all(|(key, value)| key.value(&creation.sent) == Some(value))
}

/// The body's value, with the query's parameters as further properties.
pub(super) fn arguments(request: &HttpRequest) -> Json {
    let mut sent = form::fields(&request.body);
    if sent.is_null() || sent.is_object() {
        for (name, value) in &request.query {
            sent[decoded(name)] = decoded(value).into();
        }
    }
    sent
}

/// The values without the marker by which the create may address an existing object, by attribute: its name, a key from
/// the overrides, and the end of its URL if the delete has the same.
fn unmarked_names(intent: &Intent, object: &Object, sent: &Json) -> BTreeMap<String, String> {
    let name = intent.plain_name.as_ref().and_then(body::text);
    let name = name.map(|name| (object.name_attribute.clone().unwrap_or_default(), name));
    let mut keys = object.possible_keys.iter();
    let given = keys.find(|key| key.is_given && object.own_key() == Some(&key.attribute));
    let given = given.and_then(|key| Some((key.attribute.clone(), body::text(key.value(sent)?)?)));
    let is_own_url = object.create.path.ends_with('}')
        && (object.delete.as_ref()).is_some_and(|delete| delete.path == object.create.path);
    let last = object.create.attributes().pop().filter(|_| is_own_url);
    let last = last.and_then(|key| Some((key.to_owned(), object.parents.get(key)?.clone())));
    let keys = [given, last].into_iter().flatten();
    let keys = keys.filter(|(_, value)| !is_mark(value, &object.marker));
    keys.chain(name).into_map()
}
