//! Parses and evaluates the templates, such as `{address}/v1`, that derive an argument of the new provider from the old
//! provider's arguments or from environment variables.

use rmpv::Value;
use std::fmt;
use tfsdk::Type;

const ENVIRONMENT: &str = "env:";

/// A placeholder, such as `address` or `env:ACME_URL`, or a string with placeholders in braces: `{address}/v1`.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Source<'a> {
    text: &'a str,
    parts: Vec<Part<'a>>,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Part<'a> {
    Literal(&'a str),
    Placeholder(Placeholder<'a>),
}

/// A value that configures the old provider.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub enum Placeholder<'a> {
    /// An argument of its block. A dot leads into an object, or into the first of several blocks.
    Argument(&'a str),
    /// An environment variable.
    Variable(&'a str),
}

pub(super) type Environment<'a> = &'a dyn Fn(&str) -> Option<String>;

impl<'a> Placeholder<'a> {
    fn parse(text: &'a str) -> Option<Self> {
        let is_name = |name: &str| {
            let is_allowed = |byte: u8| byte.is_ascii_alphanumeric() || b"_-".contains(&byte);
            !name.is_empty() && name.bytes().all(is_allowed)
        };
        match text.strip_prefix(ENVIRONMENT) {
            Some(name) => is_name(name).then_some(Self::Variable(name)),
            None => text.split('.').all(is_name).then_some(Self::Argument(text)),
        }
    }

    /// As the subject of a sentence.
    pub(super) fn subject(self) -> String {
        match self {
            Self::Argument(address) => format!("`{address}`"),
            Self::Variable(name) => format!("the environment variable {name}"),
        }
    }

    /// `None` if it is null or empty.
    fn value(self, config: &[(Value, Value)], environment: Environment<'_>) -> Option<Value> {
        let value = match self {
            Self::Variable(name) => environment(name)?.into(),
            Self::Argument(address) => argument(config, address)?.clone(),
        };
        (!value.is_nil() && value.as_str() != Some("")).then_some(value)
    }
}

fn argument<'v>(members: &'v [(Value, Value)], address: &str) -> Option<&'v Value> {
    let (name, rest) = address.split_once('.').unwrap_or((address, ""));
    let (_, value) = members.iter().find(|(key, _)| key.as_str() == Some(name))?;
    if rest.is_empty() {
        return Some(value);
    }
    match value
        .as_array()
        .map_or(Some(value), |blocks| blocks.first())?
    {
        Value::Map(members) => argument(members, rest),
        other => is_unknown(other).then_some(other),
    }
}

fn is_unknown(value: &Value) -> bool {
    value.is_ext()
}

fn unknown() -> Value {
    Value::Ext(0, vec![0])
}

fn string(scalar: &Value) -> Option<String> {
    match scalar {
        Value::String(text) => text.as_str().map(str::to_owned),
        Value::Boolean(_) | Value::Integer(_) | Value::F32(_) | Value::F64(_) => {
            Some(scalar.to_string())
        }
        _ => None,
    }
}

/// Scalars convert as in Terraform. `gen` has checked that a collection has the type.
fn converted(value: Value, ty: &Type) -> Option<Value> {
    match (ty, string(&value)) {
        _ if is_unknown(&value) => Some(unknown()),
        (Type::String, text) => text.map(Value::from),
        // Terraform's encoding has numbers as strings too, so the new provider reports a malformed one.
        (Type::Number, text) => text.map(Value::from),
        (Type::Bool, text) => {
            let is_true = |text: String| ["true", "t", "1"].contains(&&*text.to_lowercase());
            text.map(|text| is_true(text).into())
        }
        (_, text) => text.is_none().then_some(value),
    }
}

impl<'a> Source<'a> {
    /// `None` if a brace is unmatched or a placeholder is not a name.
    pub fn parse(text: &'a str) -> Option<Self> {
        let mut pieces = text.split('{');
        let first = pieces.next()?;
        let mut parts = vec![match first == text {
            true => Part::Placeholder(Placeholder::parse(text)?),
            false => Part::Literal(first),
        }];
        for piece in pieces {
            let (name, literal) = piece.split_once('}')?;
            parts.extend([
                Part::Placeholder(Placeholder::parse(name)?),
                Part::Literal(literal),
            ]);
        }
        parts.retain(|part| *part != Part::Literal(""));
        let is_unmatched =
            |part: &Part<'_>| matches!(part, Part::Literal(text) if text.contains('}'));
        (!parts.iter().any(is_unmatched)).then_some(Self { text, parts })
    }

    /// In their order.
    pub fn placeholders(&self) -> impl Iterator<Item = Placeholder<'a>> {
        self.parts.iter().filter_map(|part| match part {
            Part::Placeholder(placeholder) => Some(*placeholder),
            Part::Literal(_) => None,
        })
    }

    /// Whether it joins several parts, and so gives a string.
    pub fn is_template(&self) -> bool {
        self.parts.len() > 1
    }

    /// The placeholders that have a value, and those that have none.
    pub(super) fn partition(
        &self,
        config: &[(Value, Value)],
        environment: Environment<'_>,
    ) -> (Vec<Placeholder<'a>>, Vec<Placeholder<'a>>) {
        self.placeholders()
            .partition(|one| one.value(config, environment).is_some())
    }

    /// Unknown if any placeholder is, and else `None` unless every placeholder has a value.
    pub(super) fn value(
        &self,
        ty: &Type,
        config: &[(Value, Value)],
        environment: Environment<'_>,
    ) -> Option<Value> {
        if let [Part::Placeholder(only)] = self.parts[..] {
            return converted(only.value(config, environment)?, ty);
        }
        let mut values = self
            .placeholders()
            .filter_map(|one| one.value(config, environment));
        if values.any(|value| is_unknown(&value)) {
            return Some(unknown());
        }
        let mut text = String::new();
        for part in &self.parts {
            match part {
                // A URL may be configured with a final slash.
                Part::Literal(path) if text.ends_with('/') => {
                    text += path.strip_prefix('/').unwrap_or(path)
                }
                Part::Literal(literal) => text += literal,
                Part::Placeholder(one) => text += &string(&one.value(config, environment)?)?,
            }
        }
        converted(text.into(), ty)
    }
}

