//! Finds the structure of a resource on its server: its operations, its key and its envelopes.
//!
//! `document` says which operations are safe to try for a create. `probe` tries them on objects of its own, with a
//! distinct tracer in each argument, and keeps a `log`. What `observe` and `conclude` make of it depends on the log and
//! the document alone. The crate sends nothing itself: its caller is the [`Server`].

mod call;
mod conclude;
mod document;
mod log;
mod observe;
mod paper;
mod probe;
pub mod tree;

pub use call::{Call, Key, Origin};
pub use conclude::{Absence, Entries, Miss, Step, Structure, conclude, guess};
pub use document::{BODY, Family, Operation, PATH, QUERY, families};
pub use log::{Entry, Log, Response};
pub use paper::rehearse;
pub use probe::{Creation, Proof, Sample, Server, probe};
