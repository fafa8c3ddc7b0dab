//! The integration tests of this crate, in one binary so that they are linked once.

mod acting;
mod answers;
mod attach;
mod bodies;
mod body_versions;
mod elements;
mod identities;
mod kiosk;
mod lifecycle;
mod limits;
mod lists;
mod parameters;
mod replacing;
mod terraform;
mod values;
mod versions;
mod waiting;
