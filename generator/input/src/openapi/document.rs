//! The top level of a document: its version, servers and security schemes.

pub(super) mod combine;
pub(super) mod dialect;
mod relative_url;
pub(super) mod security;
pub(super) mod server;
pub(super) mod unsupported;
