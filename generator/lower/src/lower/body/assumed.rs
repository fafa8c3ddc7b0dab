//! Assumes a schema for responses that the mapping reads but the document does not describe: they are taken to return
//! the properties that the create request sends.

use super::{envelope, list_response, template};
use crate::infer::{self, Proposal, json_pointer, responses};
use crate::lower::attribute::relocated::is_called;
use crate::lower::field::per_body::Shapes;
use crate::lower::field::secrets;
use crate::lower::reference::response_property::{self, Found};
use crate::lower::reference::{lookup, stated_path};
use crate::mapping::version::Rule;
use crate::mapping::{Mapping, OperationMapping, ResourceMapping};
use crate::naming;
use crate::openapi::{Api, Operation, Property, Schema, Shape};
use crate::source::Position;
use std::cell::LazyCell;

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
    pub fn of(api: &Api, proposal: &Proposal, own: &ResourceMapping) -> Self {
        let mut sent = Vec::new();
        if own.envelope.is_none() && own.calls().next().is_none() {
            return Self { sent };
        }
        let inside = infer::inside(api, proposal);
        if let Some(operation) = proposal.create.map(|index| &api.operations[index]) {
            let object = envelope::request(api, operation, &inside, own.create.as_ref()).1;
            let object = object.map(|schema| infer::flat(api, &schema));
            let stated = own.create.as_ref().and_then(|own| {
                template::Request {
                    api,
                    operation,
                    own,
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

    /// The elements of what the mapping calls a list. `None` if the document agrees, or describes something else.
    fn list_elements(&self, api: &Api, list: &Operation, own: &OperationMapping) -> Option<Listed> {
        let Some(response) = list.success() else {
            return Some(Listed::Undescribed);
        };
        let pointer = json_pointer::normalize(own.unwrap.as_deref().unwrap_or_default());
        let place = match response_property::find(api, response, &pointer) {
            Found::At(place) => Some(place),
            Found::Missing if own.undocumented || self.is(api, response) => Some(response.clone()),
            Found::Missing => return None,
            Found::Open => None,
        };
        let element = place.clone().filter(|place| self.is(api, place));
        // A list inside the object is one of its properties.
        if let Some((_, found)) = list_response::elements(api, list, Some(own)) {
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
                || !schema.properties().is_empty() && !own.undocumented && beside().is_some()
        });
        // Without either key, the entry may be that of a list of names.
        let is_stated = own.list.is_some() || own.unwrap.is_some();
        match element {
            Some(element) => {
                (is_stated || own.call.is_some()).then_some(Listed::Documented(element))
            }
            None => (is_stated && !is_other_object).then_some(Listed::Undescribed),
        }
    }

    /// Derives the assumed schema: the sent properties except secrets, and each key that is not among them.
    fn schema(&self, api: &Api, proposal: &Proposal, own: &ResourceMapping) -> Position {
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
        for key in keys(api, own) {
            let mut known = properties.iter().map(|one| &one.name).chain(&parents);
            let is_declared = own
                .attributes
                .iter()
                .any(|(name, one)| one.rename.as_ref() == Some(&key) || *name == key && one.extra);
            if !known.any(|one| is_called(one, &key)) && !is_declared && !key.contains('.') {
                let schema = api.derive(
                    &own.position,
                    &key,
                    Schema {
                        shape: key_shape(api, own, &key),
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
        let position = own.position.child("assumed");
        api.derive(
            &position,
            "object",
            Schema::of_properties(properties, &position),
        )
    }
}

/// The attributes by which the mapping addresses the object.
fn keys(api: &Api, own: &ResourceMapping) -> Vec<String> {
    let mut keys = Vec::new();
    for call in [&own.read, &own.delete].into_iter().flatten() {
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

/// The type that a request body gives the key, since it is sent back there.
fn key_shape(api: &Api, own: &ResourceMapping, key: &str) -> Shape {
    let of_call = |own: &OperationMapping| {
        let operation = &api.operations[lookup::index(api, own.named()?)?];
        let request = template::Request {
            api,
            operation,
            own,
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
    [&own.read, &own.delete, &own.update]
        .into_iter()
        .flatten()
        .find_map(of_call)
        .unwrap_or(Shape::String)
}

/// Marks each `unwrap` that the document lacks as undocumented, and gives undescribed reads and lists a schema.
pub fn complete(
    api: &Api,
    mapping: &Mapping,
    (proposal, object): (&Proposal, &Object),
    own: &mut ResourceMapping,
) {
    let at = |index: Option<usize>| index.map(|index| &api.operations[index]);
    for (call, index) in [
        (&mut own.create, proposal.create),
        (&mut own.read, proposal.read),
        (&mut own.update, proposal.update),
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
    let schema = LazyCell::new(|| object.schema(api, proposal, own));
    let mut assumed = Vec::new();
    if let Some((call, read)) = own.read.as_ref().zip(at(proposal.read)) {
        // Earlier versions take the create's bodies for a response without a schema, and keep their models.
        let is_released = !mapping.follows(Rule::StatedPlaces)
            && call.placeholders().next().is_none()
            && responses::assumed(api, create, read).is_some();
        let is_undescribed = |response: &Position| {
            let found = infer::flat(
                api,
                &envelope::response(api, response, &infer::inside(api, proposal), Some(call)).1,
            );
            let is_open = api.takes_any_object(&found)
                && (call.undocumented || call.placeholders().next().is_some())
                && mapping.follows(Rule::StatedPlaces);
            is_open || matches!(found.shape, Shape::Any | Shape::Union(_))
        };
        let is_json = read.whole_answer().is_none() && read.unsupported().is_none();
        if read
            .success()
            .map_or(is_json && !is_released, is_undescribed)
        {
            assumed.push((call.position.clone(), Position::clone(&schema)));
        }
    }
    for call in [&own.read, &own.list, &own.identity.find]
        .into_iter()
        .flatten()
    {
        let is_list = call.list.is_some()
            || own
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
    for (entry, returned) in assumed {
        api.assume(&entry, Some(returned));
    }
}

/// The envelope pointer and the assumed schema of the operation's response, if it has one.
pub fn response(api: &Api, own: Option<&OperationMapping>) -> Option<(String, Position)> {
    let own = own?;
    let returned = api.assumed(&own.position)?;
    Some((
        json_pointer::normalize(own.unwrap.as_deref().unwrap_or_default()),
        returned,
    ))
}

/// Sets `undocumented`. A plain name in `wrap` becomes a pointer, so that it still matches the documented property.
pub fn mark_undocumented(own: &mut OperationMapping) {
    let name = own
        .wrap
        .as_mut()
        .filter(|wrap| !own.undocumented && !wrap.is_empty() && !wrap.starts_with('/'));
    if let Some(name) = name {
        *name = json_pointer::of(&[&name]);
    }
    own.undocumented = true;
}
