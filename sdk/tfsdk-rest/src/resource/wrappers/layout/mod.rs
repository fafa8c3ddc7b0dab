//! Gives a resource the schema shape that its [`Layout`] asks for: blocks instead of nested attributes, derived
//! attributes such as a composite `id`, and the zero values of an SDKv2 provider that it replaces.
//!
//! The wrapped resource sees only *declared* values, in which a block is an object or a collection. Terraform sees only
//! *presented* values.
//!
//! ```text
//! declared:  stand = "a", name = "tea", cup = {size = 1}
//! presented: stand = "a", name = "tea", cup = [{size = 1}], id = "a/tea"
//! ```
//!
//! | Question | Module |
//! | --- | --- |
//! | What does the provider register? | `resource_type` |
//! | How does each RPC convert its values? | `resource` |
//! | How does a computed block look, which Terraform does not support? | `computed_blocks` |
//! | Which schema does Terraform see? | `schema` |
//! | How do values and paths change between nested attributes and blocks? | `blocks` |
//! | Which strings are joined from other attributes? | `derived` |
//! | Which differences has only the conversion caused? | `zeros`, `copy_back` |

mod blocks;
mod computed_blocks;
mod copy_back;
mod derived;
mod resource;
mod resource_type;
mod schema;
mod zeros;

pub(crate) use resource_type::LaidOutType;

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

    /// Whether states may come from an SDKv2 provider, which stores `""`, 0 and `[]` for unset arguments.
    fn stores_zeros(&self) -> bool {
        self.layout.predecessor == Some(Predecessor::SdkV2)
    }

    /// The declared form of a configuration, plan or state.
    fn declared(&self, presented: &Value) -> Value {
        let mut declared = self.blocks.unwrapped(presented.clone());
        self.take_derived(&mut declared);
        declared
    }

    /// The presented form. `previous` is a presented plan or state whose derived values stay while they apply.
    pub(crate) fn presented(&self, mut declared: Value, previous: &Value) -> Value {
        self.add_derived(&mut declared, previous);
        self.blocks.wrapped(declared)
    }
}
