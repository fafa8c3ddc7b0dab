//! Makes a temporary (*assumed*) resource of a create that the provider does not use, so that a search can test it.

use super::{Names, actions, bulk};
use crate::draft::Addition;
use gen_input::mapping::Extent;
use gen_lower::report::Analysis;
use gen_model::model::{Operation, Resource};
use gen_search::Family;
use std::collections::BTreeSet;

pub(super) fn entries(analysis: &Analysis, name: &str, family: &Family) -> Option<Vec<Addition>> {
    let actions = actions::among_deletes(analysis, family);
    let mut family = family.clone();
    family
        .deletes
        .retain(|delete| !actions.contains(&delete.index));
    family.deletes.first()?;
    let noun = name.rsplit('_').next()?;
    let attribute = |steps: &[String]| {
        let named = gen_model::naming::root_property(gen_search::tree::name(&steps[1..]), noun);
        named.map_or_else(|_| "id".to_owned(), |one| one.name)
    };
    let entry = gen_search::guess(&family, &attribute)?;
    let addition = |(key, value): (&String, &serde_json::Value)| Addition {
        keys: ["resources", name, key].map(str::to_owned).into(),
        value: value.clone(),
        evidence: String::new(),
    };
    Some(entry.as_object()?.iter().map(addition).collect())
}

/// Whether nothing uses the create, although the mapping has not left it out.
pub(super) fn lacks_resource(analysis: &Analysis, family: &Family) -> bool {
    let (model, mapping, call) = (&analysis.model, &analysis.mapping, family.create.call());
    let is_family_create = |one: &Operation| analysis.index_of(one) == Some(family.create.index);
    let is_step = |resource: &Resource| {
        let operations = &resource.operations;
        let is_stated = !resource.operations.then.is_empty()
            && operations
                .then
                .iter()
                .any(|one| is_family_create(&one.call));
        is_stated || is_family_create(&operations.create)
    };
    mapping.generate.resources == Extent::Auto
        && !model
            .skipped
            .iter()
            .any(|one| one.deliberate && one.subject == call)
        && !model.resources.values().any(is_step)
        && !model
            .ephemeral
            .values()
            .any(|one| is_family_create(&one.open))
        && !actions::is_stated_action(analysis, &analysis.api.operations[family.create.index])
}

/// The name of the resource that has the family's operations with a wrong create, or else the shortest free one.
pub(super) fn name(
    analysis: &Analysis,
    family: &Family,
    creates: &BTreeSet<usize>,
    taken: &[(String, &Family)],
) -> Option<String> {
    let is_own = |one: &Operation| {
        family
            .operations()
            .any(|own| analysis.index_of(one) == Some(own.index))
    };
    let mut users = analysis.model.resources.iter().filter(|(_, resource)| {
        let operations = &resource.operations;
        let direct = operations.read.iter().filter(|read| read.among.is_empty());
        direct
            .chain(&operations.delete)
            .chain([&operations.create])
            .any(is_own)
    });
    let is_free = |name: &String| taken.iter().all(|(other, _)| other != name);
    if let Some((name, resource)) = users.next() {
        let short = analysis.short(name).to_owned();
        let is_stated =
            (analysis.mapping.resources.get(&short)).is_some_and(|one| one.create.is_some());
        let has_other = analysis
            .index_of(&resource.operations.create)
            .is_some_and(|index| creates.contains(&index));
        return Some(short).filter(|name| !is_stated && !has_other && is_free(name));
    }
    let starts = (0..family.topic.len()).rev();
    let mut names = starts.map(|start| family.topic[start..].join("_"));
    names.find(|name| {
        let type_name = format!("{}_{name}", analysis.model.name);
        is_free(name)
            && gen_model::naming::is_type_name(&type_name)
            && !analysis.model.resources.contains_key(&type_name)
    })
}

/// Whether the family's create is at an object's URL, and a resource creates such objects by sending most of the same
/// properties to their collection. The search overlooks that create if its id is like `load_balancers_create`.
pub(super) fn is_update_of_resource(analysis: &Analysis, family: &Family) -> bool {
    let api = &analysis.api;
    let collection = bulk::collection_of(&family.create.path);
    let inputs = Names::of_request(api, &api.operations[family.create.index]).names;
    let resources = analysis.model.resources.values();
    resources
        .filter_map(|resource| analysis.documented(&resource.operations.create))
        .filter(|create| collection == Some(create.path.trim_end_matches('/')))
        .any(|create| {
            2 * Names::of_request(api, create)
                .names
                .intersection(&inputs)
                .count()
                > inputs.len()
        })
}
