//! Applies the document's `x-mock-waivers`, which take properties out of `required` in the request of an operation.
//!
//! A waiver has the property names that lead to an `object`, and one property there that is `optional`, `sufficient`
//! or `readOnly`.

use crate::schema::{elements, members};
use serde_json::{Value, json};
use std::collections::BTreeSet;
use tfsdk_conventions::pointer::escape;

pub fn apply(root: &mut Value) {
    let all = root["x-mock-waivers"].clone();
    for (operation, waivers) in members(&all) {
        let Some((method, path)) = operation.split_once(' ') else {
            continue;
        };
        let body = format!(
            "/paths/{}/{}/requestBody",
            escape(path),
            method.to_lowercase()
        );
        for waiver in elements(waivers) {
            for schema in schemas_at(root, &body, elements(&waiver["object"])) {
                if let Some(name) = waiver["readOnly"].as_str()
                    && let Some(property) =
                        root.pointer_mut(&format!("{schema}/properties/{}", escape(name)))
                {
                    *property = json!({"allOf": [property.take()], "readOnly": true});
                }
                if let Some(Value::Array(required)) =
                    root.pointer_mut(&format!("{schema}/required"))
                {
                    required.retain(|name| match waiver.get("sufficient") {
                        Some(key) => name == key,
                        None => *name != waiver["optional"],
                    });
                }
            }
        }
    }
}

/// The JSON Pointers of all schemas that describe the object at `path` in a request body.
fn schemas_at(root: &Value, body: &str, path: &[Value]) -> BTreeSet<String> {
    let mut schemas = with_parts(root, vec![body.to_owned()]);
    for name in path.iter().filter_map(Value::as_str) {
        let properties = schemas
            .iter()
            .map(|schema| format!("{schema}/properties/{}", escape(name)));
        schemas = with_parts(root, properties.collect());
    }
    schemas
}

/// Follows references, media types, combinations and the elements of arrays.
fn with_parts(root: &Value, mut open: Vec<String>) -> BTreeSet<String> {
    let mut found = BTreeSet::new();
    while let Some(pointer) = open.pop() {
        let Some(node) = root.pointer(&pointer) else {
            continue;
        };
        if !found.insert(pointer.clone()) {
            continue;
        }
        let target = node["$ref"]
            .as_str()
            .and_then(|target| target.strip_prefix('#'));
        open.extend(target.map(str::to_owned));
        open.push(format!("{pointer}/items"));
        for (media, _) in members(&node["content"]) {
            open.push(format!("{pointer}/content/{}/schema", escape(media)));
        }
        for keyword in ["allOf", "anyOf", "oneOf"] {
            let indexes = 0..elements(&node[keyword]).len();
            open.extend(indexes.map(|index| format!("{pointer}/{keyword}/{index}")));
        }
    }
    found
}
