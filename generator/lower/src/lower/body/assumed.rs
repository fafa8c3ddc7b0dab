//! Assumes a schema for responses that the mapping reads but the document does not describe: they are taken to return
//! the properties that the create request sends.

use super::{envelope, list_response, template};
use crate::infer::{self, Proposal, json_pointer, responses};
use crate::lower::attribute::relocated::is_called;
use crate::lower::field::per_body::Shapes;
use crate::lower::field::secrets;
use crate::lower::reference::response_property::{self, Found};
use crate::lower::reference::{lookup, stated_path};
use crate::mapping::{OperationMapping, ResourceMapping};
use crate::naming;
use crate::openapi::{Api, Operation, Property, Schema, Shape};
use crate::source::Position;
use std::cell::LazyCell;
use tfsdk_conventions::PropertyPath;

/// A resource's object, as far as the create request shows it.
pub struct Object {
    sent: Vec<Property>,
}

/// The elements of a response that the mapping calls a list, but the document does not.
enum Listed {
    /// The document describes one element in place of the list.
    Documented(Position),
    Undescribed,
}

impl Object {
    pub fn of(api: &Api, proposal: &Proposal, entry: &ResourceMapping) -> Self {
        let mut sent = Vec::new();
        if entry.envelope.is_none() && entry.calls().next().is_none() {
            return Self { sent };
        }
        let inside = infer::inside(api, proposal);
        if let Some(operation) = proposal.create.map(|index| &api.operations[index]) {
            let object = envelope::request(api, operation, &inside, entry.create.as_ref()).1;
            let object = object.map(|schema| infer::flat(api, &schema));
            let stated = entry.create.as_ref().and_then(|entry| {
                template::Request {
                    api,
                    operation,
                    entry,
                    known: &Shapes::default(),
                    echoes: false,
                }
                .schema(object.as_ref())
            });
            sent.extend(
                stated
                    .or(object)
                    .iter()
                    .flat_map(|one| one.properties())
                    .cloned(),
            );
        }
        Self { sent }
    }

    /// Whether `schema` has most of the sent properties, so that it is the object and not an envelope.
    pub fn is(&self, api: &Api, schema: &Position) -> bool {
        let schema = infer::flat(api, schema);
        let names = Vec::from_iter(
            schema
                .properties()
                .iter()
                .map(|one| naming::fold(&one.name)),
        );
        let shared = self
            .sent
            .iter()
            .filter(|one| names.contains(&naming::fold(&one.name)));
        // An envelope has no `id` beside a sent property, even if the other properties are nested.
        2 * shared.count() > self.sent.len()
            || self
                .sent
                .iter()
                .any(|one| schema.property(&one.name).is_some())
                && schema.property("id").is_some()
    }

    /// Whether the response may have the object at `unwrap`, although the document has nothing there.
    pub fn may_be_wrapped(&self, api: &Api, operation: &Operation, unwrap: &str) -> bool {
        operation.success().is_none_or(|schema| {
            match response_property::find(api, schema, &json_pointer::normalize(unwrap)) {
                Found::At(_) => false,
                Found::Open => true,
                Found::Missing => self.is(api, schema),
            }
        })
    }

