//! Finds singleton resources (settings) by schema: a write whose request schema is returned by a GET of the same
//! collection, whatever their exact paths and the response's envelope.

use crate::infer::evidence::collection;
use crate::infer::{self, Form, Proposal, json_pointer, wording};
use crate::model::data::Paired;
use crate::model::{Fact, Reason};
use crate::naming;
use crate::openapi::{Api, Location, Method, Operation};
use serde_json::json;
use std::collections::{HashMap, HashSet};

/// New singleton proposals, from operations that no resource among `proposals` uses.
pub fn find(api: &Api, proposals: &[Proposal]) -> Vec<Proposal> {
    let resources = proposals.iter().filter(|one| one.create.is_some());
    let used: HashSet<usize> = resources.flat_map(Proposal::operations).collect();
    let is_free = |index: &usize| {
        !used.contains(index)
            && !api.operations[*index]
                .path
                .trim_end_matches('/')
                .ends_with('}')
    };
    let (reads, mut writes): (Vec<_>, Vec<_>) = (0..crate::infer::proposable(api).len())
        .filter(is_free)
        .partition(|index| api.operations[*index].method == Method::Get);
    writes.retain(|index| may_set(api, &api.operations[*index]));
    let reads = reads.into_iter().filter(|_| !writes.is_empty());
    let mut reads: HashMap<_, _> = reads
        .rev()
        .map(|index| (collection(&api.operations[index]), index))
        .collect();
    let pair = |write: usize| {
        let key = collection(&api.operations[write]);
        let proposal = propose(api, write, *reads.get(&key)?)?;
        reads.remove(&key);
        Some(proposal)
    };
    writes.into_iter().filter_map(pair).collect()
}

/// Returns the singleton `known` with `unwrap` set to the first list element, if both its read and its write return the
/// request schema inside a list. Not for a plural path, where the list would contain all objects.
pub fn in_list_of_one(api: &Api, known: &Proposal) -> Option<Proposal> {
    let is_plain = known.form == Form::Singleton && known.create == known.update;
    let (write, read) = known.create.zip(known.read).filter(|_| is_plain)?;
    let (setter, getter) = (&api.operations[write], &api.operations[read]);
    let last = naming::attribute(infer::fixed_segments(&getter.path).pop()?).ok()?;
    let (list, element) = infer::elements(api, getter.success()?)?;
    let (echo, _) = infer::elements(api, setter.success()?)?;
    let request = api.schema(setter.body()?.schema.as_ref()?);
    let is_one = api.schema(&element).position == request.position && echo == list;
    (is_one && naming::singular(&last) == last).then_some(())?;
    let step = |one: &Operation| json!({"call": one.call(), "unwrap": format!("{list}/0")});
    let entry = json!({"create": step(setter), "read": step(getter), "update": step(setter)});
    let mut proposal = known.clone();
    proposal.doubts.retain(|one| !one.is(Fact::Command));
    proposal.reasons.push(Reason::of(Paired(entry)));
    Some(proposal)
}

/// Whether nothing suggests that each request adds an object.
fn may_set(api: &Api, write: &Operation) -> bool {
    write.method != Method::Delete
        && write.body().is_some()
        && !wording::creates(write)
        && !infer::safety::is_search(api, write)
}

/// A singleton proposal, if `read` returns the request schema of `write`, directly or in one property.
fn propose(api: &Api, write: usize, read: usize) -> Option<Proposal> {
    let (setter, getter) = (&api.operations[write], &api.operations[read]);
    let request = api.schema(setter.body()?.schema.as_ref()?);
    let response = api.schema(getter.success()?);
    let needs_more = getter
        .parameters_in(Location::Query)
        .any(|one| one.required);
    let is_same_parent = infer::parameters(&setter.path) == infer::parameters(&getter.path);
    (request.properties().len() > 1 && is_same_parent && !needs_more).then_some(())?;
    let mut members = response.properties().iter();
    let envelope = match response.position == request.position {
        true => String::new(),
        false => json_pointer::of(&[&members
            .find(|one| api.schema(&one.schema).position == request.position)?
            .name]),
    };
    let entry = json!({"create": {"call": setter.call()}, "read": {"call": getter.call(), "unwrap": envelope}});
    let because = format!(
        "`{}` returns the schema that `{}` takes",
        getter.call(),
        setter.call()
    );
    let noun = collection(getter).rsplit('/').next()?.to_owned();
    Some(Proposal {
        name: noun.clone(),
        noun,
        create: Some(write),
        read: Some(read),
        update: Some(write),
        form: Form::Singleton,
        reasons: vec![Fact::Assembled.because(because), Reason::of(Paired(entry))],
        ..Proposal::default()
    })
}
