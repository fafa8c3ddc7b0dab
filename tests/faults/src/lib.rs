//! Runs the *fault matrix*: a test provider against a local server that fails on purpose, for each combination (*cell*)
//! of an operation, a fault and its timing. Each cell checks that Terraform's state and messages match what the server
//! really did.

mod api;
mod cell;
mod injector;
mod judge;
mod kind;
mod listen;
mod provider;
mod reply;
mod table;

pub use table::{Matrix, run};
