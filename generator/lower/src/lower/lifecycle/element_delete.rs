//! Handles a resource whose URL stands for a list that others add to as well. Its delete names the element in the body,
//! which is often documented as optional, because the server removes all elements without it.

use crate::infer::{self, json_pointer};
use crate::lower::body::template;
use crate::lower::context::Subject;
use crate::lower::decided::{self, OperationKey};
use crate::lower::operation::crud::Crud;
use crate::lower::operation::pagination;
use crate::model::{
    self, Attribute, AttributeMap, Body, Kind, PlanRule, Presence, Resource, Returned, Sent, Topic,
};
use crate::naming;
use crate::openapi::{Api, Operation, Shape};
use crate::source::Position;
use serde_json::Value;
use tfsdk_conventions::id;

/// Gives the delete its documented body if its URL does not tell the object from others, and the read a key to search for.
pub fn name_element(subject: Subject<'_>, crud: &Crud<'_>, resource: &mut Resource) {
    let api = subject.context.api;
    let Some(delete) = crud.delete else {
        return;
    };
    if !may_remove_others(api, crud.create, delete, resource) {
        return;
    }
    let Some((wraps, body)) = naming_body(api, delete, &resource.attributes) else {
        return;
    };
    if let Some(call) = &mut resource.operations.delete
        && call.body == Body::ByMethod
    {
        call.wraps = wraps;
        call.body = body;
    }
    let stated = subject.step(|entry| &entry.read);
    if reads_first_element(resource)
        && !decided::in_operation(stated, &[OperationKey::Unwrap])
        && let Some(key) = key(&resource.attributes)
    {
        search_by(&key, resource);
        if let Some(read) = &mut resource.operations.read {
            pagination::of_lookup(api, crud.reading.call, subject.entry, read);
        }
    }
}

/// The argument that tells an element from the others: its name, or else its id.
fn key(attributes: &AttributeMap) -> Option<String> {
    let candidates = attributes.iter().filter(|(_, one)| {
        is_in_body(one)
            && matches!(one.kind, Kind::String | Kind::Integer)
            && one.presence.is_argument()
            && one.returned == Returned::Always
    });
    let names = Vec::from_iter(candidates.map(|(name, _)| name));
    let by_name = names.iter().find(|name| id::is_name(name));
    let by_id = names.iter().find(|name| id::PLAIN.contains(&name.as_str()));
    by_name.or(by_id).map(|name| (*name).clone())
}

/// Makes the read search its list for `key`, and takes away an update that would add another element.
fn search_by(key: &str, resource: &mut Resource) {
    let operations = &mut resource.operations;
    let (Some(read), Some(attribute)) = (&mut operations.read, resource.attributes.get_mut(key))
    else {
        return;
    };
    read.unwraps.truncate(read.unwraps.len() - "/0".len());
    read.among.insert(attribute.wire.clone(), key.to_owned());
    attribute.presence = Presence::Required;
    attribute.plan = PlanRule::AsConfigured;
    attribute.default = None;
    attribute.reset = None;
    attribute.replaces = true;
    attribute.redecide(&[Topic::PRESENCE, Topic::PLAN, Topic::REMOVAL]);
    let because = "it tells the object from the others in its list";
    attribute
        .reasons
        .push(infer::reason("presence.list_key", because));
    if !resource.import.iter().any(|name| name == key) {
        resource.import.push(key.to_owned());
    }
    let create = &operations.create;
    let adds = |update: &mut model::Operation| {
        update.method == create.method && update.path == create.path
    };
    if operations.update.take_if(adds).is_some() {
        for attribute in resource.attributes.values_mut() {
            attribute.replaces |= attribute.sent != Sent::Never
                && !attribute.write_only
                && attribute.presence.is_argument();
        }
    }
}

