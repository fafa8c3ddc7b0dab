//! Guards an update that changes a name in the object's path, by reading both paths. The state must end up with the name
//! under which the object is found.
//!
//! | When | `GET /pets/old` | `GET /pets/new` | Result |
//! | --- | --- | --- | --- |
//! | Before the update | The object | Another object | An error, and no write |
//! | After it was accepted | The object | 404 | An error, and the state keeps `old` |
//! | After a 5xx or no response | 404 | The object | The state gets `new` |

use super::{Update, moved};
use crate::failure::Failure;
use crate::resource::lookup::occupant;
use crate::resource::read;
use crate::value::{at, look_up, put};
use crate::wire;
use crate::wire::response::Decoded;
use tfsdk::Value;

/// Fails if another object has the new name: the state would point to that one afterwards.
pub(super) async fn check_new_name(update: Update<'_>) -> Result<(), Failure> {
    let Some(name) = renamed_key(update) else {
        return Ok(());
    };
    let lookup = occupant::occupant(
        update.resource.declaration,
        update.exchange,
        update.request.plan,
    )
    .await;
    // If the lookup fails, the update is sent, and the server decides.
    let Ok(Some(occupant)) = lookup else {
        return Ok(());
    };
    // A server that ignores case, or redirects a former name, returns the object itself under the new name. If the old
    // name finds nothing, the object may have been renamed already.
    let own_object = read_by_old_name(update).await?;
    if own_object.is_none_or(|own_object| own_object.value == occupant.value) {
        return Ok(());
    }
    Err(Failure::new(format!(
        "Another object already has this `{name}`, so nothing was changed. Choose another \
         value, or delete that object first."
    )))
}

/// Keeps the old name in `state` if the server has accepted the update and has not renamed the object.
pub(super) async fn confirm_rename(update: Update<'_>, state: &mut Value) -> Result<(), Failure> {
    let Some(name) = renamed_key(update) else {
        return Ok(());
    };
    if let Ok(Some(_)) = read_by_new_name(update).await {
        return Ok(());
    }
    let Ok(Some(found)) = read_by_old_name(update).await else {
        return Ok(());
    };
    let (old, returned) = (at(update.request.prior, name), at(&found.value, name));
    // The old path may redirect to the renamed object.
    if !returned.is_null() && returned != old {
        return Ok(());
    }
    put(state, name, old.clone());
    Err(Failure::new(format!(
        "The API accepted the update, but the object still has its old `{name}`. Restore \
         that value in the configuration, or destroy and recreate the object with \
         `terraform apply -replace=ADDRESS`."
    )))
}

/// After a request that may have been applied, gives `state` the new name or id if the object is found only by that.
pub(super) async fn follow_doubtful_rename(update: Update<'_>, state: &mut Value) {
    let (declaration, plan) = (update.resource.declaration, update.request.plan);
    if let Some(name) = renamed_key(update) {
        let is_old_name_gone = matches!(read_by_old_name(update).await, Ok(None));
        if is_old_name_gone && matches!(read_by_new_name(update).await, Ok(Some(_))) {
            put(state, name, at(plan, name).clone());
        }
    } else if let Ok(Some(moved)) = moved::locate_renamed(update).await {
        // No configured key changes, but the server may have derived a new id, such as a slug. The plan has that as
        // unknown.
        for name in wire::identity(declaration) {
            if at(plan, name).is_unknown() && !at(&moved, name).is_null() {
                put(state, name, at(&moved, name).clone());
            }
        }
    }
}

/// The key to which the plan gives another known value. `None` also if the resource has no read.
fn renamed_key(update: Update<'_>) -> Option<&'static str> {
    let declaration = update.resource.declaration;
    declaration.binding.read.as_ref()?;
    let is_known = |value: &Value| value.is_wholly_known() && !value.is_null();
    wire::identity(declaration).into_iter().find(|name| {
        match (
            look_up(update.request.prior, name),
            look_up(update.request.plan, name),
        ) {
            (Some(old), Some(new)) => is_known(old) && is_known(new) && old != new,
            _ => false,
        }
    })
}

async fn read_by_old_name(update: Update<'_>) -> Result<Option<Decoded>, Failure> {
    read::fetch(
        update.resource.declaration,
        update.exchange,
        update.request.prior,
    )
    .await
}

async fn read_by_new_name(update: Update<'_>) -> Result<Option<Decoded>, Failure> {
    read::fetch(
        update.resource.declaration,
        update.exchange,
        update.request.plan,
    )
    .await
}
