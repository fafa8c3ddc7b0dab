//! Builds the [`Searches`] at the start of a run: gives each resource its family, and decides when it is searched.
//!
//! | Resource | Searched |
//! | --- | --- |
//! | With `--fix`, its read or delete is only inferred (it is *pending*) | After a failure, before all else |
//! | Without `--fix`, or the mapping names its read and delete, or it shares its create | After a failure, and after the experiment |
//! | It needs a wait, or its family cannot read and delete an object | Never |

use super::calls::{modelled, uses};
use super::families::families;
use super::{Searches, actions, assumed, bulk, harmful};
use crate::draft::Rebuild;
use gen_lower::infer::changes_existing;
use gen_lower::report::Analysis;
use gen_model::model::{OnDestroy, Resource};
use gen_search::Family;
use std::collections::BTreeSet;

impl Searches {
    /// Plans the searches of a run with `--fix`. A create that no resource uses gets a temporary (*assumed*) mapping
    /// entry, and the returned analysis includes those. `named` has the types on the command line.
    pub fn plan(analysis: Analysis, rebuild: &Rebuild, named: &[String]) -> (Self, Analysis) {
        let families = families(&analysis);
        let mut searches = Self::default();
        let mut candidates = searches.name_unused_creates(&analysis, &families, named);
        candidates.retain(|(_, family)| !assumed::is_update_of_resource(&analysis, family));
        let analysis = searches.assume_resources(analysis, rebuild, &candidates);
        searches.assign_families(&analysis, &families);
        if !named.is_empty() {
            // The user has not asked about the unused creates, so the report leaves them out.
            searches.unresolved.borrow_mut().clear();
        }
        (searches, analysis)
    }

    /// Plans the searches of a run without `--fix`, which searches only to suggest a remedy for a failure.
    pub fn after_failures(analysis: &Analysis) -> Self {
        let mut searches = Self::default();
        searches.assign_families(analysis, &families(analysis));

        searches.pending.get_mut().clear();
        searches
    }

