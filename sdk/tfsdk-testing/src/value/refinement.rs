//! Refinements: constraints on an unknown value, such as a prefix (extension code 12 on the wire).

use super::Value;
use bigdecimal::BigDecimal;
use serde_json::{Value as Json, json};
use std::fmt;

/// What is known of an unknown value.
#[derive(Clone, Debug, Default, PartialEq, Eq, PartialOrd, Ord)]
pub struct Refinement {
    /// Certainly not null.
    pub not_null: bool,
    /// A known prefix of the string.
    pub prefix: Option<String>,
    /// The lower bound, and whether it is inclusive.
    pub lower_bound: Option<(BigDecimal, bool)>,
    /// The upper bound, and whether it is inclusive.
    pub upper_bound: Option<(BigDecimal, bool)>,
    /// The minimum number of elements.
    pub min_length: Option<u64>,
    /// The maximum number of elements.
    pub max_length: Option<u64>,
}

impl Refinement {
    /// Whether `value` satisfies the refinement.
    pub fn admits(&self, value: &Value) -> bool {
        match value {
            Value::Unknown(_) => true,
            Value::Null => !self.not_null,
            Value::String(text) => self.prefix.as_ref().is_none_or(|p| text.starts_with(p)),
            Value::Number(number) => {
                self.lower_bound
                    .as_ref()
                    .is_none_or(|(b, included)| number > b || (*included && number == b))
                    && self
                        .upper_bound
                        .as_ref()
                        .is_none_or(|(b, included)| number < b || (*included && number == b))
            }
            // Its unknown elements may turn out equal.
            Value::Set(v) if !value.is_wholly_known() => {
                (1..=v.len()).any(|length| self.admits_length(length))
            }
            Value::List(v) | Value::Set(v) => self.admits_length(v.len()),
            Value::Map(map) => self.admits_length(map.len()),
            _ => true,
        }
    }

    /// The content of an unknown value's marker in a configuration.
    pub(crate) fn to_json(&self) -> Json {
        let bound = |(number, included): &(BigDecimal, bool)| json!([number.to_string(), included]);
        json!({
            "not_null": self.not_null,
            "prefix": self.prefix,
            "lower_bound": self.lower_bound.as_ref().map(bound),
            "upper_bound": self.upper_bound.as_ref().map(bound),
            "min_length": self.min_length,
            "max_length": self.max_length,
        })
    }

    pub(super) fn from_json(json: &Json) -> Self {
        let bound = |bound: &Json| Some((bound[0].as_str()?.parse().ok()?, bound[1] == true));
        Self {
            not_null: json["not_null"] == true,
            prefix: json["prefix"].as_str().map(str::to_owned),
            lower_bound: bound(&json["lower_bound"]),
            upper_bound: bound(&json["upper_bound"]),
            min_length: json["min_length"].as_u64(),
            max_length: json["max_length"].as_u64(),
        }
    }

    fn admits_length(&self, length: usize) -> bool {
        self.min_length.is_none_or(|min| length as u64 >= min)
            && self.max_length.is_none_or(|max| length as u64 <= max)
    }
}

impl fmt::Display for Refinement {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let mut parts = Vec::new();
        if self.not_null {
            parts.push("not null".to_owned());
        }
        if let Some(prefix) = &self.prefix {
            parts.push(format!("starts with {prefix:?}"));
        }
        if let Some((bound, included)) = &self.lower_bound {
            parts.push(format!("{} {bound}", if *included { ">=" } else { ">" }));
        }
        if let Some((bound, included)) = &self.upper_bound {
            parts.push(format!("{} {bound}", if *included { "<=" } else { "<" }));
        }
        if let Some(min) = self.min_length {
            parts.push(format!("at least {min} elements"));
        }
        if let Some(max) = self.max_length {
            parts.push(format!("at most {max} elements"));
        }
        f.write_str(&parts.join(", "))
    }
}
