//! Describes an object that the live test created, and decides whether a response shows that object. The evidence is
//! its *marker* (a unique text in its values), the collection before the create, and its earlier reads.

use super::elements::ElementWrite;
use super::exchange::Exchange;
use super::existing_objects::{self, ExistingObjects};
use super::history::History;
use super::keys::is_id;
use super::possible_key::PossibleKey;
use super::restore::Original;
use super::route::{Parameters, Route};
use super::scope::Scope;
use super::switches;
use crate::body::{self, members};
use crate::marks::{has_mark, is_mark, is_marked};
use gen_model::model::{Gone, Method, OnDestroy, Resource, SoftDelete, Told, When};
use serde::{Deserialize, Serialize};
use serde_json::Value as Json;
use std::sync::Arc;
use tfsdk_conventions::Template;
use tfsdk_conventions::collections::IntoMap;
use tfsdk_rest::observe::matches_gone;

/// How far the create request got.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum Stage {
    /// No response, a server error or a 202: the object may or may not exist.
    Uncertain,
    Rejected,
    Created,
    /// A singleton that existed before. It is restored, never deleted.
    Borrowed,
    Gone,
}

#[derive(Clone, Debug, Serialize, Deserialize)]
pub struct Object {
    pub type_name: String,
    /// Unique to this object, and part of its name wherever the API allows that.
    pub marker: String,
    pub stage: Stage,
    /// The attribute and the value of its name, if that has the marker.
    #[serde(default)]
    pub name: Option<(String, String)>,
    /// The path of the create request.
    pub created_at: String,
    /// The parameters of that request.
    pub parents: Parameters,
    #[serde(default, skip_serializing_if = "Scope::is_empty")]
    pub scope: Scope,
    /// The parameters under which it has been recognised, the latest last.
    pub ids: Vec<Parameters>,
    pub create: Route,
    pub read: Option<Route>,
    pub list: Option<Route>,
    /// The fixed body of `list`, where older journals have it.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub search: Option<String>,
    /// Where an element of `list` has each attribute of the id, as a JSON pointer, if the mapping says so.
    #[serde(default, skip_serializing_if = "Parameters::is_empty")]
    pub listed_keys: Parameters,
    pub delete: Option<Route>,
    /// Every operation that changes it.
    pub writes: Vec<Route>,
    /// The operations that switch a value so that it can be deleted.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub(super) before_delete: Vec<Route>,
    /// All operations that switch a value. They delete nothing, whatever their method.
    #[serde(skip)]
    pub(super) switches: Vec<Route>,
    /// The parameters of its writes that are values, and no part of its id.
    #[serde(skip)]
    pub(super) values: Vec<String>,
    /// The operations for single objects of its lists. No cleanup needs them.
    #[serde(skip)]
    pub(super) element_writes: Vec<ElementWrite>,
    pub soft_delete: Option<SoftDelete>,
    /// Whether its routes come from `gen-search` instead of the model.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub is_searched: bool,
    /// The same object with the model's routes, which the journal has until the search's own can find and delete it.
    #[serde(skip)]
    pub(crate) as_modelled: Option<Box<Object>>,
    /// The responses by which the mapping knows that it is gone.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub gone: Vec<Gone>,
    /// The worker that created it.
    #[serde(skip)]
    pub worker: usize,
    #[serde(skip)]
    pub creation: Option<Arc<Exchange>>,
    /// The latest response for the task that its create has started.
    #[serde(skip)]
    pub task: Json,
    /// The marker of the object below whose URL it was created.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub owner: Option<String>,
    /// The collection before the create.
    #[serde(default, rename = "census", skip_serializing_if = "Option::is_none")]
    pub existing_objects: Option<ExistingObjects>,
    #[serde(default)]
    pub history: History,
    /// The indexes of its owner, and of the run's objects whose ids its create sent.
    #[serde(skip)]
    pub references: Vec<usize>,
    /// Whether this process checked its create. An object from a journal is trusted less.
    #[serde(skip)]
    pub was_checked: bool,
    /// Whether its create was rejected, and nothing has looked for it since.
    #[serde(skip)]
    pub may_remain: bool,
    /// A name without the marker that addresses it, and was free just before the create.
    #[serde(skip)]
    pub free_name: Option<String>,
    /// Whether nothing has shown yet that `read` is the read of such objects.
    #[serde(skip)]
    pub is_read_guessed: bool,
    /// Where the create's response has its id, if the mapping says so.
    #[serde(skip)]
    pub id_source: Option<Told>,
    #[serde(skip)]
    pub name_attribute: Option<String>,
    #[serde(skip)]
    pub possible_keys: Vec<PossibleKey>,
    /// Whether the document says that its create updates an existing object.
    #[serde(skip)]
    pub may_upsert: bool,
    /// Whether it says instead that the create may return 409.
    #[serde(skip)]
    pub rejects_duplicates: bool,
    /// The query parameters by which `list` may select objects, by attribute.
    #[serde(skip)]
    pub(super) filters: Parameters,
    /// The values of a singleton before the test. Not journaled, because they may include secrets.
    #[serde(skip)]
    pub original: Option<Original>,
}

