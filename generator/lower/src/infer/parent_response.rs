//! Recognises a write that returns the parent instead of its own object: `PUT /lockers/{id}/notes/{name}` with the whole
//! locker, and so with the notes of others.

use super::key;
use crate::openapi::{Api, Method, Operation};

/// Whether `write` returns the schema that a path above its own reads, and `read` another.
pub fn returns_parent(api: &Api, write: &Operation, read: &Operation) -> bool {
    let schema = |one: &Operation| Some(api.schema(one.success()?).position.clone());
    let response = schema(write);
    if response.is_none() || response == schema(read) {
        return false;
    }
    let own = key(&write.path);
    let reads = api
        .operations
        .iter()
        .filter(|one| one.method == Method::Get);
    let mut parents =
        reads.filter(|one| one.path.ends_with('}') && one.path.len() < write.path.len());
    parents.any(|one| own.starts_with(&format!("{}/", key(&one.path))) && schema(one) == response)
}
