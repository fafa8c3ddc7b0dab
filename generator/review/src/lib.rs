//! The sheets of `gen review`: what a provider will do, beside what its document says. This crate decides nothing.
//!
//! `findings` lists what may be wrong with a finished model, as questions with their repairs.
//!
//! A sheet is a list of rows. `decisions` writes them from the model alone, and `evidence` adds the document's text and
//! the operations nearby. `record` stores the rows that a reviewer has accepted with the parts of the model that
//! `behaviour` gives, and compares later ones with them.
//! `review` chooses the sheets of a run and gives each its state, and `print` lays them out.
//!
//! Only `gen` uses this crate, so its items are no stable API.
#![doc(hidden)]

mod behaviour;
mod decisions;
pub mod digest;
mod evidence;
pub mod findings;
mod print;
mod prose;
mod record;
mod review;
mod row;
mod sheet;
mod spelling;
mod tally;

use gen_input::{mapping, openapi};
use gen_lower::for_review::{audit, fit, lexicon};
use gen_lower::report;
use gen_model::{diagnostic, model, naming, source};

pub use behaviour::Behaviour;
pub use print::{Output, text};
pub use record::Record;
pub use review::{Review, Subject, Verdict};
pub use row::Detail;
pub use sheet::{Sheet, State};
pub use tally::{Tally, with_other_evidence};
