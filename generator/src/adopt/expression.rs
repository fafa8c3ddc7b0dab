//! Represents the HCL expressions that `gen import` writes, each with its value, so that the configuration can be
//! planned without parsing it.

use crate::view::hcl::{self, quoted};
use serde_json::Value as Json;
use tfsdk_testing::value::{Value, dynamic_from_json, to_json};

pub type Members = Vec<(String, Expression)>;

#[derive(Clone)]
pub enum Expression {
    /// Source text, and what it evaluates to.
    Atom(String, Json),
    List(Vec<Expression>),
    Object(Members),
}

impl Expression {
    pub fn of(value: &Value) -> Self {
        match value {
            Value::Null | Value::Unknown(_) => Self::Atom("null".to_owned(), Json::Null),
            Value::Bool(truth) => Self::Atom(truth.to_string(), Json::Bool(*truth)),
            Value::Number(_) => {
                Self::Atom(value.to_string(), tfsdk_testing::number(&value.to_string()))
            }
            Value::String(text) => Self::Atom(quoted(text), text.as_str().into()),
            Value::List(all) | Value::Set(all) => Self::List(all.iter().map(Self::of).collect()),
            Value::Map(all) | Value::Object(all) => Self::Object(
                all.iter()
                    .map(|(key, one)| (key.clone(), Self::of(one)))
                    .collect(),
            ),
            Value::Dynamic(inner) => Self::of(&inner.1),
        }
    }

    /// Its value, in the form in which `tfsdk-testing` takes a configuration.
    pub fn value(&self) -> Json {
        match self {
            Self::Atom(_, value) => value.clone(),
            Self::List(all) => all.iter().map(Self::value).collect(),
            Self::Object(all) => all
                .iter()
                .map(|(key, one)| (key.clone(), one.value()))
                .collect(),
        }
    }

    pub fn text(&self) -> String {
        match self {
            Self::Atom(text, _) => text.clone(),
            Self::List(all) => hcl::list(all.iter().map(Self::text)),
            Self::Object(all) => hcl::object(all.iter().map(|(name, one)| (name, one.text()))),
        }
    }
}

/// The value of JSON text.
pub fn decoded(text: &str) -> Option<Value> {
    Some(dynamic_from_json(&serde_json::from_str(text).ok()?).ok()?.1)
}

/// The value for which `jsonencode` gives exactly `text`.
pub fn encodable(text: &str) -> Option<Value> {
    // Terraform has escapes of its own for these.
    if text.contains(['<', '>', '&', '\\', '\u{2028}', '\u{2029}']) {
        return None;
    }
    decoded(text).filter(|value| to_json(value) == text)
}
