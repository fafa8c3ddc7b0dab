//! A framework for Terraform and OpenTofu providers.
//!
//! Implement [`provider::Provider`], a [`resource::ResourceType`] and [`resource::Resource`] for
//! each resource type, and a [`data_source::DataSourceType`] for each data source, then call
//! `serve`. The engine enforces Terraform's rules for plans and states.
#![deny(missing_docs)]

pub mod action;
pub mod address;
#[doc(hidden)]
pub mod collect;
pub mod context;
pub mod custom;
pub mod data_source;
pub mod deferral;
pub mod diagnostics;
mod engine;
pub mod ephemeral_resource;
pub mod function;
pub mod identity;
pub mod import_id;
pub mod list_resource;
pub mod log;
pub mod model;
pub mod path;
pub mod private_state;
mod proto6;
pub mod provider;
pub mod resource;
pub mod schema;
pub mod serve;
pub mod state_store;
pub mod timeouts;
pub mod value;
pub mod wait;

pub use context::Context;
pub use diagnostics::{Diagnostic, Diagnostics, Severity};
pub use path::{AttributePath, PathExpression, Step};
pub use private_state::PrivateState;
pub use serve::serve;
pub use value::{Number, Type, Value};

/// For the traits that providers implement: `#[async_trait] impl Resource for …`.
pub use async_trait::async_trait;

#[cfg(feature = "derive")]
pub use tfsdk_derive::Model;

/// The code of the guide, which is compiled as a test.
#[cfg(doctest)]
#[doc = include_str!("../../../docs/sdk.md")]
mod guide {}
