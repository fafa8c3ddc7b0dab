//! Lowers the mapping's `members`: a set attribute whose elements are added and removed by one request each, such as
//! `PUT` and `DELETE /teams/{id}/users/{user}`.
//!
//! If the elements are `objects`, their `bodies` give the members of the `list`, to which `binding` ties the requests.
//! `settle` runs after the overrides.

mod binding;
mod bodies;
mod list;
mod objects;
mod settle;

pub use settle::settle;

use super::then::{FollowUps, by_name};
use crate::diagnostic::{Code, Diagnostic, Sink};
use crate::infer::{self, json_pointer};
use crate::lexicon::envelopes;
use crate::lower::attribute::documented_names;
use crate::lower::body::list_response;
use crate::lower::operation::further_reads::{self, Part, Place, refuse};
use crate::lower::operation::request;
use crate::lower::reference::lookup::{self, unmatched};
use crate::mapping::{MembersMapping, OperationMapping};
use crate::model::{
    Argument, Attribute, AttributeMap, Body, Kind, PlanRule, Presence, Reason, Returned, Sent, Then,
};
use crate::naming;
use crate::openapi::{Api, Location, Method, Operation, Property, Shape};
use crate::source::Position;
use serde_json::{Value as Json, json};

/// Where responses list the members.
struct Listing<'a> {
    /// The property of the object that holds them.
    property: String,
    element: Position,
    /// The schema of the list, if the object has it.
    array: Option<Position>,
    /// Absent where the main read returns them.
    part: Option<Part<'a>>,
}

