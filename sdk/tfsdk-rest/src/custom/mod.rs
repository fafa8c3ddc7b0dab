//! API requests for hand-written resources, data sources and functions. They use the provider's
//! authentication, retries, logging and secret masking.
//!
//! Implement the traits of [`tfsdk`] with [`Client`](crate::Client) as the provider
//! data.

mod call;
#[cfg(test)]
mod tests;

pub use call::{Call, Reply};
