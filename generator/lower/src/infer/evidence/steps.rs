//! Scores unused operations as the read, list or delete of the object that a create (the `Producer`) makes. Each
//! scoring function returns `None` for an operation that cannot play that role.

use super::address::{Address, Producer};
use super::family::{PathRelation, Relative};
use super::fields::{self, Input, Names, Object};
use super::verb::Verb;
use crate::infer::{self, parameters, score::Scored};
use crate::model::Fact;
use crate::openapi::{Method, Operation};

/// The base score of a candidate operation, from its path and its wording.
pub fn scored(fact: Fact, one: &Relative<'_>) -> Scored {
    let (points, because) = match one.relation {
        PathRelation::Collection => (10, "same collection"),
        PathRelation::SameNoun => (6, "same noun and object"),
        PathRelation::Part => (5, "a subpath of the object"),
    };
    Scored::new(one.index, fact.rule(), points, because)
        .with(one.meaning.is_stated, 1, "named for this step")
        .with(
            one.meaning.route.is_qualified,
            -2,
            "named for a special case",
        )
        .with(one.operation.deprecated, -3, "deprecated")
}

/// Whether `object` shares properties with the create's request or response.
fn shares_properties(producer: &Producer<'_>, object: &Object) -> bool {
    let taken = &producer.taken.all;
    taken.shared(&object.all) > 0 || producer.returned.own.shared(&object.own) > 1
}

pub fn read(producer: &Producer<'_>, one: &Relative<'_>) -> Option<Scored> {
    let (api, operation) = (producer.api, one.operation);
    if one.meaning.verb != Verb::Read {
        return None;
    }
    let object = Object::returned(api, operation, &producer.noun);
    let is_undescribed = object.own.is_empty() && Object::listed(api, operation).is_none();
    let is_object =
        shares_properties(producer, &object) || is_undescribed && one.meaning.route.verb.is_some();
    let is_page = infer::paging(api, operation).is_some() && !one.meaning.route.has_item();
    (is_object && !is_page).then(|| {
        let is_same = !is_undescribed && object.own == producer.returned.own;
        scored(Fact::ReadByEvidence, one)
            .with(is_same, 2, "has the same response as the create")
            .with(operation.method == Method::Get, 1, "GET")
    })
}

/// Scores a GET that lists the objects and requires only values that the create has.
pub fn list(producer: &Producer<'_>, one: &Relative<'_>) -> Option<Scored> {
    let (api, operation) = (producer.api, one.operation);
    let mut inputs = fields::inputs(api, operation).into_iter();
    let is_list = operation.method == Method::Get
        && one.meaning.verb.is_read()
        && one.relation == PathRelation::Collection
        && !one.meaning.route.is_qualified
        && parameters(&operation.path).len() <= parameters(&producer.create.path).len()
        && !one.meaning.route.has_item()
        && inputs.all(|input| !input.is_required || producer.takes(&input.name));
    let element = is_list.then(|| Object::listed(api, operation))??;
    // The elements may instead be objects that the create refers to by id.
    let is_linked = || {
        let last = parameters(&producer.create.path).pop();
        let mut keys = last.as_deref().into_iter().chain(producer.taken.own.iter());
        keys.any(|key| element.key(key, &producer.noun).is_some())
    };
    let is_named_list = one.meaning.verb == Verb::List && one.meaning.route.verb.is_some();
    (shares_properties(producer, &element) || is_linked())
        .then(|| scored(Fact::ListByEvidence, one).with(is_named_list, 1, "named as a list"))
}

/// Scores a delete whose request can select the object at `address`, and no other.
pub fn delete(producer: &Producer<'_>, address: &Address, one: &Relative<'_>) -> Option<Scored> {
    let operation = one.operation;
    let is_delete = one.meaning.verb == Verb::Delete && one.relation != PathRelation::Part;
    let inputs = is_delete.then(|| fields::inputs(producer.api, operation))?;
    let keys = Vec::from_iter(inputs.iter().filter_map(Input::key));
    let names = Names::from_iter(keys.iter().map(String::as_str));
    let is_addressed = can_address(producer, address, operation, &names);
    (is_addressed && producer.check_required(operation).is_ok()).then(|| {
        scored(Fact::DeleteByEvidence, one).with(operation.method == Method::Delete, 1, "DELETE")
    })
}

/// Whether a read or delete can be a singleton's. With a key or a body, it addresses a part or one of many.
pub fn takes_no_key(producer: &Producer<'_>, step: &Relative<'_>) -> bool {
    let mut inputs = fields::inputs(producer.api, step.operation).into_iter();
    inputs.all(|one| one.is_in_query && fields::own_key(&one.name, &producer.noun).is_none())
}

/// Whether `operation` has the last part of the address in its path, or among the `names` that it takes.
pub fn can_address(
    producer: &Producer<'_>,
    address: &Address,
    operation: &Operation,
    names: &Names,
) -> bool {
    let Some(missing) = address.missing(operation, producer.create, &producer.noun) else {
        return false;
    };
    let is_taken = |key: &String| names.scalar_key(key, &producer.noun).is_some();
    let last = address.parameters.last();
    let is_unique = last.is_some_and(|last| fields::own_key(last, &producer.noun).is_some());
    // The object's own id is enough without its parents; a composite key needs every part.
    let mut needed = missing
        .iter()
        .filter(|key| !is_unique || Some(*key) == last);
    needed.all(is_taken)
}
