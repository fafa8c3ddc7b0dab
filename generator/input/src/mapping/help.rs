//! Looks up the help for a mapping key: its description from `keys`, and an example from `keys/examples.yaml`.

use super::keys::{BLOCKS, Block, Key, MAPPING, Value};
use crate::source::from_yaml;
use serde_json::Value as Json;
use tfsdk_conventions::collections::OrderBy;

const EXAMPLES: &str = include_str!("keys/examples.yaml");

/// The blocks that are listed first when several have the key.
const COMMONEST: [&str; 3] = ["resource", "call", "settings"];

/// One meaning of a key. A name such as `wrap` has one in each block that takes it.
#[derive(Clone, Debug)]
pub struct KeyHelp {
    pub name: &'static str,
    /// The section of the reference that lists it.
    pub block: &'static str,
    pub description: &'static str,
    /// The type of its value, in words.
    pub takes: String,
    /// The keys that go below it, with their descriptions.
    pub keys: Vec<(&'static str, &'static str)>,
    /// A whole mapping that uses it, below a comment.
    pub example: &'static str,
}

impl KeyHelp {
    /// The meanings of `subject`: a key, optionally after the keys above it, as in `wait.field`.
    pub fn of(subject: &str) -> Vec<Self> {
        let (above, name) = subject.rsplit_once('.').unwrap_or(("", subject));
        let mut found = Vec::from_iter(all_keys().filter(|(_, key)| key.name == name));
        if !above.is_empty() {
            // A step that the user chose, such as the attribute `size`, may be named like a key.
            let mut owners = above.rsplit('.').map(|parent| {
                let parents = all_keys().filter(|(_, key)| key.name == parent);
                let blocks = parents.flat_map(|(_, key)| blocks_in(&key.value));
                Vec::from_iter(blocks.filter_map(|block| owner(block, name)))
            });
            let owners = owners.find(|all| !all.is_empty()).unwrap_or_default();
            found.retain(|(block, _)| owners.contains(&block.name));
        }
        found.order_by_key(|(block, _)| {
            !COMMONEST
                .iter()
                .any(|one| block.name.eq_ignore_ascii_case(one))
        });
        let examples = Vec::from_iter(examples().map(|text| (text, settings(text))));
        let helps = found.into_iter().map(|(block, key)| {
            let uses = |settings: &[Setting]| settings.iter().any(|one| one.is(block.name, name));
            let example = examples.iter().find(|(_, settings)| uses(settings));
            let inner = blocks_in(&key.value).into_iter().flat_map(Block::keys);
            Self {
                name: key.name,
                block: block.name,
                description: key.description,
                takes: in_words(&key.value, &|_| "object".to_owned()),
                keys: inner.fold(Vec::new(), |mut keys, key| {
                    if keys.iter().all(|(name, _)| *name != key.name) {
                        keys.push((key.name, key.description));
                    }
                    keys
                }),
                example: example.map_or("", |(text, _)| text),
            }
        });
        helps.collect()
    }

    pub fn names() -> impl Iterator<Item = &'static str> {
        all_keys().map(|(_, key)| key.name)
    }

    /// The name and the description of every meaning, without the cost of finding its example.
    pub fn descriptions() -> impl Iterator<Item = (&'static str, &'static str)> {
        all_keys().map(|(_, key)| (key.name, key.description))
    }

    /// Whether the text of a mapping has this key.
    pub fn is_used_in(&self, mapping: &str) -> bool {
        settings(mapping)
            .iter()
            .any(|one| one.is(self.block, self.name))
    }
}

/// A key with its value in a mapping.
pub(super) struct Setting {
    block: &'static str,
    key: &'static str,
    pub value: Json,
}

impl Setting {
    pub fn is(&self, block: &str, key: &str) -> bool {
        (self.block, self.key) == (block, key)
    }
}

pub(super) fn example_settings() -> Vec<Setting> {
    examples().flat_map(settings).collect()
}

