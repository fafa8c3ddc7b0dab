//! Finds the objects that no resource creates and that a configuration must still look up: those whose id a resource
//! takes, collections that can be listed and read, and the searches or top-level lists of a resource without a list.

use super::request_fields::RequestFields;
use super::searches::Search;
use super::{Form, Proposal, candidates, catalogues, is_resource, key, path};
use crate::model::Fact;
use crate::naming::fold;
use crate::openapi::Api;
use std::collections::HashSet;

/// What the resources of an API need and have.
struct Resources {
    /// The paths of their creates, as keys.
    creates: Vec<String>,
    /// The folded names of the properties that their creates take.
    fields: HashSet<String>,
    nouns: HashSet<String>,
    /// The collections that no operation lists, as keys.
    unlisted: HashSet<String>,
    unlisted_nouns: HashSet<String>,
}

/// For each proposal, whether it is such a lookup.
pub fn find(api: &Api, proposals: &[Proposal]) -> Vec<bool> {
    let resources = Resources::of(api, proposals);
    let is_lookup = |proposal: &Proposal| match Search::of(api, proposal) {
        Some(search) => search.finds_many && resources.unlisted.contains(&search.collection),
        None if proposal.is(Fact::ListedEverywhere) => {
            resources.unlisted_nouns.contains(&proposal.noun)
        }
        None => resources.refer_to(api, proposal) || resources.lack_collection(api, proposal),
    };
    proposals.iter().map(is_lookup).collect()
}

impl Resources {
    fn of(api: &Api, proposals: &[Proposal]) -> Self {
        let resources = proposals.iter().filter(|one| is_resource(one));
        let creates = resources.clone().filter_map(|one| one.create);
        let create_key = |index: usize| key(&api.operations[index].path);
        let fields = creates.clone().map(|index| RequestFields::of(api, index));
        let unlisted = resources.clone().filter(|one| one.list.is_none());
        Self {
            creates: creates.map(create_key).collect(),
            fields: fields
                .flat_map(|taken| Vec::from_iter(taken.fields().iter().map(|name| fold(name))))
                .collect(),
            nouns: resources.map(|one| one.noun.clone()).collect(),
            unlisted_nouns: unlisted.clone().map(|one| one.noun.clone()).collect(),
            unlisted: unlisted
                .filter_map(|one| one.create)
                .map(create_key)
                .collect(),
        }
    }

    /// Whether a resource is below these objects, or takes their id as `sensor_id` or `sensor_ids`.
    fn refer_to(&self, api: &Api, proposal: &Proposal) -> bool {
        let Some(list) = proposal.list.filter(|_| proposal.form == Form::Item) else {
            return false;
        };
        let list = &api.operations[list];
        if list.deprecated {
            return false;
        }
        let item = format!("{}/{{}}/", key(&list.path));
        let id = fold(&format!("{}_id", proposal.noun));
        let is_taken = self.fields.contains(&id) || self.fields.contains(&format!("{id}s"));
        // A list of the same noun as a resource is only a view of it.
        self.creates.iter().any(|create| create.starts_with(&item))
            || is_taken && !self.nouns.contains(&proposal.noun) && self.is_reachable(api, proposal)
    }

    /// Whether the objects have a list and a read, and no resource has their noun.
    fn lack_collection(&self, api: &Api, proposal: &Proposal) -> bool {
        let (Some(list), Some(_)) = (proposal.list, proposal.read) else {
            return false;
        };
        catalogues::is_open_collection(api, &api.operations[list], &self.creates)
            && !candidates::names_event(&proposal.noun)
            && !self.nouns.contains(&proposal.noun)
    }

    /// Whether the objects are at the top, or directly below a parent that resources have too.
    fn is_reachable(&self, api: &Api, proposal: &Proposal) -> bool {
        let own = key(path(api, proposal));
        let collection = own.trim_end_matches("/{}");
        let Some((parent, _)) = collection.rsplit_once("/{}") else {
            return true;
        };
        let mut creates = self.creates.iter();
        creates.any(|create| create.starts_with(&format!("{parent}/{{}}/")))
    }
}
