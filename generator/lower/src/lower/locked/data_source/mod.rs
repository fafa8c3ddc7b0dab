//! Keeps the data sources of the lock working: their arguments, their attributes, and whole data sources that inference
//! no longer gives.
//!
//! | Inference gives | Result |
//! | --- | --- |
//! | A data source that serves existing configurations | That one, with the locked attributes merged in |
//! | One that does not, such as one with a new required argument | The locked one while its request works, with the new filters and attributes |
//! | None | The locked one, unless the API or the mapping has removed it |
//!
//! `merge` builds these results, and `compatibility` chooses between the first two. `new_filters` and `new_scopes` add
//! optional arguments to a locked request.

mod compatibility;
mod merge;
mod new_filters;
mod new_scopes;

use super::entry::{self, Changed, Digests};
use super::spelling::parameters;
use super::{Lock, without_prefix};
use crate::check;
use crate::compare::equivalence;
use crate::infer::Proposal;
use crate::lower::context::Context;
use crate::lower::reference::lookup;
use crate::mapping::ResourceMapping;
use crate::model::{DataSource, Provider, Reason};
use crate::naming;

/// A data source of the lock, with the current document and mapping.
struct LockedSource<'a> {
    context: Context<'a>,
    lock: &'a Lock<'a>,
    name: &'a str,
    source: DataSource,
    entry: Option<&'a ResourceMapping>,
    /// The keys of `entry` that have changed since the lock was written.
    changed: Changed,
    /// The provider arguments, such as `project`, that inference has added since the lock. See [`new_scopes`].
    new_scopes: &'a [String],
}

/// Merges or restores each locked data source. `is_excluded` says whether the mapping has removed an operation.
pub fn keep(
    context: Context<'_>,
    lock: &Lock<'_>,
    proposals: &[Proposal],
    is_excluded: &dyn Fn(usize) -> bool,
    provider: &mut Provider,
) {
    let Some(previous) = lock.previous else {
        return;
    };
    let new_scopes = &new_scopes::of(context.mapping, previous.model);
    for locked_type_name in previous.model.data_sources.keys() {
        let name = without_prefix(&previous.model.name, locked_type_name);
        let type_name = format!("{}_{name}", provider.name);
        let inferred = provider.data_sources.get(&type_name);
        let is_same =
            |locked: &DataSource| inferred.is_some_and(|inferred| is_same(locked, inferred));
        // There is nothing to keep if inference gives the same data source, or if `--update` names it.
        let Some(source) = lock.differing(name, |model| &model.data_sources, is_same) else {
            continue;
        };
        let entry = entry::of_data_source(context, proposals, name, &source.read);
        // The lock has a digest of each key of the entry, which shows the keys that were edited since.
        let mut digests = Digests::of_data_source(context, entry);
        // A provider argument that inference has added is no edit of the mapping, so it must not change a digest.
        digests.set_parameters(context.mapping, new_scopes);
        let locked = LockedSource {
            context,
            lock,
            name,
            source: respelled(context, lock, source.clone()),
            entry,
            changed: digests.changed_since(&source.reasons),
            new_scopes,
        };

        let has_operation = lock
            .index
            .find(&source.read)
            .is_some_and(|index| !is_excluded(index));
        // After any edit of the entry, the mapping and inference decide the request.
        let may_keep_request = has_operation && locked.changed.is_empty();
        let mut result = match inferred {
            Some(inferred) if may_keep_request => locked.compatible_with(inferred),
            Some(inferred) => locked.merged_into(inferred),
            None if may_keep_request && locked.can_be_restored(proposals) => locked.restored(),
            None => continue,
        };
        // An invalid result is dropped, which leaves the inferred data source, if there is one.
        if check::is_sound_data_source(&result) {
            // A nested object that equals one of another type is held only once, to save memory.
            context.share(&mut result.attributes);
            // The replaced version is stored, to report what `--update` would change.
            let inferred = provider.data_sources.insert(type_name, result);
            lock.inferred
                .borrow_mut()
                .data_sources
                .insert(name.to_owned(), inferred);
        }
    }
}

fn is_same(locked: &DataSource, inferred: &DataSource) -> bool {
    (&locked.lookup, &locked.read, &locked.search)
        == (&inferred.lookup, &inferred.read, &inferred.search)
        && equivalence::attributes(&locked.arguments, &inferred.arguments)
        && equivalence::attributes(&locked.attributes, &inferred.attributes)
}

/// The locked data source with the document's names for its parameters.
fn respelled(context: Context<'_>, lock: &Lock<'_>, mut source: DataSource) -> DataSource {
    let search = source.search.iter_mut().map(|search| &mut search.list);
    for call in [&mut source.read].into_iter().chain(search) {
        parameters::respell(context.api, &lock.index, call, &mut source.arguments);
    }
    source
}

impl LockedSource<'_> {
    /// Whether only inference has dropped the data source, and its requests still work.
    fn can_be_restored(&self, proposals: &[Proposal]) -> bool {
        // If the mapping gave the data source or its hooks, the author has dropped it by removing those lines.
        let came_from_mapping =
            self.source.reasons.iter().any(Reason::is_mapped) || !self.source.hooks_of.is_empty();
        // No inferred data source can excuse a misfit, so the locked requests must fit the document entirely.
        let inferred = None;
        !came_from_mapping
            && !self.is_renamed_by_mapping(proposals)
            && !self.is_read_claimed_by_mapping()
            && self.requests_work(inferred)
    }

    /// Whether the mapping has renamed the resource that has this read. After `team` becomes `squad`, the data sources
    /// `team`, `teams` and `team_list` must not come back.
    fn is_renamed_by_mapping(&self, proposals: &[Proposal]) -> bool {
        let reads = self.lock.index.all(&self.source.read);
        let is_named_after = |resource: &str| {
            self.name == resource
                || self.name == naming::plural(resource)
                || self.name == format!("{resource}_list")
        };
        // The data source has had its name beside such a resource all along.
        let is_locked = |resource: &str| {
            self.lock.previous.is_some_and(|previous| {
                let type_name = format!("{}_{resource}", previous.model.name);
                previous.model.resources.contains_key(&type_name)
            })
        };
        proposals.iter().any(|proposal| {
            proposal.operations().any(|index| reads.contains(&index))
                && self.context.mapping.resources.contains_key(&proposal.name)
                && !is_named_after(&proposal.name)
                && !is_locked(&proposal.name)
        })
    }

    /// Whether an entry under `data_sources` names its read, so that the data source lives on under that entry's name.
    fn is_read_claimed_by_mapping(&self) -> bool {
        let reads = self.lock.index.all(&self.source.read);
        let entries = self.context.mapping.data_sources.values();
        entries
            .filter_map(|entry| entry.read.as_ref()?.named())
            .filter_map(|call| lookup::index(self.context.api, call))
            .any(|index| reads.contains(&index))
    }
}
