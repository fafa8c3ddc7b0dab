//! Sets the values that have operations of their own. A *switch* is a follow-up request with a declared effect (`sets` in the
//! mapping), which may have preconditions (`requires`). A *route* is a sequence of switches, and its *goal* the values at its
//! end. From a read and the plan, this module finds the shortest route and sends it.
//!
//! ```text
//! POST /disks/{id}/attach    requires host = null    sets host to the configured value
//! POST /disks/{id}/detach                            sets host to null
//!
//! server: host = "a"    goal: host = "b"    route: detach, attach
//! ```
//!
//! | Question | Module |
//! | --- | --- |
//! | Which switches does a resource have, and which attributes do they set? | `declared` |
//! | Which values does a write want? | `wanted` |
//! | How does a plan show a removal, or refuse a value? | `plan` |
//! | Which switches lead from the current values to a goal? | `route` |
//! | What is the goal of a create, an update or a delete? | `switching` |
//! | Which values does the server have now? | `reads` |
//! | How is one switch sent, and when has it taken effect? | `send` |
//! | What does an error say? | `errors` |

mod declared;
mod errors;
pub(crate) mod plan;
mod reads;
mod route;
mod send;
mod switching;
mod wanted;

pub(crate) use declared::{belongs_to_switch, sample_of_switch, switch_of, switched_values};
pub(crate) use switching::Switching;
pub(crate) use wanted::{add_switches, switched_to_send_back, without_switched};
