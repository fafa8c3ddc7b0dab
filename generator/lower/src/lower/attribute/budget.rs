//! Limits the size of one type's attribute tree. Schemas that refer to each other expand without bounds, so objects
//! below some depth become JSON strings ("are cut").

use super::scope::Scope;
use super::{kind, object};
use crate::diagnostic::{Code, Diagnostic, Sink};
use crate::lower::field::per_body::Shapes;
use crate::model::AttributeMap;
use crate::openapi::Api;
use std::cell::Cell;
use std::rc::Rc;

/// The limit for one resource or data source, over all levels. Useful real ones stay below it: a set of pods has 1,131,
/// the largest application platform's app 2,312.
const MAX_ATTRIBUTES: usize = 4_000;
/// Top-level attributes are never cut.
const SHALLOWEST: usize = 0;

/// The depth limit and the attribute count of one attempt to lower a tree.
#[derive(Clone, Debug)]
pub struct Budget {
    /// Objects below this level are JSON text.
    deepest: usize,
    count: Rc<Cell<usize>>,
    limit: usize,
    /// How many objects were cut.
    cuts: Rc<Cell<usize>>,
}

impl Default for Budget {
    fn default() -> Self {
        Self {
            deepest: usize::MAX,
            count: Rc::default(),
            limit: MAX_ATTRIBUTES,
            cuts: Rc::default(),
        }
    }
}

impl Budget {
    /// The number of attributes lowered so far.
    pub fn count(&self) -> usize {
        self.count.get()
    }

    /// How many more nesting levels are allowed below `level`.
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

    /// Adds to the attribute count. Returns false once it exceeds the limit.
    pub fn take(&self, count: usize) -> bool {
        self.count.set(self.count.get() + count);
        !self.is_spent()
    }

    /// Whether an object at nesting `level` becomes a JSON string. Counts the cut.
    pub fn ends_at(&self, level: usize) -> bool {
        let ends = level > self.deepest;
        self.cut(ends);
        ends
    }

    /// Whether the limit is exceeded, so that this attempt will be discarded.
    pub fn is_spent(&self) -> bool {
        self.count.get() > self.limit
    }
}

/// Lowers an object's attributes as deep as the limit allows. The depth is the same in every branch, so the result does
/// not depend on the order of properties.
pub fn lower(
    api: &Api,
    shapes: &Shapes,
    scope: &mut Scope,
    resource: &str,
    sink: &mut Sink,
) -> AttributeMap {
    let attempt = |deepest: usize, limit: usize| {
        let inside = Scope {
            budget: Budget {
                deepest,
                limit,
                ..Budget::default()
            },
            dropped: Rc::default(),
            collisions: Rc::default(),
            contradictions: Rc::default(),
            notes: Rc::default(),
            ..scope.clone()
        };
        let attributes = object::lower(api, shapes, &inside);
        (attributes, inside)
    };
    let (mut attributes, mut inside) = attempt(usize::MAX, MAX_ATTRIBUTES);
    if inside.budget.is_spent() {
        // Each level multiplies the attributes, so the shallow attempts together cost less than one that fails.
        (attributes, inside) = attempt(SHALLOWEST, usize::MAX);
        for deepest in SHALLOWEST + 1..kind::DEEPEST {
            let deeper = attempt(deepest, MAX_ATTRIBUTES);
            if deeper.1.budget.is_spent() {
                break;
            }
            (attributes, inside) = deeper;
        }
    }
    // A flat object loses nothing, however many attributes it has.
    if inside.budget.cuts() > 0 {
        // This warning replaces those about recursion.
        inside
            .notes
            .borrow_mut()
            .retain(|note| note.code != Code::Recursion);
        if let Some(schema) = shapes.first() {
            sink.push(
                Diagnostic::warning(
                    Code::TooLarge,
                    format!(
                        "`{resource}` would have more than {MAX_ATTRIBUTES} attributes, so its deeper \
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
