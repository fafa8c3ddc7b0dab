//! Decides for which create operations the live test runs `gen-search`, and to which resource each belongs. A *family*
//! is a create with the nearby operations that may read, update or delete its objects.

mod actions;
mod assumed;
mod bulk;

pub(crate) use actions::Names;

use crate::draft::{Addition, Rebuild};
use gen_input::openapi;
use gen_lower::infer::changes_existing;
use gen_lower::lower::spelled;
use gen_lower::report::Analysis;
use gen_model::model::{Method, OnDestroy, Operation, Resource};
use gen_search::Family;
use std::cell::RefCell;
use std::collections::{BTreeMap, BTreeSet};

/// Any other `POST` below an object may create something that the journal does not know.
const SETTINGS: [&str; 8] = [
    "config",
    "configuration",
    "edit",
    "options",
    "rename",
    "settings",
    "tune",
    "update",
];

/// The searches of a run.
#[derive(Default)]
pub struct Searches {
    /// The operations near each create, by type name.
    families: BTreeMap<String, Family>,
    /// The indexes of each family's candidate writes that are never sent: actions and bulk writes.
    withheld: BTreeMap<String, BTreeSet<usize>>,
    /// The types that may be searched when their lifecycle has failed.
    searchable: BTreeSet<String>,
    /// The types that are searched before their first lifecycle, until that search has ended.
    pending: RefCell<BTreeSet<String>>,
    /// Entries that make a resource of each create that has none, so that it can be planned. They are never written.
    pub assumed: Vec<Addition>,
    /// The creates for which no resource was found, with the reason.
    unresolved: RefCell<BTreeMap<String, String>>,
}

impl Searches {
    /// Plans the searches of a run with `--fix`. A create that no resource uses gets a temporary (*assumed*) mapping
    /// entry, and the returned analysis includes those. `is_limited` means that the command line names resources.
    pub fn plan(analysis: Analysis, rebuild: &Rebuild, is_limited: bool) -> (Self, Analysis) {
        let families = families(&analysis, likelihood);
        Self::plan_families(families, analysis, rebuild, is_limited, &BTreeSet::new())
    }

    /// Plans for a log that has searches of the types `logged`, whose creates an earlier release may have chosen.
    pub(crate) fn plan_for_log(
        analysis: Analysis,
        rebuild: &Rebuild,
        logged: &BTreeSet<String>,
    ) -> (Self, Analysis) {
        let families = families(&analysis, likelihood);
        Self::plan_families(families, analysis, rebuild, false, logged)
    }

    /// Plans as the runs that wrote logs of format 1 did, which took the last complete family of a create.
    pub(crate) fn plan_for_format_1(
        analysis: Analysis,
        rebuild: &Rebuild,
        logged: &BTreeSet<String>,
    ) -> (Self, Analysis) {
        let families = families(&analysis, Family::is_complete);
        let (mut searches, analysis) =
            Self::plan_families(families, analysis, rebuild, false, logged);
        searches.withheld.clear();
        (searches, analysis)
    }

    fn plan_families(
        families: Vec<Family>,
        analysis: Analysis,
        rebuild: &Rebuild,
        is_limited: bool,
        logged: &BTreeSet<String>,
    ) -> (Self, Analysis) {
        let mut searches = Self::default();
        let creates: BTreeSet<_> = families.iter().map(|one| one.create.index).collect();
        let mut names = Vec::new();
        for family in families
            .iter()
            .filter(|one| assumed::lacks_resource(&analysis, one))
        {
            let related = Vec::from_iter(family.operations().map(|one| one.index));
            match (family.is_complete(), family.deletes.is_empty()) {
                (true, _) if changes_existing(&analysis.api, family.create.index, &related) => {
                    searches.report(family, "it may change objects that exist")
                }
                (true, _) => names.extend(
                    assumed::name(&analysis, family, &creates, &names).map(|name| (name, family)),
                ),
                (false, false) => {
                    searches.report(family, "no related operation seems to read its objects")
                }
                (false, true) if family.reads.is_empty() => {}
                (false, true) => {
                    searches.report(family, "no related operation seems to delete its objects")
                }
            }
        }
        names.retain(|(name, family)| {
            logged.contains(&format!("{}_{name}", analysis.model.name))
                || !assumed::is_update_of_resource(&analysis, family)
        });
        let assumed = names
            .iter()
            .filter_map(|(name, family)| assumed::entries(&analysis, name, family));
        let (assumed, drafted) = rebuild.valid_part(assumed.collect());
        for (_, family) in &names {
            if assumed
                .iter()
                .all(|one| one.value["call"] != family.create.call())
            {
                searches.report(family, "the mapping cannot express it");
            }
        }
        if is_limited {
            searches.unresolved.take();
        }
        let analysis = drafted.unwrap_or(analysis);
        searches.assumed = assumed;
        searches.assign_families(&analysis, families, true);
        (searches, analysis)
    }

    /// Plans the searches of a run without `--fix`, which searches only to suggest a remedy for a failure.
    pub fn after_failures(analysis: &Analysis) -> Self {
        let mut searches = Self::default();
        searches.assign_families(analysis, families(analysis, likelihood), false);
        searches
    }

