//! States everything that a plan checks of an argument's value. `statement` has no default arm, so that a new kind of
//! validator cannot be left out.

use crate::clause::{Clause, Clauses};
use crate::spelling::{self, count, first_words, word, words};
use gen_model::model::{Attribute, Form, Kind, Scalar, Validator};

/// The most allowed values that a brief sheet names.
const MOST_VALUES: usize = 12;
/// A brief sheet has only the start of a longer pattern, such as one that lists all time zones.
const LONGEST_PATTERN: usize = 300;

/// The declared validators, and that which the type implies. With `is_secret`, they have no only allowed value.
pub fn details(attribute: &Attribute, is_secret: bool) -> Clauses {
    let scalar = attribute.kind.innermost();
    let each = if *scalar == attribute.kind {
        ""
    } else {
        "each element "
    };
    let mut details = Clauses::default();
    for validator in &attribute.validators {
        if is_secret && validator.allows_one_value() {
            details.push("must be one constant (hidden)".to_owned());
            continue;
        }
        let clause = Clause::from(statement(validator, each));
        details.push(match note(validator, &attribute.validators) {
            Some(note) if note.is_empty() => clause.without_note(),
            Some(note) if is_of_collection(validator) => clause.with_note(&note),
            Some(note) => clause.with_note(&format!("{each}{note}")),
            None => clause,
        });
    }
    if *scalar == Kind::Scalar(Scalar::NumberOrBoolean) {
        details.push(format!("{each}must be a number, true or false"));
    }
    details
}

fn is_of_collection(validator: &Validator) -> bool {
    matches!(
        validator,
        Validator::SizeAtLeast(_) | Validator::SizeAtMost(_)
    )
}

/// The few words that a brief sheet has in place of the statement, if any. A lower bound's note includes the upper
/// bound among `all`, whose own note is then empty.
fn note(validator: &Validator, all: &[Validator]) -> Option<String> {
    if all.iter().any(|lower| range(lower, validator).is_some()) {
        return Some(String::new());
    }
    if let Some(range) = all.iter().find_map(|upper| range(validator, upper)) {
        return Some(range);
    }
    Some(match validator {
        Validator::LengthAtLeast(1) | Validator::SizeAtLeast(1) => "not empty".to_owned(),
        Validator::LengthAtLeast(least) => format!("at least {least} characters"),
        Validator::LengthAtMost(most) => format!("at most {}", counted(most, "character")),
        Validator::SizeAtLeast(least) => format!("at least {least} elements"),
        Validator::SizeAtMost(most) => format!("at most {}", counted(most, "element")),
        Validator::AtLeast(bound) => format!("at least {bound}"),
        Validator::AtMost(bound) => format!("at most {bound}"),
        Validator::OneOf(values) => format!("one of {}", first_words(values, MOST_VALUES)),
        Validator::Form(Form::Int64 | Form::Float64) => String::new(),
        Validator::Form(form) => format_name(*form).to_owned(),
        _ => return None,
    })
}

fn range(lower: &Validator, upper: &Validator) -> Option<String> {
    match (lower, upper) {
        (Validator::LengthAtLeast(least), Validator::LengthAtMost(most)) => {
            Some(format!("{least} to {}", counted(most, "character")))
        }
        (Validator::SizeAtLeast(least), Validator::SizeAtMost(most)) => {
            Some(format!("{least} to {}", counted(most, "element")))
        }
        (Validator::AtLeast(least), Validator::AtMost(most)) => Some(format!("{least} to {most}")),
        _ => None,
    }
}

fn counted(number: &u64, noun: &str) -> String {
    count(usize::try_from(*number).unwrap_or(usize::MAX), noun)
}

/// What [`details`] shortens: the allowed values that it only counts, and a long pattern.
pub fn fine_print(attribute: &Attribute) -> Vec<String> {
    let rest = |validator: &Validator| {
        if let Validator::OneOf(values) = validator
            && values.len() > MOST_VALUES
        {
            return Some(format!("also allowed: {}", words(&values[MOST_VALUES..])));
        }
        if let Validator::Pattern(pattern) = validator
            && pattern.len() > LONGEST_PATTERN
        {
            return Some(format!(
                "the whole pattern is {}",
                spelling::quoted(pattern)
            ));
        }
        None
    };
    attribute.validators.iter().filter_map(rest).collect()
}