    /// The elements of a response that the mapping treats as a list. `None` if the document already describes that
    /// list, or describes something else.
    fn list_elements(
        &self,
        api: &Api,
        list: &Operation,
        entry: &OperationMapping,
    ) -> Option<Listed> {
        let Some(response) = list.success() else {
            return Some(Listed::Undescribed);
        };
        let pointer = json_pointer::normalize(entry.unwrap.as_deref().unwrap_or_default());
        let place = match response_property::find(api, response, &pointer) {
            Found::At(place) => Some(place),
            Found::Missing if entry.undocumented || self.is(api, response) => {
                Some(response.clone())
            }
            Found::Missing => return None,
            Found::Open => None,
        };
        let element = place.clone().filter(|place| self.is(api, place));
        // A list inside the object is one of its properties.
        if let Some((_, found)) = list_response::elements(api, list, Some(entry)) {
            return element
                .filter(|_| !self.is(api, &found))
                .map(Listed::Documented);
        }
        if response_property::find(api, response, &format!("{pointer}/0")) == Found::Open {
            return Some(Listed::Undescribed);
        }
        let has_objects = |one: &Property| match &api.schema(&one.schema).shape {
            Shape::Array(Some(element)) => !infer::flat(api, element).properties().is_empty(),
            _ => false,
        };
        // The document describes the place, and has a list of objects inside or beside it.
        let is_other_object = place.is_some_and(|place| {
            let schema = infer::flat(api, &place);
            let beside = || infer::elements(api, response).filter(|(_, one)| self.is(api, one));
            schema.properties().iter().any(has_objects)
                || !schema.properties().is_empty() && !entry.undocumented && beside().is_some()
        });
        // Without `list` or `unwrap`, the response may be a list of names instead of objects.
        let names_list = entry.list.is_some() || entry.unwrap.is_some();
        match element {
            Some(element) => {
                (names_list || entry.call.is_some()).then_some(Listed::Documented(element))
            }
            None => (names_list && !is_other_object).then_some(Listed::Undescribed),
        }
    }

    /// Derives the assumed schema: the sent properties except secrets, and each key that is not among them.
    fn schema(&self, api: &Api, proposal: &Proposal, entry: &ResourceMapping) -> Position {
        let is_public = |one: &&Property| {
            !secrets::is_secret_key(&one.name) && !api.schema(&one.schema).write_only
        };
        let mut properties = Vec::from_iter(
            self.sent
                .iter()
                .filter(is_public)
                .map(|one| super::untyped::as_returned(api, one)),
        );
        let parents = proposal
            .create
            .map(|index| infer::parameters(&api.operations[index].path))
            .unwrap_or_default();
        for key in keys(api, entry) {
            let mut known = properties.iter().map(|one| &one.name).chain(&parents);
            let is_declared = entry
                .attributes
                .iter()
                .any(|(name, one)| one.rename.as_ref() == Some(&key) || *name == key && one.extra);
            if !known.any(|one| is_called(one, &key)) && !is_declared && !key.contains('.') {
                let schema = api.derive(
                    &entry.position,
                    &key,
                    Schema {
                        shape: key_shape(api, entry, &key),
                        ..Schema::default()
                    },
                );
                properties.push(Property {
                    name: key,
                    required: true,
                    schema,
                });
            }
        }
        let position = entry.position.child("assumed");
        api.derive(
            &position,
            "object",
            Schema::of_properties(properties, &position),
        )
    }
}

/// The attributes by which the mapping addresses the object.
fn keys(api: &Api, entry: &ResourceMapping) -> Vec<String> {
    let mut keys = Vec::new();
    for call in [&entry.read, &entry.delete].into_iter().flatten() {
        keys.extend(
            call.placeholders()
                .map(str::to_owned)
                .chain(call.same.values().cloned()),
        );
        let operation = call.named().and_then(|name| lookup::index(api, name));
        keys.extend(operation.into_iter().flat_map(|index| {
            stated_path::bound(Some(call), &api.operations[index]).into_values()
        }));
    }
    keys
}

/// The type that a body template of the read, delete or update gives the key; a string by default.
fn key_shape(api: &Api, entry: &ResourceMapping, key: &str) -> Shape {
    let of_call = |entry: &OperationMapping| {
        let operation = &api.operations[lookup::index(api, entry.named()?)?];
        let request = template::Request {
            api,
            operation,
            entry,
            known: &Shapes::default(),
            echoes: false,
        };
        let schema = request.schema(None)?;
        let property = schema
            .properties()
            .iter()
            .find(|one| is_called(&one.name, key))?;
        Some(api.schema(&property.schema).shape.clone()).filter(infer::is_single)
    };
    [&entry.read, &entry.delete, &entry.update]
        .into_iter()
        .flatten()
        .find_map(of_call)
        .unwrap_or(Shape::String)
}

