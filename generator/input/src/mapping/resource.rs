//! Mapping keys of resources, data sources, actions and ephemeral resources.

pub(super) mod action;
pub(super) mod data_source;
pub(super) mod destroy;
pub(super) mod docs;
pub(super) mod element;
pub(super) mod identity;
pub(super) mod layout;
mod lock;
pub(super) mod refresh;
pub(super) mod state;
