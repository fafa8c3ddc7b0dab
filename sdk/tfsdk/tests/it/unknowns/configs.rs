//! Draws configurations, and marks the values that only the apply knows.
//!
//! Two elements never have the same key if that identifies them, or if they are in a set and a default or another spelling could
//! make them equal. No plan can be stable if an unknown value turns out to be such a duplicate.

use super::chance::Chance;
use super::schemas::{KEY, as_block, has};
use serde_json::{Map, Value as Json, json};
use std::collections::BTreeSet;
use tfsdk::Type;
use tfsdk::schema::{Attribute, AttributeKind, Block, BlockNestingMode, NestingMode, Presence};
use tfsdk_testing::value::Refinement;

const WORDS: &[&str] = &["ab", "ab", "AB", "cd", "cd", "ef", "gh"];

/// The value behind a mark, and whether the plan knows its refinements.
pub fn late(json: &Json) -> Option<(&Json, bool)> {
    Some((json.get("@late")?, json["refined"] == true))
}

/// `old` with some changes; a new object if that is null.
pub fn edited(chance: &mut Chance, block: &Block, old: &Json) -> Json {
    let mut object = Map::new();
    for (name, attribute) in &block.attributes {
        let old_value = &old[name.as_ref()];
        let is_nested = matches!(attribute.kind, AttributeKind::Nested(..));
        let value = match attribute.presence {
            Presence::Computed => continue,
            _ if is_nested && !old_value.is_null() && !chance.one_in(8) => {
                value(chance, attribute, old_value)
            }
            _ if !old.is_null() && !chance.one_in(6) => old_value.clone(),
            Presence::Optional if chance.one_in(4) => Json::Null,
            Presence::OptionalComputed if chance.one_in(2) => Json::Null,
            _ => value(chance, attribute, &Json::Null),
        };
        object.insert(name.to_string(), value);
    }
    for (name, nested) in &block.blocks {
        let old_value = &old[name.as_ref()];
        let value = match nested.nesting {
            BlockNestingMode::Single if chance.one_in(5) => Json::Null,
            BlockNestingMode::Single => edited(chance, &nested.block, old_value),
            mode => {
                let is_unique = !nested.keys.is_empty()
                    || mode == BlockNestingMode::Set && may_coincide(&nested.block);
                elements(chance, &nested.block, old_value, is_unique)
            }
        };
        object.insert(name.to_string(), value);
    }
    Json::Object(object)
}

fn value(chance: &mut Chance, attribute: &Attribute, old: &Json) -> Json {
    let (mode, inside) = match &attribute.kind {
        AttributeKind::Type(of) => return plain(chance, of),
        AttributeKind::Nested(mode, inside) => (*mode, as_block(inside)),
    };
    match mode {
        NestingMode::Single => edited(chance, &inside, old),
        NestingMode::Map => entries(chance, &inside, old),
        NestingMode::List | NestingMode::Set => {
            let is_unique =
                !attribute.keys().is_empty() || mode == NestingMode::Set && may_coincide(&inside);
            elements(chance, &inside, old, is_unique)
        }
    }
}

fn may_coincide(block: &Block) -> bool {
    let normalizes = |own: &Attribute| own.equality.is_some() || own.default.is_some();
    let mut blocks = block.blocks.values();
    has(&block.attributes, &normalizes) || blocks.any(|nested| may_coincide(&nested.block))
}

fn plain(chance: &mut Chance, of: &Type) -> Json {
    match of {
        Type::Number => json!(chance.below(3)),
        Type::Map(_) => json!({"x": chance.pick(WORDS)}),
        Type::List(_) | Type::Set(_) => (0..chance.below(3)).map(|_| chance.pick(WORDS)).collect(),
        _ => json!(chance.pick(WORDS)),
    }
}

fn entries(chance: &mut Chance, inside: &Block, old: &Json) -> Json {
    let may_be_null = !has(&inside.attributes, &|attribute| attribute.write_only);
    let mut entries = Map::new();
    for key in ["x", "y"] {
        if may_be_null && chance.one_in(16) {
            entries.insert(key.to_owned(), Json::Null);
        } else if !chance.one_in(5) {
            entries.insert(key.to_owned(), edited(chance, inside, &old[key]));
        }
    }
    Json::Object(entries)
}

