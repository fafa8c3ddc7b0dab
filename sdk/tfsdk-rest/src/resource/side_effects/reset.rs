//! Guesses from two values of an unmanaged property whether a write has reset it. Nothing declares such a property, so
//! only its JSON can tell a reset from an ordinary change.
//!
//! | Before | After | Reset |
//! | --- | --- | --- |
//! | `"ann"` | `""` | Yes |
//! | `"admin"` | `"user"` | Yes, unless the caller knows that it `may_change` |
//! | `"v1"` | `"v2"` | No |
//! | 7 | 8 | No |

use crate::declaration::Kind;
use crate::value::{decode_quietly, is_zero};
use tfsdk::value::json::Json;

/// Whether a property was reset. If it `may_change` with any write, only an empty value or a lower number shows that.
pub(crate) fn is_erased(before: &Json, after: &Json, may_change: bool) -> bool {
    let is_unset = |json| is_zero(&decode_quietly(&Kind::Dynamic, json));
    if before.is_null() || before == after {
        return false;
    }
    if is_unset(after) {
        return !is_unset(before);
    }
    match (before, after) {
        // A counter rises with every write, so only a lower number is a reset.
        (Json::Number(before), Json::Number(after)) => after < before,
        // A string with digits may be a timestamp or an ETag, which changes with every write.
        (Json::String(before), _) => !may_change && !before.contains(char::is_numeric),
        // An object that is not empty has survived, whatever has changed inside it.
        (Json::Object(_), _) => false,
        _ => !may_change,
    }
}
