//! A framework for Terraform and OpenTofu providers.
//!
//! Implement [`provider::Provider`], a [`resource::ResourceType`] and [`resource::Resource`] for
//! each resource type, and a [`data_source::DataSourceType`] for each data source, then call
//! `serve`. The engine enforces Terraform's rules for plans and states. The crate's `guide.md` builds a provider,
//! and its `framework.md` has the equivalent of each feature of HashiCorp's framework.
//!
//! | Question | Modules |
//! | --- | --- |
//! | Where does a provider begin? | `provider`, `serve` |
//! | Which kinds of types can it have? | `resource`, `data_source`, `ephemeral_resource`, `list_resource`, `action`, `function`, `state_store` |
//! | How are their attributes declared? | `schema`, `custom`, `timeouts` |
//! | How are values represented and addressed? | `value`, `model`, `path`, `address` |
//! | What identifies an object, and what else is stored with it? | `identity`, `import_id`, `private_state` |
//! | What can an operation use and report? | `context`, `wait`, `deferral`, `diagnostics`, `log` |
//! | How does an RPC reach a trait method? | `proto6`, `engine` |
#![deny(missing_docs)]

pub mod action;
pub mod address;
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
#[doc = include_str!("../guide.md")]
mod guide {}
