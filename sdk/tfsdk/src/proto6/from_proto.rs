//! Decodes protocol messages into the framework's types.

use crate::value::{json, msgpack};
use crate::{Diagnostics, PrivateState, Type, Value};
use tfplugin6::proto;

/// Decodes a value of type `wanted`. An empty message is null. `what` names the value in errors.
pub(super) fn value(
    what: &str,
    message: Option<&proto::DynamicValue>,
    wanted: &Type,
) -> Result<Value, Diagnostics> {
    let decoded = match message {
        Some(message) if !message.msgpack.is_empty() => msgpack::decode(&message.msgpack, wanted),
        Some(message) if !message.json.is_empty() => {
            json::decode(&message.json, wanted, json::Members::Exact)
        }
        _ => return Ok(Value::Null),
    };
    decoded.map_err(|error| {
        Diagnostics::from_error(
            "Terraform sent a value that does not fit the schema",
            format!(
                "The {what} cannot be read: {error}. This happens when the provider changes between plan and apply; plan again."
            ),
        )
    })
}

/// Whether a value is null, without reading it.
pub(super) fn is_null(message: Option<&proto::DynamicValue>) -> bool {
    /// The one byte of a null in MessagePack.
    const NIL: &[u8] = &[0xc0];
    match message {
        Some(message) if !message.msgpack.is_empty() => *message.msgpack == *NIL,
        Some(message) => message.json.is_empty() || message.json.trim_ascii() == b"null",
        None => true,
    }
}

pub(super) fn private(bytes: &[u8]) -> Result<PrivateState, Diagnostics> {
    PrivateState::decode(bytes)
}

/// The JSON text of a stored state.
pub(super) fn raw_state(message: Option<&proto::RawState>) -> Result<&[u8], Diagnostics> {
    match message {
        Some(state) if !state.json.is_empty() => Ok(&state.json),
        Some(state) if !state.flatmap.is_empty() => Err(Diagnostics::from_error(
            "The stored state is too old",
            "Terraform 0.11 or earlier wrote this state. Upgrade it with Terraform 0.12 first.",
        )),
        _ => Err(Diagnostics::from_error(
            "The stored state is empty",
            "Terraform sent no state. Restore the state from a backup, or import the object again.",
        )),
    }
}

/// The JSON text of a stored identity, if the state has one.
///
/// Terraform requests an upgrade even for a missing identity, with empty text, and stores the result as `null`.
pub(super) fn raw_identity(message: Option<&proto::RawState>) -> Option<&[u8]> {
    Some(message?.json.trim_ascii()).filter(|json| !matches!(*json, b"" | b"null"))
}

/// An identity; null when there is none.
pub(super) fn identity(
    message: Option<&proto::ResourceIdentityData>,
    wanted: Option<&Type>,
) -> Result<Value, Diagnostics> {
    match (message, wanted) {
        (Some(message), Some(wanted)) => value("identity", message.identity_data.as_ref(), wanted),
        _ => Ok(Value::Null),
    }
}
