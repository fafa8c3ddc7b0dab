//! Caches lowered nested objects. A document may use one named schema in hundreds of places, and in most of them it
//! becomes the same attributes.
//!
//! A result is reused only if it does not depend on its location and caused no diagnostic, so the cache never changes
//! the model. A new field of `Scope` that affects attributes belongs in [`rules`].

use super::scope::{Scope, Updatable};
use super::{kind, object};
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
use std::rc::Rc;

/// The most schemas in the cache; each keeps its converted schemas alive.
const MAX_SCHEMAS: usize = 1_000;
/// The most results for one schema.
const MAX_USES: usize = 8;

/// The identity of an object, the name of the attribute that has it, and the identity of its counterpart in a resource.
type Occurrence = (usize, String, Option<usize>);

/// Depends only on the document, so trials share it.
type OfDocument = Rc<OnceCell<BTreeSet<String>>>;

/// The caches that all resources and data sources share while they are lowered.
#[derive(Debug, Default)]
pub struct Objects {
    /// The distinct objects of the model so far.
    pub known: RefCell<Known>,
    /// The names of the previous model.
    pub pinned: Pinned,
    /// The nouns of the API's collections.
    pub collections: OfDocument,
    /// The descriptions of the named object schemas.
    pub descriptions: OfDocument,
    /// The descriptions that unrelated schemas share.
    pub shared_descriptions: OfDocument,
    pub targets: Targets,
    /// By resource, the whole form of the top-level attributes that it lacks or has only in part.
    pub only_in_data_source: RefCell<HashMap<String, AttributeMap>>,
    pub secrets: NestedSecrets,
    /// The members that `suspicion` changes in an object of `known`.
    pub suspected: RefCell<HashMap<Occurrence, Vec<(String, Attribute)>>>,
    lowered: RefCell<HashMap<Position, Vec<Lowered>>>,
    /// For each cacheable object that is being lowered, what has been visited inside it.
    visited: RefCell<Vec<Visited>>,
    /// How often a schema became a JSON string because of its location.
    cuts: Cell<usize>,
}

#[derive(Debug, Default)]
struct Visited {
    schemas: BTreeSet<Position>,
    /// The greatest nesting level of a value.
    deepest: usize,
}

/// A cached result, with all inputs that it depends on.
#[derive(Debug)]
struct Lowered {
    shapes: Shapes,
    /// The settings of the scope; see [`rules`].
    rules: (Updatable, ServerDefaults, Collections, usize),
    /// The levels below the object, which must fit into the depth limit.
    height: usize,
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

    /// Empty caches for another lowering of the same document.
    pub fn fresh(&self, pinned: Pinned) -> Rc<Self> {
        Rc::new(Self {
            collections: self.collections.clone(),
            descriptions: self.descriptions.clone(),
            shared_descriptions: self.shared_descriptions.clone(),
            ..Self::new(pinned)
        })
    }

    /// Records that the object being lowered contains `schema` at this nesting `level`.
    pub fn visit(&self, schema: &Schema, level: usize) {
        let nests = matches!(
            schema.shape,
            Shape::Array(_) | Shape::Object(_) | Shape::Union(_)
        );
        self.visit_all(nests.then_some(&schema.position), level);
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
        self.visited.borrow_mut().push(Visited::default());
        let mut attributes = object::lower_nested(api, shapes, inside).into();
        let visited = self.visited.borrow_mut().pop().unwrap_or_default();
        self.visit_all(&visited.schemas, visited.deepest);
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
                height: visited.deepest.saturating_sub(inside.open.len()),
                room: (
                    inside.budget.room_below(inside.open.len()),
                    inside.budget.cuts() > cuts,
                ),
                visited: visited.schemas,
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
                && inside.open.len() + known.height <= kind::DEEPEST
                && inside.open.iter().all(|open| !known.visited.contains(open))
                && known.shapes == *shapes
        })?;
        self.visit_all(&known.visited, inside.open.len() + known.height);
        inside.budget.take(known.count);
        inside.budget.cut(known.room.1);
        Some(known.attributes.clone())
    }

    fn visit_all<'a>(&self, schemas: impl IntoIterator<Item = &'a Position>, deepest: usize) {
        if let Some(visited) = self.visited.borrow_mut().last_mut() {
            visited.schemas.extend(schemas.into_iter().cloned());
            visited.deepest = visited.deepest.max(deepest);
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
