//! Handles the collections that Terraform *shares* with others: those with `own: listed` in the mapping (`owns_listed` in
//! the declaration), and the labels of Kubernetes-style objects. The elements that the plan or the prior state has are
//! *managed*. The others are *foreign*: a read hides them, and a write sends them back unchanged.
//!
//! ```text
//! server: [ann, eve]    state: [ann]    plan: [bob]    request: [bob, eve]
//! ```
//!
//! | Question | Module |
//! | --- | --- |
//! | Which elements go into the state, and which does a write send back for others? | `shared_collections` |
//! | Which labels, annotations and finalizers has the system added? | `system_keys` |

pub(crate) mod shared_collections;
mod system_keys;
