//! Follows the pointers of a [`crate::description`] through values and schemas.

use crate::codec;
use crate::schema::Schema;
pub use crate::select::index;
use crate::select::select;
use serde_json::{Value, json};
use tfsdk_conventions::pointer::unescape;
pub use tfsdk_conventions::property_path::EACH;

pub fn steps(pointer: &str) -> Vec<String> {
    let steps = pointer.split('/').skip(1);
    steps.map(|step| unescape(step).into_owned()).collect()
}

/// The value at `pointer`. Below null, everything is null. A step in braces is an object's only member.
pub fn get(value: &Value, pointer: &str) -> Option<Value> {
    select(value, &steps(pointer))
}

/// Like [`get`], where null is no value.
pub fn get_set(value: &Value, pointer: &str) -> Option<Value> {
    get(value, pointer).filter(|found| !found.is_null())
}

/// Puts `value` at `pointer`, and adds the objects and arrays on the way.
pub fn set(target: &mut Value, pointer: &str, value: Value) {
    place(target, &steps(pointer), value);
}

fn place(target: &mut Value, steps: &[String], value: Value) {
    let [step, rest @ ..] = steps else {
        *target = value;
        return;
    };
    if step == EACH {
        return place_each(target, rest, value);
    }
    if let Some(index) = index(step).filter(|_| !target.is_object()) {
        let mut all = target.as_array().cloned().unwrap_or_default();
        all.resize(all.len().max(index + 1), json!({}));
        place(&mut all[index], rest, value);
        *target = all.into();
        return;
    }
    if !target.is_object() {
        *target = json!({});
    }
    place(&mut target[step], rest, value);
}

/// Existing elements keep their other members.
fn place_each(target: &mut Value, rest: &[String], value: Value) {
    let placed = |existing: &Value, part: Value| {
        let mut element = existing.clone();
        place(&mut element, rest, part);
        element
    };
    *target = match value {
        Value::Null => Value::Null,
        Value::Array(all) => (all.into_iter().enumerate())
            .map(|(index, part)| placed(&target[index], part))
            .collect(),
        Value::Object(all) => (all.into_iter())
            .map(|(key, part)| {
                let element = placed(&target[&key], part);
                (key, element)
            })
            .collect(),
        scalar => json!([placed(&target[0], scalar)]),
    };
}

/// Removes the member at `pointer`, or the whole collection at its first `*`.
pub fn remove(target: &mut Value, pointer: &str) {
    let pointer = pointer.split("/*").next().unwrap_or_default();
    if let Some((parent, name)) = pointer.rsplit_once('/')
        && let Some(Value::Object(members)) = target.pointer_mut(parent)
    {
        members.remove(unescape(name).as_ref());
    }
}

/// The schema at `pointer`; `None` if `schema` excludes a value there.
pub fn schema_at<'a>(schema: &Schema<'a>, pointer: &str) -> Option<Schema<'a>> {
    let mut steps = steps(pointer).into_iter();
    steps.try_fold(schema.clone(), |outer, step| below(&outer, &step))
}

/// One step of [`schema_at`]. An object that lists its properties excludes others, unless it has a keyword for them.
pub fn below<'a>(outer: &Schema<'a>, step: &str) -> Option<Schema<'a>> {
    if outer.has(step) {
        return Some(outer.property(step));
    }
    let is_element = step == EACH || index(step).is_some();
    if is_element && (outer.kind() == "array" || outer.items().exists()) {
        return Some(outer.items());
    }
    (outer.admits(&json!({})) && outer.is_open()).then(|| outer.member(step))
}

/// `text` as a value of `schema`, if that allows it.
pub fn allowed(schema: &Schema, text: &str) -> Option<Value> {
    Some(codec::typed(schema, json!(text))).filter(|value| schema.allows_scalar(value))
}
