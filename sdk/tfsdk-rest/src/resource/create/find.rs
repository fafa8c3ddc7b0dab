//! Checks the id that a create returned against the `find` operation, which searches a list for the configured values.
//! A create may return the id of something else, and a delete by that id would wrongly report success.
//!
//! ```text
//! POST /drinks {"name": "Tea"} -> {"id": 900}                  the id of a job
//! GET /drinks/900              -> 404
//! GET /drinks                  -> [{"id": 7, "name": "Tea"}]   so the state gets id = 7
//! ```

use super::creation::{Creation, NewObject};
use crate::declaration::Operation;
use crate::resource::identity::likeness::Likeness;
use crate::resource::waiting::consistency;
use crate::resource::{identity, lookup, read};
use crate::value::look_up;
use tfsdk::Value;

/// A search of `list` for the value of `id_attribute`.
#[derive(Clone, Copy)]
pub(super) struct IdSearch {
    id_attribute: &'static str,
    list: &'static Operation,
}

/// `None` unless the API assigns the id, and the resource has both `find` and a read.
pub(super) fn id_search(creation: &Creation<'_>) -> Option<IdSearch> {
    let binding = creation.declaration.binding;
    let id = identity::own_id(creation.declaration)?;
    if !creation.is_assigned(id) || binding.read.is_none() {
        return None;
    }
    Some(IdSearch {
        id_attribute: id,
        list: binding.find?,
    })
}

/// Keeps the returned id if a read confirms it, or takes the one that `find` shows. Returns whether either did.
pub(super) async fn confirm_or_find(creation: &Creation<'_>, object: &mut NewObject) -> bool {
    let (declaration, exchange) = (creation.declaration, creation.exchange);
    let Some(search) = id_search(creation) else {
        return false;
    };
    let expected = creation.expected(object);
    let mut retries = consistency::read_retries(declaration, exchange);
    loop {
        let read = read::fetch_main(declaration, exchange, &object.state).await;
        let is_absent = matches!(read, Ok(None));
        let read = read.ok().flatten();
        if let Some(found) = &read
            && Likeness::of(
                declaration.attributes,
                search.id_attribute,
                &expected,
                &found.value,
            )
            .is_similar()
        {
            object.read = read;
            return true;
        }
        if let Some(listed_id) = listed_id(creation, search).await {
            if Some(&listed_id) == look_up(&object.state, search.id_attribute) {
                object.read = read;
            } else {
                object.replace_id(declaration, search.id_attribute, listed_id);
            }
            return true;
        }
        // Reads may lag behind the create, so a 404 is retried. That is not needed if a declared wait will poll the
        // object.
        let may_appear = is_absent && !creation.polls_object();
        if !may_appear || !retries.pause().await {
            return false;
        }
    }
}

/// The id of the one listed object that has the planned values and did not exist before the create.
async fn listed_id(creation: &Creation<'_>, search: IdSearch) -> Option<Value> {
    // After Ctrl-C, this exchange still has a grace period for its requests.
    let exchange = creation.exchange.confirming();
    let namesake = creation.before.namesake();
    let found = lookup::find::search(
        creation.declaration,
        &exchange,
        search.list,
        creation.plan,
        namesake,
    )
    .await;
    let found = found.ok()?.found()?;
    if creation.is_older(&found.value) {
        return None;
    }
    look_up(&found.value, search.id_attribute)
        .filter(|id| !id.is_null())
        .cloned()
}
