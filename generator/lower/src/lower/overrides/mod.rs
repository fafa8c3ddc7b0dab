//! The overrides pass: applies the mapping's `attributes`, `rules` and `relations` to finished attributes.
//!
//! | Question | Modules |
//! | --- | --- |
//! | Which entry applies to an attribute, directly or by a pattern? | `entry`, `rules` |
//! | What is it called, and which type does it have? | `renaming`, `retype`, `keyed_map`, `layout` |
//! | Who sets it, and how is it planned and validated? | `settings`, `constraints`, `canonical_form`, `ownership` |
//! | How is its value converted for the API? | `wire_form`, `value_names`, `value_table`, `expression` |
//! | How do secrets stay hidden, and when are they sent again? | `secrets`, `write_only_version` |
//! | What does its page show? | `documentation`, `example` |
//! | Which attribute does a `wait` or an `etag` name? | `attribute_paths` |
//! | Which keys do not apply to this kind of type? | `inapplicable` |

pub mod attribute_paths;
pub mod canonical_form;
mod constraints;
pub mod documentation;
pub mod entry;
mod example;
mod expression;
pub mod inapplicable;
mod keyed_map;
pub mod layout;
pub mod ownership;
pub mod renaming;
pub mod retype;
pub mod rules;
pub mod secrets;
pub mod settings;
pub mod value_names;
mod value_table;
mod wire_form;
pub mod write_only_version;

use crate::mapping::AttributeMapping;
use std::collections::BTreeMap;

/// Entries by the address of their attribute.
pub type Entries = BTreeMap<String, AttributeMapping>;
