//! The ways in which the server applies a body to a stored object.

use serde_json::{Value as Json, json};

/// RFC 7396.
pub fn merge(target: &mut Json, patch: &Json) {
    let Json::Object(members) = patch else {
        *target = patch.clone();
        return;
    };
    if !target.is_object() {
        *target = json!({});
    }
    for (name, value) in members {
        merge(&mut target[name], value);
    }
    drop_nulls(target);
}

pub fn drop_nulls(json: &mut Json) {
    match json {
        Json::Object(members) => {
            members.retain(|_, value| !value.is_null());
            members.values_mut().for_each(drop_nulls);
        }
        Json::Array(all) => all.iter_mut().for_each(drop_nulls),
        _ => {}
    }
}

/// Copies the properties at these dotted paths, and clears those that the body lacks.
pub fn masked(target: &mut Json, body: &Json, mask: &str) {
    for path in mask.split(',').filter(|path| !path.is_empty()) {
        let value = path.split('.').fold(body, |json, step| &json[step]);
        *path
            .split('.')
            .fold(&mut *target, |json, step| &mut json[step]) = value.clone();
    }
}

/// RFC 6902, without `move` and `copy`. `None` if a command does not apply.
pub fn commands(target: &mut Json, commands: &Json) -> Option<()> {
    for command in commands.as_array()? {
        let (op, path) = (command["op"].as_str()?, command["path"].as_str()?);
        let (parent, last) = path.rsplit_once('/')?;
        let value = command["value"].clone();
        match (op, target.pointer_mut(parent)?) {
            ("add", Json::Object(members)) => drop(members.insert(last.to_owned(), value)),
            ("remove", Json::Object(members)) => drop(members.remove(last)?),
            ("add", Json::Array(all)) if last == "-" => all.push(value),
            ("add", Json::Array(all)) => {
                all.insert(last.parse().ok().filter(|at| *at <= all.len())?, value);
            }
            ("remove", Json::Array(all)) => {
                all.remove(last.parse().ok().filter(|at| *at < all.len())?);
            }
            ("replace", _) => *target.pointer_mut(path)? = value,
            ("test", _) => (*target.pointer(path)? == value).then_some(())?,
            _ => return None,
        }
    }
    Some(())
}
