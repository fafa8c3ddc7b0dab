//! The overrides pass: applies the mapping's `attributes`, `rules` and `relations` to finished attributes. `rules`
//! turns patterns into entries for single attributes, and `entry` applies those.

pub mod attribute_paths;
mod constraints;
pub mod documentation;
pub mod entry;
mod example;
mod expression;
pub mod inapplicable;
pub mod layout;
pub mod ownership;
pub mod renaming;
mod retype;
pub mod rules;
pub mod secrets;
pub mod settings;
mod wire_form;
pub mod write_only_version;

use crate::mapping::AttributeMapping;
use std::collections::BTreeMap;

/// Entries by the address of their attribute.
pub type Entries = BTreeMap<String, AttributeMapping>;
