//! Builds the fields of an object. A *field* is one logical value, with its location and schema in the create request, the
//! update request and the responses. Each field becomes an attribute.
//!
//! ```text
//! field        create      update      read
//! name         name        name        name
//! owner_id     owner_id    -           owner.id
//! password     password    password    -
//! ```
//!
//! | Question | Module |
//! | --- | --- |
//! | Which properties are one field? | [`Fields::of`] by name, and `conventions` where names or shapes differ |
//! | How is one value held for each body? | `per_body` |
//! | Which schema is at a property path? | `projection` |
//! | Do the schemas of the bodies agree? | `compatibility` |
//! | Is a field sent, and read back? | `usage` |
//! | Is it a secret, or does it contain one? | `secrets`, `nested_secrets` |

pub mod compatibility;
pub mod conventions;
pub mod nested_secrets;
pub mod per_body;
pub mod projection;
pub mod secrets;
pub mod usage;

use self::per_body::{PerBody, Shapes};
use crate::infer::json_pointer;
use crate::model::{Attribute, Reason};
use crate::openapi::{Api, Property, Schema};
use crate::source::Position;
use std::collections::BTreeSet;
use std::rc::Rc;

/// A field in one body. It has the schema's position in the document, which `Api::schema` resolves on demand, because a
/// limit on the size of types may stop lowering before it needs the schema.
#[derive(Clone, Debug)]
pub struct Occurrence {
    pub required: bool,
    pub schema: Position,
}

impl From<&Property> for Occurrence {
    fn from(property: &Property) -> Self {
        Self {
            required: property.required,
            schema: property.schema.clone(),
        }
    }
}

impl Occurrence {
    /// An element of an array, or a value of a map.
    pub fn element(schema: &Position) -> Self {
        Self {
            required: true,
            schema: schema.clone(),
        }
    }

    /// The same with a changed copy of its schema. `label` becomes part of the copy's position, so different changes of
    /// one schema need different labels.
    pub fn changed(&self, api: &Api, label: &str, change: impl FnOnce(&mut Schema)) -> Self {
        let mut schema = Schema::clone(&api.schema(&self.schema));
        change(&mut schema);
        Self {
            required: self.required,
            schema: api.derive(&self.schema, label, schema),
        }
    }
}

#[derive(Clone, Debug, Default)]
pub struct Field {
    /// Its location in responses: a property name, or a JSON Pointer if it is nested.
    pub wire: String,
    /// Its location in requests as a JSON Pointer, if that is another.
    pub sent_at: Option<String>,
    pub bodies: PerBody<Occurrence>,

    /// The name that a convention gives it.
    pub name: Option<String>,
    /// What conventions decided.
    pub reasons: Vec<Reason>,
}

impl Field {
    /// The property `name` as every body declares it, before any convention.
    pub fn named(object: &Shapes, name: &str) -> Self {
        let find = |body: &Rc<Schema>| body.property(name).map(Occurrence::from);
        Self {
            wire: name.to_owned(),
            bodies: object.by_direction(find, find),
            ..Self::default()
        }
    }

    /// The field that responses have at the property path `read` and requests at `sent`.
    pub fn at(api: &Api, object: &Shapes, read: &[String], sent: &[String]) -> Self {
        let find = |body: &Schema, path| projection::in_body(api, body, path);
        let mut bodies = object.by_direction(|body| find(body, sent), |body| find(body, read));
        // `readOnly` and `writeOnly` also apply to everything inside an object.
        if is_below(api, &object.create, sent, |schema| schema.read_only) {
            bodies.create = None;
        }
        if is_below(api, &object.update, sent, |schema| schema.read_only) {
            bodies.update = None;
        }
        if is_below(api, &object.read, read, |schema| schema.write_only) {
            bodies.read = None;
        }
        Self {
            wire: match read {
                [only] => only.clone(),
                deeper => json_pointer::of(deeper),
            },
            sent_at: (read != sent).then(|| json_pointer::of(sent)),
            bodies,
            ..Self::default()
        }
    }

    pub fn response_path(&self) -> Vec<String> {
        steps_of(&self.wire)
    }

    /// Its property path in requests, as a mapping writes it.
    pub fn request_path(&self) -> Vec<String> {
        let mut path = steps_of(self.sent_at.as_ref().unwrap_or(&self.wire));
        path.retain(|step| !wraps_id(step));
        path
    }

    /// The request path of the object or list that only wraps its ids, if it is a reference: `tags` for `tags.*.{}.id`.
    pub fn reference_path(&self) -> Option<Vec<String>> {
        let path = steps_of(self.sent_at.as_ref()?);
        let wrapper = path.iter().position(|step| wraps_id(step))?;
        Some(projection::before_each(&path[..wrapper]).to_vec())
    }

    /// Its schema in each body that has it.
    pub fn schemas(&self, api: &Api) -> Vec<Rc<Schema>> {
        self.bodies
            .all()
            .map(|body| api.schema(&body.schema))
            .collect()
    }

    /// Whether every update must have it and reads return it, but no create takes it.
    pub fn is_only_for_updates(&self) -> bool {
        let is_required = self
            .bodies
            .update
            .as_ref()
            .is_some_and(|update| update.required);
        is_required && self.bodies.create.is_none() && self.bodies.read.is_some()
    }
}

/// The steps of a location, which is a property name or a JSON Pointer.
pub fn steps_of(location: &str) -> Vec<String> {
    if location.starts_with('/') {
        json_pointer::steps(location)
    } else {
        vec![location.to_owned()]
    }
}

/// Whether the step is `{}` or `{type=people}`, which stand for the object around an id.
fn wraps_id(step: &str) -> bool {
    step == "{}" || (step.starts_with('{') && step.contains('='))
}

/// The request property that `attribute` stands for, also where a convention reads it elsewhere: `owner_id` for an
/// attribute that is read from `owner.id`.
pub fn property_of(attribute: &Attribute) -> String {
    match attribute.request_path() {
        path if attribute.is_conventional() && path.len() == 1 => path.concat(),
        _ => attribute.wire.clone(),
    }
}

/// Whether an object on the way to `path` passes `test`.
pub fn is_below(
    api: &Api,
    body: &Option<Rc<Schema>>,
    path: &[String],
    test: fn(&Schema) -> bool,
) -> bool {
    (1..path.len())
        .filter_map(|length| json_pointer::property(api, body.as_ref()?, &path[..length]))
        .any(|property| test(&api.schema(&property.schema)))
}

/// The fields of one object, sorted by [`Field::wire`].
#[derive(Debug)]
pub struct Fields(Vec<Field>);

impl Fields {
    /// Pairs the properties of all bodies: those with the same name are one field.
    pub fn of(object: &Shapes) -> Self {
        let properties = object.all().flat_map(|body| body.properties());
        let names: BTreeSet<&str> = properties.map(|property| property.name.as_str()).collect();
        Self(
            names
                .into_iter()
                .map(|name| Field::named(object, name))
                .collect(),
        )
    }

    pub fn into_vec(self) -> Vec<Field> {
        self.0
    }
}
