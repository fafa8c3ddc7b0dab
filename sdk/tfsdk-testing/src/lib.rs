//! Terraform's side of the plugin protocol in miniature, for tests of providers.
//!
//! [`Core`] takes configurations through validate, plan, apply, refresh, import and destroy in
//! Terraform's order, and fails with the name of the rule that a provider breaks. It needs no
//! Terraform. [`terraform`] drives the real binary where there is one.
//!
//! | Question | Modules |
//! | --- | --- |
//! | How is a test written as steps? | `scenario` |
//! | What plays Terraform: a simulation, or the binary? | `core`, `terraform` |
//! | How is a provider built, started and reached? | `cargo`, `process`, `channel` |
//! | How does Terraform see schemas and values? | `schema`, `value` |
//! | What does it propose, and what does a plan change? | `proposed`, `changes` |
//! | Which rules must a response keep? | `rules` |
#![deny(missing_docs)]

pub mod cargo;
pub mod changes;
mod channel;
pub mod core;
mod process;
mod proposed;
pub mod rules;
pub mod scenario;
pub mod schema;
pub mod terraform;
pub mod value;

pub use crate::core::{
    Action, Core, Cycle, CycleFailure, Deferral, Deferrals, Existence, Failure, Fault, Faults,
    Instance, Listed, Message, Objects, Opened, Plan, Refreshed, Source, Store,
};
pub use proposed::proposed;
pub use rules::{Rule, Violation};
pub use value::Value;

use serde_json::{Value as Json, json};

/// A configured value that is known only after apply.
pub fn unknown() -> Json {
    unknown_with(&value::Refinement::default())
}

/// A configured value that is known only after apply, but certainly not null, such as the result of a template.
pub fn unknown_not_null() -> Json {
    unknown_with(&value::Refinement {
        not_null: true,
        ..Default::default()
    })
}

/// A configured value that is known only after apply, and satisfies `refinement`.
pub fn unknown_with(refinement: &value::Refinement) -> Json {
    json!({ value::UNKNOWN: refinement.to_json() })
}

/// A configured number with more digits than a JSON number of this library can hold.
pub fn number(text: &str) -> Json {
    json!({ value::NUMBER: text })
}
