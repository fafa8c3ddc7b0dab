//! Declares the model's hooks as calls into the crate, once `gen test` has connected to one.

use crate::backend::{reference, slice, text};
use crate::calls;
use gen_model::model::{Provider, Resource};
use tfsdk_rest::declaration::{Hooks, Layout};
use tfsdk_rest::hooks::BeforeCall;
use tfsdk_rest::hooks::remote::{self, forward};

/// Whether the resource needs hooks that cannot run now. It works without those that only validate.
pub fn lacks_hooks(resource: &Resource) -> bool {
    !remote::is_connected() && resource.hooks.len() > resource.hooked_attributes("validate").len()
}

/// The resource's layout if it has one, with the hooks of its attributes.
pub(crate) fn full_layout(type_name: &str, resource: &Resource) -> Option<Layout> {
    resource.has_layout().then(|| {
        calls::resource::layout(
            type_name,
            resource,
            by_attribute(resource, "validate", forward::validate),
            by_attribute(resource, "plan", forward::plan_attribute),
        )
    })
}

/// A layout with nothing but the hooks of attributes.
pub(crate) fn flat_layout(type_name: &str, resource: &Resource) -> Option<Layout> {
    let is_hooked = remote::is_connected() && count_in_layout(resource) > 0;
    is_hooked.then(|| {
        Layout::of(text(type_name))
            .validators(by_attribute(resource, "validate", forward::validate))
            .plan_modifiers(by_attribute(resource, "plan", forward::plan_attribute))
    })
}

pub(crate) fn of_resource(resource: &Resource) -> Option<&'static Hooks> {
    if !remote::is_connected() || resource.hooks.len() == count_in_layout(resource) {
        return None;
    }
    let has = |point: &str| resource.hooks.iter().any(|hook| hook == point);
    let before = |point: &str| has(point).then_some::<BeforeCall>(forward::before_call);
    Some(reference(Hooks {
        plan: has("plan").then_some(forward::plan),
        before_create: before("before_create"),
        before_update: before("before_update"),
        before_delete: before("before_delete"),
        before_read: before("before_read"),
        before_list: before("before_list"),
        before_then: before("before_then"),
        after_read: has("after_read").then_some(forward::after_read),
        after_delete: has("after_delete").then_some(forward::after_delete),
        encode: by_attribute(resource, "encode", forward::convert),
        decode: by_attribute(resource, "decode", forward::convert),
    }))
}

pub(crate) fn of_data_source(model: &Provider, name: &str, owner: &str) -> Option<&'static Hooks> {
    let hooks = of_resource(model.resources.get(owner)?)?;
    remote::share(text(name), text(owner));
    Some(hooks)
}

fn count_in_layout(resource: &Resource) -> usize {
    resource.hooked_attributes("validate").len() + resource.hooked_attributes("plan").len()
}

/// Empty until a crate is connected.
fn by_attribute<T: Copy>(
    resource: &Resource,
    point: &str,
    hook: T,
) -> &'static [(&'static str, T)] {
    if !remote::is_connected() {
        return &[];
    }
    let addresses = resource.hooked_attributes(point).into_iter();
    slice(addresses.map(|address| (text(address), hook)))
}
