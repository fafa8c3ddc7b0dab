//! Draws a schema with every kind of nesting and plan rule. Each object has the required string `key`.

use super::chance::Chance;
use std::collections::BTreeMap;
use tfsdk::schema::equalities::CaseInsensitive;
use tfsdk::schema::{
    Attribute, AttributeKind, Block, BlockNestingMode, NestedBlock, NestingMode, PlanRule,
    Presence, Schema, Text,
};
use tfsdk::{Type, Value};

pub type Attributes = BTreeMap<Text, Attribute>;

pub const KEY: &str = "key";
/// The computed attribute that `modify_plan` sets.
pub const STAMP: &str = "stamp";
/// The start of every string that the provider computes.
pub const PREFIX: &str = "id-";

#[derive(Clone, Copy)]
struct Level {
    depth: usize,
    is_in_set: bool,
}

impl Level {
    fn inner(self, is_set: bool) -> Self {
        Self {
            depth: self.depth + 1,
            is_in_set: self.is_in_set || is_set,
        }
    }

    fn may_nest(self, chance: &mut Chance) -> bool {
        self.depth < 3 && chance.one_in(2 + self.depth * 3)
    }
}

pub fn draw(chance: &mut Chance) -> Schema {
    let root = Level {
        depth: 0,
        is_in_set: false,
    };
    let mut block = block(chance, root).attribute("main", nested(chance, root));
    if chance.one_in(2) {
        block = block.attribute(STAMP, Attribute::string().computed());
    }
    Schema::new(block)
}

fn block(chance: &mut Chance, level: Level) -> Block {
    let mut outer = Block::new();
    outer.attributes = attributes(chance, level);
    if !level.may_nest(chance) || chance.one_in(2) {
        return outer;
    }
    let (single, set) = (BlockNestingMode::Single, BlockNestingMode::Set);
    let mode = chance.pick(&[single, BlockNestingMode::List, set]);
    let mut inner = NestedBlock::new(mode, block(chance, level.inner(mode == set)));
    if mode != single && chance.one_in(3) {
        inner = inner.keyed_by([KEY]);
    }
    if chance.one_in(8) {
        inner = inner.requires_replace();
    }
    outer.nested("block", inner)
}

fn attributes(chance: &mut Chance, level: Level) -> Attributes {
    let key = with_equality(chance, Attribute::string().required());
    let mut attributes = Attributes::from([(KEY.into(), key)]);
    for name in ["a", "b", "c"].into_iter().take(1 + chance.below(3)) {
        let attribute = if level.may_nest(chance) {
            nested(chance, level)
        } else {
            plain(chance, level)
        };
        attributes.insert(name.into(), attribute);
    }
    attributes
}

fn nested(chance: &mut Chance, level: Level) -> Attribute {
    use NestingMode::{List, Map, Set, Single};
    let mode = chance.pick(&[Single, List, List, Set, Map]);
    let inside = attributes(chance, level.inner(mode == Set));
    let may_be_computed = !has(&inside, &|attribute| attribute.write_only);
    let mut attribute = Attribute::new(AttributeKind::Nested(mode, inside), Presence::Optional);
    if matches!(mode, List | Set) && chance.one_in(3) {
        attribute = attribute.keyed_by([KEY]);
    }
    if may_be_computed && chance.one_in(6) {
        attribute = with_update_rule(chance, attribute.optional_computed());
    }
    if chance.one_in(16) {
        attribute = attribute.requires_replace();
    }
    attribute
}

fn plain(chance: &mut Chance, level: Level) -> Attribute {
    let string = Attribute::string();
    let attribute = match chance.below(12) {
        0 => Attribute::number(),
        1 => {
            let collection = chance.pick(&[Attribute::list, Attribute::set, Attribute::map]);
            collection(Type::String)
        }
        2 if !level.is_in_set => return string.write_only(),
        3 => string.default_value(Value::from("ab")),
        4 => return with_update_rule(chance, string.computed().known_prefix(PREFIX)),
        5 | 6 => with_update_rule(chance, string.computed()),
        7 | 8 => with_update_rule(chance, string.optional_computed()),
        _ => with_equality(chance, string),
    };
    match chance.below(16) {
        0 | 1 => attribute.requires_replace(),
        2 => attribute.rule(PlanRule::RequiresReplaceIfConfigured),
        3 => attribute.requires_replace_if("it is set", |change| change.prior.is_null()),
        _ => attribute,
    }
}

fn with_equality(chance: &mut Chance, string: Attribute) -> Attribute {
    if chance.one_in(4) {
        return string.equality(CaseInsensitive);
    }
    string
}

fn with_update_rule(chance: &mut Chance, computed: Attribute) -> Attribute {
    match chance.below(6) {
        0 | 1 => computed.keeps_prior_value(),
        2 => computed.keeps_prior_non_null(),
        3 => computed.changes_on_update(),
        4 => computed.depends_on([KEY]),
        _ => computed,
    }
}

/// Whether an attribute at any depth `is_wanted`.
pub fn has(attributes: &Attributes, is_wanted: &dyn Fn(&Attribute) -> bool) -> bool {
    attributes.values().any(|attribute| match &attribute.kind {
        _ if is_wanted(attribute) => true,
        AttributeKind::Nested(_, inside) => has(inside, is_wanted),
        AttributeKind::Type(_) => false,
    })
}

/// The contents of each object of a nested attribute.
pub fn as_block(attributes: &Attributes) -> Block {
    let mut block = Block::new();
    block.attributes.clone_from(attributes);
    block
}

pub fn describe(block: &Block) -> String {
    let attributes = block.attributes.iter();
    let attributes = attributes.map(|(name, attribute)| format!("{name}: {}", summary(attribute)));
    let blocks = block.blocks.iter().map(|(name, nested)| {
        let (mode, inside) = (nested.nesting, describe(&nested.block));
        format!(
            "{name}: {mode:?} {:?} {:?} {inside}",
            nested.keys, nested.on_change
        )
    });
    let members: Vec<_> = attributes.chain(blocks).collect();
    format!("{{{}}}", members.join(", "))
}

fn summary(attribute: &Attribute) -> String {
    let flags = [
        ("keyed", !attribute.keys().is_empty()),
        ("equality", attribute.equality.is_some()),
        ("default", attribute.default.is_some()),
        ("write-only", attribute.write_only),
        ("dependent", !attribute.dependencies().is_empty()),
        ("replace-if-set", !attribute.replace_conditions().is_empty()),
    ];
    let mut words = vec![format!("{:?}", attribute.presence)];
    words.extend(attribute.plan_rules.iter().map(|rule| format!("{rule:?}")));
    for (name, _) in flags.into_iter().filter(|(_, is_set)| *is_set) {
        words.push(name.to_owned());
    }
    if let AttributeKind::Nested(mode, inside) = &attribute.kind {
        words.push(format!("{mode:?} {}", describe(&as_block(inside))));
    }
    words.join(" ")
}
