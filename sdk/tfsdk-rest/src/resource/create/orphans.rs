//! Looks for the objects that a create may have made although it failed with a timeout or a 5xx (*orphans*), and names
//! their import IDs in the error. `create.arguments` is the plan, and `before` is what was found before the create.
//!
//! ```text
//! POST /drinks {"name": "Tea"} -> 504
//! GET /drinks                  -> [{"id": 7, "name": "Tea"}]    "… import the one that this request created"
//! ```
//!
//! An object that may be somebody else's is never named, because Terraform would overwrite it, and one day destroy it.

use super::conflict::Before;
use super::creation::Creation;
use crate::convergence::{is_proven_equal, is_respelled};
use crate::declaration::{Attribute, Kind, Resource};
use crate::exchange::Retries;
use crate::failure::{Failure, Warning};
use crate::resource::identity::likeness::Likeness;
use crate::resource::identity::object_key::object_key;
use crate::resource::identity::{self, instances};
use crate::resource::lookup::{in_list, occupant};
use crate::resource::write::{self, Write};
use crate::resource::{import, read};
use crate::value::secrets::may_be_secret;
use crate::value::time::{CreationTime, creation_time};
use crate::value::{elements, fill, member};
use crate::wire;
use crate::wire::request::{Phase, carries};
use tfsdk::{Diagnostics, Value};

/// Adds the import IDs of the orphans of `create` to its `failure`, if there are any.
pub(super) async fn with_orphans(create: Write<'_>, before: &Before, failure: Failure) -> Failure {
    let (declaration, exchange) = (create.resource.declaration, create.exchange);
    // A singleton such as `/settings` always exists, so it cannot be orphaned.
    if !occupant::is_keyed(declaration) || exchange.context.is_cancelled() {
        return failure;
    }
    let can_search = in_list::collection(declaration).is_some()
        || identity::is_complete(declaration, create.arguments);
    // After a timeout, the API may still be creating the object.
    let may_appear_later = can_search && matches!(failure.status(), None | Some(504));
    let mut retries = Retries::new(exchange, None);
    loop {
        let found = find_orphans(create, before).await;
        if !found.is_empty() {
            return with_import_advice(create, failure, &found);
        }
        if !may_appear_later || !retries.pause().await {
            return failure;
        }
    }
}

/// The same for a create that the API has accepted, if its response is cut off or lacks the id.
pub(super) async fn naming_created(creation: &Creation<'_>, failure: Failure) -> Failure {
    let Creation {
        resource,
        exchange,
        operation,
        plan,
        decision,
        ..
    } = *creation;
    if exchange.context.is_cancelled() {
        return failure;
    }
    let create = Write::new(resource, exchange, operation, plan, decision);
    match &find_orphans(create, &creation.before).await[..] {
        [] => failure,
        found => with_import_advice(create, failure, found),
    }
}

pub(super) fn with_import_advice(
    create: Write<'_>,
    failure: Failure,
    orphans: &[Value],
) -> Failure {
    let count = count_of(orphans);
    let hint = import::import_hint(create.resource.declaration, create.exchange, orphans);
    failure.advise(&format!(
        "The API now has {count} with the configured values. Before you apply again, import the one that this \
         request created{hint}. Do not import an object that existed before."
    ))
}

/// Warns of the objects that an earlier attempt may have made beside the one in `state`.
pub(super) fn warn_of_duplicates(
    creation: &Creation<'_>,
    state: &Value,
    diagnostics: &mut Diagnostics,
) {
    let declaration = creation.declaration;
    let mut others = creation.look_alikes.clone();
    // An upsert returns the object of the earlier attempt.
    others.retain(|other| object_key(declaration, other) != object_key(declaration, state));
    if others.is_empty() {
        return;
    }
    let count = count_of(&others);
    let hint = import::import_hint(declaration, creation.exchange, &others);
    Warning::Waived.report(
        format!("{} may have been created twice", declaration.type_name),
        format!(
            "The create was repeated after a 503. Besides the new object, the API has {count} with the configured \
             values{hint}. Delete such an object only if it did not exist before this apply." ), diagnostics,
    );
}

fn count_of(objects: &[Value]) -> String {
    match objects.len() {
        1 => "an object".to_owned(),
        count => format!("{count} objects"),
    }
}

/// Reads the object with the planned id, or searches the list if the API assigns ids.
pub(super) async fn find_orphans(create: Write<'_>, before: &Before) -> Vec<Value> {
    let (declaration, exchange, plan) = (
        create.resource.declaration,
        create.exchange,
        create.arguments,
    );
    let mut found = Vec::new();
    if !identity::is_complete(declaration, plan) {
        found = in_list::look_alikes(declaration, exchange, plan, Likeness::is_similar).await;
    } else if let Ok(Some(mut object)) = read::fetch_main(declaration, exchange, plan).await {
        fill(&mut object.value, &wire::identity(declaration), plan);
        found.push(object.value);
    }
    found.retain(|object| may_be_orphan(create, before, object));
    found
}

/// Whether this create may have made `object`. It has not if the object is older than a day, existed before the create,
/// or belongs to another resource of this run.
fn may_be_orphan(create: Write<'_>, before: &Before, object: &Value) -> bool {
    let (declaration, plan) = (create.resource.declaration, create.arguments);
    // A creation time that the plan sets proves nothing.
    let is_old =
        creation_time(plan).is_none() && creation_time(object).is_some_and(CreationTime::is_old);
    if is_old
        || before.is_namesake(declaration, object)
        || before.was_listed(declaration, create.exchange, object)
        || instances::is_created_in_this_run(declaration, create.exchange.client, object)
    {
        return false;
    }
    let took_free_id = *before == Before::Vacant && identity::is_complete(declaration, plan);
    took_free_id || has_sent_values(declaration, plan, object)
}

/// Whether `object` agrees with every planned value that the create's request had.
fn has_sent_values(declaration: &'static Resource, plan: &Value, object: &Value) -> bool {
    let create = declaration.binding.create.as_ref();
    let is_sent = |attribute: &&Attribute| {
        create.is_some_and(|create| {
            carries(create, attribute, Phase::Create)
                || write::is_parameter(declaration, create, &[attribute])
        })
    };
    let mut sent = declaration.attributes.iter().filter(is_sent);
    sent.all(|attribute| agrees_in(attribute, plan, object))
}

/// Compares one attribute. A value that reads omit or mask cannot contradict the plan.
fn agrees_in(attribute: &Attribute, plan: &Value, object: &Value) -> bool {
    let [planned, found] = [plan, object].map(|parent| member(parent, attribute.name));
    !attribute.returned || may_be_secret(attribute) || agrees(&attribute.kind, planned, found)
}

/// Whether `found` has nothing that contradicts `planned`. A list may omit values, and a server may add some.
fn agrees(kind: &Kind, planned: &Value, found: &Value) -> bool {
    if planned.is_null() || planned.is_unknown() || found.is_null() {
        return true;
    }
    match kind {
        Kind::Object(members) => members.iter().all(|inner| agrees_in(inner, planned, found)),
        Kind::List(kind) | Kind::Set(kind) => elements(planned).iter().all(|wanted| {
            let mut candidates = elements(found).iter();
            candidates.any(|element| agrees(kind, wanted, element))
        }),
        Kind::Map(kind) => planned.as_map().into_iter().flatten().all(|(key, wanted)| {
            let entry = member(found, key);
            // Unlike an attribute, a planned key of a map must be present.
            entry.is_null() == wanted.is_null() && agrees(kind, wanted, entry)
        }),
        _ => is_proven_equal(kind, planned, found) || is_respelled(planned, found),
    }
}
