//! Finds the operations of a previous model in the current document, by method and path.

use crate::infer;
use crate::lower::reference::operation_index;
use crate::model;
use crate::openapi::{Api, Operation};
use std::collections::BTreeMap;

/// Indexes into [`Api::operations`].
#[derive(Default)]
pub struct Index {
    by_path: BTreeMap<(model::Method, String), Vec<usize>>,
    /// By the path without its parameter names.
    by_key: BTreeMap<(model::Method, String), Vec<usize>>,
}

impl Index {
    pub fn new(api: &Api) -> Self {
        let mut all = Self::default();
        for (index, operation) in api.operations.iter().enumerate() {
            let (method, path) = operation_index::spelled(operation);
            all.by_key
                .entry((method, infer::key(&path)))
                .or_default()
                .push(index);
            all.by_path.entry((method, path)).or_default().push(index);
        }
        all
    }

    /// The operations that match `call`. Several match if their paths differ only in a fragment, or only in parameter
    /// names of which none are those of `call`.
    pub fn all(&self, call: &model::Operation) -> &[usize] {
        let found = self.by_path.get(&(call.method, call.path.clone()));
        let found = found.or_else(|| self.by_key.get(&(call.method, infer::key(&call.path))));
        found.map_or(&[], Vec::as_slice)
    }

    /// `None` if the document has no such operation, or if several could be meant.
    pub fn find(&self, call: &model::Operation) -> Option<usize> {
        match self.all(call) {
            [only] => Some(*only),
            _ => None,
        }
    }

    pub fn operation<'a>(&self, api: &'a Api, call: &model::Operation) -> Option<&'a Operation> {
        Some(&api.operations[self.find(call)?])
    }
}

pub fn is_same_call(one: &model::Operation, other: &model::Operation) -> bool {
    one.method == other.method && infer::key(&one.path) == infer::key(&other.path)
}
