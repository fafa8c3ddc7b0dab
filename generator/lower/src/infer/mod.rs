//! Infers from the OpenAPI document alone: resources and their operations, envelopes, ids, pagination and waits.
//!
//! The result is a list of [`Proposal`]s. Nothing here reads the mapping, builds an attribute or reports a diagnostic:
//! [`crate::lower`] weighs the proposals against the mapping, vendor extensions and the previous model.
//!
//! Operations are grouped in up to three passes:
//!
//! 1. `paths`, `operations` and `create` go by the shape of REST paths.
//! 2. `evidence` joins the remaining operations to a create that yields their inputs.
//! 3. `lower::assembly::pairing` runs `gen-search` on incomplete resources.
//!
//! Then `candidates` holds back unlikely resources, `names` names the types, and `safety` removes harmful operations.
//!
//! | Question | Modules |
//! | --- | --- |
//! | Which operations belong to one REST path? | `paths`, `path_template`, `version`, `slashes` |
//! | Which of them creates, reads, updates, deletes and lists? | `create`, `operations`, `score`, `wording`, `request_fields` |
//! | Which operations at other paths belong to it? | `evidence`, `split_items`, `top_level`, `collection_lists`, `real_create` |
//! | Is it an association, a whole set of links, or an action? | `roles`, `whole_set`, `actions` |
//! | Is it only looked up? | `catalogues`, `lookups`, `searches` |
//! | Is it unlikely to be a resource? | `candidates`, `settings`, `links`, `second_paths` |
//! | Could an operation harm existing objects? | `safety`, `bulk` |
//! | What is the type called? | `names`, `vocabulary` |
//! | Where in a body is the object? | `envelope`, `places`, `responses`, `parent_response` |
//! | Is a body a union or a JSON Patch? | `unions`, `json_patch` |
//! | Which property is the id, and which does the server set? | `id_names`, `server_fields`, `server_words` |
//! | What does a schema or its description specify? | `keywords`, `prose`, `json_pointer` |
//! | How is a list paginated? | `pagination` |
//! | Which task does a write start? | `long_running` |
//! | How does the provider authenticate? | `credentials`, `form_credentials`, `login` |

mod actions;
pub(crate) mod bulk;
mod candidates;
pub(crate) mod catalogues;
mod collection_lists;
mod create;
pub(crate) mod credentials;
mod envelope;
pub(crate) mod evidence;
pub(crate) mod form_credentials;
pub(crate) mod id_names;
mod json_patch;
pub(crate) mod json_pointer;
pub(crate) mod keywords;
mod links;
pub(crate) mod login;
pub(crate) mod long_running;
pub(crate) mod lookups;
mod names;
mod operations;
mod pagination;
pub(crate) mod parent_response;
mod path_template;
mod paths;
pub(crate) mod places;
pub(crate) mod prose;
pub(crate) mod real_create;
mod request_fields;
pub(crate) mod responses;
pub(crate) mod roles;
pub(crate) mod safety;
mod score;
pub(crate) mod searches;
pub(crate) mod second_paths;
pub(crate) mod server_fields;
pub(crate) mod server_words;
mod settings;
mod slashes;
mod split_items;
mod top_level;
mod unions;
mod version;
mod vocabulary;
pub(crate) mod whole_set;
pub(crate) mod wording;

pub use actions::actions;
pub(crate) use candidates::is_for_tests;
pub(crate) use create::names_owner;
pub use envelope::{
    Inside, elements, elements_of_part, inside, is_mask, payload, possible, unwrap, unwrap_part,
    wrap,
};
pub use json_patch::{commands, scim_operations};
pub use keywords::is_single;
pub use names::noun;
pub(crate) use names::{drop_modules, make_nouns, make_standalone, plain_name, plural, polish};
pub(crate) use operations::element_key;
pub use pagination::{is_page_parameter, paging, paging_by_pair};
pub(crate) use path_template::without_format;
pub use path_template::{fixed_segments, key, parameters, shared_parameters};
pub use request_fields::takes_object;
pub use safety::{changes_existing, client_errors, is_described_as_upsert};
pub(crate) use slashes::keep_slashes;

use tfsdk_conventions::collections::OrderBy;
pub use unions::flat;
use unions::{body_fields, flat_request};
pub use version::{pin_versions, with_version_of};

