//! Warns of an object that has failed or expired. Its arguments are as configured, so the plan would be silent. For a
//! `kiosk_certificate`:
//!
//! | State | Warning |
//! | --- | --- |
//! | `status = "failed"`, `certificate_state = "expired"` | Yes |
//! | `last_run_status = "failed"` | No: that is the status of something else |
//! | `status = "failed"`, and a wait lists that value under `done` | No |

use crate::declaration::{Presence, Resource, Sign};
use crate::failure::{Observation, Warning, paragraph};
use crate::value::plain_text::one_line;
use crate::value::{at, declared};
use tfsdk::{Diagnostics, Value};
use tfsdk_conventions::status::{self, State};
use tfsdk_conventions::{fold, is_listed};

/// Final statuses in which an object has no effect, and a new one would.
const LAPSED: &str = "expired revoked";

/// Final statuses in which somebody has refused the object. They may not want to be asked again, so the warning
/// suggests no mapping line that would create a new object.
const REFUSED: &str = "rejected declined denied";

pub(crate) fn warn_of_failed_status(
    declaration: &'static Resource,
    state: &Value,
    diagnostics: &mut Diagnostics,
) {
    let (type_name, binding) = (declaration.type_name, declaration.binding);
    let mut statuses =
        status_attributes(declaration).filter_map(|name| Some((name, at(state, name).as_str()?)));
    let Some((name, value)) = statuses.find(|(name, value)| is_failure(declaration, name, value))
    else {
        return;
    };
    let value = one_line(value, 80);
    // For a lapsed object, the warning suggests counting the status as deleted (`soft_delete`), so that plans create a
    // new one.
    let is_lapsed = is_listed(&value.to_lowercase(), LAPSED) && binding.soft_delete.is_none();
    let observed = is_lapsed.then(|| Observation::Lapsed([name.to_owned(), value.clone()]));
    Warning::Unusable.report(
        format!("{type_name} has a status of failure"),
        format!(
            "Its `{name}` is {value:?}. To create the object again, run `terraform apply -replace=ADDRESS`. If it is \
             no longer needed, remove it from the configuration.{}",
            paragraph(type_name, observed.as_ref())
        ),
        diagnostics,
    );
}

/// The computed attributes with the status of the object itself: those named so, and those that a wait polls.
fn status_attributes(declaration: &'static Resource) -> impl Iterator<Item = &'static str> {
    let names = declaration
        .attributes
        .iter()
        .map(|attribute| attribute.name);
    let named = names.filter(|name| names_own_status(declaration.type_name, name));
    let polled = declaration
        .binding
        .waits
        .iter()
        .filter_map(|wait| match wait.sign {
            Sign::Attribute(name) => Some(name),
            _ => None,
        });
    named.chain(polled).filter(|name| {
        declared(declaration.attributes, name).is_some_and(|attribute| {
            attribute.presence == Presence::Computed && !attribute.sensitive
        })
    })
}

/// For `kiosk_certificate`, true for `status` and `certificate_state`, and false for `last_run_status`.
fn names_own_status(type_name: &str, attribute: &str) -> bool {
    let subject = attribute
        .strip_suffix("status")
        .or(attribute.strip_suffix("state"));
    subject.is_some_and(|subject| type_name.ends_with(subject.trim_end_matches('_')))
}

/// Whether `value` of the attribute `name` is a failure. The `done` and `fail` lists of the waits on that attribute
/// decide first, and otherwise the wording of the value does.
fn is_failure(declaration: &'static Resource, name: &'static str, value: &str) -> bool {
    let waits = || {
        declaration
            .binding
            .waits
            .iter()
            .filter(|wait| wait.sign == Sign::Attribute(name))
    };
    let has_value = |statuses: &[&str]| statuses.iter().any(|one| one.eq_ignore_ascii_case(value));
    if waits().any(|wait| has_value(wait.done)) {
        return false;
    }
    waits().any(|wait| has_value(wait.fail)) || sounds_failed(value)
}

fn sounds_failed(value: &str) -> bool {
    let folded = fold(value);
    let mentions_failure = status::of_object(value) == State::Failed && !is_negated(value);
    status::is_failed(value)
        || mentions_failure
        || is_listed(&folded, LAPSED)
        || is_listed(&folded, REFUSED)
}

/// Whether the status begins with the word "no" or "not". `NoSyncError` and `NOERROR` do, and `node_failed` does not.
fn is_negated(status: &str) -> bool {
    let lower = status.to_ascii_lowercase();
    ["no", "not"].into_iter().any(|negation| {
        let Some(lower_rest) = lower.strip_prefix(negation) else {
            return false;
        };
        let (word, rest) = status.split_at(negation.len());
        let is_camel_case =
            word.ends_with(char::is_lowercase) && rest.starts_with(char::is_uppercase);
        is_camel_case
            || !rest.starts_with(char::is_alphabetic)
            || lower_rest.starts_with("error")
            || lower_rest.starts_with("fail")
    })
}

#[cfg(test)]
mod tests {
    use super::sounds_failed;

    #[test]
    fn only_the_word_no_or_not_negates_a_failure() {
        for status in [
            "sync_error",
            "node_failed",
            "NodeFailed",
            "NOTIFICATION_ERROR",
        ] {
            assert!(sounds_failed(status), "{status}");
        }
        for status in [
            "no_error",
            "NOERROR",
            "NoSyncError",
            "not failed",
            "NO_SYNC_ERROR",
        ] {
            assert!(!sounds_failed(status), "{status}");
        }
    }
}
