//! Decides which tasks a write starts: those that the mapping's `defaults.wait` describes, or else those of
//! which the document leaves no doubt, or which it calls tasks.

use crate::infer::long_running::tasks::{self, Task};
use crate::lower::context::Context;
use crate::model::Operations;
use crate::openapi::{Operation, Schema};

/// `object` is the schema of the object that `call` writes.
pub fn started_by(context: Context<'_>, call: &Operation, object: &Schema) -> Vec<Task> {
    let Context { api, mapping, .. } = context;
    let stated = mapping.default_waits().iter();
    let mut all =
        Vec::from_iter(stated.filter_map(|wait| tasks::stated(api, call, object, &wait.value)));
    if all.is_empty() {
        all = tasks::find(api, call, object);
        // An unclear state keeps the provider polling, and is never a success.
        all.retain(|task| task.doubt.is_none() || task.is_named);
    }
    if all.is_empty() {
        all.extend(crate::infer::long_running::bare_id::find(api, call, object));
    }
    all
}

/// The task that `call` returns in place of the object.
pub fn in_place_of_object(context: Context<'_>, call: &Operation, object: &Schema) -> Option<Task> {
    let mut all = started_by(context, call, object).into_iter();
    all.find(|task| task.is_alone)
}

/// The task for an object that is read in its parent's list works on the parent.
pub fn names_parent(operations: &Operations) -> bool {
    let is_listed = operations
        .read
        .as_ref()
        .is_none_or(|read| !read.among.is_empty());
    is_listed && !operations.create.path_parameters.is_empty()
}
