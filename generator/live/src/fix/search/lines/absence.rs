//! Proposes `gone` or `soft_delete` if the search's read of a deleted object returned neither 404 nor 410.
//!
//! | Read after the delete | Fix |
//! | --- | --- |
//! | 412, without a body | `read: {gone: [404, 412]}` |
//! | `400 {"error": "no such pet"}` | `gone: [404, {status: 400, body: no such pet}]` |
//! | `200 {"deleted_at": "…"}` | `soft_delete: deleted_at` |
//! | `200 {"status": "deleted"}` | `soft_delete: {field: status, values: [deleted]}` |

use crate::fix::derive::Fix;
use gen_model::model::Resource;
use gen_search::{Absence, Structure, tree};
use serde_json::{Value as Json, json};

pub(super) fn fix(structure: &Structure, resource: Option<&Resource>) -> Option<Fix> {
    match structure.absence.as_ref()? {
        Absence::Response(status, body) => {
            let read = resource.and_then(|resource| resource.operations.read.as_ref());
            let is_known =
                read.is_some_and(|read| read.gone.iter().any(|gone| gone.status == *status));
            (!is_known).then(|| gone(structure, *status, body.as_ref()))
        }
        Absence::Mark(steps, value) => {
            let is_known = resource.is_some_and(|resource| resource.soft_delete.is_some());
            (!is_known).then(|| soft_delete(&tree::spelled(steps), value.as_ref()))
        }
        _ => None,
    }
}

fn gone(structure: &Structure, status: u16, body: Option<&Json>) -> Fix {
    let response = match body {
        Some(body) => json!({"status": status, "body": body}),
        None => json!(status),
    };
    // A bare status or a success may mean anything in the response to a write, so it counts only for the read.
    let is_only_for_read = body.is_none() || status < 300;
    let keys: &[&str] = if is_only_for_read {
        &["read", "gone"]
    } else {
        &["gone"]
    };
    let call = structure.read.call.operation.call();
    let evidence = format!("{call} returns {status} for a deleted object");
    Fix::new(keys, json!([404, response]), &evidence)
}

/// Without a `value`, any value of the field marks the deletion.
fn soft_delete(field: &str, value: Option<&Json>) -> Fix {
    let evidence = format!("a deleted object can still be read, with `{field}` set");
    let mark = match value {
        Some(value) => json!({"field": field, "values": [value]}),
        None => json!(field),
    };
    Fix::new(&["soft_delete"], mark, &evidence)
}
