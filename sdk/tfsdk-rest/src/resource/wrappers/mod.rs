//! Wraps a resource whose values Terraform sees in another shape (*presented*) than the declaration gives them
//! (*declared*). The wrappers convert in both directions, so all other modules see only declared attributes.
//!
//! | Question | Module |
//! | --- | --- |
//! | Which attributes does Terraform see as blocks, and which are derived? | `layout` |
//! | Which entries of a collection come from the provider block, as with `default_labels`? | `default_values` |
//! | How does a wrapper pass a write on to the resource inside it? | `presented` |

pub(crate) mod default_values;
pub(crate) mod layout;
mod presented;
