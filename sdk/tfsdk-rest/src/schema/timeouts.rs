//! The `timeouts` attribute: the time limits of create, read, update and delete.

use crate::declaration::{Binding, Resource, Step};
use std::borrow::Cow;
use std::time::Duration;
use tfsdk::Value;
use tfsdk::schema::Attribute;
use tfsdk::timeouts::{self, Operation};

/// The default time limit.
pub(crate) const LIMIT: Duration = Duration::from_secs(20 * 60);

/// The `timeouts` attribute with its name, if the resource declares limits and has no attribute of that name.
pub(crate) fn attribute(resource: &Resource) -> Option<(Cow<'static, str>, Attribute)> {
    let taken = resource
        .attributes
        .iter()
        .any(|one| one.name == timeouts::NAME);
    let limits = resource.binding.timeouts;
    if taken || limits.is_empty() {
        return None;
    }
    let operations = limits.iter().map(|(step, _)| match step {
        Step::Create => Operation::Create,
        Step::Read => Operation::Read,
        Step::Update => Operation::Update,
        Step::Delete => Operation::Delete,
    });
    let mut attribute = timeouts::attribute(operations);
    attribute.presence = tfsdk::schema::Presence::Optional;
    Some((Cow::Borrowed(timeouts::NAME), attribute))
}

/// The time limit of `operation` if the user configures none.
pub(crate) fn of(binding: &Binding, operation: Operation) -> Option<Duration> {
    let step = match operation {
        Operation::Create => Step::Create,
        Operation::Read => Step::Read,
        Operation::Update => Step::Update,
        Operation::Delete => Step::Delete,
        _ => return None,
    };
    let stated = binding.timeouts.iter().find(|(of, _)| *of == step);
    let stated = stated.map(|(_, seconds)| Duration::from_secs(*seconds));
    stated.or_else(|| (!binding.waits.is_empty()).then_some(LIMIT))
}

/// The value of `timeouts` in a plan or state; `None` if the resource has no such attribute.
pub(crate) fn given(resource: &Resource, object: &Value) -> Option<Value> {
    attribute(resource)?;
    Some(
        object
            .attribute(timeouts::NAME)
            .cloned()
            .unwrap_or(Value::Null),
    )
}

/// Puts `timeouts` back into a state that was built from a response.
pub(crate) fn keep(state: &mut Value, limits: Value) {
    if let Some(members) = state.as_object_mut() {
        members.entry(timeouts::NAME.to_owned()).or_insert(limits);
    }
}
