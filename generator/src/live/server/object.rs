//! An object that the run created, and the evidence by which it is recognised.

use super::exchange::Exchange;
use super::route::{Parameters, Route};
use crate::live::body::{self, covers, is_marked, members};
use crate::model::{Method, OnDestroy, Resource, SoftDelete};
use serde::{Deserialize, Serialize};
use serde_json::Value as Json;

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
    /// The parameters under which it has been recognised, the latest last.
    pub ids: Vec<Parameters>,
    pub create: Route,
    pub read: Option<Route>,
    pub list: Option<Route>,
    /// The fixed body of `list`, where older journals have it.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub search: Option<String>,
    pub delete: Option<Route>,
    /// Every operation that changes it.
    pub writes: Vec<Route>,
    pub soft_delete: Option<SoftDelete>,
    /// The lane that created it.
    #[serde(skip)]
    pub lane: usize,
    #[serde(skip)]
    pub creation: Option<Exchange>,
    /// The latest response for the task that its create has started.
    #[serde(skip)]
    pub task: Json,
    /// Whether the server has accepted a delete of it.
    #[serde(skip)]
    pub was_deleted: bool,
    /// The collection before the create, where the object's name is not unique to the run.
    #[serde(skip)]
    pub others: Option<Vec<Json>>,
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
        let follow_ups = operations.then.iter().map(|then| &then.call);
        let writes = operations
            .update
            .iter()
            .chain(&operations.delete)
            .chain(follow_ups);
        let list = listed
            .into_iter()
            .chain(&operations.list)
            .chain(&resource.find)
            .next();
        Self {
            type_name: type_name.to_owned(),
            marker: marker.to_owned(),
            stage: Stage::Uncertain,
            name: None,
            created_at: String::new(),
            parents: Parameters::new(),
            ids: Vec::new(),
            create: Route::to_create(resource),
            read: direct.into_iter().next().map(route),
            list: list.map(|list| Route::to_list(list, resource)),
            search: None,
            delete: operations.delete.as_ref().filter(|_| deletes).map(route),
            writes: writes.map(route).collect(),
            soft_delete: resource.soft_delete.clone(),
            lane: 0,
            creation: None,
            task: Json::Null,
            was_deleted: false,
            others: None,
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
            let in_path = read.path.matches('{').count();
            read.path.trim_end_matches('/').ends_with('}') || read.attributes().len() > in_path
        };
        self.is_created_in_place() && !self.read.as_ref().is_some_and(has_id)
    }

    /// Its latest known parameters.
    pub fn id(&self) -> &Parameters {
        self.ids.last().unwrap_or(&self.parents)
    }

    /// The paths at which it has been read.
    pub fn paths(&self) -> impl Iterator<Item = String> {
        let requests = self
            .ids
            .iter()
            .filter_map(|id| self.read.as_ref()?.request(id));
        requests.map(|request| request.path)
    }

    /// Whether a response to a read by `id` is this object.
    pub fn is_read_by(&self, id: &Parameters, body: &Json) -> bool {
        let is_named = id
            .values()
            .any(|value| value.to_lowercase().contains(&self.marker));
        is_named
            || if self.is_created_in_place() {
                *id == self.parents
            } else {
                self.is(body) || self.is_announced(id, body) || self.is_result_of_task(id)
            }
    }

    /// Whether `found` is this object: it has the marker, or it is new and agrees with the create.
    pub fn is(&self, found: &Json) -> bool {
        is_marked(found, &self.marker) || self.is_new(found) && self.agrees_with(found)
    }

    /// Whether a create without the marker, such as the first of two steps, returned `id` as its `Location`.
    fn is_announced(&self, id: &Parameters, found: &Json) -> bool {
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

    /// Whether `read` polls the task of its create.
    pub fn is_polled_by(&self, read: &Exchange) -> bool {
        let accepted = self
            .creation
            .iter()
            .filter(|one| one.status == 202 && self.ids.is_empty());
        let ids = accepted
            .flat_map(|one| members(&one.body))
            .filter(|one| one.key().ends_with("id"));
        let is_own_read = self
            .read
            .as_ref()
            .is_some_and(|own| own.matches(&read.request).is_some());
        !is_own_read
            && ids
                .filter_map(|one| body::text(one.value))
                .any(|id| read.request.path.split('/').any(|segment| segment == id))
    }

    /// Its id, if the read finds it by its unique name.
    pub fn id_by_name(&self) -> Option<Parameters> {
        let (attribute, name) = self.name.clone()?;
        let mut id = self.parents.clone();
        (self.own_attributes(self.read.as_ref()?) == [attribute.as_str()]).then(|| {
            id.insert(attribute, name);
            id
        })
    }

    fn is_new(&self, found: &Json) -> bool {
        let ids = |object: &Json| -> Vec<Json> {
            let own = members(object).into_iter().find(|one| is_id(&one.key()));
            own.map(|one| one.value.clone()).into_iter().collect()
        };
        let is_same =
            |other: &Json| other == found || !ids(found).is_empty() && ids(other) == ids(found);
        match &self.others {
            Some(others) => !others.iter().any(is_same),
            // A 200 may be an upsert that returns somebody else's object.
            None => self.creation.as_ref().is_some_and(|one| {
                one.status == 201 || one.status == 200 && body::is_empty(&one.sent)
            }),
        }
    }

    fn agrees_with(&self, found: &Json) -> bool {
        let Some(creation) = self.creation.as_ref().filter(|one| one.is_success()) else {
            return false;
        };
        let found = members(found);
        let mut ids = members(&creation.body);
        ids.retain(|one| one.key().ends_with("id") || is_id(&one.key()));
        let only = ids.first().filter(|_| ids.len() == 1);
        let id = ids.iter().find(|one| is_id(&one.key())).or(only).cloned();
        let id = id.filter(|_| creation.status != 202);
        let compare = |one: &body::Member| {
            let other = found.iter().find(|other| other.key() == one.key())?;
            body::text(one.value).map(|_| covers(other.value, one.value))
        };
        let sent = members(&creation.sent);
        let contradicts_marker = sent
            .iter()
            .any(|one| body::mentions(one.value, &self.marker) && compare(one) == Some(false));
        let verdicts: Vec<_> = sent.iter().filter_map(compare).collect();
        match id.as_ref().and_then(compare) {
            Some(is_same) => is_same && !contradicts_marker,
            None => !verdicts.is_empty() && !verdicts.contains(&false),
        }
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
            .request_like(id, created)
            .filter(|_| is_specific && self.stage != Stage::Borrowed)
    }
}

fn is_id(key: &str) -> bool {
    tfsdk_conventions::id::OPAQUE.contains(&key)
}
