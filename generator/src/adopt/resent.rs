//! Decides for `gen import` whether updates need a required value that the API does not return. If they do, it must
//! not be under `ignore_changes`, or the object could never be updated.
//!
//! | The update is | It needs |
//! | --- | --- |
//! | A `PUT` of the whole object | Each such value that it has |
//! | A `PATCH` | Those that it always sends, and the members of an object that it replaces |

use crate::model::{
    Attribute, AttributeMap, Body, KeptBy, Kind, Method, Operation, Resource, Sent,
};

/// `address` has the names of the attribute and of those around it, the outermost first.
pub fn is_needed_by_updates(resource: &Resource, address: &[String]) -> bool {
    let chain = chain(&resource.attributes, address);
    let (Some(outermost), Some((_, around))) = (address.first(), chain.split_last()) else {
        return false;
    };
    if chain
        .iter()
        .any(|one| one.replaces || one.handling.kept_by == Some(KeptBy::Omission))
    {
        return false;
    }
    let is_sent = chain
        .iter()
        .all(|one| matches!(one.sent, Sent::Always | Sent::OnUpdate));
    let is_in_list = around
        .iter()
        .any(|one| matches!(one.kind, Kind::List(_) | Kind::Set(_)));
    let needs = |update: &Operation| match &update.body {
        Body::Only(names) => names.contains(outermost),
        Body::Fixed(_) | Body::None => false,
        _ if !is_sent => false,
        _ if update.always.contains(outermost) || is_in_list => true,
        _ if merges(update) => false,
        _ => !around.is_empty() || sends_all(update) && !resource.writes.keeps_omitted,
    };
    resource.operations.update.as_ref().is_some_and(needs)
}

fn chain<'a>(attributes: &'a AttributeMap, address: &[String]) -> Vec<&'a Attribute> {
    let (mut chain, mut members) = (Vec::new(), Some(attributes));
    for name in address {
        let attribute = members.and_then(|all| all.get(name));
        members = attribute
            .and_then(|one| one.kind.object())
            .map(|all| &**all);
        chain.extend(attribute);
    }
    chain
}

/// Whether the server merges nested objects too.
fn merges(update: &Operation) -> bool {
    update.body == Body::JsonPatch || update.media_type.contains("merge-patch")
}

fn sends_all(update: &Operation) -> bool {
    match update.body {
        Body::ByMethod => update.method != Method::Patch,
        Body::Full | Body::Echo => true,
        _ => false,
    }
}
