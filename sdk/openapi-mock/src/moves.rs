//! Returns a value at another location than it was sent at, such as `owner.id` for `owner_id`. The document's
//! `x-mock-moves` lists these *moves* by operation.
//!
//! A move has the JSON Pointers `sent` and `read`, in which `*` is each element of an array, or a path `parameter`
//! instead of `sent`. Its `inside` has the moves of the objects at `sent`. With `done`, it lists the states at `read`
//! in which the object is ready.

use crate::request::Request;
use crate::schema::elements;
use crate::select::select;
use crate::store::Entry;
use serde_json::{Value, json};

/// Records on a stored object the operation that created it, and that operation's moves.
pub fn attach(request: &Request, entry: &mut Entry) {
    let operation = request.route.name();
    if entry.creator.is_empty() {
        entry.creator.clone_from(&operation);
    }
    let moves = elements(&request.document.root["x-mock-moves"][operation]);
    if !entry.moves.is_empty() {
        return settle(entry);
    }
    for one in moves {
        let value = one["parameter"]
            .as_str()
            .and_then(|name| request.argument(name));
        if let Some(value) = value {
            place(&mut entry.value, &steps(&one["read"]), json!(value));
        }
    }
    entry.moves = moves.to_vec();
    settle(entry);
}

fn settle(entry: &mut Entry) {
    for one in &entry.moves {
        let done = elements(&one["done"]);
        let steps = steps(&one["read"]);
        let is_done = select(&entry.value, &steps).is_some_and(|state| done.contains(&state));
        if !is_done && let Some(state) = done.first() {
            place(&mut entry.value, &steps, state.clone());
        }
    }
}

/// Copies the values of a stored object to their locations in responses.
pub fn apply(object: &mut Value, moves: &[Value]) {
    if let Value::Array(all) = object {
        return all.iter_mut().for_each(|one| apply(one, moves));
    }
    for one in moves {
        let Some(sent) = one["sent"].as_str() else {
            continue;
        };
        if let Some(inner) = object.pointer_mut(sent) {
            apply(inner, elements(&one["inside"]));
        }
        if let Some(value) = select(object, &steps(&one["sent"])).filter(|value| !value.is_null()) {
            place(object, &steps(&one["read"]), value);
        }
    }
}

fn steps(pointer: &Value) -> Vec<String> {
    crate::pointer::steps(pointer.as_str().unwrap_or_default())
}

fn place(target: &mut Value, steps: &[String], value: Value) {
    match (steps, value) {
        ([], value) => *target = value,
        ([step, rest @ ..], Value::Array(all)) if step == "*" => {
            let placed = all.into_iter().map(|one| {
                let mut element = Value::Null;
                place(&mut element, rest, one);
                element
            });
            *target = placed.collect();
        }
        ([step, rest @ ..], value) => {
            if !target.is_object() {
                *target = json!({});
            }
            place(&mut target[step], rest, value);
        }
    }
}
