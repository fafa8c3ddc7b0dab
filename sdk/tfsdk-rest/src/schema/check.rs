//! Implements the declared validators (length, range, pattern, enum and so on) for the framework.

use super::conditional;
use crate::declaration::{Attribute, Equality, Kind, Scalar, Validator};
use crate::value::format;
use crate::value::plain_text::one_line;
use crate::value::untyped::scalar;
use regress::Regex;
use std::collections::BTreeMap;
use std::sync::{Arc, OnceLock};
use tfsdk::schema::validators::{AlsoRequires, AtLeastOneOf, ConflictsWith, ExactlyOneOf};
use tfsdk::value::json::Json;
use tfsdk::{AttributePath, Diagnostics, Number, Value, schema};

/// Longer strings are not matched against patterns: many patterns take quadratic time, and the API checks them anyway.
const LONGEST_MATCHED: u64 = 10_000;
/// Strings up to this length are always matched. Slow patterns are declared only with such a length limit.
const ALWAYS_MATCHED: u64 = 1_000;

/// The validators of `attribute`, and those that its type implies. With `is_secret`, no message has its value.
pub(super) fn of(attribute: &Attribute, is_secret: bool) -> Vec<Arc<dyn schema::Validator>> {
    // A string far over its maximum length is rejected without matching its pattern.
    let limits = attribute
        .validators
        .iter()
        .map(|validator| match validator {
            Validator::LengthAtMost(most) => (*most).max(ALWAYS_MATCHED),
            _ => LONGEST_MATCHED,
        });
    let longest = limits.fold(LONGEST_MATCHED, u64::min);
    let declared = attribute.validators.iter().map(|validator| {
        if let Some(rule) = conditional::of(validator).or_else(|| relation_to_siblings(validator)) {
            return rule;
        }
        let check = Check {
            validator,
            is_sensitive: is_secret,
            is_about_key: false,
            equality: attribute.sameness(),
            longest,
            pattern: OnceLock::new(),
        };
        Arc::new(check) as Arc<dyn schema::Validator>
    });
    declared.chain(of_kind(&attribute.kind)).collect()
}

/// Whether a configuration may have `value`, apart from rules about other attributes.
pub(crate) fn is_valid(attribute: &Attribute, value: &Value) -> bool {
    let mut diagnostics = Diagnostics::new();
    for (declared, check) in attribute.validators.iter().zip(of(attribute, true)) {
        if conditional::of(declared)
            .or_else(|| relation_to_siblings(declared))
            .is_none()
        {
            check.validate(&AttributePath::root(), value, &mut diagnostics);
        }
    }
    !diagnostics.has_errors()
}

/// The validators that relate an attribute to its siblings.
fn relation_to_siblings(validator: &'static Validator) -> Option<Arc<dyn schema::Validator>> {
    let names = |names: &'static [&'static str]| names.iter().copied();
    Some(match validator {
        Validator::Requires(others) => Arc::new(AlsoRequires::new(names(others))),
        Validator::ConflictsWith(others) => Arc::new(ConflictsWith::new(names(others))),
        Validator::AtLeastOneOf(others) => Arc::new(AtLeastOneOf::new(names(others))),
        Validator::ExactlyOneOf(others) => Arc::new(ExactlyOneOf::new(names(others))),
        _ => return None,
    })
}

/// The validator for a constraint that Terraform's types cannot express.
fn of_kind(kind: &Kind) -> Option<Arc<dyn schema::Validator>> {
    match kind {
        Kind::Json => Some(Arc::new(IsJson)),
        Kind::Integer => Some(Arc::new(IsWhole)),
        Kind::Scalar(of) => Some(Arc::new(IsScalar(*of))),
        Kind::List(element) | Kind::Set(element) | Kind::Map(element) => of_kind(element),
        _ => None,
    }
}

/// Requires a number without a fraction.
#[derive(Debug)]
struct IsWhole;

impl schema::Validator for IsWhole {
    fn describe(&self) -> String {
        "an integer".to_owned()
    }

    fn validate(&self, path: &AttributePath, value: &Value, diagnostics: &mut Diagnostics) {
        each_element(path, value, &mut |path, value| {
            if value.as_number().is_some_and(|number| !number.is_integer()) {
                diagnostics.attribute_error(
                    path.clone(),
                    "Value is not allowed",
                    format!("`{path}` must be an integer."),
                );
            }
        });
    }
}

/// Requires a string that holds one of the scalar types that the API accepts.
#[derive(Debug)]
struct IsScalar(Scalar);

impl schema::Validator for IsScalar {
    fn describe(&self) -> String {
        match self.0 {
            Scalar::NumberOrBoolean => "a number, true or false".to_owned(),
            _ => "a string, number or boolean".to_owned(),
        }
    }

