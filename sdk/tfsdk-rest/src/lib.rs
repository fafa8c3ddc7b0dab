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
mod client;
mod convergence;
pub mod custom;
mod data_source;
pub mod declaration;
mod ephemeral;
mod exchange;
mod failure;
pub mod hooks;
#[cfg(test)]
mod mock;
mod private_state;
mod provider;
#[cfg(test)]
mod random;
mod resource;
mod schema;
mod value;
mod wire;

pub use action::{RestAction, RestActionType};
pub use client::crypto::crypto_provider;
pub use client::{Client, observe};
pub use convergence::findings;
pub use data_source::{RestDataSource, RestDataSourceType};
pub use ephemeral::{RestEphemeral, RestEphemeralType};
pub use provider::RestProvider;
#[cfg(feature = "beside")]
pub use provider::serve::serve_beside;
pub use provider::serve::{serve, serve_extended};
pub use resource::{RestResource, RestResourceType, dry_run};
pub use tfsdk;
#[cfg(feature = "beside")]
pub use tfsdk_beside::Beside;
