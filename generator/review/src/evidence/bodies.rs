//! The schemas of a resource's requests and responses, and the place of an attribute in each.

use super::Document;
use crate::decisions::Managed;
use crate::fit::body::Body;
use crate::prose;
use crate::row::{Label, Row};
use crate::spelling::first_words;
use gen_input::openapi::{Api, Schema, Shape};
use gen_model::model::{self, Attribute, AttributeMap};
use gen_model::source::Pointer;
use serde_json::Value as Json;
use std::collections::BTreeSet;
use tfsdk_conventions::PropertyPath;
use tfsdk_conventions::placeholder::ElementEdit;
use tfsdk_conventions::{is_listed, status};

/// The record stores these names.
#[derive(Clone, Copy, Debug, PartialEq, Eq, serde::Serialize)]
#[serde(rename_all = "snake_case")]
pub enum Role {
    Create,
    Update,
    Then,
    Read,
    FurtherRead,
    Created,
}

impl Role {
    pub fn is_request(self) -> bool {
        matches!(self, Self::Create | Self::Update | Self::Then)
    }

    pub fn as_str(self) -> &'static str {
        match self {
            Self::Create => "create",
            Self::Update => "update",
            Self::Then => "then",
            Self::Read | Self::FurtherRead => "read",
            Self::Created => "create's response",
        }
    }
}

/// One request or response.
pub struct Message<'a> {
    pub role: Role,
    pub call: &'a model::Operation,
    /// The attributes that a further read returns.
    supplied: &'a [String],
    /// The schemas of the object that has the attributes; none if a template names each of them.
    pub object: Body,
    /// For a template, the schemas of the whole body, and its placeholders with their JSON pointers.
    template: Option<(Body, Vec<(String, String)>)>,
    /// The list whose objects have requests of their own, and the schemas of the one object or of each that it has.
    element: Option<(&'a str, Body)>,
}

pub struct Bodies<'a> {
    pub messages: Vec<Message<'a>>,
}

impl<'a> Bodies<'a> {
    pub fn of(document: &Document<'_>, managed: Managed<'a>) -> Self {
        let operations = &managed.resource.operations;
        let mut calls = vec![(Role::Create, &operations.create)];
        calls.extend(operations.update.iter().map(|call| (Role::Update, call)));
        let (writes, reads): (Vec<_>, Vec<_>) =
            operations.then.iter().partition(|then| !then.is_read());
        calls.extend(writes.into_iter().map(|then| (Role::Then, &then.call)));
        calls.extend(operations.read.iter().map(|call| (Role::Read, call)));
        calls.extend(
            reads
                .into_iter()
                .map(|then| (Role::FurtherRead, &then.call)),
        );
        if managed.resource.element.is_none() {
            calls.push((Role::Created, &operations.create));
        }
        let messages = calls
            .into_iter()
            .map(|(role, call)| Message::new(document, managed, role, call));
        Self {
            messages: messages.collect(),
        }
    }

    pub fn request_of(&self, call: &model::Operation) -> Option<&Message<'a>> {
        let mut requests = self
            .messages
            .iter()
            .filter(|message| message.role.is_request());
        requests.find(|message| std::ptr::eq(message.call, call))
    }

    pub fn read(&self) -> Option<&Body> {
        let read = self
            .messages
            .iter()
            .find(|message| message.role == Role::Read);
        read.map(|read| &read.object)
    }

    pub fn object_descriptions(&self) -> impl Iterator<Item = String> {
        let schemas = self
            .messages
            .iter()
            .flat_map(|message| &message.object.schemas);
        schemas.map(|schema| schema.description.clone())
    }

    /// The properties of the read that could show that the object is not ready, or gone.
    pub fn states(&self, api: &Api) -> Option<Row> {
        const MOST_VALUES: usize = 16;
        let read = self.read()?;
        let mut states = Vec::new();
        let mut add = |name: String, body: &Body| {
            let values = values(body);
            states.push(match values.is_empty() {
                true => crate::spelling::word(&name),
                false => format!(
                    "{} ({})",
                    crate::spelling::word(&name),
                    first_words(values, MOST_VALUES)
                ),
            });
        };
        for name in read
            .names(api)
            .into_iter()
            .filter(|name| may_be_state(name))
        {
            let body = read.at(api, &pointer(&name));
            let members = body
                .names(api)
                .into_iter()
                .filter(|member| may_be_state(member));
            let members = Vec::from_iter(members);
            for member in &members {
                add(format!("{name}.{member}"), &body.at(api, &pointer(member)));
            }
            if members.is_empty() {
                add(name, &body);
            }
        }
        let text = format!(
            "the API returns {}, which may show that the object is not ready or deleted",
            states.join(", ")
        );
        (!states.is_empty()).then(|| Row::new(Label::States, "", &text))
    }
}

