//! The table of keys as a JSON Schema and as a reference page.

use super::keys::{BLOCKS, Block, MAPPING, Value};
use schemars::{Schema, json_schema};
use serde_json::{Map, json};

/// The JSON Schema of a mapping file.
pub fn schema() -> Schema {
    let named = BLOCKS[1..]
        .iter()
        .map(|block| (block.name.to_lowercase(), object(block).to_value()));
    let mut root = object(&MAPPING);
    root.insert(
        "$schema".to_owned(),
        json!("https://json-schema.org/draft/2020-12/schema"),
    );
    root.insert("title".to_owned(), json!("gen mapping"));
    root.insert("$defs".to_owned(), named.collect::<Map<_, _>>().into());
    root
}

fn object(block: &Block) -> Schema {
    let properties = block.keys().map(|key| {
        let mut property = of_value(&key.value);
        property["description"] = json!(key.description);
        (key.name.to_owned(), property)
    });
    let mut object = json_schema!({
        "description": block.description,
        "type": "object",
        "properties": properties.collect::<Map<_, _>>(),
        "additionalProperties": false,
    });
    if !block.required.is_empty() {
        object.insert("required".to_owned(), json!(block.required));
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
        Value::Either(all) => json!({"anyOf": all.iter().map(of_value).collect::<Vec<_>>()}),
    }
}

/// The same as Markdown: `docs/reference/mapping.md`.
pub fn reference() -> String {
    let mut page = String::from(
        "# Mapping reference\n\nEvery key of `mapping.yaml`; [the guide](../mapping.md) is the place to start. \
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
            page += &format!(
                " It also takes the keys of {}.",
                in_words(&Value::Object(base))
            );
        }
        if !block.required.is_empty() {
            page += &format!(" Required: `{}`.", block.required.join("`, `"));
        }
        page += "\n\n| key | value | meaning |\n| --- | --- | --- |\n";
        for key in block.own {
            page += &format!(
                "| `{}` | {} | {} |\n",
                key.name,
                in_words(&key.value),
                key.description
            );
        }
    }
    page
}

fn in_words(value: &Value) -> String {
    let inner = |value: &Value| match value {
        Value::Either(_) | Value::Words(_) => format!("({})", in_words(value)),
        _ => in_words(value),
    };
    match value {
        Value::Any => "any".to_owned(),
        Value::Text => "string".to_owned(),
        Value::Flag => "boolean".to_owned(),
        Value::False => "`false`".to_owned(),
        Value::Number => "number".to_owned(),
        Value::Whole(_, u32::MAX) => "integer".to_owned(),
        Value::Whole(least, most) if least == most => format!("`{least}`"),
        Value::Whole(least, most) => format!("{least} to {most}"),
        Value::Scalar => "scalar".to_owned(),
        Value::Duration => "duration".to_owned(),
        Value::Placeholder => "`\"{ATTRIBUTE}\"`".to_owned(),
        Value::Name | Value::ProviderName => "name".to_owned(),
        Value::Words(words) => format!("`{}`", words.join("`, `")),
        Value::List(element) => format!("list of {}", inner(element)),
        Value::Map(entry) => format!("map of {}", inner(entry)),
        Value::Object(block) => format!("[{0}](#{0})", block.name.to_lowercase()),
        Value::Either(all) => all.iter().map(in_words).collect::<Vec<_>>().join(" or "),
    }
}
