//! JSON Merge Patch (RFC 7396) and JSON Patch (RFC 6902).

use serde_json::{Map, Value};

/// Applies a merge patch.
pub fn merge(target: &mut Value, patch: &Value) {
    let Value::Object(changes) = patch else {
        return target.clone_from(patch);
    };
    let mut object = match target.take() {
        Value::Object(object) => object,
        _ => Map::new(),
    };
    for (name, change) in changes {
        if change.is_null() {
            object.remove(name);
        } else {
            merge(object.entry(name).or_insert(Value::Null), change);
        }
    }
    *target = object.into();
}

/// The result of a JSON Patch, or `None` if one of its operations fails.
pub fn apply(mut target: Value, operations: &[Value]) -> Option<Value> {
    for operation in operations {
        let path = operation["path"].as_str()?;
        let (value, from) = (operation.get("value"), operation["from"].as_str());
        match operation["op"].as_str()? {
            "add" => add(&mut target, path, value?.clone())?,
            "replace" => target.pointer_mut(path)?.clone_from(value?),
            "remove" => drop(remove(&mut target, path)?),
            "move" => remove(&mut target, from?).and_then(|moved| add(&mut target, path, moved))?,
            "copy" => target
                .pointer(from?)
                .cloned()
                .and_then(|copy| add(&mut target, path, copy))?,
            "test" if target.pointer(path)? == value? => {}
            _ => return None,
        }
    }
    Some(target)
}

fn parent<'a>(target: &'a mut Value, path: &str) -> Option<(&'a mut Value, String)> {
    let (parent, name) = path.rsplit_once('/')?;
    Some((
        target.pointer_mut(parent)?,
        name.replace("~1", "/").replace("~0", "~"),
    ))
}

fn add(target: &mut Value, path: &str, value: Value) -> Option<()> {
    if path.is_empty() {
        *target = value;
        return Some(());
    }
    match parent(target, path)? {
        (Value::Object(object), name) => drop(object.insert(name, value)),
        (Value::Array(array), name) if name == "-" => array.push(value),
        (Value::Array(array), name) => array.insert(
            name.parse().ok().filter(|index| *index <= array.len())?,
            value,
        ),
        _ => return None,
    }
    Some(())
}

fn remove(target: &mut Value, path: &str) -> Option<Value> {
    match parent(target, path)? {
        (Value::Object(object), name) => object.remove(&name),
        (Value::Array(array), name) => {
            Some(array.remove(name.parse().ok().filter(|index| *index < array.len())?))
        }
        _ => None,
    }
}