    /// Assigns each family to the resources that have its create, and decides which may be searched. A search sends
    /// only single requests, so it leaves out resources that need waits or further steps.
    fn assign_families(&mut self, analysis: &Analysis, families: Vec<Family>, may_be_first: bool) {
        let pairs = families
            .iter()
            .flat_map(|family| created_by(analysis, family).map(move |one| (family, one)));
        for (family, (name, resource)) in pairs {
            let (mut family, has_one_resource) =
                (family.clone(), created_by(analysis, family).count() == 1);
            let (short, operations) = (analysis.short(name), &resource.operations);
            let is_assumed = self.assumed.iter().any(|one| one.keys[1] == short);
            let entry = analysis
                .mapping
                .resources
                .get(short)
                .filter(|_| !is_assumed);
            let is_plain = resource.element.is_none()
                && resource.waiting.waits.is_empty()
                && resource.protected_by.is_empty()
                && !matches!(resource.on_destroy, OnDestroy::Reset(_))
                && entry.is_none_or(|one| one.on_destroy.is_none());
            let withheld = withheld_writes(analysis, resource, &family);
            let can_delete = family
                .deletes
                .iter()
                .any(|delete| !withheld.contains(&delete.index));
            if family.is_complete() && can_delete && (is_plain || is_assumed) {
                let is_stated = entry.is_some_and(|one| {
                    one.read.is_some() && one.delete.is_some() || !one.then.is_empty()
                });
                self.searchable.insert(name.clone());
                self.pending
                    .get_mut()
                    .extend((may_be_first && has_one_resource && !is_stated).then(|| name.clone()));
            }
            let steps = [&operations.read, &operations.update, &operations.delete];
            if !is_assumed {
                family.prefer(
                    steps
                        .into_iter()
                        .filter_map(|one| analysis.index_of(one.as_ref()?))
                        .collect(),
                );
            }
            self.withheld.insert(name.clone(), withheld);
            self.families.insert(name.clone(), family);
        }
    }

    pub fn pending(&self) -> BTreeSet<String> {
        self.pending.borrow().clone()
    }

    pub(crate) fn is_pending(&self, type_name: &str) -> bool {
        self.pending.borrow().contains(type_name)
    }

    pub(crate) fn may_search(&self, type_name: &str) -> bool {
        self.searchable.contains(type_name)
    }

    /// The operations that the run may try for the resource.
    pub fn family(&self, type_name: &str) -> Option<Family> {
        let mut family = self.families.get(type_name)?.clone();
        if let Some(withheld) = self.withheld.get(type_name) {
            for writes in [&mut family.updates, &mut family.deletes] {
                writes.retain(|write| !withheld.contains(&write.index));
            }
        }
        Some(family)
    }

    /// The family with its withheld writes, which the log of an earlier release may have.
    pub(crate) fn logged_family(&self, type_name: &str) -> Option<&Family> {
        self.families.get(type_name)
    }

    /// The operations that the test of a resource may send, its own included.
    pub fn calls(&self, analysis: &Analysis, type_name: &str) -> Vec<String> {
        let Some(resource) = analysis.model.resources.get(type_name) else {
            return Vec::new();
        };
        let family = self.family(type_name);
        let searched = family.iter().flat_map(Family::operations);
        let mut calls = Vec::from_iter(searched.map(gen_search::Operation::call));
        calls.extend(Self::modelled_calls(analysis, type_name));
        calls.extend(other_updates(analysis, resource, family.as_ref()));
        // The provider suggests this one if the delete is refused.
        calls.extend(analysis.model.deactivations().remove(type_name));
        without_repeats(calls)
    }

    /// The operations that the resource has before the test, also those that the document lacks.
    #[doc(hidden)]
    pub fn modelled_calls(analysis: &Analysis, type_name: &str) -> Vec<String> {
        let call = |operation: &Operation| match analysis.documented(operation) {
            Some(documented) => documented.call(),
            None => operation.call(),
        };
        let resource = analysis.model.resources.get(type_name);
        without_repeats(
            resource
                .into_iter()
                .flat_map(operations_of)
                .map(call)
                .collect(),
        )
    }

    /// Marks the type's search as ended.
    pub fn finish(&self, type_name: &str) {
        self.pending.borrow_mut().remove(type_name);
    }

    /// Records why no resource was found for the family's create.
    pub fn report(&self, family: &Family, why: &str) {
        let mut all = self.unresolved.borrow_mut();
        all.entry(family.create.call())
            .or_insert_with(|| why.to_owned());
    }

    pub fn unresolved(&self) -> BTreeMap<String, String> {
        self.unresolved.borrow().clone()
    }
}

/// The indexes of the family's actions and bulk writes, unless the resource sends them anyway.
fn withheld_writes(analysis: &Analysis, resource: &Resource, family: &Family) -> BTreeSet<usize> {
    let mut withheld = actions::among_updates(analysis, family);
    withheld.extend(actions::among_deletes(analysis, family));
    withheld.extend(bulk::writes(&analysis.api, family));
    withheld.retain(|index| !uses(analysis, resource, *index));
    withheld
}

