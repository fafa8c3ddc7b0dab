//! Plans switched values: shows a removal as null, and refuses a value that no operation sets.

use super::route::Values;
use crate::declaration::{Switched, When};
use crate::resource::write::FollowUp;
use crate::resource::{RestResource, switches};
use crate::value::{at, planned_at, put};
use crate::wire::request::Content;
use tfsdk::resource::{ModifyPlanRequest, ModifyPlanResponse};
use tfsdk::{AttributePath, Value};

/// Plans null for each removed argument that a switch clears, where `plan` leaves its value to the server.
pub(crate) fn plan_switched_removals(
    resource: &RestResource,
    before_resets: &Values,
    plan: &mut Value,
) {
    for (address, before) in before_resets {
        if switches::is_removable(resource, address) && planned_at(plan, address) != before {
            put(plan, address, Value::Null);
        }
    }
}

/// Whether an update with the requests that are `due` switches a value, or may once `config` is known.
pub(crate) fn may_switch(resource: &RestResource, config: &Value, due: &[FollowUp]) -> bool {
    let mut changing = due.iter().filter(|follow_up| !follow_up.names.is_empty());
    changing.any(|follow_up| switches::switch_of(resource, follow_up.operation).is_some())
        || switches::switched_values(&resource.options, config)
            .values()
            .any(Value::is_unknown)
}

/// Reports each planned change to which no switch leads, before an apply has changed anything else.
pub(crate) fn check_planned_switches(
    resource: &RestResource,
    request: &ModifyPlanRequest<'_>,
    response: &mut ModifyPlanResponse,
) {
    let routes = switches::routes(resource, When::Update);
    let content = Content::update(request.config, &response.plan, request.prior);
    for (address, wanted) in switches::wanted_values(resource, content) {
        let stays = routes.is_same(address, &wanted, at(request.prior, address));
        if stays || routes.leading_to(address, &wanted).is_some() {
            continue;
        }
        let effects = routes
            .switches
            .iter()
            .filter_map(|switch| switch.effect_on(address));
        let mut possible = Vec::from_iter(effects.map(|effect| match effect {
            Switched::To(text) => text,
            _ => "null",
        }));
        possible.sort_unstable();
        possible.dedup();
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