/// The block that defines a key of `block`: itself or one of its bases.
pub(super) fn owner(block: &Block, key: &str) -> Option<&'static str> {
    let mut blocks = std::iter::once(block).chain(block.bases.iter().copied());
    blocks.find(|one| one.owns(key)).map(|one| one.name)
}

fn examples() -> impl Iterator<Item = &'static str> {
    EXAMPLES.split("---\n")
}

fn all_keys() -> impl Iterator<Item = (&'static Block, &'static Key)> {
    let own = |block: &&'static Block| {
        let block = *block;
        block.own.iter().map(move |key| (block, key))
    };
    BLOCKS.iter().flat_map(own)
}

fn blocks_in(value: &Value) -> Vec<&'static Block> {
    match value {
        Value::Object(block) => vec![block],
        Value::List(inner) | Value::Map(inner) => blocks_in(inner),
        Value::Either(all) => all.iter().flat_map(blocks_in).collect(),
        _ => Vec::new(),
    }
}

fn settings(mapping: &str) -> Vec<Setting> {
    let mut found = Vec::new();
    let json = from_yaml(mapping).unwrap_or(Json::Null);
    collect(&Value::Object(&MAPPING), &json, &mut found);
    found
}

fn collect(takes: &Value, json: &Json, found: &mut Vec<Setting>) {
    match (takes, json) {
        (Value::Either(all), _) => all.iter().for_each(|one| collect(one, json, found)),
        (Value::List(inner), Json::Array(all)) => {
            all.iter().for_each(|one| collect(inner, one, found));
        }
        (Value::Map(inner), Json::Object(all)) => {
            all.values().for_each(|one| collect(inner, one, found));
        }
        (Value::Object(block), Json::Object(members)) => {
            for key in block.keys() {
                if let Some((value, block)) = members.get(key.name).zip(owner(block, key.name)) {
                    found.push(Setting {
                        block,
                        key: key.name,
                        value: value.clone(),
                    });
                    collect(&key.value, value, found);
                }
            }
        }
        _ => {}
    }
}

/// The type of a value, in words. `object` names a block.
pub(super) fn in_words(value: &Value, object: &dyn Fn(&Block) -> String) -> String {
    let in_words = |value: &Value| in_words(value, object);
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
        Value::Object(block) => object(block),
        Value::Either(all) => all.iter().map(in_words).collect::<Vec<_>>().join(" or "),
    }
}

#[cfg(test)]
mod tests {
    use super::super::{Mapping, read::Reader};
    use super::*;
    use crate::diagnostic::Sink;
    use crate::source::{Position, Sources};

    #[test]
    fn every_key_has_an_example() {
        let settings = example_settings();
        let lacking = all_keys()
            .filter(|(block, key)| !settings.iter().any(|one| one.is(block.name, key.name)))
            .map(|(block, key)| format!("{}.{}", block.name, key.name));
        assert_eq!(Vec::from_iter(lacking), [""; 0]);
    }

    #[test]
    fn every_example_is_a_valid_mapping_below_a_comment() {
        let (sources, mut sink) = (Sources::default(), Sink::default());
        for example in examples() {
            assert!(example.starts_with("# "), "{example}");
            let file = sources.add("mapping.yaml".as_ref(), example.to_owned());
            let at = Position {
                file: file.unwrap(),
                ..Position::default()
            };
            let tree = &sources.file(at.file).tree;
            Reader { sink: &mut sink }.mapping(tree, &at, &mut Mapping::default());
        }
        assert_eq!(sink.diagnostics(), []);
    }

    #[test]
    fn the_keys_above_a_key_select_its_meaning() {
        let blocks = |subject| Vec::from_iter(KeyHelp::of(subject).iter().map(|one| one.block));
        assert_eq!(blocks("wrap"), ["CALL", "UPGRADE"]);
        assert_eq!(blocks("resources.widget.create.wrap"), ["CALL"]);
        assert_eq!(blocks("attributes.size.default"), ["SETTINGS"]);
        assert_eq!(blocks("wait.field"), ["WAIT"]);
        assert_eq!(blocks("widget.name"), [""; 0]);
    }
}
