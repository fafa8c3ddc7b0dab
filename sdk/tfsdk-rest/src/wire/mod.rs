//! HTTP messages as data: builds requests from values, and interprets responses and their pages. Pure.
//!
//! | Question | Modules |
//! | --- | --- |
//! | What is sent? | `request`; `edit` brings an outdated read up to date before a body is built from it |
//! | What has come back? | `response`; `message` for the text of an error |
//! | Which object is meant? | `identity` by its attributes, `location` by a URL, `keyed` by the name of a property |
//! | What may be logged? | `redaction` |

pub(crate) mod edit;
mod identity;
pub(crate) mod keyed;
pub(crate) mod location;
pub(crate) mod message;
pub(crate) mod redaction;
pub(crate) mod request;
pub(crate) mod response;

pub(crate) use identity::identity;
