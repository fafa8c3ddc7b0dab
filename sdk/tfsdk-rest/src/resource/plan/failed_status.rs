//! Warns of an object that has failed or expired. Its arguments are as configured, so the plan would be silent.

use crate::declaration::Resource;
use crate::declaration::{Presence, Sign};
use crate::failure::{Observation, paragraph};
use crate::value::plain_text::one_line;
use crate::value::{at, declared};
use tfsdk::{Diagnostics, Value};
use tfsdk_conventions::status::{self, State};
use tfsdk_conventions::{fold, is_listed};

/// Final statuses in which an object has no effect, and a new one would.
const LAPSED: &str = "expired revoked";
/// The same where somebody has refused it, and may not want to be asked again.
const REFUSED: &str = "rejected declined denied";

pub(crate) fn warn_of_failed_status(
    declaration: &'static Resource,
    state: &Value,
    diagnostics: &mut Diagnostics,
) {
    let (type_name, binding) = (declaration.type_name, declaration.binding);
    let mut statuses =
        statuses(declaration).filter_map(|name| Some((name, at(state, name).as_str()?)));
    let Some((name, value)) = statuses.find(|(name, value)| is_failure(declaration, name, value))
    else {
        return;
    };
    let value = one_line(value, 80);
    let is_lapsed = is_listed(&value.to_lowercase(), LAPSED) && binding.soft_delete.is_none();
    let observed = is_lapsed.then(|| Observation::Lapsed([name.to_owned(), value.clone()]));
    diagnostics.warning(
        format!("{type_name} has a status of failure"),
        format!(
            "Its `{name}` is {value:?}. To create the object again, run `terraform apply -replace=ADDRESS`. If it is \
             no longer needed, remove it from the configuration.{}",
            paragraph(type_name, observed.as_ref())
        ),
    );
}

/// The attributes with the status of the object itself, unlike `last_run_status`.
fn statuses(declaration: &'static Resource) -> impl Iterator<Item = &'static str> {
    let is_own = |name: &&str| {
        let subject = name.strip_suffix("status").or(name.strip_suffix("state"));
        subject.is_some_and(|subject| {
            declaration
                .type_name
                .ends_with(subject.trim_end_matches('_'))
        })
    };
    let awaited = declaration
        .binding
        .waits
        .iter()
        .filter_map(|wait| match wait.sign {
            Sign::Attribute(name) => Some(name),
            _ => None,
        });
    let all = declaration
        .attributes
        .iter()
        .map(|one| one.name)
        .filter(is_own)
        .chain(awaited);
    all.filter(|name| {
        declared(declaration.attributes, name)
            .is_some_and(|one| one.presence == Presence::Computed && !one.sensitive)
    })
}

/// The waits decide, and else the word.
fn is_failure(declaration: &'static Resource, name: &'static str, value: &str) -> bool {
    let mut waits = declaration
        .binding
        .waits
        .iter()
        .filter(|one| one.sign == Sign::Attribute(name));
    let has = |all: &[&str]| all.iter().any(|one| one.eq_ignore_ascii_case(value));
    !waits.clone().any(|one| has(one.done))
        && (waits.any(|one| has(one.fail))
            || status::is_failed(value)
            || status::of_object(value) == State::Failed && !fold(value).starts_with("no")
            || [LAPSED, REFUSED]
                .iter()
                .any(|list| is_listed(&fold(value), list)))
}
