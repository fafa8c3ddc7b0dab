//! Tracks write-only arguments (*secrets*), such as `password_wo`. The state cannot hold such a value, so no plan would
//! show its change. Each therefore has a *version attribute*, such as `password_wo_version`, which rises with each new
//! value. The private state keeps a salted *digest* of the value that was last sent, to compare with.
//!
//! The declaration's `versions` pairs the address of each secret with that of its version attribute.
//!
//! | Question | Module |
//! | --- | --- |
//! | Which version does a plan get, and does that replace the object? | `planned` |
//! | Which secrets does an update clear or keep, and which digests does a write leave? | `written` |

mod planned;
mod written;

pub(crate) use planned::plan_versions;
pub(crate) use written::{remember, removed_secrets, unchanged};

use crate::convergence::observations::chain;
use crate::declaration::{Attribute, Clear};
use crate::resource::{RestResource, write};
use crate::value::untyped;
use tfsdk::{AttributePath, Value};

/// Converts an address such as `auth.password` to Terraform's path.
pub(crate) fn path(name: &str) -> AttributePath {
    let steps = name.split('.');
    steps.fold(AttributePath::root(), |path, step| path.attribute(step))
}

/// Whether the mapping says how to clear the write-only value at `address`, and an update can do that.
fn can_clear(resource: &RestResource, address: &str) -> bool {
    let chain = chain(resource.declaration, &path(address));
    let has_clear_value =
        |attribute: &&Attribute| matches!(attribute.clear, Clear::Null | Clear::Empty);
    chain.last().is_some_and(has_clear_value) && write::check::can_update(resource, &chain)
}

/// The JSON text to digest; `None` for a null or unknown value.
fn digest_input(value: &Value) -> Option<String> {
    match value {
        Value::Null => None,
        value if !value.is_wholly_known() => None,
        value => Some(untyped::json(value).ok()?.to_string()),
    }
}
