//! Default values: the literals of declarations, and a configuration completed with them.

use super::decode_exactly;
use crate::declaration::{Attribute, Kind, Literal};
use std::borrow::Cow;
use tfsdk::value::json::Json;
use tfsdk::{Number, Value};

/// The value of `literal` for an attribute of `kind`; `None` when it does not fit, which a
/// generated declaration never has.
pub(crate) fn literal_value(kind: &Kind, literal: &Literal) -> Option<Value> {
    let json = match literal {
        Literal::Text(text) => Json::String((*text).to_owned()),
        Literal::Number(digits) => Json::Number(Number::parse(digits).ok()?),
        Literal::Boolean(value) => Json::Bool(*value),
        Literal::Json(text) => Json::parse(text).ok()?,
    };
    match (kind, literal) {
        // Text for a JSON attribute is JSON already.
        (Kind::Json, Literal::Text(text)) => return Some(Value::string(*text)),
        // This includes a JSON null, which is sent and differs from an omitted value.
        (Kind::Json, Literal::Json(_)) => return Some(Value::string(json.to_string())),
        _ => {}
    }
    decode_exactly(kind, &json)
}

/// The configured value or the provider's default; null if it is left to the API, whatever the plan has.
pub(crate) fn configured<'a>(attribute: &Attribute, config: &'a Value) -> Cow<'a, Value> {
    let value = config.attribute(attribute.name).unwrap_or(&Value::Null);
    match attribute.provider_default() {
        Some(literal) if value.is_null() => {
            Cow::Owned(literal_value(&attribute.kind, literal).unwrap_or_default())
        }
        _ => Cow::Borrowed(value),
    }
}

/// `config` with the defaults of the unset arguments.
pub(crate) fn with_defaults(arguments: &'static [Attribute], config: &Value) -> Value {
    let mut completed = config.clone();
    for argument in arguments {
        let value = configured(argument, config).into_owned();
        if let Some(members) = completed.as_object_mut() {
            members.insert(argument.name.to_owned(), value);
        }
    }
    completed
}

impl Attribute {
    pub(crate) fn server_default(&self) -> Option<Value> {
        let literal = self.default.filter(|_| self.is_reset())?;
        literal_value(&self.kind, literal)
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::declaration::{
        Attribute, STRING, boolean_value, json_value, number_value, string, text,
    };

    static MEMBERS: &[Attribute] = &[string("name").wire("Name"), string("note")];

    #[test]
    fn literals_become_values() {
        for (kind, literal, expected) in [
            (Kind::String, text("a"), Value::string("a")),
            (Kind::Boolean, boolean_value(true), Value::Bool(true)),
            (Kind::Integer, number_value("12"), Value::from(12)),
            (Kind::Json, text("{}"), Value::string("{}")),
            (Kind::Json, json_value("null"), Value::string("null")),
            (
                Kind::Json,
                json_value("{\"a\": 1}"),
                Value::string("{\"a\":1}"),
            ),
            (Kind::List(&STRING), json_value("[]"), Value::list([])),
            (
                Kind::Set(&STRING),
                json_value("[\"b\",\"a\"]"),
                Value::set(["a".into(), "b".into()]),
            ),
            (
                Kind::Object(MEMBERS),
                json_value("{\"Name\": \"x\"}"),
                Value::object([("name", "x".into()), ("note", Value::Null)]),
            ),
        ] {
            assert_eq!(literal_value(&kind, &literal), Some(expected));
        }
    }

    #[test]
    fn misfits_are_no_default() {
        assert_eq!(literal_value(&Kind::Integer, &text("many")), None);
        assert_eq!(literal_value(&Kind::Integer, &number_value("1.5")), None);
        assert_eq!(literal_value(&Kind::Boolean, &json_value("{")), None);
    }
}
