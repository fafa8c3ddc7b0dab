//! Recognises a write on a collection that changes existing objects instead of creating one, such as `PUT
//! /tickets?status=open`. Terraform must not use it as a create.

use super::upsert;
use crate::infer::evidence::fields::{self, Input, Names, Object, own_key};
use crate::infer::evidence::meaning::{Meaning, Route};
use crate::infer::{self, keywords, wording};
use crate::lexicon::operations;
use crate::naming::{self, Verb};
use crate::openapi::{Api, Method, Operation, Shape};
use crate::source::Position;
use std::cell::LazyCell;
use tfsdk_conventions::id;

/// Whether the operation at `write` may change objects of its collection, so that it must not be tried as their create.
/// `related` are the indexes of the other operations on those objects.
pub fn changes_existing(api: &Api, write: usize, related: &[usize]) -> bool {
    objection(api, write, related).is_some()
}

/// Why the operation at `write` may change existing objects; `None` if it is a plausible create.
pub(super) fn objection(api: &Api, write: usize, related: &[usize]) -> Option<String> {
    let others = related.iter().filter(|index| **index != write);
    let mut others = Vec::from_iter(others.map(|index| &api.operations[*index]));
    // Add the item's PUT and PATCH: `related` lacks an update that shares no field with the supposed create.
    if let Some(item) = others.iter().copied().find(|one| one.path.ends_with('}')) {
        let start = api.operations.partition_point(|one| one.path < item.path);
        let at_item = api.operations[start..]
            .iter()
            .take_while(|one| one.path == item.path);
        others.extend(at_item.filter(|one| matches!(one.method, Method::Put | Method::Patch)));
    }
    let operation = &api.operations[write];
    let meaning = Meaning::of(operation);
    let below = format!("{}/{{}}", infer::key(&operation.path));
    if meaning.route.has_item() && others.iter().all(|one| infer::key(&one.path) != below) {
        return None;
    }
    let noun = others.first().map_or_else(
        || meaning.route.noun(),
        |one| Route::of(one.method, &one.path).noun(),
    );
    let write = Write {
        api,
        operation,
        taken: fields::writable(api, operation, &noun),
        meaning,
        noun,
        others,
    };
    write.objection()
}

/// Whether a supposed singleton is a collection, whose write takes the fields of its elements and returns none of them.
pub(super) fn edits_elements(api: &Api, write: &Operation, read: &Operation) -> bool {
    let noun = Route::of(read.method, &read.path).noun();
    let last = infer::fixed_segments(&read.path).pop().unwrap_or_default();
    let taken = fields::writable(api, write, &noun);
    let is_plural = naming::attribute(last).is_ok_and(|last| naming::singular(&last) != last);
    is_plural
        && write.method != Method::Post
        && Object::listed(api, read).is_some_and(|element| {
            element.own.key("id", &noun).is_some() && element.own.shared(&taken) > 0
        })
        && Object::returned(api, write, &noun)
            .own
            .key("id", &noun)
            .is_none()
        && Object::returned(api, read, &noun).own.shared(&taken) == 0
}

/// The write under examination, with the `others` that act on the same objects.
struct Write<'a> {
    api: &'a Api,
    operation: &'a Operation,
    meaning: Meaning,
    noun: String,
    /// The properties of its body that a client may send.
    taken: Names,
    others: Vec<&'a Operation>,
}

