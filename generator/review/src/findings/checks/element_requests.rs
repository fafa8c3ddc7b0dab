//! The `members` that end the replacement of an object for a list, if operations below it add, change and remove single
//! objects of that list.

use crate::audit::Repair;
use crate::audit::subject::{Member, Subject, pointer};
use crate::model::{Attribute, AttributeMap, Fact, Kind, Presence, Resource, Returned, Validator};
use crate::naming::{fold, singular};
use crate::openapi::{Method, Operation};
use gen_input::mapping::keys::ResourceKey;
use tfsdk_conventions::Template;
use tfsdk_conventions::id;
use tfsdk_conventions::suggestion::Value;

/// The operations at `/racks/{id}/shelves` and at `/racks/{id}/shelves/{shelf}`.
struct Requests<'a> {
    list: Option<&'a Operation>,
    add: &'a Operation,
    update: Option<&'a Operation>,
    remove: &'a Operation,
}

/// The repairs for `list`, the likeliest first. `write` is at the URL of the list, or at that of an element.
pub fn repairs(subject: &Subject<'_>, list: &Member<'_>, write: &Operation) -> Vec<Repair> {
    let collection = match shape(&write.path).strip_suffix("/{}") {
        Some(collection) => collection.to_owned(),
        None => shape(&write.path),
    };
    let members = match &list.attribute.kind {
        Kind::List(element) | Kind::Set(element) => element.object(),
        _ => None,
    };
    let found =
        members.and_then(|members| Some((members, key(members)?, requests(subject, &collection)?)));
    let Some((members, key, requests)) = found.filter(|_| !is_managed(subject, list, &collection))
    else {
        return Vec::new();
    };
    let parameter = fold(requests.remove.path.rsplit('{').next().unwrap_or_default());
    let assigned = id::OPAQUE.iter().find_map(|name| members.get(*name));
    let id = assigned
        .filter(|_| !parameter.ends_with(&fold(&key.wire)))
        .unwrap_or(key);
    let is_unread = list.attribute.returned == Returned::Never;
    let call = |operation: Option<&Operation>| operation.map(Operation::call);
    let entry = |id: Option<&Attribute>| {
        let settings = [
            ("list", call(requests.list.filter(|_| is_unread))),
            ("key", Some(key.wire.clone())),
            ("id", id.map(|id| id.wire.clone())),
            ("add", call(Some(requests.add))),
            ("update", call(requests.update)),
            ("remove", call(Some(requests.remove))),
        ];
        let settings = settings.into_iter();
        let settings = settings.filter_map(|(key, text)| Some((key, Value::from(text?))));
        Repair::entry(
            ResourceKey::Members,
            Value::object([(list.name, Value::object(settings))]),
        )
    };
    match requests.update {
        Some(_) => vec![entry(None), entry(Some(id))],
        // Only `id` may say that the elements are objects.
        None => vec![entry(Some(id)), entry(None)],
    }
}

/// `path` without the names of its parameters.
fn shape(path: &str) -> String {
    let segments = path.trim_end_matches('/').split('/');
    Vec::from_iter(segments.map(|one| if one.starts_with('{') { "{}" } else { one })).join("/")
}

fn requests<'a>(subject: &Subject<'a>, collection: &str) -> Option<Requests<'a>> {
    let start = Template::new(collection).prefix();
    let mut near = Vec::from_iter(subject.api.operations.iter());
    near.retain(|one| one.path.starts_with(start) && shape(&one.path).starts_with(collection));
    let item = format!("{collection}/{{}}");
    let find = |method: Method, path: &str| {
        let mut all = near.iter().copied();
        all.find(|one| one.method == method && shape(&one.path) == path)
    };
    Some(Requests {
        list: find(Method::Get, collection),
        add: find(Method::Post, collection).or_else(|| find(Method::Put, &item))?,
        update: find(Method::Patch, &item).or_else(|| find(Method::Put, &item)),
        remove: find(Method::Delete, &item)?,
    })
}

/// The member that names an element: by its own name, or as the only required string with free values.
fn key(members: &AttributeMap) -> Option<&Attribute> {
    let is_chosen = |one: &&Attribute| {
        let is_enum = one
            .validators
            .iter()
            .any(|rule| matches!(rule, Validator::OneOf(_)));
        one.presence == Presence::Required && one.kind == Kind::String && !one.sensitive && !is_enum
    };
    let named = id::KEYS
        .iter()
        .filter_map(|name| members.get(*name))
        .find(is_chosen);
    let mut chosen = members.values().filter(is_chosen);
    named.or_else(|| chosen.next().filter(|_| chosen.next().is_none()))
}

/// Whether another resource writes the elements of `list`.
fn is_managed(subject: &Subject<'_>, list: &Member<'_>, collection: &str) -> bool {
    let read =
        |resource: &Resource| (resource.operations.read.as_ref()).map(|read| shape(&read.path));
    let manages = |other: &Resource| {
        let operations = &other.operations;
        let writes = [&operations.create]
            .into_iter()
            .chain(&operations.update)
            .chain(&operations.delete);
        let mut writes = writes.chain(operations.then.iter().map(|then| &then.call));
        let is_element = (other.element.as_ref()).is_some_and(|element| {
            pointer(&element.at) == pointer(&list.attribute.wire)
                && read(other) == read(subject.resource)
        });
        is_element || writes.any(|one| shape(&one.path).trim_end_matches("/{}") == collection)
    };
    // Inference also marks a list for a child that is not generated.
    let facts = [Fact::ChangedByChildren, Fact::ManagedByChildren];
    let has_children = facts.into_iter().any(|fact| list.attribute.is(fact));
    let is_child = |name: &str| has_children && name.ends_with(&singular(list.name));
    let mut others = subject.audit.provider.resources.iter();
    others.any(|(name, other)| name != subject.type_name && (manages(other) || is_child(name)))
}
