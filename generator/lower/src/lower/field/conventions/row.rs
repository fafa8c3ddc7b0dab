//! [`Row`]: one field of an object while the conventions move, merge and rename it. It has a path and a schema for requests,
//! and another pair for responses.
//!
//! ```text
//! name       sent_at    sent       read_at     read
//! owner_id   owner_id   integer    owner.id    integer
//! password   password   string     password    (none)       `is_request_only`
//! ```

use super::shape;
use crate::infer::{self, json_pointer};
use crate::lower::field::per_body::PerBody;
use crate::lower::field::{Field, Occurrence, projection, usage};
use crate::naming;
use crate::openapi::{Api, Schema};
use std::collections::BTreeSet;
use std::rc::Rc;

/// The empty path, which selects a value itself.
pub const WHOLE_VALUE: &[String] = &[];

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
        Self {
            read_at: path.clone(),
            sent_at: path,
            ..Self::without_paths(api, &field.wire, field.bodies)
        }
    }

    fn without_paths(api: &Api, property: &str, bodies: PerBody<Occurrence>) -> Self {
        let mut row = Self {
            field: Field {
                bodies,
                ..Field::default()
            },
            name: naming::property(property).unwrap_or_default(),
            read_at: Vec::new(),
            sent_at: Vec::new(),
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
        let schema = |body: &Occurrence| api.schema(&body.schema);
        self.sent = bodies
            .requests()
            .map(schema)
            .find(|schema| usage::can_be_sent(schema));
        self.read = bodies
            .read
            .as_ref()
            .map(schema)
            .filter(|schema| usage::can_be_read(schema));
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
        let in_response = bodies.read.as_ref().map(|read| &read.schema);
        bodies
            .requests()
            .all(|request| Some(&request.schema) == in_response)
    }

    pub fn is_required(&self) -> bool {
        self.field.bodies.requests().any(|request| request.required)
    }

    /// Whether it is an object with only named properties in every body.
    pub fn is_plain_object(&self, api: &Api) -> bool {
        let schemas = self.field.schemas(api);
        schemas.iter().all(|schema| shape::is_plain_object(schema))
    }

    /// The row of one of its properties, which is required if its object requires it.
    pub fn member(&self, api: &Api, property: &str) -> Self {
        let find = |object: &Schema| object.property(property).map(Occurrence::from);
        // The members of a read-only object are not sent, and those of a write-only object are not read.
        let in_request = |request: &Occurrence| match self.sent {
            Some(_) => find(&api.schema(&request.schema)),
            None => None,
        };
        let in_response = |response: &Occurrence| match api.schema(&response.schema) {
            object if object.write_only => None,
            object => find(&object),
        };
        let below = |path: &[String]| [path, &[property.to_owned()]].concat();
        Self {
            read_at: below(&self.read_at),
            sent_at: below(&self.sent_at),
            ..Self::without_paths(
                api,
                property,
                self.field.bodies.by_direction(in_request, in_response),
            )
        }
    }

    pub fn members(&self, api: &Api) -> Vec<Self> {
        let schemas = self.field.schemas(api);
        let properties = schemas.iter().flat_map(|schema| schema.properties());
        let names: BTreeSet<_> = properties.map(|property| property.name.as_str()).collect();
        names.iter().map(|name| self.member(api, name)).collect()
    }

    /// A response-only row for the value at `steps` inside this one.
    pub fn selection(&self, api: &Api, name: &str, steps: &[String]) -> Self {
        let mut row = Self::without_paths(api, name, PerBody::default());
        row.read_from(api, self, steps);
        row
    }

    /// Reads this row back from the value at `steps` inside `source`.
    pub fn read_from(&mut self, api: &Api, source: &Self, steps: &[String]) {
        let select = |body: &Option<Occurrence>| projection::follow(api, body.as_ref()?, steps);
        let (bodies, of_source) = (&mut self.field.bodies, &source.field.bodies);
        (bodies.read, bodies.created) = (select(&of_source.read), select(&of_source.created));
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

    /// Leaves it only in responses, so that it becomes a computed attribute.
    pub fn remove_from_requests(&mut self, api: &Api) {
        self.change_requests(api, |_| None);
    }

    /// Records a reason, which `gen explain` prints.
    pub fn note(&mut self, rule: &str, because: impl Into<String>) {
        self.field.reasons.push(infer::reason(rule, because));
    }

    /// Where responses have it, for messages.
    pub fn source(&self) -> String {
        self.read_at.join(".")
    }

    /// The finished field. It has a name of its own only if a convention has moved it or recorded a reason.
    pub fn into_field(self) -> Field {
        let is_untouched = self.read_at.len() == 1 && self.field.reasons.is_empty();
        let is_sent_elsewhere = self.sent.is_some() && self.sent_at != self.read_at;
        Field {
            wire: match &self.read_at[..] {
                [only] => only.clone(),
                deeper => json_pointer::of(deeper),
            },
            sent_at: is_sent_elsewhere.then(|| json_pointer::of(&self.sent_at)),
            name: (!is_untouched).then_some(self.name),
            ..self.field
        }
    }
}
