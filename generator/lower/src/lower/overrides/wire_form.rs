//! Applies *wire forms*: conversions between an attribute's Terraform value and its JSON value, such as a boolean sent
//! as `0` or `1`. They come from `as` in the mapping, or are implied by `type` and `default`.

use super::value_names;
use crate::mapping::{AttributeMapping, Primitive, Typed};
use crate::model::{
    Attribute, Fact, Kind, Literal, Presence, Reset, Returned, Validator, WireForm,
};
use serde_json::Value;

/// Whether the attribute has scalars that a wire form could convert.
pub fn fits(attribute: &Attribute) -> bool {
    !attribute.inline
        && !matches!(
            attribute.kind.innermost(),
            Kind::Object(_) | Kind::Json | Kind::Dynamic
        )
}

/// Gives the attribute another scalar type, while the API keeps the documented one. Returns whether `type` asks for
/// that: to or from a boolean, or with an explicit wire form.
pub fn convert(attribute: &mut Attribute, entry: &AttributeMapping) -> bool {
    let to = match entry.of {
        Some(Typed::Text) => Kind::String,
        Some(Typed::Single(Primitive::Boolean)) => Kind::Boolean,
        Some(Typed::Single(Primitive::Integer)) => Kind::Integer,
        Some(Typed::Single(Primitive::Number)) => Kind::Number,
        _ => return false,
    };
    let has_wire_form = entry.has_wire_form();
    let flags = || WireForm::Values(vec![(0.into(), false.into()), (1.into(), true.into())]);
    let forms = match (&attribute.kind, &to) {
        _ if entry.typed_by_rule && !has_wire_form => return false,
        (Kind::Integer | Kind::Number, Kind::Boolean) => [None, Some(WireForm::Number)],
        (Kind::String, Kind::Boolean) => [None, Some(WireForm::String)],
        (Kind::Boolean, Kind::Integer | Kind::Number) => [Some(flags()), Some(flags())],
        (Kind::String | Kind::Integer | Kind::Number | Kind::Boolean, _)
            if has_wire_form && attribute.kind != to =>
        {
            [None, None]
        }
        _ => return false,
    };
    attribute.set_encodings(forms);
    (attribute.kind, attribute.example) = (to, None);
    attribute.equality = crate::model::Equality::Exact;
    attribute
        .validators
        .retain(|check| !super::constraints::is_of_value(check));
    if entry.default.is_none() && entry.constant.is_none() {
        attribute.default = None;
    }
    if matches!(attribute.reset, Some(Reset::To(_))) {
        attribute.reset = Some(Reset::Server);
    }
    true
}

/// Applies the entry's forms. The error is the key that does not fit, and why.
pub fn apply(
    attribute: &mut Attribute,
    entry: &AttributeMapping,
) -> Result<(), (&'static str, &'static str)> {
    let [read, sent] = entry.wire_forms();
    let stated = |key, form: Option<WireForm>| match form {
        Some(_) if !fits(attribute) => {
            Err((key, "`as` needs a scalar, or a collection of scalars"))
        }
        Some(_)
            if key == "to"
                && attribute.presence == Presence::Computed
                && !attribute.handling.identifies
                && !attribute.is(Fact::FillsId) =>
        {
            Err((key, "no request has it"))
        }
        form => form
            .map(|form| typed(form, attribute.kind.innermost()).map_err(|why| (key, why)))
            .transpose(),
    };
    let (read, sent) = (stated("from", read)?, stated("to", sent)?);
    if read.is_some() && entry.returned.is_none() && !attribute.write_only {
        attribute.returned = Returned::Always;
    }
    let names = attribute.value_names();
    let [read, sent] = [read, sent].map(|form| Some(value_names::with_rows(form?, names.as_ref())));
    // The entry's own `as` is for each direction that has none under `from` or `to`.
    let shared = shared_form(attribute, entry).map_err(|why| ("as", why))?;
    let (read, sent) = (read.or_else(|| shared.clone()), sent.or(shared));
    if let Some(form) = sent.as_ref().or(read
        .as_ref()
        .filter(|_| attribute.presence == Presence::Computed))
    {
        respell(attribute, form, entry);
    }
    let read = match read {
        None if names.is_none() => omitted_default(attribute, entry),
        read => read,
    };
    attribute.set_encodings([read, sent]);
    Ok(())
}

