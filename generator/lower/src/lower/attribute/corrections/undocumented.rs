//! Applies the mapping's `undocumented` on an attribute: adds the field to the body schemas that omit it.

use crate::infer::json_pointer;
use crate::lower::attribute::relocated::{self, Path};
use crate::lower::attribute::scope::{Scope, Updatable};
use crate::lower::field::per_body::Shapes;
use crate::lower::field::{Field, Occurrence};
use crate::mapping::AttributeMapping;
use crate::model::{Attribute, Fact, Presence};
use crate::openapi::{Additional, Api, Property, Schema, Shape};
use crate::source::Position;
use std::borrow::Cow;
use std::rc::Rc;

#[derive(Clone, Debug, PartialEq)]
pub struct Undocumented {
    position: Position,
    from: Option<String>,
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
            from: entry.from.clone(),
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

/// Lowers the undocumented attributes of this object. Also returns its schemas without their properties.
pub fn take(api: &Api, shapes: &Shapes, scope: &Scope) -> (Vec<(String, Attribute)>, Shapes) {
    let (mut added, mut left) = (Vec::new(), shapes.clone());
    for (name, stated) in super::members(&scope.overrides.corrections.undocumented, &scope.address)
    {
        let (read, sent) = stated.paths(shapes, scope, name);
        let mut field = Field::at(api, shapes, &read, &sent);
        stated.complete(api, &mut field, shapes, scope);
        let Some(mut attribute) =
            relocated::lower(api, shapes, scope, name, &field, (&read, &sent))
        else {
            continue;
        };
        let places = [
            stated.from.as_ref().map(|_| &read),
            stated.to.as_ref().map(|_| &sent),
        ];
        relocated::record(&mut attribute, places);
        left = left.by_direction(
            |body| Some(relocated::without(api, body, name, &sent, &read)),
            |body| Some(relocated::without(api, body, name, &read, &sent)),
        );
        added.push((name.to_owned(), attribute));
    }
    (added, left)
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
    /// The paths in responses and requests. The default is the attribute's name, in the API's spelling if known.
    fn paths(&self, shapes: &Shapes, scope: &Scope, name: &str) -> (Path, Path) {
        let [from, to] = [&self.from, &self.to].map(|text| {
            let mut readings = relocated::interpretations(text.as_deref(), scope);
            let is_property =
                |path: &Path| shapes.all().any(|one| one.property(&path[0]).is_some());
            let whole = readings.first().filter(|path| is_property(path)).cloned();
            whole.or_else(|| readings.pop().filter(|path| !path.is_empty()))
        });
        let documented = shapes.all().flat_map(|body| body.properties());
        let stated = from.iter().chain(&to).filter(|path| path.len() == 1);
        let mut spellings = documented.map(|one| &one.name).chain(stated.flatten());
        let spelled = spellings.find(|property| relocated::is_called(property, name));
        let usual = vec![spelled.map_or(name, String::as_str).to_owned()];
        (from.unwrap_or(usual.clone()), to.unwrap_or(usual))
    }

    /// Adds the field to each body that should have it, with the schema from a body that documents it, or as a string.
    fn complete(&self, api: &Api, field: &mut Field, shapes: &Shapes, scope: &Scope) {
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
