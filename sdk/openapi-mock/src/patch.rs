//! JSON Merge Patch (RFC 7396), JSON Patch (RFC 6902) and SCIM's operations (RFC 7644).

use serde_json::Value;

/// Applies a merge patch.
pub fn merge(target: &mut Value, patch: &Value) {
    json_patch::merge(target, patch);
}

/// The result of a JSON Patch, or `None` if one of its operations fails.
pub fn apply(mut target: Value, operations: &[Value]) -> Option<Value> {
    if !operations.is_empty()
        && operations
            .iter()
            .all(|operation| scim_path(operation).is_some())
    {
        for operation in operations {
            apply_scim(&mut target, operation)?;
        }
        return Some(target);
    }
    let patch: json_patch::Patch = serde_json::from_value(operations.into()).ok()?;
    json_patch::patch(&mut target, &patch).ok()?;
    Some(target)
}

fn scim_path(operation: &Value) -> Option<&str> {
    operation["path"]
        .as_str()
        .filter(|path| path.starts_with(char::is_alphabetic))
}

/// Applies an operation whose path has no filter.
fn apply_scim(target: &mut Value, operation: &Value) -> Option<()> {
    let path = scim_path(operation)?;
    let steps: Vec<&str> = match path.rsplit_once(':') {
        _ if target.get(path).is_some() => vec![path],
        Some((schema, rest)) => [schema].into_iter().chain(rest.split('.')).collect(),
        None => path.split('.').collect(),
    };
    let (last, parents) = steps.split_last()?;
    let mut members = target.as_object_mut()?;
    for parent in parents {
        let slot = members.entry(*parent).or_insert(Value::Null);
        if slot.is_null() {
            *slot = Value::Object(serde_json::Map::new());
        }
        members = slot.as_object_mut()?;
    }
    let name = operation["op"].as_str()?;
    if name == "remove" {
        members.remove(*last);
        return Some(());
    }
    match (
        name,
        members.entry(*last).or_insert(Value::Null),
        &operation["value"],
    ) {
        ("add", Value::Array(elements), Value::Array(more)) => elements.extend_from_slice(more),
        ("add" | "replace", slot, value) => merge(slot, value),
        _ => return None,
    }
    Some(())
}
