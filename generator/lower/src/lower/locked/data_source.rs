//! Keeps the data sources of the previous model (the lock) compatible: their arguments, their attributes, and whole
//! data sources that inference no longer gives.

use super::attribute::{Merge, Usage, as_locked, hidden, keep_limits, moved_properties};
use super::body::Body;
use super::entry::{self, Changed, Digests};
use super::fit::Fit;
use super::index::is_same_call;
use super::place::Place;
use super::request::Request;
use super::spelling::wire;
use super::{Locked, new_scopes, without_prefix};
use crate::check;
use crate::compare::equivalence;
use crate::infer::Proposal;
use crate::lower::context::Context;
use crate::mapping::ResourceMapping;
use crate::model::{
    Attribute, AttributeMap, Attributes, DataSource, Fact, Lookup, Operation, Presence, Provider,
};
use crate::naming;

/// Merges or restores each locked data source. `excluded` says whether the mapping has removed an operation.
pub fn keep(
    context: Context<'_>,
    locked: &Locked<'_>,
    proposals: &[Proposal],
    excluded: &dyn Fn(usize) -> bool,
    provider: &mut Provider,
) {
    let Some(previous) = locked.previous else {
        return;
    };
    let new_scopes = &new_scopes::of(context.mapping, previous.model);
    for former in previous.model.data_sources.keys() {
        let name = without_prefix(previous.model, former);
        let type_name = format!("{}_{name}", provider.name);
        let inferred = provider.data_sources.get(&type_name);
        let is_same = |old: &DataSource| inferred.is_some_and(|new| is_same(old, new));
        let Some(old) = locked.differing(name, |model| &model.data_sources, is_same) else {
            continue;
        };
        let own = entry::of_data_source(context, proposals, name, &old.read);
        let mut old = old.clone();
        let calls = [&mut old.read]
            .into_iter()
            .chain(old.search.iter_mut().map(|one| &mut one.list));
        wire::parameters(context.api, &locked.index, calls, &mut old.arguments);
        let old = &old;
        // A scope that inference has added is no edit of the mapping.
        let mut digests = Digests::of_data_source(context, own);
        digests.set_parameters(context.mapping, new_scopes);
        let source = Source {
            context,
            locked,
            name,
            old,
            entry: own,
            changed: digests.changed_since(&old.reasons),
            new_scopes,
        };
        let has_operation = locked
            .index
            .find(&old.read)
            .is_some_and(|index| !excluded(index));
        let kept = match inferred {
            Some(inferred) => Some(source.merged(inferred, has_operation)),
            None if has_operation && source.is_wanted(proposals) => source.restored(),
            None => None,
        };
        if let Some(mut kept) = kept.filter(check::is_sound_data_source) {
            context.share(&mut kept.attributes);
            let inferred = provider.data_sources.insert(type_name, kept);
            let all = &mut locked.inferred.borrow_mut().data_sources;
            all.insert(name.to_owned(), inferred);
        }
    }
}

fn is_same(old: &DataSource, new: &DataSource) -> bool {
    (&old.lookup, &old.read, &old.search) == (&new.lookup, &new.read, &new.search)
        && equivalence::attributes(&old.arguments, &new.arguments)
        && equivalence::attributes(&old.attributes, &new.attributes)
}

/// A locked data source.
struct Source<'a> {
    context: Context<'a>,
    locked: &'a Locked<'a>,
    name: &'a str,
    old: &'a DataSource,
    entry: Option<&'a ResourceMapping>,
    changed: Changed,
    new_scopes: &'a [String],
}

