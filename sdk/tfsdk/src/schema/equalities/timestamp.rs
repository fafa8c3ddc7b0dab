//! Semantic equality of RFC 3339 timestamps.

use crate::Value;
use crate::schema::Equality;
use time::{Date, Month};

/// The Julian day from which the canonical form counts.
const BEFORE_YEAR_0: i32 = 1_721_059;

/// The same point in time as RFC 3339 writes it, whatever the offset and the form of the fraction.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Timestamp;

impl Equality for Timestamp {
    fn equal(&self, left: &Value, right: &Value) -> bool {
        match (self.canonical(left), self.canonical(right)) {
            (Some(left), Some(right)) => left == right,
            _ => left == right,
        }
    }

    fn canonical(&self, value: &Value) -> Option<Value> {
        let (minutes, second, fraction) = parse(value.as_str()?)?;
        Some(Value::String(format!("{minutes}:{second}.{fraction}")))
    }
}

/// Minutes since the year 0, the second (60 for a leap second), and the digits of the fraction.
fn parse(text: &str) -> Option<(i64, i64, &str)> {
    let year = digits(text, 0, 4)?;
    let month = after(text, 4, "-").and_then(|at| digits(text, at, 2))?;
    let day = after(text, 7, "-").and_then(|at| digits(text, at, 2))?;
    let hour = after(text, 10, "Tt ").and_then(|at| digits(text, at, 2))?;
    let minute = after(text, 13, ":").and_then(|at| digits(text, at, 2))?;
    let second = after(text, 16, ":").and_then(|at| digits(text, at, 2))?;
    let month = Month::try_from(month as u8).ok()?;
    let date = Date::from_calendar_date(year as i32, month, day as u8).ok()?;
    if hour > 23 || minute > 59 || second > 60 {
        return None;
    }
    let rest = text.get(19..)?;
    let (fraction, offset) = match rest.strip_prefix('.') {
        Some(rest) => {
            let end = rest.find(|c: char| !c.is_ascii_digit())?;
            if end == 0 {
                return None;
            }
            (rest[..end].trim_end_matches('0'), &rest[end..])
        }
        None => ("", rest),
    };
    let minutes = i64::from(date.to_julian_day() - BEFORE_YEAR_0) * 1440 + hour * 60 + minute;
    Some((minutes - offset_minutes(offset)?, second, fraction))
}

fn offset_minutes(text: &str) -> Option<i64> {
    let sign = match text.chars().next()? {
        'Z' | 'z' if text.len() == 1 => return Some(0),
        '+' => 1,
        '-' => -1,
        _ => return None,
    };
    let hours = digits(text, 1, 2)?;
    let minutes = after(text, 3, ":").and_then(|at| digits(text, at, 2))?;
    (text.len() == 6 && hours < 24 && minutes < 60).then_some(sign * (hours * 60 + minutes))
}

fn digits(text: &str, at: usize, count: usize) -> Option<i64> {
    let part = text.get(at..at + count)?;
    if part.bytes().all(|byte| byte.is_ascii_digit()) {
        part.parse().ok()
    } else {
        None
    }
}

/// The next position, if the character at `at` is one of `allowed`.
fn after(text: &str, at: usize, allowed: &str) -> Option<usize> {
    let found = text.get(at..)?.chars().next()?;
    allowed.contains(found).then_some(at + 1)
}

#[cfg(test)]
mod tests {
    #[test]
    fn the_canonical_form_counts_from_the_year_0() {
        let days = |date| Some(super::parse(&format!("{date}T00:00:00Z"))?.0 / 1440);
        assert_eq!(days("0000-01-01"), Some(1));
        assert_eq!(days("1970-01-01"), Some(719_529));
        assert_eq!(days("9999-12-31"), Some(3_652_425));
        assert_eq!(days("1900-02-29"), None);
    }
}
