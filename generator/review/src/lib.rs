//! The sheets of `gen review`: what a provider will do, beside what its document says. This crate decides nothing.
//!
//! A sheet is a list of rows. Only `gen` uses this crate, so its items are no stable API.
//!
//! | Question | Modules |
//! | --- | --- |
//! | Which sheets does a run have, and in which state? | `review`, `sheet`, `standing`, `tally` |
//! | What will the provider do, by the model alone? | `decisions` |
//! | What does the document say beside that, and which operations are nearby? | `evidence` |
//! | What may be wrong, and which mapping line repairs it? | `findings` |
//! | Which rows has a reviewer accepted, and have they changed? | `record` |
//! | Which parts of the model does an acceptance cover? | `behaviour`, `digest` |
//! | How is a sheet worded and laid out? | `row`, `clause`, `if_removed`, `spelling`, `prose`, `view`, `table`, `print` |

mod behaviour;
mod clause;
mod decisions;
pub mod digest;
mod evidence;
pub mod findings;
mod if_removed;
mod print;
mod prose;
mod record;
mod review;
mod row;
mod sheet;
mod spelling;
mod standing;
mod table;
mod tally;
mod view;

use gen_input::{mapping, openapi};
use gen_lower::for_review::{audit, fit, lexicon};
use gen_lower::report;
use gen_model::{diagnostic, model, naming, source};

pub use behaviour::Behaviour;
pub use decisions::may_replace;
pub use evidence::near_operations;
pub use print::{Output, changes_text, introduction, text};
pub use record::{Change, Record};
pub use review::{Review, Subject, Verdict};
pub use row::{Detail, Quote};
pub use sheet::{Risks, Sheet, SheetKind, State};
pub use standing::{Standing, Standings, with_other_evidence};
pub use table::Table;
pub use tally::Tally;
pub use view::{AttributeView, RemarkView, RequestView, SheetView};
