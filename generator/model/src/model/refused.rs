//! Checks a literal from the mapping or the document, such as a default, against a validator at generation time.

use super::{Literal, Validator};

impl Validator {
    /// The requirement that `value` violates, in words; `None` if it passes or cannot be checked.
    pub fn refuses(&self, value: &Literal) -> Option<String> {
        match (value, self) {
            (Literal::String(text) | Literal::Number(text), Validator::OneOf(values))
                if !values.contains(text) =>
            {
                Some(format!("only `{}` can be set", values.join("`, `")))
            }
            (Literal::String(text), Validator::LengthAtLeast(least))
                if (text.chars().count() as u64) < *least =>
            {
                Some(format!("it must have at least {least} characters"))
            }
            (Literal::String(text), Validator::LengthAtMost(most))
                if text.chars().count() as u64 > *most =>
            {
                Some(format!("it must have at most {most} characters"))
            }
            (Literal::Number(digits), Validator::AtLeast(least))
                if number(digits)? < number(least)? =>
            {
                Some(format!("it must be at least {least}"))
            }
            (Literal::Number(digits), Validator::AtMost(most))
                if number(digits)? > number(most)? =>
            {
                Some(format!("it must be at most {most}"))
            }
            (Literal::Number(digits), Validator::GreaterThan(bound))
                if number(digits)? <= number(bound)? =>
            {
                Some(format!("it must be greater than {bound}"))
            }
            (Literal::Number(digits), Validator::LessThan(bound))
                if number(digits)? >= number(bound)? =>
            {
                Some(format!("it must be less than {bound}"))
            }
            (Literal::Number(digits), Validator::MultipleOf(divisor)) => {
                let times = number(digits)? / number(divisor)?;
                // Floating point rounds, so only a clear miss counts.
                let off = (times - times.round()).abs() > 1e-6 * times.abs().max(1.0);
                off.then(|| Some(format!("it must be a multiple of {divisor}")))?
            }
            (Literal::String(text), Validator::Pattern(pattern)) => {
                let regex = regress::Regex::with_flags(pattern, "u").ok();
                let regex = regex.or_else(|| regress::Regex::new(pattern).ok())?;
                let other = regex.find(text).is_none();
                other.then(|| Some(format!("it must match `{pattern}`")))?
            }
            (Literal::Json(text), Validator::SizeAtLeast(least)) => {
                let few = size(text)? < *least;
                few.then(|| Some(format!("it must have at least {least} elements")))?
            }
            (Literal::Json(text), Validator::SizeAtMost(most)) => {
                let many = size(text)? > *most;
                many.then(|| Some(format!("it must have at most {most} elements")))?
            }
            _ => None,
        }
    }
}

/// The number of elements of a JSON list or map.
fn size(text: &str) -> Option<u64> {
    let size = match serde_json::from_str(text).ok()? {
        serde_json::Value::Array(elements) => elements.len(),
        serde_json::Value::Object(members) => members.len(),
        _ => return None,
    };
    u64::try_from(size).ok()
}

fn number(digits: &str) -> Option<f64> {
    digits.parse().ok()
}