impl Source<'_> {
    /// Whether only inference has dropped it: the mapping has neither changed its keys nor renamed its resource.
    fn is_wanted(&self, proposals: &[Proposal]) -> bool {
        let mapping = self.context.mapping;
        let index = self.locked.index.all(&self.old.read);
        let mut owners = proposals
            .iter()
            .filter(|one| one.operations().any(|at| index.contains(&at)));
        let is_renamed = owners.any(|one| {
            let names = [
                one.name.clone(),
                naming::plural(&one.name),
                format!("{}_list", one.name),
            ];
            mapping.resources.contains_key(&one.name) && !names.iter().any(|name| name == self.name)
        });
        let is_claimed = mapping
            .data_sources
            .values()
            .flat_map(|entry| &entry.read)
            .any(|call| {
                let named = call.named().and_then(|call| {
                    crate::lower::reference::lookup::index(self.context.api, call)
                });
                named.is_some_and(|named| index.contains(&named))
            });
        let was_mapped = self.old.reasons.iter().any(|one| one.is_mapped());
        self.changed.is_empty()
            && !is_renamed
            && !is_claimed
            && !was_mapped
            && self.old.hooks_of.is_empty()
    }

    fn request<'r>(&'r self, locked: &'r Operation) -> Option<Request<'r>> {
        let api = self.context.api;
        Some(Request {
            api,
            locked,
            documented: self.locked.index.operation(api, locked)?,
            attributes: &self.old.attributes,
            is_update: false,
        })
    }

    /// Whether its requests work as they are.
    fn is_allowed(&self, inferred: Option<&DataSource>) -> bool {
        let fit = Fit {
            api: self.context.api,
            locked: self.locked,
            former: &self.old.arguments,
        };
        fit.allows(self.old, inferred)
    }

    /// Whether every configuration of the locked data source is valid for `new`, apart from arguments that the API has
    /// retyped.
    fn is_served_by(&self, new: &DataSource) -> bool {
        let (api, old) = (self.context.api, &self.old.arguments);
        let operation = self.locked.index.operation(api, &self.old.read);
        let still_fits = |one: &Attribute| {
            let parameter = operation.map(|operation| Body::parameter(api, operation, &one.wire));
            parameter.is_none_or(|own| !own.exists() || own.fits(api, &one.kind, false))
        };
        let has_all = old.iter().all(|(name, one)| {
            let same = new.arguments.get(name);
            same.is_some_and(|same| equivalence::kinds(&one.kind, &same.kind) || !still_fits(one))
        });
        let is_required = |one: &Attribute| one.presence == Presence::Required;
        let mut required = new.arguments.iter().filter(|(_, one)| is_required(one));
        has_all && required.all(|(name, _)| old.get(name).is_some_and(is_required))
    }

    fn place(&self, read: &Operation) -> Place<'_> {
        let api = self.context.api;
        Place {
            read: Body::response(api, self.locked.index.operation(api, read), &read.unwraps),
            ..Place::nowhere(api)
        }
    }

    /// Merges the `inferred` attributes with the locked ones that the read of `source` still returns.
    fn attributes(&self, source: &DataSource, inferred: &Attributes) -> Attributes {
        let hides = |address: &str| hidden(self.context.mapping, self.entry, self.name, address);
        let arguments = source
            .arguments
            .keys()
            .filter(|name| !inferred.contains_key(*name));
        let mut merge = Merge {
            usage: Usage::Read,
            changed: Some(&self.changed),
            moved: moved_properties(&self.old.attributes, inferred),
            fixed: arguments
                .filter(|_| source.lookup == Lookup::One)
                .cloned()
                .collect(),
            hides: Some(&hides),
            ..Merge::default()
        };
        merge.attributes(&self.old.attributes, inferred, &self.place(&source.read))
    }

    /// The data source as the lock has it, without what the API has removed.
    fn restored(&self) -> Option<DataSource> {
        let mut kept = self.is_allowed(None).then(|| self.old.clone())?;
        kept.attributes = self.attributes(&kept, &Attributes::default());
        mark_kept(&mut kept);
        Some(kept)
    }

    /// Returns the `inferred` data source with the locked attributes merged in. If that would break existing
    /// configurations and the locked request still works, returns the locked data source with the new filters and
    /// attributes instead.
    fn merged(&self, inferred: &DataSource, has_operation: bool) -> DataSource {
        let old = self.old;
        let mut merged = inferred.clone();
        let has_read = is_same_call(&old.read, &inferred.read);
        let is_unchanged = self.changed.is_empty();
        keep_arguments(&old.arguments, &mut merged.arguments);
        if let (Lookup::Many(name), Lookup::Many(_)) = (&old.lookup, &merged.lookup)
            && !merged.arguments.contains_key(name)
        {
            merged.lookup = old.lookup.clone();
        }
        merged.attributes = self.attributes(&merged, &inferred.attributes);
        let has_envelope = self
            .request(&old.read)
            .is_none_or(|one| !has_read || !one.keeps_unwraps(&inferred.read));
        let is_searched = inferred
            .search
            .as_ref()
            .is_some_and(|one| is_same_call(&one.list, &old.read));
        let is_complete =
            has_read && has_envelope || is_searched && has_all(&old.attributes, &merged.attributes);
        let mut searches = old.search.iter().zip(&inferred.search);
        let has_search = searches.all(|(old, new)| is_same_call(&old.list, &new.list));
        let fits =
            is_complete && has_search && merged.lookup == old.lookup && self.is_served_by(&merged);
        if fits || !is_unchanged || !has_operation || !self.is_allowed(Some(inferred)) {
            return merged;
        }
        let mut kept = DataSource {
            description: inferred.description.clone(),
            hooks_of: inferred.hooks_of.clone(),
            ..old.clone()
        };
        new_scopes::add(self.new_scopes, &mut kept, inferred);
        if has_read {
            add_filters(&mut kept, inferred);
        }
        let place = self.place(&kept.read);
        let is_same_object = has_read && old.read.unwraps == inferred.read.unwraps;
        let returned = inferred.attributes.iter().filter(|(name, one)| {
            let is_argument =
                inferred.arguments.contains_key(*name) && !kept.arguments.contains_key(*name);
            place.of(one, false).returns(&one.kind) || is_same_object && !is_argument
        });
        let returned = returned
            .map(|(name, one)| (name.clone(), one.clone()))
            .collect();
        kept.attributes = self.attributes(&kept, &returned);
        mark_kept(&mut kept);
        kept
    }
}

