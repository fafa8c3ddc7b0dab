//! Applies the mapping's `from`, `to` and `undocumented` to the field table of an object.
//!
//! A *line* is what these keys state for one attribute. It edits its *origin*, the field that inference gives without
//! it, and keeps what it does not name. A line without an origin adds a field.
//!
//! - `line`: the property paths that a line states, and its field
//! - `origin`: the inferred fields, and what a line takes from its own
//! - `neighbours`: the other fields of the object

mod line;
mod neighbours;
mod origin;

use self::line::Line;
use self::origin::Origin;
use super::scope::Scope;
use crate::lower::field::per_body::Shapes;
use crate::lower::field::{Field, Fields, conventions};
use crate::model::Attribute;
use crate::openapi::Api;

/// The fields that no line places.
pub struct Unplaced {
    pub fields: Vec<Field>,
    /// The object's schemas, without the properties that lines have taken.
    pub shapes: Shapes,
    /// Properties without a field, and why.
    pub dropped: Vec<(String, String)>,
}

/// The attributes that lines place, by name, and the remaining fields.
pub fn apply(api: &Api, shapes: &Shapes, scope: &Scope) -> (Vec<(String, Attribute)>, Unplaced) {
    let names = scope.placed_names();
    if names.is_empty() {
        return (Vec::new(), unplaced(api, shapes.clone(), scope, &[]));
    }
    let inferred = unplaced(api, shapes.clone(), scope, &names).fields;
    let origins = Vec::from_iter(
        inferred
            .into_iter()
            .map(|field| Origin::new(api, field, scope)),
    );
    let mut lines = Line::all(api, shapes, scope, &names);
    origin::assign(api, scope, &origins, &mut lines);
    let unplaced = neighbours::settle(api, shapes, scope, &origins, &mut lines);
    let placed = lines
        .iter()
        .filter_map(|line| Some((line.name.to_owned(), line.lower(api, scope)?)));
    (placed.collect(), unplaced)
}

/// Runs the conventions as if the attributes in `disregarded` had no `from` or `to`.
fn unplaced(api: &Api, shapes: Shapes, scope: &Scope, disregarded: &[&str]) -> Unplaced {
    let (fields, dropped) = match scope.site(api, disregarded) {
        Some(site) => conventions::apply(api, &shapes, &site),
        None => (Fields::of(&shapes), Vec::new()),
    };
    Unplaced {
        fields: fields.into_vec(),
        shapes,
        dropped,
    }
}
