//! Finds where a task has the id or the URL of the object that it works on, such as `target.id` or `resourceId`.

use crate::infer::{flat, json_pointer, keywords};
use crate::lexicon::tasks::{BYSTANDERS, LINKS, TARGETS};
use crate::naming::fold;
use crate::openapi::{Api, Operation, Schema};
use tfsdk_conventions::collections::OrderBy;
use tfsdk_conventions::{id, is_listed};

/// A property that is named like a target, or like `noun`, the object. It may be one level down, as in
/// `outcome.resourceId`.
pub(super) fn named(api: &Api, task: &Schema, noun: &str) -> Option<String> {
    let names = format!("{TARGETS} {noun}");
    let nested = || {
        let mut properties = task.properties().iter();
        properties.find_map(|property| {
            let inner = candidates(api, &flat(api, &property.schema), &names);
            let place = inner
                .first()
                .filter(|_| !is_listed(&fold(&property.name), BYSTANDERS))?;
            Some(format!("{}.{place}", property.name))
        })
    };
    candidates(api, task, &names)
        .into_iter()
        .next()
        .or_else(nested)
}

/// The places that have one of `names`, the likeliest first.
fn candidates(api: &Api, task: &Schema, names: &str) -> Vec<String> {
    let mut named = Vec::new();
    for property in task.properties() {
        let (name, schema) = (fold(&property.name), flat(api, &property.schema));
        let mut suffixes = id::ASSIGNED.iter().chain(&LINKS);
        let is_target = |suffix: &&str| {
            name.strip_suffix(*suffix)
                .is_some_and(|owner| is_listed(owner, names))
        };
        if keywords::is_single(&schema.shape) && suffixes.any(is_target) {
            named.push(property.name.clone());
        } else if is_listed(&name, names)
            && let Some(id) = id::ASSIGNED.iter().find(|id| schema.property(id).is_some())
        {
            named.push(format!("{}.{id}", property.name));
        }
    }
    // An id needs no parsing, unlike a link.
    named.order_by_key(|place| !fold(place).ends_with("id"));
    named
}

/// The place of a poll's `result` in the response to the write, which may have another envelope.
pub(super) fn id_in_response(
    api: &Api,
    call: &Operation,
    result: &str,
    path: &[String],
) -> Option<String> {
    if !fold(result).ends_with("id") {
        return None;
    }
    let steps = Vec::from_iter(result.trim_start_matches('/').split(['.', '/']));
    // Without its first step, `target.id` would be the task's own id.
    let has_envelope = steps.len() > 2
        || steps
            .last()
            .is_some_and(|last| !id::ASSIGNED.contains(last));
    let inner = steps
        .get(1..)
        .filter(|inner| has_envelope && !inner.is_empty());
    let places = [&steps[..]].into_iter().chain(inner);
    let mut pointers = places.map(|steps| json_pointer::of(path) + &json_pointer::of(steps));
    let response = call.success()?;
    pointers.find(|pointer| {
        let found = json_pointer::schema_at(api, response, pointer);
        found.is_some_and(|schema| keywords::is_single(&flat(api, &schema).shape))
    })
}
