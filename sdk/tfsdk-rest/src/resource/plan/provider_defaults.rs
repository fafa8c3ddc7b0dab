//! Plans the attributes that default to a provider argument (*scopes*), such as `project`, as if they were configured. An
//! *optional* scope is one that requests may omit. For a resource block without `project`:
//!
//! | Provider block | Prior state | Plan |
//! | --- | --- | --- |
//! | `"a"` | A new object | `"a"` |
//! | `"b"` | `"a"` | `"b"`, with a replacement if no update can change it |
//! | None, or unknown | `"a"` | Unchanged |
//! | None | A new object | An error, unless the scope is optional |
//! | `"a"` | Created without this optional scope | Unchanged |

use crate::client::Client;
use crate::client::parameters::is_optional;
use crate::declaration::Resource;
use crate::failure::Failure;
use crate::private_state::{Private, Record};
use crate::resource::lookup::in_list::in_path;
use crate::resource::{RestResource, write};
use crate::value::{changed, declared, member, put};
use crate::wire::request::Scopes;
use tfsdk::resource::{ModifyPlanRequest, ModifyPlanResponse};
use tfsdk::{AttributePath, Value};

enum Planned {
    Unchanged,
    Set(Value),
    SetAndReplace(Value),
}

/// Plans the provider's value for each scope that is not configured.
pub(crate) fn plan_scopes(
    resource: &RestResource,
    record: &Record,
    request: &ModifyPlanRequest<'_>,
    response: &mut ModifyPlanResponse,
) -> Result<(), Failure> {
    let Some(client) = resource.client.as_deref() else {
        return Ok(());
    };
    let is_destroy = response.plan.is_null();
    if is_destroy {
        return Ok(());
    }
    for (name, source) in resource.declaration.binding.from_provider {
        let configured = request.config.attribute(name);
        if configured.is_some_and(|value| !value.is_null()) {
            continue;
        }
        match plan_scope(
            resource.declaration,
            client,
            record,
            request.prior,
            name,
            source,
        )? {
            Planned::Unchanged => {}
            Planned::Set(value) => put(&mut response.plan, name, value),
            Planned::SetAndReplace(value) => {
                response
                    .requires_replace
                    .push(AttributePath::root().attribute(*name));
                put(&mut response.plan, name, value);
            }
        }
    }
    Ok(())
}

/// Plans the attribute `name`, which defaults to the provider argument `source`.
fn plan_scope(
    declaration: &'static Resource,
    client: &Client,
    record: &Record,
    prior_state: &Value,
    name: &'static str,
    source: &'static str,
) -> Result<Planned, Failure> {
    let is_new = prior_state.is_null();
    let prior = prior_state.attribute(name).unwrap_or(&Value::Null);
    // An object that was created without an optional scope stays without it: nothing shows that it is in the provider's
    // default project, for example.
    let was_unset = prior.is_null() || record.unset_scopes.contains(name);
    if is_optional(source) && was_unset && !is_new {
        return Ok(Planned::Unchanged);
    }
    let create = declaration.binding.create.as_ref();
    let is_in_path = create.is_some_and(|create| in_path(declaration, create).contains(&name));
    let default = client
        .parameters()
        .value(declaration.attributes, name, source)?;
    if default.is_null() {
        // The provider block has no value. An existing object can do without one, unless its path needs it.
        let is_needed = is_new || is_in_path;
        if is_needed && prior.is_null() && !is_optional(source) {
            return Err(client.parameters().missing(name, source));
        }
        return Ok(Planned::Unchanged);
    }
    if prior.is_null() {
        return Ok(Planned::Set(default));
    }
    // The provider's value is not known yet, and so neither is the need for a replacement. The next plan decides.
    if default.is_unknown() {
        return Ok(Planned::Unchanged);
    }
    // Outside a path, another spelling of the same value is no change.
    let attribute = declared(declaration.attributes, name);
    if !is_in_path && attribute.is_some_and(|attribute| !changed(attribute, &default, prior)) {
        return Ok(Planned::Unchanged);
    }
    let is_create_only = is_in_path || attribute.is_none_or(|attribute| attribute.replaces);
    if is_create_only && *prior != default {
        return Ok(Planned::SetAndReplace(default));
    }
    Ok(Planned::Set(default))
}

/// Records which optional scopes of the read a new or imported `object` lacks. The state cannot show that later,
/// because responses may fill those attributes in.
pub(crate) fn note_unset_scopes(resource: &RestResource, object: &Value) {
    let declaration = resource.declaration;
    let Some(read) = &declaration.binding.read else {
        return;
    };
    for (name, source) in declaration.binding.from_provider {
        let value = member(object, name);
        let is_unset = value.is_null() || value.is_unknown();
        if is_optional(source)
            && is_unset
            && write::parameters(declaration, read).any(|parameter| parameter == *name)
        {
            resource
                .private
                .get()
                .unset_scopes
                .insert((*name).to_owned());
        }
    }
}

/// A scope that an update configures no longer counts as unset.
pub(crate) fn note_configured_scopes(private: &Private, config: &Value) {
    let unset = &mut private.get().unset_scopes;
    unset.retain(|name| member(config, name).is_null());
}

/// What a poll or a probe needs to send the same scopes as the resource's own requests.
pub(crate) fn scopes(resource: &RestResource) -> Scopes {
    let binding = resource.declaration.binding;
    let create_and_read = binding.create.as_ref().zip(binding.read.as_ref());
    Scopes {
        from_provider: binding.from_provider,
        create_and_read: create_and_read.map(Into::into),
        polls: resource.declaration.binding.polls,
    }
}
