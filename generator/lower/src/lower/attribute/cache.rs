//! Caches lowered nested objects. A document may use one named schema in hundreds of places, and in most of them it
//! becomes the same attributes.
//!
//! A result is reused only if it does not depend on its location and caused no diagnostic, so the cache never changes
//! the model. A new field of `Scope` that affects attributes belongs in [`rules`].

use super::object;
use super::scope::{Scope, Updatable};
use crate::lower::field::conventions::targets::Targets;
use crate::lower::field::nested_secrets::NestedSecrets;
use crate::lower::field::per_body::Shapes;
use crate::lower::previous::Pinned;
use crate::mapping::{Collections, ServerDefaults};
use crate::model::{Attribute, AttributeMap, Attributes, Known};
use crate::openapi::{Api, Schema, Shape};
use crate::source::Position;
use std::cell::{Cell, OnceCell, RefCell};
use std::collections::{BTreeSet, HashMap};

/// The most schemas in the cache; each keeps its converted schemas alive.
const MAX_SCHEMAS: usize = 200;
/// The most results for one schema.
const MAX_USES: usize = 8;

/// The identity of an object, the name of the attribute that has it, and the identity of its counterpart in a resource.
type Occurrence = (usize, String, Option<usize>);

/// The caches that all resources and data sources share while they are lowered.
#[derive(Debug, Default)]
pub struct Objects {
    /// The distinct objects of the model so far.
    pub known: RefCell<Known>,
    /// The names of the previous model.
    pub pinned: Pinned,
    /// The nouns of the API's collections.
    pub collections: OnceCell<BTreeSet<String>>,
    /// The descriptions of the named object schemas.
    pub descriptions: OnceCell<BTreeSet<String>>,
    pub targets: Targets,
    /// By resource, the whole form of the top-level attributes that it lacks or has only in part.
    pub only_in_data_source: RefCell<HashMap<String, AttributeMap>>,
    pub secrets: NestedSecrets,
    /// The members that `suspicion` changes in an object of `known`.
    pub suspected: RefCell<HashMap<Occurrence, Vec<(String, Attribute)>>>,
    lowered: RefCell<HashMap<Position, Vec<Lowered>>>,
    /// For each cacheable object that is being lowered, the schemas visited inside it.
    visited: RefCell<Vec<BTreeSet<Position>>>,
    /// How often a schema became a JSON string because of its location.
    cuts: Cell<usize>,
}

/// A cached result, with all inputs that it depends on.
#[derive(Debug)]
struct Lowered {
    shapes: Shapes,
    /// The settings of the scope; see [`rules`].
    rules: (Updatable, ServerDefaults, Collections, usize),
    /// The nesting depth. At a greater one, a part of the object might exceed the depth limit.
    depth: usize,
    /// The levels that the budget left below the object, and whether deeper ones were cut.
    room: (usize, bool),
    /// The schemas inside the object. Nested in one of these, it would be recursive.
    visited: BTreeSet<Position>,
    attributes: Attributes,
    /// The number of attributes, for the budget.
    count: usize,
}

impl Objects {
    pub fn new(pinned: Pinned) -> Self {
        Self {
            pinned,
            ..Self::default()
        }
    }

    /// Records that the object being lowered contains `schema`.
    pub fn visit(&self, schema: &Schema) {
        let nests = matches!(
            schema.shape,
            Shape::Array(_) | Shape::Object(_) | Shape::Union(_)
        );
        if nests && let Some(visited) = self.visited.borrow_mut().last_mut() {
            visited.insert(schema.position.clone());
        }
    }

    /// Records that the objects being lowered depend on their location, and must not be cached.
    pub fn cut(&self) {
        self.cuts.set(self.cuts.get() + 1);
    }

    /// Returns the attributes of the object `schema` from the cache, or lowers and caches them. Either way they count
    /// against the budget of `inside`.
    pub fn lower(&self, api: &Api, schema: &Schema, shapes: &Shapes, inside: &Scope) -> Attributes {
        if schema.name().is_none() || !inside.is_ordinary() {
            return object::lower_nested(api, shapes, inside).into();
        }
        if let Some(known) = self.cached(schema, shapes, inside) {
            return known;
        }
        let before = (self.cuts.get(), inside.findings());
        let count_before = inside.budget.count();
        let cuts = inside.budget.cuts();
        self.visited.borrow_mut().push(BTreeSet::new());
        let mut attributes = object::lower_nested(api, shapes, inside).into();
        let visited = self.visited.borrow_mut().pop().unwrap_or_default();
        self.visit_all(&visited);
        if before != (self.cuts.get(), inside.findings()) || inside.budget.is_spent() {
            return attributes;
        }
        self.known.borrow_mut().unite_nested(&mut attributes);
        let mut all = self.lowered.borrow_mut();
        if all.len() >= MAX_SCHEMAS {
            all.clear();
        }
        let uses = all.entry(schema.position.clone()).or_default();
        uses.truncate(MAX_USES - 1);
        uses.insert(
            0,
            Lowered {
                shapes: shapes.clone(),
                rules: rules(inside),
                depth: inside.open.len(),
                room: (
                    inside.budget.room_below(inside.open.len()),
                    inside.budget.cuts() > cuts,
                ),
                visited,
                attributes: attributes.clone(),
                count: inside.budget.count() - count_before,
            },
        );
        attributes
    }

    fn cached(&self, schema: &Schema, shapes: &Shapes, inside: &Scope) -> Option<Attributes> {
        let all = self.lowered.borrow();
        let room = inside.budget.room_below(inside.open.len());
        let known = all.get(&schema.position)?.iter().find(|known| {
            known.rules == rules(inside)
                && (room == known.room.0 || room > known.room.0 && !known.room.1)
                && known.depth >= inside.open.len()
                && inside.open.iter().all(|open| !known.visited.contains(open))
                && known.shapes == *shapes
        })?;
        self.visit_all(&known.visited);
        inside.budget.take(known.count);
        inside.budget.cut(known.room.1);
        Some(known.attributes.clone())
    }

    fn visit_all(&self, inner: &BTreeSet<Position>) {
        if let Some(visited) = self.visited.borrow_mut().last_mut() {
            visited.extend(inner.iter().cloned());
        }
    }
}

fn rules(scope: &Scope) -> (Updatable, ServerDefaults, Collections, usize) {
    (
        scope.updatable,
        scope.server_defaults,
        scope.collections,
        scope.union_depth,
    )
}
