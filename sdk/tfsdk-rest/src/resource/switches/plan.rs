//! Plans switched values: shows a removal as null, and refuses a value that no operation sets.
//!
//! | Switches | Configuration | Plan |
//! | --- | --- | --- |
//! | `attach`, `detach` | `host` is removed | `host = "a" -> null`, and not "known after apply" |
//! | `activate`, `deactivate` | `status = "LOCKED"` | Error: No operation sets this value of `status` |

use super::declared;
use super::route::{Routes, Values};
use super::wanted::wanted_values;
use crate::declaration::{Switched, When};
use crate::resource::RestResource;
use crate::resource::write::FollowUp;
use crate::value::{at, planned_at, put};
use crate::wire::request::Content;
use tfsdk::resource::{ModifyPlanRequest, ModifyPlanResponse};
use tfsdk::{AttributePath, Value};

/// Plans null for each removed argument that a switch clears.
///
/// The preceding step of the plan has made each removed argument unknown, for the server to choose. `before_resets` has the
/// switched values from before that step, so a value that differs in `plan` was removed.
pub(crate) fn plan_switched_removals(
    resource: &RestResource,
    before_resets: &Values,
    plan: &mut Value,
) {
    for (address, before) in before_resets {
        if declared::is_removable(resource, address) && planned_at(plan, address) != before {
            put(plan, address, Value::Null);
        }
    }
}

/// Whether an update with the requests that are `due` switches a value, or may once `config` is known.
pub(crate) fn may_switch(resource: &RestResource, config: &Value, due: &[FollowUp]) -> bool {
    // A follow-up without `names` changes no attribute: it only restores a value if another request resets that.
    let mut changing = due.iter().filter(|follow_up| !follow_up.names.is_empty());
    changing.any(|follow_up| declared::switch_of(resource, follow_up.operation).is_some())
        || declared::switched_values(resource.declaration.binding, config)
            .values()
            .any(Value::is_unknown)
}

/// Reports each planned change to which no switch leads, before an apply has changed anything else.
pub(crate) fn check_planned_switches(
    resource: &RestResource,
    request: &ModifyPlanRequest<'_>,
    response: &mut ModifyPlanResponse,
) {
    let routes = declared::routes(resource, When::Update);
    let content = Content::update(request.config, &response.plan, request.prior);
    for (address, wanted) in wanted_values(resource, content) {
        let stays = routes.is_same(address, &wanted, at(request.prior, address));
        if stays || routes.leading_to(address, &wanted).is_some() {
            continue;
        }
        let possible = reachable_values(&routes, address);
        let steps = address.split('.');
        response.diagnostics.attribute_error(
            steps.fold(AttributePath::root(), |path, step| path.attribute(step)),
            format!("No operation sets this value of `{address}`"),
            format!(
                "The API can change `{address}` of an existing object only to `{}`. Configure such a value, or \
                 destroy the object and create it again.",
                possible.join("` or `")
            ),
        );
    }
}

/// The values that switches can give `address`, sorted, for a message.
fn reachable_values(routes: &Routes, address: &str) -> Vec<&'static str> {
    let effects = routes
        .switches
        .iter()
        .filter_map(|switch| switch.effect_on(address));
    let mut values = Vec::from_iter(effects.map(|effect| match effect {
        Switched::To(text) => text,
        _ => "null",
    }));
    values.sort_unstable();
    values.dedup();
    values
}
