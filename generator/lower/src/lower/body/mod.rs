//! Finds the object in request and response bodies: media types, envelopes and lists. Where the mapping contradicts the
//! document, `restated` and `assumed` give later passes the schemas that the mapping implies.

pub mod assumed;
pub mod bare_list;
pub mod envelope;
pub mod list_response;
mod list_steps;
pub mod located;
pub mod restated;
pub mod shared_envelope;
pub mod template;
pub mod unsupported;
pub mod untyped;
