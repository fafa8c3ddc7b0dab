//! The transport between Terraform and a provider: plugin protocol 6 over go-plugin. It covers the handshake, TLS, gRPC
//! and logs; start reading at `serve.rs`.
//!
//! A provider implements [`proto::provider_server::Provider`] and its `main` returns the result of [`serve`]. Tests
//! call the same services without a process through [`in_process`].
//!
//! | Question | Modules |
//! | --- | --- |
//! | How does a provider start and stop? | `serve`, `options`, `error` |
//! | How does Terraform find it? | `environment`, `handshake`, `listener`, `reattach` |
//! | How is the connection secured? | `tls`, `crypto` |
//! | How does a request reach a service? | `connection`, `router`, `services`, `handler` |
//! | Which messages are there? | `proto` |
//! | How are logs and panics printed? | `log`, `panic_hook` |
//! | How does other code connect to a plugin, or fuzz its handshake? | `client`, `fuzzing` |
#![deny(missing_docs)]

#[cfg(feature = "client")]
pub mod client;
mod connection;
mod crypto;
mod environment;
mod error;
#[cfg(feature = "fuzzing")]
pub mod fuzzing;
pub mod handler;
mod handshake;
mod listener;
pub mod log;
mod options;
mod panic_hook;
pub mod proto;
mod reattach;
mod router;
mod serve;
mod services;
mod tls;

pub use connection::{MESSAGE_LIMIT, in_process, serve_connection};
pub use crypto::crypto_provider;
pub use error::ServeError;
pub use handshake::MAGIC_COOKIE;
pub use options::{Mode, ServeOptions};
pub use panic_hook::install as install_panic_hook;
pub use serve::{serve, serve_each, serve_logged};
/// The gRPC library whose types appear in the generated services.
pub use tonic;
