//! Reads the attributes of an object value as Rust types. Used by `#[derive(Model)]` and by providers.

use super::FromValue;
use super::maybe::NOT_KNOWN;
use crate::value::{ValueError, Within};
use crate::{Step, Value};
use std::collections::BTreeMap;

/// The attributes of an object value.
#[derive(Clone, Copy, Debug)]
pub struct Members<'a>(&'a BTreeMap<String, Value>);

impl<'a> Members<'a> {
    /// The attributes of `value`.
    ///
    /// # Errors
    /// The value is null, unknown or not an object.
    pub fn of(value: &'a Value) -> Result<Self, ValueError> {
        value
            .as_object()
            .map(Self)
            .ok_or_else(|| type_mismatch(value, "an object"))
    }

    /// The attribute `name` as a `T`. A missing attribute is read as null.
    ///
    /// # Errors
    /// The value is not a `T`; the error's path begins with the attribute.
    pub fn read<T: FromValue>(&self, name: &str) -> Result<T, ValueError> {
        let value = self.0.get(name).unwrap_or(&Value::Null);
        T::from_value(value).within(|| Step::Attribute(name.to_owned()))
    }
}

/// The attribute `name` of an object as a `T`: `attribute::<Maybe<String>>(prior, "id")`.
///
/// # Errors
/// There is no object, or the attribute is no `T`.
pub fn attribute<T: FromValue>(object: &Value, name: &str) -> Result<T, ValueError> {
    Members::of(object)?.read(name)
}

/// The error for a value of the wrong type. `wanted` is such as "a list".
pub(crate) fn type_mismatch(value: &Value, wanted: &str) -> ValueError {
    ValueError::new(match value.undynamic() {
        Value::Unknown(_) => NOT_KNOWN.to_owned(),
        other => format!("{wanted} is required, not {}", other.noun()),
    })
}
