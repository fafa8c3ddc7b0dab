//! The rules that make the server end up as configured and the next plan empty, although servers rewrite, add and drop
//! values. No IO.
//!
//! After a write, the [`comparison`] records in a [`Memory`], which is saved in the object's private state, how the
//! server *normalised* the configuration: for example, that it stores `"Tea "` as `"Tea"`. A read undoes exactly that,
//! so anything else is drift. With the memory, `plan` adjusts the plan of an update, and `removal`, `restore` and
//! `followers` its request, through the `edits` of its decision. `order` detects lists that the server reorders; whether
//! two lists are equal as declared is decided in `value::equality`.

mod comparison;
pub(crate) mod create_only;
mod edits;
pub mod findings;
mod followers;
pub(crate) mod ignored;
mod import;
pub(crate) mod losses;
mod lowered;
mod memory;
mod moves;
pub(crate) mod observations;
pub(crate) mod order;
pub(crate) mod plan;
pub(crate) mod removal;
mod restore;
mod secrets;
pub(crate) mod substitutes;
pub(crate) mod takeover;
mod theirs;
pub(crate) mod unconfigured;
pub(crate) mod unplanned;
pub(crate) mod variants;
mod visit;

pub(crate) use comparison::{
    Against, Carried, Compared, Leniency, compare, compare_first, compare_read, compare_refresh,
    compare_write, has_same_letters, is_proven_equal, is_respelled, settles_after_create,
};
pub(crate) use findings::Difference;
pub(crate) use followers::Followers;
pub(crate) use import::{
    hide_added, hide_unconfigured, is_in_import, is_unchanged_import, make_configurable, own_part,
    presume_defaults, unconfigured_changes,
};
pub(crate) use lowered::replace_lowered;
pub(crate) use memory::{Memory, typed};
pub(crate) use restore::{mark_configured, restore_blanked, restore_filled, unite_subsets};
pub(crate) use secrets::{
    drop_masks, expect_new_secrets, forget_unread, is_unread, keep_open_secrets, keep_secrets,
    renew_secrets, without_write_only,
};
pub(crate) use theirs::Theirs;
