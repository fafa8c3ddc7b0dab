//! The types that manage no object: data sources, actions and ephemeral resources.

use super::binding::soft_delete;
use super::operation::{expressions, operation, path_parameters, poll};
use super::waiting::wait;
use super::{Reference, declared, digits, pairs, reference, slice, text, texts};
use gen_model::model::{self, Expires, Lookup};
use std::iter::once;

pub fn data_source(
    type_name: &str,
    source: &model::DataSource,
    attributes: declared::Attributes,
    arguments: declared::Attributes,
    hooks: Option<Reference<declared::Hooks>>,
) -> declared::DataSource {
    let source = &source.with_distinct_parameters();
    let (name, read) = (text(type_name), operation(&source.read));
    let mut built = match &source.lookup {
        Lookup::One => call!(DataSource::one(name, attributes, arguments, read)),
        Lookup::Many(list) => call!(DataSource::many(
            name,
            text(list),
            attributes,
            arguments,
            read
        )),
    };
    let list = source.search.as_ref().map(|search| &search.list);
    set_nonempty!(built.path_parameters(path_parameters(once(&source.read).chain(list))));
    let defaults = source.arguments.declared_defaults(&source.from_provider);
    set_nonempty!(built.from_provider(pairs(&defaults)));
    if let Some(search) = &source.search {
        let search = call!(search(operation(&search.list), texts(&search.by)));
        set!(built.found_by(reference(search)));
    }
    set_some!(built.soft_delete(source.soft_delete.as_ref().map(soft_delete)));
    set_nonempty!(built.expressions(expressions(&source.expressions())));
    set_some!(built.hooks(hooks));
    set_nonempty!(built.doc(text(&source.description)));
    built
}

pub fn action(
    type_name: &str,
    action: &model::Action,
    arguments: declared::Attributes,
) -> declared::Action {
    let request = operation(&action.call);
    let mut built = call!(Action::new(text(type_name), arguments, request));
    set_nonempty!(built.path_parameters(path_parameters([&action.call])));
    let defaults = action.arguments.declared_defaults(&action.from_provider);
    set_nonempty!(built.from_provider(pairs(&defaults)));
    set_nonempty!(built.waits(slice(action.waits.iter().map(wait))));
    set_nonempty!(built.polls(slice(action.polls.iter().map(poll))));
    set_nonempty!(built.expressions(expressions(&action.expressions())));
    set_some!(built.limit(action.limit.map(digits)));
    set_nonempty!(built.tells(texts(&action.tells)));
    set_nonempty!(built.deprecated(text(&action.deprecated)));
    set_nonempty!(built.doc(text(&action.description)));
    built
}

pub fn ephemeral(
    type_name: &str,
    ephemeral: &model::Ephemeral,
    attributes: declared::Attributes,
) -> declared::Ephemeral {
    let ephemeral = &ephemeral.with_distinct_parameters();
    let (open, renew, close) = (&ephemeral.open, &ephemeral.renew, &ephemeral.close);
    let mut built = call!(Ephemeral::new(text(type_name), attributes, operation(open)));
    set_some!(built.renew(renew.as_ref().map(operation)));
    set_some!(built.close(close.as_ref().map(operation)));
    set_nonempty!(built.path_parameters(path_parameters(once(open).chain(renew).chain(close))));
    let defaults = ephemeral
        .attributes
        .declared_defaults(&ephemeral.from_provider);
    set_nonempty!(built.from_provider(pairs(&defaults)));
    match &ephemeral.expires {
        Some(Expires::At(name)) => set!(built.expires(call!(expires_at(text(name))))),
        Some(Expires::In(name)) => set!(built.expires(call!(expires_in(text(name))))),
        None => {}
    }
    set_nonempty!(built.expressions(expressions(&ephemeral.expressions())));
    set_nonempty!(built.deprecated(text(&ephemeral.deprecated)));
    set_nonempty!(built.doc(text(&ephemeral.description)));
    built
}
