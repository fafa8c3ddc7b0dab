//! Addresses the requests of a resource by their [`Role`], so that a locked request can be paired with the inferred one.
//!
//! ```text
//! Role::Create    POST /teams
//! Role::Read      GET /teams/{id}
//! ```

pub use crate::fit::Role;

use crate::model::{Operation, Operations};

/// In the order of [`Operations::steps`].
const LIFECYCLE: [Role; 4] = [Role::Create, Role::Read, Role::Update, Role::Delete];

/// The create, read, update and delete, as far as the resource has them.
pub fn calls(operations: &Operations) -> impl Iterator<Item = (Role, &Operation)> {
    let all = LIFECYCLE.into_iter().zip(operations.steps());
    all.filter_map(|(role, call)| Some((role, call?)))
}

pub fn calls_mut(operations: &mut Operations) -> impl Iterator<Item = (Role, &mut Operation)> {
    let all = LIFECYCLE.into_iter().zip(operations.steps_mut());
    all.filter_map(|(role, call)| Some((role, call?)))
}

/// The one of [`calls`] that has this role.
pub fn call(operations: &Operations, role: Role) -> Option<&Operation> {
    calls(operations).find_map(|(other, call)| (other == role).then_some(call))
}
