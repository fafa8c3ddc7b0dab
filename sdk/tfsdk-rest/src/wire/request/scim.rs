//! Turns a JSON Patch into SCIM's `PatchOp` (RFC 7644, 3.5.2), whose operations have other meanings.
//!
//! | JSON Patch | SCIM | Because |
//! | --- | --- | --- |
//! | `add /emails` | `replace emails` | SCIM's `add` appends to a list |
//! | `add /name {"given": "A"}` | `replace name.given`, `remove name.middle` | Its `replace` keeps the omitted members |
//! | `add /urn:acme:User/team` | `replace urn:acme:User:team` | The attributes of an extension follow a colon |
//! | `add /members/-` | `add members`, with a list | It has no indices |
//! | `test` | Nothing | It has no such operation |

use super::decision::Decision;
use super::encode;
use super::json_patch::command;
use super::view::View;
use crate::failure::Failure;
use crate::value::pointer;
use tfsdk::value::json::Json;

const PATCH_OP: &str = "urn:ietf:params:scim:api:messages:2.0:PatchOp";

/// Converts the commands in the property `wraps` of `body`.
pub(super) fn convert(body: &mut Json, wraps: &str, decision: &Decision) -> Result<(), Failure> {
    let place = pointer::of(wraps);
    let Some(commands) = body.pointer(&place).and_then(Json::as_array) else {
        return Ok(());
    };
    let step = decision.root();
    let unchanged = step.between(step.prior, step.prior);
    let prior =
        encode::object(decision.attributes, unchanged, View::Whole, &[]).unwrap_or_default();
    let operations = operations(commands, &prior)?;
    body.insert(&place, Json::Array(operations));
    body.insert(
        "/schemas",
        Json::Array(vec![Json::String(PATCH_OP.to_owned())]),
    );
    Ok(())
}

fn operations(commands: &[Json], prior: &Json) -> Result<Vec<Json>, Failure> {
    let mut all = Vec::new();
    for (index, written) in commands.iter().enumerate() {
        let (name, place) = name_and_path(written);
        let value = written.get("value").unwrap_or(&Json::Null);
        let is_removed_next = commands.get(index + 1).map(name_and_path) == Some(("remove", place));
        match name {
            // An expression of the mapping has written it for SCIM.
            _ if !place.starts_with('/') => all.push(written.clone()),
            "test" => {}
            "remove" => all.push(command("remove", path(place)?, None)),
            _ if is_removed_next => {}
            _ if let Some(list) = place.strip_suffix("/-") => {
                all.push(command(
                    "add",
                    path(list)?,
                    Some(Json::Array(vec![value.clone()])),
                ));
            }
            _ => replace(place, value, prior, &mut all)?,
        }
    }
    Ok(all)
}

fn name_and_path(command: &Json) -> (&str, &str) {
    let text = |key: &str| command.get(key).and_then(Json::as_str).unwrap_or_default();
    (text("op"), text("path"))
}

/// Adds the operations that give the attribute at `place` exactly `value`.
fn replace(place: &str, value: &Json, prior: &Json, all: &mut Vec<Json>) -> Result<(), Failure> {
    let old = prior.pointer(place).unwrap_or(&Json::Null);
    match value {
        Json::Null if old.is_null() => {}
        Json::Null => all.push(command("remove", path(place)?, None)),
        Json::Object(members) if has_sub_attributes(place) => {
            let old_names = old.as_object().into_iter().flat_map(|old| old.keys());
            let removed = old_names.filter(|name| !members.contains_key(*name));
            for name in members.keys().chain(removed) {
                let member = members.get(name).unwrap_or(&Json::Null);
                replace(
                    &format!("{place}/{}", pointer::escape(name)),
                    member,
                    prior,
                    all,
                )?;
            }
        }
        _ => all.push(command("replace", path(place)?, Some(value.clone()))),
    }
    Ok(())
}

/// A path has at most an extension, an attribute and a sub-attribute.
fn has_sub_attributes(place: &str) -> bool {
    let extensions = usize::from(place.starts_with("/urn:"));
    place.matches('/').count() < 2 + extensions
}

