//! Turns fields into Terraform attributes: their type, presence, sensitivity and equality.
//!
//! `tree` is the entry point; `object`, `from_field` and `kind` recurse. The table `PRESENCE` in `presence` decides
//! whether an attribute is required, optional or computed. `corrections` applies the mapping's corrections to a field
//! before it is lowered, so every rule sees a correct schema, and `placement` its `from`, `to` and `undocumented`.

pub mod additional_properties;
pub mod address;
mod budget;
pub mod cache;
pub mod collision;
pub mod construct;
mod contradiction;
pub mod corrections;
mod delimited_patterns;
pub mod equality;
pub mod examples;
pub mod extensions;
pub mod from_field;
pub mod kind;
mod labelled_enum;
pub mod likely_secrets;
mod listed_secrets;
pub mod max_depth;
pub mod noise;
pub mod object;
mod placement;
pub mod presence;
pub mod relocated;
pub mod required_in_tests;
mod required_tags;
mod schema_warnings;
pub mod scope;
mod server_default;
pub mod settings;
mod spelled_boolean;
pub mod tree;
pub mod tree_overrides;
pub mod undescribed;
pub mod unordered;
mod update_constant;
mod variants;
mod visible_constants;
