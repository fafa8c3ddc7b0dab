//! Handles regeneration: compares the new model with the previous one.
//!
//! `lock` finds and reads the previous `model.yaml`. `history` and `derive` give resources their schema versions and
//! state upgrades, and `moves` finds the steps to suggest. `diff` lists the changes that users would notice, which
//! `entries` groups for `gen diff` and the `changelog`. `offers` reports those that the lock holds back.
//! `conversions` finds the values that no derived step may convert, and `hook_points` keeps hooks where they ran.
//! `releases` asks which release a mapping was written for, where two of them conflict.

mod advice;
pub mod changelog;
mod conversions;
mod derive;
mod diff;
mod entries;
mod history;
mod hook_points;
mod lock;
mod merged;
mod moves;
pub(crate) mod offers;
mod pairs;
mod releases;
mod simulate;

#[doc(hidden)]
pub use crate::replay::conflicts::Conflict;
pub use diff::{Change, Rule, diff, serves};
#[doc(hidden)]
pub use entries::{Entry, entries};
pub use history::record;
pub use lock::{AFRESH, Lock};
#[doc(hidden)]
pub use releases::{release_lines, undecided};

use crate::model::Kind;

/// A type as the documentation would name it.
fn type_name(kind: &Kind) -> String {
    match kind {
        Kind::String | Kind::Scalar(_) => "string".to_owned(),
        Kind::Integer => "integer".to_owned(),
        Kind::Number => "number".to_owned(),
        Kind::Boolean => "boolean".to_owned(),
        Kind::Json => "JSON string".to_owned(),
        Kind::Dynamic => "dynamic".to_owned(),
        Kind::Object(_) => "object".to_owned(),
        Kind::List(element) => format!("list of {}", type_name(element)),
        Kind::Set(element) => format!("set of {}", type_name(element)),
        Kind::Map(element) => format!("map of {}", type_name(element)),
    }
}
