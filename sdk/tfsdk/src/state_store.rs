//! State stores: places where Terraform keeps its own state, in place of a backend.
//!
//! An experiment of Terraform 1.15, behind a language setting. Terraform configures a store,
//! agrees with it on the size of chunks, and then reads, writes, locks, lists and deletes states by
//! their ids (the names of workspaces). The engine deals with chunks; a store sees whole states.

use crate::schema::Schema;
use crate::{Context, Diagnostics, Value};
use async_trait::async_trait;
use std::sync::Arc;

/// A state store type.
pub trait StateStoreType<Data>: Send + Sync {
    /// The full name, with the provider's prefix.
    fn type_name(&self) -> &str;

    /// The schema of the `state_store` block. Called at most once per process.
    fn schema(&self) -> Schema;

    /// Creates the unconfigured store. `data` is `None` during validation, before the provider is
    /// configured.
    fn state_store(&self, data: Option<Arc<Data>>) -> Box<dyn StateStore>;
}

/// A store that is not configured yet.
#[async_trait]
pub trait StateStore: Send + Sync {
    /// Validates the configuration beyond its schema. Values may be unknown.
    async fn validate(&self, request: ValidateStateStoreRequest<'_>) -> Diagnostics {
        let _ = request;
        Diagnostics::new()
    }

    /// Configures the store. The run stops if the response has an error or no `states`.
    async fn configure(
        &self,
        request: ConfigureStateStoreRequest<'_>,
        response: &mut ConfigureStateStoreResponse,
    );
}

/// The states in a configured store. Calls may come at the same time.
///
/// A panic in any method becomes an error diagnostic.
#[async_trait]
pub trait States: Send + Sync {
    /// Reads a state. `response.state` stays `None` when there is none of this id.
    async fn read(&self, request: StateRequest<'_>, response: &mut ReadStateResponse);

    /// Writes a state, in place of the one that is there.
    async fn write(&self, request: WriteStateRequest<'_>) -> Diagnostics;

    /// Locks a state, so that no other run changes it. `response.lock_id` must be set; a lock that
    /// somebody else holds is an error that says who.
    async fn lock(&self, request: LockStateRequest<'_>, response: &mut LockStateResponse);

    /// Releases a lock. Report an error if the lock ID does not match the held lock.
    async fn unlock(&self, request: UnlockStateRequest<'_>) -> Diagnostics;

    /// Lists the ids of all states.
    async fn list(&self, context: &Context, response: &mut ListStatesResponse);

    /// Deletes a state.
    async fn delete(&self, request: StateRequest<'_>) -> Diagnostics;
}

/// A request to validate a configuration.
#[derive(Debug)]
pub struct ValidateStateStoreRequest<'a> {
    /// The request context.
    pub context: &'a Context,
    /// The `state_store` block, with unknowns.
    pub config: &'a Value,
}

/// A request to configure a store.
#[derive(Debug)]
pub struct ConfigureStateStoreRequest<'a> {
    /// The request context.
    pub context: &'a Context,
    /// The `state_store` block, wholly known.
    pub config: &'a Value,
    /// The size of chunks, in bytes, that Terraform would like.
    pub chunk_size: usize,
}

/// The result of configuring a store.
#[derive(Default)]
pub struct ConfigureStateStoreResponse {
    /// The store; to be set.
    pub states: Option<Arc<dyn States>>,
    /// The chunk size in bytes. Initially Terraform's, capped at the message limit; may be lowered.
    pub chunk_size: usize,
    /// Errors and warnings.
    pub diagnostics: Diagnostics,
}

/// A state to be read or deleted.
#[derive(Debug)]
pub struct StateRequest<'a> {
    /// The request context.
    pub context: &'a Context,
    /// The state's id.
    pub state_id: &'a str,
}

/// A state that was read.
#[derive(Debug, Default)]
pub struct ReadStateResponse {
    /// The state's bytes.
    pub state: Option<Vec<u8>>,
    /// Errors and warnings.
    pub diagnostics: Diagnostics,
}

/// A state to be written.
#[derive(Debug)]
pub struct WriteStateRequest<'a> {
    /// The request context.
    pub context: &'a Context,
    /// The state's id.
    pub state_id: &'a str,
    /// The whole state.
    pub state: &'a [u8],
}

/// A state to be locked.
#[derive(Debug)]
pub struct LockStateRequest<'a> {
    /// The request context.
    pub context: &'a Context,
    /// The state's id.
    pub state_id: &'a str,
    /// What the lock is for, such as `plan` or `apply`.
    pub operation: &'a str,
}

/// A lock.
#[derive(Debug, Default)]
pub struct LockStateResponse {
    /// The ID used to release the lock. Must be set.
    pub lock_id: String,
    /// Errors and warnings.
    pub diagnostics: Diagnostics,
}

/// A request to release a lock.
#[derive(Debug)]
pub struct UnlockStateRequest<'a> {
    /// The request context.
    pub context: &'a Context,
    /// The state's id.
    pub state_id: &'a str,
    /// The lock's id.
    pub lock_id: &'a str,
}

/// All states.
#[derive(Debug, Default)]
pub struct ListStatesResponse {
    /// Ids in any order; they are sorted and each is sent once.
    pub state_ids: Vec<String>,
    /// Errors and warnings.
    pub diagnostics: Diagnostics,
}
