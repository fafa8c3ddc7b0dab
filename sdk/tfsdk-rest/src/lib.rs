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
//!
//! # For maintainers
//!
//! | Question | Modules |
//! | --- | --- |
//! | What does a provider crate write? | `declaration` for static data; `hooks` and `custom` for hand-written code |
//! | How is the provider configured, and which schemas does Terraform see? | `provider`, `schema` |
//! | Where are the RPCs of each type implemented? | `resource`, `data_source`, `ephemeral`, `action` |
//! | How does the next plan become empty, although the server rewrites values? | `convergence` |
//! | What is kept between RPCs, beside the state? | `private_state` |
//! | How are values decoded and compared? | `value` |
//! | How is a request made? | `exchange` runs the requests of one RPC; `wire` builds and interprets the messages; `client` sends them |
//! | How is an error reported? | `failure` |
//! | What do the tests share? | `mock` for an API; `random` for declarations and values |

// The layers. Each row uses only those above it, and the modules of one row do not use each other, except that
// declarations name `Client` and the hook types in function pointers. Only `client` and the last three rows do IO.
//
//   declaration, failure   the static data of a provider; errors with their advice
//   value                  Terraform values by their declaration: JSON, equality, formats, secrets
//   wire                   requests built from values; responses, their messages and pages
//   schema, hooks          declarations as the framework's schemas; the types that hooks see
//   client, convergence    transport, authentication and retries; the comparison of server and plan
//   private_state          an object's private state as one typed record
//   exchange               the requests of one RPC: hooks, ETags, pagination, polling
//   resource, data_source, action, ephemeral, custom   Terraform's RPCs
//   provider               the provider block, and serving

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
pub use provider::serve::serve;
#[cfg(feature = "beside")]
pub use provider::serve::serve_beside;
pub use resource::{RestResource, RestResourceType, dry_run};
pub use tfsdk;
#[cfg(feature = "beside")]
pub use tfsdk_beside::Beside;