impl Write<'_> {
    /// Why the write may change existing objects; `None` if it is a plausible create.
    fn objection(&self) -> Option<String> {
        let (operation, meaning) = (self.operation, &self.meaning);
        let is_post = operation.method == Method::Post;
        let adds = meaning.states(Verb::Create) || meaning.states(Verb::Add);
        if meaning.states(Verb::Create) && is_post {
            return None;
        }
        let is_upsert = upsert::is_described_as_upsert(operation);
        let updates = meaning.states(Verb::Update) && !is_upsert;
        let overwrites = updates || meaning.states(Verb::Upsert) && !is_upsert;
        let returned_fields = self.returned_fields();
        if self.takes_many(&returned_fields) && (overwrites || !is_post && (is_upsert || !adds)) {
            return Some("takes a list, which may replace the objects that exist".to_owned());
        }
        let creates = adds || is_upsert || !overwrites && wording::creates(operation);
        let yields_id = self.yields_id();
        let inputs = fields::inputs(self.api, operation);
        let shares_update_fields = LazyCell::new(|| self.shares_update_fields());
        // As in "Add a label to all open tickets". A list of ids in the body would instead be the things added.
        let adds_to_others = meaning.states(Verb::Add)
            && !yields_id
            && !wording::has_status(operation, "201")
            && *shares_update_fields
            && inputs.iter().any(|one| {
                self.selects(one, &returned_fields) && (one.is_in_query || !self.lists_keys(one))
            });
        if creates && !adds_to_others {
            return None;
        }
        let selector = inputs.iter().find(|one| match is_post && !updates {
            // A POST may only link the selected objects, or store the condition in the new object.
            true => *shares_update_fields && (self.lists_keys(one) || !yields_id),
            false => true,
        } && self.selects(one, &returned_fields));
        if let Some(selector) = selector {
            return Some(format!(
                "changes the objects that `{}` selects",
                selector.name
            ));
        }
        if wording::has_status(operation, "201") || self.names_object(&inputs, updates) {
            return None;
        }
        let is_described =
            updates || infer::bulk::is_bulk(self.api, operation) && *shares_update_fields;
        let is_harmful = match (is_post, yields_id) {
            (true, true) => updates && self.taken.key("id", &self.noun).is_some(),
            (true, false) => is_described || overwrites || self.repeats_update(&returned_fields),
            (false, true) => is_described || inputs.iter().any(|one| self.may_select(one)),
            (false, false) => true,
        };
        is_harmful.then(|| "identifies no new object, so it may change those that exist".to_owned())
    }

    /// The properties that any read or list returns for the object.
    fn returned_fields(&self) -> Names {
        let reads = self.others.iter();
        let reads = reads.filter(|one| Meaning::of(one).verb.is_read());
        let objects = Vec::from_iter(reads.flat_map(|read| {
            let is_item = Route::of(read.method, &read.path).has_item();
            let listed = Object::listed(self.api, read).filter(|_| !is_item);
            let is_page =
                listed.is_some() && self.others.len() > 1 && read.path == self.operation.path;
            let returned = (!is_page).then(|| Object::returned(self.api, read, &self.noun));
            listed.into_iter().chain(returned)
        }));
        objects.iter().flat_map(|one| one.own.iter()).collect()
    }

    /// Whether the body is a list or a map of the objects, or has one in place of their fields.
    fn takes_many(&self, returned_fields: &Names) -> bool {
        let api = self.api;
        let holds_objects = |schema: &Position| {
            let schema = api.schema(schema);
            let element = match &schema.shape {
                Shape::Array(element) => element.clone(),
                _ => keywords::map_value(api, &schema).map(|one| one.position.clone()),
            };
            element.is_some_and(|one| Names::of(api, &one).shared(returned_fields) > 0)
        };
        fields::request(self.operation).is_some_and(|body| {
            let object = infer::flat(api, body);
            let mut properties = object.properties().iter();
            self.taken.shared(returned_fields) == 0
                && (holds_objects(body) || properties.any(|one| holds_objects(&one.schema)))
        })
    }

    /// Whether `input` selects existing objects: a filter, a condition or a list of ids.
    fn selects(&self, input: &Input, returned_fields: &Names) -> bool {
        let is_field = returned_fields.get(&input.name).is_some();
        let words = naming::words(&input.name).unwrap_or_default();
        let is_word = |word: &String| {
            let word = naming::singular(word);
            operations::SELECTORS
                .split(' ')
                .any(|one| naming::singular(one) == word)
        };
        // As in `filter[status]` and `labelSelector`.
        let is_condition = words.last().is_some_and(is_word)
            || input.name.contains(['[', '.']) && words.first().is_some_and(is_word);
        if !input.is_in_query {
            return !is_field && (is_condition || self.lists_keys(input));
        }
        let is_filter = is_field && !input.is_required && !self.taken.is_empty();
        !self.is_scope(input) && (is_condition || is_filter || self.lists_keys(input))
    }

    /// Whether operations on a single item take this query parameter too, which makes it a parent or an option.
    fn is_scope(&self, input: &Input) -> bool {
        self.others.iter().any(|other| {
            Route::of(other.method, &other.path).has_item()
                && fields::in_query(other).get(&input.name).is_some()
        })
    }

    /// Whether `input` is an optional query parameter that is not a scope, and so could be a filter.
    fn may_select(&self, input: &Input) -> bool {
        input.is_in_query && !input.is_required && !self.is_scope(input)
    }

    /// `ids`, `widget_ids`, or an `id` that is a list.
    fn lists_keys(&self, input: &Input) -> bool {
        let name = naming::attribute(&input.name).unwrap_or_default();
        let single = naming::singular(&name);
        let is_list = input.is_list_of_scalars || input.is_in_query && !input.is_scalar;
        match own_key(&single, &self.noun) {
            Some(kind) => is_list || single != name && id::OPAQUE.contains(&kind),
            None => is_list && single == self.noun,
        }
    }

    /// The bodies of the updates of one object.
    fn updates(&self) -> impl Iterator<Item = Names> {
        let writes = self.others.iter();
        let writes = writes.filter(|one| !Meaning::of(one).verb.is_read());
        writes.map(|one| fields::writable(self.api, one, &self.noun))
    }

    fn shares_update_fields(&self) -> bool {
        let fields = fields::request(self.operation).map(|body| Object::at(self.api, body).all);
        fields.is_some_and(|sent| self.updates().any(|update| update.shared(&sent) > 0))
    }

    /// Whether the write has the same body as an update, and its documented response lacks the id that reads return.
    fn repeats_update(&self, returned_fields: &Names) -> bool {
        let response = self.operation.success().map(|one| self.api.schema(one));
        let is_documented = response.is_some_and(|one| !self.api.takes_any_object(&one))
            || wording::has_status(self.operation, "204");
        // A create may return its object in a page of one.
        let is_page = (self.operation.success())
            .is_some_and(|one| !matches!(self.api.schema(one).shape, Shape::Array(_)));
        let element = Object::listed(self.api, self.operation).filter(|_| is_page);
        is_documented
            && element.is_none_or(|one| one.own.key("id", &self.noun).is_none())
            && returned_fields.key("id", &self.noun).is_some()
            && !self.taken.is_empty()
            && !self.taken.iter().any(is_label)
            && self.updates().any(|update| update == self.taken)
    }

    /// The last parameter of the path of one object.
    fn parameter(&self) -> Option<String> {
        let mut others = self.others.iter();
        let item = others.find(|one| Route::of(one.method, &one.path).has_item())?;
        infer::parameters(&item.path).pop()
    }

    /// Whether the request identifies a single new object. An id in an update refers to an existing one.
    fn names_object(&self, inputs: &[Input], updates: bool) -> bool {
        let all = fields::in_query(self.operation);
        let all = Names::from_iter(self.taken.iter().chain(all.iter()));
        let key = match self.parameter() {
            Some(parameter) => fields::key_for(&all, &parameter, &self.noun),
            None => all.iter().find(|name| own_key(name, &self.noun).is_some()),
        };
        match key {
            Some(key) => !updates || own_key(key, &self.noun) != Some("id"),
            None => {
                let is_post = self.operation.method == Method::Post;
                !updates
                    && (is_post || !inputs.iter().any(|one| self.may_select(one)))
                    && inputs
                        .iter()
                        .any(|one| one.is_required && is_label(&one.name))
            }
        }
    }

    /// Whether the response has the id of one object, and not only that of something which it refers to.
    fn yields_id(&self) -> bool {
        let (api, parameter) = (self.api, self.parameter());
        let mut headers = self.operation.responses.iter().flat_map(|one| &one.headers);
        let has_id = |names: &Names| {
            names.iter().any(|name| {
                own_key(name, &self.noun).is_some_and(|kind| id::OPAQUE.contains(&kind))
                    || parameter.as_deref().map(naming::fold) == Some(naming::fold(name))
            })
        };
        let in_body = |response: &Position| {
            let schema = infer::flat(api, response);
            let mut inner = schema.properties().iter();
            let is_object = |names: Names| has_id(&names) && names.shared(&self.taken) > 0;
            // Except after a POST, an integer may be the count of changed objects.
            schema.shape == Shape::String
                || schema.shape == Shape::Integer && self.operation.method == Method::Post
                || has_id(&Object::returned(api, self.operation, &self.noun).own)
                || inner.any(|one| is_object(Names::of(api, &one.schema)))
        };
        headers.any(|name| name.eq_ignore_ascii_case("location"))
            || self.operation.success().is_some_and(in_body)
    }
}

/// Whether a property of this name differs between objects, so that nobody sets it for many at once.
fn is_label(property: &str) -> bool {
    let name = naming::attribute(property).unwrap_or_default();
    let last = name.rsplit('_').next().unwrap_or_default();
    id::UNIQUE.contains(&last) || id::marked().any(|one| one == last)
}
