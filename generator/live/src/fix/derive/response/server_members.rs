//! Documents the properties that the server adds to a free-form object, where they would count as the user's.
//!
//! If a widget takes additional properties, and its reads have an undocumented `"revision": 3` that keeps changing, an
//! overlay action declares `revision` as read-only.

use crate::body::{self, members};
use crate::draft::ACTIONS;
use crate::fix::derive::overlay;
use crate::fix::derive::{Facts, Fix, Need};

use gen_model::model::{Kind, Operation};
use gen_search::tree::{self, Steps};
use serde_json::Value as Json;

pub fn needs(facts: &Facts) -> Vec<Need> {
    let (Some(operation), Some(read)) = (&facts.resource.operations.read, facts.table.first_read())
    else {
        return Vec::new();
    };
    let added = unconfigured_members(facts, read);
    added
        .iter()
        .filter_map(|keys| declare(facts, operation, read, keys))
        .collect()
}

/// The keys of the entries that the provider reads into a map of additional properties, although none was configured.
fn unconfigured_members(facts: &Facts, read: &Json) -> Vec<Steps> {
    let decoded = facts.decoded(read);
    let mut added = Vec::new();
    for (path, attribute) in facts.arguments_and_members() {
        let holds_additional_properties =
            attribute.inline && matches!(attribute.kind, Kind::Map(_));
        if !holds_additional_properties {
            continue;
        }
        let configured = body::get(facts.config(), &path);
        for (name, _) in body::get(&decoded, &path).as_object().into_iter().flatten() {
            if configured.get(name).is_none() {
                added.push([facts.test_plan.parent_keys(&path), vec![name.clone()]].concat());
            }
        }
    }
    added
}

/// The overlay action for the property at `keys`, if its value differs between reads and is not the object's id.
fn declare(facts: &Facts, operation: &Operation, read: &Json, keys: &[String]) -> Option<Need> {
    let pointer = facts.test_plan.envelope() + &tree::pointer(keys);
    let member = members(read)
        .into_iter()
        .find(|member| member.pointer() == pointer)?;
    let id = &facts.table.created.as_ref()?.id;
    // Many servers let the client choose the id there.
    let is_id = id.is_some() && *id == body::text(member.value);
    let varies = facts
        .table
        .reads()
        .any(|other| other.pointer(&pointer) != Some(member.value));
    if is_id || !varies {
        return None;
    }
    let action = overlay::property(facts, operation, read, &member.keys)?;
    let evidence = format!("the server sets `{}` itself", keys.join("."));
    Some(Fix::new(&ACTIONS, action, &evidence).into())
}
