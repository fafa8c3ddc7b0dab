//! Builds in memory the `tfsdk-rest` declaration that a model's generated crate holds as `static` data, so that `gen`
//! can run a provider without compiling it (`gen preview`, `gen install`, `gen test`).
//!
//! The runtime takes `&'static` data, so the helpers here (`leak`, `slice`, `text`) leak it until the program ends.
//! `tests/declared/` compares the result with the compiled declaration of each crate in `generated/`.
//!
//! | Question | Modules |
//! | --- | --- |
//! | How is the provider block declared? | `settings` |
//! | How is a type declared, with its attributes? | `types`, `attribute`, `layout` |
//! | How is a resource bound to its requests? | `binding`, `operation`, `paging`, `waiting` |
//! | How is an older state upgraded? | `state` |
//! | How does a hook reach the crate's code? | `hooks` |

/// Converts an enum of the model to the declaration's enum with the same variants.
macro_rules! same_variant {
    ($value:expr, $from:ident => $to:ident: $($variant:ident)+) => {
        match $value { $(model::$from::$variant => declared::$to::$variant,)+ }
    };
}

mod attribute;
mod binding;
mod hooks;
mod layout;
mod operation;
mod paging;
mod settings;
mod state;
mod types;
mod waiting;

pub use hooks::lacks_hooks;
pub use settings::beside;

use gen_model::model;
use std::collections::BTreeMap;
use tfsdk_rest::declaration as declared;
use tfsdk_rest::hooks::BeforeRequest;
use tfsdk_rest::observe::Codec;

/// Everything that the crate of `model` declares, except what [`hand_written`] lists.
pub fn provider(model: &model::Provider) -> &'static declared::Provider {
    leak(with_layouts(model, |name, resource| {
        resource
            .has_layout()
            .then(|| layout::layout(name, resource))
    }))
}

/// The same without blocks and derived attributes, so that its values have the shape of the model's attributes.
pub fn flat_provider(model: &model::Provider) -> &'static declared::Provider {
    leak(with_layouts(model, |_, _| None))
}

/// The flat provider with the hooks of attributes, and with `before_request`.
pub fn hooked_provider(
    model: &model::Provider,
    before_request: Option<BeforeRequest>,
) -> &'static declared::Provider {
    leak(declared::Provider {
        before_request,
        ..with_layouts(model, hooks::layout)
    })
}

fn with_layouts(
    model: &model::Provider,
    layout_of: fn(&str, &model::Resource) -> Option<declared::Layout>,
) -> declared::Provider {
    let objects = &mut attribute::Objects::default();
    let (unused_updates, deactivations) = (model.unused_updates(), model.deactivations());
    declared::Provider {
        resources: each(&model.resources, objects, |name, resource, objects| {
            let plain = types::resource(name, resource, objects);
            let binding = leak(declared::Binding {
                unused_updates: unused_updates.get(name).map(|all| text(all)),
                deactivation: deactivations.get(name).map(|call| text(call)),
                ..*plain.binding
            });
            declared::Resource {
                binding,
                layout: layout_of(name, resource).map(leak),
                default_values: slice(model.extensions.defaulted(name).map(text)),
                safeguards: model.own_safeguards(name).map(slice),
                forced_by: model
                    .cascades(name)
                    .map_or("", |cascades| text(&cascades.forced_by)),
                cascades: model.cascades(name).map_or(&[][..], binding::cascades),
                ..plain
            }
        }),
        data_sources: each(&model.data_sources, objects, |name, source, objects| {
            declared::DataSource {
                hooks: hooks::of_data_source(model, name, &source.hooks_of),
                ..types::data_source(name, source, objects)
            }
        }),
        actions: each(&model.actions, objects, types::action),
        ephemeral_resources: each(&model.ephemeral, objects, types::ephemeral),
        ..settings::provider(model)
    }
}

/// The declaration of one resource.
pub fn resource(type_name: &str, resource: &model::Resource) -> &'static declared::Resource {
    leak(types::resource(
        text(type_name),
        resource,
        &mut attribute::Objects::default(),
    ))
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
    all: &BTreeMap<String, M>,
    objects: &mut attribute::Objects,
    convert: impl Fn(&'static str, &M, &mut attribute::Objects) -> D,
) -> &'static [&'static D] {
    slice(
        all.iter()
            .map(|(name, one)| leak(convert(text(name), one, objects))),
    )
}

fn slice<T>(all: impl IntoIterator<Item = T>) -> &'static [T] {
    Box::leak(all.into_iter().collect())
}

fn leak<T>(value: T) -> &'static T {
    Box::leak(Box::new(value))
}

fn text(text: &str) -> &'static str {
    Box::leak(text.to_owned().into_boxed_str())
}

fn texts(values: &[String]) -> &'static [&'static str] {
    slice(values.iter().map(|value| text(value)))
}

fn pairs(all: &BTreeMap<String, String>) -> &'static [(&'static str, &'static str)] {
    let all = all.iter().map(|(from, to)| (text(from), text(to)));
    slice(all)
}
