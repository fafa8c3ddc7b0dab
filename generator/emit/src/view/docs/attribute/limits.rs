//! States the limits that the provider validates, such as "Must be 1 to 63 characters long and match `^[a-z]+$`."

use crate::model::{Attribute, Kind, Validator};
use crate::source::is_invisible;
use crate::view::docs::prose::{code, series};
use crate::view::examples::sample;
use std::fmt::Write as _;

/// Nobody reads a longer pattern.
const LONGEST_PATTERN: usize = 200;

/// The ends of the 32-bit and 64-bit integers, and of those that JavaScript keeps exact, as powers of two.
const INTEGER_BITS: [i32; 5] = [31, 32, 53, 63, 64];

/// One sentence each for a collection, its keys and its values.
pub fn sentences(attribute: &Attribute) -> Vec<String> {
    let validators: Vec<&Validator> = attribute
        .validators
        .iter()
        .filter(|validator| !is_limit_of_type(validator))
        .collect();
    let of_keys = Vec::from_iter(validators.iter().filter_map(|one| match one {
        Validator::Keys(inner) => Some(&**inner),
        _ => None,
    }));
    // The allowed values are listed, and meet every limit.
    let of_values = match sample::allowed(attribute) {
        Some(_) => Vec::new(),
        None => value_limits(&validators),
    };
    let all = match attribute.kind {
        Kind::List(_) | Kind::Set(_) => vec![
            ("Must", size_limits(&validators, "element", "elements")),
            ("Each element must", of_values),
        ],
        Kind::Map(_) => vec![
            ("Must", size_limits(&validators, "entry", "entries")),
            ("Each key must", value_limits(&of_keys)),
            ("Each value must", of_values),
        ],
        _ => vec![("Must", of_values)],
    };
    all.into_iter()
        .filter(|(_, limits)| !limits.is_empty())
        .map(|(subject, limits)| format!("{subject} {}.", series(&limits, "and")))
        .collect()
}

/// Whether a framework has derived the limit from the type that stores the value, as `maximum: 2147483647`.
fn is_limit_of_type(validator: &Validator) -> bool {
    let number = |bound: &str| bound.parse::<f64>().unwrap_or_default();
    // Tools round the largest integers as a float does, and the limits of floats lie beyond them all.
    let is_end = |magnitude: f64| {
        magnitude > 2_f64.powi(64)
            || INTEGER_BITS
                .iter()
                .any(|bits| magnitude == 2_f64.powi(*bits))
    };
    match validator {
        Validator::AtLeast(bound) => is_end(-number(bound)) || is_end(1.0 - number(bound)),
        Validator::GreaterThan(bound) => is_end(-number(bound)),
        Validator::AtMost(bound) => is_end(number(bound) + 1.0),
        Validator::LessThan(bound) => is_end(number(bound)),
        Validator::LengthAtMost(most) | Validator::SizeAtMost(most) => is_end(*most as f64 + 1.0),
        _ => false,
    }
}

fn size_limits(validators: &[&Validator], singular: &str, plural: &str) -> Vec<String> {
    let mut size = Count::default();
    for validator in validators {
        match validator {
            Validator::SizeAtLeast(least) => size.raise_to(*least),
            Validator::SizeAtMost(most) => size.lower_to(*most),
            _ => {}
        }
    }
    let count = size.words(singular, plural);
    let mut limits = Vec::from_iter(count.map(|count| format!("have {count}")));
    if validators.contains(&&Validator::Unique) {
        limits.push("have no duplicates".to_owned());
    }
    limits
}

fn value_limits(validators: &[&Validator]) -> Vec<String> {
    let (mut length, mut range, mut others) = (Count::default(), Vec::new(), Vec::new());
    for validator in validators {
        match validator {
            Validator::LengthAtLeast(least) => length.raise_to(*least),
            Validator::LengthAtMost(most) => length.lower_to(*most),
            Validator::AtLeast(bound) => range.push(format!("at least {}", code(bound))),
            Validator::GreaterThan(bound) => range.push(format!("greater than {}", code(bound))),
            Validator::AtMost(bound) => range.push(format!("at most {}", code(bound))),
            Validator::LessThan(bound) => range.push(format!("less than {}", code(bound))),
            Validator::MultipleOf(divisor) => {
                range.push(format!("a multiple of {}", code(divisor)))
            }
            Validator::Pattern(pattern) => others.push(format!("match {}", shown_pattern(pattern))),
            Validator::OneOf(values) => {
                let values = Vec::from_iter(values.iter().map(|one| code(one)));
                others.push(format!("be {}", series(&values, "or")));
            }
            _ => {}
        }
    }
    let length = match (length.least, length.most) {
        (1, None) => Some("be non-empty".to_owned()),
        _ => length
            .words("character", "characters")
            .map(|count| format!("be {count} long")),
    };
    let range = (!range.is_empty()).then(|| format!("be {}", series(&range, "and")));
    length.into_iter().chain(range).chain(others).collect()
}

/// The permitted numbers of characters or elements.
#[derive(Default)]
struct Count {
    least: u64,
    most: Option<u64>,
}

impl Count {
    fn raise_to(&mut self, least: u64) {
        self.least = self.least.max(least);
    }

    fn lower_to(&mut self, most: u64) {
        self.most = Some(self.most.map_or(most, |known| known.min(most)));
    }

    fn words(&self, singular: &str, plural: &str) -> Option<String> {
        let (start, last) = match (self.least, self.most) {
            (0, None) => return None,
            (least, None) => ("at least".to_owned(), least),
            (0, Some(most)) => ("at most".to_owned(), most),
            (least, Some(most)) if least == most => ("exactly".to_owned(), most),
            (least, Some(most)) => (format!("{least} to"), most),
        };
        let noun = if last == 1 { singular } else { plural };
        Some(format!("{start} {last} {noun}"))
    }
}

/// A code span with the same meaning as `pattern`. A span cannot show backticks or most white space, so those become
/// escapes: a tab is `\u0009`.
fn shown_pattern(pattern: &str) -> String {
    if pattern.chars().count() > LONGEST_PATTERN {
        return "a long pattern, which `terraform validate` prints on a mismatch".to_owned();
    }
    let keeps_spaces = !pattern.contains("  ") && pattern.trim() == pattern;
    let (mut shown, mut is_escaped) = (String::new(), false);
    for letter in pattern.chars() {
        let is_lost = match letter {
            ' ' => !keeps_spaces,
            '`' => true,
            _ => letter.is_whitespace() || letter.is_control() || is_invisible(letter),
        };
        if is_lost {
            if is_escaped {
                shown.pop();
            }
            for unit in letter.encode_utf16(&mut [0; 2]) {
                let _ = write!(shown, "\\u{unit:04X}");
            }
        } else {
            shown.push(letter);
        }
        is_escaped = letter == '\\' && !is_escaped;
    }
    code(&shown)
}