/// The `old` elements, of which some are edited, added, removed or moved.
fn elements(chance: &mut Chance, inside: &Block, old: &Json, has_unique_keys: bool) -> Json {
    let old_elements = old.as_array().into_iter().flatten();
    let mut elements: Vec<_> = old_elements
        .map(|old| edited(chance, inside, old))
        .collect();
    let added = if old.is_null() {
        chance.below(4)
    } else {
        usize::from(chance.one_in(4))
    };
    for _ in 0..added {
        let position = chance.below(elements.len() + 1);
        let like = match elements.first() {
            Some(first) if chance.one_in(3) => first.clone(),
            _ => Default::default(),
        };
        elements.insert(position, edited(chance, inside, &like));
    }
    if !elements.is_empty() && chance.one_in(6) {
        elements.remove(chance.below(elements.len()));
    }
    if chance.one_in(5) {
        elements.reverse();
    }
    if has_unique_keys {
        let mut seen = BTreeSet::new();
        elements.retain(|element| seen.insert(element[KEY].to_string().to_lowercase()));
    }
    Json::Array(elements)
}

/// `object` with some of its values marked, at any depth.
pub fn with_unknowns(chance: &mut Chance, block: &Block, object: &Json) -> Json {
    let mut object = object.clone();
    for (name, value) in object.as_object_mut().into_iter().flatten() {
        *value = match block.attributes.get(name.as_str()) {
            Some(attribute) => attribute_with_unknowns(chance, attribute, value),
            None => blocks_with_unknowns(chance, &block.blocks[name.as_str()].block, value),
        };
    }
    object
}

fn attribute_with_unknowns(chance: &mut Chance, attribute: &Attribute, value: &Json) -> Json {
    if chance.one_in(10) {
        return marked(chance, value);
    }
    let inside = match &attribute.kind {
        AttributeKind::Nested(NestingMode::Single, inside) => {
            return with_unknowns(chance, &as_block(inside), value);
        }
        AttributeKind::Nested(_, inside) => as_block(inside),
        AttributeKind::Type(_) => Block::new(),
    };
    map_children(value, &mut |element| {
        if chance.one_in(6) {
            return marked(chance, element);
        }
        with_unknowns(chance, &inside, element)
    })
}

/// A `dynamic` block makes all blocks of its name unknown, never a single one.
fn blocks_with_unknowns(chance: &mut Chance, inside: &Block, value: &Json) -> Json {
    match value.as_array() {
        Some(blocks) if !blocks.is_empty() && chance.one_in(8) => json!({"@late": value}),
        Some(_) => map_children(value, &mut |block| with_unknowns(chance, inside, block)),
        None => with_unknowns(chance, inside, value),
    }
}

fn marked(chance: &mut Chance, value: &Json) -> Json {
    json!({"@late": value, "refined": !value.is_null() && chance.one_in(2)})
}

fn map_children(json: &Json, change: &mut dyn FnMut(&Json) -> Json) -> Json {
    match json {
        Json::Array(elements) => elements.iter().map(change).collect(),
        Json::Object(entries) => {
            let entries = entries.iter();
            entries
                .map(|(key, value)| (key.clone(), change(value)))
                .collect()
        }
        scalar => scalar.clone(),
    }
}

pub fn at_apply(json: &Json) -> Json {
    match late(json) {
        Some((value, _)) => value.clone(),
        None => map_children(json, &mut at_apply),
    }
}

pub fn at_plan(json: &Json) -> Json {
    match late(json) {
        Some((value, true)) => tfsdk_testing::unknown_with(&refinement_of(value)),
        Some((_, false)) => tfsdk_testing::unknown(),
        None => map_children(json, &mut at_plan),
    }
}

fn refinement_of(value: &Json) -> Refinement {
    let number = value.as_u64();
    // The duplicates in a set count once.
    let length = value.as_array().map(|elements| elements.len() as u64);
    Refinement {
        not_null: true,
        prefix: value.as_str().map(|text| text[..1].to_owned()),
        lower_bound: number.map(|number| (number.into(), true)),
        upper_bound: number.map(|number| ((number + 1).into(), true)),
        min_length: length.map(|length| length.min(1)),
        max_length: length.map(|length| length + 1),
    }
}
