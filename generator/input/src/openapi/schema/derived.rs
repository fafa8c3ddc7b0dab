//! Builds schemas that no document has, such as a document's schema without one property, or an object around one.
//! `gen-lower` uses them where the mapping corrects the document.

use super::cache::Keep;
use crate::openapi::{Api, Object, Property, Schema, Shape};
use crate::source::{Pointer, Position};
use tfsdk_conventions::collections::OrderBy;

/// How the last segment of a synthetic position begins.
const DERIVED: &str = "as ";

impl Api {
    /// Stores `schema`, a changed copy of the one at `origin`, and returns its synthetic position. `label` names the
    /// change.
    pub fn derive(&self, origin: &Position, label: &str, schema: Schema) -> Position {
        let position = origin.child(&format!("{DERIVED}{label}"));
        self.remember(&position, schema, Keep::Always);
        position
    }

    /// The document's position from which `position` is derived, or else `position` itself.
    pub(crate) fn origin(&self, position: &Position) -> Position {
        let file = self.sources.file(position.file);
        let mut segments = Vec::from_iter(position.pointer.segments());
        while file.at(&Pointer::of(&segments)).is_none()
            && segments
                .last()
                .is_some_and(|last| last.starts_with(DERIVED))
        {
            segments.pop();
        }
        Position {
            file: position.file,
            pointer: Pointer::of(&segments),
        }
    }

    /// Records or clears the response schema, without its envelope, to assume for the operation that the mapping names
    /// at `entry`.
    pub fn assume(&self, entry: &Position, returned: Option<Position>) {
        match returned {
            Some(returned) => self.assumed.borrow_mut().insert(entry.clone(), returned),
            None => self.assumed.borrow_mut().remove(entry),
        };
    }

    /// See [`Api::assume`].
    pub fn assumed(&self, entry: &Position) -> Option<Position> {
        self.assumed.borrow().get(entry).cloned()
    }

    /// `schema` without the property that `path` leads to, and without objects that had nothing else.
    pub fn without(&self, schema: &Schema, path: &[String]) -> Schema {
        let mut schema = schema.clone();
        let (Shape::Object(object), [name, rest @ ..]) = (&mut schema.shape, path) else {
            return schema;
        };
        object.properties.retain_mut(|property| {
            if property.name != *name || rest.is_empty() {
                return property.name != *name;
            }
            let original = self.schema(&property.schema);
            let remaining = self.without(&original, rest);
            if remaining == *original {
                return true;
            }
            let stays = !remaining.properties().is_empty();
            property.schema = property.schema.child(&format!("without {rest:?}"));
            self.remember(&property.schema, remaining, Keep::Always);
            stays
        });
        schema
    }
}

impl Schema {
    /// An object that has this property alone.
    pub fn around(property: Property, position: &Position) -> Self {
        Self::of_properties(vec![property], position)
    }

    /// An object with these properties. Of several with one name, the first counts.
    pub fn of_properties(mut properties: Vec<Property>, position: &Position) -> Self {
        properties.order_by(|a, b| a.name.cmp(&b.name));
        properties.dedup_by(|later, earlier| later.name == earlier.name);
        Self {
            position: position.clone(),
            shape: Shape::Object(Object {
                properties,
                ..Object::default()
            }),
            ..Self::default()
        }
    }
}
