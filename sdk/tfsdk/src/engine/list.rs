//! Runs a list resource for `terraform query`, and checks each result before it is streamed to Terraform.

use super::faults::Faults;
use super::{Target, guard, identity, stored};
use crate::diagnostics::visible;
use crate::list_resource::{ListItem, ListRequest, ListResource, ListResults};
use crate::schema::Schema;
use crate::timeouts::{Limit, Operation};
use crate::{AttributePath, Diagnostics, Value};

/// Runs `ListResource::list` within its timeout. A panic or timeout is sent as the last result.
pub(crate) async fn run(
    type_name: &str,
    schema: &Schema,
    resource: &dyn ListResource,
    request: ListRequest<'_>,
    mut results: ListResults,
) {
    let default = guard::timeout(type_name, || resource.time_limit());
    let limit = Limit::of(default, Operation::List, &schema.block, request.config);
    let limited = request.context.within(limit.as_ref());
    let request = ListRequest {
        context: &limited,
        ..request
    };
    let work = resource.list(request, &mut results);
    if let Err(failure) = guard::run_within(limit, type_name, "listing objects", work).await {
        let _ = results.report(failure).await;
    }
}

/// Checks one result, and fills in its identity and display name if they are missing. `target` is the managed resource
/// type.
pub(crate) fn checked(target: &Target<'_>, include_resource: bool, item: ListItem) -> ListItem {
    let ListItem {
        mut display_name,
        identity: given,
        resource,
        mut diagnostics,
    } = item;
    let is_message = given.is_null() && resource.is_none() && !diagnostics.is_empty();
    if is_message || diagnostics.has_errors() {
        return ListItem {
            diagnostics,
            ..ListItem::default()
        };
    }
    let resource = resource.map(|state| stored::storable(target.members(), state));
    let identity = match (target.identity.schema, &resource) {
        (Some(schema), Some(state)) if given.is_null() => {
            schema.of_state(state).unwrap_or_default()
        }
        _ => given,
    };
    diagnostics.extend(faults(
        target,
        &identity,
        resource.as_ref(),
        include_resource,
    ));
    if diagnostics.has_errors() {
        return ListItem {
            diagnostics,
            ..ListItem::default()
        };
    }
    if display_name.is_empty() {
        display_name = name_of(&identity);
    }
    // It is shown on a terminal and may come from an API.
    display_name = visible(display_name);
    ListItem {
        display_name,
        identity,
        resource: resource.filter(|_| include_resource),
        diagnostics,
    }
}

fn faults(
    target: &Target<'_>,
    identity: &Value,
    resource: Option<&Value>,
    include_resource: bool,
) -> Diagnostics {
    let Some(schema) = target.identity.schema else {
        return no_identity(target.type_name);
    };
    let mut diagnostics = identity::check_complete(target.type_name, schema, identity);
    match resource.filter(|_| include_resource) {
        Some(state) if state.is_null() => diagnostics.extend(missing_state(target.type_name)),
        Some(state) => diagnostics.extend(stored::check_known(target, state)),
        None if include_resource => diagnostics.extend(missing_state(target.type_name)),
        None => {}
    }
    diagnostics
}

fn missing_state(type_name: &str) -> Diagnostics {
    let mut faults = Faults::new(type_name, "The provider returned an invalid list");
    let what =
        "Terraform requested full resources, but the provider returned a result without its state.";
    faults.at_path(AttributePath::root(), what);
    faults.diagnostics
}

/// The error for a list resource whose managed resource type is missing or has no identity.
pub(crate) fn no_identity(type_name: &str) -> Diagnostics {
    let mut faults = Faults::new(type_name, "The provider has an invalid list resource");
    let what =
        "a list resource requires a managed resource type with the same name and an identity.";
    faults.at_path(AttributePath::root(), what);
    faults.diagnostics
}

/// The default display name: the identity's non-null values.
fn name_of(identity: &Value) -> String {
    let parts: Vec<_> = identity
        .as_object()
        .into_iter()
        .flatten()
        .filter(|(_, value)| !value.is_null())
        .map(|(_, value)| {
            value
                .as_str()
                .map_or_else(|| value.describe(), str::to_owned)
        })
        .collect();
    parts.join(", ")
}
