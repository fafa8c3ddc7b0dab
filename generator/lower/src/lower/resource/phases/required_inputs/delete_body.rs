//! Builds the required body of a delete from the object's attributes and the document's constants. A required scalar
//! that neither supplies becomes an argument.

use crate::infer;
use crate::infer::evidence::fields::{self, is_same_key};
use crate::lower::context::Subject;
use crate::lower::decided::{self, OperationKey};
use crate::lower::operation::crud::Crud;
use crate::lower::operation::{keys, parameter};
use crate::model::{Attribute, Body, Fact, Presence, Resource};
use crate::naming::{self, fold};
use crate::openapi::{Location, Parameter, Property, Schema, Shape, Written};
use serde_json::{Map, Value};
use std::rc::Rc;
use tfsdk_conventions::PropertyPath;
use tfsdk_conventions::envelope::is_generic;

/// Enough for `{"data": {"attributes": {…}}}`.
const MAX_DEPTH: usize = 3;

/// The schema of the delete's body, unless the mapping says what is sent.
fn schema(subject: Subject<'_>, crud: &Crud<'_>) -> Option<Rc<Schema>> {
    let entry = subject.step(|entry| &entry.delete);
    if decided::in_operation(entry, &[OperationKey::Body, OperationKey::Wrap]) {
        return None;
    }
    Some(subject.context.api.schema(fields::request(crud.delete?)?))
}

fn is_required(crud: &Crud<'_>) -> bool {
    let request = crud.delete.and_then(|delete| delete.request.as_ref());
    request.is_some_and(|request| request.required)
}

pub fn add_arguments(subject: Subject<'_>, crud: &Crud<'_>, resource: &mut Resource) {
    let api = subject.context.api;
    let Some(body) = schema(subject, crud) else {
        return;
    };
    // The keys in such a body may have other names than their attributes.
    if !is_required(crud)
        || keys::are_inferred(subject, keys::DELETE)
        || resource.operations.delete.is_none()
    {
        return;
    }
    for property in body.properties().iter().filter(|one| one.required) {
        let schema = api.schema(&property.schema);
        let is_supplied = Template { subject, resource }.value(property, 0).is_some();
        if !is_supplied
            && infer::is_single(&schema.shape)
            && !schema.read_only
            && let Ok(root) = naming::root_property(&property.name, &subject.proposal.noun)
            && !resource.attributes.contains_key(&root.name)
        {
            let reason = infer::reason(
                "presence.delete_only",
                "the delete request requires it; `delete: {body: none}` turns this off",
            );
            let argument = parameter::attribute(
                api,
                &as_parameter(property),
                &root.name,
                Presence::Required,
                Some(reason),
            );
            resource.attributes.insert(root.name, argument);
        }
    }
}

/// Like a parameter, the property is neither a part of the object nor returned.
fn as_parameter(property: &Property) -> Parameter {
    Parameter {
        name: property.name.clone(),
        location: Location::Query,
        required: true,
        schema: Some(property.schema.clone()),
        description: String::new(),
        position: property.schema.clone(),
        style: None,
        written: Written::Plain,
    }
}

/// Completes the delete's body, if every property that it lacks has a value.
pub fn send(subject: Subject<'_>, crud: &Crud<'_>, resource: &mut Resource) {
    let (Some(schema), Some(known)) = (schema(subject, crud), sent_members(resource)) else {
        return;
    };
    if !is_required(crud) && !schema.properties().iter().any(|one| one.required) {
        return;
    }
    let completed = Template { subject, resource }.object(&schema, known.clone(), 0);
    if let Some(members) = completed
        && members != known
        && let Some(delete) = &mut resource.operations.delete
    {
        delete.body = Body::Fixed(Value::Object(members).to_string());
        let because = "the delete sends the properties that its body requires; `delete: {body: none}` turns this off";
        resource
            .reasons
            .push(infer::reason("request.delete_body", because));
    }
}