    /// Chooses a resource name for each unused create that can be tested, and reports why the others cannot. One that
    /// gets no name is left out without a report: no name is free, or a resource already manages the same objects.
    fn name_unused_creates<'a>(
        &self,
        analysis: &Analysis,
        families: &'a [Family],
        requested: &[String],
    ) -> Vec<(String, &'a Family)> {
        let creates = BTreeSet::from_iter(families.iter().map(|family| family.create.index));
        let mut named = Vec::new();
        for family in families {
            // Without a read and a delete, nothing suggests a resource that the user might miss.
            let is_lone_post = family.reads.is_empty() && family.deletes.is_empty();
            if is_lone_post || !assumed::lacks_resource(analysis, family) {
                continue;
            }
            if harmful::is_held_back(analysis, family, requested)
                || bulk::updates_resource(analysis, family)
            {
                continue;
            }
            if let Some(why) = why_untestable(analysis, family) {
                self.report(family, why);
            } else if let Some(name) = assumed::name(analysis, family, &creates, &named) {
                named.push((name, family));
            }
        }
        named
    }

    /// Keeps the temporary entries that give a valid model, and returns the analysis with them.
    fn assume_resources(
        &mut self,
        analysis: Analysis,
        rebuild: &Rebuild,
        candidates: &[(String, &Family)],
    ) -> Analysis {
        let entries = candidates
            .iter()
            .filter_map(|(name, family)| assumed::entries(&analysis, name, family));
        let (valid, with_entries) = rebuild.valid_part(entries.collect());
        for (_, family) in candidates {
            let create = family.create.call();
            let is_assumed = valid.iter().any(|entry| entry.value["call"] == create);
            if !is_assumed {
                self.report(family, "the mapping cannot express it");
            }
        }
        self.assumed = valid;
        for type_name in analysis.model.resources.keys() {
            if self.is_assumed(&analysis, type_name) {
                self.before_assumption
                    .insert(type_name.clone(), modelled(&analysis, type_name));
            }
        }
        with_entries.unwrap_or(analysis)
    }

    /// Assigns each family to the resources that have its create.
    fn assign_families(&mut self, analysis: &Analysis, families: &[Family]) {
        for family in families {
            let mut users = Vec::from_iter(analysis.model.resources.iter());
            users.retain(|(_, resource)| {
                analysis.index_of(&resource.operations.create) == Some(family.create.index)
            });
            for (type_name, resource) in &users {
                let is_searchable =
                    self.assign_family(analysis, type_name, resource, family.clone());
                // A search sees only the create, so it cannot tell apart the resources that share one.
                let is_create_shared = users.len() > 1;
                if is_searchable && !is_create_shared && !self.is_described(analysis, type_name) {
                    self.pending.get_mut().insert((*type_name).clone());
                }
            }
        }
    }

    /// Returns whether the resource may be searched with this family.
    fn assign_family(
        &mut self,
        analysis: &Analysis,
        type_name: &str,
        resource: &Resource,
        mut family: Family,
    ) -> bool {
        let is_assumed = self.is_assumed(analysis, type_name);
        let withheld = withheld_writes(analysis, resource, &family);
        let can_delete = family
            .deletes
            .iter()
            .any(|delete| !withheld.contains(&delete.index));
        let suits_search = is_assumed || has_plain_lifecycle(analysis, type_name, resource);
        let is_searchable = family.is_complete() && can_delete && suits_search;
        if is_searchable {
            self.searchable.insert(type_name.to_owned());
        }
        // The search tries the resource's own operations first, unless it is assumed and they are only guesses.
        if !is_assumed {
            let operations = &resource.operations;
            let modelled = [&operations.read, &operations.update, &operations.delete];
            let modelled = modelled.into_iter().flatten();
            family.prefer(
                modelled
                    .filter_map(|operation| analysis.index_of(operation))
                    .collect(),
            );
        }
        self.withheld.insert(type_name.to_owned(), withheld);
        self.families.insert(type_name.to_owned(), family);
        is_searchable
    }

    /// Whether the user's mapping names the resource's read and delete, or further requests under `then`.
    fn is_described(&self, analysis: &Analysis, type_name: &str) -> bool {
        let Some(entry) = analysis.mapping.resources.get(analysis.short(type_name)) else {
            return false;
        };
        let names_read_and_delete = entry.read.is_some() && entry.delete.is_some();
        !self.is_assumed(analysis, type_name) && (names_read_and_delete || !entry.then.is_empty())
    }

    fn is_assumed(&self, analysis: &Analysis, type_name: &str) -> bool {
        assumed::has_entry_for(&self.assumed, analysis.short(type_name))
    }
}

fn why_untestable(analysis: &Analysis, family: &Family) -> Option<&'static str> {
    if family.deletes.is_empty() {
        return Some("no related operation seems to delete its objects");
    }
    if !family.is_complete() {
        return Some("no related operation seems to read its objects");
    }
    let related = Vec::from_iter(family.operations().map(|operation| operation.index));
    changes_existing(&analysis.api, family.create.index, &related)
        .then_some("it may change objects that exist")
}

/// Whether one request is enough for each step, because a search sends no more. That rules out an element of another
/// object's list, a wait, a delete protection, and any `on_destroy`.
fn has_plain_lifecycle(analysis: &Analysis, type_name: &str, resource: &Resource) -> bool {
    let entry = analysis.mapping.resources.get(analysis.short(type_name));
    resource.element.is_none()
        && resource.waiting.waits.is_empty()
        && resource.protected_by.is_empty()
        && !matches!(resource.on_destroy, OnDestroy::Reset(_))
        && entry.is_none_or(|entry| entry.on_destroy.is_none())
}

/// The indexes of the family's actions and bulk writes, unless the resource sends them anyway.
fn withheld_writes(analysis: &Analysis, resource: &Resource, family: &Family) -> BTreeSet<usize> {
    let mut withheld = actions::among_updates(analysis, family);
    withheld.extend(actions::among_deletes(analysis, family));
    withheld.extend(bulk::writes(&analysis.api, family));
    withheld.retain(|index| !uses(analysis, resource, *index));
    withheld
}
