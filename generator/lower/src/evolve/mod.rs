//! Handles regeneration: compares the new model with the previous one.
//!
//! | Question | Modules |
//! | --- | --- |
//! | Where is the previous `model.yaml`? | `lock` |
//! | Which old type or attribute is which new one? | `pairs` |
//! | Which changes would users notice? | `diff` |
//! | How do `gen diff` and the changelog list them? | `entries`, `changelog` |
//! | Which changes does the lock hold back? | `offers` |
//! | Which schema version and state upgrades does a resource get? | `history`, `derive`, `merged`, `simulate` |
//! | Which values may no derived upgrade convert? | `conversions` |
//! | What is suggested if no upgrade can be derived? | `advice`, `moves` |
//! | Where do the provider's hooks run? | `hook_points` |
//! | Which release does the provider behave as, where two conflict? | `releases` |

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
