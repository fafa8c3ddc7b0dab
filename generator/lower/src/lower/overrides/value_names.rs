//! Gives an enum its names. The type, the validator, both conversions, the default and the example follow from them.
//!
//! ```text
//! document    speed: {type: integer, enum: [1, 2, 3], default: 2}
//! mapping     speed: {as: {slow: 1, fast: 2}}
//! attribute   speed: string, one of "slow", "fast" and "3", by default "fast"
//! ```

use super::{constraints, wire_form};
use crate::lower::decided::{self, Aspect};
use crate::mapping::{AttributeMapping, Primitive, Typed};
use crate::model::data::DocumentedNames;
use crate::model::{
    Attribute, Change, Equality, Fact, Kind, Literal, NameTable, Presence, Reason, Reset,
    Validator, WireForm,
};
use serde_json::Value;
use tfsdk_conventions::collections::IntoMap;

/// The names that the document has for the attribute's numbers.
pub fn documented(attribute: &Attribute) -> Option<NameTable> {
    let DocumentedNames(rows) = Reason::find(&attribute.reasons)?;
    let mut names = NameTable::default();
    for (digits, name) in rows {
        names.insert(name, digits.parse::<i64>().ok()?.into());
    }
    Some(names)
}

/// The API's `values` of an enum with the names that the mapping may write for them.
pub fn with_accepted_names(attribute: Option<&Attribute>, mut values: Vec<String>) -> Vec<String> {
    let names =
        attribute.and_then(|attribute| attribute.value_names().or_else(|| documented(attribute)));
    if let Some(names) = names
        && !values.is_empty()
    {
        values.extend(names.rows().iter().map(|(name, _)| name.clone()));
    }
    values
}

/// Whether its scalars are numbers.
pub fn has_numbers(attribute: &Attribute) -> bool {
    matches!(attribute.kind.innermost(), Kind::Integer | Kind::Number)
}

/// The entry's own `as`, if it is a table of names, and not one of numbers or booleans such as `{"true": Y}`.
pub fn stated(attribute: &Attribute, entry: &AttributeMapping) -> Option<NameTable> {
    let names = NameTable::of(&entry.shared_form()?)?;
    if !wire_form::fits(attribute) {
        return None;
    }
    let are_strings = match scalar_type(entry) {
        Some(scalar) => scalar == Primitive::String,
        None => {
            let kind = attribute.kind.innermost();
            !names.rows().iter().all(|(name, _)| is_of_kind(name, kind))
        }
    };
    are_strings.then_some(names)
}

/// The document's names, if a table under `from` or `to` uses them, as `from: {as: {off: null}}` does.
pub fn in_one_direction(attribute: &Attribute, entry: &AttributeMapping) -> Option<NameTable> {
    let names = documented(attribute)?;
    let is_name =
        |(name, _): &(Value, Value)| name.as_str().is_some_and(|name| names.has_name(name));
    let has_names =
        |form: &WireForm| matches!(form, WireForm::Values(rows) if rows.iter().all(is_name));
    let is_used = entry.wire_forms().iter().flatten().any(has_names);
    (is_used && scalar_type(entry).is_none()).then_some(names)
}

/// A table under `from` or `to` adds to the attribute's `names`, and takes precedence over them.
pub fn with_rows(form: WireForm, names: Option<&NameTable>) -> WireForm {
    let (WireForm::Values(own), Some(WireForm::Values(mut rows))) =
        (&form, names.map(NameTable::to_form))
    else {
        return form;
    };
    rows.retain(|row| !own.contains(row));
    WireForm::Values([own.clone(), rows].concat())
}

/// The type that the entry's `type` gives its scalars.
fn scalar_type(entry: &AttributeMapping) -> Option<Primitive> {
    match entry.of? {
        Typed::Text => Some(Primitive::String),
        Typed::Single(scalar) => Some(scalar),
        Typed::Many(_, scalar) => scalar,
        Typed::Json | Typed::Dynamic => None,
    }
}

/// Whether `text` spells a value of a `kind` that is a number or a boolean.
fn is_of_kind(text: &str, kind: &Kind) -> bool {
    matches!(
        (kind, serde_json::from_str::<Value>(text)),
        (Kind::Integer | Kind::Number, Ok(Value::Number(_))) | (Kind::Boolean, Ok(Value::Bool(_)))
    )
}

/// Applies the entry's table of names. It precedes the entry's other keys, whose values are names.
pub fn apply(attribute: &mut Attribute, entry: &AttributeMapping) {
    let names = stated(attribute, entry).or_else(|| in_one_direction(attribute, entry));
    let is_decided = scalar_type(entry).is_some() || entry.shared_form().is_some();
    let is_inferred =
        |reason: &Reason| reason.is(Fact::DocumentedNames) || reason.is(Fact::NamedValues);
    if is_decided && attribute.reasons.iter().any(is_inferred) {
        attribute.reasons.retain(|reason| !is_inferred(reason));
    }
    let Some(names) = names else {
        return;
    };
    rename(attribute, &names);
    attribute.set_encodings([Some(names.to_form()), Some(names.to_form())]);
    if attribute.presence.is_argument() {
        let documented = allowed(attribute).unwrap_or_default().to_vec();
        allow_only(attribute, with_names(&names, &documented));
    }
}

