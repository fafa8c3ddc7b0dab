//! Converts scalars that the API spells differently from Terraform, such as `1` for `true`. The conversion (*wire
//! form*) is declared as the last step of a pointer: `/enabled/{as number}`.

use super::pointer;
use crate::declaration::{Attribute, Kind, Validator, Wire};
use std::borrow::Cow;
use tfsdk::Number;
use tfsdk::value::json::Json;

/// `value` as requests have it; `None` if they omit it.
pub(crate) fn encode(attribute: &Attribute, value: Json) -> Option<Json> {
    let Wire::Different([_, sent]) = attribute.wire else {
        return Some(value);
    };
    let (_, form) = pointer::split_wire_form(sent);
    let Some(form) = form.filter(|_| !value.is_null()) else {
        return Some(value);
    };
    let table = table(form);
    let encoded = each_scalar(value, &|scalar| match (form, scalar) {
        ("string", scalar) => scalar.scalar_text().map_or(scalar, Json::String),
        ("number", Json::Bool(value)) => Json::Number(Number::from(i64::from(value))),
        ("number", Json::String(text)) => {
            Number::parse(&text).map_or(Json::String(text), Json::Number)
        }
        ("uppercase", Json::String(text)) => Json::String(text.to_uppercase()),
        ("lowercase", Json::String(text)) => Json::String(text.to_lowercase()),
        (_, scalar) => api_value(&table, scalar),
    });
    (!encoded.is_null()).then_some(encoded)
}

/// The API's value for `scalar`. A number without a name, which a newer server has added, is `"9"` in the state, and
/// goes back as `9`.
fn api_value(table: &[(Json, Json)], scalar: Json) -> Json {
    if let Some((_, wire)) = table.iter().find(|(natural, _)| is_same(natural, &scalar)) {
        return wire.clone();
    }
    let sent = table.iter().filter(|(_, wire)| !wire.is_null());
    let mut are_numbers = sent
        .map(|(_, wire)| matches!(wire, Json::Number(_)))
        .peekable();
    let names_numbers = are_numbers.peek().is_some() && are_numbers.all(|is_number| is_number);
    match scalar {
        Json::String(text) if names_numbers => {
            Number::parse(&text).map_or(Json::String(text), Json::Number)
        }
        scalar => scalar,
    }
}

/// Whether `name` stands for 0, which many servers omit from responses.
pub(crate) fn is_name_of_zero(attribute: &Attribute, name: &str) -> bool {
    let Some(form) = pointer::split_wire_form(attribute.wire.in_response()).1 else {
        return false;
    };
    table(form).iter().any(|(natural, wire)| {
        natural.as_str() == Some(name) && matches!(wire, Json::Number(number) if number.is_zero())
    })
}

/// Converts a response value to Terraform's spelling. Decoding converts between scalar types anyway.
pub(crate) fn decode<'a>(
    attribute: &Attribute,
    found: Option<Cow<'a, Json>>,
) -> Option<Cow<'a, Json>> {
    let Some(form) = pointer::split_wire_form(attribute.wire.in_response()).1 else {
        return found;
    };
    let table = table(form);
    let natural = |scalar: Json| match (form, scalar) {
        ("uppercase" | "lowercase", Json::String(text)) => {
            Json::String(match (allowed_spelling(attribute, &text), form) {
                (Some(allowed), _) => allowed.to_owned(),
                (None, "uppercase") => text.to_lowercase(),
                (None, _) => text.to_uppercase(),
            })
        }
        (_, scalar) => {
            let mut rows = table.iter();
            let row = rows.find(|(_, wire)| is_same(wire, &scalar));
            row.map_or(scalar, |(natural, _)| natural.clone())
        }
    };
    let is_collection = matches!(attribute.kind, Kind::List(_) | Kind::Set(_) | Kind::Map(_));
    match found.filter(|found| !found.is_null()) {
        Some(found) => Some(Cow::Owned(each_scalar(found.into_owned(), &natural))),
        None if is_collection => None,
        None => Some(Cow::Owned(natural(Json::Null))),
    }
}

