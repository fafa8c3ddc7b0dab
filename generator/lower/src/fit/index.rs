//! Finds the operations of a model in the document, by method and path.

use crate::infer;
use crate::model;
use crate::openapi::{self, Api, Location, Operation, Written};
use std::collections::BTreeMap;
use tfsdk_conventions::Template;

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
            let (method, path) = spelled(operation);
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

/// The method and path by which the model knows the operation.
pub fn spelled(operation: &Operation) -> (model::Method, String) {
    (method(operation.method), path(operation))
}

/// The path template for the runtime: parameter styles are written out, and `{name+}` may span several segments.
pub fn path(operation: &Operation) -> String {
    let path = operation.path.split('#').next().unwrap_or_default();
    Template::new(path).fill(|written| {
        let (name, slashes) = openapi::catch_all(written);
        let declared = operation.parameter_in(Location::Path, name);
        match declared.map(|parameter| parameter.written) {
            _ if slashes => format!("{{{name}+}}"),
            Some(Written::Slashes) => format!("{{{name}+}}"),
            Some(Written::Label) => format!(".{{{name}}}"),
            Some(Written::Matrix) => format!(";{name}={{{name}}}"),
            Some(Written::Plain) | None => format!("{{{name}}}"),
        }
    })
}

pub fn method(method: openapi::Method) -> model::Method {
    match method {
        openapi::Method::Get => model::Method::Get,
        openapi::Method::Post => model::Method::Post,
        openapi::Method::Put => model::Method::Put,
        openapi::Method::Patch => model::Method::Patch,
        openapi::Method::Delete => model::Method::Delete,
    }
}
