//! Compares an attribute's old and new validators. A validator that the old ones do not provably imply counts as
//! stricter, and so as breaking.

use super::{ChangeLog, Rule, code};
use crate::compare::strictness::follows_from;
use crate::model::{AttributeMap, Validator};

/// The siblings of the validated attribute: all old ones, and the names of those that were added.
pub(super) struct Siblings<'a> {
    pub(super) old: &'a AttributeMap,
    pub(super) added: Vec<&'a str>,
}

impl Siblings<'_> {
    /// The part of `checks` that can affect existing configurations, which use no new attribute and no new enum value.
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

pub(super) fn compare(
    [old, new]: [&[Validator]; 2],
    path: &str,
    is_secret: bool,
    log: &mut ChangeLog,
) {
    let tighter: Vec<_> = new
        .iter()
        .filter(|check| !follows_from(old, check))
        .collect();
    for check in &tighter {
        let what = if is_secret && check.allows_one_value() {
            "is validated more strictly: it must be one constant, which is not shown".to_owned()
        } else {
            format!("is validated more strictly: {}", code(&spelled(check)))
        };
        log.breaking(
            path,
            Rule::Validation,
            &what,
            "Run `terraform validate` and correct the values it rejects.",
        );
    }
    if tighter.is_empty() && !old.iter().all(|check| follows_from(new, check)) {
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
