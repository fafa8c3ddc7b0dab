//! Keeps the attributes of actions and ephemeral resources compatible with the lock. The mapping names their operations,
//! so only attributes are merged, and only while the operation and its envelopes are the locked ones.
//!
//! ```text
//! locked      action `restart`    POST /servers/{id}/restart    disks: list
//! inferred    action `restart`    POST /servers/{id}/restart    disks: set, force: optional
//! merged                                                        disks: list, force: optional
//! ```

use super::attribute::{
    MappingControl, Merge, Renames, RequestNeeds, TypeMapping, Usage, moved_properties,
};
use super::body::Body;
use super::entry::{Changed, Digests};
use super::fit::{Concessions, Fit, Invocation, Verdict};
use super::index::is_same_call;
use super::place::Place;
use super::spelling::parameters;
use super::{Lock, without_prefix};
use crate::compare::equivalence;
use crate::lower::context::Context;
use crate::lower::locked::entry::Line;
use crate::mapping::ResourceMapping;
use crate::model::{
    Action, Attributes, Ephemeral, Expires, Operation, PlanRule, Presence, Provider,
};
use std::collections::BTreeSet;

/// Merges the locked attributes into each action and ephemeral resource that differs. `lock.inferred` records what each
/// would be without the lock.
pub fn keep(context: Context<'_>, lock: &Lock<'_>, provider: &mut Provider) {
    for (type_name, action) in &mut provider.actions {
        let name = without_prefix(&provider.name, type_name);
        if let Some(merged) = merged_action(context, lock, name, action) {
            let inferred = std::mem::replace(action, merged);
            lock.inferred
                .borrow_mut()
                .actions
                .insert(name.to_owned(), inferred);
        }
    }
    for (type_name, ephemeral) in &mut provider.ephemeral {
        let name = without_prefix(&provider.name, type_name);
        if let Some(merged) = merged_ephemeral(context, lock, name, ephemeral) {
            let inferred = std::mem::replace(ephemeral, merged);
            lock.inferred
                .borrow_mut()
                .ephemeral
                .insert(name.to_owned(), inferred);
        }
    }
}

/// `None` if the inferred action stays: the lock has nothing to keep, or cannot be merged with it.
fn merged_action(
    context: Context<'_>,
    lock: &Lock<'_>,
    name: &str,
    inferred: &Action,
) -> Option<Action> {
    let is_same = |locked: &Action| equivalence::attributes(&locked.arguments, &inferred.arguments);
    let locked = lock.differing(name, |model| &model.actions, is_same)?;
    let entry = context.mapping.actions.get(name);
    let digests = Digests::of_entry(context, entry.map(|entry| &entry.operation.position));
    let merger = Merger {
        context,
        lock,
        name,
        locked: Invocation::new(&locked.call, &locked.arguments),
        entry: entry.map(|entry| &entry.about),
        changed: digests.changed_since(&locked.reasons),
    };
    let (arguments, renames) =
        merger.merge(Invocation::new(&inferred.call, &inferred.arguments))?;
    let mut merged = Action {
        arguments,
        ..inferred.clone()
    };
    renames.apply_to(&mut merged.call);
    if !equivalence::attributes(&merged.arguments, &inferred.arguments) {
        drop_computed(&mut merged.arguments);
    }
    Some(merged)
}

/// The merge makes some arguments optional and computed, as it would for a resource. An action returns nothing, so they
/// become plain optional ones.
fn drop_computed(arguments: &mut Attributes) {
    for argument in arguments.values_mut() {
        if argument.presence == Presence::OptionalComputed {
            argument.presence = Presence::Optional;
            (argument.plan, argument.reset) = (PlanRule::AsConfigured, None);
        }
        if let Some(members) = argument.kind.object_mut() {
            drop_computed(members);
        }
    }
}

