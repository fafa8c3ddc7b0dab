//! HTTP messages as data: builds requests from values, and interprets responses and their pages. Pure.

pub(crate) mod edit;
mod identity;
pub(crate) mod keyed;
pub(crate) mod location;
pub(crate) mod message;
pub(crate) mod redaction;
pub(crate) mod request;
pub(crate) mod response;

pub(crate) use identity::identity;
