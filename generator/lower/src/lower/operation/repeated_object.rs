//! Handles a delete whose body repeats the create's. Not all of its properties are keys: an object that has an id is
//! found by its name, and a flag identifies nothing.

use super::crud::Crud;
use super::{keys, shared_parameters};
use crate::infer::evidence::fields;
use crate::infer::{self, json_pointer};
use crate::lower::context::Subject;
use crate::lower::decided::{self, Aspect};
use crate::model::{Body, Presence, Resource, Sent};
use crate::openapi::{Api, Operation, Shape};
use tfsdk_conventions::id;

/// Those of the `keys` in the request of `item` that identify the object.
pub fn identifying(
    subject: Subject<'_>,
    create: &Operation,
    item: &Operation,
    keys: &[String],
) -> Vec<String> {
    let api = subject.context.api;
    let mut keys = keys.to_vec();
    let schema =
        |key: &str| Some(api.schema(&json_pointer::member(api, fields::request(item)?, key)?));
    let is_flag = |key: &String| schema(key).is_some_and(|one| one.shape == Shape::Boolean);
    if !keys.iter().all(is_flag) {
        keys.retain(|key| !is_flag(key));
    }
    if let Some(id) = keys.iter().find(|key| id::PLAIN.contains(&key.as_str()))
        && is_repeated(api, create, item)
    {
        let own = keys
            .iter()
            .find(|key| id::is_name(key))
            .unwrap_or(id)
            .clone();
        let may_qualify = |key: &str| {
            key == "type"
                || schema(key).is_some_and(|one| !one.values.is_empty())
                || keys::find(subject, item, key)
                    .is_some_and(|one| one.is_required || one.is_in_query)
        };
        keys.retain(|key| *key != own && may_qualify(key));
        keys.push(own);
    }
    // The `{id}` in the path is the parent's.
    if let Some(own) = keys.last_mut()
        && id::PLAIN.contains(&own.as_str())
        && infer::parameters(&item.path).contains(own)
    {
        *own = format!("{}_{own}", subject.proposal.noun);
    }
    keys
}

fn is_repeated(api: &Api, create: &Operation, delete: &Operation) -> bool {
    let both = fields::request(create).zip(fields::request(delete));
    both.is_some_and(|(created, deleted)| {
        api.schema(created).position == api.schema(deleted).position
    })
}

/// Makes such a delete send the whole object, and requires the name by which the read finds it.
pub fn settle(subject: Subject<'_>, crud: &Crud<'_>, resource: &mut Resource) {
    let operations = &mut resource.operations;
    let (Some(read), Some(delete)) = (&operations.read, &mut operations.delete) else {
        return;
    };
    let applies = keys::are_inferred(subject, keys::DELETE)
        && crud
            .delete
            .is_some_and(|one| is_repeated(subject.context.api, crud.create, one))
        && delete.template().is_some()
        && !read.among.is_empty();
    if !applies {
        return;
    }
    let sent = resource.attributes.iter().filter(|(name, one)| {
        let is_created =
            matches!(one.sent, Sent::Always | Sent::OnCreate) && one.presence != Presence::Computed;
        let is_key =
            delete.inputs().any(|input| input == *name) || id::PLAIN.contains(&one.wire.as_str());
        one.is_readable() && (is_created || is_key)
    });
    let sent = Vec::from_iter(sent.map(|(name, _)| name.clone()));
    let keys = crate::model::mentioned(delete.template().unwrap_or_default());
    if keys.iter().all(|key| sent.iter().any(|name| name == key)) {
        delete.body = Body::Only(sent);
    }
    for (property, name) in &read.among {
        if let Some(key) = resource.attributes.get_mut(name)
            && id::is_name(property)
            && key.presence == Presence::OptionalComputed
            && !decided::by_mention(key, Aspect::Unconfigured)
        {
            shared_parameters::require(key);
            let because =
                "it identifies the object in its list; `where` under `read` names other properties";
            key.reasons
                .push(infer::reason("presence.list_key", because));
        }
    }
}
