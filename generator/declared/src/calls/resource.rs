//! A `Resource` with the upgrades of its state, and its `Layout`.

use super::{Reference, Slice, Text, declared, pairs, slice, text, texts};
use gen_model::model::{self, Migration};

/// What a `Resource` refers to.
pub struct Parts {
    pub attributes: declared::Attributes,
    pub binding: Reference<declared::Binding>,
    pub hooks: Option<Reference<declared::Hooks>>,
    pub layout: Option<Reference<declared::Layout>>,
}

/// Without its `provider`, the resource has no default values, safeguards or cascades.
pub fn resource(
    type_name: &str,
    resource: &model::Resource,
    provider: Option<&model::Provider>,
    parts: Parts,
) -> declared::Resource {
    let mut built = call!(Resource::new(
        text(type_name),
        parts.attributes,
        parts.binding
    ));
    built = with_history(built, resource);
    set_some!(built.hooks(parts.hooks));
    set_some!(built.layout(parts.layout));
    if let Some(provider) = provider {
        built = with_provider_settings(built, type_name, provider);
    }
    set_nonempty!(built.deprecated(text(&resource.deprecated)));
    set_nonempty!(built.doc(text(&resource.description)));
    built
}

fn with_history(mut built: declared::Resource, resource: &model::Resource) -> declared::Resource {
    let version = resource.schema_version;
    set_if!(version != 0, built.schema_version(version));
    let upgrades = resource.state.upgrades.iter();
    let upgrades = upgrades.map(|upgrade| (upgrade.version, slice(upgrade.steps().map(migration))));
    set_nonempty!(built.upgrades(slice(upgrades)));
    set_nonempty!(built.moved_from(texts(&resource.state.moved_from)));
    built
}

fn migration(step: &Migration) -> declared::Migration {
    let path = text(step.source());
    match step {
        Migration::Move { to, .. } => call!(Migration::Move(path, text(to))),
        Migration::Drop(_) => call!(Migration::Drop(path)),
        Migration::Wrap(_) => call!(Migration::Wrap(path)),
        Migration::Unwrap(_) => call!(Migration::Unwrap(path)),
        Migration::ToString(_) => call!(Migration::ToString(path)),
        Migration::ToInteger(_) => call!(Migration::ToInteger(path)),
        Migration::ToNumber(_) => call!(Migration::ToNumber(path)),
        Migration::ToBoolean(_) => call!(Migration::ToBoolean(path)),
        Migration::Translate { values, .. } => call!(Migration::Translate(path, pairs(values))),
        Migration::ToMap { key, .. } => call!(Migration::ToMap(path, text(key))),
        Migration::ToList { key, .. } => call!(Migration::ToList(path, text(key))),
    }
}

fn with_provider_settings(
    mut built: declared::Resource,
    type_name: &str,
    provider: &model::Provider,
) -> declared::Resource {
    let defaulted = provider.extensions.defaulted(type_name);
    set_nonempty!(built.default_values(slice(defaulted.map(text))));
    set_some!(built.safeguards(provider.own_safeguards(type_name).map(slice)));
    if let Some(cascades) = provider.cascades(type_name) {
        let children = cascades.children.iter().map(|child| {
            let link = (text(&child.attribute), text(&child.parent_attribute));
            call!(cascade(text(&child.resource), link, pairs(&child.scope)))
        });
        set!(built.cascades(text(&cascades.forced_by), slice(children)));
    }
    built
}

/// How Terraform sees a resource, with the hooks of its attributes by their addresses.
pub fn layout(
    type_name: &str,
    resource: &model::Resource,
    validators: Slice<(Text, declared::Validate)>,
    plan_modifiers: Slice<(Text, declared::PlanAttribute)>,
) -> declared::Layout {
    let state = &resource.state;
    let blocks = state.blocks.iter().map(|(address, nesting)| {
        let nesting = same_variant!(nesting, Nesting => Nesting: Single List Set);
        (text(address), nesting)
    });
    let mut built = call!(Layout::of(text(type_name)));
    set_nonempty!(built.blocks(slice(blocks)));
    set_nonempty!(built.derived(pairs(&state.derived)));
    set_nonempty!(built.validators(validators));
    set_nonempty!(built.plan_modifiers(plan_modifiers));
    if let Some(library) = state.takes_over {
        let library = same_variant!(library, Predecessor => Predecessor: SdkV2 Framework);
        set!(built.takes_over(library));
    }
    built
}