/// Marks each `unwrap` of the entry that the document lacks as undocumented. Registers an assumed response schema in
/// `api` for each undescribed read and list, which [`response`] then returns.
pub fn complete(api: &Api, (proposal, object): (&Proposal, &Object), entry: &mut ResourceMapping) {
    let at = |index: Option<usize>| index.map(|index| &api.operations[index]);
    for (call, index) in [
        (&mut entry.create, proposal.create),
        (&mut entry.read, proposal.read),
        (&mut entry.update, proposal.update),
    ] {
        if let Some((call, operation)) = call.as_mut().zip(at(index)) {
            let unwrap = call.unwrap.as_ref().filter(|unwrap| !unwrap.is_empty());
            if unwrap.is_some_and(|unwrap| object.may_be_wrapped(api, operation, unwrap)) {
                mark_undocumented(call);
            }
        }
    }
    let Some(create) = at(proposal.create).filter(|_| !object.sent.is_empty()) else {
        return;
    };
    let schema = LazyCell::new(|| object.schema(api, proposal, entry));
    let mut assumed = Vec::new();
    if let Some((call, read)) = entry.read.as_ref().zip(at(proposal.read)) {
        // The create's response also has the computed values, which an inferred read gets too.
        let takes_create = call.placeholders().next().is_none()
            && call.unwrap.is_none()
            && responses::assumed(api, create, read)
                .is_some_and(|own| Some(own) == create.success());
        let is_undescribed = |response: &Position| {
            let found = infer::flat(
                api,
                &envelope::response(api, response, &infer::inside(api, proposal), Some(call)).1,
            );
            let is_open = api.takes_any_object(&found)
                && (call.undocumented || call.placeholders().next().is_some());
            is_open || matches!(found.shape, Shape::Any | Shape::Union(_))
        };
        let is_json = read.whole_answer().is_none() && read.unsupported().is_none();
        if read
            .success()
            .map_or(is_json && !takes_create, is_undescribed)
        {
            assumed.push((call.position.clone(), Position::clone(&schema)));
        }
    }
    for call in [&entry.read, &entry.list, &entry.identity.find]
        .into_iter()
        .flatten()
    {
        let is_list = call.list.is_some()
            || entry
                .list
                .as_ref()
                .is_some_and(|list| std::ptr::eq(list, call));
        let list = at(call
            .named()
            .and_then(|name| lookup::index(api, name))
            .or(proposal.list));
        let element = list.filter(|_| is_list).and_then(|list| {
            match object.list_elements(api, list, call)? {
                Listed::Documented(element) => Some(element),
                Listed::Undescribed => Some(Position::clone(&schema)),
            }
        });
        if let Some(element) = element {
            let array = Schema {
                shape: Shape::Array(Some(element)),
                ..Schema::default()
            };
            assumed.push((
                call.position.clone(),
                api.derive(&call.position, "list", array),
            ));
        }
    }
    for (position, returned) in assumed {
        api.assume(&position, Some(returned));
    }
}

/// The envelope pointer and the assumed schema of the operation's response, if it has one.
pub fn response(api: &Api, entry: Option<&OperationMapping>) -> Option<(String, Position)> {
    let entry = entry?;
    let returned = api.assumed(&entry.position)?;
    Some((
        json_pointer::normalize(entry.unwrap.as_deref().unwrap_or_default()),
        returned,
    ))
}

/// Sets `undocumented`. A plain name in `wrap` becomes a pointer, so that it still matches the documented property.
pub fn mark_undocumented(entry: &mut OperationMapping) {
    let name = entry
        .wrap
        .as_mut()
        .filter(|wrap| !entry.undocumented && PropertyPath::new(wrap).is_name());
    if let Some(name) = name {
        *name = json_pointer::of(&[&name]);
    }
    entry.undocumented = true;
}
