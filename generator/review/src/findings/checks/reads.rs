//! Does the read find the object, and return each argument as it was sent?

use super::words;
use crate::audit::finding::listed;
use crate::audit::subject::{Member, Step, Subject, pointer};
use crate::audit::{Finding, Kind, Repair};
use crate::fit::body::Body;
use crate::fit::{Role, is_described};
use crate::lexicon::{first_sentence, split, writes};
use crate::model::{self, Equality, Method};
use crate::naming::{fold, singular};
use crate::openapi::{Location, Shape};
use gen_input::mapping::keys::ResourceKey;
use tfsdk_conventions::suggestion::Value;
use tfsdk_conventions::{id, is_listed};

pub fn check(subject: &Subject<'_>) -> Vec<Finding> {
    let Some(read) = subject.step(Role::Read) else {
        return Vec::new();
    };
    let mut found = Vec::from_iter(first_page(read));
    found.extend(unsearched(subject, read).or_else(|| without_key(subject, read)));
    found.extend(unrelated(subject, read));
    let compared = subject.arguments().filter(|one| {
        one.attribute.is_readable() && !one.attribute.is_mapped() && !one.attribute.inline
    });
    for argument in compared {
        found.extend(name_for_id(subject, argument));
        found.extend(of_ancestor(subject, argument));
        found.extend(other_shape(subject, argument));
        found.extend(other_values(subject, argument));
    }
    found
}

fn first_page(read: Step<'_>) -> Option<Finding> {
    let call: &model::Operation = read.call;
    let is_filtered = call.query.values().any(|one| one.attribute().is_some());
    if call.among.is_empty() || call.paging.is_some() || is_filtered {
        return None;
    }
    let mut parameters = read.documented.parameters_in(Location::Query);
    let (parameter, style) =
        parameters.find_map(|one| Some((one, words::paging_style(&one.name)?)))?;
    let message = format!(
        "the read searches only the first page of `{}`, which takes `{}`, so an object on a later page counts as deleted",
        read.documented.call(),
        parameter.name
    );
    let pagination = Value::object([(style, parameter.name.as_str().into())]);
    let repair = Value::object([
        ("call", read.documented.call().into()),
        ("pagination", pagination),
    ]);
    let finding = Finding::new(Kind::ReadFirstPage, "", &parameter.position, message);
    Some(finding.repaired_by([Repair::entry(ResourceKey::List, repair)]))
}

/// Each create adds to a collection, and the read takes that collection, or its first element, for the object.
fn unsearched(subject: &Subject<'_>, read: Step<'_>) -> Option<Finding> {
    let create = subject.create;
    let is_filtered = read
        .call
        .query
        .values()
        .any(|one| one.attribute().is_some());
    if !read.call.among.is_empty()
        || is_filtered
        || create.call.path != read.call.path
        || create.call.method != Method::Post
        || !writes::only_adds(create.documented)
    {
        return None;
    }
    let is_first = pointer(&read.call.unwraps)
        .segments()
        .any(|step| step == "0");
    let is_collection = match read.call.path.ends_with('}') {
        true => is_first && words::lists(read.documented),
        false => is_first || words::lists(read.documented),
    };
    if !is_collection {
        return None;
    }
    let message = format!(
        "`{}` adds to the objects that `{}` lists, and the read does not search them for its own",
        create.documented.call(),
        read.documented.call()
    );
    Some(Finding::new(
        Kind::ReadUnsearched,
        "",
        &read.documented.position,
        message,
    ))
}

/// The read has a schema, and nothing of it is an argument. An envelope has its own finding.
fn unrelated(subject: &Subject<'_>, read: Step<'_>) -> Option<Finding> {
    let arguments = subject
        .arguments()
        .filter(|one| !one.attribute.sensitive && !subject.resource.import.contains(&one.address));
    let arguments = Vec::from_iter(arguments);
    let is_unread = |one: &&Member<'_>| !one.attribute.is_readable() && !one.attribute.is_mapped();
    if arguments.len() < 2 || !arguments.iter().all(is_unread) || !is_described(&subject.read) {
        return None;
    }
    let message = format!(
        "nothing is read from `{}` into {}, so drift goes unnoticed and an import leaves every argument empty",
        read.documented.call(),
        listed(&Vec::from_iter(arguments.iter().map(|one| one.name)))
    );
    Some(Finding::new(
        Kind::ReadUnrelated,
        "",
        &read.documented.position,
        message,
    ))
}

fn differs(subject: &Subject<'_>, argument: &Member<'_>, how: &str) -> Finding {
    let address = &argument.address;
    let message = format!("`{address}` {how}, so it may show a diff after every apply");
    let position = subject.position(&argument.in_request(subject.api, &subject.sent));
    Finding::new(Kind::ReadDiffers, address, &position, message)
}

