//! Proposes other operations for what the model's update cannot do.
//!
//! | Observation | Fix |
//! | --- | --- |
//! | Only `PUT /pets/{id}/note` stores `note` | `then: [{call: "PUT /pets/{id}/note", body: [note]}]` |
//! | The `PATCH` cannot clear a value, and the `PUT` can | `update: {call: "PUT /pets/{id}"}` |

use crate::body;
use crate::fix::derive::evidence::updates_anything;
use crate::fix::derive::{Facts, Fix, Need};
use gen_model::model::{Method, Operation};
use serde_json::{Value as Json, json};
use std::collections::BTreeMap;

/// Proposes `then` for the operations that stored an argument. If there is one, and the model's update stores nothing,
/// it is proposed as the update first.
pub fn other_operations(facts: &Facts) -> Vec<Need> {
    let by_call = arguments_by_unused_call(facts);
    let Some((first_call, names)) = by_call.first_key_value() else {
        return Vec::new();
    };
    let evidence = format!("only {first_call} stores `{}`", names[0]);
    let mut alternatives = Vec::new();
    if by_call.len() == 1 && !updates_anything(facts) {
        alternatives.push(Fix::new(&["update", "call"], *first_call, &evidence));
    }
    let follow_ups = by_call
        .iter()
        .map(|(call, names)| json!({"call": call, "body": names}));
    alternatives.push(Fix::new(&["then"], Json::from_iter(follow_ups), &evidence));
    vec![Need::one_of(alternatives)]
}

/// The top-level arguments that each operation has stored, unless the model already sends that operation.
fn arguments_by_unused_call<'a>(facts: &Facts<'a>) -> BTreeMap<&'a str, Vec<&'a str>> {
    let operations = &facts.resource.operations;
    let follow_ups = operations.then.iter().map(|then| &then.call);
    let used = Vec::from_iter(
        operations
            .update
            .iter()
            .chain(follow_ups)
            .map(Operation::call),
    );
    let mut by_call = BTreeMap::<&str, Vec<&str>>::new();
    for (path, argument) in &facts.table.arguments {
        if let Some(call) = &argument.call
            && !used.contains(call)
        {
            let names = by_call.entry(call).or_default();
            if !names.contains(&body::root(path)) {
                names.push(body::root(path));
            }
        }
    }
    by_call
}

/// Proposes the `PUT`, unless it might affect child objects. Then only the user may choose it.
pub fn put(facts: &Facts) -> Vec<Need> {
    if facts.table.has_children {
        return Vec::new();
    }
    Vec::from_iter(put_for_patch(facts).map(Need::from))
}

/// Builds the entry that replaces the `PATCH` by a `PUT`, if only the `PUT` could remove a value.
pub fn put_for_patch(facts: &Facts) -> Option<Fix> {
    let update = facts.resource.operations.update.as_ref();
    let update = update.filter(|update| update.method == Method::Patch)?;
    let path = facts.table.needs_put.as_ref()?;
    let mut evidence = format!("PATCH leaves a removed value of `{path}`, and PUT does not");
    if facts.table.has_children {
        evidence += "; first check that PUT keeps the objects below this one";
    }
    Some(Fix::new(
        &["update", "call"],
        format!("PUT {}", update.path),
        &evidence,
    ))
}
