//! How large one tree of attributes may become. Schemas that refer to each other make trees that
//! grow without bounds; what lies too deep in such a tree is given as JSON text.

use super::scope::Scope;
use super::{kind, object};
use crate::diagnostic::{Code, Diagnostic, Sink};
use crate::lower::field::per_body::Shapes;
use crate::model::AttributeMap;
use crate::openapi::Api;
use std::cell::Cell;
use std::rc::Rc;

/// So many attributes a resource or data source may have, at all levels together. Real ones that are
/// worth having stay below: a set of pods has 1,131, the largest application platform's app 2,312.
const MOST: usize = 4_000;
/// What the object itself has is never cut.
const SHALLOWEST: usize = 0;

/// What is left for one tree.
#[derive(Clone, Debug)]
pub struct Budget {
    /// Objects below this level are JSON text.
    deepest: usize,
    made: Rc<Cell<usize>>,
    most: usize,
    /// How often an object was below that level.
    cuts: Rc<Cell<usize>>,
}

impl Default for Budget {
    fn default() -> Self {
        Self {
            deepest: usize::MAX,
            made: Rc::default(),
            most: MOST,
            cuts: Rc::default(),
        }
    }
}

impl Budget {
    /// How many attributes there are so far.
    pub fn made(&self) -> usize {
        self.made.get()
    }

    /// How many levels there may be below this one.
    pub fn room_below(&self, level: usize) -> usize {
        match self.deepest {
            usize::MAX => usize::MAX,
            deepest => deepest.saturating_add(1).saturating_sub(level),
        }
    }

    pub fn cuts(&self) -> usize {
        self.cuts.get()
    }

    /// Notes that objects have become JSON text, if `is_cut`.
    pub fn cut(&self, is_cut: bool) {
        self.cuts.set(self.cuts.get() + usize::from(is_cut));
    }

    /// Counts attributes. False when there are too many: this tree will not be kept.
    pub fn take(&self, count: usize) -> bool {
        self.made.set(self.made.get() + count);
        !self.is_spent()
    }

    /// Whether an object inside so many others is JSON text.
    pub fn ends_at(&self, level: usize) -> bool {
        let ends = level > self.deepest;
        self.cut(ends);
        ends
    }

    /// Whether this tree will not be kept, so that nothing more need be put into it.
    pub fn is_spent(&self) -> bool {
        self.made.get() > self.most
    }
}

/// The attributes of an object as deep as the budget allows. The level is the same everywhere, so
/// that what is cut does not depend on the order of anything.
pub fn lower(
    api: &Api,
    shapes: &Shapes,
    scope: &mut Scope,
    resource: &str,
    sink: &mut Sink,
) -> AttributeMap {
    let attempt = |deepest: usize, most: usize| {
        let inside = Scope {
            budget: Budget {
                deepest,
                most,
                ..Budget::default()
            },
            dropped: Rc::default(),
            collisions: Rc::default(),
            contradictions: Rc::default(),
            notes: Rc::default(),
            likely: Rc::default(),
            ..scope.clone()
        };
        let attributes = object::lower(api, shapes, &inside);
        (attributes, inside)
    };
    let (mut attributes, mut inside) = attempt(usize::MAX, MOST);
    if inside.budget.is_spent() {
        // Each level multiplies the attributes, so the shallow attempts together cost less than one that fails.
        (attributes, inside) = attempt(SHALLOWEST, usize::MAX);
        for deepest in SHALLOWEST + 1..kind::DEEPEST {
            let deeper = attempt(deepest, MOST);
            if deeper.1.budget.is_spent() {
                break;
            }
            (attributes, inside) = deeper;
        }
    }
    // What has so many attributes of its own and no objects in it lacks nothing.
    if inside.budget.cuts() > 0 {
        // One message is enough for all of them.
        inside
            .notes
            .borrow_mut()
            .retain(|note| note.code != Code::Recursion);
        if let Some(schema) = shapes.first() {
            sink.push(
                Diagnostic::warning(
                    Code::TooLarge,
                    format!(
                        "`{resource}` would have more than {MOST} attributes, so its deeper \
                         objects become JSON strings"
                    ),
                )
                .at_value(&schema.position, "including all nested objects")
                .help(
                    "in the mapping, `ignore` unneeded attributes, or give them the `type` `json`",
                ),
            );
        }
    }
    *scope = inside;
    attributes
}
