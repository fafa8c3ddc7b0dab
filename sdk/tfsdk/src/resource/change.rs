//! The requests and responses of `Resource::modify_plan`, `create`, `update` and `delete`.

use crate::deferral::Deferred;
use crate::{AttributePath, Context, Diagnostics, PrivateState, Value};
use std::collections::BTreeMap;
use std::sync::Arc;
use std::sync::atomic::{AtomicBool, Ordering};
use tfsdk_conventions::collections::IntoMap;

/// A request to modify a plan.
#[derive(Debug)]
pub struct ModifyPlanRequest<'a> {
    /// The request context.
    pub context: &'a Context,
    /// The configuration; null when the resource is to be destroyed. An unknown element of a nested attribute is
    /// an object whose arguments are unknown.
    pub config: &'a Value,
    /// The prior state; null when the resource is to be created.
    pub prior: &'a Value,
    /// The identity as stored; null when there is none.
    pub identity: &'a Value,
    /// What an earlier plan of the same change left in `private`: Terraform plans again before it
    /// applies, and both plans must agree. Empty in first plans and before Terraform 1.16.
    pub planned_private: &'a PrivateState,
}

/// The modified plan.
#[derive(Debug, Default)]
pub struct ModifyPlanResponse {
    /// The planned state; null when the resource is to be destroyed.
    pub plan: Value,
    /// Attributes whose change replaces the object.
    pub requires_replace: Vec<AttributePath>,
    /// Private data of the plan, given to apply.
    pub private: PrivateState,
    /// The planned identity. Holds the stored one initially. May have unknowns where the object is
    /// to be created.
    pub identity: Value,
    /// Why the change is deferred. Allowed only if [`Context::allows_deferral`] is true.
    pub deferred: Option<Deferred>,
    /// Errors and warnings.
    pub diagnostics: Diagnostics,
}

/// A request to create an object.
#[derive(Debug)]
pub struct CreateRequest<'a> {
    /// The request context.
    pub context: &'a Context,
    /// The configuration, the only place where write-only values are.
    pub config: &'a Value,
    /// The planned state; computed values may be unknown.
    pub plan: &'a Value,
    /// The planned identity; null unless a plan gave one.
    pub identity: &'a Value,
}

/// The result of a create.
///
/// The engine owns it, so what was recorded survives an error, a time-out, a cancellation or a
/// panic: the object is then stored as tainted and never lost.
///
/// A create is not dropped during a request whose response may identify a new object. On a timeout
/// or a stop, its context is cancelled and it has 30 seconds to await that response and record the
/// object. After a timeout it is then dropped; after a stop it is dropped only once the object is
/// recorded. A create that completes without an error after its timeout succeeds with a warning.
#[derive(Debug, Default)]
pub struct CreateResponse {
    state: Option<Value>,
    /// The known attributes of earlier records, as a fallback if the last one cannot be stored.
    earlier: Value,
    /// Lets the engine see that an object exists while `create` still borrows the response.
    recorded: Arc<AtomicBool>,
    /// Private data to store.
    pub private: PrivateState,
    /// The identity. When it is left null, its attributes are taken from those of the state that
    /// have the same names.
    pub identity: Value,
    /// Errors and warnings.
    pub diagnostics: Diagnostics,
}

impl CreateResponse {
    /// Records that the object exists, with its state so far. Call it as soon as the API returns
    /// the ID, and again when more is known: omitted or unknown attributes keep their recorded
    /// values. Unknown values are stored as null if the create then fails. Passing null records
    /// that the object no longer exists.
    pub fn created(&mut self, mut state: Value) {
        self.recorded.store(!state.is_null(), Ordering::Release);
        if let Some(before) = self.state.take().filter(|_| !state.is_null()) {
            // The newer record of an attribute wins.
            let records = [&self.earlier, &before].map(Value::as_object);
            let known: BTreeMap<_, _> = (records.into_iter().flatten().flatten())
                .filter(|(_, value)| !value.is_unknown())
                .map(|(name, value)| (name.clone(), value.clone()))
                .into_map();
            if let Some(attributes) = state.as_object_mut() {
                for (name, value) in &known {
                    let attribute = attributes
                        .entry(name.clone())
                        .or_insert_with(Value::unknown);
                    if attribute.is_unknown() {
                        attribute.clone_from(value);
                    }
                }
            }
            self.earlier = Value::Object(known);
        }
        self.state = Some(state);
    }

    /// What was known before the last record; null when that is the first.
    pub(crate) fn earlier(&self) -> &Value {
        &self.earlier
    }

    /// A flag that is set while an object is recorded.
    pub(crate) fn recorded(&self) -> Arc<AtomicBool> {
        Arc::clone(&self.recorded)
    }

    /// The last recorded state.
    pub fn state(&self) -> Option<&Value> {
        self.state.as_ref()
    }
}

/// A request to update an object.
#[derive(Debug)]
pub struct UpdateRequest<'a> {
    /// The request context.
    pub context: &'a Context,
    /// The configuration, the only place where write-only values are.
    pub config: &'a Value,
    /// The planned state; computed values may be unknown.
    pub plan: &'a Value,
    /// The state before the change.
    pub prior: &'a Value,
    /// The planned identity; null when there is none.
    pub identity: &'a Value,
}

/// The result of an update.
#[derive(Debug, Default)]
pub struct UpdateResponse {
    /// The state. Holds the prior state initially, so that a failed update changes nothing.
    pub state: Value,
    /// Private data. Holds the planned data initially.
    pub private: PrivateState,
    /// The identity, initially the planned one. Changing it is an error unless the identity schema
    /// is mutable.
    pub identity: Value,
    /// Errors and warnings.
    pub diagnostics: Diagnostics,
}

/// A request to delete an object.
#[derive(Debug)]
pub struct DeleteRequest<'a> {
    /// The request context.
    pub context: &'a Context,
    /// The state before.
    pub prior: &'a Value,
    /// Private data as stored.
    pub private: &'a PrivateState,
    /// The identity as stored; null when there is none.
    pub identity: &'a Value,
}

/// The result of a delete.
#[derive(Debug, Default)]
pub struct DeleteResponse {
    /// Errors and warnings. An error keeps the object in the state.
    pub diagnostics: Diagnostics,
}
