//! Decides which resources can be refreshed from one shared list request, instead of one read for each object.

use super::{IfMatch, Method, Operation, Resource, Then};

impl Resource {
    /// The list operation, if a `list` block can supply its parents, which excludes `metadata.namespace`.
    pub fn queryable_list(&self) -> Option<&Operation> {
        let list = self.operations.list.as_ref()?;
        let mut parents = list.path_parameters.values();
        parents.all(|name| !name.contains('.')).then_some(list)
    }

    /// Why each object needs its own read, whatever its list returns.
    pub fn why_read_singly(&self) -> Option<&'static str> {
        let operations = &self.operations;
        let (Some(read), Some(list)) = (&operations.read, &operations.list) else {
            return Some("it lacks a read, or a list whose elements have their ids");
        };
        let mut writes = (operations.update.iter())
            .chain(&operations.delete)
            .chain(operations.then.iter().map(|then| &then.call));
        if read.method != Method::Get || list.method != Method::Get {
            Some("its read or its list is not a `GET`")
        } else if !self.hooks.is_empty() {
            Some("it has hooks")
        } else if operations.then.iter().any(Then::is_read) {
            Some("it has further reads")
        } else if writes.any(|one| matches!(one.if_match, Some(IfMatch::Known | IfMatch::Needed))) {
            Some("its writes need the `ETag` of a read")
        } else {
            None
        }
    }
}
