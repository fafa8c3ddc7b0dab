//! The integration tests of this crate, in one binary so that they are linked once.

mod addresses;
mod differential;
mod faults;
mod logging;
mod proposed;
mod reattach;
mod rules;
mod start;
