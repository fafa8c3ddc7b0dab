//! Finds the element of a list in the body of a request that adds, updates or removes it, and the properties that only
//! address the element or its parent.

use super::super::then::FollowUps;
use super::super::update;
use super::objects::extend;
use crate::diagnostic::Sink;
use crate::infer::{self, json_pointer};
use crate::lower::body::{envelope, template};
use crate::lower::operation::further_reads::refuse;
use crate::lower::operation::request;
use crate::mapping::{MembersMapping, OperationMapping};
use crate::model::{self, Body};
use crate::naming;
use crate::openapi::{Api, Method, Operation, Property, Schema, Shape};
use crate::source::Position;
use serde_json::Value as Json;
use std::collections::{BTreeMap, BTreeSet};
use tfsdk_conventions::collections::IntoMap;
use tfsdk_conventions::id;
use tfsdk_conventions::placeholder::{self, ElementEdit, OTHERS};

/// The most steps from a body to the element in it.
const DEEPEST_ENVELOPE: usize = 3;

/// What the names of parameters and properties mean for one list.
pub(super) struct Names<'a> {
    pub list: &'a str,
    /// An element in a read.
    pub read: &'a Schema,
    /// What an element is called: `pool` and `node_pool` for `node_pools`.
    nouns: BTreeSet<String>,
    /// The last step of the key's path, and those of the paths that may have the server's id.
    key: String,
    ids: BTreeSet<String>,
    /// The attributes that identify the parent, by what a request for an element would call them.
    parents: BTreeMap<String, String>,
}

/// The name of a property or parameter in snake case.
pub(super) fn snake(name: &str) -> String {
    naming::attribute(name).unwrap_or_default()
}

impl<'a> Names<'a> {
    pub(super) fn of(
        parent: &FollowUps<'_>,
        (list, entry): (&'a str, &MembersMapping),
        read: &'a Schema,
    ) -> Self {
        let last_step = |path: &str| snake(&json_pointer::steps(path).pop().unwrap_or_default());
        let key = (entry.key.as_ref()).map_or_else(String::new, |key| last_step(&key.value));
        let mut ids = match &entry.id {
            Some(id) => BTreeSet::from([last_step(&id.value)]),
            None => id::OPAQUE.iter().map(|one| (*one).to_owned()).collect(),
        };
        ids.remove(&key);
        let noun = naming::singular(list);
        let last_word = noun.rsplit('_').next().unwrap_or_default().to_owned();
        let bound = parent.bound.iter();
        let mut parents: BTreeMap<_, _> = bound
            .map(|(name, one)| (snake(name), one.clone()))
            .into_map();
        parents.retain(|name, _| !id::IN_PATHS.contains(&name.as_str()) && *name != key);
        let own = infer::parameters(&parent.read.path).pop();
        if let Some(attribute) = own.and_then(|name| parent.bound.get(&name)) {
            let name = format!("{}_{attribute}", parent.subject.proposal.noun);
            parents.insert(name, attribute.clone());
        }
        Self {
            list,
            read,
            nouns: BTreeSet::from([noun, last_word]),
            key,
            ids,
            parents,
        }
    }

    /// The parent's attribute that a parameter or property of this name takes.
    pub(super) fn parent(&self, name: &str) -> Option<&String> {
        self.parents.get(&snake(name))
    }

    /// `id` for `pool_id` and for `poolIds`.
    pub(super) fn without_noun(&self, name: &str) -> Option<String> {
        let name = naming::singular(&snake(name));
        let mut nouns = self.nouns.iter();
        nouns.find_map(|noun| Some(name.strip_prefix(noun)?.strip_prefix('_')?.to_owned()))
    }

    /// Whether the provider fills `property` of a request, so that it is no argument.
    pub(super) fn is_supplied(&self, property: &Property, edit: ElementEdit) -> bool {
        let name = &property.name;
        let is_alias = |of: &dyn Fn(&String) -> bool| {
            let member = self.without_noun(name).filter(of);
            let mut read = self.read.properties().iter();
            self.read.property(name).is_none()
                && member.is_some_and(|member| read.any(|one| snake(&one.name) == member))
        };
        let is_id = self.ids.contains(&snake(name)) || is_alias(&|one| self.ids.contains(one));
        self.parent(name).is_some()
            || is_alias(&|one| *one == self.key)
            || is_id && !(edit == ElementEdit::Add && property.required)
    }

    /// The address below the list in a placeholder of the mapping; empty for the list itself.
    pub(super) fn member<'t>(&self, address: &'t str) -> Option<&'t str> {
        let (list, member) = address.split_once('.').unwrap_or((address, ""));
        (list == self.list).then_some(member)
    }
}

