//! Whether validation became tighter. What cannot be shown to be as loose as before counts as tighter.

use super::{Log, Rule, code};
use crate::model::{AttributeMap, Form, Validator};
use std::cmp::Ordering;

/// The attributes of the object around a validated one.
pub(super) struct Siblings<'a> {
    pub(super) old: &'a AttributeMap,
    pub(super) added: Vec<&'a str>,
}

impl Siblings<'_> {
    /// What `checks` demand of existing configurations, which have no new attribute and no new value of an enum.
    pub(super) fn effective(&self, checks: &[Validator], was_required: bool) -> Vec<Validator> {
        let is_old = |name: &String| !self.added.contains(&name.as_str());
        let mut checks = checks.to_vec();
        checks.retain_mut(|check| match check {
            Validator::LengthAtLeast(0) | Validator::SizeAtLeast(0) => false,
            Validator::ConflictsWith(names) => {
                names.retain(is_old);
                !names.is_empty()
            }
            Validator::ExactlyOneOf(names) => {
                names.retain(is_old);
                !(was_required && names.is_empty())
            }
            Validator::AtLeastOneOf(_) => !was_required,
            Validator::NeededWith { attribute, values } => {
                values.retain(|value| self.accepted(attribute, value));
                !values.is_empty()
            }
            _ => true,
        });
        checks
    }

    fn accepted(&self, name: &str, value: &String) -> bool {
        let mut checks = self
            .old
            .get(name)
            .into_iter()
            .flat_map(|one| one.validators.iter());
        !checks.any(|check| matches!(check, Validator::OneOf(values) if !values.contains(value)))
    }
}

pub(super) fn compare(old: &[Validator], new: &[Validator], path: &str, log: &mut Log) {
    let follows =
        |check: &Validator, from: &[Validator]| from.iter().any(|one| implies(one, check));
    let tighter: Vec<_> = new.iter().filter(|check| !follows(check, old)).collect();
    for check in &tighter {
        let what = format!("is validated more strictly: {}", code(&spelled(check)));
        log.breaking(
            path,
            Rule::Validation,
            &what,
            "Run `terraform validate` and correct the values it rejects.",
        );
    }
    if tighter.is_empty() && !old.iter().all(|check| follows(check, new)) {
        log.compatible(path, Rule::Validation, "accepts more values");
    }
}

/// The name in the model, in words, and the limit: `at most 10`.
fn spelled(check: &Validator) -> String {
    let json = serde_json::to_value(check).unwrap_or_default();
    match json.as_object().and_then(|members| members.iter().next()) {
        Some((name, value)) => {
            // Other strings stay JSON, so that a pattern cannot bring a line break into the changelog.
            let number = value.as_str().filter(|text| text.parse::<f64>().is_ok());
            let value = number.map_or_else(|| value.to_string(), str::to_owned);
            format!("{} {value}", name.replace('_', " "))
        }
        None => json.as_str().unwrap_or_default().to_owned(),
    }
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
        | (V::ConflictsWith(b), V::ConflictsWith(a)) => within(a, b),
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
        (V::Keys(a), V::Keys(b)) => implies(a, b),
        (V::Form(a), V::Form(b)) => matches!(
            (a, b),
            (Form::Int32 | Form::Uint32, Form::Int64)
                | (Form::Uint32, Form::Uint64)
                | (Form::Float32, Form::Float64)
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

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_pattern_is_printed_on_one_line() {
        assert_eq!(spelled(&Validator::AtMost("9".into())), "at most 9");
        let pattern = Validator::Pattern("a\n# b".into());
        assert_eq!(spelled(&pattern), r#"pattern "a\n# b""#);
    }
}