fn path(place: &str) -> Result<String, Failure> {
    let steps: Vec<String> = place.split('/').skip(1).map(pointer::unescape).collect();
    if steps.iter().any(|step| step.parse::<usize>().is_ok()) {
        return Err(Failure::new(format!(
            "The update would change the element `{place}`, but SCIM addresses no element by its index."
        ))
        .for_maintainer("give the whole list one attribute in the mapping."));
    }
    Ok(match steps.as_slice() {
        [schema, rest @ ..] if schema.starts_with("urn:") && !rest.is_empty() => {
            format!("{schema}:{}", rest.join("."))
        }
        _ => steps.join("."),
    })
}

#[cfg(test)]
mod tests {
    use super::*;
    use proptest::collection::btree_map;
    use proptest::prelude::*;

    const PRIOR: &str = r#"{"name": {"given": "A", "middle": "B"}, "title": "C", "urn:a:2.0:User": {"boss": {"id": "1"}}}"#;

    fn converted(commands: &str) -> Result<String, Failure> {
        let commands = Json::parse(commands).unwrap();
        let all = operations(commands.as_array().unwrap(), &Json::parse(PRIOR).unwrap())?;
        let lines = all.iter().map(|operation| {
            let (name, path) = name_and_path(operation);
            let value = operation.get("value").map(|value| format!(" {value}"));
            format!("{name} {path}{}", value.unwrap_or_default())
        });
        Ok(lines.collect::<Vec<_>>().join("; "))
    }

    #[test]
    fn each_command_keeps_its_meaning() {
        for (commands, expected) in [
            (
                r#"[{"op": "add", "path": "/emails", "value": ["a"]}]"#,
                r#"replace emails ["a"]"#,
            ),
            (
                r#"[{"op": "add", "path": "/name", "value": {"given": "D"}}]"#,
                r#"replace name.given "D"; remove name.middle"#,
            ),
            (
                r#"[{"op": "add", "path": "/urn:a:2.0:User", "value": {"boss": {"id": "2"}}}]"#,
                r#"replace urn:a:2.0:User:boss.id "2""#,
            ),
            (
                r#"[{"op": "add", "path": "/title", "value": null}]"#,
                "remove title",
            ),
            (
                r#"[{"op": "add", "path": "/pin", "value": 1}, {"op": "remove", "path": "/pin"}]"#,
                "remove pin",
            ),
            (
                r#"[{"op": "add", "path": "/members/-", "value": 1}]"#,
                "add members [1]",
            ),
            (
                r#"[{"op": "test", "path": "/v", "value": 1}, {"op": "add", "path": "/new", "value": {}}]"#,
                "",
            ),
            (
                r#"[{"op": "add", "path": "roles", "value": [1]}]"#,
                "add roles [1]",
            ),
        ] {
            assert_eq!(converted(commands).unwrap(), expected);
        }
        assert!(converted(r#"[{"op": "remove", "path": "/emails/0"}]"#).is_err());
    }

    proptest! {
        #[test]
        fn a_complex_attribute_ends_as_planned(
            old in btree_map("[a-d]", "[xy]", 0..4),
            new in btree_map("[a-d]", "[xy]", 0..4),
        ) {
            let [old_json, new_json] = [&old, &new].map(|members| -> Json {
                let pairs = members.iter();
                pairs.map(|(name, text)| (name.clone(), Json::String(text.clone()))).collect()
            });
            let commands = [command("add", "/name".to_owned(), Some(new_json))];
            let mut stored = old;
            for operation in operations(&commands, &pointer::wrap("name", old_json)).unwrap() {
                let member = name_and_path(&operation).1.strip_prefix("name.").unwrap();
                match operation.get("value").and_then(Json::as_str) {
                    Some(text) => drop(stored.insert(member.to_owned(), text.to_owned())),
                    None => prop_assert!(stored.remove(member).is_some()),
                }
            }
            prop_assert_eq!(stored, new);
        }
    }
}