/// `each` names what a check of a scalar applies to, such as "each element ". It is empty for the argument itself.
fn statement(validator: &Validator, each: &str) -> String {
    let any_of = |names: &[String]| spelling::series(names, "or");
    match validator {
        Validator::LengthAtLeast(least) => {
            format!("{each}must have at least {}", counted(least, "character"))
        }
        Validator::LengthAtMost(most) => {
            format!("{each}must have at most {}", counted(most, "character"))
        }
        Validator::Pattern(pattern) if pattern.len() > LONGEST_PATTERN => format!(
            "{each}must match a pattern of {} that begins with {}",
            count(pattern.chars().count(), "character"),
            spelling::quoted(&pattern[..pattern.floor_char_boundary(LONGEST_PATTERN / 2)])
        ),
        Validator::Pattern(pattern) => format!("{each}must match {}", spelling::quoted(pattern)),
        Validator::OneOf(values) => {
            format!("{each}must be one of {}", first_words(values, MOST_VALUES))
        }
        Validator::AtLeast(bound) => format!("{each}must be at least {bound}"),
        Validator::AtMost(bound) => format!("{each}must be at most {bound}"),
        Validator::GreaterThan(bound) => format!("{each}must be greater than {bound}"),
        Validator::LessThan(bound) => format!("{each}must be less than {bound}"),
        Validator::MultipleOf(divisor) => format!("{each}must be a multiple of {divisor}"),
        Validator::Form(form) => format!("{each}must be {}", format_name(*form)),
        Validator::SizeAtLeast(least) => {
            format!("must have at least {}", counted(least, "element"))
        }
        Validator::SizeAtMost(most) => format!("must have at most {}", counted(most, "element")),
        Validator::Unique => "must have no duplicates".to_owned(),
        Validator::Keys(check) => statement(check, "each key "),
        Validator::OnlyWith { attribute, values } => {
            format!("allowed only if {} is {}", word(attribute), any_of(values))
        }
        Validator::NeededWith { attribute, values } => {
            format!("required if {} is {}", word(attribute), any_of(values))
        }
        Validator::Requires(others) => {
            format!(
                "if it is set, {} must be set too",
                spelling::series(others, "and")
            )
        }
        Validator::ConflictsWith(others) => format!("conflicts with {}", words(others)),
        Validator::AtLeastOneOf(others) => {
            format!("at least one of it and {} must be set", words(others))
        }
        Validator::ExactlyOneOf(others) => {
            format!("exactly one of it and {} must be set", words(others))
        }
    }
}

/// `a UUID`
pub fn format_name(form: Form) -> &'static str {
    match form {
        Form::Timestamp => "an RFC 3339 timestamp",
        Form::Date => "a date",
        Form::Duration => "a duration",
        Form::Uuid => "a UUID",
        Form::Ip => "an IP address",
        Form::Ipv4 => "an IPv4 address",
        Form::Ipv6 => "an IPv6 address",
        Form::Cidr => "a CIDR block",
        Form::Ipv4Cidr => "an IPv4 CIDR block",
        Form::Ipv6Cidr => "an IPv6 CIDR block",
        Form::MacAddress => "a MAC address",
        Form::Base64 => "Base64",
        Form::Decimal => "a decimal number",
        Form::Url => "a URL",
        Form::Float32 => "a 32-bit float",
        Form::Float64 => "a 64-bit float",
        Form::Int32 => "a 32-bit integer",
        Form::Int64 => "a 64-bit integer",
        Form::Uint32 => "an unsigned 32-bit integer",
        Form::Uint64 => "an unsigned 64-bit integer",
        Form::DnsName => "a DNS name",
        Form::Quantity => "a quantity such as 500m or 1Gi",
    }
}