/// Whether the wire form maps an absent property to a value.
pub(crate) fn has_omitted_value(attribute: &Attribute) -> bool {
    decode(attribute, None).is_some_and(|value| !value.is_null())
}

fn allowed_spelling(attribute: &Attribute, text: &str) -> Option<&'static str> {
    let is_same = |one: &&str| one.eq_ignore_ascii_case(text);
    attribute.validators.iter().find_map(|rule| match rule {
        Validator::OneOf(values) => values.iter().copied().find(is_same),
        _ => None,
    })
}

/// Pairs of Terraform's value and the API's; empty for a form that is a word.
fn table(form: &str) -> Vec<(Json, Json)> {
    let rows = Json::parse(&pointer::unescape(form)).unwrap_or_default();
    let rows = rows.as_array().unwrap_or_default().iter();
    rows.filter_map(|row| match row.as_array()? {
        [natural, wire] => Some((natural.clone(), wire.clone())),
        _ => None,
    })
    .collect()
}

/// Servers mix up `1` and `"1"`.
fn is_same(one: &Json, other: &Json) -> bool {
    let has_text = |text| Some(text) == other.scalar_text();
    one == other || one.scalar_text().is_some_and(has_text)
}

fn each_scalar(json: Json, convert: &dyn Fn(Json) -> Json) -> Json {
    let inner = |one| each_scalar(one, convert);
    match json {
        Json::Array(all) => Json::Array(all.into_iter().map(inner).collect()),
        Json::Object(all) => Json::from_iter(all.into_iter().map(|(key, one)| (key, inner(one)))),
        scalar => convert(scalar),
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::declaration::{STRING, boolean, integer, list, string};
    use crate::value::decode::decode_exactly;

    #[test]
    fn each_form_decodes_what_it_encodes() {
        const fn both(attribute: Attribute, places: &'static [&'static str; 2]) -> Attribute {
            attribute.read_and_sent_at(places)
        }
        const MODE: Attribute = string("a").validate(&[Validator::OneOf(&["readOnly"])]);
        const CASES: [(Attribute, &str, Option<&str>); 10] = [
            (
                both(list("a", &STRING), &[r#"/a/{as [["slow",1]]}"#; 2]),
                r#"["slow","9"]"#,
                Some("[1,9]"),
            ),
            (
                both(string("a"), &[r#"/a/{as [["slow","S"]]}"#; 2]),
                r#""9""#,
                Some(r#""9""#),
            ),
            (
                both(boolean("a"), &["/a/{as number}"; 2]),
                "true",
                Some("1"),
            ),
            (
                both(boolean("a"), &["/a/{as string}"; 2]),
                "false",
                Some(r#""false""#),
            ),
            (
                both(boolean("a"), &[r#"/a/{as [[true,"Y"],[false,"n~1a"]]}"#; 2]),
                "false",
                Some(r#""n/a""#),
            ),
            (
                both(integer("a"), &["/a/{as string}"; 2]),
                "7",
                Some(r#""7""#),
            ),
            (
                both(string("a"), &["/a/{as number}"; 2]),
                r#""7""#,
                Some("7"),
            ),
            (
                both(MODE, &["/a/{as uppercase}"; 2]),
                r#""readOnly""#,
                Some(r#""READONLY""#),
            ),
            (
                both(list("a", &STRING), &["/a/{as lowercase}"; 2]),
                r#"["A"]"#,
                Some(r#"["a"]"#),
            ),
            (
                both(string("a"), &[r#"/a/{as [["READ",null]]}"#; 2]),
                r#""READ""#,
                None,
            ),
        ];
        for (attribute, natural, wire) in CASES {
            let natural = Json::parse(natural).unwrap();
            let sent = encode(&attribute, natural.clone());
            assert_eq!(sent.as_ref().map(Json::to_string).as_deref(), wire);
            let read = decode(&attribute, sent.map(Cow::Owned)).unwrap();
            assert_eq!(
                decode_exactly(&attribute.kind, &read).unwrap(),
                decode_exactly(&attribute.kind, &natural).unwrap()
            );
        }
    }
}
