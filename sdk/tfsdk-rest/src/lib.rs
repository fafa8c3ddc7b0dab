//! Build a Terraform provider for an HTTP API from static declarations.
//!
//! A provider crate describes its schemas and their API operations as `static` data. This crate
//! implements Terraform's RPCs from that data, including authentication, retries, pagination and
//! polling. `gen provider` generates the declarations from an OpenAPI document.
//!
//! Start with [`declaration::Provider`] and [`declaration::Resource`]. Use [`hooks`] to adjust
//! plans, requests and responses, and [`custom`] to write whole resources by hand.
//!
//! # Examples
//!
//! ```no_run
//! use tfsdk_rest::declaration::*;
//!
//! static ATTRIBUTES: &[Attribute] = &[
//!     string("id").computed().keeps_prior_value(),
//!     string("name").required().forces_replacement(),
//! ];
//! static BINDING: Binding = Binding::new()
//!     .create(post("/fridges"))
//!     .read(get("/fridges/{id}"))
//!     .delete(delete("/fridges/{id}"));
//! static FRIDGE: Resource = Resource::new("kiosk_fridge", ATTRIBUTES, &BINDING);
//!
//! const ENDPOINT: Endpoint = Endpoint {
//!     default: "https://api.kiosk.example",
//!     environment: "KIOSK_ENDPOINT",
//! };
//! static PROVIDER: Provider = Provider::new("kiosk", "1.0.0", ENDPOINT).resources(&[&FRIDGE]);
//!
//! fn main() -> std::process::ExitCode {
//!     tfsdk_rest::serve(&PROVIDER)
//! }
//! ```

#![deny(missing_docs)]

mod action;
mod authentication;
mod client;
mod connection;
mod convergence;
mod crypto;
pub mod custom;
mod data_source;
pub mod declaration;
mod digest;
mod elements;
mod endpoint;
mod entries;
mod ephemeral;
mod equality;
mod exchange;
mod failure;
pub mod findings;
mod form;
pub mod hooks;
mod layout;
mod message;
#[cfg(test)]
mod mock;
pub mod observe;
mod parameters;
mod plain_text;
mod pointer;
mod projection;
mod provider;
#[cfg(test)]
mod random;
mod reconcile;
mod redaction;
mod request;
mod resource;
mod response;
mod schema;
mod secrets;
mod serve;
mod servers;
mod tag;

pub use action::{RestAction, RestActionType};
pub use client::Client;
pub use crypto::crypto_provider;
pub use data_source::{RestDataSource, RestDataSourceType};
pub use ephemeral::{RestEphemeral, RestEphemeralType};
pub use provider::RestProvider;
pub use resource::{RestResource, RestResourceType};
pub use serve::{serve, serve_extended};
pub use tfsdk;
