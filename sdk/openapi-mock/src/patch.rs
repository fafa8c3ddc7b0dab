//! JSON Merge Patch (RFC 7396) and JSON Patch (RFC 6902).

use serde_json::Value;

/// Applies a merge patch.
pub fn merge(target: &mut Value, patch: &Value) {
    json_patch::merge(target, patch);
}

/// The result of a JSON Patch, or `None` if one of its operations fails.
pub fn apply(mut target: Value, operations: &[Value]) -> Option<Value> {
    let patch: json_patch::Patch = serde_json::from_value(operations.into()).ok()?;
    json_patch::patch(&mut target, &patch).ok()?;
    Some(target)
}
