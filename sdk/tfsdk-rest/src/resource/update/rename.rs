//! Checks an update that changes a name in the object's path: that the new name is free, and that it took effect.

use super::moved;
use crate::declaration::Resource;
use crate::exchange::Exchange;
use crate::failure::Failure;
use crate::resource::lookup::occupant;
use crate::resource::read;
use crate::value::{at, look_up, put};
use crate::wire;
use tfsdk::Value;
use tfsdk::resource::UpdateRequest;

/// The part of the identity that the plan changes.
fn renamed(declaration: &'static Resource, request: &UpdateRequest<'_>) -> Option<&'static str> {
    declaration.binding.read.as_ref()?;
    wire::identity(declaration).into_iter().find(|name| {
        let [new, old] = [request.plan, request.prior].map(|object| {
            look_up(object, name).filter(|one| one.is_wholly_known() && !one.is_null())
        });
        new.zip(old).is_some_and(|(new, old)| new != old)
    })
}

/// Fails if another object has the new name: the state would point to that one afterwards.
pub(super) async fn check_new_name(
    declaration: &'static Resource,
    exchange: &Exchange<'_>,
    request: &UpdateRequest<'_>,
) -> Result<(), Failure> {
    let Some(name) = renamed(declaration, request) else {
        return Ok(());
    };
    let Ok(Some(occupant)) = occupant::occupant(declaration, exchange, request.plan).await else {
        return Ok(());
    };
    // A server that ignores case, or redirects a former name, returns the object itself.
    let current = read::fetch(declaration, exchange, request.prior).await?;
    if current.is_none_or(|current| current.value == occupant.value) {
        return Ok(());
    }
    Err(Failure::new(format!(
        "Another object already has this `{name}`, so nothing was changed. Choose another \
         value, or delete that object first."
    )))
}

/// After a request that may have been applied: gives `state` the new name if the object is found only by that.
pub(super) async fn follow_doubtful_rename(
    declaration: &'static Resource,
    exchange: &Exchange<'_>,
    request: &UpdateRequest<'_>,
    state: &mut Value,
) {
    if let Some(name) = renamed(declaration, request) {
        if matches!(
            read::fetch(declaration, exchange, request.prior).await,
            Ok(None)
        ) && matches!(
            read::fetch(declaration, exchange, request.plan).await,
            Ok(Some(_))
        ) {
            put(state, name, at(request.plan, name).clone());
        }
    } else if let Ok(Some(moved)) =
        moved::locate_renamed(declaration, exchange, request.plan, request.prior).await
    {
        for name in wire::identity(declaration) {
            if at(request.plan, name).is_unknown() && !at(&moved, name).is_null() {
                put(state, name, at(&moved, name).clone());
            }
        }
    }
}

/// Keeps the old name in the state if the server accepted the update and did not rename the object.
pub(super) async fn confirm_rename(
    declaration: &'static Resource,
    exchange: &Exchange<'_>,
    request: &UpdateRequest<'_>,
    state: &mut Value,
) -> Result<(), Failure> {
    let Some(name) = renamed(declaration, request) else {
        return Ok(());
    };
    if matches!(
        read::fetch(declaration, exchange, request.plan).await,
        Ok(Some(_))
    ) {
        return Ok(());
    }
    let old = look_up(request.prior, name).cloned().unwrap_or_default();
    let found = read::fetch(declaration, exchange, request.prior).await;
    let is_unchanged = matches!(&found, Ok(Some(found)) if look_up(&found.value, name).is_none_or(|now| *now == old || now.is_null()));
    if !is_unchanged {
        return Ok(());
    }
    put(state, name, old);
    Err(Failure::new(format!(
        "The API accepted the update, but the object still has its old `{name}`. Restore \
             that value in the configuration, or destroy and recreate the object with \
             `terraform apply -replace=ADDRESS`."
    )))
}
