//! Converts the model's resources, data sources, actions and ephemeral resources to the runtime's declarations.

use super::attribute::Objects;
use super::binding::{binding, soft_delete};
use super::operation::{operation, path_parameters, polls};
use super::{leak, pairs, slice, state, text, texts, waiting};
use gen_model::model;
use std::iter::once;
use std::time::Duration;
use tfsdk_rest::declaration as declared;

pub(crate) fn resource(
    type_name: &'static str,
    resource: &model::Resource,
    objects: &mut Objects,
) -> declared::Resource {
    let attributes = objects.shared(&resource.attributes);
    let mut plain = declared::Resource::new(type_name, attributes, leak(binding(resource)));
    plain.hooks = super::hooks::of_resource(resource);
    state::with_history(plain, resource)
        .doc(text(&resource.description))
        .deprecated(text(&resource.deprecated))
}

pub(crate) fn data_source(
    type_name: &'static str,
    source: &model::DataSource,
    objects: &mut Objects,
) -> declared::DataSource {
    let distinct = source.with_distinct_parameters();
    let search = distinct.search.as_ref();
    declared::DataSource {
        type_name,
        lookup: match &source.lookup {
            model::Lookup::One => declared::Lookup::One,
            model::Lookup::Many(name) => declared::Lookup::Many(text(name)),
        },
        attributes: objects.shared(&source.attributes),
        arguments: objects.attributes(&source.arguments),
        read: operation(&distinct.read),
        path_parameters: path_parameters(once(&distinct.read).chain(search.map(|own| &own.list))),
        from_provider: pairs(&source.arguments.declared_defaults(&source.from_provider)),
        search: search.map(|own| leak(declared::search(operation(&own.list), texts(&own.by)))),
        soft_delete: source.soft_delete.as_ref().map(soft_delete),
        hooks: None,
        expressions: pairs(&source.expressions()),
        doc: text(&source.description),
    }
}

pub(crate) fn action(
    type_name: &'static str,
    action: &model::Action,
    objects: &mut Objects,
) -> declared::Action {
    declared::Action {
        type_name,
        arguments: objects.shared(&action.arguments),
        call: operation(&action.call),
        path_parameters: path_parameters([&action.call]),
        from_provider: pairs(&action.arguments.declared_defaults(&action.from_provider)),
        waits: slice(action.waits.iter().map(waiting::wait)),
        limit: action.limit.map(Duration::from_secs),
        expressions: pairs(&action.expressions()),
        polls: polls(&action.polls),
        tells: texts(&action.tells),
        doc: text(&action.description),
        deprecated: text(&action.deprecated),
    }
}

pub(crate) fn ephemeral(
    type_name: &'static str,
    one: &model::Ephemeral,
    objects: &mut Objects,
) -> declared::Ephemeral {
    let calls = one.with_distinct_parameters();
    declared::Ephemeral {
        type_name,
        attributes: objects.shared(&one.attributes),
        open: operation(&calls.open),
        renew: calls.renew.as_ref().map(operation),
        close: calls.close.as_ref().map(operation),
        path_parameters: path_parameters(once(&calls.open).chain(&calls.renew).chain(&calls.close)),
        from_provider: pairs(&one.attributes.declared_defaults(&one.from_provider)),
        expressions: pairs(&one.expressions()),
        expires: one.expires.as_ref().map(|expires| match expires {
            model::Expires::At(name) => declared::expires_at(text(name)),
            model::Expires::In(name) => declared::expires_in(text(name)),
        }),
        doc: text(&one.description),
        deprecated: text(&one.deprecated),
    }
}
