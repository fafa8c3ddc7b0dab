//! Derives fixes from a [`Table`](crate::table::Table), the experiment's observations of one resource. Nothing here
//! sends a request.
//!
//! A *rule* compares the observations with the model (together, the [`Facts`]), and returns a [`Need`] for each
//! difference. A fix is kept only if the model that is rebuilt with it no longer has that need. A trial on the server
//! then decides whether it is written.
//!
//! ```text
//! observation   PATCH {"colour": "xqza"}, then GET returns {"look": {"shade": "xqza"}}
//! model         reads `colour` from the property `colour`
//! fix           attributes: {colour: {from: look.shade}}
//! ```
//!
//! | Question | Module |
//! | --- | --- |
//! | In which order do the rules run, and which fixes are kept? | `stages` |
//! | What does a rule get, and what does it return? | `facts`, `need`, `proposal` |
//! | What did the server do with an argument? | `evidence` |
//! | How is the object found, awaited and known to be deleted? | `object` |
//! | How is it updated? | `update` |
//! | Where and how do responses return a value? | `response` |
//! | Who sets a value, and how is it cleared? | `presence` |
//! | How does a fix name something that the document lacks? | `overlay` |
//! | Which observation does each kind of line need, and what may no line take away? | `proofs` |
//! | Which arguments can the lifecycle test use? | `argument_status` |
//!
//! Terms:
//! - The *first object* is created with only the required arguments, and the *second object* (`Table::twin`) likewise.
//! - The *token* is a random text in every value that is unique to the run, such as `xqz` in `tf-acc-xqzaaa`.
//! - A *trace* says where a read has a value that was sent, and a `Tracer` finds it. `evidence` has examples.
//! - A *path* names an attribute (`look.shade`), and *keys* lead to a JSON property (`["data", "look", "shade"]`).
//! - A key is *stated* if the mapping sets it.

mod argument_status;
mod evidence;
mod facts;
mod need;
mod object;
mod overlay;
mod presence;
pub mod proofs;
mod proposal;
mod response;
mod stages;
#[cfg(test)]
mod tests;
mod update;

pub use crate::plan::is_stated;
pub use argument_status::{ArgumentStatus, statuses};
pub use evidence::is_two_valued;
pub use object::find::{distinguishing_arguments, with_full_find};
pub use object::refresh::{note_on_refresh, refresh};
pub use object::selection::selection;
pub use object::{envelopes, gone};
pub use presence::clearing::{free_form_clearings, is_unremovable, removal_lines};
pub use presence::counters::counters;
pub use presence::keyword::setting;
pub use presence::required::why_not_optional;
pub use presence::stable::{dependent_outputs, inseparable_sources, unchanged_outputs};
pub use presence::time::pins_time;
pub use proposal::Fix;
pub use response::declaration::declaration;
pub use response::location::relocations;
pub use stages::{Derived, Drafts, Refusal, derive};
pub use update::dialect::with_full_template;
pub use update::replace::replacements_for_ignored_updates;

use facts::Facts;
use need::Need;
