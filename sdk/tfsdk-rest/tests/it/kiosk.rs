//! A small API and its provider, for several suites and the `kiosk` example.

pub mod api;
pub mod declaration;