fn merged_ephemeral(
    context: Context<'_>,
    lock: &Lock<'_>,
    name: &str,
    inferred: &Ephemeral,
) -> Option<Ephemeral> {
    let is_same =
        |locked: &Ephemeral| equivalence::attributes(&locked.attributes, &inferred.attributes);
    let locked = lock.differing(name, |model| &model.ephemeral, is_same)?;
    let entry = context.mapping.ephemeral.get(name);
    let digests = Digests::of_entry(context, entry.map(|entry| &entry.position));
    let merger = Merger {
        context,
        lock,
        name,
        locked: Invocation::new(&locked.open, &locked.attributes),
        entry: entry.map(|entry| &entry.about),
        changed: digests.changed_since(&locked.reasons),
    };
    let (attributes, renames) =
        merger.merge(Invocation::new(&inferred.open, &inferred.attributes))?;
    let mut merged = Ephemeral {
        attributes,
        ..inferred.clone()
    };
    renames.apply_to(&mut merged.open);
    for call in merged.renew.iter_mut().chain(&mut merged.close) {
        renames.apply_to(call);
    }
    if let Some(Expires::At(address) | Expires::In(address)) = &mut merged.expires
        && let Some(renamed) = renames.get(address)
    {
        address.clone_from(renamed);
    }
    Some(merged)
}

/// The part of the merge that actions and ephemeral resources share: one request and its attributes.
struct Merger<'a> {
    context: Context<'a>,
    lock: &'a Lock<'a>,
    name: &'a str,
    locked: Invocation<'a>,
    entry: Option<&'a ResourceMapping>,
    /// The mapping keys that are new, edited or removed, as the digests in the lock's reasons show.
    changed: Changed,
}

impl Merger<'_> {
    /// Merges the locked attributes with the `inferred` ones, until the result fits the document. `None` if it never
    /// does, or if the request is not the locked one.
    fn merge(&self, inferred: Invocation<'_>) -> Option<(Attributes, Renames)> {
        if !is_same_request(self.locked.call, inferred.call) {
            return None;
        }
        let locked_attributes = &self.respelled_attributes();
        let place = self.place(inferred.call);
        let fit = Fit {
            api: self.context.api,
            lock: self.lock,
            locked_attributes,
        };

        // A *misfit* is a part of the result that does not fit the document. `settle` repairs it, or *concedes* it, so
        // that the next merge leaves it to inference. The loop ends at the latest when nothing new is conceded.
        let mut concessions = Concessions::default();
        loop {
            let merge = Merge {
                usage: Usage::Configured,
                mapping: self.mapping_control(locked_attributes, inferred),
                requests: RequestNeeds::default(),
                misfits: &concessions.attributes,
                // This keeps the locked plan rules of computed attributes; see `attribute::pair::presence`.
                had_update: true,
                has_update: false,
            };
            let (mut merged, renames) =
                merge.attributes(locked_attributes, inferred.attributes, &place);
            let mut call = inferred.call.clone();
            renames.apply_to(&mut call);
            let misfits = fit.of_invocation(Invocation::new(&call, &merged), inferred);
            let no_update = None;
            match concessions.settle(&misfits, &mut merged, no_update, inferred.attributes) {
                Verdict::Fits => return Some((merged, renames)),
                Verdict::MergeAgain => {}
                Verdict::Unfit => return None,
            }
        }
    }

    /// The locked attributes with the document's current names for their parameters.
    fn respelled_attributes(&self) -> Attributes {
        let (mut call, mut attributes) = (self.locked.call.clone(), self.locked.attributes.clone());
        parameters::respell(
            self.context.api,
            &self.lock.index,
            &mut call,
            &mut attributes,
        );
        attributes
    }

    /// The schemas of `call` in the terms of a resource: its request counts as a create, and its response as a read.
    fn place(&self, call: &Operation) -> Place<'_> {
        let api = self.context.api;
        let documented = self.lock.index.operation(api, call);
        Place {
            create: Body::request(api, documented, &call.wraps),
            read: Body::response(api, documented, &call.unwraps),
            ..Place::nowhere(api)
        }
    }

    fn mapping_control(&self, locked: &Attributes, inferred: Invocation<'_>) -> MappingControl<'_> {
        let mut redefined = BTreeSet::new();
        // A path parameter may have moved to the provider block, or back.
        if self.changed.has(Line::ProviderParameters) {
            redefined.extend(inferred.call.path_parameters.values().cloned());
        }
        MappingControl {
            of_type: TypeMapping {
                mapping: self.context.mapping,
                entry: self.entry,
                name: self.name,
            },
            edited_keys: &self.changed,
            redefined,
            moved_properties: moved_properties(locked, inferred.attributes),
            pending_entries: BTreeSet::new(),
        }
    }
}

/// Whether the two have the same operation and the same envelopes.
fn is_same_request(locked: &Operation, inferred: &Operation) -> bool {
    locked.wraps == inferred.wraps
        && locked.unwraps == inferred.unwraps
        && is_same_call(locked, inferred)
}
