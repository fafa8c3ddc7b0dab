//! Recognises secrets that no schema marks, in maps, dynamic values and text, so that `gen import` does not write them.

use super::expression::decoded;
use crate::lower::secret_text::{self, names_secret, takes_secret};
use crate::lower::{credential, is_secret_key};
use tfsdk_testing::Value;

/// Whether the entry `key` of a free-form `object` is a secret.
pub fn is_entry(object: &Value, key: &str) -> bool {
    is_named(key, object.member(key)) || is_labelled(object, key)
}

/// Whether `key` is the value of a pair such as `{name = "DB_PASSWORD", value = "…"}`.
pub fn is_labelled(object: &Value, key: &str) -> bool {
    let names = |label| matches!(object.member(label), Value::String(name) if is_named(name, object.member(key)));
    key.eq_ignore_ascii_case("value") && ["name", "key", "Name", "Key"].into_iter().any(names)
}

/// Whether there is nothing to hide.
pub fn is_empty(value: &Value) -> bool {
    match value {
        Value::String(text) => text.is_empty(),
        value => value.children().is_empty(),
    }
}

fn is_named(key: &str, value: &Value) -> bool {
    match value {
        Value::Null | Value::Unknown(_) | Value::Bool(_) => false,
        Value::String(text) => !text.is_empty() && names_secret(key),
        // `max_tokens` is a count; `pin` and `pass` are not.
        Value::Number(_) => is_secret_key(key) && (!key.ends_with('s') || key.ends_with("ss")),
        Value::List(all) | Value::Set(all) => all.iter().any(|one| is_named(key, one)),
        Value::Map(all) | Value::Object(all) => all.values().any(|one| is_named(key, one)),
        Value::Dynamic(inner) => is_named(key, &inner.1),
    }
}

/// Whether there is a secret anywhere in a free-form value.
pub fn is_inside(value: &Value) -> bool {
    match value {
        Value::String(text) => match decoded(text) {
            Some(json) => is_inside(&json),
            None => secret_text::is_in(text),
        },
        Value::List(all) | Value::Set(all) => {
            all.iter().any(is_inside) || (0..all.len()).any(|index| is_option_value(all, index))
        }
        Value::Map(all) | Value::Object(all) => all.iter().any(|(key, member)| {
            is_entry(value, key) || is_inside(member) || credential::is_in(key)
        }),
        Value::Dynamic(inner) => is_inside(&inner.1),
        _ => false,
    }
}

/// Whether the element at `index` of an argument list follows an option such as `--password`.
pub fn is_option_value(arguments: &[Value], index: usize) -> bool {
    let text = |index: usize| {
        let mut value = arguments.get(index)?;
        if let Value::Dynamic(inner) = value {
            value = &inner.1;
        }
        match value {
            Value::String(text) => Some(text.as_str()),
            _ => None,
        }
    };
    let pair = index.checked_sub(1).and_then(text).zip(text(index));
    pair.is_some_and(|(option, value)| takes_secret(option, value))
}

#[cfg(test)]
mod tests {
    use super::{Value, is_option_value};

    #[test]
    fn only_the_value_of_a_secret_option_is_withheld() {
        let arguments = ["serve", "--port", "80", "--api-key", "x", "token", "y"];
        let arguments = arguments.map(|one| Value::String(one.into()));
        let withheld = (0..arguments.len()).filter(|index| is_option_value(&arguments, *index));
        assert_eq!(Vec::from_iter(withheld), [4]);
    }
}