use crate::model::{Doubt, Fact, Reason};
use crate::openapi::{Api, Method};
use std::collections::HashSet;

/// A possible resource or data source: one kind of object and its operations, as indexes into [`Api::operations`].
#[derive(Clone, Debug, Default)]
pub struct Proposal {
    /// The type name without the provider's prefix.
    pub name: String,
    /// The singular of the last fixed segment, for names of parameters and envelopes.
    pub noun: String,
    /// The path by which a mapping entry selects it.
    pub at: String,
    pub create: Option<usize>,
    pub read: Option<usize>,
    pub update: Option<usize>,
    pub delete: Option<usize>,
    /// Reads all objects of the collection.
    pub list: Option<usize>,
    pub form: Form,
    pub reasons: Vec<Reason>,
    pub doubts: Vec<Doubt>,
}

impl Proposal {
    pub(crate) fn is(&self, fact: Fact) -> bool {
        fact.is_among(&self.reasons)
    }

    /// The indexes of its operations.
    pub fn operations(&self) -> impl Iterator<Item = usize> {
        let all = [self.create, self.read, self.update, self.delete, self.list];
        all.into_iter().flatten()
    }
}

/// How an object is addressed.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum Form {
    /// One of many, by the last parameter of its path.
    #[default]
    Item,
    /// One of its kind at a fixed path.
    Singleton,
}

/// The operations that inference may use: all but those that the mapping withholds.
pub(crate) fn proposable(api: &Api) -> &[crate::openapi::Operation] {
    &api.operations[..api.operations.len() - api.withheld]
}

/// All proposals with their draft names, sorted by name. One that lacks create or read is only good for data sources.
pub(crate) fn propose(api: &Api) -> Vec<Proposal> {
    let paths = paths::Paths::of(api);
    let mut proposals = group(api, &paths);

    split_items::complete(api, &paths, &mut proposals);

    top_level::complete(api, &mut proposals);

    evidence::complete(api, &mut proposals);

    evidence::prefer_complete_updates(api, &mut proposals);
    collection_lists::add(api, &paths, &mut proposals);
    links::hold_back(api, &mut proposals);

    for proposal in &mut proposals {
        proposal.at = selector(api, proposal);
    }
    whole_set::separate(api, &mut proposals);
    mark_lists_across_parents(api, &mut proposals);

    candidates::hold_back(api, &paths, &mut proposals);
    names::assign(api, &mut proposals);
    proposals.order_by(|a, b| a.name.cmp(&b.name));
    proposals
}

/// Whether `proposal` has a create, a way to address its object, and no low-confidence doubt.
pub(crate) fn is_resource(proposal: &Proposal) -> bool {
    let is_addressable =
        proposal.read.or(proposal.delete).is_some() || proposal.list.and(proposal.update).is_some();
    proposal.create.is_some() && is_addressable && !candidates::is_candidate(proposal)
}

/// Finishes the proposals that the third pass found, whose creates are in `added`: gives them selectors, doubts and
/// unique names. Removes each non-resource whose main operation they now use.
pub(crate) fn admit(api: &Api, proposals: &mut Vec<Proposal>, added: &[usize], provider: &str) {
    let is_added = |one: &Proposal| one.create.is_some_and(|create| added.contains(&create));
    let claimed: HashSet<usize> = proposals
        .iter()
        .filter(|one| is_added(one))
        .flat_map(Proposal::operations)
        .collect();
    if claimed.is_empty() {
        return;
    }
    proposals.retain(|one| {
        let main = [one.create, one.read.or(one.list)].into_iter().flatten();
        is_added(one) || is_resource(one) || !main.into_iter().any(|index| claimed.contains(&index))
    });
    let mut named = proposals.clone();
    named
        .iter_mut()
        .filter(|one| is_added(one))
        .for_each(|one| one.at = selector(api, one));
    candidates::hold_back(api, &paths::Paths::of(api), &mut named);
    names::assign(api, &mut named);
    polish(api, &mut named, provider);
    proposals.retain(|one| !is_added(one));
    for mut proposal in named.into_iter().filter(is_added) {
        while proposals.iter().any(|one| one.name == proposal.name) {
            proposal.name = format!("{}_{}", proposal.name, proposal.noun);
        }
        proposals.push(proposal);
    }
    proposals.order_by(|a, b| a.name.cmp(&b.name));
}

