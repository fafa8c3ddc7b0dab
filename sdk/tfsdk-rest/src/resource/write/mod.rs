//! Sends one request that changes an object, for a create, an update or a delete. A [`Write`] pairs an operation with a
//! `Decision`, which has the wanted and the prior value of each attribute. This folder sends it, tries other bodies
//! after a rejection, and records the result in the ledger.
//!
//! | Term | Meaning | Example |
//! | --- | --- | --- |
//! | Main request | The create or the update itself | `PATCH /pets/1` |
//! | Follow-up | A further request, declared under `then` in the mapping | `PUT /pets/1/owner` |
//! | Carries | Has an attribute in its body or as a parameter | That `PUT` carries `owner` |
//! | Chain | An attribute, after those that contain it | `[login, password]` |
//! | Address | The names of a chain, with dots | `login.password` |
//! | Unreadable | Not returned by reads, or write-only | `password` |
//! | Mask | What a response has in place of a secret | `"****"` |
//! | Unmanaged | A property for which the resource has no argument | An undocumented `"owner"` |
//! | Adaptation | A logged departure from the planned request | `""` for a rejected null |
//! | Doubtful | Possibly applied, although no response confirms it | A request that got a 5xx, or no response |
//! | Members | A collection whose elements have requests of their own | `POST /pets/1/toys` adds one toy |
//! | Shared collection | One in which Terraform manages only the configured elements. The others are *foreign* | `own: listed` in the mapping |
//! | `known` | The state so far, which has the values for the object's URL | `{id = 1}` |
//! | `stored` | The object as the server has returned it | The result of `GET /pets/1` |
//!
//! | Question | Module |
//! | --- | --- |
//! | Which operations can carry an attribute? | `carriers` |
//! | Does some request carry each planned change, and may one erase a secret or undo a change? | `check` |
//! | Which bodies can express a decision? | `ways` |
//! | In which order are they tried? | `attempts` |
//! | How is one request sent, and when is it sent again? | `object_attempt` |
//! | Which changes fit into one request? | `batches` |
//! | What does the next attempt drop or add? | `rejection` |
//! | How is a body built on top of the object that a read returns? | `echo` |
//! | What happens to a request that has waited for a retry? | `delayed` |
//! | How is one request built and checked, and which object is its `$current`? | `current` |
//! | How is a resource written that is one element of its parent? | `element` |
//! | Which follow-ups are due, and how are they sent? | `follow_ups` |
//! | Is a successful response really a refusal? | `reported_error` |
//! | Which advice fits a refused change of the variant, or a refused delete? | `refusals` |
//! | How does every write end? | `acceptance` |
//! | Is a secret in its response new? | `renewed_secrets` |
//!
//! The decision gives each attribute an effect: set, remove, keep or leave. Every body is one `View` of it: all values,
//! the changed attributes, or a merge patch. A new kind of body picks a view, and adds no rule about values.
//!
//! `Exchange::adapt` logs each adaptation, and `adaptations.md` lists them. An attempt omits only a property that the
//! rejection names, with evidence that nothing is erased (`exchange/pre_read/omission.rs`). A write that the provider
//! declines to send is a `Stop`: the observer learns its kind, and the sweeps limit the share of steps that end so.

pub(crate) mod acceptance;
pub(crate) mod attempts;
mod batches;
mod carriers;
pub(crate) mod check;
pub(crate) mod current;
pub(crate) mod delayed;
pub(crate) mod echo;
pub(crate) mod element;
pub(crate) mod follow_ups;
mod object_attempt;
pub(crate) mod refusals;
pub(crate) mod rejection;
pub(crate) mod renewed_secrets;
pub(crate) mod reported_error;
pub(crate) mod ways;

pub(crate) use carriers::{
    attributes_set_by_follow_up, had, has_no_values, in_body, is_parameter, is_unreadable,
    parameters, sets_by_parameter, takes,
};
pub(crate) use check::warn_of_fixed;
pub(crate) use follow_ups::{FollowUp, create_follow_ups, undo};

use super::RestResource;
use crate::declaration::{Operation, Resource};
use crate::exchange::Exchange;
use crate::wire::request::{Content, Decision};
use tfsdk::Value;

/// A visitor of [`Decision::walk`] returns this to visit the attribute's members too.
pub(crate) const DESCEND: bool = true;
/// A visitor of [`Decision::walk`] returns this to go on with the next sibling.
pub(crate) const SKIP_MEMBERS: bool = false;

/// One request that changes an object, before it is built.
#[derive(Clone, Copy)]
pub(crate) struct Write<'a> {
    pub resource: &'a RestResource,
    pub exchange: &'a Exchange<'a>,
    pub operation: &'static Operation,
    /// The values for the path, query and headers.
    pub arguments: &'a Value,
    pub decision: &'a Decision,
}

impl<'a> Write<'a> {
    pub(crate) fn new(
        resource: &'a RestResource,
        exchange: &'a Exchange<'a>,
        operation: &'static Operation,
        arguments: &'a Value,
        decision: &'a Decision,
    ) -> Self {
        Self {
            resource,
            exchange,
            operation,
            arguments,
            decision,
        }
    }

    /// The same request, built from another decision.
    pub(crate) fn with(self, decision: &'a Decision) -> Self {
        Self { decision, ..self }
    }

    /// Whether it is the create or the update itself, and not a follow-up.
    pub(crate) fn is_main(self) -> bool {
        self.exchange.is_main(self.operation)
    }
}

/// The decision of a write that the private state cannot affect, such as a create or a delete.
pub(super) fn decision(declaration: &'static Resource, content: Content<'_>) -> Decision {
    Decision::of(declaration.attributes, content)
}
