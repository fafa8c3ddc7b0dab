//! Harness of the tests that span crates.

pub mod build;
pub mod crate_files;
pub mod mock_api;
pub mod preview;
pub mod real_life;
pub mod real_provider;
pub mod real_server;
pub mod scripted;
pub mod terraform_version;
pub mod validating_proxy;
