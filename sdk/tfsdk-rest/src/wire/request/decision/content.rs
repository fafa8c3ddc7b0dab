//! The values from which a write is decided.

use crate::declaration::{Attribute, Presence, Sent};
use tfsdk::Value;

/// Whether the request creates or updates an object.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Phase {
    Create,
    Update,
}

/// The values of an RPC, or of a request without a plan.
#[derive(Clone, Copy, Debug)]
pub(crate) struct Content<'a> {
    pub phase: Phase,
    pub config: &'a Value,
    pub plan: &'a Value,
    /// Null for a create.
    pub prior: &'a Value,
    /// The addresses of the write-only values whose version does not change, each with that of the version.
    pub unchanged: &'a [(&'static str, &'static str)],
}

impl<'a> Content<'a> {
    pub(crate) fn update(config: &'a Value, plan: &'a Value, prior: &'a Value) -> Self {
        Self {
            phase: Phase::Update,
            config,
            plan,
            prior,
            unchanged: &[],
        }
    }

    pub(crate) fn create(config: &'a Value, plan: &'a Value) -> Self {
        Self {
            phase: Phase::Create,
            ..Self::update(config, plan, &Value::Null)
        }
    }

    /// The content of a request without a plan or a prior state, such as a search or an action.
    pub(crate) fn of_arguments(arguments: &'a Value) -> Self {
        Self::create(arguments, arguments)
    }

    /// The content of a request that changes no attribute, such as a read or a delete.
    pub(crate) fn unchanged(state: &'a Value) -> Self {
        Self::update(state, state, state)
    }
}

/// Whether `attribute` may be sent in a body in this phase. Computed attributes never are.
pub(crate) fn is_sendable(attribute: &Attribute, phase: Phase) -> bool {
    attribute.presence != Presence::Computed
        && match attribute.sent {
            Sent::Always => true,
            Sent::OnCreate => phase == Phase::Create,
            Sent::OnUpdate => phase == Phase::Update,
            Sent::Never => false,
        }
}

/// A null that every style of body sends as `null`. Terraform's own nulls never have this type.
pub(crate) fn explicit_null() -> Value {
    Value::Dynamic(Box::new((tfsdk::Type::Dynamic, Value::Null)))
}

pub(crate) fn is_explicit_null(value: &Value) -> bool {
    matches!(value, Value::Dynamic(inner) if matches!(**inner, (tfsdk::Type::Dynamic, Value::Null)))
}