impl Object {
    pub fn new(type_name: &str, resource: &Resource, marker: &str) -> Self {
        let operations = &resource.operations;
        let route = |operation| Route::to_object(operation, resource);
        let (direct, listed): (Vec<_>, Vec<_>) = operations
            .read
            .iter()
            .partition(|read| read.among.is_empty() && resource.element.is_none());
        let deletes = resource.on_destroy == OnDestroy::Delete && resource.element.is_none();
        let follow_ups = operations
            .then
            .iter()
            .filter(|then| then.edited_object().is_none());
        let follow_ups = follow_ups.map(|then| &then.call);
        let writes = operations
            .update
            .iter()
            .chain(&operations.delete)
            .chain(follow_ups);
        // The model has no list where the document does not describe the elements.
        let collection = direct.iter().find_map(|read| {
            let (create, (start, _)) = (&operations.create, read.path.rsplit_once("/{")?);
            (create.path.trim_end_matches('/') == start).then(|| gen_model::model::Operation {
                method: read.method,
                path: create.path.clone(),
                path_parameters: create.path_parameters.clone(),
                ..(*read).clone()
            })
        });
        let among = listed.iter().flat_map(|read| &read.among);
        let listed_keys = among
            .map(|(place, name)| (name.clone(), body::as_pointer(place)))
            .into_map();
        let list = listed
            .into_iter()
            .chain(&operations.list)
            .chain(&resource.find)
            .chain(
                collection
                    .iter()
                    .filter(|one| one.method == gen_model::model::Method::Get),
            )
            .next();
        Self {
            type_name: type_name.to_owned(),
            marker: marker.to_owned(),
            stage: Stage::Uncertain,
            name: None,
            created_at: String::new(),
            parents: Parameters::new(),
            scope: Scope::default(),
            ids: Vec::new(),
            create: Route::to_create(resource),
            read: direct.into_iter().next().map(route),
            list: list.map(|list| Route::to_list(list, resource)),
            filters: list.map(super::filters::of).unwrap_or_default(),
            search: None,
            listed_keys,
            delete: operations.delete.as_ref().filter(|_| deletes).map(route),
            writes: writes.map(route).collect(),
            before_delete: switches::routes(resource, When::is_of_deletion),
            switches: switches::routes(resource, |_| true),
            values: switches::value_parameters(resource),
            element_writes: ElementWrite::all_of(resource),
            soft_delete: resource.soft_delete.clone(),
            is_searched: false,
            as_modelled: None,
            gone: operations
                .read
                .iter()
                .flat_map(|read| read.gone.clone())
                .collect(),
            worker: 0,
            creation: None,
            task: Json::Null,
            owner: None,
            existing_objects: None,
            history: History::default(),
            references: Vec::new(),
            was_checked: false,
            may_remain: false,
            free_name: None,
            is_read_guessed: false,
            original: None,
            id_source: operations.create.told.clone(),
            name_attribute: crate::plan::name_attribute(resource),
            possible_keys: PossibleKey::all_of(resource),
            may_upsert: false,
            rejects_duplicates: false,
        }
    }

