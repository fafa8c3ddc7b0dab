//! Makes the server end up as configured, and the next plan empty. Pure, no IO.
//!
//! After a write, [`learn`] compares the response with the configuration and records the harmless differences in
//! a [`Memory`]. Reads go through [`recall`], which undoes exactly those, so that anything else is drift.

pub mod findings;
mod import;
mod learn;
mod memory;
pub(crate) mod plan;
mod recall;
pub(crate) mod reconcile;
pub(crate) mod removal;
mod secrets;
pub(crate) mod takeover;
mod tolerance;
pub(crate) mod variants;
mod visit;

pub(crate) use import::{hide_unconfigured, make_configurable, presume_defaults};
pub(crate) use learn::{Leniency, learn};
pub(crate) use memory::Memory;
pub(crate) use recall::{recall, restore_blanked, restore_filled};
pub(crate) use secrets::{drop_masks, keep_secrets};
pub(crate) use tolerance::is_respelled;
