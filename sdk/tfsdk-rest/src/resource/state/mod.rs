//! Decides what the state and the private state say after an RPC, and upgrades the states of earlier releases.
//!
//! | Question | Module |
//! | --- | --- |
//! | Which state results from the object on the server? | `settle` |
//! | Is a value that the server has not stored as planned an error, and how is it reported? | `differences` |
//! | Has an update changed an output that was to change only with other arguments? | `outdated_outputs` |
//! | Which values would a write report as stored in a similar spelling? | `similarities` |
//! | Which configuration did the last successful write apply? | `applied` |
//! | What is saved when Ctrl-C ends a create or an update? | `interrupted` |
//! | How is an older state migrated, or moved from another resource type? | `upgrade` |
//! | What does one migration step do? | `migration` |
//! | Can a state from a provider of another source branch be used? | `other_history` |

pub(crate) mod applied;
mod differences;
pub(crate) mod interrupted;
mod migration;
pub(crate) mod other_history;
mod outdated_outputs;
pub(crate) mod settle;
mod similarities;
pub(crate) mod upgrade;
