//! Keeps a line for a removal from changing the objects whose configuration has always omitted the argument.
//!
//! A new repository is `public`. With `default: public` alone, the first apply after an import would publish a private one,
//! for which plans showed no change before. So such a line is tried, written and suggested only with a second key:
//!
//! | Fix | The argument was | Line |
//! | --- | --- | --- |
//! | `default: public` | Anything | `{default: public, clear: reset}` |
//! | `default: ""`, `default: {}` | Not computed, or not read | As it is: plans already removed any other value |
//! | `clear: send_empty` | Computed | `{default: server, clear: send_empty}` |
//! | `clear: send_empty` | Not computed | As it is |

use crate::body::is_blank;
use crate::fix::derive::Fix;
use gen_model::model::{Attribute, Presence, Resource};
use serde_json::Value as Json;

/// The fix with the keys by which a value that was never configured stays. `resource` is without the fix.
pub fn keeping_unconfigured(fix: &Fix, resource: Option<&Resource>) -> Fix {
    let mut complete = fix.clone();
    for (keys, value) in &fix.entries {
        let [section, path, key] = &keys[..] else {
            continue;
        };
        let before = resource.and_then(|resource| resource.attributes.find(path));
        if section == "attributes"
            && let Some((other_key, other_value)) = second_key(key, value, before)
            && fix.value_of(other_key).is_none()
        {
            complete = complete.and(&[section, path, other_key], other_value);
        }
    }
    complete
}

fn second_key(
    key: &str,
    value: &Json,
    before: Option<&Attribute>,
) -> Option<(&'static str, &'static str)> {
    let was_computed =
        before.is_some_and(|attribute| attribute.presence == Presence::OptionalComputed);
    let was_read = before.is_some_and(Attribute::is_readable);
    match key {
        "default" if value == "server" => None,
        "default" if is_blank(value) || value == "{}" => {
            (was_computed && was_read).then_some(("clear", "reset"))
        }
        "default" => Some(("clear", "reset")),
        "clear" if value == "send_null" || value == "send_empty" => {
            was_computed.then_some(("default", "server"))
        }
        _ => None,
    }
}
