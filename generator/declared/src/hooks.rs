//! Declares the model's hooks as calls into the crate, once `gen test` has connected to one.

use super::{leak, slice, text};
use gen_model::model::{Provider, Resource};
use tfsdk_rest::declaration::{Hooks, Layout};
use tfsdk_rest::hooks::BeforeCall;
use tfsdk_rest::hooks::remote::{self, forward};

/// Whether the resource needs hooks that cannot run now. It works without those that only validate.
pub fn lacks_hooks(resource: &Resource) -> bool {
    !remote::is_connected() && resource.hooks.len() > resource.hooked_attributes("validate").len()
}

/// A layout with nothing but the hooks of attributes.
pub(crate) fn layout(type_name: &str, resource: &Resource) -> Option<Layout> {
    let is_hooked = remote::is_connected() && count_in_layout(resource) > 0;
    is_hooked.then(|| add_to_layout(Layout::of(text(type_name)), resource))
}

pub(crate) fn add_to_layout(layout: Layout, resource: &Resource) -> Layout {
    if !remote::is_connected() {
        return layout;
    }
    layout
        .validators(by_attribute(resource, "validate", forward::validate))
        .plan_modifiers(by_attribute(resource, "plan", forward::plan_attribute))
}

pub(crate) fn of_resource(resource: &Resource) -> Option<&'static Hooks> {
    if !remote::is_connected() || resource.hooks.len() == count_in_layout(resource) {
        return None;
    }
    let has = |point: &str| resource.hooks.iter().any(|hook| hook == point);
    let before = |point: &str| has(point).then_some::<BeforeCall>(forward::before_call);
    Some(leak(Hooks {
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

pub(crate) fn of_data_source(
    model: &Provider,
    name: &'static str,
    owner: &str,
) -> Option<&'static Hooks> {
    let hooks = of_resource(model.resources.get(owner)?)?;
    remote::share(name, text(owner));
    Some(hooks)
}

fn count_in_layout(resource: &Resource) -> usize {
    resource.hooked_attributes("validate").len() + resource.hooked_attributes("plan").len()
}

fn by_attribute<T: Copy>(
    resource: &Resource,
    point: &str,
    hook: T,
) -> &'static [(&'static str, T)] {
    let addresses = resource.hooked_attributes(point).into_iter();
    slice(addresses.map(|address| (text(address), hook)))
}
