//! Upgrades or refuses a state from a provider that was built from another source branch. Two branches may reach the
//! same schema version by different migration steps, so the version does not show which steps a state has had.
//!
//! ```text
//! branch A, version 1: renames `pass` to `password`
//! branch B, version 1: renames `size` to `capacity`
//! merged:              has both steps
//! ```
//!
//! A state from B still has `pass`, so that step is applied now. If Terraform has already dropped `pass`, the state is refused,
//! because no read returns a password.

use super::migration::{apply, path_of};
use super::upgrade::refusal;
use crate::declaration::{Attribute, Migration, Resource};
use crate::value::holds_secrets;
use crate::wire::identity;
use tfsdk::resource::{ReconcileStateRequest, UpgradeStateResponse};
use tfsdk::value::json::Json;

/// The addresses at which a state differs from the schema.
struct Differences {
    /// In the state, but not in the schema.
    surplus: Vec<String>,
    /// In the schema, but not in the state.
    missing: Vec<String>,
}

/// Applies the steps that the state has skipped, and refuses it if a value that no read restores would be lost.
pub(crate) fn reconcile(
    resource: &Resource,
    request: &ReconcileStateRequest<'_>,
    response: &mut UpgradeStateResponse,
) {
    let version = request.state.version;
    // A state of version 0 has had no steps on any branch.
    if version < 1 || resource.upgrades.is_empty() {
        return;
    }
    let Ok(mut state) = request.state.tree() else {
        return;
    };
    let mut differences = Differences {
        surplus: request.surplus.to_vec(),
        missing: request.missing.to_vec(),
    };
    // The other steps expect lists where the state has maps.
    let maps = Vec::from_iter(current_maps(resource));
    for (path, key) in maps.iter().rev() {
        let _ = apply(Migration::ToList(path, key), &mut state);
    }
    for step in resource.upgrades.iter().flat_map(|(_, steps)| *steps) {
        differences.catch_up(resource, *step, &mut state);
    }
    for (path, key) in maps {
        let step = Migration::ToMap(path, key);
        if let Err(obstacle) = apply(step, &mut state) {
            let error = refusal(resource, step, resource.schema_version, obstacle);
            return response.diagnostics.extend(error);
        }
    }
    let Some(lost) = differences.lost(resource, version) else {
        response.json = Some(state.to_string());
        return;
    };
    response.diagnostics.error(
        format!("Cannot upgrade the state of {}", resource.type_name),
        format!(
            "A provider with another history, such as that of another branch, has written this state with schema version \
             {version}. The state lacks `{lost}`, and may hold its only copy under another name. The state is unchanged. \
             Use a provider that has the changes of both branches. Or rename the value in the output of `terraform state \
             pull`, raise `serial` there, and run `terraform state push`."
        ),
    );
}

/// The paths and keys of the lists that Terraform sees as maps, the inner ones first. The last upgrade ends with them.
fn current_maps(resource: &Resource) -> impl Iterator<Item = (&'static str, &'static str)> {
    let last = resource.upgrades.last().into_iter();
    let steps = last.flat_map(|(_, steps)| *steps);
    steps.filter_map(|step| match *step {
        Migration::ToMap(path, key) => Some((path, key)),
        _ => None,
    })
}

/// The attribute address for the path of a step: `rules.*.port` becomes `rules.port`.
fn address(path: &str) -> String {
    path.replace(".*", "")
}

impl Differences {
    /// Applies a move or a drop whose source the state still has, which shows that the state has skipped it. Other steps
    /// keep the attribute's name, so the addresses do not show whether they were applied.
    fn catch_up(&mut self, resource: &Resource, step: Migration, state: &mut Json) {
        let is_source = |surplus: &String| *surplus == address(path_of(step));
        let Some(position) = self.surplus.iter().position(is_source) else {
            return;
        };
        let target = match step {
            Migration::Move(_, to) => Some(address(to)),
            Migration::Drop(_) => None,
            _ => return,
        };
        let is_in_schema = |address: &String| find(resource.attributes, address).is_some();
        // A move must not overwrite a value that the state has under the new name.
        let state_has_target = target
            .as_ref()
            .is_some_and(|to| is_in_schema(to) && !self.missing.contains(to));
        if state_has_target || apply(step, state).is_err() {
            return;
        }
        self.surplus.remove(position);
        if let Some(target) = target {
            self.missing.retain(|missing| *missing != target);
            // A later step may move it on.
            if !is_in_schema(&target) {
                self.surplus.push(target);
            }
        }
    }

    /// A missing attribute that no read restores, if the state seems to have it under another name.
    fn lost(&self, resource: &Resource, version: i64) -> Option<&String> {
        let has_skipped_a_move = self.lacks_a_target(resource, version);
        self.missing.iter().find(|missing| {
            is_only_in_state(resource, missing)
                && (has_skipped_a_move || self.has_surplus_beside(missing))
        })
    }

    /// Whether the object that lacks `missing` has a surplus attribute, which may be its old name.
    fn has_surplus_beside(&self, missing: &str) -> bool {
        // The provider itself adds `timeouts` and `*_all`, so they are never the old name of a property.
        let is_property = |name: &str| name != "timeouts" && !name.ends_with("_all");
        self.surplus
            .iter()
            .any(|surplus| is_property(surplus) && parent_of(surplus) == parent_of(missing))
    }

    /// Whether the state lacks the target of a move up to its `version`, and so has skipped that step. In a state of
    /// the current version this is the only sign, because Terraform has removed the attributes that the schema lacks.
    fn lacks_a_target(&self, resource: &Resource, version: i64) -> bool {
        let mut targets = Vec::new();
        for (since, steps) in resource.upgrades {
            for step in *steps {
                if matches!(step, Migration::ToList(..) | Migration::ToMap(..)) {
                    continue;
                }
                // A later step may move or drop an earlier target.
                targets.retain(|target| *target != address(path_of(*step)));
                if let Migration::Move(_, to) = step
                    && *since <= version
                {
                    targets.push(address(to));
                }
            }
        }
        targets.iter().any(|target| self.missing.contains(target))
    }
}

fn find(attributes: &'static [Attribute], address: &str) -> Option<&'static Attribute> {
    let (name, rest) = address.split_once('.').unwrap_or((address, ""));
    let found = attributes.iter().find(|attribute| attribute.name == name)?;
    match rest {
        "" => Some(found),
        _ => find(found.kind.members(), rest),
    }
}

/// Whether no read can restore the attribute at `address`: it identifies the object, is a secret, or is not returned.
fn is_only_in_state(resource: &Resource, address: &str) -> bool {
    // A write-only value is in no state, so it cannot be lost.
    let is_unread = |attribute: &Attribute| {
        let is_hidden =
            attribute.sensitive || !attribute.returned || holds_secrets(&attribute.kind);
        is_hidden && !attribute.write_only
    };
    identity(resource).contains(&address)
        || find(resource.attributes, address).is_some_and(is_unread)
}

fn parent_of(address: &str) -> Option<&str> {
    address.rsplit_once('.').map(|(parent, _)| parent)
}
