//! Decides whether an object may be the one that a failed create has left. Advice names no other for import, because
//! Terraform would then overwrite it, and one day destroy it.

use super::conflict::Before;
use crate::convergence::{is_proven_equal, is_respelled};
use crate::declaration::{Attribute, Kind, Resource};
use crate::exchange::Exchange;
use crate::resource::identity::{self, instances};
use crate::resource::write;
use crate::value::secrets::may_be_secret;
use crate::value::time::{CreationTime, creation_time};
use crate::value::{elements, member};
use crate::wire::request::{Phase, carries};
use tfsdk::Value;

pub(super) fn may_be_orphan(
    declaration: &'static Resource,
    exchange: &Exchange<'_>,
    plan: &Value,
    before: &Before,
    object: &Value,
) -> bool {
    let is_old =
        creation_time(plan).is_none() && creation_time(object).is_some_and(CreationTime::is_old);
    let existed =
        (before.namesake()).is_some_and(|other| identity::has_same_id(declaration, other, object));
    if is_old || existed || instances::is_created_in_this_run(declaration, exchange.client, object)
    {
        return false;
    }
    let took_free_id =
        *before == Before::Vacant && identity::missing_identity(declaration, plan).is_empty();
    took_free_id || has_sent_values(declaration, plan, object)
}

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
            entry.is_null() == wanted.is_null() && agrees(kind, wanted, entry)
        }),
        _ => is_proven_equal(kind, planned, found) || is_respelled(planned, found),
    }
}
