//! Builds a [`Proposal`] from the operations at one REST path, choosing the read, update, delete and list by score. The
//! path is an item (`/pets/{id}`), a singleton (`/settings`) or a read-only collection.

use super::evidence::fields::{self, Input, is_same_key};
use super::paths::{Around, Group};
use super::request_fields::{RequestFields, takes_object};
use super::score::{self, Scored};
use super::{Form, Proposal, create, is_single, reason, safety, wording};
use crate::model::Reason;
use crate::openapi::{Api, Location, Method, Shape};

/// The proposal for an item path, from its own operations and those of its collection.
pub fn item(api: &Api, item: &Group, around: Around) -> Option<Proposal> {
    let at = |method| item.get(&method).copied();
    let path = &api.operations[*item.values().next()?].path;
    let mut reasons = vec![reason(
        "group.item",
        format!("`{path}` is one item of a collection"),
    )];
    let creates = create::ranked(api, item, around);
    let create = score::winner(api, &creates, &mut reasons);
    let reads = [
        (at(Method::Get), "read.get_item", 10, "GET on the item"),
        (
            at(Method::Get).and(around.list),
            "read.list",
            6,
            "a search of the list",
        ),
    ];
    let read = best(api, &reads, &mut reasons);
    read.or(create)?;
    let update = create.and_then(|create| update(api, item, around, create, &mut reasons));
    let deletes = [
        (at(Method::Delete), "delete.item", 10, "DELETE on the item"),
        (
            around.delete_verb,
            "delete.verb",
            5,
            "POST on an action path of the item",
        ),
    ];
    let delete = best(api, &deletes, &mut reasons);
    let lists = [(around.list, "list.collection", 10, "GET on the collection")];
    let list = best(api, &lists, &mut reasons);
    let mut proposal = Proposal {
        create,
        read,
        update,
        delete,
        list,
        reasons,
        ..Proposal::default()
    };
    proposal.doubts = Vec::from_iter(create::doubt(api, &proposal, &creates, around));
    Some(proposal)
}

/// A candidate: the operation if it exists, its rule, its points, and the reason for them.
type Row = (Option<usize>, &'static str, i32, &'static str);

fn best(api: &Api, rows: &[Row], reasons: &mut Vec<Reason>) -> Option<usize> {
    let scored =
        |&(index, rule, points, because): &Row| Some(Scored::new(index?, rule, points, because));
    score::winner(api, &score::ranked(rows.iter().filter_map(scored)), reasons)
}

/// The proposal for a singleton: an object that is read and written at the same fixed path.
pub fn singleton(api: &Api, group: &Group, has_items: bool) -> Option<Proposal> {
    let at = |method| group.get(&method).copied();
    let read = at(Method::Get).filter(|read| returns_object(api, *read))?;
    let [post, put, patch] = [Method::Post, Method::Put, Method::Patch]
        .map(|method| at(method).filter(|index| takes_object(api, *index)));
    let adds = at(Method::Post).is_some()
        && !post.is_some_and(|post| returns_posted_fields(api, read, post));
    if adds || has_items && lists_objects(api, read) {
        return None;
    }
    let mut all_writes = [post, put, patch].into_iter().flatten();
    if let Some(delete) = at(Method::Delete)
        && all_writes.any(|write| element_key(api, read, write, delete).is_some())
    {
        return None;
    }
    let mut reasons = vec![reason(
        "singleton",
        "one object is read and written at a fixed path",
    )];
    // A singleton without a DELETE always exists, so a POST is the least likely way to write it.
    let post_points = if at(Method::Delete).is_some() { 10 } else { 4 };
    let writes = |rule, post_points| {
        [
            (post, rule, post_points, "POST on the singleton"),
            (put, rule, 8, "PUT on the singleton"),
            (patch, rule, 5, "PATCH on the singleton"),
        ]
    };
    let reads = [(Some(read), "read.singleton", 10, "GET on the singleton")];
    let deletes = [(
        at(Method::Delete),
        "delete.singleton",
        10,
        "DELETE on the singleton",
    )];
    // A second POST may be refused; replacing is safe where there is a DELETE.
    let updates = &writes("update.singleton", 4)[usize::from(at(Method::Delete).is_some())..];
    Some(Proposal {
        create: Some(best(
            api,
            &writes("create.singleton", post_points),
            &mut reasons,
        )?),
        read: best(api, &reads, &mut reasons),
        update: best(api, updates, &mut reasons),
        delete: best(api, &deletes, &mut reasons),
        form: Form::Singleton,
        reasons,
        ..Proposal::default()
    })
}

/// If the read returns a list, the property by which the write and the delete both name one element, such as `userId`.
pub fn element_key(api: &Api, read: usize, write: usize, delete: usize) -> Option<String> {
    let operation = &api.operations[read];
    let returned = create::returned(api, operation, &operation.path);
    let taken = fields::inputs(api, &api.operations[write]);
    let names_element = |input: &Input| {
        input.is_scalar
            && taken.iter().any(|other| other.name == input.name)
            && !returned.contains(&input.name)
            && operation.parameter(&input.name).is_none()
    };
    let of_delete = fields::inputs(api, &api.operations[delete]);
    let key = of_delete.iter().find(|input| names_element(input))?;
    lists_objects(api, read).then(|| key.name.clone())
}

