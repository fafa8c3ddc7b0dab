//! Gives a resource the schema shape that its [`Layout`] asks for: blocks instead of nested attributes, derived
//! attributes such as a composite `id`, and the zero values of an SDKv2 provider that it replaces.
//!
//! The wrapped resource sees only *declared* values, in which a block is an object or a collection. Terraform sees only
//! *presented* values.
//!
//! | Question | Module |
//! | --- | --- |
//! | How does each RPC convert its values? | `resource` |
//! | Which schema does Terraform see? | `schema` |
//! | How do values and paths change between nested attributes and blocks? | `blocks` |
//! | Which strings are joined from other attributes? | `derived` |
//! | Which differences has only the conversion caused? | `zeros` |

mod blocks;
mod derived;
mod resource;
mod schema;
mod zeros;

pub(crate) use resource::LaidOutType;

use crate::declaration::{Layout, Predecessor, Resource};
use blocks::Blocks;
use tfsdk::Value;

/// Converts the values of one resource between the declared and the presented form.
#[derive(Debug)]
pub(crate) struct Translator {
    resource: &'static Resource,
    layout: &'static Layout,
    blocks: Blocks,
}

impl Translator {
    pub(crate) fn new(resource: &'static Resource, layout: &'static Layout) -> Self {
        Self {
            resource,
            layout,
            blocks: Blocks::new(resource.attributes, layout.blocks),
        }
    }

    fn stores_zeros(&self) -> bool {
        self.layout.predecessor == Some(Predecessor::SdkV2)
    }

    /// The declared form of a configuration, plan or state.
    fn declared(&self, presented: &Value) -> Value {
        let mut declared = self.blocks.unwrapped(presented.clone());
        self.take_derived(&mut declared);
        declared
    }

    /// The presented form. `known` is a presented plan or state whose derived values stay while they apply.
    pub(crate) fn presented(&self, mut declared: Value, known: &Value) -> Value {
        self.add_derived(&mut declared, known);
        self.blocks.wrapped(declared)
    }
}
