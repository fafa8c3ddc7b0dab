//! Builds the schema that Terraform sees for a resource with a layout: turns nested attributes into blocks, adds the
//! derived attributes, and accepts the zero values in states of an SDKv2 provider.

use super::Translator;
use super::blocks::{Blocks, Node};
use crate::declaration::Nesting;
use crate::value::{elements, member};
use std::borrow::Cow;
use std::collections::BTreeMap;
use std::sync::Arc;
use tfsdk::schema::{
    Attribute, AttributeKind, Block, BlockNestingMode, Equality, NestedBlock, NestingMode,
    PlanRule, Presence, Schema, Validator, implied_type,
};
use tfsdk::{AttributePath, Diagnostics, Type, Value, timeouts};

type Attributes = BTreeMap<Cow<'static, str>, Attribute>;

impl Translator {
    pub(crate) fn schema(&self, mut declared: Schema) -> Schema {
        let root = &mut declared.block;
        extract_blocks(root, &self.blocks);
        if self.stores_zeros() {
            let limits = root.blocks.remove_entry(timeouts::NAME);
            allow_zeros_in_block(root);
            root.blocks.extend(limits);
        }
        for (name, template) in self.layout.derived {
            let attribute = Attribute::new(AttributeKind::Type(Type::String), Presence::Computed)
                .keeps_prior_value()
                .description(format!("Has the format `{template}`."));
            root.attributes.insert(Cow::Borrowed(name), attribute);
        }
        declared
    }
}

fn extract_blocks(parent: &mut Block, blocks: &Blocks) {
    for (name, node) in blocks.iter() {
        let Some(mut attribute) = parent.attributes.remove(name) else {
            continue;
        };
        match node.nesting.filter(|_| !node.is_computed) {
            Some(nesting) if matches!(attribute.kind, AttributeKind::Nested(..)) => {
                let block = nested_block(attribute, nesting, node);
                parent.blocks.insert(Cow::Borrowed(name), block);
            }
            _ => {
                retype(&mut attribute, node);
                parent.attributes.insert(Cow::Borrowed(name), attribute);
            }
        }
    }
}

fn nested_block(attribute: Attribute, nesting: Nesting, node: &Node) -> NestedBlock {
    let replaces = attribute.follows(PlanRule::RequiresReplace);
    let keys = attribute.keys().to_vec();
    let mut contents = Block {
        description: attribute.description,
        deprecation: attribute.deprecation,
        ..Block::default()
    };
    if let AttributeKind::Nested(_, members) = attribute.kind {
        contents.attributes = members;
    }
    // A block cannot be sensitive itself.
    for member in contents.attributes.values_mut() {
        member.sensitive |= attribute.sensitive;
    }
    extract_blocks(&mut contents, &node.inside);
    let least = u32::from(attribute.presence == Presence::Required);
    let mut block = match nesting {
        Nesting::Single => NestedBlock::new(BlockNestingMode::Single, contents).items(least, least),
        Nesting::List => NestedBlock::new(BlockNestingMode::List, contents).items(least, 0),
        Nesting::Set => NestedBlock::new(BlockNestingMode::Set, contents).items(least, 0),
    };
    block.validators = attribute.validators;
    if node.wraps {
        block = block.holding_one_object();
    }
    if replaces {
        block = block.requires_replace();
    }
    block.keyed_by(keys)
}

/// Gives a block that Terraform must see as an attribute the type of its presented value.
fn retype(attribute: &mut Attribute, node: &Node) {
    let AttributeKind::Nested(mode, members) = &mut attribute.kind else {
        return;
    };
    for (name, inner) in node.inside.iter() {
        if let Some(member) = members.get_mut(name) {
            retype(member, inner);
        }
    }
    let Some(nesting) = node.nesting else {
        return;
    };
    let (mode, members) = (*mode, std::mem::take(members));
    let sensitive = attribute.sensitive || has_sensitive(&members);
    let object = implied_type(&Block {
        attributes: members,
        ..Block::default()
    });
    let plain = match (mode, nesting) {
        (NestingMode::Map, _) => Type::Map(Box::new(object)),
        (_, Nesting::Single) => object,
        (_, Nesting::List) => Type::list(object),
        (_, Nesting::Set) => Type::set(object),
    };
    // A new attribute, because keys apply only to nested ones.
    let mut retyped = Attribute::new(AttributeKind::Type(plain), attribute.presence);
    retyped.sensitive = sensitive;
    retyped.description = std::mem::take(&mut attribute.description);
    retyped.deprecation = std::mem::take(&mut attribute.deprecation);
    retyped.plan_rules = std::mem::take(&mut attribute.plan_rules);
    retyped.validators = std::mem::take(&mut attribute.validators);
    if attribute.presence != Presence::Computed {
        retyped.equality = Some(Arc::new(Covers));
        if node.wraps {
            retyped.validators.push(Arc::new(AtMostOne));
        }
    }
    *attribute = retyped;
}

fn has_sensitive(attributes: &Attributes) -> bool {
    attributes.values().any(|one| {
        one.sensitive
            || matches!(&one.kind, AttributeKind::Nested(_, inner) if has_sensitive(inner))
    })
}

fn allow_zeros_in_block(block: &mut Block) {
    allow_zeros(&mut block.attributes);
    for nested in block.blocks.values_mut() {
        allow_zeros_in_block(&mut nested.block);
    }
}

fn allow_zeros(attributes: &mut Attributes) {
    for attribute in attributes.values_mut().filter(|one| !one.write_only) {
        if let AttributeKind::Nested(_, members) = &mut attribute.kind {
            allow_zeros(members);
        }
        if attribute.presence == Presence::Optional {
            attribute.keep_empty_prior_value();
        }
    }
}

/// The equality of a computed block that became an attribute of a plain type. Terraform lets the provider fill in no
/// member there, so the plan keeps the whole prior value if that contains everything configured.
#[derive(Debug)]
struct Covers;

impl Equality for Covers {
    fn equal(&self, prior: &Value, configured: &Value) -> bool {
        match (prior, configured) {
            (_, Value::Null) => true,
            (Value::Object(_), Value::Object(members)) => members.iter().all(|(name, one)| {
                // Terraform passes an omitted nested block as an empty collection.
                let prior = member(prior, name);
                let is_omitted = one.as_elements().is_some_and(<[Value]>::is_empty)
                    && elements(prior).iter().all(|one| one.as_object().is_some());
                is_omitted || self.equal(prior, one)
            }),
            (Value::List(priors), Value::List(all)) => {
                let mut pairs = priors.iter().zip(all);
                priors.len() == all.len() && pairs.all(|(prior, one)| self.equal(prior, one))
            }
            (Value::Set(priors), Value::Set(all)) => {
                let is_covered = |one| priors.iter().any(|prior| self.equal(prior, one));
                priors.len() == all.len() && all.iter().all(is_covered)
            }
            _ => prior == configured,
        }
    }
}

#[derive(Debug)]
struct AtMostOne;

impl Validator for AtMostOne {
    fn describe(&self) -> String {
        "at most one block".to_owned()
    }

    fn validate(&self, path: &AttributePath, value: &Value, diagnostics: &mut Diagnostics) {
        let count = value.as_elements().unwrap_or_default().len();
        if count > 1 {
            let detail = format!(
                "At most one block is allowed, but there are {count}. Remove the extra blocks."
            );
            diagnostics.attribute_error(path.clone(), "Too many blocks", detail);
        }
    }
}
