//! Makes a later version of a document that describes the same requests and responses.

use super::shrink::visit;
use serde_json::{Map, Value, json};

#[derive(Clone, Copy, Debug)]
pub enum Spelling {
    PathParameters,
    Schemas,
    Schemes,
    Variants,
    OperationIds,
    Formats,
}

pub const ALL: [Spelling; 6] = [
    Spelling::PathParameters,
    Spelling::Schemas,
    Spelling::Schemes,
    Spelling::Variants,
    Spelling::OperationIds,
    Spelling::Formats,
];

impl Spelling {
    pub fn may_be_in(self, mapping: &str) -> bool {
        let keys: &[&str] = match self {
            Self::PathParameters | Self::Formats => &["overlays"],
            Self::Schemas => &["overlays", "schema", "variants"],
            Self::Schemes => &["scheme"],
            Self::Variants => &["variants", "attributes"],
            Self::OperationIds => &["resources", "actions", "ephemeral", "data_sources", "auth"],
        };
        keys.iter().any(|key| mapping.contains(&format!("{key}:")))
    }
}

pub fn later(document: &Value, spelling: Spelling) -> Value {
    let (mut later, text, mut count) = (document.clone(), document.to_string(), 1000);
    let mut fresh = |start: &str| {
        count -= 1;
        json!(format!("{start}{count}"))
    };
    match spelling {
        // A matrix parameter has its name in the URL.
        Spelling::PathParameters if !text.contains("#/paths") && !text.contains("matrix") => {
            rename_keys(later.get_mut("paths"), |path| path.replace('{', "{the_"));
            visit(&mut later, &mut |node| {
                if let (Some("path"), Some(name)) = (string(node, "in"), string(node, "name")) {
                    node["name"] = json!(format!("the_{name}"));
                }
            });
        }
        // A discriminator may send a schema's name.
        Spelling::Schemas if !text.contains("discriminator") => {
            later = serde_json::from_str(
                &text.replace("#/components/schemas/", "#/components/schemas/Later"),
            )
            .unwrap();
            rename_keys(later.pointer_mut("/components/schemas"), |name| {
                format!("Later{name}")
            });
        }
        Spelling::Schemes => {
            let reversed = |name: &str| String::from_iter(name.chars().rev());
            rename_keys(later.pointer_mut("/components/securitySchemes"), reversed);
            rename_keys(later.get_mut("securityDefinitions"), reversed);
            visit(&mut later, &mut |node| {
                for one in node
                    .get_mut("security")
                    .and_then(Value::as_array_mut)
                    .into_iter()
                    .flatten()
                {
                    rename_keys(Some(one), reversed);
                }
            });
        }
        Spelling::Variants => visit(&mut later, &mut |node| {
            if let Some(Value::Array(all)) = node.get_mut("oneOf") {
                all.reverse();
                for one in all.iter_mut().filter(|one| one.get("type").is_some()) {
                    one["title"] = json!(format!(
                        "Choice{}",
                        crc32fast::hash(one.to_string().as_bytes())
                    ));
                }
            }
        }),
        Spelling::OperationIds if !text.contains("links") => visit(&mut later, &mut |node| {
            node.get_mut("operationId")
                .into_iter()
                .for_each(|id| *id = fresh("operation"));
        }),
        Spelling::Formats => visit(&mut later, &mut |node| match (
            string(node, "type"),
            string(node, "format"),
        ) {
            (Some("integer"), None | Some("int32")) => {
                drop(node.insert("format".to_owned(), json!("int64")))
            }
            (Some("number"), None | Some("float")) => {
                drop(node.insert("format".to_owned(), json!("double")))
            }
            (_, Some("int64" | "double" | "uri" | "email" | "uuid")) => drop(node.remove("format")),
            _ => {}
        }),
        _ => {}
    }
    later
}

fn string<'a>(node: &'a Map<String, Value>, key: &str) -> Option<&'a str> {
    node.get(key)?.as_str()
}

fn rename_keys(object: Option<&mut Value>, rename: impl Fn(&str) -> String) {
    if let Some(Value::Object(all)) = object {
        *all = std::mem::take(all)
            .into_iter()
            .map(|(key, one)| (rename(&key), one))
            .collect();
    }
}