/// `disabled` is about the object, and `backups_disabled` about a feature.
pub fn may_be_state(name: &str) -> bool {
    const FLAGS: &str =
        "active archived canceled cancelled closed deactivated disabled enabled ready revoked";
    let mut words = prose::words(name);
    words.retain(|word| !is_listed(word, "at date is on time"));
    match &words[..] {
        [word] if is_listed(word, FLAGS) => true,
        [.., last] if is_listed(last, "lifecycle phase state status") => true,
        words => words.iter().any(|word| status::marks_deletion(word)),
    }
}

impl<'a> Message<'a> {
    fn new(
        document: &Document<'_>,
        managed: Managed<'a>,
        role: Role,
        call: &'a model::Operation,
    ) -> Self {
        let (api, operation) = (document.api, document.operation(call));
        let mut further = managed.resource.operations.then.iter();
        let own = further.find(|then| std::ptr::eq(&then.call, call));
        let mut message = Self {
            role,
            call,
            supplied: own.map_or(&[][..], model::Then::supplied),
            object: Body::default(),
            template: None,
            element: None,
        };
        if !role.is_request() {
            message.object = Body::response(api, operation, &call.unwraps);
            let is_list = |name: &&String| {
                let mut edits = managed.resource.operations.then.iter();
                edits.any(|then| then.edited_object().is_some_and(|(list, _)| list == *name))
            };
            let list = message
                .supplied
                .first()
                .filter(|_| call.wraps.ends_with("/*"));
            message.element =
                (list.filter(is_list)).map(|list| (list.as_str(), message.object.elements(api)));
            return message;
        }
        // A template is the whole body, with its envelope.
        let wraps = if call.template().is_some() {
            ""
        } else {
            &call.wraps
        };
        let whole = Body::request(api, operation, wraps);
        if let Some(element) = &managed.resource.element {
            message.object = whole.at(api, &element.at).elements(api);
        } else if let Some(text) = call.template() {
            let mut places = Vec::new();
            add_placeholders(
                &serde_json::from_str(text).unwrap_or_default(),
                &Pointer::root(),
                &mut places,
            );
            if let Some((_, place)) = places.iter().find(|(name, _)| name == "*") {
                message.object = whole.at(api, place);
            }
            if let Some((list, edit, _)) = call.inputs().find_map(ElementEdit::parse) {
                let own = places
                    .iter()
                    .find(|(name, _)| *name == edit.address(list, ""));
                message.element = own.map(|(_, place)| (list, whole.at(api, place)));
            }
            message.template = Some((whole, places));
        } else if call.body != model::Body::JsonPatch {
            message.object = whole;
        }
        message
    }

    /// The schemas of the attribute that ends `chain`, whose address is `address`.
    pub fn locate(&self, api: &Api, address: &str, chain: &[&Attribute]) -> Body {
        let name = address.split('.').next().unwrap_or(address);
        let placeholder = self.template.as_ref().and_then(|(whole, places)| {
            let (_, place) = places.iter().find(|(own, _)| own == name)?;
            Some(whole.at(api, place))
        });
        let is_carried = match (self.role, &self.call.body) {
            (Role::Then, model::Body::Only(names)) => {
                names.iter().any(|own| own.split('.').next() == Some(name))
            }
            (Role::FurtherRead, _) => self.supplied.iter().any(|own| own == name),
            _ => true,
        };
        let Some((first, members)) = chain.split_first().filter(|_| is_carried) else {
            return Body::default();
        };
        let (mut body, known) = match (&self.element, members.first()) {
            (Some((list, element)), Some(member)) if *list == name => {
                (self.step(api, element, member), 1)
            }
            (Some((list, _)), None) if *list == name => (self.object.clone(), 0),
            _ => (
                placeholder.unwrap_or_else(|| self.step(api, &self.object, first)),
                0,
            ),
        };
        for (outer, member) in chain.iter().zip(members).skip(known) {
            body = self.step(api, &body.inside(api, &outer.kind), member);
        }
        body
    }

