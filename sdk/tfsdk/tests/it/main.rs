//! The integration tests of this crate, in one binary so that they are linked once.

mod framework;
mod guide;
mod library;
mod model;
mod terraform;
mod unknowns;
mod value;
