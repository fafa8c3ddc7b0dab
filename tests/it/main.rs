//! One binary for all tests that span crates.

mod acceptance;
mod advice;
mod api_quirks;
mod authentication;
mod case_lifecycles;
mod cases;
mod ci;
mod commands;
mod compatibility;
mod conventions;
mod convergence;
mod diagnostics;
mod evolve;
mod examples;
mod exercises;
mod extending;
mod golden;
mod hostile_crate;
mod inference;
mod language;
mod layout;
mod lifecycle;
mod live;
mod live_hazards;
mod mapping;
mod mock;
mod model;
mod names;
mod operations;
mod parameters;
mod protocol;
mod protocol_codegen;
mod publishing;
mod random;
mod real_documents;
mod real_servers;
mod round_trip;
mod sweep;
mod takeover;
mod vocabulary;

#[global_allocator]
static ALLOCATOR: mimalloc::MiMalloc = mimalloc::MiMalloc;
