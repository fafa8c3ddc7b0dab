//! Checks whether any request uses a security scheme, to report credentials that would never be sent.

use crate::declaration::{Operation, Provider};

/// Whether a request would have the scheme `name`. Hand-written types may send any request.
pub(super) fn is_ever_sent(declaration: &Provider, name: &str) -> bool {
    let has_it = |signing: &[&[&str]]| signing.iter().any(|names| names.contains(&name));
    let is_usual = declaration.signing.is_empty() || has_it(declaration.signing);
    let mut all = operations(declaration).peekable();
    declaration.custom.is_some()
        || all.peek().is_none()
        || all.any(|operation| !operation.anonymous && (is_usual || has_it(operation.signing)))
}

fn operations(declaration: &Provider) -> impl Iterator<Item = &Operation> {
    let resources = declaration.resources.iter().flat_map(|resource| {
        let own = resource.binding;
        let steps = [&own.create, &own.read, &own.update, &own.delete, &own.list];
        let then = own.then.iter().map(|then| then.operation());
        steps.into_iter().flatten().chain(own.find).chain(then)
    });
    let sources = declaration.data_sources.iter().flat_map(|source| {
        let search = source.search.map(|search| &search.list);
        search.into_iter().chain([&source.read])
    });
    let actions = declaration.actions.iter().map(|action| &action.call);
    let ephemeral = declaration.ephemeral_resources.iter();
    let ephemeral = ephemeral.flat_map(|one| one.renew.iter().chain(&one.close).chain([&one.open]));
    resources.chain(sources).chain(actions).chain(ephemeral)
}
