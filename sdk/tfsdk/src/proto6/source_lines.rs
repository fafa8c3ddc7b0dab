//! Chooses the path by which Terraform finds the source lines of a diagnostic. It follows blocks, then one attribute, then
//! one index or key. With a longer path it prints the resource's first line, or an unrelated attribute of the same name.
//!
//! | The diagnostic's path | Terraform gets | And prints |
//! | --- | --- | --- |
//! | `steps[1].shelf` | `steps[1]` | That element |
//! | `labels["team"]` | The same | That entry's line |
//! | `owner.name` | `owner["name"]` | That member's line |
//! | `owner.address.zip` | `owner` | The whole value, since a key gives only the first line of a member |
//! | `rules[*].port`, in a set | `rules` | The whole value. A provider cannot know the order in the source |

use super::{from_proto, to_proto};
use crate::engine::registry::Checked;
use crate::engine::secret_keys;
use crate::schema::Block;
use crate::schema::members::{Member, Members};
use crate::{AttributePath, Diagnostics, Number, Step, Value};
use std::cell::LazyCell;
use tfplugin6::proto;

/// In a larger map, the first line of an entry is of more use than all entries.
const MAX_PRINTED_ENTRIES: usize = 3;

/// Encodes the diagnostics about an object of the type `checked`, without the keys of its sensitive maps.
pub(super) fn diagnostics(
    checked: &Checked,
    config: Option<&proto::DynamicValue>,
    diagnostics: Diagnostics,
) -> Vec<proto::Diagnostic> {
    let block = &checked.schema.block;
    // The engine has consumed its copy, and few responses need one.
    let config = LazyCell::new(|| {
        from_proto::value("configuration", config, &checked.value_type).unwrap_or_default()
    });
    to_proto::diagnostics_at(secret_keys::hide(block, diagnostics), |path| {
        for_terraform(block, &config, path)
    })
}

fn for_terraform(block: &Block, config: &Value, path: &AttributePath) -> AttributePath {
    let (outer, inner) = path.steps().split_at(steps_to_attribute(block, path));
    let mut shown: AttributePath = outer.iter().cloned().collect();
    let value = config.get(&shown).unwrap_or(&Value::Null);
    if let Some(step) = step_into(value, inner) {
        shown.push(step);
    }
    shown
}

/// The number of steps that lead through blocks to the first attribute.
fn steps_to_attribute(block: &Block, path: &AttributePath) -> usize {
    let mut members = Members::Block(block);
    for (position, step) in path.steps().iter().enumerate() {
        let Step::Attribute(name) = step else {
            continue;
        };
        match members.get(name) {
            Some(Member::Block(nested)) => members = Members::Block(&nested.block),
            _ => return position + 1,
        }
    }
    path.steps().len()
}

/// The one step of `inner` that Terraform takes into an attribute's `value`.
fn step_into(value: &Value, inner: &[Step]) -> Option<Step> {
    let (first, rest) = inner.split_first()?;
    let key = match first {
        Step::Index(_) => return Some(first.clone()),
        Step::Element(_) => return None,
        Step::Attribute(key) | Step::Key(key) => key,
    };
    let entries = value.as_map().or_else(|| value.as_object())?;
    // Terraform crashes when its search passes a key without quotes that is no string, as in `ports = {80 = "http"}`.
    if entries.keys().any(|key| may_be_literal(key)) {
        return None;
    }
    let is_large_map = value.as_map().is_some() && entries.len() > MAX_PRINTED_ENTRIES;
    (rest.is_empty() || is_large_map).then(|| Step::Key(key.clone()))
}

fn may_be_literal(key: &str) -> bool {
    key.parse::<bool>().is_ok() || Number::parse(key).is_ok()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn terraform_gets_the_deepest_path_whose_lines_it_can_print() {
        let map = |keys: &[&str]| Value::map(keys.iter().map(|key| (*key, Value::Null)));
        let config = Value::object([
            ("owner", Value::object([("name", Value::Null)])),
            ("labels", map(&["team"])),
            ("halls", map(&["a", "b", "c", "d"])),
            ("ports", map(&["80", "http"])),
        ]);
        for (path, shown) in [
            ("name", "name"),
            ("steps[1].shelf", "steps[1]"),
            ("steps[1].tags[0]", "steps[1]"),
            ("owner.name", r#"owner["name"]"#),
            ("owner.address.zip", "owner"),
            (r#"labels["team"]"#, r#"labels["team"]"#),
            (r#"labels["team"].size"#, "labels"),
            (r#"halls["b"].size"#, r#"halls["b"]"#),
            (r#"ports["http"]"#, "ports"),
            (r#"unknown["a"]"#, "unknown"),
        ] {
            let found = for_terraform(&Block::default(), &config, &path.parse().unwrap());
            assert_eq!(found.to_string(), shown, "{path}");
        }
    }
}
