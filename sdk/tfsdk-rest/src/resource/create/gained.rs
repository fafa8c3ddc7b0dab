//! Identifies a new object as the only one that its list has gained, if `find` cannot search for it because an argument
//! is unset.
//!
//! ```text
//! GET  /drinks                    [{"id": 6, "size": 2}]
//! POST /drinks {"size": 3}        201, without a body; `find` needs `name`
//! GET  /drinks                    [{"id": 6, "size": 2}, {"id": 7, "size": 3}]    the id is 7
//! ```

use super::conflict::Before;
use super::creation::Creation;
use super::orphans;
use crate::declaration::Resource;
use crate::resource::lookup::find;
use crate::resource::write::Write;
use tfsdk::Value;

/// Whether `plan` lacks a value by which the resource's `find` searches.
pub(super) fn lacks_criteria(declaration: &'static Resource, plan: &Value) -> bool {
    let list = declaration.binding.find;
    list.is_some_and(|list| find::criteria(declaration.attributes, list, plan).is_err())
}

/// The object with the values of the create, if it is the only one that the complete list did not have before.
pub(super) async fn only_new_object(creation: &Creation<'_>) -> Option<Value> {
    let was_complete = matches!(
        creation.before,
        Before::Listed {
            is_complete: true,
            ..
        }
    );
    if !was_complete || !lacks_criteria(creation.declaration, creation.plan) {
        return None;
    }
    let create = Write::new(
        creation.resource,
        creation.exchange,
        creation.operation,
        creation.plan,
        creation.decision,
    );
    let mut found = orphans::find_orphans(create, &creation.before).await;
    (found.len() == 1).then(|| found.remove(0))
}