/// Drops the new validators of existing arguments.
fn keep_arguments(locked: &AttributeMap, inferred: &mut AttributeMap) {
    for (name, argument) in inferred {
        let former = locked
            .get(name)
            .or_else(|| locked.values().find(|one| one.wire == argument.wire));
        if let Some(former) = former.filter(|_| !argument.is_mapped()) {
            keep_limits(&former.validators, &mut argument.validators);
        }
    }
}

fn mark_kept(source: &mut DataSource) {
    for argument in source.arguments.values_mut() {
        *argument = as_locked(argument.clone());
    }
    if !Fact::Kept.is_among(&source.reasons) {
        let because = "the lock keeps its request, although inference would now decide otherwise";
        source.reasons.retain(|one| !one.is(Fact::EntryDigests));
        source.reasons.push(Fact::Kept.because(because));
    }
}

/// Whether `new` has each readable attribute of `old`, at any depth.
fn has_all(old: &AttributeMap, new: &AttributeMap) -> bool {
    let mut readable = old.iter().filter(|(_, one)| one.is_readable());
    readable.all(|(name, old)| {
        new.get(name)
            .filter(|new| new.is_readable())
            .is_some_and(|new| match (old.kind.object(), new.kind.object()) {
                (Some(old), Some(new)) => has_all(old, new),
                _ => old.kind == new.kind,
            })
    })
}

/// Takes the pagination and the new optional query parameters of the same operation.
fn add_filters(kept: &mut DataSource, inferred: &DataSource) {
    if kept.read.unwraps == inferred.read.unwraps
        && let Some(paging) = &inferred.read.paging
        && !kept.read.query.keys().any(|name| paging.uses(name))
    {
        kept.read.paging = Some(paging.clone());
    }
    for (parameter, value) in &inferred.read.query {
        let Some((name, argument)) = value
            .attribute()
            .and_then(|name| Some((name, inferred.arguments.get(name)?)))
        else {
            continue;
        };
        let is_taken = kept.arguments.contains_key(name)
            || kept.read.query.contains_key(parameter)
            || kept.read.pages_by(parameter)
            || match &kept.lookup {
                Lookup::One => kept.attributes.contains_key(name),
                Lookup::Many(list) => list == name,
            };
        if !is_taken && argument.presence == Presence::Optional {
            kept.read.query.insert(parameter.clone(), value.clone());
            kept.arguments.insert(name.clone(), argument.clone());
        }
    }
}
