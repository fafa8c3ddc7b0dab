//! Turns fields into Terraform attributes: their type, presence, sensitivity and equality.
//!
//! `tree` is the entry point; `object`, `from_field` and `kind` recurse. The table `PRESENCE` in `presence` decides
//! whether an attribute is required, optional or computed. `corrections` applies the mapping's corrections to a field
//! before it is lowered, so every rule sees a correct schema, and `placement` its `from`, `to` and `undocumented`.
//!
//! | Question | Modules |
//! | --- | --- |
//! | How is the tree of attributes walked? | `tree`, `object`, `from_field`, `scope`, `cache`, `budget` |
//! | What does the mapping change before an attribute exists? | `corrections`, `placement`, `relocated`, `tree_overrides`, `max_depth` |
//! | Which schemas are corrected by a rule? | `required_tags`, `spelled_boolean`, `delimited_patterns` |
//! | Which type does an attribute have? | `kind`, `documented_names`, `variants`, `additional_properties` |
//! | Is it required, optional or computed, and what does removing it do? | `presence`, `settings`, `labelled_enum`, `required_in_tests` |
//! | When are two values equal? | `equality`, `unordered` |
//! | Is it a deprecated name of another argument? | `aliases` |
//! | Is it a secret? | `listed_secrets`, `likely_secrets` |
//! | What becomes of a property with one value? | `only_values`, `visible_constants`, `update_constant` |
//! | What do vendor extensions change? | `extensions` |
//! | Which properties get no attribute? | `noise`, `contradiction`, `undescribed` |
//! | Which example and description does it have? | `examples`, `server_default`, `page_facts`, `secret_examples` |
//! | Which faults of the document are reported? | `collision`, `schema_warnings` |
//! | How do other passes find an attribute, or add one without a property? | `address`, `construct` |

pub mod additional_properties;
pub mod address;
mod aliases;
mod budget;
pub mod cache;
pub mod collision;
pub mod construct;
mod contradiction;
pub mod corrections;
mod delimited_patterns;
pub mod documented_names;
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
pub mod only_values;
mod page_facts;
mod placement;
pub mod presence;
pub mod relocated;
pub mod required_in_tests;
mod required_tags;
mod schema_warnings;
pub mod scope;
pub mod secret_examples;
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