/// Fails if the create adds to a list from which the delete removes, and the read takes whichever element is first.
pub fn check(
    api: &Api,
    create: &Operation,
    delete: Option<&Operation>,
    resource: &Resource,
) -> Result<(), String> {
    let Some(delete) = delete else {
        return Ok(());
    };
    if adds_at_same_path(resource)
        && reads_first_element(resource)
        && naming_body(api, delete, &resource.attributes).is_some()
    {
        return Err(format!(
            "`{}` adds to a list, and its read cannot tell that element from those of others",
            create.call()
        ));
    }
    Ok(())
}

fn may_remove_others(
    api: &Api,
    create: &Operation,
    delete: &Operation,
    resource: &Resource,
) -> bool {
    let operations = &resource.operations;
    let Some(call) = &operations.delete else {
        return false;
    };
    let mut keys = operations.read.iter().flat_map(|read| read.among.values());
    let is_found_in_list = operations
        .read
        .as_ref()
        .is_some_and(|read| !read.among.is_empty());
    if is_found_in_list {
        return call.path == operations.create.path
            && !keys.any(|key| call.inputs().any(|input| input == key));
    }
    let names = |operation: &Operation| {
        let object = infer::flat(api, schema_of(operation)?);
        Some(Vec::from_iter(
            object.properties().iter().map(|one| one.name.clone()),
        ))
    };
    adds_at_same_path(resource) && (reads_first_element(resource) || names(create) == names(delete))
}

fn adds_at_same_path(resource: &Resource) -> bool {
    let create = &resource.operations.create;
    let delete = resource.operations.delete.as_ref();
    create.method == model::Method::Post && delete.is_some_and(|delete| delete.path == create.path)
}

fn reads_first_element(resource: &Resource) -> bool {
    let read = resource.operations.read.as_ref();
    read.is_some_and(|read| read.among.is_empty() && read.unwraps.ends_with("/0"))
}

fn schema_of(operation: &Operation) -> Option<&Position> {
    operation.body()?.schema.as_ref()
}

/// The envelope and the body that name the object: its properties, or else its key as a list of one.
fn naming_body(api: &Api, delete: &Operation, attributes: &AttributeMap) -> Option<(String, Body)> {
    let root = schema_of(delete)?;
    let mut places = vec![String::new()];
    let outer = infer::flat(api, root);
    places.extend(
        outer
            .properties()
            .iter()
            .map(|one| json_pointer::of(&[&one.name])),
    );
    for place in places {
        let Some(schema) = json_pointer::schema_at(api, root, &place) else {
            continue;
        };
        let schema = infer::flat(api, &schema);
        let (pointer, element) = match &schema.shape {
            Shape::Array(Some(items)) => (format!("{place}/0"), infer::flat(api, items)),
            _ => (place.clone(), schema.clone()),
        };
        let named = attributes.iter().filter(|(_, one)| {
            is_in_body(one) && element.property(&one.request_property()).is_some()
        });
        let names = Vec::from_iter(named.map(|(name, _)| name.clone()));
        if !names.is_empty() {
            return Some((pointer, Body::Only(names)));
        }
        if pointer != place
            && infer::is_single(&element.shape)
            && let Some(key) = listed_key(&place, attributes)
        {
            let body = template::wrapped(&pointer, Value::from(format!("{{{key}}}")));
            return Some((String::new(), Body::Fixed(body.to_string())));
        }
    }
    None
}

fn is_in_body(attribute: &Attribute) -> bool {
    (attribute.sent != Sent::Never || attribute.presence == Presence::Computed)
        && !attribute.write_only
        && !attribute.sensitive
}

/// The attribute whose values the list at `place` has: `name` for `/names`, and `id` for `/badge_ids` and a bare list.
fn listed_key(place: &str, attributes: &AttributeMap) -> Option<String> {
    let noun = match place {
        "" => "id".to_owned(),
        place => naming::singular(&naming::attribute(place).ok()?),
    };
    let last_word = noun.rsplit('_').next().unwrap_or_default();
    let mut candidates = [noun.as_str(), last_word].into_iter();
    let key = candidates.find(|name| attributes.get(*name).is_some_and(is_in_body))?;
    Some(key.to_owned())
}