    fn validate(&self, path: &AttributePath, value: &Value, diagnostics: &mut Diagnostics) {
        each_element(path, value, &mut |path, value| {
            if let Some(Err(what)) = value.as_str().map(|text| scalar(self.0, text)) {
                let detail = format!("The value of `{path}` {what}.");
                diagnostics.attribute_error(path.clone(), "Value is not allowed", detail);
            }
        });
    }
}

/// Requires a string of valid JSON.
#[derive(Debug)]
struct IsJson;

impl schema::Validator for IsJson {
    fn describe(&self) -> String {
        "a JSON string".to_owned()
    }

    fn validate(&self, path: &AttributePath, value: &Value, diagnostics: &mut Diagnostics) {
        each_element(path, value, &mut |path, value| {
            let Some(Err(error)) = value.as_str().map(Json::parse) else {
                return;
            };
            diagnostics.attribute_error(
                path.clone(),
                "Invalid JSON string",
                format!(
                    "`{path}` must be a JSON string, such as jsonencode returns, but is {error}."
                ),
            );
        });
    }
}

/// One declared validator.
#[derive(Debug)]
struct Check {
    validator: &'static Validator,
    is_sensitive: bool,
    is_about_key: bool,
    equality: Equality,
    /// The longest string that is matched against a pattern, in characters.
    longest: u64,
    pattern: OnceLock<Option<Regex>>,
}

impl schema::Validator for Check {
    fn describe(&self) -> String {
        match self.validator {
            Validator::LengthAtLeast(length) => format!("at least {}", characters(*length)),
            Validator::LengthAtMost(length) => format!("at most {}", characters(*length)),
            Validator::Pattern(pattern) => format!("a string that matches {pattern}"),
            Validator::OneOf([_]) if self.is_sensitive => {
                "the only value that the API allows".to_owned()
            }
            Validator::OneOf(values) => {
                let values: Vec<_> = values.iter().map(|value| format!("\"{value}\"")).collect();
                format!("one of {}", values.join(", "))
            }
            Validator::AtLeast(bound) => format!("at least {bound}"),
            Validator::AtMost(bound) => format!("at most {bound}"),
            Validator::MultipleOf(divisor) => format!("a multiple of {divisor}"),
            Validator::SizeAtLeast(size) => format!("at least {}", elements(*size)),
            Validator::SizeAtMost(size) => format!("at most {}", elements(*size)),
            Validator::Unique => "a list without duplicates".to_owned(),
            Validator::GreaterThan(bound) => format!("greater than {bound}"),
            Validator::LessThan(bound) => format!("less than {bound}"),
            Validator::Form(form) => format::describe(*form).to_owned(),
            Validator::Keys(check) => {
                format!("a map whose keys are {}", self.of_keys(check).describe())
            }
            Validator::Requires(others)
            | Validator::ConflictsWith(others)
            | Validator::AtLeastOneOf(others)
            | Validator::ExactlyOneOf(others) => others.join(", "),
            Validator::OnlyWith(..) | Validator::NeededWith(..) | Validator::AliasOf(_) => {
                String::new()
            }
        }
    }

    fn validate(&self, path: &AttributePath, value: &Value, diagnostics: &mut Diagnostics) {
        match self.validator {
            Validator::SizeAtLeast(_) | Validator::SizeAtMost(_) | Validator::Unique => {
                self.judge(path, value, diagnostics);
            }
            Validator::Keys(check) => {
                let check = self.of_keys(check);
                for key in value.as_map().into_iter().flat_map(BTreeMap::keys) {
                    check.judge(&path.key(key.clone()), &Value::string(key), diagnostics);
                }
            }
            _ => each_element(path, value, &mut |path, value| {
                self.judge(path, value, diagnostics);
            }),
        }
    }
}

impl Check {
    fn of_keys(&self, validator: &'static Validator) -> Self {
        Self {
            validator,
            is_sensitive: self.is_sensitive,
            is_about_key: true,
            equality: Equality::Exact,
            longest: self.longest,
            pattern: OnceLock::new(),
        }
    }

    fn judge(&self, path: &AttributePath, value: &Value, diagnostics: &mut Diagnostics) {
        if self.allows(value) {
            return;
        }
        let is_single = value.as_elements().is_none() && value.as_map().is_none();
        let found = if self.is_sensitive || !is_single {
            "its value is not".to_owned()
        } else {
            format!("{} is not", one_line(&value.describe(), 100))
        };
        let wanted = schema::Validator::describe(self);
        let subject = if self.is_about_key { "The key of " } else { "" };
        let detail = match self.validator {
            Validator::SizeAtLeast(_) => {
                format!("`{path}` must have {wanted}. Add the missing ones.")
            }
            Validator::SizeAtMost(_) => {
                format!("`{path}` must have {wanted}. Remove the extra ones.")
            }
            _ => format!("{subject}`{path}` must be {wanted}; {found}."),
        };
        diagnostics.attribute_error(path.clone(), "Value is not allowed", detail);
    }