/// One of the requests for an element.
pub(super) struct ElementCall<'a> {
    pub operation: &'a Operation,
    pub entry: &'a OperationMapping,
    pub edit: ElementEdit,
    /// The request before its parameters and body are bound.
    pub call: model::Operation,
    /// The mapping's template inside its `wrap`.
    pub template: Option<Json>,
    /// JSON Pointer to the element in the body, and its schema; `None` if the body has no such object.
    pub place: Option<(String, Position)>,
    pub is_json_patch: bool,
}

impl<'a> ElementCall<'a> {
    /// `edit` is [`ElementEdit::Put`] for any update.
    pub(super) fn of(
        parent: &FollowUps<'_>,
        (operation, entry): (&'a Operation, &'a OperationMapping),
        mut edit: ElementEdit,
        names: &Names<'_>,
        sink: &mut Sink,
    ) -> Option<Self> {
        let (api, servers) = (parent.subject.context.api, parent.subject.context.servers);
        let mut call = request::lower(api, servers, operation, &BTreeMap::new(), Some(entry));
        let is_json_patch = call.media_type.starts_with("application/json-patch+json");
        if entry.body == Some(Body::JsonPatch) && !is_json_patch {
            let problem = "does not take `application/json-patch+json`";
            refuse(operation, entry, problem, "remove `body`", sink);
            return None;
        }
        if edit == ElementEdit::Put {
            let is_partial = match entry.body {
                Some(Body::Full) => false,
                Some(Body::Changed) => true,
                _ => operation.method == Method::Patch,
            };
            if is_partial || is_json_patch {
                edit = ElementEdit::Patch;
            }
            update::prefer_merge_patch(operation, &mut call);
            call.mask = update::mask(&parent.parameters, operation, Some(entry), &call, sink);
        }
        envelope::report(api, operation, Some(entry), sink);
        let wrap = entry.wrap.as_deref().unwrap_or_default();
        let template = template::parse(entry).map(|stated| {
            match template::places_of_others(&stated).is_empty() {
                true => template::wrapped(wrap, stated),
                false => stated,
            }
        });
        let mut this = Self {
            operation,
            entry,
            edit,
            call,
            template,
            place: None,
            is_json_patch,
        };
        this.place = this.find_place(api, names);
        Some(this)
    }