/// The delete's body so far, as the members of a template. `None` if no template can stand for it.
fn sent_members(resource: &Resource) -> Option<Map<String, Value>> {
    let delete = resource.operations.delete.as_ref()?;
    let member = |name: &String| {
        let attribute = resource.attributes.get(name)?;
        is_unconverted(attribute).then(|| (attribute.wire.clone(), placeholder(name)))
    };
    match &delete.body {
        _ if !delete.wraps.is_empty() => None,
        Body::ByMethod | Body::None => Some(Map::new()),
        Body::Only(names) => names.iter().map(member).collect(),
        Body::Fixed(text) => serde_json::from_str(text).ok(),
        _ => None,
    }
}

fn is_unconverted(attribute: &Attribute) -> bool {
    attribute.sent_at.is_empty() && !PropertyPath::new(&attribute.wire).is_pointer()
}

fn placeholder(name: &str) -> Value {
    format!("{{{name}}}").into()
}

struct Template<'a> {
    subject: Subject<'a>,
    resource: &'a Resource,
}

impl Template<'_> {
    /// `members` with the required properties, and with the envelope and the object's identifier in it.
    fn object(
        &self,
        schema: &Schema,
        mut members: Map<String, Value>,
        depth: usize,
    ) -> Option<Map<String, Value>> {
        for property in schema.properties() {
            let name = property.name.as_str();
            if members.contains_key(name) {
                continue;
            }
            let identifies = self.is_envelope(name) || depth > 0 && matches!(name, "id" | "type");
            match self.value(property, depth) {
                Some(value) if property.required || identifies => {
                    members.insert(name.to_owned(), value);
                }
                None if property.required => return None,
                _ => {}
            }
        }
        (!members.is_empty()).then_some(members)
    }

    fn is_envelope(&self, name: &str) -> bool {
        is_generic(name) || name == "attributes" || fold(name) == fold(&self.subject.proposal.noun)
    }

    fn value(&self, property: &Property, depth: usize) -> Option<Value> {
        let api = self.subject.context.api;
        let schema = api.schema(&property.schema);
        if let [only] = &schema.values[..] {
            return serde_json::from_str(&only.to_json()).ok();
        }
        let name = &property.name;
        match &schema.shape {
            Shape::Object(_) if self.is_envelope(name) && depth < MAX_DEPTH => self
                .object(&schema, Map::new(), depth + 1)
                .map(Value::Object),
            Shape::Array(Some(element)) if infer::is_single(&api.schema(element).shape) => {
                let one = || self.key(&naming::singular(&naming::attribute(name).ok()?));
                self.attribute(name)
                    .or_else(|| Some(Value::Array(vec![one()?])))
            }
            _ => {
                let default = || serde_json::from_str(&schema.default.as_ref()?.to_json()).ok();
                self.attribute(name)
                    .or_else(|| self.key(name))
                    .or_else(default)
            }
        }
    }

    /// The placeholder of the attribute for a property of this name.
    fn attribute(&self, property: &str) -> Option<Value> {
        let (name, _) = self.resource.attributes.iter().find(|(name, one)| {
            let path = one.request_path();
            let own = match &path[..] {
                // The wire name of a parent may be a bare `id`.
                _ if one.is(Fact::PathParameter) => *name,
                [own] => own,
                [outer, own] if self.is_envelope(outer) => own,
                _ => return false,
            };
            fold(own) == fold(property) && !one.write_only && !one.sent_at.contains(['{', '*'])
        })?;
        Some(placeholder(name))
    }

    /// The placeholder of the object's key, if `property` is another name for it: `kiln_id` for `id`.
    fn key(&self, property: &str) -> Option<Value> {
        let name = self.resource.key()?;
        let key = self.resource.attributes.get(name)?;
        let is_same = !key.is(Fact::FillsParent)
            && is_same_key(&key.wire, property, &self.subject.proposal.noun);
        is_same.then(|| placeholder(name))
    }
}
