//! Equality by the mapping's `equal: {jq: …}`: two values are equal if the expression gives the same *canonical form*.
//!
//! | Expression of | Input | Result | Module |
//! | --- | --- | --- | --- |
//! | A scalar or a collection | The value | Its form | This one |
//! | An object or a resource | The arguments that it names | The form of each, or one form of all | `group` |
//!
//! `respell` gives one object the spelling of another wherever their forms agree, so that the ordinary comparison finds no
//! difference there. A value has no form while a part of it is unknown, or if the expression fails. It is then compared as
//! if there were no expression.
//!
//! For a scalar, this is also the framework's semantic equality. A form of several values keeps the prior spelling only
//! in a plan without changes (`resource/plan/canonical_forms.rs`), because one of them may be unknown.

mod group;
mod program;
mod respell;
#[cfg(test)]
mod tests;

pub(crate) use group::dependents;
pub(crate) use respell::Respelling;

use super::equality::json_text;
use super::{View, elements, member, untyped};
use crate::declaration::{Attribute, Equality, Kind};
use tfsdk::Value;
use tfsdk::value::json::Json;

/// Why a value has no canonical form.
enum NoForm {
    Unknown,
    /// With a clause such as "it has no result", which has no value.
    Failed(String),
}

/// Whether any of `attributes` has an expression, at any depth.
pub(crate) fn is_declared(attributes: &'static [Attribute]) -> bool {
    Kind::Object(attributes).has(Attribute::has_canonical_form)
}

/// Whether the form of `attribute` depends on one scalar, which is known or unknown as a whole.
pub(crate) fn is_of_scalar(attribute: &Attribute) -> bool {
    let kind = attribute.kind;
    let has_parts = kind.element().is_some() || matches!(kind, Kind::Object(_) | Kind::Dynamic);
    attribute.own_form().is_some() && !has_parts
}

/// The form of a scalar, by which values can be sorted and paired.
pub(super) fn of_scalar(attribute: &Attribute, value: &Value) -> Option<Value> {
    if !is_of_scalar(attribute) || value.is_null() {
        return None;
    }
    let form = of_value(attribute.own_form()?, attribute, value, View::Whole).ok()?;
    Some(Value::list([json_text::canonical(form, Equality::Json)]))
}

/// Whether two scalars have the same form.
pub(crate) fn is_same(attribute: &Attribute, left: &Value, right: &Value) -> bool {
    of_scalar(attribute, left).is_some_and(|form| Some(form) == of_scalar(attribute, right))
}

/// The form of a scalar or a collection. One whose order does not count has a sorted form.
fn of_value(jq: &str, attribute: &Attribute, value: &Value, view: View) -> Result<Json, NoForm> {
    let mut form = program::run(jq, &input(&attribute.kind, value, view)?)?;
    let is_unordered = matches!(attribute.kind, Kind::Set(_))
        || matches!(
            attribute.sameness(),
            Equality::Unordered | Equality::KeyedBy(_)
        );
    if is_unordered && let Json::Array(all) = &mut form {
        all.sort_by_cached_key(|element| json_text::canonical(element.clone(), Equality::Json));
    }
    Ok(form)
}

/// What an expression gets for `value`. A JSON string is parsed, an unset collection is empty, and an object has only the
/// members that count in `view`.
fn input(kind: &Kind, value: &Value, view: View) -> Result<Json, NoForm> {
    match (kind, value) {
        (_, Value::Unknown(_)) => Err(NoForm::Unknown),
        (Kind::List(element) | Kind::Set(element), _) => {
            let inputs = elements(value)
                .iter()
                .map(|part| input(element, part, view));
            Ok(Json::Array(inputs.collect::<Result<_, _>>()?))
        }
        (Kind::Map(_), Value::Null) => Ok(Json::object()),
        (Kind::Map(element), Value::Map(entries)) => entries
            .iter()
            .map(|(key, entry)| Ok((key.as_str(), input(element, entry, view)?)))
            .collect(),
        (Kind::Object(members), Value::Object(_)) => {
            let counted = members
                .iter()
                .filter(|inner| inner.is_shown() && view.counts(inner));
            members_input(counted, value, view)
        }
        (Kind::Json, Value::String(text)) => {
            Ok(Json::parse(text).unwrap_or_else(|_| Json::String(text.clone())))
        }
        _ => untyped::json(value).map_err(|_| NoForm::Unknown),
    }
}

fn members_input<'a>(
    members: impl Iterator<Item = &'a Attribute>,
    object: &Value,
    view: View,
) -> Result<Json, NoForm> {
    members
        .map(|attribute| {
            let value = member(object, attribute.name);
            Ok((attribute.name, input(&attribute.kind, value, view)?))
        })
        .collect()
}
