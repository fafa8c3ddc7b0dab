//! Handles the collections that Terraform shares with others, of which it manages only the configured elements.
//!
//! | Question | Module |
//! | --- | --- |
//! | Which elements go into the state, and which does a write send back for others? | `shared_collections` |
//! | Which labels and annotations has the system added? | `system_keys` |
//! | Will the apply have to send back the elements of others without their secrets? | `foreign_secrets` |

pub(crate) mod foreign_secrets;
pub(crate) mod shared_collections;
mod system_keys;
