//! Types for hooks: functions that adjust a resource's plans, requests and responses.
//!
//! List the hook points under `hooks` in the mapping. `gen provider` writes a stub for each, once.
//! A listed hook without a function, or the key of a removed attribute, is a compile error. See
//! [`Hooks`](crate::declaration::Hooks) for an example.
//!
//! # For maintainers
//!
//! | Question | Modules |
//! | --- | --- |
//! | What does a hook see? | `known` for the configuration, plan and prior state; `planning` for a plan; `outgoing` for a request; `attempt` for one attempt of it |
//! | Which hooks and expressions does a type have? | `transforms`; `attribute` for validators and plan modifiers |
//! | Where do they run? | `apply` on plans and after a delete; `requests`; `responses`; `error_checks`, `constraints` for an error in a 2xx; `constraints_tests` counts their work |
//! | How is a jq expression evaluated? | `expression`; `evidence` for the reads before a write |
//! | How does a write keep what an expression hides? | `original` finds the unconverted object; `stored` selects values that go back unconverted; `restore` puts back omitted parts; `one_way` is for a conversion without an inverse |
//! | Which values are derived from secrets? | `secrets` |
//! | How does `gen test` run the hooks of a crate? | `remote` runs them in another process; `site` names the running hook |

// The modules are private, so their map is not part of the documentation.
//
// | Question | Modules |
// | --- | --- |
// | What does a hook see? | `known`, `planning`, `outgoing`, `attempt`; `site` names the running hook |
// | Which hooks and expressions does a type have? | `transforms`, `expression`; `attribute` for validators and plan modifiers |
// | When do they run? | `apply` on plans and after a delete; `requests`; `responses`; `error_checks` for an error in a 2xx; `remote` in another process |
// | How does a value survive a conversion without an exact inverse? | `evidence` has the earlier reads, and `original` the unconverted object; `stored` skips the conversion, `restore` puts back what it hides, and `one_way` is for one that has none at all |
// | What do they make of secrets? | `secrets` |

mod apply;
pub(crate) mod attempt;
mod attribute;
mod constraints;
#[cfg(test)]
mod constraints_tests;
mod error_checks;
mod evidence;
mod expression;
mod known;
mod one_way;
mod original;
mod outgoing;
mod planning;
#[doc(hidden)]
pub mod remote;
mod requests;
mod responses;
mod restore;
mod secrets;
mod site;
mod stored;
#[cfg(test)]
mod tests;
mod transforms;

pub(crate) use apply::{deleted, planned};
pub use attempt::Attempt;
pub use attribute::AttributePlan;
pub(crate) use attribute::{plan_attributes, validate_attributes};
pub(crate) use constraints::{check_constraints, check_planned_constraints};
pub(crate) use error_checks::{Checked, ErrorChecks};
pub(crate) use evidence::{Cause, Evidence, Loss};
pub use known::{Key, Known, Nested, Object, key};
pub(crate) use original::Original;
pub use outgoing::Outgoing;
pub use planning::{Change, Planning};
pub(crate) use requests::Draft;
pub(crate) use secrets::Probe;
pub use std::collections::BTreeMap;
pub(crate) use stored::Read;
pub use tfsdk::model::{Maybe, Set};
pub use tfsdk::value::json::Json;
pub use tfsdk::{Number, Value};
pub(crate) use transforms::{Expressions, Owner, Transforms};

/// The result of a hook. An error stops the operation and is shown to the user, so it must not
/// contain secrets.
pub type Outcome = Result<(), String>;

/// Inspects a plan and may change the values that are not configured.
pub type Plan = fn(&mut Planning<'_>) -> Outcome;

/// Modifies a request before it is sent. On error, the request is not sent.
///
/// The hook changes only the request, not Terraform's plan.
pub type BeforeCall = fn(&mut Outgoing, Known<'_>) -> Outcome;

/// Inspects and modifies each attempt of each request of the provider, for example to sign it. On error, the
/// attempt is not sent or retried.
pub type BeforeRequest = fn(&mut Attempt<'_>) -> Outcome;

/// Modifies an object in a response before it is decoded into attributes. [`Known`] holds the
/// values from before the response; for a data source, only its arguments.
pub type AfterRead = fn(&mut Json, Known<'_>) -> Outcome;

/// Runs after an object is deleted. An error becomes a warning, because the deletion cannot be
/// undone.
pub type AfterDelete = fn(Known<'_>) -> Outcome;

/// Converts the value of one attribute, if it is present.
pub type Convert = fn(&mut Json) -> Outcome;

/// Checks one configured value, which is known and not null, beside the configuration of the whole resource.
pub type Validate = fn(&Value, Object<'_>) -> Outcome;

/// Adjusts the plan of one attribute for a create or an update, after all other rules and the `plan` hook.
pub type PlanAttribute = fn(&mut AttributePlan<'_>) -> Outcome;