fn without_repeats(mut calls: Vec<String>) -> Vec<String> {
    let mut seen = BTreeSet::new();
    calls.retain(|call| seen.insert(call.clone()));
    calls
}

/// The writes that the experiment may try for a value that the update does not store or remove. They depend on the read
/// and the update, which a search may replace by any of the `family`.
fn other_updates(analysis: &Analysis, resource: &Resource, family: Option<&Family>) -> Vec<String> {
    let modelled = &resource.operations;
    let mut urls = Vec::from_iter(modelled.read.iter().map(|read| read.path.clone()));
    let mut updates = Vec::from_iter(
        modelled
            .update
            .iter()
            .map(|update| (update.method, update.path.clone())),
    );
    if let Some(family) = family {
        let documented = &analysis.api.operations;
        urls.extend(
            family
                .reads
                .iter()
                .map(|read| spelled(&documented[read.index]).1),
        );
        updates.extend(
            family
                .updates
                .iter()
                .map(|update| spelled(&documented[update.index])),
        );
    }
    urls.retain(|url| url.ends_with(['}', '/']));
    let nearby = urls.iter().flat_map(|url| writes_at(analysis, url));
    let puts = updates
        .iter()
        .filter_map(|(method, path)| put_beside(analysis, *method, path));
    nearby.chain(puts).map(openapi::Operation::call).collect()
}

fn created_by<'a>(
    analysis: &'a Analysis,
    family: &Family,
) -> impl Iterator<Item = (&'a String, &'a Resource)> {
    let (all, index) = (analysis.model.resources.iter(), family.create.index);
    all.filter(move |(_, one)| analysis.index_of(&one.operations.create) == Some(index))
}

/// The families of the operations that the mapping does not ignore. Of families that share a create, only those of the
/// highest `rank` remain. If several do, a resource gets the last.
fn families<R: Ord + Copy>(analysis: &Analysis, rank: fn(&Family) -> R) -> Vec<Family> {
    let is_allowed = |index: usize| !analysis.is_ignored(&analysis.api.operations[index]);
    let mut all = gen_search::families(&analysis.api, is_allowed);
    let mut best = BTreeMap::new();
    for family in &all {
        let known = best.entry(family.create.index).or_insert(rank(family));
        *known = rank(family).max(*known);
    }
    all.retain(|one| rank(one) == best[&one.create.index]);
    all
}

/// `POST /pets/mint` has two families, because an unknown word may be a verb or a noun. It is taken for a noun if an
/// operation reads or deletes mints, and otherwise for a verb.
fn likelihood(family: &Family) -> (bool, bool) {
    let is_verb = !family.has_plain_create();
    let is_lone = family.reads.is_empty() && family.deletes.is_empty();
    (!is_verb && !is_lone, is_verb)
}

/// Whether the resource sends the operation with this index.
pub(crate) fn uses(analysis: &Analysis, resource: &Resource, index: usize) -> bool {
    operations_of(resource).any(|operation| analysis.index_of(operation) == Some(index))
}

fn operations_of(resource: &Resource) -> impl Iterator<Item = &Operation> {
    let operations = &resource.operations;
    let steps = operations.steps().into_iter().flatten();
    steps
        .chain(&operations.list)
        .chain(&resource.find)
        .chain(operations.then.iter().map(|then| &then.call))
}

/// The writes with a body at an object's URL, or one segment below it, that may change the object.
pub(crate) fn writes_at<'a>(
    analysis: &'a Analysis,
    url: &'a str,
) -> impl Iterator<Item = &'a openapi::Operation> {
    analysis.api.operations.iter().filter(move |one| {
        let (method, path) = spelled(one);
        let rest = path
            .strip_prefix(url.trim_end_matches('/'))
            .map(|rest| rest.trim_end_matches('/'));
        let last = rest.and_then(|rest| rest.strip_prefix('/').or(rest.is_empty().then_some("")));
        let is_update = last.is_some_and(|last| match method {
            Method::Put | Method::Patch => !last.contains(['/', '{']),
            Method::Post => last.is_empty() || SETTINGS.contains(&last),
            Method::Get | Method::Delete => false,
        });
        let is_bulk = last == Some("") && bulk::is_bulk(&analysis.api, one);
        is_update && !is_bulk && one.body().is_some() && may_try(analysis, one)
    })
}

/// The `PUT` at the URL of a `PATCH`.
pub(crate) fn put_beside<'a>(
    analysis: &'a Analysis,
    method: Method,
    path: &str,
) -> Option<&'a openapi::Operation> {
    if method != Method::Patch {
        return None;
    }
    let put = (Method::Put, path.to_owned());
    let mut operations = analysis.api.operations.iter();
    operations.find(|operation| spelled(operation) == put && may_try(analysis, operation))
}

fn may_try(analysis: &Analysis, operation: &openapi::Operation) -> bool {
    !analysis.is_ignored(operation) && !actions::is_stated_action(analysis, operation)
}
