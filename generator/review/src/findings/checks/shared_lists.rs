//! Do the create and the delete leave other people's objects alone?

use super::words;
use crate::audit::finding::listed;
use crate::audit::subject::Subject;
use crate::audit::{Finding, Kind, Repair};
use crate::fit::{Role, is_described};
use crate::lexicon::{first_sentence, split, writes};
use crate::model::{self, Attribute, Method};
use gen_input::mapping::keys::ResourceKey;
use tfsdk_conventions::id;
use tfsdk_conventions::suggestion::Value;

pub fn check(subject: &Subject<'_>) -> Vec<Finding> {
    Vec::from_iter(shared_list(subject).into_iter().chain(deletes_all(subject)))
}

/// The resource is nothing but lists of named objects, which its create replaces as a whole.
fn shared_list(subject: &Subject<'_>) -> Option<Finding> {
    let resource = subject.resource;
    let create = subject.create;
    let read = subject.step(Role::Read)?;
    let is_replaced = create.call.method == Method::Put && create.call.path == read.call.path;
    let is_replaced = is_replaced && !writes::only_adds(create.documented);
    // The list of one parent belongs to whoever manages that parent.
    let is_global = create
        .call
        .path_parameters
        .keys()
        .all(|name| words::is_scope(name));
    if !is_replaced
        || !is_global
        || resource.operations.delete.is_some()
        || !resource.owns_listed.is_empty()
    {
        return None;
    }
    let arguments = subject
        .members
        .iter()
        .filter(|one| one.outer.is_empty() && one.is_sent_argument());
    let arguments = Vec::from_iter(arguments);
    if arguments.is_empty()
        || !arguments
            .iter()
            .all(|one| has_named_elements(one.attribute))
    {
        return None;
    }
    let names = Vec::from_iter(arguments.iter().map(|one| one.name));
    let message = format!(
        "`{}` replaces all of {}, so a create removes the elements that Terraform did not add",
        create.documented.call(),
        listed(&names)
    );
    let finding = Finding::new(Kind::ListShared, "", &create.documented.position, message);
    let keys = arguments.iter().map(|one| configurable_key(one.attribute));
    let Some(keys) = keys.collect::<Option<Vec<&str>>>() else {
        return Some(finding);
    };
    let settings = names.iter().zip(keys).map(|(name, key)| {
        let order = Value::object([("key", key.into())]);
        (
            *name,
            Value::object([("own", "listed".into()), ("order", order)]),
        )
    });
    Some(finding.repaired_by([Repair::entry(
        ResourceKey::Attributes,
        Value::object(settings),
    )]))
}

fn has_named_elements(list: &Attribute) -> bool {
    id::NATURAL
        .iter()
        .any(|key| element_member(list, key).is_some())
}

/// The member by which a configuration can name its elements. If `name` is computed, that may be `id`.
fn configurable_key(list: &Attribute) -> Option<&'static str> {
    let mut keys = id::NATURAL.iter().chain(id::KEYS).copied();
    keys.find(|key| element_member(list, key).is_some_and(|member| member.presence.is_argument()))
}

fn element_member<'a>(list: &'a Attribute, name: &str) -> Option<&'a Attribute> {
    let (model::Kind::List(element) | model::Kind::Set(element)) = &list.kind else {
        return None;
    };
    element.object()?.get(name)
}

/// The create adds to a collection, and the delete goes to that collection without naming anything in it.
fn deletes_all(subject: &Subject<'_>) -> Option<Finding> {
    let create = subject.create;
    let delete = subject.step(Role::Delete)?;
    let documented = delete.documented;
    let names_object = delete.call.path != create.call.path
        || create.call.path.ends_with('}')
        || delete
            .call
            .query
            .values()
            .any(|one| one.attribute().is_some())
        || !matches!(delete.call.body, model::Body::ByMethod | model::Body::None);
    if names_object || create.call.method != Method::Post || !writes::only_adds(create.documented) {
        return None;
    }
    let texts = [&documented.summary, &documented.description];
    let says_all = texts.iter().any(|text| {
        split(first_sentence(text))
            .iter()
            .take(3)
            .any(|word| word == "all")
    });
    if !says_all && !is_described(&delete.request(subject.api)) {
        return None;
    }
    let message = format!(
        "`{}` is sent without saying what to remove, so a destroy fails or also removes what Terraform did not add",
        documented.call()
    );
    Some(Finding::new(
        Kind::ListShared,
        "delete",
        &documented.position,
        message,
    ))
}
