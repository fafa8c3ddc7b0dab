//! Applies the mapping's `undocumented` on an attribute: adds the field to the body schemas that omit it.

use crate::infer::json_pointer;
use crate::lower::attribute::relocated;
use crate::lower::attribute::scope::{Scope, Updatable};
use crate::lower::field::per_body::Shapes;
use crate::lower::field::{Field, Occurrence};
use crate::mapping::AttributeMapping;
use crate::model::{Fact, Presence};
use crate::openapi::{Additional, Api, Property, Schema, Shape};
use crate::source::Position;
use std::borrow::Cow;
use std::rc::Rc;

#[derive(Clone, Debug, PartialEq)]
pub struct Undocumented {
    position: Position,
    to: Option<String>,
    in_create: bool,
    in_update: bool,
    in_read: bool,
}

impl From<&AttributeMapping> for Undocumented {
    fn from(entry: &AttributeMapping) -> Self {
        let is_argument = entry.presence != Some(Presence::Computed);
        Self {
            position: entry.position.child("undocumented"),
            to: entry.to.clone(),
            in_create: is_argument,
            in_update: is_argument && entry.replace != Some(true),
            in_read: entry.returned != Some(false) && entry.write_only != Some(true),
        }
    }
}

/// Whether the mapping adds a member to the attribute `name`, or to the element that is being lowered.
pub fn is_inside(scope: &Scope, name: &str) -> bool {
    scope
        .overrides
        .corrections
        .undocumented
        .keys()
        .any(|address| {
            let outer = address.rsplit_once('.').map(|(outer, _)| outer);
            outer == Some(format!("{}{name}", scope.address).trim_end_matches('.'))
        })
}

/// Whether the mapping adds the property `wire` to this object's requests.
pub fn is_sent_as(scope: &Scope, wire: &str) -> bool {
    let mut all = super::members(&scope.overrides.corrections.undocumented, &scope.address);
    all.any(|(name, stated)| match &stated.to {
        Some(to) => json_pointer::steps(to)
            .first()
            .is_some_and(|first| first == wire),
        None => relocated::is_called(wire, name),
    })
}

/// `shapes`, in which a free-form object gets a named property once the mapping adds one. A nested object keeps
/// allowing additional properties, because it was a JSON value before.
pub fn with_names<'s>(shapes: &'s Shapes, scope: &Scope) -> Cow<'s, Shapes> {
    let mut added = super::members(&scope.overrides.corrections.undocumented, &scope.address);
    let Some((name, stated)) = added.next() else {
        return Cow::Borrowed(shapes);
    };
    let named = |body: &Rc<Schema>| {
        let mut body = Schema::clone(body);
        if let Shape::Object(object) = &mut body.shape
            && object.properties.is_empty()
        {
            object.properties.push(Property {
                name: name.to_owned(),
                required: false,
                schema: stated.position.clone(),
            });
            if object.additional == Additional::Unstated && !scope.address.is_empty() {
                object.additional = Additional::Any;
            }
        }
        Some(Rc::new(body))
    };
    Cow::Owned(shapes.by_direction(named, named))
}

impl Undocumented {
    /// Adds the field to each body that should have it, with the schema from a body that documents it, or as a string.
    pub fn complete(&self, api: &Api, field: &mut Field, shapes: &Shapes, scope: &Scope) {
        let documented = field.bodies.all().next().map(|one| api.schema(&one.schema));
        let string = Schema {
            position: self.position.clone(),
            shape: Shape::String,
            ..Schema::default()
        };
        let schema = Schema {
            read_only: false,
            write_only: false,
            ..documented.map_or(string, |one| Schema::clone(&one))
        };
        let label = json_pointer::of(&[&field.wire, schema.position.pointer.as_str()]);
        let supplied = Occurrence {
            required: false,
            schema: api.derive(&self.position, &label, schema),
        };
        let is_root = scope.address.is_empty();
        let [create_is_closed, update_is_closed] =
            (scope.overrides.corrections.has_closed_template)
                .map(|is_spelled_out| is_spelled_out && is_root);
        let has_update = shapes.update.is_some() || is_root && scope.updatable == Updatable::Yes;
        let has_create = shapes.create.is_some() || is_root && shapes.update.is_some();
        let bodies = &mut field.bodies;
        for (occurrence, belongs_in_body) in [
            (
                &mut bodies.create,
                self.in_create && has_create && !create_is_closed,
            ),
            (
                &mut bodies.update,
                self.in_update && has_update && !update_is_closed,
            ),
            (&mut bodies.read, self.in_read && shapes.read.is_some()),
            (
                &mut bodies.created,
                !self.in_create && !self.in_read && is_root && has_create,
            ),
        ] {
            let is_withheld = |one: &Occurrence| {
                let schema = api.schema(&one.schema);
                schema.read_only && self.in_create || schema.write_only && self.in_read
            };
            if belongs_in_body && occurrence.as_ref().is_none_or(is_withheld) {
                *occurrence = Some(supplied.clone());
            }
        }
        let because = "the mapping adds it to the bodies whose schemas omit it";
        field.reasons.push(Fact::MappedSchema.because(because));
    }
}