    /// Whether the value passes. Values of a type that the validator does not apply to always do.
    fn allows(&self, value: &Value) -> bool {
        let text = value.as_str();
        let length = || text.map(|text| text.chars().count() as u64);
        let size = || match value {
            Value::Map(members) => Some(members.len() as u64),
            value => value.as_elements().map(|elements| elements.len() as u64),
        };
        let number = |bound: &str, test: fn(&Number, &Number) -> bool| match (
            value.as_number(),
            Number::parse(bound),
        ) {
            (Some(number), Ok(bound)) => test(number, &bound),
            _ => true,
        };
        match self.validator {
            Validator::LengthAtLeast(least) => length().is_none_or(|length| length >= *least),
            Validator::LengthAtMost(most) => length().is_none_or(|length| length <= *most),
            Validator::Pattern(pattern) => match (text, self.regex(pattern)) {
                (Some(text), Some(regex)) => {
                    length().is_some_and(|length| length > self.longest)
                        || regex.find(text).is_some()
                }
                _ => true,
            },
            Validator::OneOf(values) => match (text, value.as_number()) {
                (Some(text), _) if self.equality == Equality::CaseInsensitive => {
                    let text = text.to_lowercase();
                    values.iter().any(|value| value.to_lowercase() == text)
                }
                (Some(text), _) => values.contains(&text),
                (None, Some(number)) => values
                    .iter()
                    .any(|value| Number::parse(value).is_ok_and(|value| value == *number)),
                (None, None) => value
                    .as_bool()
                    .is_none_or(|found| values.contains(&if found { "true" } else { "false" })),
            },
            Validator::AtLeast(bound) => number(bound, |number, bound| number >= bound),
            Validator::AtMost(bound) => number(bound, |number, bound| number <= bound),
            Validator::GreaterThan(bound) => number(bound, |number, bound| number > bound),
            Validator::LessThan(bound) => number(bound, |number, bound| number < bound),
            Validator::Form(form) => format::allows(*form, value),
            // These judge more than one value.
            Validator::Keys(_)
            | Validator::OnlyWith(..)
            | Validator::NeededWith(..)
            | Validator::Requires(_)
            | Validator::ConflictsWith(_)
            | Validator::AtLeastOneOf(_)
            | Validator::ExactlyOneOf(_)
            | Validator::AliasOf(_) => true,
            Validator::MultipleOf(divisor) => {
                number(divisor, |number, divisor| number.is_multiple_of(divisor))
            }
            Validator::SizeAtLeast(least) => size().is_none_or(|size| size >= *least),
            Validator::SizeAtMost(most) => size().is_none_or(|size| size <= *most),
            Validator::Unique => value.as_list().is_none_or(are_distinct),
        }
    }

    /// `None` for a pattern that this regex engine cannot parse, which is left to the API.
    fn regex(&self, pattern: &str) -> Option<&Regex> {
        self.pattern
            .get_or_init(|| {
                Regex::with_flags(pattern, "u")
                    .or_else(|_| Regex::new(pattern))
                    .ok()
            })
            .as_ref()
    }
}

fn are_distinct(elements: &[Value]) -> bool {
    let mut known: Vec<_> = elements.iter().filter(|e| e.is_wholly_known()).collect();
    known.sort();
    known.windows(2).all(|pair| pair[0] != pair[1])
}

fn characters(count: u64) -> String {
    format!("{count} character{}", if count == 1 { "" } else { "s" })
}

fn elements(count: u64) -> String {
    format!("{count} element{}", if count == 1 { "" } else { "s" })
}

/// Calls `judge` with each scalar or object in `value`, descending into collections.
fn each_element(
    path: &AttributePath,
    value: &Value,
    judge: &mut dyn FnMut(&AttributePath, &Value),
) {
    match value {
        Value::Null | Value::Unknown(_) => {}
        Value::List(elements) => {
            for (element, index) in elements.iter().zip(0..) {
                each_element(&path.index(index), element, judge);
            }
        }
        Value::Set(elements) => {
            for element in elements {
                each_element(&path.element(element.clone()), element, judge);
            }
        }
        Value::Map(members) => {
            for (key, member) in members {
                each_element(&path.key(key.clone()), member, judge);
            }
        }
        value => judge(path, value),
    }
}
