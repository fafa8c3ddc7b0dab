//! Finds the requests that `exact_writes: false` changes. No request depends on the result: review records, and models up
//! to format 5, have `writes.exact: true` only for a resource with such a request.

use super::{Body, Method, Operation, Resource, Then, ThenRole, When};

impl Resource {
    pub fn depends_on_exact_writes(&self) -> bool {
        let mut follow_ups = self.operations.then.iter();
        let mut update = self.operations.update.iter();
        follow_ups.any(|then| self.is_changed_follow_up(then))
            || update.any(|update| {
                self.is_listed_patch(update) || (is_whole(update) && !self.versions.is_empty())
            })
    }

    fn is_changed_follow_up(&self, then: &Then) -> bool {
        if matches!(then.role, ThenRole::Switch(_) | ThenRole::Read(_)) {
            return false;
        }
        if then.when.is_of_deletion() {
            return then.when == When::BeforeDelete;
        }
        let carried = then.carried();
        // A request for one value is sent only when that changes.
        if carried.len() < 2 {
            return false;
        }
        let has_secret = carried
            .iter()
            .any(|address| self.versions.contains_key(*address));
        self.is_listed_patch(&then.call) || (is_whole(&then.call) && has_secret)
    }

    /// Whether it is a `PATCH` whose body names several attributes, as `body: [name, size]` does.
    fn is_listed_patch(&self, operation: &Operation) -> bool {
        let listed = match &operation.body {
            Body::Only(names) => names.len(),
            Body::Fixed(template) => super::mentioned(template)
                .iter()
                .filter(|name| self.attributes.contains_key(**name))
                .count(),
            _ => 0,
        };
        operation.method == Method::Patch && listed > 1
    }
}

fn is_whole(operation: &Operation) -> bool {
    match operation.body {
        Body::Full | Body::Echo => true,
        Body::Changed | Body::JsonPatch | Body::None => false,
        _ => operation.method != Method::Patch,
    }
}
