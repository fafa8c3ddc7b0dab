//! Decides, in a refresh or a destroy, whether an object is really gone. If it is wrongly dropped from the state, the next
//! apply creates a duplicate. Proxies, wrong base paths and lagging replicas return 404 too, so there is more evidence:
//!
//! ```text
//! GET /stands/north/drinks/7 -> 404
//! GET /stands/north/drinks   -> [{"id": 6}]    the API responds, and its list lacks 7: gone
//!                            -> [{"id": 7}]    the read lags: the object stays in the state
//!                            -> 404 as HTML    perhaps a proxy: try the paths above
//! ```
//!
//! - `known` is the state whose ids address the object.
//! - `missing` is the request and the response that reported it as not found.
//! - A *probe* is an extra `GET` that only serves as evidence.
//!
//! | Question | Module |
//! | --- | --- |
//! | Does a refresh find the object? | `refresh` |
//! | Is an object gone that its read does not find? | `not_found` |
//! | Is it gone after a delete that returned 404, or an error in a 200? | `destroy` |
//! | Is the id of a new object really free? | `vacancy` |
//! | Does a 403 mean a deleted object, or a loss of access? | `denial` |
//! | Is the object's parent gone? | `parent` |
//! | Did the 404 come from the API, or from a proxy? | `proxy` |
//! | Has the provider's endpoint changed since the object was last seen? | `endpoint` |
//! | Does the client have access at all? | `access` |
//! | Has the login left the client anonymous? | `anonymous` |
//! | How do the missing objects of one refresh share one read of their list? | `shared_walk` |

mod access;
pub(super) mod anonymous;
mod denial;
pub(super) mod destroy;
pub(super) mod endpoint;
mod not_found;
mod parent;
mod proxy;
mod refresh;
mod shared_walk;
mod vacancy;

pub(super) use denial::{has_gone_parent, means_gone, suggest_gone};
pub(super) use refresh::fetch_unless_gone;
pub(super) use vacancy::fetch_before_create;

use crate::wire::response::Decoded;

/// The result of a refresh.
pub(crate) enum Existence {
    Read(Decoded),
    /// The read does not find the object, but the list has it.
    Listed,
    Gone,
}
