//! Harness of the tests that span crates.

pub mod build;
pub mod crate_files;
pub mod manual;
pub mod preview;
pub mod real_lifecycle;
pub mod real_provider;
pub mod real_server;
pub mod terraform_version;
pub mod validating_proxy;
