//! Wraps a resource whose values Terraform sees in another shape (*presented*) than the declaration gives them
//! (*declared*). The wrappers convert in both directions, so all other modules see only declared attributes.
//!
//! | Wrapper | Presented | Declared |
//! | --- | --- | --- |
//! | `layout` | `disk = [{size = 1}]`, a block | `disk = {size = 1}` |
//! | `default_values` | `labels = {a = 1}`, `labels_all = {a = 1, env = 2}` | `labels = {a = 1, env = 2}` |
//! | `keyed_maps` | `ports = {http = {to = 80}}` | `ports = [{name = "http", to = 80}]` |
//!
//! | Question | Module |
//! | --- | --- |
//! | Which attributes does Terraform see as blocks, and which are derived? | `layout` |
//! | Which entries of a collection come from the provider block, as with `default_labels`? | `default_values` |
//! | Which lists does Terraform see as maps? | `keyed_maps` |
//! | How does a wrapper pass a write on to the resource inside it? | `forward` |

pub(crate) mod default_values;
mod forward;
pub(crate) mod keyed_maps;
pub(crate) mod layout;