/// The entry's own `as`, unless it is a table of names, which `value_names` has applied.
fn shared_form(
    attribute: &Attribute,
    entry: &AttributeMapping,
) -> Result<Option<WireForm>, &'static str> {
    match entry.shared_form() {
        None => Ok(None),
        Some(_) if !fits(attribute) => Err("it needs a scalar, or a collection of scalars"),
        Some(_) if value_names::stated(attribute, entry).is_some() => Ok(None),
        Some(form) => typed(form, attribute.kind.innermost()).map(Some),
    }
}

/// Converts the keys of a value table in `form` to the attribute's type, `kind`.
fn typed(form: WireForm, kind: &Kind) -> Result<WireForm, &'static str> {
    let natural = |text: Value| match (kind, text.as_str().map(serde_json::from_str)) {
        (Kind::String | Kind::Scalar(_), _) => Ok(text),
        (Kind::Boolean, Some(Ok(value @ Value::Bool(_))))
        | (Kind::Integer | Kind::Number, Some(Ok(value @ Value::Number(_)))) => Ok(value),
        _ => Err("the keys under `as` must be values of its Terraform type"),
    };
    match form {
        WireForm::Values(rows) => {
            let rows = rows
                .into_iter()
                .map(|(key, wire)| Ok((natural(key)?, wire)));
            rows.collect::<Result<_, _>>().map(WireForm::Values)
        }
        WireForm::Uppercase | WireForm::Lowercase if !kind.is_text() => {
            Err("only a string has letter case")
        }
        form => Ok(form),
    }
}

/// Converts allowed values, defaults and examples from the API's spelling to Terraform's.
fn respell(attribute: &mut Attribute, form: &WireForm, entry: &AttributeMapping) {
    let natural = |text: &mut String| match form {
        WireForm::Uppercase if *text == text.to_uppercase() => *text = text.to_lowercase(),
        WireForm::Lowercase if *text == text.to_lowercase() => *text = text.to_uppercase(),
        WireForm::Values(rows)
            if let Some((Value::String(natural), _)) =
                rows.iter().find(|(_, wire)| wire == text.as_str()) =>
        {
            text.clone_from(natural)
        }
        _ => {}
    };
    for check in attribute
        .validators
        .iter_mut()
        .filter(|check| !entry.validators.contains(check))
    {
        if let Validator::OneOf(values) = check {
            values.iter_mut().for_each(natural);
        }
    }
    let reset = match &mut attribute.reset {
        Some(Reset::To(value)) if entry.default.is_none() => Some(&mut **value),
        _ => None,
    };
    let default = attribute
        .default
        .as_mut()
        .filter(|_| entry.default.is_none() && entry.constant.is_none());
    for value in [reset, default, attribute.example.as_mut()]
        .into_iter()
        .flatten()
    {
        if let Literal::String(text) = value {
            natural(text);
        }
    }
}

/// Reads an omitted value as the entry's `default`, if that is the first enum value. APIs that omit zero values (such
/// as protobuf's) omit that one too.
fn omitted_default(attribute: &Attribute, entry: &AttributeMapping) -> Option<WireForm> {
    let Some(Literal::String(default)) = &entry.default else {
        return None;
    };
    let is_first = |check: &Validator| matches!(check, Validator::OneOf(values) if values.first() == Some(default));
    let is_certain = attribute.returned == Returned::Always && !attribute.handling.maybe_returned;
    (is_certain && attribute.validators.iter().any(is_first))
        .then(|| WireForm::Values(vec![(default.as_str().into(), Value::Null)]))
}