impl<'a> FollowUps<'a> {
    /// Adds the attribute `name`, and returns the requests that list, add and remove its elements.
    pub(super) fn members(
        &self,
        (name, entry): (&str, &'a MembersMapping),
        attributes: &mut AttributeMap,
        sink: &mut Sink,
    ) -> Option<Vec<Then>> {
        let context = self.subject.context;
        let is_collection = |one: &Attribute| matches!(one.kind, Kind::List(_) | Kind::Set(_));
        if attributes
            .get(name)
            .is_some_and(|one| one.presence != Presence::Computed && !is_collection(one))
        {
            sink.push(
                Diagnostic::error(
                    Code::NameCollision,
                    format!("`{name}` is already an argument that is not a list or set"),
                )
                .at(&entry.position, "")
                .help("choose another name for the members"),
            );
            return None;
        }
        if self.has_objects((name, entry), attributes) {
            let known = attributes.get(name).filter(|_| entry.list.is_none());
            let listing = known.and_then(|known| self.listing_at(&known.wire));
            let listing = listing.or_else(|| self.listing(name, entry, sink))?;
            let mut requests = self.objects((name, entry), &listing, attributes, sink)?;
            if let Some(part) = &listing.part {
                requests.push(self.further_read(part, vec![name.to_owned()], attributes, sink));
            }
            return Some(requests);
        }
        let listing = self.listing(name, entry, sink)?;
        let (key, kind) = key(context.api, &listing.element, entry, sink)?;
        let wire = json_pointer::of(&[&listing.property]) + "/*" + &key;
        let mut attribute = attribute(attributes.get(name), wire, kind, mapped());
        let element = context.api.schema(&listing.element);
        documented_names::record(context.api, [&element].into_iter(), name, &mut attribute);
        attributes.insert(name.to_owned(), attribute);
        let mut requests = Vec::new();
        for (edit, entry) in [("added", &entry.add), ("removed", &entry.remove)] {
            let operation = &context.api.operations[lookup::find(context.api, entry, sink)?];
            requests.push(self.edit((name, edit), (operation, entry), attributes, sink)?);
        }
        if let Some(part) = &listing.part {
            requests.push(self.further_read(part, vec![name.to_owned()], attributes, sink));
        }
        Some(requests)
    }

    /// Like [`Self::members`], for a list attribute whose add and remove operations were inferred.
    pub(super) fn inferred_members(
        &self,
        name: &str,
        [add, remove]: [&Operation; 2],
        attributes: &mut AttributeMap,
    ) -> Option<Vec<Then>> {
        let known = attributes
            .get(name)
            .filter(|one| one.returned != Returned::Never)?;
        let (Kind::List(element) | Kind::Set(element)) = &known.kind else {
            return None;
        };
        let listing = self.listing_in_object(name)?;
        let wire = json_pointer::of(&[&listing.property]) + "/*";
        let because = format!(
            "`{}` adds an element, and `{}` removes one",
            add.call(),
            remove.call()
        );
        let mut set = attribute(
            Some(known),
            wire,
            (**element).clone(),
            infer::reason("update.members", because),
        );
        let api = self.subject.context.api;
        documented_names::record(
            api,
            [&api.schema(&listing.element)].into_iter(),
            name,
            &mut set,
        );
        // If the operations need more than one element's value, the list stays as it is.
        body_for(api, add, name).filter(|_| takes_element(api, add, name))?;
        let edits = [("added", add), ("removed", remove)].map(|(edit, operation)| {
            let own = OperationMapping::at(&operation.position);
            self.edit(
                (name, edit),
                (operation, &own),
                attributes,
                &mut Sink::default(),
            )
        });
        let requests = edits.into_iter().collect::<Option<_>>()?;
        attributes.insert(name.to_owned(), set);
        Some(requests)
    }

    /// Finds the members in the response of the entry's `list`, or else in the object that the main read returns.
    fn listing(
        &self,
        name: &str,
        entry: &'a MembersMapping,
        sink: &mut Sink,
    ) -> Option<Listing<'a>> {
        let api = self.subject.context.api;
        let Some(list) = &entry.list else {
            let listing = self.listing_in_object(name);
            if listing.is_none() {
                let message = format!("`{}` returns no list `{name}`", self.read.call());
                sink.push(
                    Diagnostic::error(Code::MappingUnmatched, message)
                        .at(&entry.position, "")
                        .help("add `list` with the operation that lists the members"),
                );
            }
            return listing;
        };
        let call = further_reads::get(self.subject, list, sink)?;
        let found = list_response::elements(api, call, Some(list))
            .or_else(|| list_response::values(api, call, Some(list)));
        let Some((unwraps, element)) = found else {
            let help = "name the list in its response with `unwrap`";
            refuse(call, list, "does not return a list", help, sink);
            return None;
        };
        Some(Listing {
            property: name.to_owned(),
            element,
            array: None,
            part: Some(Part {
                call,
                entry: list,
                unwraps,
                place: Place::List(name.to_owned()),
            }),
        })
    }

