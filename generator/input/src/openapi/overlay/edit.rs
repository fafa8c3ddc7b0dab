//! Selects, removes and updates the nodes of one document, and records where each new node was written.

use super::action::Query;
use super::{cost, error};
use crate::diagnostic::Diagnostic;
use crate::source::{Pointer, Position, Sources, Tree};
use serde_json::Value;
use std::cmp::Reverse;

/// The most values that all copies may add to a document. A copy of an ancestor doubles it.
const MAX_COPIED: usize = 200_000;
/// The deepest level that a copy may reach.
const MAX_DEPTH: usize = 128;

/// A document being edited: the exact `tree`, and a copy as `value` for JSONPath queries.
pub struct Document {
    pub file: usize,
    tree: Tree,
    value: Value,
    is_changed: bool,
    copied: usize,
}

/// How values are merged.
#[derive(Clone, Copy)]
pub struct Update<'a> {
    pub sources: &'a Sources,
    /// Whether a property may not be replaced by one of another type, unless both are scalars.
    pub is_strict: bool,
}

/// A node and a value that cannot be merged, with their types.
pub struct Mismatch {
    pub pointer: Pointer,
    pub target: &'static str,
    pub update: &'static str,
}

impl Document {
    pub fn new(sources: &Sources, file: usize) -> Self {
        let tree = sources.file(file).tree.clone();
        Self {
            file,
            value: tree.to_value(),
            tree,
            is_changed: false,
            copied: 0,
        }
    }

    pub fn save(self, sources: &Sources) {
        if self.is_changed {
            sources.replace(self.file, self.tree);
        }
    }

    pub fn at(&self, pointer: &Pointer) -> Option<&Tree> {
        self.tree.at(pointer)
    }

    /// The selected nodes, each once. Elements come from the last to the first, so that a removal moves none of them.
    pub fn select(&self, query: &Query) -> Result<Vec<Pointer>, Box<Diagnostic>> {
        if query.cost.is_too_wide(&self.tree) {
            let message = format!(
                "the JSONPath in `{}` would visit too many values: the limit is {}",
                query.place.pointer.last(),
                cost::MAX_VISITS
            );
            let help =
                "write a more specific path, such as `$.paths.*.get`, or use fewer `..` and `*`";
            return Err(error(&query.place, message, help));
        }
        let mut found: Vec<Pointer> = query
            .path
            .query_located(&self.value)
            .locations()
            .map(|location| Pointer::parse(&location.to_json_pointer()))
            .collect();
        found.sort_by_cached_key(|pointer| {
            let segments = pointer.segments();
            let key: Vec<(Option<usize>, String)> =
                segments.map(|text| (text.parse().ok(), text)).collect();
            Reverse(key)
        });
        found.dedup();
        Ok(found)
    }

    /// The node at `source`, unless its copies at the `targets` would exceed a limit.
    pub fn copy(&mut self, source: &Pointer, targets: &[Pointer]) -> Option<Tree> {
        let node = self.tree.at(source)?;
        let (count, depth) = size(node);
        let deepest = targets
            .iter()
            .map(|target| target.segments().count())
            .max()?;
        self.copied = self
            .copied
            .saturating_add(count.saturating_mul(targets.len()));
        (self.copied <= MAX_COPIED && deepest + depth <= MAX_DEPTH).then(|| node.clone())
    }

    pub fn remove(&mut self, sources: &Sources, pointer: &Pointer) {
        let length = match self.tree.at(&pointer.parent()) {
            Some(Tree::Array(elements)) => Some(elements.len()),
            _ => None,
        };
        if self.tree.remove(pointer) {
            let gone = Position {
                file: self.file,
                pointer: pointer.clone(),
            };
            sources.ungraft(&gone, length);
            self.refresh(&pointer.parent());
        }
    }

    /// Merges `value`, which was written at `origin`, into the node at `pointer`. A list also takes a single element.
    pub fn update(
        &mut self,
        update: Update<'_>,
        pointer: &Pointer,
        value: &Tree,
        origin: &Position,
    ) -> Result<(), Mismatch> {
        let here = Position {
            file: self.file,
            pointer: pointer.clone(),
        };
        let Some(target) = self.tree.at_mut(pointer) else {
            return Ok(());
        };
        let merged = match target {
            Tree::Array(elements) if !matches!(value, Tree::Array(_)) => {
                update.append(elements, &here, value, origin.clone());
                Ok(())
            }
            target if can_merge(target, value) => update.merge(target, &here, value, origin),
            target => Err(Mismatch::of(&here, target, value)),
        };
        self.refresh(pointer);
        merged
    }

    /// Copies a changed node from `tree` to `value`.
    fn refresh(&mut self, pointer: &Pointer) {
        self.is_changed = true;
        let changed = self.tree.at(pointer).map(Tree::to_value);
        if let (Some(place), Some(changed)) = (self.value.pointer_mut(pointer.as_str()), changed) {
            *place = changed;
        }
    }
}

impl Update<'_> {
    /// Merges objects by member, concatenates lists, and replaces anything else.
    fn merge(
        self,
        target: &mut Tree,
        here: &Position,
        value: &Tree,
        origin: &Position,
    ) -> Result<(), Mismatch> {
        match (target, value) {
            (Tree::Object(members), Tree::Object(values)) => {
                for (name, value) in values {
                    let (here, origin) = (here.child(name), origin.child(name));
                    match members.iter_mut().find(|(known, _)| known == name) {
                        Some((_, target)) => self.merge(target, &here, value, &origin)?,
                        None => {
                            self.sources.graft(here, origin);
                            members.push((name.clone(), value.clone()));
                        }
                    }
                }
            }
            (Tree::Array(elements), Tree::Array(_)) => {
                for (element, origin) in value.elements_at(origin) {
                    self.append(elements, here, element, origin);
                }
            }
            (target, value) if self.is_strict && !can_merge(target, value) => {
                return Err(Mismatch::of(here, target, value));
            }
            (target, value) => {
                self.sources.graft(here.clone(), origin.clone());
                *target = value.clone();
            }
        }
        Ok(())
    }

    fn append(self, elements: &mut Vec<Tree>, list: &Position, value: &Tree, origin: Position) {
        let here = list.child(&elements.len().to_string());
        self.sources.graft(here, origin);
        elements.push(value.clone());
    }
}

impl Mismatch {
    fn of(here: &Position, target: &Tree, value: &Tree) -> Self {
        Self {
            pointer: here.pointer.clone(),
            target: target.kind(),
            update: value.kind(),
        }
    }
}

/// Whether both are objects, lists or scalars.
fn can_merge(target: &Tree, value: &Tree) -> bool {
    let kind = |node: &Tree| {
        (
            matches!(node, Tree::Object(_)),
            matches!(node, Tree::Array(_)),
        )
    };
    kind(target) == kind(value)
}

/// The number of values in `node`, and of its levels.
fn size(node: &Tree) -> (usize, usize) {
    let members = node.members().iter().map(|(_, member)| member);
    let (mut count, mut depth) = (1, 1);
    for (inner_count, inner_depth) in members.chain(node.elements()).map(size) {
        count += inner_count;
        depth = usize::max(depth, inner_depth + 1);
    }
    (count, depth)
}
