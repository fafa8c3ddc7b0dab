//! Whether one validator is at least as strict as another.

use crate::model::{Form, Validator};
use std::cmp::Ordering;

/// Whether every value that passes `all` also passes `other`. Bounds may keep an integer within a format.
pub fn follows_from(all: &[Validator], other: &Validator) -> bool {
    let bounds = |check: &Validator| {
        let (least, most): (i128, i128) = match check {
            Validator::Form(Form::Int32) => (i32::MIN.into(), i32::MAX.into()),
            Validator::Form(Form::Int64) => (i64::MIN.into(), i64::MAX.into()),
            Validator::Form(Form::Uint32) => (0, u32::MAX.into()),
            Validator::Form(Form::Uint64) => (0, u64::MAX.into()),
            _ => return vec![check.clone()],
        };
        vec![
            Validator::AtLeast(least.to_string()),
            Validator::AtMost(most.to_string()),
        ]
    };
    // These only name what a number without a format already is.
    let is_widest = matches!(other, Validator::Form(Form::Int64 | Form::Float64));
    if is_widest && !all.iter().any(|one| matches!(one, Validator::Form(_))) {
        return true;
    }
    let known = Vec::from_iter(all.iter().flat_map(bounds));
    bounds(other)
        .iter()
        .all(|bound| known.iter().any(|one| implies(one, bound)))
}

/// Whether every value that passes `one` also passes `other`.
fn implies(one: &Validator, other: &Validator) -> bool {
    use Validator as V;
    let within = |few: &[String], many: &[String]| few.iter().all(|one| many.contains(one));
    match (one, other) {
        _ if one == other => true,
        (V::LengthAtLeast(a), V::LengthAtLeast(b)) | (V::SizeAtLeast(a), V::SizeAtLeast(b)) => {
            a >= b
        }
        (V::LengthAtMost(a), V::LengthAtMost(b)) | (V::SizeAtMost(a), V::SizeAtMost(b)) => a <= b,
        (V::AtLeast(a), V::GreaterThan(b)) | (V::AtMost(b), V::LessThan(a)) => {
            order(a, b).is_some_and(Ordering::is_gt)
        }
        (V::AtLeast(a) | V::GreaterThan(a), V::AtLeast(b) | V::GreaterThan(b))
        | (V::AtMost(b) | V::LessThan(b), V::AtMost(a) | V::LessThan(a)) => {
            order(a, b).is_some_and(Ordering::is_ge)
        }
        (V::MultipleOf(a), V::MultipleOf(b)) => {
            matches!((a.parse::<u128>(), b.parse()), (Ok(a), Ok(b)) if a.checked_rem(b) == Some(0))
        }
        (V::OneOf(a), V::OneOf(b))
        | (V::AtLeastOneOf(a) | V::ExactlyOneOf(a), V::AtLeastOneOf(b))
        | (V::Requires(b), V::Requires(a))
        | (V::ConflictsWith(b) | V::ExactlyOneOf(b), V::ConflictsWith(a)) => within(a, b),
        (
            V::OnlyWith {
                attribute: x,
                values: a,
            },
            V::OnlyWith {
                attribute: y,
                values: b,
            },
        )
        | (
            V::NeededWith {
                attribute: x,
                values: b,
            },
            V::NeededWith {
                attribute: y,
                values: a,
            },
        ) => x == y && within(a, b),
        (V::OneOf(values), _) => values.iter().all(|value| {
            let length = value.chars().count() as u64;
            let bounds = [
                V::LengthAtLeast(length),
                V::LengthAtMost(length),
                V::AtLeast(value.clone()),
                V::AtMost(value.clone()),
            ];
            bounds.iter().any(|bound| implies(bound, other))
        }),
        // No text has a slash before its start, so earlier rules left such a pattern to refuse every value.
        (V::Pattern(text), _) => text.starts_with("/^") && !text.contains('|'),
        (V::Keys(a), V::Keys(b)) => implies(a, b),
        (V::Form(a), V::Form(b)) => matches!(
            (a, b),
            (Form::Float32, Form::Float64)
                | (Form::Ipv4 | Form::Ipv6, Form::Ip)
                | (Form::Ipv4Cidr | Form::Ipv6Cidr, Form::Cidr)
        ),
        _ => false,
    }
}

fn order(one: &str, other: &str) -> Option<Ordering> {
    match (one.parse::<i128>(), other.parse()) {
        (Ok(one), Ok(other)) => Some(one.cmp(&other)),
        _ => one.parse::<f64>().ok()?.partial_cmp(&other.parse().ok()?),
    }
}
