//! Makes an earlier version of a document by taking things out of it, so that the way back only adds.

use proptest::prelude::Rng;
use proptest::test_runner::{RngAlgorithm, TestRng};
use serde_json::{Map, Value};
use std::collections::BTreeSet;

#[derive(Clone, Copy, Debug)]
pub enum Lack {
    Operations,
    Properties,
    Choices,
    Words,
}

pub const LACKS: [Lack; 4] = [
    Lack::Operations,
    Lack::Properties,
    Lack::Choices,
    Lack::Words,
];

/// `document` without a `share` of what it could lack.
pub fn earlier(document: &Value, lack: Lack, share: f64, seed: u8) -> Value {
    let mut random = TestRng::from_seed(RngAlgorithm::ChaCha, &[seed; 32]);
    let mut is_drawn = || f64::from(random.next_u32()) < share * f64::from(u32::MAX);
    let mut earlier = document.clone();
    match lack {
        Lack::Operations => {
            let paths = earlier["paths"].as_object_mut().into_iter().flatten();
            for item in paths.filter_map(|(_, item)| item.as_object_mut()) {
                let methods = ["get", "put", "post", "patch", "delete"];
                item.retain(|key, _| !(methods.contains(&key.as_str()) && is_drawn()));
            }
        }
        Lack::Properties => {
            let needed = needed_names(&mut earlier);
            visit(&mut earlier, &mut |node| {
                if let Some(Value::Object(properties)) = node.get_mut("properties") {
                    for name in Vec::from_iter(properties.keys().cloned()) {
                        if !needed.contains(&name) && properties.len() > 1 && is_drawn() {
                            properties.remove(&name);
                        }
                    }
                }
            });
        }
        Lack::Choices => visit(&mut earlier, &mut |node| {
            let default = node.get("default").cloned().unwrap_or_default();
            for key in ["enum", "oneOf", "anyOf"] {
                if !node.contains_key("discriminator")
                    && let Some(Value::Array(all)) = node.get_mut(key)
                    && let [_, .., last] = &all[..]
                    && ![&default, &Value::Null].contains(&last)
                    && last["type"] != "null"
                    && is_drawn()
                {
                    all.pop();
                }
            }
        }),
        Lack::Words => {
            for part in ["paths", "components", "definitions"] {
                earlier.get_mut(part).into_iter().for_each(|part| {
                    visit(part, &mut |node| {
                        for key in ["summary", "description"] {
                            if let Some(Value::String(text)) = node.get_mut(key)
                                && is_drawn()
                            {
                                text.clear();
                            }
                        }
                    });
                });
            }
        }
    }
    earlier
}

/// The names that anything requires, discriminates by or points into.
fn needed_names(document: &mut Value) -> BTreeSet<String> {
    let mut names = BTreeSet::new();
    visit(document, &mut |node| {
        let required = node.get("required").and_then(Value::as_array);
        let tag = node
            .get("discriminator")
            .map(|one| one.get("propertyName").unwrap_or(one));
        let listed = required
            .into_iter()
            .flatten()
            .chain(tag)
            .filter_map(Value::as_str);
        let reference = node.get("$ref").and_then(Value::as_str).unwrap_or_default();
        names.extend(
            listed
                .chain(reference.split('/').skip(4))
                .map(str::to_owned),
        );
    });
    names
}

/// Every object but samples and the maps of properties.
pub fn visit(value: &mut Value, change: &mut dyn FnMut(&mut Map<String, Value>)) {
    match value {
        Value::Array(all) => all.iter_mut().for_each(|one| visit(one, change)),
        Value::Object(node) => {
            change(node);
            for (key, child) in node {
                match (key.as_str(), child) {
                    ("example" | "examples" | "default", _) => {}
                    ("properties", Value::Object(all)) => {
                        all.values_mut().for_each(|one| visit(one, change))
                    }
                    (_, child) => visit(child, change),
                }
            }
        }
        _ => {}
    }
}
