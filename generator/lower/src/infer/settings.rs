//! Recognises writable settings and links that a large provider would not offer as resources, such as personal
//! preferences and single switches. `candidates` holds them back.

use super::paths::Paths;
use super::request_fields::RequestFields;
use super::{Form, Proposal, is_single, names, path, wording};
use crate::lexicon::scopes;
use crate::model::Fact;
use crate::naming::fold;
use crate::openapi::{Api, Method, Operation};
use std::collections::BTreeSet;

/// If the proposal is such a setting: the rule name of the doubt, and a phrase that describes the create.
pub fn doubt(
    api: &Api,
    paths: &Paths<'_>,
    proposal: &Proposal,
    create: usize,
) -> Option<(&'static str, &'static str)> {
    let (operation, object_path) = (&api.operations[create], path(api, proposal));
    let key = paths.key(object_path);
    let is_setting = proposal.form == Form::Singleton || proposal.is(Fact::Association);
    let is_permanent = proposal.delete.is_none()
        && paths
            .below(&key)
            .is_none_or(|items| !items.contains_key(&Method::Delete))
        && !proposal.is(Fact::WholeSet);
    if is_setting && is_personal(operation, object_path) {
        Some((
            "create.personal",
            "changes a preference of the authenticated user",
        ))
    } else if proposal.form == Form::Singleton && is_permanent && takes_one_scalar(api, operation) {
        Some((
            "create.switch",
            "sets one value that cannot be deleted, which `then` and `read` can add to its parent",
        ))
    } else if proposal.form == Form::Singleton
        && proposal.is(Fact::Assembled)
        && operation.request.is_none()
    {
        Some((
            "create.switch",
            "switches on a setting of another object, and takes no values",
        ))
    } else if is_permanent && operation.path == object_path && is_command(api, proposal, create) {
        Some((
            Fact::Command.rule(),
            "takes instructions that the read does not return",
        ))
    } else if is_permanent
        && proposal.form == Form::Item
        && operation.path == object_path
        && wording::only_updates(operation)
    {
        Some((
            "create.only_updates",
            "updates objects that it cannot create or delete",
        ))
    } else if proposal.form == Form::Singleton && is_one_of_the_items(paths, &key) {
        Some(("create.alias", "addresses one object of another resource"))
    } else {
        None
    }
}

/// Whether the path is the authenticated user's own: `/user/blocks/{name}`, `/profile`, or a subscription.
pub(super) fn is_personal(create: &Operation, path: &str) -> bool {
    let mut segments = path.split('/').take_while(|one| !one.contains('{'));
    let segment = segments.find(|one| scopes::PERSONAL_SEGMENTS.contains(one));
    let noun = names::noun_of(path);
    segment.is_some_and(|segment| !path.contains(&format!("/{segment}/{{")))
        || create.summary.contains("authenticated user")
        || noun.ends_with("subscription") && create.method == Method::Put
}

fn takes_one_scalar(api: &Api, create: &Operation) -> bool {
    super::flat_request(api, create).is_some_and(|request| { matches!(request.properties(), [only] if is_single(&super::flat(api, &only.schema).shape))
    })
}

/// Whether the read returns less than half of the request's properties, at the top or one level down.
fn is_command(api: &Api, proposal: &Proposal, create: usize) -> bool {
    let Some(response) = proposal
        .read
        .and_then(|read| api.operations[read].success())
    else {
        return false;
    };
    let response = super::flat(api, response);
    let reply = api.operations[create]
        .success()
        .map(|schema| super::flat(api, schema));
    // A write with the same response as the read has stored its request, even under other names.
    if proposal.is(Fact::Assembled)
        && reply.is_some_and(|reply| reply.properties().len() == response.properties().len())
    {
        return false;
    }
    let mut returned = BTreeSet::new();
    for property in response.properties() {
        let inner = super::flat(api, &property.schema);
        returned.extend(
            inner
                .properties()
                .iter()
                .chain([property])
                .map(|one| fold(&one.name)),
        );
    }
    let taken = RequestFields::of(api, create);
    let unread = taken
        .fields()
        .iter()
        .filter(|name| !returned.contains(&fold(name)));
    taken.fields().len() > 1 && unread.count() * 2 > taken.fields().len()
}

/// `/projects/default` beside `/projects/{id}`.
fn is_one_of_the_items(paths: &Paths<'_>, key: &str) -> bool {
    key.rsplit_once('/').is_some_and(|(collection, last)| {
        scopes::ITEM_ALIASES.contains(&last)
            && paths.at(collection, Method::Post).is_some()
            && paths.below(collection).is_some()
    })
}