    fn listing_in_object(&self, name: &str) -> Option<Listing<'a>> {
        let api = self.subject.context.api;
        let object = infer::flat(api, self.read_schema);
        let is_named = |one: &&Property| naming::fold(&one.name) == naming::fold(name);
        let property = object.properties().iter().find(is_named)?;
        match &infer::flat(api, &property.schema).shape {
            Shape::Array(Some(element)) => Some(Listing {
                property: property.name.clone(),
                element: element.clone(),
                array: Some(property.schema.clone()),
                part: None,
            }),
            _ => None,
        }
    }

    /// The list at `wire` in the object, to which further reads may add.
    fn listing_at(&self, wire: &str) -> Option<Listing<'a>> {
        let api = self.subject.context.api;
        let steps = json_pointer::steps(&json_pointer::normalize(wire));
        let array = json_pointer::property(api, self.shapes.read.as_ref()?, &steps)?.schema;
        let Shape::Array(Some(element)) = &infer::flat(api, &array).shape else {
            return None;
        };
        Some(Listing {
            property: wire.to_owned(),
            element: element.clone(),
            array: Some(array),
            part: None,
        })
    }

    /// Builds the request that adds or removes one element; `edit` is `added` or `removed`. The element goes where the
    /// mapping writes `{NAME}`, or else in the last free path parameter, the body, or the only required query
    /// parameter.
    fn edit(
        &self,
        (name, edit): (&str, &str),
        (operation, entry): (&Operation, &OperationMapping),
        attributes: &mut AttributeMap,
        sink: &mut Sink,
    ) -> Option<Then> {
        let (context, element) = (self.subject.context, format!("{name}.{edit}"));
        let api = context.api;
        if edit == "added" && operation.method == Method::Delete {
            refuse(
                operation,
                entry,
                "cannot add a member",
                "swap `add` and `remove`",
                sink,
            );
            return None;
        }
        let mut call = request::lower(
            api,
            context.servers,
            operation,
            &Default::default(),
            Some(entry),
        );
        let mut is_placed = false;
        if let Body::Fixed(text) = &mut call.body {
            let placeholder = format!("\"{{{name}}}\"");
            is_placed = text.contains(&placeholder);
            *text = text.replace(&placeholder, &format!("\"{{{element}}}\""));
        }
        let mut stated = std::mem::take(&mut call.path_parameters);
        let arguments = call.arguments_mut().filter_map(Argument::attribute_mut);
        for attribute in arguments
            .chain(stated.values_mut())
            .filter(|one| *one == name)
        {
            (*attribute, is_placed) = (element.clone(), true);
        }
        let mut bound = self.origins.keys(operation);
        bound.extend(stated);
        let mut others = infer::parameters(&operation.path);
        others.retain(|parameter| !bound.contains_key(parameter));
        // The path may need the element even if the body has it too.
        let is_elements = |last: &mut String| {
            let is_attribute = by_name(last, attributes).is_some();
            (!is_placed || !is_attribute) && may_be_element(operation, last, name, &bound)
        };
        if let Some(last) = others.pop_if(is_elements) {
            bound.insert(last, element.clone());
            is_placed = true;
        }
        bound.extend(others.into_iter().filter_map(|parameter| {
            let attribute = by_name(&parameter, attributes)?;
            Some((parameter, attribute))
        }));
        call.path_parameters = bound;
        if !is_placed && entry.body.is_none() {
            if let Some(body) = body_for(api, operation, &element) {
                (call.body, is_placed) = (Body::Fixed(body.to_string()), true);
            } else if let Some(parameter) = only_required_query(operation) {
                call.query.insert(parameter, Argument::Attribute(element));
                is_placed = true;
            }
        }
        if !is_placed {
            let help = format!("write `\"{{{name}}}\"` for it in `body` or `query`");
            refuse(
                operation,
                entry,
                "has no obvious place for the member",
                &help,
                sink,
            );
            return None;
        }
        if call.body == Body::ByMethod {
            call.body = Body::None;
        }
        self.parameters
            .bind(operation, &mut call, attributes, self.names);
        Some(Then::member(call))
    }
}

/// Whether the path `parameter` may take an element of `list`, given the `keys` in the path. In
/// `POST /makers/{makerId}/tags`, nothing shows that it is a tag.
fn may_be_element(
    operation: &Operation,
    parameter: &str,
    list: &str,
    keys: &std::collections::BTreeMap<String, String>,
) -> bool {
    let slots = crate::model::Slot::all(&operation.path);
    let Some(slot) = slots.iter().find(|slot| slot.name == parameter) else {
        return false;
    };
    let precedes_list = infer::fixed_segments(&operation.path).last() == Some(&list)
        && !infer::key(&operation.path).ends_with("{}");
    let is_named = slot.is_about(list) || slot.mentions(&crate::naming::singular(list));
    is_named || !precedes_list && (!keys.is_empty() || infer::key(&operation.path).ends_with("{}"))
}

/// JSON Pointer to the value that identifies an element, and its type.
fn key(
    api: &Api,
    element: &Position,
    entry: &MembersMapping,
    sink: &mut Sink,
) -> Option<(String, Kind)> {
    let schema = infer::flat(api, element);
    let pointer = match &entry.key {
        Some(key) => json_pointer::of(&json_pointer::steps(&key.value)),
        None => String::new(),
    };
    let found = json_pointer::schema_at(api, element, &pointer);
    if let Some(kind) = found.and_then(|found| scalar_kind(&infer::flat(api, &found).shape)) {
        return Some((pointer, kind));
    }
    let known = schema.properties().iter().map(|one| one.name.clone());
    match &entry.key {
        Some(key) => {
            let message = format!("the members have no string or number `{}`", key.value);
            unmatched(sink, &key.position, message, &key.value, known.collect());
        }
        None => sink.push(
            Diagnostic::error(Code::MappingValue, "the members are not strings or numbers")
                .at(&entry.position, "")
                .help("add `key` with the property whose value `add` and `remove` take"),
        ),
    }
    None
}

