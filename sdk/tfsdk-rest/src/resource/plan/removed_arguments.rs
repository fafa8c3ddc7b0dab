//! Plans the arguments that an earlier apply has set, and that the configuration no longer has. If such an argument is
//! also computed, the framework keeps its prior value, and the plan would show nothing.

use crate::convergence::{create_only, plan};
use crate::private_state::Record;
use crate::resource::{RestResource, members, switches};
use crate::value::put;
use tfsdk::resource::{ModifyPlanRequest, ModifyPlanResponse};
use tfsdk::{AttributePath, Value};

/// A removed argument is reset by an update, or by a replacement if only a create can set it.
pub(super) fn plan_resets(
    resource: &RestResource,
    record: &Record,
    request: &ModifyPlanRequest<'_>,
    response: &mut ModifyPlanResponse,
) {
    let (attributes, memory) = (resource.declaration.attributes, &record.memory);
    // A switched value is set by a request of its own, such as `POST /drinks/7/enable`. If such a request clears
    // it, it is planned as null, and not as the unknown value that the reset gives it.
    let before_resets = switches::switched_values(resource.declaration.binding, &response.plan);
    plan::reset_removed(
        attributes,
        memory,
        request.config,
        request.prior,
        &mut response.plan,
    );
    switches::plan::plan_switched_removals(resource, &before_resets, &mut response.plan);
    for name in plan::removed_create_only(attributes, memory, request.config, request.prior) {
        put(&mut response.plan, name, Value::unknown());
        response
            .requires_replace
            .push(AttributePath::root().attribute(name));
    }
    // The first configuration after an import has removed nothing, although it may lack a value.
    if !memory.is_imported() {
        replace_for_elements(resource, request, response);
    }
}

/// Plans a replacement if an element loses a create-only value, unless it has requests of its own, which replace only it.
fn replace_for_elements(
    resource: &RestResource,
    request: &ModifyPlanRequest<'_>,
    response: &mut ModifyPlanResponse,
) {
    for attribute in resource.declaration.attributes {
        if !members::has_members(resource.declaration, attribute)
            && create_only::is_removed_from_element(attribute, request.config, request.prior)
        {
            let path = AttributePath::root().attribute(attribute.name);
            response.requires_replace.push(path);
        }
    }
}
