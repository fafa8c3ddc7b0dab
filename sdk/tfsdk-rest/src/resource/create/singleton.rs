//! Gives the first write of a singleton what only its read returns: its version, and the id at which it is written, as in
//! `PUT /yards/{yard}/rule/{id}` after `GET /yards/{yard}/rule`.

use crate::declaration::{Body, IfMatch, Operation, Presence, Resource};
use crate::exchange::Exchange;
use crate::failure::Failure;
use crate::resource::lookup::in_list::in_path;
use crate::resource::preserve::read_first;
use crate::resource::write::{self, Write};
use crate::resource::{identity, read};
use crate::value::{at, declared, places, pointer, put};
use crate::wire;
use crate::wire::request::encoded;
use crate::wire::request::kept::{Kept, Reason};
use tfsdk::Value;
use tfsdk_conventions::Template;
use tfsdk_conventions::placeholder;

/// The attributes by which the create addresses the object, and whose values come from the read.
pub(crate) fn ids_from_read(declaration: &'static Resource) -> Vec<&'static str> {
    let binding = declaration.binding;
    let is_single = binding
        .read
        .as_ref()
        .is_some_and(|read| read.among.is_empty() && !Template::new(read.path).ends_in_parameter());
    let Some(create) = binding.create.as_ref().filter(|_| is_single) else {
        return Vec::new();
    };
    let (identity, in_path) = (wire::identity(declaration), in_path(declaration, create));
    let is_from_read = |name: &&'static str| {
        declared(declaration.attributes, name).is_some_and(|attribute| {
            let is_assigned = attribute.presence == Presence::Computed
                || attribute.may_be_computed() && in_path.contains(name);
            is_assigned && attribute.returned && !identity.contains(name)
        }) && binding.from_provider.iter().all(|(own, _)| own != name)
    };
    let used = write::parameters(declaration, create).chain(in_template(create));
    used.filter(is_from_read).collect()
}

/// `plan` with those ids; `None` if it lacks none.
pub(super) async fn with_ids_from_read(
    declaration: &'static Resource,
    exchange: &Exchange<'_>,
    plan: &Value,
) -> Result<Option<Value>, Failure> {
    let mut names = ids_from_read(declaration);
    names.retain(|name| at(plan, name).is_unknown());
    if names.is_empty() || !identity::missing_identity(declaration, plan).is_empty() {
        return Ok(None);
    }
    let found = read::fetch_main(declaration, exchange, plan)
        .await
        .map_err(|failure| {
            failure.and("The provider must read the object before writing it. Nothing was changed.")
        })?;
    let (found, mut completed) = (found.map(|found| found.value), plan.clone());
    for name in names {
        let id = found.as_ref().map(|found| at(found, name));
        let id = id.filter(|id| !id.is_null()).ok_or_else(|| {
            Failure::new(format!(
                "The object is written at its `{name}`, but the read returns none{}. Nothing was changed. Check \
                 that the object and its parent exist.",
                identity::shown_ids(declaration, exchange, plan)
            ))
        })?;
        put(&mut completed, name, id.clone());
    }
    Ok(Some(completed))
}

/// If the create is the update's operation, reads the object as an update does, and sends its version back.
pub(super) async fn build_on_singleton(write: Write<'_>) {
    let Some(update) = write.exchange.update_behind(write.operation) else {
        return;
    };
    read_first::read_baseline(write).await;
    let read = write.exchange.pre_read().latest();
    if let (Some(IfMatch::Field(address)), Some(read)) = (update.if_match, read) {
        let version = version_in(write.resource.declaration, &read.value, address);
        write.exchange.pre_read().keep(version);
    }
}

fn version_in(declaration: &'static Resource, object: &Value, address: &str) -> Option<Kept> {
    let chain = places::chain(declaration.attributes, address);
    let version = encoded(&chain.last()?.kind, at(object, address))?;
    let place = String::from_iter(chain.into_iter().map(pointer::in_request));
    (!version.is_null()).then(|| Kept::new(place, version, Reason::Demanded))
}

fn in_template(operation: &Operation) -> impl Iterator<Item = &'static str> {
    placeholder::in_template(match operation.body {
        Body::Fixed(text) => text,
        _ => "",
    })
}