/// The type of a value that can identify an element.
fn scalar_kind(shape: &Shape) -> Option<Kind> {
    match shape {
        Shape::String | Shape::Scalar(_) => Some(Kind::String),
        Shape::Integer => Some(Kind::Integer),
        Shape::Number => Some(Kind::Number),
        _ => None,
    }
}

fn mapped() -> Reason {
    let because = "the mapping names the requests that add and remove an element";
    infer::reason("mapping.members", because)
}

/// The set attribute. If it is not configured, Terraform does not manage its elements.
fn attribute(known: Option<&Attribute>, wire: String, element: Kind, reason: Reason) -> Attribute {
    let is_created = |one: &&Attribute| {
        one.presence != Presence::Computed
            && matches!(one.sent, Sent::Always | Sent::OnCreate)
            && matches!(&one.kind, Kind::List(own) | Kind::Set(own) if **own == element)
    };
    let created = known.filter(is_created);
    let (presence, plan) = match created.map(|one| one.presence) {
        Some(Presence::Required) => (Presence::Required, PlanRule::AsConfigured),
        _ => (Presence::OptionalComputed, PlanRule::KeepsPriorValue),
    };
    let sent_at = |one: &Attribute| match one.sent_at.as_str() {
        "" => json_pointer::normalize(&one.wire),
        other => other.to_owned(),
    };
    Attribute {
        wire,
        sent_at: created.map(sent_at).unwrap_or_default(),
        sent: created.map_or(Sent::Never, |_| Sent::OnCreate),
        kind: Kind::Set(Box::new(element)),
        presence,
        plan,
        returned: Returned::Always,
        description: known.map(|one| one.description.clone()).unwrap_or_default(),
        reasons: vec![reason].into(),
        ..Attribute::default()
    }
}

/// A body that takes nothing but the element: a list, or an object with one property or one required one.
fn body_for(api: &Api, operation: &Operation, element: &str) -> Option<Json> {
    let value = |schema: &Position| match &infer::flat(api, schema).shape {
        Shape::Array(Some(inner)) if infer::is_single(&infer::flat(api, inner).shape) => {
            Some(json!([format!("{{{element}}}")]))
        }
        shape => infer::is_single(shape).then(|| json!(format!("{{{element}}}"))),
    };
    let body = operation.body()?.schema.as_ref()?;
    let schema = infer::flat(api, body);
    let mut properties: Vec<_> = schema.properties().iter().collect();
    if properties.len() > 1 {
        properties.retain(|one| one.required);
    }
    match properties[..] {
        [only] => Some(json!({&only.name: value(&only.schema)?})),
        _ => value(body),
    }
}

/// Whether the body's property is called like the list or its element. `user_id` may not be what `users` lists.
fn takes_element(api: &Api, operation: &Operation, list: &str) -> bool {
    let Some(Json::Object(body)) = body_for(api, operation, list) else {
        return true;
    };
    let noun = |name: &str| naming::singular(&naming::attribute(name).unwrap_or_default());
    let (list, mut names) = (noun(list), body.keys().map(|name| noun(name)));
    names.all(|name| {
        list.ends_with(&name)
            || envelopes::ELEMENT_NAMES.contains(&name.as_str()) && !list.ends_with("id")
    })
}

fn only_required_query(operation: &Operation) -> Option<String> {
    let all = operation.parameters.iter();
    let mut required = all.filter(|one| one.required && one.location == Location::Query);
    let only = required.next().filter(|_| required.next().is_none())?;
    Some(only.name.clone())
}
