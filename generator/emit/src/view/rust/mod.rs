//! The Rust source of a crate: builder expressions, laid out as rustfmt would.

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
mod identity;
pub mod layout;
pub mod literal;
mod operation;
mod paging;
mod path_parameter;
pub mod resource;
pub mod settings;
mod state;
mod waiting;
