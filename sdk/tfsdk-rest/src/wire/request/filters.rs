//! Refuses a filter that a query cannot express. `team = []` would leave out `?team=`, so the API would select
//! everything where the configuration selects nothing.

use crate::declaration::Operation;
use crate::failure::Failure;
use crate::value::at;
use tfsdk::Value;

/// Fails if `config` has an empty list or set for a query parameter of `operation`.
pub(crate) fn check_filters(operation: &Operation, config: &Value) -> Result<(), Failure> {
    let mut names = operation.query.iter().filter_map(|(_, one)| one.source());
    let is_empty = |name: &&str| matches!(at(config, name), Value::List(all) | Value::Set(all) if all.is_empty());
    let Some(name) = names.find(is_empty) else {
        return Ok(());
    };
    Err(Failure::new(format!(
        "`{name}` is empty, which a query cannot express: the API would get no `{name}`, and might select every \
         object. Nothing was sent. Give it an element, or set it to null if it is to have no effect."
    )))
}
