//! Builds the schema that Terraform sees for a resource with a layout: turns nested attributes into blocks, adds the
//! derived attributes, and accepts the zero values in states of an SDKv2 provider.
//!
//! | Declared | Terraform sees |
//! | --- | --- |
//! | `disk`, a required nested object | a list block with exactly one element |
//! | `id` from `{stand}/{name}` | a computed string |
//! | `note`, optional, after an SDKv2 provider | no diff between `""` in the state and null in the configuration |

use super::Translator;
use super::blocks::{Blocks, Node};
use super::computed_blocks::retype;
use crate::declaration::Nesting;
use std::borrow::Cow;
use std::collections::BTreeMap;
use tfsdk::schema::{
    Attribute, AttributeKind, Block, BlockNestingMode, NestedBlock, PlanRule, Presence, Schema,
};
use tfsdk::{Type, timeouts};

type Attributes = BTreeMap<Cow<'static, str>, Attribute>;

impl Translator {
    /// Converts the schema of the declared attributes to the one that Terraform sees.
    pub(crate) fn schema(&self, mut declared: Schema) -> Schema {
        let root = &mut declared.block;
        extract_blocks(root, &self.blocks);
        if self.stores_zeros() {
            // SDKv2 stores zero values for unset arguments, but null for unset timeouts, so that block stays as it is.
            let timeouts_block = root.blocks.remove_entry(timeouts::NAME);
            allow_zeros_in_block(root);
            root.blocks.extend(timeouts_block);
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

/// Moves the attributes that `blocks` names into the nested blocks of `parent`. A computed one stays an attribute,
/// because Terraform has no computed blocks. So does one that only contains blocks.
fn extract_blocks(parent: &mut Block, blocks: &Blocks) {
    for (name, node) in blocks.iter() {
        let Some(mut attribute) = parent.attributes.remove(name) else {
            continue;
        };
        let is_nested = matches!(attribute.kind, AttributeKind::Nested(..));
        match node.nesting {
            Some(nesting) if is_nested && !node.is_computed => {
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

/// The block for a nested attribute, with its members, validators and plan rules.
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
    let unlimited = 0;
    let min_items = u32::from(attribute.presence == Presence::Required);
    let mut block = match nesting {
        Nesting::Single => {
            NestedBlock::new(BlockNestingMode::Single, contents).items(min_items, min_items)
        }
        Nesting::List => {
            NestedBlock::new(BlockNestingMode::List, contents).items(min_items, unlimited)
        }
        Nesting::Set => {
            NestedBlock::new(BlockNestingMode::Set, contents).items(min_items, unlimited)
        }
    };
    block.validators = attribute.validators;
    if node.wraps_one_object {
        block = block.holding_one_object();
    }
    if replaces {
        block = block.requires_replace();
    }
    block.keyed_by(keys)
}

fn allow_zeros_in_block(block: &mut Block) {
    allow_zeros(&mut block.attributes);
    for nested in block.blocks.values_mut() {
        allow_zeros_in_block(&mut nested.block);
    }
}

/// Lets each optional argument keep a prior `""`, 0 or `[]` without a diff while it is not configured.
fn allow_zeros(attributes: &mut Attributes) {
    for attribute in attributes
        .values_mut()
        .filter(|attribute| !attribute.write_only)
    {
        if let AttributeKind::Nested(_, members) = &mut attribute.kind {
            allow_zeros(members);
        }
        if attribute.presence == Presence::Optional {
            attribute.keep_empty_prior_value();
        }
    }
}
