//! Finds the structure of a resource by experiment: which operations create, read, update and delete it, which value is
//! its key, and which envelopes wrap it.
//!
//! 1. `document` groups the operations that are safe to try with each create into a [`Family`].
//! 2. `probe` creates test objects and tries those operations, recording each request in a `log`. Each object has a
//!    unique *marker* string, and each string argument gets a *tracer*: a distinct value that contains the marker, and so
//!    can be recognised in any response.
//! 3. `observe` and `conclude` derive a [`Structure`] from the log and the document alone.
//!
//! The crate sends nothing itself: its caller implements [`Server`]. `gen test --live` uses the real API; inference
//! uses the simulated server of [`rehearse`], which follows the schemas.

mod call;
mod conclude;
mod document;
mod log;
mod observe;
mod probe;
mod simulated_server;
pub mod tree;

pub use call::{Call, Key, Origin};
pub use conclude::{Absence, Entries, Miss, Step, Structure, conclude, guess};
pub use document::{BODY, Family, Operation, PATH, QUERY, families};
pub use document::{field, words};
pub use log::{Entry, Log, Response};
pub use probe::{Creation, Proof, Sample, Server, probe};
pub use simulated_server::{is_invented, rehearse};
