//! Compares the current object with the prior state and the plan, to tell who has changed it.
//!
//! | An update of `name` from `a` to `b` finds | Meaning |
//! | --- | --- |
//! | `a` | Nobody has changed it |
//! | `b` | The write was applied |
//! | `c` | Someone else has changed it |

use crate::convergence::{Against, compare};
use crate::declaration::{Operation, Resource};
use crate::exchange::{Exchange, check_types};
use crate::failure::Failure;
use crate::resource::ownership::shared_collections;
use crate::resource::state::settle;
use crate::resource::wrappers::default_values::IgnoredEntries;
use crate::resource::{RestResource, read};
use crate::value::{at, changed};
use crate::wire;
use crate::wire::request::{Content, Phase, carries};
use tfsdk::Value;

/// Reads the object, which also stores its ETag. `None` if it does not exist.
pub(super) async fn read_current(
    declaration: &'static Resource,
    exchange: &Exchange<'_>,
    arguments: &Value,
) -> Result<Option<Value>, Failure> {
    let found = look_up(declaration, exchange, arguments).await?.found();
    Ok(found.map(|found| found.value))
}

/// Like `read_current`, and also says in which way the object was not found.
pub(super) async fn look_up(
    declaration: &'static Resource,
    exchange: &Exchange<'_>,
    arguments: &Value,
) -> Result<read::Lookup, Failure> {
    let lookup = read::look_up(declaration, exchange, arguments).await?;
    if let read::Lookup::Found(found) = &lookup {
        check_types(exchange, found)?;
    }
    Ok(lookup)
}

/// A sentence that names the arguments that are [`changed_by_others`]; `None` if there are none.
pub(super) fn describe_changes_of_others(
    resource: &RestResource,
    content: Content<'_>,
    current: &Value,
) -> Option<String> {
    let names = changed_by_others(resource, content, current);
    if names.is_empty() {
        return None;
    }
    Some(format!(
        "Changed outside Terraform: `{}`.",
        names.join("`, `")
    ))
}

/// The arguments that have neither their prior nor their planned value in `current`. Keys are skipped, since the read has
/// found the object by them.
pub(crate) fn changed_by_others(
    resource: &RestResource,
    content: Content<'_>,
    current: &Value,
) -> Vec<&'static str> {
    let current = &mut current.clone();
    IgnoredEntries::of(resource, content.plan, content.prior).copy(content.prior, current);
    let unlike_plan = drifted_arguments(resource, content.plan, current);
    let mut names = drifted_arguments(resource, content.prior, current);
    let identity = wire::identity(resource.declaration);
    names.retain(|name| unlike_plan.contains(name) && !identity.contains(name));
    names
}

/// Whether `current` shows every change that `update` sends, and at least one.
pub(crate) fn is_applied(
    resource: &RestResource,
    update: &Operation,
    content: Content<'_>,
    current: &Value,
) -> bool {
    let mut sent_changes = Vec::from_iter(resource.declaration.attributes);
    sent_changes.retain(|attribute| {
        carries(update, attribute, Phase::Update)
            && changed(
                attribute,
                at(content.plan, attribute.name),
                at(content.prior, attribute.name),
            )
    });
    let unlike_prior = drifted_arguments(resource, content.prior, current);
    let unlike_plan = drifted_arguments(resource, content.plan, current);
    let has_changed = sent_changes
        .iter()
        .any(|attribute| unlike_prior.contains(&attribute.name));
    let lacks_a_change = sent_changes
        .iter()
        .any(|attribute| unlike_plan.contains(&attribute.name));
    has_changed && !lacks_a_change
}

/// The top-level arguments in which `current` differs from `expected`.
fn drifted_arguments(
    resource: &RestResource,
    expected: &Value,
    current: &Value,
) -> Vec<&'static str> {
    let attributes = resource.declaration.attributes;
    // `expected` may have a value in either of two spellings, so it has drifted only if it differs from both. The first
    // is that of a refresh, which restores the configured spelling and hides what the server has filled in.
    let refreshed = settle::refreshed(resource, expected, current.clone());
    // The second is the server's own, without the elements that others have in shared collections.
    let mut own_part = current.clone();
    shared_collections::remove_foreign(resource, &[expected], &mut own_part);
    let as_stored = compare(attributes, expected, &own_part, Against::State).value;
    let drifted = attributes.iter().filter(|attribute| {
        let differs_in = |object| {
            changed(
                attribute,
                at(expected, attribute.name),
                at(object, attribute.name),
            )
        };
        differs_in(&as_stored) && differs_in(&refreshed)
    });
    drifted.map(|attribute| attribute.name).collect()
}
