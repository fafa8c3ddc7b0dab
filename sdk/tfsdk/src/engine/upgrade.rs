//! Decodes a stored state for `UpgradeResourceState`, upgrading it first if it has an older schema version.

use super::faults::Faults;
use super::refit::refit;
use super::{Target, guard, stored};
use crate::resource::{ReconcileStateRequest, UpgradeStateRequest, UpgradeStateResponse};
use crate::value::json::{Json, Members as Strictness, decode, from_json};
use crate::{Diagnostics, Type, Value};
use std::collections::BTreeSet;

/// A stored state in the present schema.
#[derive(Debug)]
pub(crate) struct Upgraded {
    pub(crate) state: Value,
    /// See [`Context::added_attributes`](crate::Context::added_attributes).
    pub(crate) added: Vec<String>,
    /// See [`Context::former_state`](crate::Context::former_state).
    pub(crate) former: Value,
    /// The addresses of the stored values that the schema lacks.
    surplus: Vec<String>,
}

/// Calls `Resource::upgrade_state` for each version, then `reconcile_state` if attributes were added or removed. The
/// result is never null, which Terraform would read as a deleted object.
pub(crate) async fn upgrade(
    target: Target<'_>,
    version: i64,
    json: &[u8],
) -> Result<Upgraded, Diagnostics> {
    let mut json = std::str::from_utf8(json)
        .map_err(|_| {
            fault(
                &target,
                "the stored state is not UTF-8. Restore the state from a backup.",
            )
        })?
        .to_owned();
    if version > target.schema.version {
        return Err(unusable(
            &target,
            "a newer release of the provider stored this state. Use that release or a later one.",
        ));
    }
    for version in version.max(0)..target.schema.version {
        json = upgrade_once(&target, version, &json).await?;
    }
    let upgraded = read_json(&target, &json)?;
    if upgraded.surplus.is_empty() && upgraded.added.is_empty() {
        return Ok(upgraded);
    }
    let mut response = UpgradeStateResponse::default();
    let request = ReconcileStateRequest {
        state: UpgradeStateRequest {
            context: target.context,
            version,
            json: &json,
        },
        surplus: &upgraded.surplus,
        missing: &upgraded.added,
    };
    let work = target.resource.reconcile_state(request, &mut response);
    guard::run(target.type_name, "upgrading a stored state", work).await?;
    match response.json {
        _ if response.diagnostics.has_errors() => Err(response.diagnostics),
        Some(json) => read_json(&target, &json),
        None => Ok(upgraded),
    }
}

/// Upgrades the JSON state from `version` to the next.
async fn upgrade_once(
    target: &Target<'_>,
    version: i64,
    json: &str,
) -> Result<String, Diagnostics> {
    let mut response = UpgradeStateResponse::default();
    let request = UpgradeStateRequest {
        context: target.context,
        version,
        json,
    };
    let work = target.resource.upgrade_state(request, &mut response);
    guard::run(target.type_name, "upgrading a stored state", work).await?;
    if response.diagnostics.has_errors() {
        return Err(response.diagnostics);
    }
    response.json.ok_or_else(|| {
        fault(
            target,
            format!(
                "the state was stored with version {version} of the schema, and the provider \
                 cannot upgrade it to version {}. Use the provider release that stored it, or \
                 remove the resource from the state and import it again.",
                version + 1
            ),
        )
    })
}

/// Decodes a state of the current schema version. Attributes that the schema lacks are ignored, and those that the
/// state lacks are null.
pub(super) fn read_json(target: &Target<'_>, json: &str) -> Result<Upgraded, Diagnostics> {
    let mut differences = Differences::default();
    let refitted = |error| {
        let mut tree = Json::parse(json).or(Err(error))?;
        refit(&mut tree, target.value_type);
        differences.collect(&tree, target.value_type, "");
        from_json(tree, target.value_type, Strictness::Lenient)
    };
    let state = decode(json.as_bytes(), target.value_type, Strictness::Exact)
        .or_else(refitted)
        .map_err(|error| {
            unusable(
                target,
                &format!(
                    "the stored state does not match the schema: {error}. The state is unchanged. \
                     Correct the value with the provider that stored it, or remove the resource \
                     from the state and import it again."
                ),
            )
        })?;
    if state.is_null() {
        return Err(fault(
            target,
            "the stored state is null. Remove the resource from the state and import it again.",
        ));
    }
    let former = if differences.missing.is_empty() {
        Value::Null
    } else {
        state.clone()
    };
    let state = stored::storable(target.members(), state);
    let faults = stored::check_known(target, &state);
    if faults.has_errors() {
        return Err(faults);
    }
    Ok(Upgraded {
        state,
        former,
        added: Vec::from_iter(differences.missing),
        surplus: Vec::from_iter(differences.surplus),
    })
}

/// The attributes that only the schema or only the stored state has, as dotted paths.
#[derive(Default)]
struct Differences {
    /// Terraform stores every attribute, also a null one, so the earlier schema lacked these.
    missing: BTreeSet<String>,
    surplus: BTreeSet<String>,
}

impl Differences {
    fn collect(&mut self, json: &Json, wanted: &Type, prefix: &str) {
        match (json, wanted) {
            (Json::Object(members), Type::Object(types)) => {
                for (name, wanted) in types {
                    match members.get(name) {
                        Some(member) => self.collect(member, wanted, &format!("{prefix}{name}.")),
                        None => drop(self.missing.insert(format!("{prefix}{name}"))),
                    }
                }
                let unknown = members
                    .iter()
                    .filter(|(name, one)| !one.is_null() && types.get(name.as_str()).is_none());
                self.surplus
                    .extend(unknown.map(|(name, _)| format!("{prefix}{name}")));
            }
            (Json::Object(entries), Type::Map(element)) => {
                entries
                    .values()
                    .for_each(|one| self.collect(one, element, prefix));
            }
            (Json::Array(all), Type::List(element) | Type::Set(element)) => {
                all.iter()
                    .for_each(|one| self.collect(one, element, prefix));
            }
            _ => {}
        }
    }
}

fn fault(target: &Target<'_>, what: impl AsRef<str>) -> Diagnostics {
    let mut faults = Faults::new(target.type_name, "The stored state cannot be used");
    faults.at_path(crate::AttributePath::root(), what);
    faults.diagnostics
}

/// A problem that is not the provider's bug.
fn unusable(target: &Target<'_>, what: &str) -> Diagnostics {
    let detail = format!("{}: {what}", target.type_name);
    Diagnostics::from_error("The stored state cannot be used", detail)
}
