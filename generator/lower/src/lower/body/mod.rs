//! Finds the object in request and response bodies: media types, envelopes and lists. Where the mapping contradicts the
//! document, `restated` and `assumed` give later passes the schemas that the mapping implies.
//!
//! | Question | Modules |
//! | --- | --- |
//! | Which envelope is around the object? | `envelope`, `shared_envelope`, `located` |
//! | Where is the array of a list, or of a body that is one? | `list_response`, `list_steps`, `bare_list` |
//! | Which schema does a response have that the document does not describe? | `assumed`, `untyped` |
//! | Which bodies do the mapping's property paths and templates imply? | `restated`, `template` |
//! | Why can a body not become attributes? | `unsupported` |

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
