//! Schemas: the attributes and nested blocks of a block, and their rules.
//!
//! | Question | Modules |
//! | --- | --- |
//! | How are attributes and blocks declared? | `attribute`, `attribute_builder`, `block` |
//! | How is a value planned? | `default`, `plan_rule`, `rule_builder` |
//! | Which values are valid? | `validator`, `validators` |
//! | Which values mean the same? | `equality`, `equalities` |
//! | Does Terraform accept the schema? | `check` |
//! | Which type, members and attributes does it have? | `implied_type`, `members`, `lookup` |

mod attribute;
mod attribute_builder;
mod block;
pub mod check;
mod default;
pub mod equalities;
mod equality;
mod implied_type;
mod lookup;
pub(crate) mod members;
mod plan_rule;
mod rule_builder;
mod validator;
pub mod validators;

pub use attribute::{Attribute, AttributeKind, NestingMode, Presence};
pub(crate) use block::ONE_OBJECT;
pub use block::{Block, BlockNestingMode, NestedBlock, OnChange};
pub use default::{DefaultValue, MadeDefault};
pub use equality::Equality;
pub use implied_type::implied_type;
pub(crate) use implied_type::object_type;
pub use lookup::attribute_at;
pub use plan_rule::{Change, PlanRule, ReplaceCondition};
pub use validator::{Validation, Validator, WriteOnlySupport};

use std::sync::Arc;

/// Text of a schema: usually part of the program, sometimes made at run time.
pub type Text = std::borrow::Cow<'static, str>;

/// The schema of a `resource`, `data` or `provider` block.
#[derive(Clone, Debug, Default)]
pub struct Schema {
    /// Raised when stored states must be upgraded; 0 at first.
    pub version: i64,
    /// The contents.
    pub block: Block,
    /// Checks of the whole configuration.
    pub validators: Vec<Arc<dyn Validator>>,
}

impl Schema {
    /// A schema of version 0.
    pub fn new(block: Block) -> Self {
        Self {
            version: 0,
            block,
            validators: Vec::new(),
        }
    }

    /// Sets the version.
    #[must_use]
    pub fn version(mut self, version: i64) -> Self {
        self.version = version;
        self
    }

    /// Adds a validator of the whole configuration: a combination of attributes, say.
    #[must_use]
    pub fn validator(mut self, validator: impl Validator + 'static) -> Self {
        self.validators.push(Arc::new(validator));
        self
    }
}
