//! Prepares the first write of a singleton, an object that always exists. The write may need three things that only a
//! read returns: the id in its path (`with_ids_from_read`), the values that the configuration does not set
//! (`read_unconfigured_values`), and the version for optimistic locking (`keep_version`).
//!
//! ```text
//! GET /yards/north/rule -> {"id": 7, "version": 3, "color": "red", "size": 1}
//! PUT /yards/north/rule/7  {"version": 3, "color": "red", "size": 2}            for `size = 2`
//! ```

use crate::declaration::{Body, IfMatch, Operation, Presence, Resource};
use crate::exchange::Exchange;
use crate::failure::Failure;
use crate::resource::lookup::in_list::in_path;
use crate::resource::preserve::read_first;
use crate::resource::preserve::reads;
use crate::resource::write::{self, Write};
use crate::resource::{identity, read};
use crate::value::{at, declared, places, pointer, put};
use crate::wire;
use crate::wire::request::encoded;
use crate::wire::request::kept::{Kept, Reason};
use tfsdk::Value;
use tfsdk_conventions::{Template, placeholder};

/// The attributes by which the create addresses the object, and whose values come from the read.
pub(crate) fn ids_from_read(declaration: &'static Resource) -> Vec<&'static str> {
    let binding = declaration.binding;
    let (Some(create), Some(read)) = (&binding.create, &binding.read) else {
        return Vec::new();
    };
    // A read that searches a list, or whose path ends in an id, cannot find the object before that id is known.
    let read_needs_id = !read.among.is_empty() || Template::new(read.path).ends_in_parameter();
    if read_needs_id {
        return Vec::new();
    }
    let used_by_create = write::parameters(declaration, create).chain(in_body_template(create));
    used_by_create
        .filter(|name| comes_from_read(declaration, create, name))
        .collect()
}

/// Whether the server chooses the attribute `name` and reads return it. The ids that the read itself needs do not
/// count, and neither do the values that the provider block supplies.
fn comes_from_read(declaration: &'static Resource, create: &Operation, name: &'static str) -> bool {
    let Some(attribute) = declared(declaration.attributes, name) else {
        return false;
    };
    // A path parameter that the user may omit, such as `id` in `PUT /rule/{id}`, is the server's choice too.
    let is_optional_id =
        attribute.may_be_computed() && in_path(declaration, create).contains(&name);
    let is_assigned = attribute.presence == Presence::Computed || is_optional_id;
    is_assigned
        && attribute.returned
        && !wire::identity(declaration).contains(&name)
        && !identity::is_from_provider(declaration, name)
}

/// The attributes that a fixed body such as `{"id": "{id}"}` names.
fn in_body_template(operation: &Operation) -> impl Iterator<Item = &'static str> {
    placeholder::in_template(match operation.body {
        Body::Fixed(text) => text,
        _ => "",
    })
}

/// `plan` with the values of [`ids_from_read`]. `None` if the plan has them all, or lacks an id that the read needs.
pub(super) async fn with_ids_from_read(
    declaration: &'static Resource,
    exchange: &Exchange<'_>,
    plan: &Value,
) -> Result<Option<Value>, Failure> {
    let mut names = ids_from_read(declaration);
    names.retain(|name| at(plan, name).is_unknown());
    if names.is_empty() || !identity::is_complete(declaration, plan) {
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

/// Reads the values that the write must preserve. Fails if the object may have values that the read has not shown.
pub(super) async fn read_unconfigured_values(write: Write<'_>) -> Result<(), Failure> {
    if write.resource.declaration.binding.element.is_some() {
        return Ok(());
    }
    let declaration = write.resource.declaration;
    // A read that needs an id which the create assigns cannot find anything yet.
    let lacks_id = |read: &Operation| {
        write::parameters(declaration, read).any(|name| at(write.arguments, name).is_unknown())
    };
    let can_be_read = !declaration.binding.read.as_ref().is_some_and(lacks_id);
    let needs_values = can_be_read && read_first::replaces_values(write);
    // The first write of an echo, or of a shared collection, is built from a read only if one has found the object.
    let mut result = read_first::read_again(write).await;
    let was_tried = write.exchange.pre_read().was_tried();
    if result.is_ok() && !was_tried {
        result = reads::read_caught_up(write).await.map(drop);
    }
    match result {
        Err(failure) if needs_values && !shows_absence(&failure) => Err(failure.for_maintainer(
            "if the read fails in this way until the first write, list that response under `gone` in the mapping.",
        )),
        _ => Ok(()),
    }
}

/// Whether a failed read says that nobody has written the object yet: by its message, or by a success without an object.
fn shows_absence(failure: &Failure) -> bool {
    failure.rejection().reports_absence() || failure.empty_status().is_some()
}

/// Takes the unconfigured values that no refresh follows out of `state`. They were there before the create, and a later
/// update would write them back over someone's change.
pub(super) fn forget_unread_settings(write: Write<'_>, state: &mut Value) {
    let Some(before) = write.exchange.pre_read().baseline() else {
        return;
    };
    for attribute in write.resource.declaration.attributes {
        let (name, planned) = (
            attribute.name,
            at(write.decision.content().plan, attribute.name),
        );
        if attribute.is_kept_unread()
            && planned.is_unknown()
            && at(state, name) == at(&before.value, name)
        {
            put(state, name, Value::Null);
        }
    }
}

/// Makes the write send back the object's current version, if the API requires that in the body, as `"version": 3`.
/// The mapping declares that for the update, so it applies only to a create with the same method and path.
pub(super) fn keep_version(write: Write<'_>) {
    let Some(update) = write.exchange.update_behind(write.operation) else {
        return;
    };

    let read = write.exchange.pre_read().latest();
    if let Some(IfMatch::Field(address)) = update.if_match
        && let Some(read) = read
    {
        let version = version_in(write.resource.declaration, &read.value, address);
        write.exchange.pre_read().keep(version);
    }
}

/// The version attribute at `address`, as a value for the request body.
fn version_in(declaration: &'static Resource, object: &Value, address: &str) -> Option<Kept> {
    let chain = places::chain(declaration.attributes, address);
    let version = encoded(&chain.last()?.kind, at(object, address))?;
    let place = String::from_iter(chain.into_iter().map(pointer::in_request));
    (!version.is_null()).then(|| Kept::new(place, version, Reason::Demanded))
}
