//! Fails an RPC whose writes have lost a value beyond their plan. It compares the read before them (the *baseline*) with
//! the object afterwards, and takes what was sent from the ledger. It sends no write. A value that the server has merely
//! moved, such as a timestamp, a status or a checksum, is no loss.
//!
//! An *address* leads to an attribute, as `rules.note`, and a *path* to a JSON property, as `rules/*/note`.
//!
//! A *mask* is what a response has in place of a secret, such as `"****"`. An *unmanaged* property is one for which the
//! resource has no argument.
//!
//! | Question | Module |
//! | --- | --- |
//! | Which arguments have lost their values without a plan? | `unplanned` |
//! | What can still be said if the update has ended without that comparison? | `after_failure` |
//! | Which checks run after the writes? | `erased` |
//! | Does the new value of a property look like a reset? | `reset` |
//! | Which other unmanaged properties, or elements of others, are lost? | `losses` |
//! | What has become of the secrets that the plan did not change? | `resent_secrets` |

pub(crate) mod after_failure;
pub(crate) mod erased;
pub(crate) mod losses;
pub(crate) mod resent_secrets;
pub(crate) mod reset;
pub(crate) mod unplanned;

use super::RestResource;
use crate::exchange::Exchange;
use crate::wire::request::Decision;
use tfsdk::Value;

/// An RPC that has sent its writes, whether they have succeeded or not.
#[derive(Clone, Copy)]
struct AfterWrites<'a> {
    resource: &'a RestResource,
    exchange: &'a Exchange<'a>,
    /// The state so far, by which the object is read.
    known: &'a Value,
    decision: &'a Decision,
}
