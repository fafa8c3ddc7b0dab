//! Checks the id that a create returned against the `find` operation, which searches a list for the configured values.
//! A create may return the id of something else, and a delete by that id would wrongly report success.

use super::Creation;
use super::confirm::{self, expected};
use super::identify::NewObject;
use super::response::is_unknown_in;
use crate::declaration::Operation;
use crate::declaration::Resource;
use crate::resource::identity::evidence::Likeness;
use crate::resource::waiting::consistency;
use crate::resource::{lookup, read};
use crate::value::{look_up, put_into};
use crate::wire;
use tfsdk::Value;

/// The id attribute and the `find` operation, if the server assigns the id and there is also a read.
pub(super) fn findable(
    declaration: &'static Resource,
    plan: &Value,
) -> Option<(&'static str, &'static Operation)> {
    let binding = declaration.binding;
    let name = wire::identity(declaration)
        .pop()
        .filter(|id| is_unknown_in(plan, id))?;
    Some((name, binding.find.filter(|_| binding.read.is_some())?))
}

/// Keeps the returned id if a read confirms it, or takes the one that `find` shows. Returns whether either did.
pub(super) async fn confirm_or_find(creation: &Creation<'_>, object: &mut NewObject) -> bool {
    let declaration = creation.resource.declaration;
    let (exchange, plan) = (creation.exchange, creation.request.plan);
    let Some((name, list)) = findable(declaration, plan) else {
        return false;
    };
    let (attributes, expected) = (declaration.attributes, expected(creation, object));
    let is_awaited = confirm::polls_new_object(declaration);
    let mut retries = consistency::read_retries(declaration, exchange);
    loop {
        let read = read::fetch_main(declaration, exchange, &object.state).await;
        let is_absent = matches!(read, Ok(None));
        let read = read.ok().flatten();
        let is_confirmed = read.as_ref().is_some_and(|read| {
            let likeness = Likeness::of(attributes, name, &expected, &read.value);
            likeness.same > 0 && !likeness.is_another()
        });
        if is_confirmed {
            object.read = read;
            return true;
        }
        let except = creation.before.namesake();
        let found =
            lookup::find::search(declaration, &exchange.confirming(), list, plan, except).await;
        let found = found.ok().and_then(|one| one.found());
        let found = found.filter(|one| !creation.is_older(&one.value));
        let id = found.as_ref().and_then(|one| look_up(&one.value, name));
        match id.filter(|id| !id.is_null()) {
            Some(id) if Some(id) == look_up(&object.state, name) => {
                object.read = read;
                return true;
            }
            Some(id) => {
                put_into(attributes, &mut object.state, name, id.clone());
                (object.returned, object.read) = (None, None);
                return true;
            }
            None if is_absent && !is_awaited && retries.pause().await => {}
            None => return false,
        }
    }
}