impl fmt::Display for Source<'_> {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(self.text)
    }
}

#[cfg(test)]
mod tests {
    use super::{Source, Type, Value, unknown};
    use proptest::prelude::*;

    fn value(source: &str, ty: Type) -> Option<Value> {
        let login = Value::Map(vec![("user".into(), "ann".into())]);
        let config = [
            ("address", "https://a.example/".into()),
            ("port", 8200.into()),
            ("empty", "".into()),
            ("null", Value::Nil),
            ("later", Value::Ext(12, vec![0x80])),
            ("login", Value::Array(vec![login])),
            ("none", Value::Array(Vec::new())),
        ];
        let config = config.map(|(name, value)| (name.into(), value));
        let environment = |name: &str| (name == "SKIP").then(|| "1".to_owned());
        Source::parse(source)
            .expect(source)
            .value(&ty, &config, &environment)
    }

    #[test]
    fn a_source_has_a_value_only_if_all_its_placeholders_have() {
        for (source, expected) in [
            ("{address}/v1", Some("https://a.example/v1".into())),
            (
                "https://{login.user}:{port}",
                Some("https://ann:8200".into()),
            ),
            ("port", Some("8200".into())),
            ("{later}/v1", Some(unknown())),
            ("later.user", Some(unknown())),
            ("{null}://{later}", Some(unknown())),
            ("{empty}/v1", None),
            ("null", None),
            ("none.user", None),
            ("{address}{env:UNSET}", None),
        ] {
            assert_eq!(value(source, Type::String), expected, "{source}");
        }
        assert_eq!(value("env:SKIP", Type::Bool), Some(true.into()));
        assert_eq!(value("address", Type::Bool), Some(false.into()));
    }

    #[test]
    fn malformed_sources_are_refused() {
        for source in [
            "",
            "{a",
            "a}",
            "{a}}",
            "{}",
            "{a b}",
            "env:",
            "a..b",
            "https://a.example",
        ] {
            assert_eq!(Source::parse(source), None, "{source}");
        }
    }

    proptest! {
        #[test]
        fn every_accepted_source_has_a_placeholder(text in "([{}./é]|a|env:){0,8}") {
            prop_assert!(Source::parse(&text).is_none_or(|one| one.placeholders().count() > 0));
        }
    }
}
