//! [`Row`]: one field of an object while the convention rules move, merge and rename it. It tracks separate paths and
//! schemas for requests and responses.

use crate::infer::{self, json_pointer};
use crate::lower::field::per_body::PerBody;
use crate::lower::field::{Field, Occurrence, projection};
use crate::naming;
use crate::openapi::{Api, Schema, Shape};
use std::collections::BTreeSet;
use std::rc::Rc;

#[derive(Clone)]
pub struct Row {
    pub field: Field,
    /// Its name in snake case.
    pub name: String,
    /// Its property path in responses.
    pub read_at: Vec<String>,
    /// Its property path in requests.
    pub sent_at: Vec<String>,
    /// Its schema in requests, unless it is read-only.
    pub sent: Option<Rc<Schema>>,
    /// Its schema in the read response, unless it is write-only.
    pub read: Option<Rc<Schema>>,
    /// It was merged into another row, and will be removed.
    pub is_merged: bool,
}

impl Row {
    pub fn new(api: &Api, field: Field) -> Self {
        let path = vec![field.wire.clone()];
        Self::at(api, &field.wire, field.bodies, (path.clone(), path))
    }

    fn at(
        api: &Api,
        property: &str,
        bodies: PerBody<Occurrence>,
        (read_at, sent_at): (Vec<String>, Vec<String>),
    ) -> Self {
        let mut row = Self {
            field: Field {
                bodies,
                ..Field::default()
            },
            name: naming::property(property).unwrap_or_default(),
            read_at,
            sent_at,
            sent: None,
            read: None,
            is_merged: false,
        };
        row.refresh(api);
        row
    }

    /// Recomputes `sent` and `read` after a change of `field.bodies`.
    pub fn refresh(&mut self, api: &Api) {
        let bodies = &self.field.bodies;
        let schema = |one: &Occurrence| api.schema(&one.schema);
        let mut requests = bodies.create.iter().chain(&bodies.update).map(schema);
        self.sent = requests.find(|one| !one.read_only || one.write_only);
        let response = bodies.read.as_ref().map(schema);
        self.read = response.filter(|one| !one.write_only || one.read_only);
    }

    pub fn is_request_only(&self) -> bool {
        self.sent.is_some() && self.read.is_none() && !self.is_merged
    }

    pub fn is_response_only(&self) -> bool {
        self.sent.is_none() && self.read.is_some() && !self.is_merged
    }

    /// Whether requests have it only by sharing the response's schema, instead of declaring it themselves.
    pub fn is_inherited(&self) -> bool {
        let bodies = &self.field.bodies;
        let mut requests = bodies.create.iter().chain(&bodies.update);
        requests.all(|one| {
            bodies
                .read
                .as_ref()
                .is_some_and(|read| read.schema == one.schema)
        })
    }

    pub fn is_required(&self) -> bool {
        let bodies = &self.field.bodies;
        let mut requests = bodies.create.iter().chain(&bodies.update);
        requests.any(|one| one.required)
    }

    /// Whether it is an object with only named properties in every body.
    pub fn is_plain_object(&self, api: &Api) -> bool {
        let schemas = self.field.schemas(api);
        schemas.iter().all(|one| is_plain_object(one))
    }

    /// The row of one of its properties, which is required if its object requires it.
    pub fn member(&self, api: &Api, property: &str) -> Self {
        let find = |outer: &Occurrence| Some(api.schema(&outer.schema).property(property)?.into());
        let bodies = self.field.bodies.by_direction(
            |outer| find(outer).filter(|_| self.sent.is_some()),
            |outer| find(outer).filter(|_| !api.schema(&outer.schema).write_only),
        );
        let below = |path: &[String]| [path, &[property.to_owned()]].concat();
        let paths = (below(&self.read_at), below(&self.sent_at));
        Self::at(api, property, bodies, paths)
    }

    pub fn members(&self, api: &Api) -> Vec<Self> {
        let schemas = self.field.schemas(api);
        let properties = schemas.iter().flat_map(|one| one.properties());
        let names: BTreeSet<_> = properties.map(|one| one.name.as_str()).collect();
        names.iter().map(|name| self.member(api, name)).collect()
    }

    /// A response-only row for the value at `steps` inside this one.
    pub fn selection(&self, api: &Api, name: &str, steps: &[String]) -> Self {
        let mut row = Self::at(api, name, PerBody::default(), (Vec::new(), Vec::new()));
        row.read_from(api, self, steps);
        row
    }

    /// Reads this row back from the value at `steps` inside `source`.
    pub fn read_from(&mut self, api: &Api, source: &Self, steps: &[String]) {
        let select = |one: &Option<Occurrence>| projection::follow(api, one.as_ref()?, steps);
        let (own, other) = (&mut self.field.bodies, &source.field.bodies);
        (own.read, own.created) = (select(&other.read), select(&other.created));
        self.read_at = [&source.read_at, steps].concat();
        self.refresh(api);
    }

    /// Replaces its occurrence in each request.
    pub fn change_requests(
        &mut self,
        api: &Api,
        change: impl Fn(&Occurrence) -> Option<Occurrence>,
    ) {
        let bodies = &mut self.field.bodies;
        bodies.create = bodies.create.as_ref().and_then(&change);
        bodies.update = bodies.update.as_ref().and_then(&change);
        self.refresh(api);
    }

    pub fn note(&mut self, rule: &str, because: impl Into<String>) {
        self.field.reasons.push(infer::reason(rule, because));
    }

    /// Where responses have it, for messages.
    pub fn source(&self) -> String {
        self.read_at.join(".")
    }

    pub fn into_field(self) -> Field {
        let is_own_name = matches!(&self.read_at[..], [_]) && self.field.reasons.is_empty();
        let is_sent_elsewhere = self.sent.is_some() && self.sent_at != self.read_at;
        Field {
            wire: match &self.read_at[..] {
                [only] => only.clone(),
                deeper => json_pointer::of(deeper),
            },
            sent_at: is_sent_elsewhere.then(|| json_pointer::of(&self.sent_at)),
            name: (!is_own_name).then_some(self.name),
            ..self.field
        }
    }
}

pub fn is_plain_object(schema: &Schema) -> bool {
    matches!(&schema.shape, Shape::Object(object)
        if !object.properties.is_empty()
            && object.choice.is_none()
            && !matches!(object.additional, crate::openapi::Additional::Schema(_)))
}

/// The schema of an array's elements, or else `schema` itself; and whether it is an array.
pub fn element(api: &Api, schema: &Rc<Schema>) -> (Rc<Schema>, bool) {
    match &schema.shape {
        Shape::Array(Some(element)) => (api.schema(element), true),
        _ => (Rc::clone(schema), false),
    }
}

/// Whether values of the schema can identify an object.
pub fn is_key(schema: &Schema) -> bool {
    matches!(
        schema.shape,
        Shape::String | Shape::Integer | Shape::Number | Shape::Scalar(_)
    )
}

pub fn steps(names: &[&str]) -> Vec<String> {
    names.iter().map(|name| (*name).to_owned()).collect()
}