    fn step(&self, api: &Api, object: &Body, attribute: &Attribute) -> Body {
        match attribute.kind.object() {
            _ if attribute.whole => object.clone(),
            Some(members) if attribute.inline => {
                object.variant(api, members, self.role.is_request(), false)
            }
            _ if attribute.wire.is_empty() => Body::default(),
            _ if self.role.is_request() => object.at(api, sent_place(attribute)),
            _ => object.at(api, &attribute.wire),
        }
    }

    /// The schemas of the body's top level, and the names there that are accounted for.
    pub fn top_level(&self, attributes: &AttributeMap) -> (&Body, BTreeSet<String>) {
        let template: Json =
            serde_json::from_str(self.call.template().unwrap_or_default()).unwrap_or_default();
        let mut names = BTreeSet::from_iter(
            template
                .as_object()
                .into_iter()
                .flat_map(|members| members.keys().cloned()),
        );
        if let Some(((list, element), (_, places))) =
            self.element.as_ref().zip(self.template.as_ref())
        {
            let members = attributes.get(*list).and_then(|list| list.kind.object());
            names.extend(
                members
                    .into_iter()
                    .flat_map(|all| first_steps(all, |one| Some(sent_place(one)))),
            );
            names.extend(places.iter().map(|(_, place)| Pointer::parse(place).last()));
            return (element, names);
        }
        if let Some((whole, _)) = &self.template
            && !self.object.exists()
        {
            return (whole, names);
        }
        // The row of an attribute says if a request has it and does not send it.
        names.extend(first_steps(attributes, |attribute| {
            Some(sent_place(attribute))
        }));
        (&self.object, names)
    }
}

pub fn sent_place(attribute: &Attribute) -> &str {
    match attribute.sent_at.as_str() {
        "" => &attribute.wire,
        place => place,
    }
}

/// A property's name may begin with a slash.
pub fn pointer(name: &str) -> String {
    Pointer::root().child(name).to_string()
}

/// The properties of one object that its attributes take, those of its variants included.
pub fn first_steps<'a>(
    attributes: &'a AttributeMap,
    place: impl Fn(&'a Attribute) -> Option<&'a str> + Copy,
) -> BTreeSet<String> {
    let mut names = BTreeSet::new();
    for attribute in attributes.values() {
        match (attribute.kind.object(), place(attribute)) {
            (Some(members), _) if attribute.inline => names.extend(first_steps(members, place)),
            (_, Some(place)) if PropertyPath::new(place).is_pointer() => {
                names.extend(Pointer::parse(place).segments().next())
            }
            (_, place) => names.extend(place.map(str::to_owned)),
        }
    }
    names
}

fn add_placeholders(template: &Json, place: &Pointer, found: &mut Vec<(String, String)>) {
    match template {
        Json::String(text) => {
            let name = text
                .strip_prefix('{')
                .and_then(|rest| rest.strip_suffix('}'));
            found.extend(name.map(|name| (name.to_owned(), place.to_string())));
        }
        Json::Array(elements) => {
            for element in elements {
                add_placeholders(element, &place.child("0"), found);
            }
        }
        Json::Object(members) => {
            for (key, member) in members {
                let place = if key == "..." {
                    place.clone()
                } else {
                    place.child(key)
                };
                add_placeholders(member, &place, found);
            }
        }
        _ => {}
    }
}

/// The allowed values of all schemas, sorted.
pub fn values(body: &Body) -> BTreeSet<String> {
    let extensible = |schema: &Schema| {
        let listed = schema.extensions.get("x-extensible-enum");
        listed
            .map(|listed| listed.elements().to_vec())
            .unwrap_or_default()
    };
    let all = body
        .schemas
        .iter()
        .flat_map(|schema| [schema.values.clone(), extensible(schema)].concat());
    all.filter_map(|value| value.scalar_text()).collect()
}

/// `array of string`
pub fn type_name(api: &Api, schema: &Schema) -> String {
    match &schema.shape {
        Shape::Array(Some(element)) => {
            format!("array of {}", shape_name(&api.schema(element).shape))
        }
        shape => shape_name(shape).to_owned(),
    }
}

fn shape_name(shape: &Shape) -> &'static str {
    match shape {
        Shape::Any => "any",
        Shape::Boolean => "boolean",
        Shape::Integer => "integer",
        Shape::Number => "number",
        Shape::String => "string",
        Shape::Scalar(_) => "scalar",
        Shape::Array(_) => "array",
        Shape::Object(_) => "object",
        Shape::Union(_) => "union",
    }
}
