//! Prints the model as a provider crate's Rust source: statics of `tfsdk-rest`'s builder calls, in rustfmt's layout.
//!
//! Each module turns a part of the model into an `Expression`, and `layout` breaks that into lines.

pub mod action;
pub mod attribute;
mod authentication;
pub mod beside;
mod connection;
pub mod custom;
pub mod data_source;
mod destroy;
pub mod ephemeral;
pub mod expression;
pub mod extensions;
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
