//! The requests and responses of `Resource::validate` and `Resource::generate_config`.

use crate::{Context, Diagnostics, Value};

/// A request to validate a configuration.
#[derive(Debug)]
pub struct ValidateRequest<'a> {
    /// The request context.
    pub context: &'a Context,
    /// The `resource` block, with unknowns.
    pub config: &'a Value,
}

/// A request to generate a configuration from a state.
#[derive(Debug)]
pub struct GenerateConfigRequest<'a> {
    /// The request context.
    pub context: &'a Context,
    /// The state as it was read.
    pub state: &'a Value,
}

/// The generated configuration.
#[derive(Debug, Default)]
pub struct GenerateConfigResponse {
    /// The contents of the `resource` block, initially derived from the schema.
    pub config: Value,
    /// Errors and warnings.
    pub diagnostics: Diagnostics,
}