    /// The attributes of `route` that the create request did not determine.
    pub fn own_attributes<'a>(&self, route: &'a Route) -> Vec<&'a str> {
        let mut names = route.attributes();
        names.retain(|name| !self.parents.contains_key(*name));
        names
    }

    /// Whether the create request went to the object's own URL.
    pub fn is_created_in_place(&self) -> bool {
        self.read
            .as_ref()
            .is_some_and(|read| self.own_attributes(read).is_empty())
    }

    /// Whether its URL has no id of its own, so that a delete only resets it.
    pub fn is_singleton(&self) -> bool {
        let has_id = |read: &Route| {
            let in_path = Template::new(&read.path).parameters().count();
            Template::new(&read.path).ends_in_parameter() || read.attributes().len() > in_path
        };
        self.is_created_in_place() && !self.read.as_ref().is_some_and(has_id)
    }

    /// Its latest known parameters.
    pub fn id(&self) -> &Parameters {
        self.ids.last().unwrap_or(&self.parents)
    }

    /// The paths at which it has been read.
    pub fn paths(&self) -> impl Iterator<Item = String> {
        let ids = self.ids.iter();
        ids.filter_map(|id| self.read.as_ref()?.path_of(id))
    }

    /// Whether it may still exist.
    pub fn is_alive(&self) -> bool {
        !matches!(self.stage, Stage::Gone | Stage::Rejected)
    }

    /// The attribute that distinguishes it from its siblings, if a single one does.
    pub fn own_key(&self) -> Option<&str> {
        match self.own_attributes(self.read.as_ref().or(self.delete.as_ref())?)[..] {
            [only] => Some(only),
            _ => None,
        }
    }

    pub fn is_named_by(&self, id: &Parameters) -> bool {
        id.values()
            .any(|value| value.to_lowercase().contains(&self.marker))
    }

    /// Whether the mapping takes the response for that of a missing object.
    pub fn is_gone_in(&self, read: &Exchange) -> bool {
        let body = match &read.body {
            Json::Null => String::new(),
            body => body.to_string(),
        };
        // A 403 may also be about the credentials.
        let mut signs = self.gone.iter();
        signs.any(|one| {
            one.status == read.status
                && one.status != 403
                && !(one.body.is_empty() && read.is_success())
                && matches_gone(&one.body, read.status, body.clone().into())
        })
    }

    /// Records a response that is proven to show it.
    pub fn see(&mut self, found: &Json) {
        let created = self.creation.as_ref().map_or(&Json::Null, |one| &one.sent);
        self.history.see(found, &self.marker, created);
    }

    /// Whether `found` was there before the create: the list has shown it, or else its age does.
    pub fn existed(&self, found: &Json) -> bool {
        let mut listed = self.existing_objects.iter();
        listed.any(|all| all.contains_object(found)) || self.is_younger_than(found)
    }

    /// Whether a response to a read by `id` is this object.
    pub fn is_read_by(&self, id: &Parameters, body: &Json) -> bool {
        let key = self.own_key().and_then(|key| Some((key, id.get(key)?)));
        let is_listed = (self.existing_objects.as_ref().zip(key))
            .is_some_and(|(all, (key, value))| all.contains_id(key, value));
        let is_placed = self.is_created_in_place() && *id == self.parents;
        match () {
            () if self.is_named_by(id) => true,
            () if is_listed || self.existed(body) => false,
            () if self.is_created_in_place() && !is_placed => {
                is_marked(body, &self.marker) && !self.is_singleton()
            }
            () if is_marked(body, &self.marker) => true,
            () if has_mark(body, &self.marker)
                && key.is_some_and(|(_, id)| self.was_returned(id)) =>
            {
                true
            }
            () if is_placed && (self.owner.is_some() || self.stage == Stage::Borrowed) => true,
            () if self.ids.contains(id) && self.history.proves(body) => true,
            // The remaining rules apply only to the first read after the create.
            () if self.history.has_seen() && self.ids.contains(id) => false,
            () if !self.was_checked || self.history.deletion.is_some() => false,
            () if is_placed
                || key.is_some_and(|(_, value)| Some(value) == self.free_name.as_ref()) =>
            {
                true
            }
            () => {
                self.is_shown_by(body)
                    || self.is_at_location(id, body)
                    || self.is_result_of_task(id)
            }
        }
    }

    /// Whether `found` is this object: it has the marker, or it is new and agrees with the create.
    pub fn is_shown_by(&self, found: &Json) -> bool {
        let is_candidate = self.is_new(found) || has_mark(found, &self.marker);
        !self.existed(found)
            && (is_marked(found, &self.marker)
                || is_candidate
                    && self.history.deletion.is_none()
                    && self.agrees_with_create(found))
    }

    /// Whether the list element is this object. `None` unless only a list has shown the object, with its id.
    pub fn is_listed_as(&self, element: &Json) -> Option<bool> {
        let key = self
            .own_key()
            .filter(|_| self.read.is_none() && (self.history.has_seen() || !self.was_checked))?;
        let is_same = self.history.proves(element) || self.history.is_remnant(element);
        Some(self.has_key(element, key, self.ids.last()?.get(key)?) && is_same)
    }

    /// Whether an element of the list has `value` for the attribute `name` of the id.
    pub fn has_key(&self, element: &Json, name: &str, value: &str) -> bool {
        match self.listed_keys.get(name) {
            Some(pointer) => {
                let mut found = body::each(element, pointer).into_iter();
                found.any(|own| body::text(own).is_some_and(|own| own == value))
            }
            None if existing_objects::has_id(element, name, value) => true,
            // A short id further inside may also be that of a related object, unless the create has returned it.
            None => {
                self.was_returned(value)
                    && existing_objects::wraps(element, &self.marker, name, value)
            }
        }
    }

    /// The id of an element of the list, if the mapping says where it is.
    pub fn listed_id(&self, element: &Json) -> Option<Parameters> {
        let own = self
            .listed_keys
            .iter()
            .map(|(name, pointer)| Some((name.clone(), body::text(element.pointer(pointer)?)?)));
        let mut id = self.parents.clone();
        id.extend(
            own.collect::<Option<Vec<_>>>()
                .filter(|all| !all.is_empty())?,
        );
        Some(id)
    }

    /// Whether a request body has its id or its name.
    pub fn is_referenced_by(&self, sent: &Json) -> bool {
        let noun = self.type_name.rsplit('_').next().unwrap_or_default();
        let own = self.own_key().and_then(|key| self.ids.last()?.get(key));
        let refers = |key: &str, text: &String| {
            // A small number may be anything, or the id of an object of another type.
            let is_distinctive = text.len() > 8 || key.contains(noun);
            is_mark(text, &self.marker) || Some(text) == own && is_distinctive
        };
        members(sent).iter().any(|one| {
            let values = one
                .value
                .as_array()
                .map_or(std::slice::from_ref(one.value), Vec::as_slice);
            let key = body::normalised(&one.keys.concat());
            values
                .iter()
                .filter_map(body::text)
                .any(|text| refers(&key, &text))
        })
    }

    /// Whether the create has returned an object with the marker and this id.
    fn was_returned(&self, id: &str) -> bool {
        let mut responses = self.creation.iter().map(|one| &one.body);
        responses
            .any(|body| is_marked(body, &self.marker) && existing_objects::has_id(body, "id", id))
    }

    /// Whether a create without the marker, such as the first of two steps, returned `id` as its `Location`.
    fn is_at_location(&self, id: &Parameters, found: &Json) -> bool {
        let creation = self
            .creation
            .as_ref()
            .filter(|one| !body::mentions(&one.sent, &self.marker));
        let location = creation
            .and_then(|one| one.header("location"))
            .unwrap_or_default();
        let is_end = |(name, value): (&String, &String)| {
            !self.parents.contains_key(name)
                && location
                    .trim_end_matches('/')
                    .ends_with(&format!("/{value}"))
        };
        id.iter().any(is_end) && self.is_new(found)
    }

    /// Whether the create's task has succeeded, and names `id` although the request did not.
    fn is_result_of_task(&self, id: &Parameters) -> bool {
        let sent = self
            .creation
            .as_ref()
            .map(|one| one.sent.to_string())
            .unwrap_or_default();
        let is_named = |(name, value): (&String, &String)| {
            !self.parents.contains_key(name)
                && !sent.contains(value)
                && members(&self.task).iter().any(|one| {
                    // A plain `id` is the task's own.
                    !is_id(&one.key()) && one.key() == body::normalised(name) && one.value == value
                })
        };
        !body::mentions(&self.task, "\"fail") && id.iter().any(is_named)
    }

    /// Its id, if the read finds it by its unique name.
    pub fn id_by_name(&self) -> Option<Parameters> {
        let plain = || self.name_attribute.clone().zip(self.free_name.clone());
        let (attribute, name) = self.name.clone().or_else(plain)?;
        let mut id = self.parents.clone();
        (self.own_attributes(self.read.as_ref()?) == [attribute.as_str()]).then(|| {
            id.insert(attribute, name);
            id
        })
    }

    /// Whether the complete list lacked `found` before the create. A 201 proves nothing: a get-or-create returns it for
    /// somebody else's object too.
    pub(super) fn is_new(&self, found: &Json) -> bool {
        (self.existing_objects.as_ref())
            .is_some_and(|one| one.is_complete && !one.contains_object(found))
    }

    /// The delete request, if it can address nothing but this object.
    pub fn delete_request(&self, id: &Parameters) -> Option<tfsdk_rest::observe::HttpRequest> {
        let delete = self.delete.as_ref()?;
        let is_specific = !self.own_attributes(delete).is_empty()
            || self.is_created_in_place()
            || delete.method == Method::Delete
                && delete.path == self.create.path
                && delete.path.ends_with('}');
        let created = self.creation.as_ref().map_or(&Json::Null, |one| &one.sent);
        delete
            .request_like(id, &self.scope, created)
            .filter(|_| is_specific && self.stage != Stage::Borrowed)
    }
}
