//! Prints the table of mapping keys as a JSON Schema for editors, and as the Markdown reference page.

use super::help::{Setting, example_settings, in_words, owner};
use super::keys::{BLOCKS, Block, MAPPING, Value};
use serde_json::{Map, json};
use tfsdk_conventions::collections::IntoMap;

const MOST_EXAMPLES: usize = 2;

/// The JSON Schema of a mapping file.
pub fn schema() -> serde_json::Value {
    let examples = example_settings();
    let named = BLOCKS[1..]
        .iter()
        .map(|block| (block.name.to_lowercase(), object(block, &examples)));
    let mut root = object(&MAPPING, &examples);
    root["$schema"] = json!("https://json-schema.org/draft/2020-12/schema");
    root["title"] = json!("gen mapping");
    root["$defs"] = named.into_map::<Map<_, _>>().into();
    root
}

fn object(block: &Block, examples: &[Setting]) -> serde_json::Value {
    let properties = block.keys().map(|key| {
        let mut property = of_value(&key.value);
        property["description"] = json!(key.description);
        let owner = owner(block, key.name).unwrap_or(block.name);
        let mut values = Vec::new();
        for example in examples.iter().filter(|one| one.is(owner, key.name)) {
            if values.len() < MOST_EXAMPLES && !values.contains(&&example.value) {
                values.push(&example.value);
            }
        }
        property["examples"] = json!(values);
        (key.name.to_owned(), property)
    });
    let mut object = json!({
        "description": block.description,
        "type": "object",
        "properties": properties.into_map::<Map<_, _>>(),
        "additionalProperties": false,
    });
    if !block.required.is_empty() {
        object["required"] = json!(block.required);
    }
    object
}

fn of_value(value: &Value) -> serde_json::Value {
    match value {
        Value::Any => json!({}),
        Value::Text => json!({"type": "string"}),
        Value::Flag => json!({"type": "boolean"}),
        Value::False => json!({"const": false}),
        Value::Number => json!({"type": "number"}),
        Value::Whole(least, most) => json!({"type": "integer", "minimum": least, "maximum": most}),
        Value::Scalar => json!({"type": ["string", "number", "boolean"]}),
        Value::Duration => json!({"type": "string", "pattern": "^([0-9]+(h|ms|m|s))+$"}),
        Value::Name => json!({"type": "string", "pattern": "^[a-z_][a-z0-9_]*$"}),
        Value::ProviderName => {
            json!({"type": "string", "pattern": "^([a-z][a-z0-9]*(-[a-z0-9]+)+|[a-z_][a-z0-9_]*)$"})
        }
        Value::Placeholder => json!({"type": "string", "pattern": "^\\{.+\\}$"}),
        Value::Words(words) => json!({"enum": words}),
        // A block whose entries are all commented out is null.
        Value::List(element) => json!({"type": ["array", "null"], "items": of_value(element)}),
        Value::Map(entry) => {
            json!({"type": ["object", "null"], "additionalProperties": of_value(entry)})
        }
        Value::Object(block) => json!({"$ref": format!("#/$defs/{}", block.name.to_lowercase())}),
        Value::Either(all) => by_type(&Vec::from_iter(all.iter().flat_map(alternatives))),
    }
}

fn alternatives(value: &Value) -> Vec<&Value> {
    match value {
        Value::Either(all) => all.iter().flat_map(alternatives).collect(),
        one => vec![one],
    }
}

/// Selects an object or a list by its type. Of an `anyOf`, editors report the first alternative, and not the unknown key.
fn by_type(all: &[&Value]) -> serde_json::Value {
    let container = all
        .iter()
        .enumerate()
        .find_map(|(index, value)| match value {
            Value::Object(_) => Some((index, json!("object"))),
            Value::Map(_) => Some((index, json!(["object", "null"]))),
            Value::List(_) => Some((index, json!(["array", "null"]))),
            _ => None,
        });
    match (all, container) {
        ([only], _) => of_value(only),
        (_, Some((index, kind))) => json!({
            "if": {"type": kind},
            "then": of_value(all[index]),
            "else": by_type(&[&all[..index], &all[index + 1..]].concat()),
        }),
        (_, None) => json!({"anyOf": Vec::from_iter(all.iter().map(|one| of_value(one)))}),
    }
}

const EXAMPLE: &str = "\
```yaml
version: 7
provider: {name: hosting, registry: acme/hosting}
resources:
  site:
    at: /sites
    attributes:
      region: {replace: true}
```
";

/// The same as Markdown: `docs/reference/mapping.md`.
pub fn reference() -> String {
    let mut page = format!(
        "# Mapping keys\n\n{EXAMPLE}\nEvery key of `mapping.yaml`, with its type and meaning; [the guide](../guides/mapping.md) is the place to start. \
         This page and\n[the JSON Schema](../mapping.schema.json) are generated from \
         `generator/input/src/mapping/keys/`.\nA duration is written like `500ms`, `30s` or `1h30m`.\n",
    );
    for block in BLOCKS {
        page += &format!(
            "\n## {}\n\n{}",
            block.name.to_lowercase(),
            block.description
        );
        for base in block.bases {
            page += &format!(" It also takes the keys of {}.", link(base));
        }
        if !block.required.is_empty() {
            page += &format!(" Required: `{}`.", block.required.join("`, `"));
        }
        page += "\n\n";
        for key in block.own {
            page += &format!(
                "- **`{}`**: {}. {}\n",
                key.name,
                in_words(&key.value, &link),
                key.description
            );
        }
    }
    page
}

fn link(block: &Block) -> String {
    format!("[{0}](#{0})", block.name.to_lowercase())
}
