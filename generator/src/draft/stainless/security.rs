//! Converts `security` and `security_schemes` of a `stainless.yml` to an overlay that overrides the document's.

use super::config::Value;
use crate::source::{Pointer, Tree, to_yaml};
use serde_json::{Value as Json, json};

/// The overlay, as YAML, that gives `document` the configuration's security; `None` if they agree already.
pub fn overlay(config: &Value<'_>, document: &Tree) -> Option<String> {
    let actions = [schemes(config, document), requirements(config, document)].concat();
    let overlay = json!({
        "overlay": "1.0.0",
        "info": {"title": "Authentication from the Stainless configuration", "version": "1"},
        "actions": actions,
    });
    to_yaml(&overlay).ok().filter(|_| !actions.is_empty())
}

fn schemes(config: &Value<'_>, document: &Tree) -> Vec<Json> {
    let section: &[&str] = match document.get("swagger") {
        Some(_) => &["securityDefinitions"],
        None => &["components", "securitySchemes"],
    };
    let configured = config.get("security_schemes").members().into_iter();
    configured
        .flat_map(|(name, scheme)| {
            replace(
                document,
                &[section, &[name]].concat(),
                scheme.tree.to_value(),
            )
        })
        .collect()
}

fn requirements(config: &Value<'_>, document: &Tree) -> Vec<Json> {
    let operations = document.get("paths").into_iter().flat_map(Tree::members);
    let operations = operations.flat_map(|(_, item)| item.members());
    let of_operations = Vec::from_iter(operations.map(|(_, one)| required(one)));
    let defined = config.get("security_schemes").members();
    let defined = Vec::from_iter(defined.iter().map(|(name, _)| *name));
    let documented = [of_operations.concat(), required(document)].concat();
    let (names, security) = match config.get("security") {
        configured if configured.is_set() => (required(config.tree), configured.tree.to_value()),
        _ if defined.is_empty() || defined.iter().any(|name| documented.contains(name)) => {
            return Vec::new();
        }
        _ => {
            let alternatives = defined.iter().map(|name| json!({*name: []})).collect();
            (defined, alternatives)
        }
    };
    let mut actions = replace(document, &["security"], security);
    // These operations would get none of the configured credentials.
    let wants_others =
        |list: &Vec<&str>| !list.is_empty() && !list.iter().any(|name| names.contains(name));
    if !names.is_empty() && of_operations.iter().any(wants_others) {
        let lacks = Vec::from_iter(
            names
                .iter()
                .map(|name| format!("!@.security[*][{}]", json!(name))),
        );
        let target = format!(
            "$.paths.*[?@.security[*].* && {}].security",
            lacks.join(" && ")
        );
        actions.push(json!({"target": target, "remove": true}));
    }
    actions
}

/// The schemes in the `security` of `node`.
fn required(node: &Tree) -> Vec<&str> {
    let alternatives = node.list("security").iter();
    alternatives
        .flat_map(Tree::members)
        .map(|(name, _)| &**name)
        .collect()
}

/// The actions that replace the value at `keys`. An `update` alone would merge `value` into the document's.
fn replace(document: &Tree, keys: &[&str], value: Json) -> Vec<Json> {
    let present = document.at(&keys.iter().fold(Pointer::root(), |at, key| at.child(key)));
    if present.is_some_and(|present| present.to_value() == value) {
        return Vec::new();
    }
    let target = keys
        .iter()
        .fold("$".to_owned(), |at, key| format!("{at}[{}]", json!(key)));
    let update = keys.iter().rfold(value, |inner, key| json!({*key: inner}));
    let removal = present.map(|_| json!({"target": target, "remove": true}));
    removal
        .into_iter()
        .chain([json!({"target": "$", "update": update})])
        .collect()
}
