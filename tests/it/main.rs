//! One binary for all tests that span crates.

mod acceptance;
mod awkward;
mod commands;
mod compatibility;
mod convergence;
mod diagnostics;
mod evolve;
mod examples;
mod golden;
mod hostile_crate;
mod inference;
mod lifecycle;
mod live;
mod lives;
mod mapping;
mod mock;
mod model;
mod names;
mod parameters;
mod protocol;
mod protocol_codegen;
mod publishing;
mod real_documents;
mod real_servers;
mod tidy;
mod vocabulary;