/// Whether the read returns most of what the POST takes, which neither a list nor a search does.
fn returns_posted_fields(api: &Api, read: usize, post: usize) -> bool {
    let operation = &api.operations[read];
    let returned = create::returned(api, operation, &operation.path);
    let taken = RequestFields::of(api, post);
    let shared = taken.fields().intersection(&returned).count();
    let mut parameters = operation.parameters.iter();
    let is_search =
        parameters.any(|one| one.location == Location::Query && taken.fields().contains(&one.name));
    let is_list = shared == 1 && (lists_objects(api, read) || lists_scalars(api, read));
    shared * 2 > taken.fields().len()
        && !is_search
        && !is_list
        && super::paging(api, operation).is_none()
}

/// The proposal for a path that can only be read, which may become a data source.
pub fn collection_only(api: &Api, group: &Group) -> Option<Proposal> {
    let read = *group.get(&Method::Get)?;
    // A paginated response is a list, whatever else it contains.
    let lists_scalars = lists_scalars(api, read);
    let is_list = (lists_scalars || lists_objects(api, read))
        && super::paging(api, &api.operations[read]).is_some();
    let (read, list, form, reason) = if returns_object(api, read) && !is_list {
        let reason = reason("data_source.get", "the path can only be read");
        (Some(read), None, Form::Singleton, reason)
    } else if lists_objects(api, read) {
        let reason = reason(
            super::LISTS_ONLY,
            "the path lists objects, and no operation reads a single one",
        );
        (None, Some(read), Form::Item, reason)
    } else if lists_scalars {
        let reason = reason(super::LISTS_ONLY, "the path lists scalars");
        (None, Some(read), Form::Item, reason)
    } else {
        return None;
    };
    Some(Proposal {
        read,
        list,
        form,
        reasons: vec![reason],
        ..Proposal::default()
    })
}

/// Chooses the update that accepts most of the create's fields. PATCH wins a tie with PUT.
fn update(
    api: &Api,
    item: &Group,
    around: Around,
    create: usize,
    reasons: &mut Vec<Reason>,
) -> Option<usize> {
    let created = RequestFields::of(api, create);
    let wanted = created.fields();
    let noun = super::names::noun_of(&api.operations[*item.values().next()?].path);
    let at = |method| item.get(&method).copied();
    let rows = [
        (at(Method::Patch), 9, "PATCH on the item"),
        (at(Method::Put), 8, "PUT on the item"),
        (at(Method::Post), 6, "POST on the item"),
        (around.update_verb, 5, "POST on an action path of the item"),
    ];
    let rows = rows.into_iter().filter_map(|(index, points, because)| {
        let index = index?;
        let patch = super::commands(api, &api.operations[index], |name| wanted.contains(name));
        let covered = match patch.is_some() {
            // A JSON Patch can change every field.
            true => wanted.len(),
            false => {
                takes_object(api, index).then(|| RequestFields::of(api, index).shares(&created))?
            }
        };
        let because = format!(
            "{because} with {covered} of the create's {} fields",
            wanted.len()
        );
        // An upsert replaces the object, so it clears removed fields, which a PATCH of unknown semantics may keep.
        let operation = &api.operations[index];
        let upserts =
            index == create && operation.method == Method::Post && wording::upserts(operation);
        let scored = Scored::new(index, "update.covers_create", points, &because);
        // The key is in the path, so an update whose body omits it counts as accepting it.
        let keys = super::parameters(&operation.path);
        let taken = RequestFields::of(api, index);
        let lacks_key = |name: &&String| {
            !taken.fields().contains(*name) && keys.iter().any(|key| is_same_key(key, name, &noun))
        };
        let keys = match covered < wanted.len() && covered > 0 {
            true => wanted.iter().filter(lacks_key).count(),
            false => 0,
        };
        Some((
            covered + keys,
            scored.with(upserts, 4, "described as an upsert"),
        ))
    });
    let mut rows: Vec<_> = rows.collect();
    // An operation that only creates is dropped if it would win, and otherwise listed as a runner-up.
    let only_creates = |one: &Scored| {
        let operation = &api.operations[one.index];
        safety::only_creates(operation, true)
            || one.index == create && safety::refuses_key(api, operation)
    };
    let best = rows
        .iter()
        .max_by_key(|(covered, one)| (*covered, one.points));
    if rows.len() > 1 && best.is_some_and(|(_, one)| only_creates(one)) {
        rows.retain(|(_, one)| !only_creates(one));
    }
    let covered = rows.iter().map(|(covered, _)| *covered).max()?;
    let rows = rows.into_iter();
    let mut ranked = score::ranked(rows.map(|(count, one)| {
        one.with(count < covered, -5, "another operation accepts more fields")
    }));
    if covered == 0 && !wanted.is_empty() {
        let operation = &api.operations[ranked[0].index];
        let body = api.schema(operation.body()?.schema.as_ref()?);
        // A POST with an empty object is as likely an action.
        if operation.method == Method::Post
            || created.may_be_wrapped()
            || !api.takes_any_object(&body)
        {
            return None;
        }
        ranked[0] = ranked[0].clone().with(true, 1, "accepts any object");
        ranked[0].rule = "update.free_form";
    }
    score::winner(api, &ranked, reasons)
}

fn returns_object(api: &Api, index: usize) -> bool {
    api.operations[index]
        .success()
        .is_some_and(|schema| matches!(super::flat(api, schema).shape, Shape::Object(_)))
}

fn lists_objects(api: &Api, index: usize) -> bool {
    let response = api.operations[index].success();
    let element = response.and_then(|response| super::elements(api, response));
    element.is_some_and(|(_, element)| matches!(super::flat(api, &element).shape, Shape::Object(_)))
}

fn lists_scalars(api: &Api, index: usize) -> bool {
    let response = api.operations[index].success();
    let element = response.and_then(|response| super::elements(api, response));
    element.is_some_and(|(_, element)| is_single(&super::flat(api, &element).shape))
}
