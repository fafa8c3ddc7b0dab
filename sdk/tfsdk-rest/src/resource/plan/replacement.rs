//! Removes entries from a plan's `requires_replace` where the object does not really change. The framework lists every
//! create-only attribute whose planned value differs from the state. `record` is the private state.
//!
//! | Prior state | Plan | Why nothing changes | Function |
//! | --- | --- | --- | --- |
//! | `disk = { size = 1, id = 7 }` | `{ size = 1, id = (unknown) }` | `id` is computed | `changes_at` |
//! | `password = null`, after an import | `"secret"` | No read returns it | `changes_at` |
//! | `size = 10`, for which the server has stored 16 | `16` | The object has that value | `is_already_stored` |
//! | `lock_code = "4711"`, after an import | null | `-generate-config-out` writes null for a secret | `is_imported_secret` |
//! | `password_wo_version = null` | `1` | An earlier release had no such attribute | `is_first_version` |

use super::imported;
use super::real_changes::{Values, changes_at};
use super::state_gaps::StateGaps;
use crate::convergence::{Memory, observations, substitutes};
use crate::declaration::Resource;
use crate::private_state::Record;
use tfsdk::resource::{ModifyPlanRequest, ModifyPlanResponse};
use tfsdk::{AttributePath, Value};

pub(super) fn drop_needless(
    resource: &Resource,
    record: &Record,
    request: &ModifyPlanRequest<'_>,
    response: &mut ModifyPlanResponse,
) {
    let values = Values {
        config: request.config,
        prior: request.prior,
        plan: &response.plan,
    };
    let gaps = StateGaps::of(record);
    response.requires_replace.retain(|path| {
        let address = path.to_string();
        changes_at(resource.attributes, path.steps(), values, gaps)
            && !is_already_stored(
                resource,
                &record.memory,
                &address,
                values.plan,
                values.prior,
            )
            && !is_first_version(resource, record, &address)
            && !is_imported_secret(resource, record, path, values.config)
    });
}

/// Whether the object already has the create-only value that is planned at `address`, although the state differs.
pub(crate) fn is_already_stored(
    resource: &Resource,
    memory: &Memory,
    address: &str,
    plan: &Value,
    prior: &Value,
) -> bool {
    // The memory knows the value that the server has stored in place of the configured one, such as 16 for 10.
    if substitutes::is_planned(resource.attributes, memory, address, plan, prior) {
        return true;
    }
    memory.is_imported() && imported::has_planned_value(resource, address, plan, prior)
}

/// Whether `address` is a version attribute such as `password_wo_version` that a later release of the provider has
/// added. Its first value is no change, because the earlier release has sent the write-only value already.
fn is_first_version(resource: &Resource, record: &Record, address: &str) -> bool {
    let mut versions = resource.binding.versions.iter();
    versions.any(|(secret, version)| *version == address && record.untracked.contains(*secret))
}

/// Whether `path` leads to a secret of an imported object that no configuration has had, and so none has removed.
fn is_imported_secret(
    resource: &Resource,
    record: &Record,
    path: &AttributePath,
    config: &Value,
) -> bool {
    let chain = observations::chain(resource, path);
    let is_secret = (chain.last()).is_some_and(|last| last.sensitive && !last.is_form());
    let mut outline = record.configured.as_ref();
    for attribute in &chain {
        // The outline has no names inside a collection, which then counts as configured.
        outline = outline.and_then(|json| match json.as_object() {
            Some(members) => members.get(attribute.name),
            None => Some(json),
        });
    }
    let is_unset = config.get(path).is_some_and(Value::is_null);
    record.was_imported() && is_secret && is_unset && outline.is_none()
}
