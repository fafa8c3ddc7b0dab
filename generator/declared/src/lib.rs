//! Builds in memory the `tfsdk-rest` declaration that a model's generated crate holds as `static` data, so that `gen`
//! can run a provider without compiling it (`gen preview`, `gen install`, `gen test`).
//!
//! `calls` translates the model, here and for `gen-emit`, and `backend` makes those calls. `objects` and `hooks` supply what
//! a crate has in statics of its own.

#[macro_use]
mod backend;

mod calls;
mod hooks;
mod objects;

pub use hooks::lacks_hooks;

use backend::{declared, reference, slice, text};
use calls::binding::{Unused, binding};
use calls::resource::Parts;
use calls::stateless;
use gen_model::model;
use objects::Objects;
use std::collections::BTreeMap;
use tfsdk_rest::hooks::BeforeRequest;
use tfsdk_rest::observe::Codec;

/// Everything that the crate of `model` declares, except what [`hand_written`] lists.
pub fn provider(model: &model::Provider) -> &'static declared::Provider {
    with_layouts(model, hooks::full_layout, None)
}

/// The same without blocks and derived attributes, so that its values have the shape of the model's attributes.
pub fn flat_provider(model: &model::Provider) -> &'static declared::Provider {
    with_layouts(model, |_, _| None, None)
}

/// The flat provider with the hooks of attributes, and with `before_request`.
pub fn hooked_provider(
    model: &model::Provider,
    before_request: Option<BeforeRequest>,
) -> &'static declared::Provider {
    with_layouts(model, hooks::flat_layout, before_request)
}

type LayoutOf = fn(&str, &model::Resource) -> Option<declared::Layout>;

fn with_layouts(
    model: &model::Provider,
    layout_of: LayoutOf,
    before_request: Option<BeforeRequest>,
) -> &'static declared::Provider {
    let objects = &mut Objects::default();
    let endpoint = declared::Endpoint {
        default: text(&model.endpoint.default),
        environment: text(&model.endpoint.environment),
    };
    let new = declared::Provider::new(text(&model.name), text(&model.version), endpoint);
    let provider = calls::provider::with_settings(new, model, before_request)
        .resources(resources(model, layout_of, objects))
        .data_sources(each(&model.data_sources, |name, source| {
            let attributes = objects.shared(&source.attributes);
            let arguments = objects.attributes(&source.arguments);
            let hooks = hooks::of_data_source(model, name, &source.hooks_of);
            stateless::data_source(name, source, attributes, arguments, hooks)
        }))
        .actions(each(&model.actions, |name, action| {
            stateless::action(name, action, objects.shared(&action.arguments))
        }))
        .ephemeral_resources(each(&model.ephemeral, |name, ephemeral| {
            stateless::ephemeral(name, ephemeral, objects.shared(&ephemeral.attributes))
        }));
    reference(provider)
}

fn resources(
    model: &model::Provider,
    layout_of: LayoutOf,
    objects: &mut Objects,
) -> &'static [&'static declared::Resource] {
    let (unused_updates, deactivations) = (model.unused_updates(), model.deactivations());
    each(&model.resources, |name, resource| {
        let unused = Unused {
            updates: unused_updates.get(name).map(String::as_str),
            deactivation: deactivations.get(name).map(String::as_str),
        };
        let parts = Parts {
            layout: layout_of(name, resource).map(reference),
            ..flat_parts(resource, unused, objects)
        };
        calls::resource::resource(name, resource, Some(model), parts)
    })
}

fn flat_parts(resource: &model::Resource, unused: Unused<'_>, objects: &mut Objects) -> Parts {
    Parts {
        attributes: objects.shared(&resource.attributes),
        binding: reference(binding(resource, unused)),
        hooks: hooks::of_resource(resource),
        layout: None,
    }
}

/// The declaration of one resource.
pub fn resource(type_name: &str, resource: &model::Resource) -> &'static declared::Resource {
    let parts = flat_parts(resource, Unused::default(), &mut Objects::default());
    reference(calls::resource::resource(type_name, resource, None, parts))
}

/// The old provider to which this one forwards the types that it lacks, if the model names one.
pub fn beside(model: &model::Provider) -> Option<tfsdk_rest::Beside> {
    let old = model.extensions.beside.as_ref()?;
    Some(calls::provider::beside(old))
}

/// The codec of one resource, with its expressions.
pub fn codec(type_name: &str, resource: &model::Resource) -> Codec {
    Codec::new(self::resource(type_name, resource)).with_expressions()
}

/// The Rust code that the mapping refers to, which only the compiled crate can run.
pub fn hand_written(model: &model::Provider) -> Vec<String> {
    let hooked = model
        .resources
        .iter()
        .filter(|(_, resource)| !resource.hooks.is_empty());
    let mut all: Vec<_> = hooked
        .map(|(name, _)| format!("the hooks of `{name}`"))
        .collect();
    if model.extensions.before_request {
        all.push("the provider's `before_request` hook".to_owned());
    }
    for (kind, names) in [
        ("resource", &model.custom.resources),
        ("data source", &model.custom.data_sources),
        ("function", &model.custom.functions),
    ] {
        all.extend(names.iter().map(|name| format!("the {kind} `{name}`")));
    }
    all
}

fn each<M, D>(
    by_name: &BTreeMap<String, M>,
    mut convert: impl FnMut(&str, &M) -> D,
) -> &'static [&'static D] {
    slice(
        by_name
            .iter()
            .map(|(name, stated)| reference(convert(name, stated))),
    )
}
