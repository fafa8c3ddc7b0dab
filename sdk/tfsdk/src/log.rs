//! Logging, controlled by `TF_LOG`, `TF_LOG_PROVIDER` and `TF_LOG_PROVIDER_<NAME>`.
//!
//! Operations get their logger from their [`Context`](crate::Context). `tracing` events go to the
//! same log, with the fields of their enclosing spans. The SDK opens a span for each RPC, so every
//! event names the RPC, its request ID and its type name.
//!
//! Secrets are masked before anything is written: by value ([`Logger::add_secret`]), by field name
//! ([`Logger::mask_field`]) or by pattern ([`Logger::mask_pattern`]). Masks apply to the whole
//! process, including `tracing` events and panic messages.

pub use crate::proto6::log::{Entry, Level, Logger, PatternError, TracingLayer};
