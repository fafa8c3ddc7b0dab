//! Compares a table under `as` with the document, to report the likely mistakes with their fix.
//!
//! | For `speed: {type: integer, enum: [1, 2]}` | Result |
//! | --- | --- |
//! | `as: {1: slow, 2: fast}` | An error: the names come first |
//! | `to: {as: {slow: 1, fast: 2}}` | An error: the table belongs in the entry itself |
//! | `as: {slow: 1, fast: 22}` | A warning: the enum has no 22 |

use super::{value_names, wire_form};
use crate::diagnostic::{Code, Diagnostic, brief};
use crate::mapping::AttributeMapping;
use crate::model::data::MappedEntry;
use crate::model::{Attribute, Kind, NameTable, Reason, WireForm};
use serde_json::Value;
use std::collections::BTreeSet;
use tfsdk_conventions::suggestion;

/// Terraform's value and the API's.
type Row = (Value, Value);

/// Whether a rule with a wildcard gives its `as` to the attribute. A table needs at least one of its values.
pub fn suits(attribute: &Attribute, rule: &AttributeMapping) -> bool {
    if !wire_form::fits(attribute) {
        return false;
    }
    match rule.shared_form() {
        Some(WireForm::Uppercase | WireForm::Lowercase) => attribute.kind.innermost().is_text(),
        Some(WireForm::Values(rows)) => foreign_values(attribute, &rows).len() < rows.len(),
        _ => true,
    }
}

/// The API values among `rows` that have another type than the attribute, or that its enum lacks.
fn foreign_values<'a>(attribute: &Attribute, rows: &'a [Row]) -> Vec<&'a Value> {
    let (kind, documented) = (attribute.api_kind(), documented_values(attribute));
    let is_documented = |value: &Value| {
        let text = match (kind.innermost(), value) {
            (_, Value::Null) => return true,
            (Kind::String | Kind::Scalar(_), Value::String(text)) => text.clone(),
            (Kind::Integer | Kind::Number | Kind::Scalar(_), Value::Number(_))
            | (Kind::Boolean | Kind::Scalar(_), Value::Bool(_)) => value.to_string(),
            _ => return false,
        };
        documented.is_empty() || documented.contains(&text)
    };
    let values = rows.iter().map(|(_, value)| value);
    values.filter(|value| !is_documented(value)).collect()
}

/// The API's values of its enum; empty without one.
fn documented_values(attribute: &Attribute) -> BTreeSet<String> {
    let names = attribute.value_names().unwrap_or_default();
    let allowed = value_names::allowed(attribute).unwrap_or_default().iter();
    allowed
        .map(|name| names.value_of(name).to_owned())
        .collect()
}

/// The error for a table of names that is reversed or misplaced. `attribute` is as the document has it.
pub fn error(
    attribute: &Attribute,
    entry: &AttributeMapping,
    (resource, address): (&str, &str),
) -> Option<Diagnostic> {
    if !value_names::has_numbers(attribute)
        || value_names::in_one_direction(attribute, entry).is_some()
    {
        return None;
    }
    let [read, sent] = entry.wire_forms();
    let tables = [("as", entry.shared_form()), ("to", sent), ("from", read)];
    tables.into_iter().find_map(|(key, form)| {
        let names = NameTable::of(&form?)?;
        let (problem, rows) = if key == "as" {
            ("has the numbers before their names", reversed(&names)?)
        } else if entry.of.is_none() && entry.shared_form().is_none() {
            ("names numbers in only one direction", as_written(&names)?)
        } else {
            return None;
        };
        let message = format!("`{key}` of `{address}` in `{resource}` {problem}");
        let table = suggestion::Value::Object(rows);
        let help = match key {
            "as" => format!("write `as: {table}`"),
            _ => {
                format!("write `as: {table}` in the entry itself, and no `as` under `from` or `to`")
            }
        };
        let error = Diagnostic::error(Code::MappingValue, message);
        Some(error.at(&entry.position.child(key), "").help(help))
    })
}

fn is_number(text: &str) -> bool {
    text.parse::<serde_json::Number>().is_ok()
}

/// The swapped rows, if the table leads from numbers to words.
fn reversed(names: &NameTable) -> Option<Vec<(String, suggestion::Value)>> {
    let swapped = |(digits, word): &(String, Value)| {
        let word = word.as_str().filter(|word| !is_number(word))?;
        is_number(digits).then(|| (word.to_owned(), suggestion::Value::Number(digits.clone())))
    };
    names.rows().iter().map(swapped).collect()
}

/// The rows, if the table leads from words to numbers.
fn as_written(names: &NameTable) -> Option<Vec<(String, suggestion::Value)>> {
    let row = |(word, number): &(String, Value)| {
        let digits = number.as_number()?.to_string();
        (!is_number(word)).then(|| (word.clone(), suggestion::Value::Number(digits)))
    };
    names.rows().iter().map(row).collect()
}

/// The warning for a name whose value the document does not allow. A rule's table may be meant for several enums.
pub fn warning(
    attribute: &Attribute,
    entry: &AttributeMapping,
    (resource, address): (&str, &str),
) -> Option<Diagnostic> {
    let Some(WireForm::Values(rows)) = entry.shared_form() else {
        return None;
    };
    let MappedEntry(own_keys) = Reason::find(&entry.reasons)?;
    if !own_keys.contains(&"as") || entry.is_undocumented() || entry.extra {
        return None;
    }
    value_names::stated(attribute, entry)?;
    let foreign = foreign_values(attribute, &rows);
    let value = foreign.first()?;
    let message = format!(
        "`as` of `{address}` in `{resource}` has the value `{}`, which the document does not allow",
        brief(&value.to_string())
    );
    let documented: Vec<_> = documented_values(attribute).into_iter().collect();
    let fix = match value.as_str() {
        Some(text) if is_number(text) && value_names::has_numbers(attribute) => {
            "write the number without quotes".to_owned()
        }
        _ if documented.is_empty() => "use a value of the documented type".to_owned(),
        _ => format!("use one of {}", brief(&documented.join(", "))),
    };
    let help = format!("{fix}, or set `undocumented` in this entry if the API takes it anyway");
    let warning = Diagnostic::warning(Code::MappingContradiction, message);
    Some(warning.at(&entry.position.child("as"), "").help(help))
}