/// The validator for an enum whose numbers the table under `to` turns into strings. Converting the type drops the
/// document's, so this precedes that.
pub fn validator_of_table(attribute: &Attribute, entry: &AttributeMapping) -> Option<Validator> {
    let is_stated = |check: &Validator| matches!(check, Validator::OneOf(_));
    if !has_numbers(attribute)
        || scalar_type(entry) != Some(Primitive::String)
        || entry.unchecked
        || entry.presence == Some(Presence::Computed)
        || entry.validators.iter().any(is_stated)
    {
        return None;
    }
    let [_, sent] = entry.wire_forms();
    let names = NameTable::of(&sent?)?;
    let documented = allowed(attribute)?.iter();
    let documented: Vec<_> = documented
        .map(|value| names.name_of(value).to_owned())
        .collect();
    Some(Validator::OneOf(with_names(&names, &documented)))
}

/// All `names`, and then the `others` that are none of them.
fn with_names(names: &NameTable, others: &[String]) -> Vec<String> {
    let unnamed = others.iter().filter(|value| !names.has_name(value));
    let own = names.rows().iter().map(|(name, _)| name);
    own.chain(unnamed).cloned().collect()
}

/// The values of its enum validator.
pub fn allowed(attribute: &Attribute) -> Option<&[String]> {
    attribute.validators.iter().find_map(|check| match check {
        Validator::OneOf(values) => Some(&values[..]),
        _ => None,
    })
}

fn allow_only(attribute: &mut Attribute, values: Vec<String>) {
    let validators = &mut attribute.validators;
    validators.retain(|check| !matches!(check, Validator::OneOf(_)));
    validators.push(Validator::OneOf(values));
}

/// Lets users write `names` in place of the API's values, or of the names that the attribute has.
pub fn rename(attribute: &mut Attribute, names: &NameTable) {
    let former = attribute.value_names().unwrap_or_default();
    let renamed = |text: &str| names.name_of(former.value_of(text)).to_owned();
    drop_checks_of_api_values(attribute);
    respell(attribute, &renamed);
    if !decided::on_attribute(attribute, Aspect::Description) {
        attribute.description = respelled_code(&attribute.description, &renamed);
    }
    *attribute.kind.innermost_mut() = Kind::String;
    if let Equality::Form(_) = attribute.equality {
        attribute.equality = Equality::Exact;
    }
    let conversions = attribute.conversions.get_or_insert_default();
    conversions.read_as = Some(names.to_form());
    conversions.sent_as = Some(names.to_form());
}

/// Drops the bounds, patterns and formats, and the numbers of the enum that they refuse.
fn drop_checks_of_api_values(attribute: &mut Attribute) {
    let is_kept = |check: &Validator| {
        !constraints::is_of_value(check)
            || matches!(
                check,
                Validator::OneOf(_)
                    | Validator::SizeAtLeast(_)
                    | Validator::SizeAtMost(_)
                    | Validator::Unique
                    | Validator::Keys(_)
            )
    };
    let validators = &mut attribute.validators;
    let dropped: Vec<_> = validators.extract_if(.., |check| !is_kept(check)).collect();
    for check in validators {
        if let Validator::OneOf(values) = check {
            values.retain(|value| {
                let number = Literal::Number(value.clone());
                dropped.iter().all(|check| check.refuses(&number).is_none())
            });
        }
    }
}

/// Replaces each value that the attribute mentions, such as its default, with the string that `spelling` has for it.
pub fn respell(attribute: &mut Attribute, spelling: &dyn Fn(&str) -> String) {
    for check in &mut attribute.validators {
        if let Validator::OneOf(values) = check {
            respell_texts(values, spelling);
        }
    }
    for change in &mut attribute.replaces_when {
        if let Change::Between { from, to } = change {
            respell_texts(from, spelling);
            respell_texts(to, spelling);
        }
    }
    let reset = match &mut attribute.reset {
        Some(Reset::To(value)) => Some(&mut **value),
        _ => None,
    };
    let literals = [
        reset,
        attribute.default.as_mut(),
        attribute.example.as_mut(),
    ];
    for literal in literals.into_iter().flatten() {
        respell_literal(literal, spelling);
    }
}

pub fn respell_texts(texts: &mut [String], spelling: &dyn Fn(&str) -> String) {
    for text in texts {
        *text = spelling(text);
    }
}

pub fn respell_literal(literal: &mut Literal, spelling: &dyn Fn(&str) -> String) {
    *literal = match &*literal {
        Literal::String(text) | Literal::Number(text) => Literal::String(spelling(text)),
        Literal::Boolean(flag) => Literal::String(spelling(&flag.to_string())),
        Literal::Json(text) => match serde_json::from_str(text) {
            Ok(json) => Literal::Json(respelled_json(json, spelling).to_string()),
            Err(_) => return,
        },
    };
}

/// `json` with the string that `spelling` has for each of its scalars.
pub fn respelled_json(json: Value, spelling: &dyn Fn(&str) -> String) -> Value {
    let respelled = |inner| respelled_json(inner, spelling);
    match json {
        Value::Null => Value::Null,
        Value::Array(elements) => elements.into_iter().map(respelled).collect(),
        Value::Object(members) => {
            let members = members.into_iter();
            Value::Object(
                members
                    .map(|(key, value)| (key, respelled(value)))
                    .into_map(),
            )
        }
        Value::String(text) => spelling(&text).into(),
        scalar => spelling(&scalar.to_string()).into(),
    }
}

/// "Defaults to `2`" becomes "Defaults to `fast`".
fn respelled_code(description: &str, spelling: &dyn Fn(&str) -> String) -> String {
    let parts = description.split('`').enumerate();
    let parts: Vec<_> = parts
        .map(|(index, part)| match index % 2 {
            1 => spelling(part),
            _ => part.to_owned(),
        })
        .collect();
    parts.join("`")
}
