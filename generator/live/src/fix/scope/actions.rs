//! Recognises the candidate writes that the document or the mapping shows to be actions. The live test sends none.
//!
//! `POST /routers/configure` is named like an update, but with the body `{routers, commit}` it can store nothing that a
//! router has. `POST /routers/amend` with `{id, note}` can.

use super::Names;
use gen_input::openapi::{Api, Method, Operation};
use gen_lower::report::Analysis;
use gen_model::naming;
use gen_search::Family;
use std::collections::BTreeSet;
use tfsdk_conventions::{Template, fold, id};

/// The indexes of the family's candidate updates that are actions.
pub(super) fn among_updates(analysis: &Analysis, family: &Family) -> BTreeSet<usize> {
    let mut indexes = BTreeSet::new();
    for update in &family.updates {
        let operation = &analysis.api.operations[update.index];
        if is_stated_action(analysis, operation) || is_action(&analysis.api, family, operation) {
            indexes.insert(update.index);
        }
    }
    indexes
}

/// The indexes of the family's candidate deletes that are actions. A slow delete may take options too, so the document
/// alone never rules out the last one.
pub(super) fn among_deletes(analysis: &Analysis, family: &Family) -> BTreeSet<usize> {
    let api = &analysis.api;
    let (mut actions, mut jobs) = (BTreeSet::new(), BTreeSet::new());
    for delete in &family.deletes {
        let operation = &api.operations[delete.index];
        if is_stated_action(analysis, operation) {
            actions.insert(delete.index);
        } else if is_job_with_options(api, family, operation) {
            jobs.insert(delete.index);
        }
    }
    let has_other_delete = actions.len() + jobs.len() < family.deletes.len();
    if has_other_delete {
        actions.append(&mut jobs);
    }
    actions
}

/// As `POST /routers/erase` with `{id, passes}`, which returns 202.
fn is_job_with_options(api: &Api, family: &Family, operation: &Operation) -> bool {
    let properties = properties(api, family);
    let inputs = Names::of_request(api, operation).names;
    let takes_options = inputs
        .difference(&properties)
        .any(|name| !is_key(api, family, operation, name));
    operation.method != Method::Delete && starts_job(api, family, operation) && takes_options
}

/// Whether the operation returns 202, unlike the create. If both do, 202 is just how this API responds.
fn starts_job(api: &Api, family: &Family, operation: &Operation) -> bool {
    is_asynchronous(operation) && !is_asynchronous(&api.operations[family.create.index])
}

/// Whether the mapping lists the operation under `actions`.
pub(super) fn is_stated_action(analysis: &Analysis, operation: &Operation) -> bool {
    analysis.model.actions.iter().any(|(name, action)| {
        analysis.mapping.actions.contains_key(analysis.short(name))
            && analysis
                .documented(&action.call)
                .is_some_and(|stated| stated.call() == operation.call())
    })
}

/// Whether a candidate update takes none of the object's properties, or starts a job and takes mostly other inputs.
fn is_action(api: &Api, family: &Family, operation: &Operation) -> bool {
    let mut steps = family
        .reads
        .iter()
        .chain(&family.deletes)
        .chain([&family.create]);
    let is_at_lifecycle_url = steps.any(|step| step.path == operation.path);
    if is_at_lifecycle_url {
        return false;
    }
    let mut inputs = Names::of_request(api, operation);
    inputs
        .names
        .retain(|name| !is_key(api, family, operation, name));
    let stored = inputs.names.intersection(&properties(api, family)).count();

    let stores_nothing = stored == 0 && !inputs.is_open;
    let takes_mostly_options = 2 * stored <= inputs.names.len();
    stores_nothing || (starts_job(api, family, operation) && takes_mostly_options)
}

/// The names that the create takes or a read returns.
fn properties(api: &Api, family: &Family) -> BTreeSet<String> {
    let mut properties = Names::of_request(api, &api.operations[family.create.index]);
    for read in &family.reads {
        if let Some(schema) = api.operations[read.index].success() {
            properties.add_body(api, schema);
        }
    }
    properties.names
}

/// Whether the input only selects objects, as `id`, `router_ids` and `routers` do, and `name` if the delete takes it.
fn is_key(api: &Api, family: &Family, operation: &Operation, name: &str) -> bool {
    let noun = family.topic.last().map_or("", String::as_str);
    // `routerids` becomes `id`, and `routers` becomes empty.
    let stem = |name: &str| {
        let rest = name
            .strip_prefix(&naming::plural(noun))
            .or(name.strip_prefix(noun));
        rest.unwrap_or(name).trim_end_matches('s').to_owned()
    };
    let input_stem = stem(name);
    let is_assigned_id = id::OPAQUE.contains(&input_stem.as_str());
    if input_stem.is_empty() || is_assigned_id {
        return true;
    }
    let is_in_path = |path: &str| {
        Template::new(path)
            .parameters()
            .any(|parameter| stem(&fold(parameter)) == input_stem)
    };
    let selects_for_delete = family.deletes.iter().any(|delete| {
        let inputs = Names::of_request(api, &api.operations[delete.index]);
        is_in_path(&delete.path) || inputs.names.iter().any(|input| stem(input) == input_stem)
    });
    // In `POST /routers/{name}/edit`, a `name` in the body is a new one.
    id::KEYS.contains(&input_stem.as_str()) && selects_for_delete && !is_in_path(&operation.path)
}

fn is_asynchronous(operation: &Operation) -> bool {
    let mut statuses = operation
        .responses
        .iter()
        .map(|response| response.status.as_str());
    statuses.find(|status| status.starts_with('2')) == Some("202")
}
