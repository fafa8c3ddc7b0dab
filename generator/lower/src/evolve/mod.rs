//! Handles regeneration: compares the new model with the previous one.
//!
//! | Question | Modules |
//! | --- | --- |
//! | Where is the previous `model.yaml`? | `lock` |
//! | Which old type or attribute is which new one? | `pairs` |
//! | Which changes would users notice? | `diff` |
//! | How do `gen diff` and the changelog list them? | `entries`, `changelog` |
//! | Which changes does the lock hold back? | `offers` |
//! | Which schema version and state upgrades does a resource get? | `history`, `derive`, `keyed_maps`, `merged`, `simulate` |
//! | Which values may no derived upgrade convert? | `conversions` |
//! | What is suggested if no upgrade can be derived? | `advice`, `moves` |
//! | Does the provider rely on a retired behaviour? | `retired` |
//! | What is said about a lock from an earlier mapping version? | `first_contact`, `stale_ignores` |

mod advice;
pub mod changelog;
mod conversions;
mod derive;
mod diff;
mod entries;
mod first_contact;
mod history;
mod keyed_maps;
mod lock;
mod merged;
mod moves;
pub(crate) mod offers;
mod pairs;
mod retired;
mod simulate;
pub(crate) mod stale_ignores;

pub use diff::{Change, Rule, diff, serves};
pub use entries::{Entry, entries};
pub use history::record;
pub use lock::{AFRESH, Lock};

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
