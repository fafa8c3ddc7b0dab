//! Builds a data source from the locked and the inferred one. It gets the requests and arguments of one of them, and the
//! attributes of both that its read returns.
//!
//! ```text
//! locked      GET /teams                       teams {id, title}
//! inferred    GET /orgs/{org}/teams            teams {id, name}
//! result      GET /teams, while that works     teams {id, title, name}, as far as it returns them
//! ```

use super::{LockedSource, compatibility, new_filters, new_scopes};
use crate::lower::locked::attribute::{
    MappingControl, Merge, RequestNeeds, TypeMapping, Usage, drop_new_validators, marked_as_kept,
    moved_properties,
};
use crate::lower::locked::body::Body;
use crate::lower::locked::fit::Fit;
use crate::lower::locked::index::is_same_call;
use crate::lower::locked::place::Place;
use crate::model::{AttributeMap, Attributes, DataSource, Fact, Lookup, Operation};
use std::collections::BTreeSet;

impl LockedSource<'_> {
    /// The inferred data source with the locked attributes. If that would break configurations and the locked requests
    /// still work, the locked data source with what inference adds.
    pub(super) fn compatible_with(&self, inferred: &DataSource) -> DataSource {
        let merged = self.merged_into(inferred);
        let keeps_configurations_working = compatibility::serves(self, &merged);
        if keeps_configurations_working || !self.requests_work(Some(inferred)) {
            return merged;
        }
        self.extended_by(inferred)
    }

    /// The inferred data source with the locked attributes, validators and name of the list.
    pub(super) fn merged_into(&self, inferred: &DataSource) -> DataSource {
        let mut merged = inferred.clone();
        keep_validators(&self.source.arguments, &mut merged.arguments);
        // A plural data source keeps the name of its list of results, unless a new argument has that name.
        if let (Lookup::Many(list_name), Lookup::Many(_)) = (&self.source.lookup, &merged.lookup)
            && !merged.arguments.contains_key(list_name)
        {
            merged.lookup = self.source.lookup.clone();
        }
        merged.attributes = self.merged_attributes(&merged, &inferred.attributes);
        merged
    }

    /// The locked data source without the attributes that the API has removed.
    pub(super) fn restored(&self) -> DataSource {
        let mut result = self.source.clone();
        result.attributes = self.merged_attributes(&result, &Attributes::default());
        mark_as_kept(&mut result);
        result
    }

    /// The locked data source with the new filters and attributes of the inferred one.
    fn extended_by(&self, inferred: &DataSource) -> DataSource {
        let mut result = DataSource {
            description: inferred.description.clone(),
            hooks_of: inferred.hooks_of.clone(),
            ..self.source.clone()
        };
        new_scopes::add(self.new_scopes, &mut result, inferred);
        if is_same_call(&result.read, &inferred.read) {
            new_filters::add(&mut result, inferred);
        }
        result.attributes =
            self.merged_attributes(&result, &self.returned_attributes(&result, inferred));
        mark_as_kept(&mut result);
        result
    }

    /// The inferred attributes that the locked read of `result` returns too: those that the document shows in its
    /// response, and all of them if both read the same object, except the arguments that `result` does not have.
    fn returned_attributes(&self, result: &DataSource, inferred: &DataSource) -> Attributes {
        let place = self.response_of(&result.read);
        let reads_same_object = is_same_call(&result.read, &inferred.read)
            && result.read.unwraps == inferred.read.unwraps;
        let returned = inferred.attributes.iter().filter(|(name, attribute)| {
            let is_documented = place.of_unmatched(attribute).returns(&attribute.kind);
            let is_dropped_argument =
                inferred.arguments.contains_key(*name) && !result.arguments.contains_key(*name);
            is_documented || (reads_same_object && !is_dropped_argument)
        });
        returned
            .map(|(name, attribute)| (name.clone(), attribute.clone()))
            .collect()
    }

    /// Whether the locked requests fit the document at least as well as the `inferred` ones.
    pub(super) fn requests_work(&self, inferred: Option<&DataSource>) -> bool {
        let fit = Fit {
            api: self.context.api,
            lock: self.lock,
            locked_attributes: &self.source.arguments,
        };
        fit.allows_data_source(&self.source, inferred)
    }

    /// Merges the `inferred` attributes with the locked ones that the read of `result` still returns.
    fn merged_attributes(&self, result: &DataSource, inferred: &Attributes) -> Attributes {
        let locked = &self.source.attributes;
        let mut requests = RequestNeeds::default();
        // The arguments of a singular data source are among its attributes. Those that inference lacks must stay,
        // even if no response has them. The merge keeps each attribute in `unchanged` exactly as it is locked.
        if result.lookup == Lookup::One {
            let only_locked = result
                .arguments
                .keys()
                .filter(|name| !inferred.contains_key(*name));
            requests.unchanged.extend(only_locked.cloned());
        }
        let merge = Merge {
            usage: Usage::Read,
            mapping: MappingControl {
                of_type: TypeMapping {
                    mapping: self.context.mapping,
                    entry: self.entry,
                    name: self.name,
                },
                edited_keys: &self.changed,
                redefined: BTreeSet::new(),
                moved_properties: moved_properties(locked, inferred),
                pending_entries: BTreeSet::new(),
            },
            requests,
            misfits: &BTreeSet::new(),
            had_update: false,
            has_update: false,
        };
        let (merged, _) = merge.attributes(locked, inferred, &self.response_of(&result.read));
        merged
    }

    fn response_of(&self, read: &Operation) -> Place<'_> {
        let api = self.context.api;
        Place {
            read: Body::response(api, self.lock.index.operation(api, read), &read.unwraps),
            ..Place::nowhere(api)
        }
    }
}

/// Drops the new validators of existing arguments.
fn keep_validators(locked: &AttributeMap, arguments: &mut AttributeMap) {
    for (name, argument) in arguments {
        let by_parameter = || locked.values().find(|other| other.wire == argument.wire);
        if !argument.is_mapped()
            && let Some(existing) = locked.get(name).or_else(by_parameter)
        {
            drop_new_validators(&existing.validators, &mut argument.validators);
        }
    }
}

/// Records that the lock has decided the request and its arguments, for `gen explain`.
fn mark_as_kept(source: &mut DataSource) {
    for argument in source.arguments.values_mut() {
        *argument = marked_as_kept(argument.clone());
    }
    if !Fact::Kept.is_among(&source.reasons) {
        let because = "the lock keeps its request, although inference would now decide otherwise";
        // The locked digests of the mapping entry are dropped. `entry::record` appends the current ones afterwards.
        source
            .reasons
            .retain(|reason| !reason.is(Fact::EntryDigests));
        source.reasons.push(Fact::Kept.because(because));
    }
}
