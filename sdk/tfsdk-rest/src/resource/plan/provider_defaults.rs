//! Plans the attributes that default to a provider argument, such as `project`, as if they were configured.

use crate::client::parameters::is_optional;
use crate::failure::Failure;
use crate::private_state::{Private, Record};
use crate::resource::lookup::in_list::in_path;
use crate::resource::{RestResource, write};
use crate::value::{changed, declared, member, put};
use crate::wire::request::Scopes;
use tfsdk::resource::{ModifyPlanRequest, ModifyPlanResponse};
use tfsdk::{AttributePath, Value};

pub(crate) fn scopes(resource: &RestResource) -> Scopes {
    let binding = resource.declaration.binding;
    let both = binding.create.as_ref().zip(binding.read.as_ref());
    Scopes {
        from_provider: binding.from_provider,
        create_and_read: both.map(Into::into),
        polls: resource.options.polls,
    }
}

/// Records the optional scopes of the read that `object`, a new or imported one, lacks. Responses may fill them in.
pub(crate) fn note_unset_scopes(resource: &RestResource, object: &Value) {
    let binding = resource.declaration.binding;
    for (name, source) in binding.from_provider {
        let value = member(object, name);
        let mut reads = binding.read.iter();
        if is_optional(source)
            && (value.is_null() || value.is_unknown())
            && reads.any(|read| {
                write::parameters(resource.declaration, read).any(|parameter| parameter == *name)
            })
        {
            resource
                .private
                .get()
                .unset_scopes
                .insert((*name).to_owned());
        }
    }
}

pub(crate) fn note_configured_scopes(private: &Private, config: &Value) {
    let unset = &mut private.get().unset_scopes;
    unset.retain(|name| member(config, name).is_null());
}

/// Plans the provider's value for each such attribute that is not configured. Without one, the prior value stays,
/// and so does the lack of an optional one.
pub(crate) fn plan_provided(
    resource: &RestResource,
    record: &Record,
    request: &ModifyPlanRequest<'_>,
    response: &mut ModifyPlanResponse,
) -> Result<(), Failure> {
    let declaration = resource.declaration;
    let from = declaration.binding.from_provider;
    let Some(client) = resource.client.as_deref().filter(|_| !from.is_empty()) else {
        return Ok(());
    };
    if response.plan.is_null() {
        return Ok(());
    }
    let parameters = client.parameters();
    for (name, source) in from {
        let of = |object: &Value| object.attribute(name).cloned().unwrap_or_default();
        if !of(request.config).is_null() {
            continue;
        }
        let prior = of(request.prior);
        // The object was created without this scope, and no request shows that it is in the default one.
        let is_unset = prior.is_null() || record.unset_scopes.contains(*name);
        if is_optional(source) && is_unset && !request.prior.is_null() {
            continue;
        }
        let mut create = declaration.binding.create.iter();
        let is_in_path = create.any(|one| in_path(declaration, one).contains(name));
        let value = parameters.value(declaration.attributes, name, source)?;
        match (value.is_null(), prior.is_null()) {
            (true, true) if !is_optional(source) && (request.prior.is_null() || is_in_path) => {
                return Err(parameters.missing(name, source));
            }
            (true, _) => continue,
            (false, _) => {}
        }
        // It is not known yet whether the object must be replaced, so the next plan decides.
        if value.is_unknown() && !prior.is_null() {
            continue;
        }
        let attribute = declared(declaration.attributes, name);
        let is_same = attribute.is_some_and(|one| !changed(one, &value, &prior));
        if is_same && !prior.is_null() && !is_in_path {
            continue;
        }
        let is_fixed = is_in_path || attribute.is_none_or(|one| one.replaces);
        if is_fixed && !prior.is_null() && prior != value {
            let path = AttributePath::root().attribute(*name);
            response.requires_replace.push(path);
        }
        put(&mut response.plan, name, value);
    }
    Ok(())
}