/// The path by which a mapping entry selects `proposal`. Without a REST path, only the create's path is unique to it.
fn selector(api: &Api, proposal: &Proposal) -> String {
    match proposal.create.filter(|_| proposal.is(Fact::Assembled)) {
        Some(create) => api.operations[create].path.clone(),
        None => path_template::selector(&evidence::rest_path(api, proposal)).to_owned(),
    }
}

/// Groups operations by path: items with their collections, then singletons and read-only collections.
fn group(api: &Api, paths: &paths::Paths<'_>) -> Vec<Proposal> {
    let mut proposals = Vec::new();
    let mut collections = HashSet::new();
    for (key, item) in &paths.by_key {
        let Some(above) = key.strip_suffix("/{}") else {
            continue;
        };
        if paths.below(key).is_some() && paths::is_collection(api, item) {
            continue;
        }
        for (item, around) in paths.variants(key, item) {
            if let Some(proposal) = operations::item(api, &item, around) {
                collections.insert(above);
                proposals.push(proposal);
            }
        }
    }
    let used: HashSet<usize> = proposals.iter().flat_map(Proposal::operations).collect();
    let listed: HashSet<usize> = proposals.iter().filter_map(|one| one.list).collect();
    for (key, group) in &paths.by_key {
        let uses_any = |known: &HashSet<usize>| group.values().any(|index| known.contains(index));
        let is_written = |method| group.get(&method).is_some_and(|one| used.contains(one));
        let may_be_set = !key.ends_with("/{}") && !is_written(Method::Put);
        if let Some(set) = may_be_set.then(|| whole_set::propose(api, group)).flatten() {
            proposals.push(set);
            if !collections.contains(key.as_str()) && !uses_any(&listed) {
                proposals.extend(operations::collection_only(api, group));
            }
            continue;
        }
        if key.ends_with("/{}") || collections.contains(key.as_str()) || uses_any(&listed) {
            continue;
        }
        let has_items = paths.below(key).is_some();
        let singleton = operations::singleton(api, group, has_items).filter(|_| !uses_any(&used));
        proposals.extend(singleton.or_else(|| operations::collection_only(api, group)));
    }
    proposals
}

/// Marks lists such as `GET /comments` beside `GET /issues/{id}/comments`: they return the objects of all parents,
/// which are not a separate type.
fn mark_lists_across_parents(api: &Api, proposals: &mut [Proposal]) {
    let of = |index: usize| {
        let operation = &api.operations[index];
        let (_, element) = elements(api, operation.success()?)?;
        let noun = fixed_segments(&operation.path).last()?.to_string();
        Some((noun, api.schema(&element).position.clone()))
    };
    let listed: HashSet<_> = proposals
        .iter()
        .filter(|proposal| proposal.create.is_some() || proposal.read.is_some())
        .filter_map(|proposal| of(proposal.list?))
        .collect();
    for proposal in proposals.iter_mut() {
        let only = match (proposal.create, proposal.read, proposal.list) {
            (None, Some(only), None) | (None, None, Some(only)) => only,
            _ => continue,
        };
        if of(only).is_some_and(|kind| listed.contains(&kind)) {
            proposal.read = None;
            proposal.list = Some(only);
            proposal.form = Form::Item;
            let because = "it lists the objects of all parents";
            proposal.reasons = vec![Fact::ListedEverywhere.because(because)];
        }
    }
}

/// The rule name for a data source that has only a list.
const LISTS_ONLY: &str = "data_source.list_only";

/// The path that names an object: the item's, or the collection's.
pub fn path<'a>(api: &'a Api, proposal: &Proposal) -> &'a str {
    let index = [
        proposal.read,
        proposal.delete,
        proposal.update,
        proposal.create,
        proposal.list,
    ]
    .into_iter()
    .flatten()
    .next();
    index.map_or("", |index| &api.operations[index].path)
}

pub fn reason(rule: &str, because: impl Into<String>) -> Reason {
    Reason {
        rule: rule.to_owned(),
        because: because.into(),
    }
}

/// `key: value` as a line of the mapping, with quotes where YAML needs them.
pub fn line(key: &str, value: &str) -> String {
    format!("{key}: {}", crate::source::quote::scalar(value))
}
