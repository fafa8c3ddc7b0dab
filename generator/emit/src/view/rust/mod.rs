//! Prints the model as a provider crate's Rust source: statics of `tfsdk-rest`'s builder calls, in rustfmt's layout.
//!
//! Each module turns a part of the model into an `Expression`, and `layout` breaks that into lines.
//!
//! | Question | Modules |
//! | --- | --- |
//! | How is the provider block printed? | `settings`, `authentication`, `connection`, `path_parameter`, `beside` |
//! | How is a type printed, with its attributes? | `resource`, `behaviour`, `data_source`, `action`, `ephemeral`, `attribute` |
//! | How are its requests printed? | `operation`, `paging` |
//! | How are its waits, its deletion and its state printed? | `waiting`, `destroy`, `state` |
//! | How is hand-written code registered? | `hooks`, `custom` |
//! | How does Terraform see a resource? | `blocks` |
//! | How does an expression become text? | `expression`, `literal`, `layout` |

pub mod action;
pub mod attribute;
mod authentication;
pub mod behaviour;
pub mod beside;
pub mod blocks;
mod connection;
pub mod custom;
pub mod data_source;
mod destroy;
pub mod ephemeral;
pub mod expression;
pub mod hooks;
pub mod layout;
pub mod literal;
mod operation;
mod paging;
mod path_parameter;
pub mod resource;
pub mod settings;
mod state;
mod waiting;
