//! Upgrades a state by the declared migration steps between two schema versions, also when a `moved` block brings it from
//! another resource type. No IO.
//!
//! With steps declared for the versions 1, 2 and 3, a state of version 1 gets those of 2 and 3, in that order.

use super::migration::{Obstacle, Outcome, apply, move_value, path_of};
use crate::declaration::{Attribute, Migration, Resource};
use crate::value::plain_text::one_line;
use tfsdk::Diagnostics;
use tfsdk::resource::{MoveStateRequest, MoveStateResponse};
use tfsdk::value::json::Json;
use tfsdk_conventions::twin;

/// Migrates `state` from schema version `from` to `to`, and returns it as JSON.
pub(crate) fn between(
    resource: &Resource,
    mut state: Json,
    from: i64,
    to: i64,
) -> Result<String, Diagnostics> {
    let upgrades = resource.upgrades.iter();
    for (version, steps) in upgrades.filter(|(version, _)| from < *version && *version <= to) {
        for step in *steps {
            apply_with_twins(resource, *step, &mut state)
                .map_err(|obstacle| refusal(resource, *step, *version, obstacle))?;
        }
    }
    Ok(state.to_string())
}

/// The error for a `step` to the schema `version` that has failed.
pub(super) fn refusal(
    resource: &Resource,
    step: Migration,
    version: i64,
    obstacle: Obstacle,
) -> Diagnostics {
    let because = match obstacle {
        Obstacle::Because(reason) => reason.to_owned(),
        Obstacle::DuplicateKey(key) if is_shown(resource.attributes, path_of(step)) => {
            format!(
                "two of its elements have the key \"{}\"",
                one_line(&key, 200)
            )
        }
        Obstacle::DuplicateKey(_) => "two of its elements have the same key".to_owned(),
    };
    Diagnostics::from_error(
        format!("Cannot upgrade the state of {}", resource.type_name),
        format!(
            "`{}` cannot be upgraded to schema version {version}: {because}. The \
                         state is unchanged. Correct the value with the previous release of the \
                         provider, or remove the object from the state and import it again.",
            path_of(step)
        ),
    )
}

/// Whether plans show the value at the `path` of a step. One that the schema no longer has may have been a secret.
fn is_shown(attributes: &'static [Attribute], path: &str) -> bool {
    let mut names = path.split('.').filter(|name| *name != "*");
    let members = names.try_fold(attributes, |members, name| {
        let found = members
            .iter()
            .find(|one| one.name == name && !one.sensitive)?;
        Some(found.kind.members())
    });
    members.is_some()
}

/// The arguments of a write-only twin follow their secret to its new name.
fn apply_with_twins(resource: &Resource, step: Migration, state: &mut Json) -> Outcome {
    apply(step, state)?;
    if let Migration::Move(from, to) = step
        && !resource.binding.twins.is_empty()
    {
        for name in [twin::name, twin::version_name] {
            move_value(state, &name(from), &name(to))?;
        }
    }
    Ok(())
}

/// Accepts the state of a former type name or of the provider that this one replaces (the *predecessor*), whose schema
/// versions this type continues. A predecessor's types may have another prefix.
pub(crate) fn move_state(
    resource: &Resource,
    has_predecessor: bool,
    request: &MoveStateRequest<'_>,
    response: &mut MoveStateResponse,
) {
    let source = request.source_type_name;
    let is_source = |name: &&str| {
        let differs_only_in_prefix = without_prefix(name) == without_prefix(source);
        *name == source || (has_predecessor && differs_only_in_prefix)
    };
    let mut names = resource.moved_from.iter().chain([&resource.type_name]);
    if !names.any(is_source) {
        return;
    }
    match moved(resource, request) {
        Ok(json) => response.json = Some(json),
        Err(diagnostics) => return response.diagnostics.extend(diagnostics),
    }
    // Another framework's private state may be unreadable, and is then dropped.
    response.private = request.private().unwrap_or_default();
}

fn moved(resource: &Resource, request: &MoveStateRequest<'_>) -> Result<String, Diagnostics> {
    let (from, to) = (request.source_version, resource.schema_version);
    if from > to {
        return Err(Diagnostics::from_error(
            format!("Cannot move the state to {}", resource.type_name),
            format!(
                "The state of {} has schema version {from}, but this provider reads versions up to \
                 {to}. The state is unchanged. Upgrade this provider, or replace the `moved` block \
                 with an `import` block, and a `removed` block that has `lifecycle {{ destroy \
                 = false }}`.",
                request.source_type_name
            ),
        ));
    }
    between(resource, request.tree()?, from, to)
}

/// `drink` for `kiosk_drink`.
fn without_prefix(type_name: &str) -> Option<&str> {
    type_name.split_once('_').map(|(_, rest)| rest)
}
