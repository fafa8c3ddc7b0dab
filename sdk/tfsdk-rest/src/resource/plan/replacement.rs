//! Removes entries from a plan's `requires_replace` where the object does not really change. The framework lists every
//! create-only attribute whose planned value differs from the state. `record` is the private state.
//!
//! | Prior state | Plan | Why nothing changes | Function |
//! | --- | --- | --- | --- |
//! | `disk = { size = 1, id = 7 }` | `{ size = 1, id = (unknown) }` | `id` is computed | `changes_at` |
//! | `password = null`, after an import | `"secret"` | No read returns it | `changes_at` |
//! | `zones = ["a"]` | `["A"]` | Both have the same canonical form | `prior_as_planned` |
//! | `size = 10`, for which the server has stored 16 | `16` | The object has that value | `is_already_stored` |
//! | `lock_code = "4711"`, after an import | null | `-generate-config-out` writes null for a secret | `is_imported_secret` |
//! | `password_wo_version = null` | `1` | An earlier release had no such attribute | `with_sent_values` |
//! | `password = null`, which was write-only | `"secret"` | It matches the digest of the sent value | `with_sent_values` |

use super::real_changes::{Values, changes_at};
use super::state_gaps::StateGaps;
use super::{canonical_forms, imported, write_only_versions};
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
    let sides = [request.config, request.prior, &response.plan];
    let prior = canonical_forms::prior_as_planned(resource.attributes, sides);
    let values = Values {
        config: request.config,
        prior: &write_only_versions::with_sent_values(resource, record, &prior, &response.plan),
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
