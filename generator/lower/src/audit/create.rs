//! Can the create make an object, and does it leave other people's objects alone?

use super::finding::listed;
use super::subject::Subject;
use super::{Finding, Kind, Repair, words};
use crate::fit::Role;
use crate::model::{self, Attribute, Method};
use crate::openapi::{self, Location, Operation};
use tfsdk_conventions::id;
use tfsdk_conventions::suggestion::Value;

pub fn check(subject: &Subject<'_>) -> Vec<Finding> {
    Vec::from_iter(only_edits(subject).into_iter().chain(shared_list(subject)))
}

/// The parameter in the last segment of a path.
fn last_parameter(path: &str) -> Option<&str> {
    let segment = path.trim_end_matches('/').rsplit('/').next()?;
    Some(
        segment
            .strip_prefix('{')?
            .split_once('}')?
            .0
            .trim_end_matches('+'),
    )
}

/// The create is a write to the object's own URL, and the document shows that the object must exist by then.
fn only_edits(subject: &Subject<'_>) -> Option<Finding> {
    let create = subject.create;
    let documented = create.documented;
    let parameter = last_parameter(&create.call.path)?;
    let address = create.call.path_parameters.get(parameter)?;
    let is_own_url = |role| {
        subject
            .step(role)
            .is_some_and(|one| one.call.path == create.call.path)
    };
    let is_own_key = subject.resource.import.last() == Some(address);
    let has_201 = documented.responses.iter().any(|one| one.status == "201");
    if !is_own_key
        || !(is_own_url(Role::Read) || is_own_url(Role::Delete))
        || has_201
        || words::may_create(documented)
    {
        return None;
    }
    let is_edit = words::edits(documented);
    let declared = documented.parameter_in(Location::Path, parameter);
    let is_assigned = declared.is_some_and(|one| words::says_assigned(&one.description));
    // An association has no values of its own, and a setting is named after what it belongs to.
    let has_values = subject.members.iter().any(|one| one.is_sent_argument());
    let deletes = subject.resource.operations.delete.is_some();
    let evidence = match () {
        () if !has_values => return None,
        () if is_edit && (words::is_opaque_id(parameter) || deletes && has_collection(subject)) => {
            "is described as an update".to_owned()
        }
        () if is_assigned => format!("takes a `{{{parameter}}}` that the server assigns"),
        () => return None,
    };
    let consequence = match deletes {
        true => "it makes no object, and a destroy would delete one that Terraform did not make",
        false => "it makes no object",
    };
    let message = format!(
        "the create `{}` {evidence}, so {consequence}",
        documented.call()
    );
    let repair = real_create(subject).map(|one| Repair::entry("create", one.call()));
    Some(Finding::new(Kind::CreateEdits, "", &documented.position, message).repaired_by(repair))
}

/// Whether the objects can be listed or posted. A named value without that is mostly set by its first "update".
fn has_collection(subject: &Subject<'_>) -> bool {
    let item = subject.create.documented.path.trim_end_matches('/');
    let collection = item
        .rsplit_once('/')
        .map_or("", |(collection, _)| collection);
    let calls = ["GET", "POST"].map(|method| {
        [
            format!("{method} {collection}"),
            format!("{method} {collection}/"),
        ]
    });
    calls
        .iter()
        .flatten()
        .any(|call| subject.audit.operations.contains_key(call))
}

/// The only `POST` that is described as a create and returns the object that the read returns.
fn real_create<'a>(subject: &Subject<'a>) -> Option<&'a Operation> {
    let api = subject.api;
    let object = &subject.read.schemas.first()?.position;
    let mut all = api.operations.iter().filter(|one| {
        one.method == openapi::Method::Post
            && words::may_create(one)
            && one
                .success()
                .is_some_and(|response| api.schema(response).position == *object)
    });
    let first = all.next()?;
    all.next().is_none().then_some(first)
}

/// The resource is nothing but lists of named objects, which its create replaces as a whole.
fn shared_list(subject: &Subject<'_>) -> Option<Finding> {
    let resource = subject.resource;
    let create = subject.create;
    let read = subject.step(Role::Read)?;
    let is_replaced = create.call.method == Method::Put && create.call.path == read.call.path;
    let is_replaced = is_replaced && !words::only_adds(create.documented);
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
    let keys: Option<Vec<&str>> = arguments
        .iter()
        .map(|one| element_key(one.attribute))
        .collect();
    let keys = keys.filter(|keys| !keys.is_empty())?;
    let names = Vec::from_iter(arguments.iter().map(|one| one.name));
    let message = format!(
        "`{}` replaces all of {}, so a create removes the elements that Terraform did not make",
        create.documented.call(),
        listed(&names)
    );
    let finding = Finding::new(Kind::ListShared, "", &create.documented.position, message);
    let settings = names.iter().zip(keys).map(|(name, key)| {
        let order = Value::object([("key", key.into())]);
        (
            *name,
            Value::object([("own", "listed".into()), ("order", order)]),
        )
    });
    Some(finding.repaired_by([Repair::entry("attributes", Value::object(settings))]))
}

/// The member that names the objects of a list.
fn element_key(attribute: &Attribute) -> Option<&'static str> {
    let (model::Kind::List(element) | model::Kind::Set(element)) = &attribute.kind else {
        return None;
    };
    let members = element.object()?;
    id::NATURAL
        .iter()
        .copied()
        .find(|key| members.contains_key(*key))
}
