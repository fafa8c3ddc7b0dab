//! Finds catalogues, which become data sources: read-only collections whose objects a configuration refers to by name,
//! such as regions and sizes.

use super::{
    Form, Proposal, candidates, elements, fixed_segments, flat, is_page_parameter, is_resource,
    key, settings, without_format,
};
use crate::lexicon::ids;
use crate::model::Fact;
use crate::naming;
use crate::openapi::{Api, Location, Method, Operation};
use crate::source::Position;
use std::collections::HashMap;
use tfsdk_conventions::id;

/// Turns a proposal with only a read into a list, if the read returns a wrapped collection.
pub fn as_list(api: &Api, proposal: &mut Proposal) {
    let is_lone = proposal.form == Form::Singleton && proposal.operations().count() == 1;
    let is_list = |read: &usize| {
        let read = &api.operations[*read];
        let is_wrapper = read
            .success()
            .is_some_and(|one| flat(api, one).properties().len() == 1);
        is_lone && is_wrapper && is_plain_collection(read) && element(api, read).is_some()
    };
    if let Some(read) = proposal.read.take_if(|read| is_list(read)) {
        (proposal.list, proposal.form) = (Some(read), Form::Item);
    }
}

/// For each proposal, whether it is a catalogue. Its elements may be combined by an `allOf` of a
/// generic page and the objects' schema.
pub fn find(api: &Api, proposals: &[Proposal]) -> Vec<bool> {
    let resources = proposals.iter().filter(|one| is_resource(one));
    let creates = resources.filter_map(|one| one.create);
    let creates = Vec::from_iter(creates.map(|index| key(&api.operations[index].path)));
    let listed = Vec::from_iter(proposals.iter().map(|one| {
        let list = &api.operations[one.list?];
        let depth = list.path.trim_end_matches('/').split('/').count();
        let combined = combined_element(api, list);
        Some((list, combined.or_else(|| element(api, list))?, depth))
    }));
    // Of several lists of one schema, only the one with the shortest path counts: the others are filtered views.
    let mut shallowest: HashMap<&Position, usize> = HashMap::new();
    for (_, element, depth) in listed.iter().flatten() {
        let known = shallowest.entry(element).or_insert(*depth);
        *known = (*known).min(*depth);
    }
    let is_catalogue = |(proposal, listed): (&Proposal, &Option<(&Operation, Position, usize)>)| {
        listed.as_ref().is_some_and(|(list, element, depth)| {
            shallowest[element] == *depth
                && is_plain_collection(list)
                && needs_no_argument(api, list, &creates)
                && !proposal.is(Fact::ListedEverywhere)
                && !candidates::names_event(&proposal.noun)
                && has_name(api, element, &proposal.noun)
        })
    };
    proposals.iter().zip(&listed).map(is_catalogue).collect()
}

/// Whether `list` returns the same objects to every caller, without arguments.
pub(super) fn is_open_collection(api: &Api, list: &Operation, creates: &[String]) -> bool {
    is_plain_collection(list) && needs_no_argument(api, list, creates)
}

fn element(api: &Api, list: &Operation) -> Option<Position> {
    let (_, element) = elements(api, list.success()?)?;
    Some(api.schema(&element).position.clone())
}

/// The schema of the elements, if the one that [`element`] gives is only a part of it without properties.
fn combined_element(api: &Api, list: &Operation) -> Option<Position> {
    let (_, whole) = elements(api, list.success()?)?;
    let part = flat(api, &element(api, list)?);
    part.properties().is_empty().then_some(whole)
}

/// Whether the path ends in a plural and the objects are the same for every caller.
fn is_plain_collection(list: &Operation) -> bool {
    let last = fixed_segments(without_format(&list.path)).pop();
    let last = last.and_then(|segment| naming::attribute(segment).ok());
    last.is_some_and(|word| naming::singular(&word) != word)
        && !settings::is_personal(list, &list.path)
}

/// Whether `list` works without arguments. A parent that most `creates` share, such as an account, does not count.
fn needs_no_argument(api: &Api, list: &Operation, creates: &[String]) -> bool {
    let path = key(&list.path);
    let has_common_parent = path.rfind("{}").is_none_or(|end| {
        let below = creates
            .iter()
            .filter(|one| one.starts_with(&path[..end + 2]));
        below.count() * 2 > creates.len()
    });
    let requires_query = list.parameters.iter().any(|one| {
        one.required
            && one.location == Location::Query
            && !is_page_parameter(api, list, one)
            && !naming::fold(&one.name).ends_with("version")
    });
    list.method == Method::Get && !list.deprecated && has_common_parent && !requires_query
}

fn has_name(api: &Api, element: &Position, noun: &str) -> bool {
    let object = flat(api, element);
    let names = object.properties().iter();
    let names = Vec::from_iter(names.filter_map(|one| naming::attribute(&one.name).ok()));
    unique_name(noun, |name| names.iter().any(|property| property == name)).is_some()
}

/// The attribute by which users would look an object up. `has` tests whether the object has an attribute.
pub fn unique_name(noun: &str, has: impl Fn(&str) -> bool) -> Option<String> {
    let noun_name = format!("{noun}_name");
    // The `domain` of a domain is its name, but the `key` of a key is not.
    let itself = Some(noun).filter(|noun| !id::UNIQUE.contains(noun));
    let is_person = ids::PERSON_NOUNS.iter().any(|one| noun.ends_with(one));
    let logins = ids::LOOKUP_LOGINS;
    let first = ["name", noun_name.as_str(), "slug"]
        .into_iter()
        .chain(logins.into_iter().filter(|_| is_person));
    let mut names = first
        .chain(["label", "title"])
        .chain(itself)
        .chain(id::UNIQUE.iter().copied())
        .chain(["display_name"])
        .chain(logins);
    names.find(|name| has(name)).map(str::to_owned)
}
