//! Mapping keys of resources, data sources, actions and ephemeral resources.
//!
//! | Question | Modules |
//! | --- | --- |
//! | Which other kinds of types are there? | `data_source`, `action`, `element` |
//! | How is an object identified? | `identity` |
//! | How is it refreshed, locked and destroyed? | `refresh`, `lock`, `destroy` |
//! | How does Terraform see and store it? | `layout`, `state` |
//! | What does its page add? | `docs` |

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
