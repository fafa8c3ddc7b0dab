//! Other values for a key of the mapping. If one of them changes the types, the key can take effect, and so a value
//! that changes nothing only restates what is inferred.

use crate::source::{Pointer, Tree};
use serde_json::Value as Json;
use std::sync::LazyLock;

/// The most scalars that are varied in one value.
const MOST_SCALARS: usize = 8;

static SCHEMA: LazyLock<Json> = LazyLock::new(crate::mapping::schema);

/// Another value for one scalar.
pub struct OtherValue {
    pub at: Pointer,
    pub value: Tree,
    /// Whether it is an enum value of the key, which must give a valid model. An error for any other value shows that the key
    /// is used too.
    pub is_enum_value: bool,
}

/// The other values for the scalars in `value`, which is at `at`.
pub fn of(value: &Tree, at: &Pointer) -> impl Iterator<Item = OtherValue> {
    let mut found = Vec::new();
    scalars(value, at, &mut found);
    found
        .into_iter()
        .take(MOST_SCALARS)
        .flat_map(|(at, scalar)| {
            let listed = enum_values(&at.last(), &scalar).into_iter();
            let changed = changed(&scalar).map(|value| (value, false));
            let all = changed.into_iter().chain(listed.map(|value| (value, true)));
            all.map(move |(value, is_enum_value)| OtherValue {
                at: at.clone(),
                value,
                is_enum_value,
            })
        })
}

fn scalars(value: &Tree, at: &Pointer, found: &mut Vec<(Pointer, Tree)>) {
    match value {
        Tree::Array(elements) => {
            for (index, element) in elements.iter().enumerate() {
                scalars(element, &at.child(&index.to_string()), found);
            }
        }
        Tree::Object(members) => {
            for (key, member) in members {
                scalars(member, &at.child(key), found);
            }
        }
        scalar => found.push((at.clone(), scalar.clone())),
    }
}

fn changed(scalar: &Tree) -> Option<Tree> {
    match scalar {
        Tree::Boolean(flag) => Some(Tree::Boolean(!flag)),
        Tree::Number(digits) if **digits == *"2" => Some(Tree::Number("1".into())),
        Tree::Number(_) => Some(Tree::Number("2".into())),
        Tree::String(text) => Some(Tree::String(format!("{text}_other").into())),
        _ => None,
    }
}

/// The enum values that keys of this name take, except `stated`.
fn enum_values(key: &str, stated: &Tree) -> Vec<Tree> {
    let mut values = match key {
        "type" => vec![Json::from("json"), Json::from("string")],
        _ => Vec::new(),
    };
    for block in SCHEMA["$defs"]
        .as_object()
        .into_iter()
        .flat_map(|all| all.values())
    {
        collect_enum_values(&block["properties"][key], &mut values);
    }
    let values = values.iter().filter_map(|value| match value {
        Json::Bool(flag) => Some(Tree::Boolean(*flag)),
        value => Some(Tree::String(value.as_str()?.into())),
    });
    values.filter(|value| value != stated).collect()
}

fn collect_enum_values(schema: &Json, values: &mut Vec<Json>) {
    let listed = schema["enum"].as_array().into_iter().flatten();
    for value in listed.chain(schema.get("const")) {
        if !values.contains(value) {
            values.push(value.clone());
        }
    }
    let variants = schema["anyOf"].as_array().into_iter().flatten();
    for variant in variants.chain(schema.get("then")).chain(schema.get("else")) {
        collect_enum_values(variant, values);
    }
}