    fn body(&self) -> Option<&'a Position> {
        self.operation.body()?.schema.as_ref()
    }

    fn schema_at(&self, api: &Api, pointer: &str) -> Option<Position> {
        json_pointer::schema_at(api, self.body()?, pointer)
    }

    /// Whether the string `text` at `steps` of the template stands for the whole element. Where the body takes a scalar,
    /// the name of the list stands for what identifies the element.
    pub(super) fn is_whole(
        &self,
        api: &Api,
        names: &Names<'_>,
        steps: &[String],
        text: &str,
    ) -> bool {
        let schema = self.schema_at(api, &json_pointer::of(steps));
        let is_scalar = schema.is_some_and(|one| infer::is_single(&infer::flat(api, &one).shape));
        text == OTHERS || placeholder::address(text) == Some(names.list) && !is_scalar
    }

    fn find_place(&self, api: &Api, names: &Names<'_>) -> Option<(String, Position)> {
        let body = self
            .body()
            .filter(|_| self.entry.body != Some(Body::None))?;
        let pointer = match (&self.template, &self.entry.wrap) {
            (Some(stated), _) => {
                let mut all = template::strings(stated).into_iter();
                json_pointer::of(
                    &all.find(|(at, text)| self.is_whole(api, names, at, text))?
                        .0,
                )
            }
            (None, Some(wrap)) => json_pointer::normalize(wrap),
            (None, None) => object_in(api, body, names.read).0,
        };
        let schema = self
            .schema_at(api, &pointer)
            .unwrap_or_else(|| body.clone());
        let is_object = matches!(
            infer::flat(api, &schema).shape,
            Shape::Object(_) | Shape::Any
        );
        (is_object && !self.is_json_patch).then_some((pointer, schema))
    }

    /// The object that the request takes, with the properties of a read for the members that its template names.
    pub(super) fn schema(&self, api: &Api, names: &Names<'_>) -> Schema {
        let documented = self.place.as_ref().map(|(_, one)| infer::flat(api, one));
        let mut schema = match documented {
            Some(one) if api.takes_any_object(&one) || one.shape == Shape::Any => {
                optional(names.read)
            }
            Some(one) => Schema::clone(&one),
            None => Schema::of_properties(Vec::new(), &self.entry.position),
        };
        let stated = self.template.as_ref().zip(self.place.as_ref());
        let stated = stated.and_then(|(template, (pointer, _))| template.pointer(pointer));
        if let Shape::Object(object) = &mut schema.shape {
            object.properties.retain(|one| {
                !names.is_supplied(one, self.edit)
                    && stated.is_none_or(|stated| stated.get(&one.name).is_none())
                    && !(self.call.mask.as_ref()).is_some_and(|mask| mask.is_in_property(&one.name))
            });
            let properties = &object.properties;
            (object.required).retain(|name| properties.iter().any(|one| one.name == *name));
        }
        let strings = self.template.iter().flat_map(template::strings);
        let named = strings.filter_map(|(steps, text)| {
            let member = names.member(placeholder::address(text)?)?;
            self.named_property(api, names, &steps, member)
        });
        extend(&mut schema, named.collect());
        schema
    }

    /// The property for the `member` that the template has at `steps`.
    fn named_property(
        &self,
        api: &Api,
        names: &Names<'_>,
        steps: &[String],
        member: &str,
    ) -> Option<Property> {
        let first = member.split('.').next().filter(|name| !name.is_empty())?;
        let mut read = names.read.properties().iter();
        let read = read.find(|one| one.name == first || snake(&one.name) == first);
        let body = self.body().filter(|_| first == member);
        let sent =
            body.and_then(|body| json_pointer::property(api, &infer::flat(api, body), steps));
        let property = Property {
            name: read.map_or(first, |one| &one.name).to_owned(),
            required: sent.as_ref().is_some_and(|one| one.required),
            schema: sent.as_ref().or(read)?.schema.clone(),
        };
        (!names.is_supplied(&property, self.edit)).then_some(property)
    }
}

/// The object with no required property.
fn optional(object: &Schema) -> Schema {
    let mut properties = object.properties().to_vec();
    properties.iter_mut().for_each(|one| one.required = false);
    Schema::of_properties(properties, &object.position)
}

/// The pointer and the schema of the object in `body` that shares most properties with an element as it is `read`.
pub(super) fn object_in(api: &Api, body: &Position, read: &Schema) -> (String, Position) {
    let is_read = |property: &&Property| read.property(&property.name).is_some();
    let (mut best, mut level) = (
        (0, String::new(), body.clone()),
        vec![(String::new(), body.clone())],
    );
    for _ in 0..=DEEPEST_ENVELOPE {
        for (pointer, position) in std::mem::take(&mut level) {
            let schema = infer::flat(api, &position);
            let shared = schema.properties().iter().filter(is_read).count();
            if let Shape::Array(Some(element)) = &schema.shape {
                level.push((format!("{pointer}/0"), element.clone()));
            }
            let others = schema.properties().iter().filter(|one| !is_read(one));
            let below = |one: &Property| pointer.clone() + &json_pointer::of(&[&one.name]);
            level.extend(others.map(|one| (below(one), one.schema.clone())));
            // An envelope may have the id beside the object, and nothing else of it.
            if shared > best.0 || shared == 1 && best.0 == 1 && has_only_id(api, &best.2, read) {
                best = (shared, pointer, position);
            }
        }
    }
    (best.1, best.2)
}

fn has_only_id(api: &Api, object: &Position, read: &Schema) -> bool {
    let object = infer::flat(api, object);
    let mut shared = (object.properties().iter()).filter(|one| read.property(&one.name).is_some());
    shared.all(|one| id::OPAQUE.contains(&snake(&one.name).as_str()))
}
