//! Finds the mapping lines that make a failing resource pass.
//!
//! ```text
//!                      a check fails
//!        ┌───────────────────┼─────────────────────┐
//!  scope → search   experiment → derive     trials/proposals
//!  (other           (raw requests for       (the failed check's
//!   operations)      each argument)          own requests)
//!        └───────────────────┼─────────────────────┘
//!                          fixes
//!                            │
//!                         trials     lifecycles with and without each fix
//!                            │
//!                         mapping    under `--fix`, writes those that have helped
//! ```
//!
//! For example, a server disregards null, so `motto` stays when it is removed from the configuration:
//!
//! 1. `experiment` sets `motto` and sends `{"motto": null}`. The read still has the value. After `{"motto": ""}` it is gone.
//! 2. `derive` concludes from these observations the fix `clear: send_empty` for `motto`.
//! 3. `trials` rebuilds the provider with it. The removal check passes, and no other check is worse, so the fix stays.
//! 4. `mapping` writes the line with its evidence. Without `--fix`, the report only suggests it.
//!
//! | Question | Module |
//! | --- | --- |
//! | Which operations may a run try? | `scope` |
//! | Which of them read, update and delete what a create has made? | `search` |
//! | What does the server do with each argument? | `experiment` |
//! | Which fixes follow from that? | `derive` |
//! | Which observation proves each kind of line? | The table in `derive/proofs` |
//! | Which fixes help, and in which order does all this run? | `trials`, the entry point |
//! | What is the model with a fix, and how is the fix written? | `mapping` |
//!
//! | Term | Meaning |
//! | --- | --- |
//! | Fix | A proposed mapping line |
//! | Raw request | One that bypasses the provider |
//! | Experiment | The fixed series of raw requests. Its *observations* fill the `Table` |
//! | Test value | A recognisable value that is sent for an argument, and looked for in reads |
//! | Test object | The object that the test has created and works on |
//! | Check | One step for one argument, such as the removal of `motto`, or for the whole object. A `Key` names it, and a `Cell` holds its result |
//! | Trial | A lifecycle, run with or without a fix |
//!
//! `scope` makes the one list of operations that `--dry-run` prints and `server/permitted.rs` enforces.

pub(crate) mod derive;
pub(crate) mod experiment;
pub(crate) mod mapping;
pub(crate) mod scope;
pub(crate) mod search;
pub(crate) mod trials;