/// An id is sent, and compared with the name of the object that it refers to.
fn name_for_id(subject: &Subject<'_>, argument: &Member<'_>) -> Option<Finding> {
    let api = subject.api;
    let (object, property) = argument.attribute.wire.rsplit_once('/')?;
    let words = split(first_sentence(&argument.attribute.description));
    let is_id = |word: &String| writes::is_opaque_id(&singular(word)) || word == "identifier";
    if !id::TITLES.contains(&property)
        || !words.iter().any(is_id)
        || words.iter().any(|word| singular(word) == property)
        || argument.name.ends_with(property)
    {
        return None;
    }
    let mut keys = subject.read.at(api, object).names(api).into_iter();
    let key = keys.find(|name| is_listed(&fold(name), words::FOLDED_IDS))?;
    let how = format!("is described as an id, and is read from `{object}/{property}`");
    let settings = Value::object([("from", format!("{object}/{key}").into())]);
    let repair = Repair::entry(
        ResourceKey::Attributes,
        Value::object([(argument.name, settings)]),
    );
    Some(differs(subject, argument, &how).repaired_by([repair]))
}

/// Free-form JSON is compared whole, although responses have objects with a schema of their own.
fn other_shape(subject: &Subject<'_>, argument: &Member<'_>) -> Option<Finding> {
    let api = subject.api;
    let attribute = argument.attribute;
    if *attribute.kind.innermost() != model::Kind::Json || attribute.equality == Equality::Subset {
        return None;
    }
    let innermost = |body: Body| match body
        .schemas
        .iter()
        .any(|one| matches!(one.shape, Shape::Array(_)))
    {
        true => body.elements(api),
        false => body,
    };
    let sent = innermost(argument.in_request(api, &subject.sent));
    let returned = innermost(argument.in_response(api, &subject.read)).names(api);
    let has_id = |names: &[String]| {
        names
            .iter()
            .any(|name| id::OPAQUE.contains(&fold(name).as_str()))
    };
    if !sent.exists() || has_id(&sent.names(api)) || !has_id(&returned) {
        return None;
    }
    let how = format!(
        "is JSON that responses return as objects with {}",
        listed(&returned)
    );
    Some(differs(subject, argument, &how))
}

/// Requests and responses have no value of an enum in common.
fn other_values(subject: &Subject<'_>, argument: &Member<'_>) -> Option<Finding> {
    let api = subject.api;
    if argument.attribute.kind != model::Kind::String {
        return None;
    }
    let texts = |body: &Body| {
        let values = body.schemas.iter().flat_map(|one| &one.values);
        Vec::from_iter(values.filter_map(|one| Some(one.scalar_text()?.to_lowercase())))
    };
    let sent = texts(&argument.in_request(api, &subject.sent));
    if sent.is_empty() {
        return None;
    }
    let returned = texts(&argument.in_response(api, &subject.read));
    if returned.is_empty() || sent.iter().any(|value| returned.contains(value)) {
        return None;
    }
    let how = format!(
        "is sent as {}, and returned as {}",
        listed(&sent),
        listed(&returned)
    );
    Some(differs(subject, argument, &how))
}

/// In a recursive schema, `parent.parent.parent.id` is not the id of the parent.
fn of_ancestor(subject: &Subject<'_>, argument: &Member<'_>) -> Option<Finding> {
    let wire = &argument.attribute.wire;
    let mut steps = Vec::from_iter(wire.split('/'));
    let count = steps.len();
    steps.dedup();
    if count < steps.len() + 2 {
        return None;
    }
    let settings = Value::object([("from", steps.join("/").into())]);
    let repair = Repair::entry(
        ResourceKey::Attributes,
        Value::object([(argument.name, settings)]),
    );
    let how = format!("is read from another object, at `{wire}`");
    Some(differs(subject, argument, &how).repaired_by([repair]))
}

/// The read takes the first element of a list, although the delete needs a further key to tell the elements apart.
fn without_key(subject: &Subject<'_>, read: Step<'_>) -> Option<Finding> {
    let is_first = pointer(&read.call.unwraps)
        .segments()
        .any(|step| step == "0");
    if !is_first || !read.call.among.is_empty() {
        return None;
    }
    let mut keys = subject.step(Role::Delete)?.call.path_parameters.values();
    let key = keys.find(|key| read.call.inputs().all(|input| input != *key))?;
    let message = format!(
        "the read takes the first element of `{}` whatever its `{key}` is, so a destroy may delete another object",
        read.documented.call()
    );
    Some(Finding::new(
        Kind::ReadUnsearched,
        "",
        &read.documented.position,
        message,
    ))
}
