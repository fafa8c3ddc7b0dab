//! The request and response of `Resource::read`, which refreshes the state.

use crate::deferral::Deferred;
use crate::{Context, Diagnostics, PrivateState, Value};

/// A request to read an object.
#[derive(Debug)]
pub struct ReadRequest<'a> {
    /// The request context.
    pub context: &'a Context,
    /// The state as stored; after an import no more than what identifies the object.
    pub prior: &'a Value,
    /// The identity as stored; null when there is none yet.
    pub identity: &'a Value,
}

/// The present state of an object.
#[derive(Debug, Default)]
pub struct ReadResponse {
    /// The state. Holds the prior state initially; `None` means that the object is gone.
    pub state: Option<Value>,
    /// Private data. Holds the stored data initially.
    pub private: PrivateState,
    /// The identity. Holds the stored one initially. When it is left null, its attributes are taken
    /// from those of the state that have the same names.
    pub identity: Value,
    /// Why the object could not be read yet. The prior state stays then.
    pub deferred: Option<Deferred>,
    /// Errors and warnings.
    pub diagnostics: Diagnostics,
}
