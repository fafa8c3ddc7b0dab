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
    let locked = LockedInvocation {
        context,
        lock,
        name,
        call: &locked.call,
        attributes: &locked.arguments,
        entry: entry.map(|entry| &entry.about),
        changed: digests.changed_since(&locked.reasons),
    };
    let (arguments, renames) = locked.merge(&inferred.call, &inferred.arguments)?;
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
    let locked = LockedInvocation {
        context,
        lock,
        name,
        call: &locked.open,
        attributes: &locked.attributes,
        entry: entry.map(|entry| &entry.about),
        changed: digests.changed_since(&locked.reasons),
    };
    let (attributes, renames) = locked.merge(&inferred.open, &inferred.attributes)?;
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

/// An action or ephemeral resource of the lock, with the current document and mapping.
struct LockedInvocation<'a> {
    context: Context<'a>,
    lock: &'a Lock<'a>,
    name: &'a str,
    call: &'a Operation,
    attributes: &'a Attributes,
    entry: Option<&'a ResourceMapping>,
    /// The mapping keys that are new, edited or removed, as the digests in the lock's reasons show.
    changed: Changed,
}

impl LockedInvocation<'_> {
    /// Merges the locked attributes with the `inferred` ones of `call`, until the result fits the document. `None` if it
    /// never does, or if `call` has another operation or other envelopes than the lock.
    fn merge(&self, call: &Operation, inferred: &Attributes) -> Option<(Attributes, Renames)> {
        let has_same_envelopes = call.wraps == self.call.wraps && call.unwraps == self.call.unwraps;
        if !has_same_envelopes || !is_same_call(self.call, call) {
            return None;
        }
        let Self {
            context: Context { api, .. },
            lock,
            ..
        } = *self;
        let documented = lock.index.operation(api, call);
        // The merge is that of resources, so the one request counts as a create and its response as a read.
        let place = Place {
            create: Body::request(api, documented, &call.wraps),
            read: Body::response(api, documented, &call.unwraps),
            ..Place::nowhere(api)
        };
        let mut locked = self.attributes.clone();
        // Only the attributes need the document's new parameter names, so the respelled copy of the request is
        // discarded.
        parameters::respell(api, &lock.index, &mut self.call.clone(), &mut locked);
        let fit = Fit {
            api,
            lock,
            locked_attributes: &locked,
        };

        // A *misfit* is a part of the result that does not fit the document. `settle` repairs it, or *concedes* it, so
        // that the next merge leaves it to inference. The loop ends at the latest when nothing new is conceded.
        let mut concessions = Concessions::default();
        loop {
            let merge = Merge {
                usage: Usage::Configured,
                mapping: self.mapping_control(call, moved_properties(&locked, inferred)),
                requests: RequestNeeds::default(),
                misfits: &concessions.attributes,
                // This keeps the locked plan rules of computed attributes; see `attribute::pair::presence`.
                had_update: true,
                has_update: false,
            };
            let (mut merged, renames) = merge.attributes(&locked, inferred, &place);
            let mut merged_call = call.clone();
            renames.apply_to(&mut merged_call);
            let misfits = fit.of_invocation(
                Invocation {
                    call: &merged_call,
                    attributes: &merged,
                },
                Invocation {
                    call,
                    attributes: inferred,
                },
            );
            let no_update = None;
            match concessions.settle(&misfits, &mut merged, no_update, inferred) {
                Verdict::Fits => return Some((merged, renames)),
                Verdict::MergeAgain => {}
                Verdict::Unfit => return None,
            }
        }
    }

    fn mapping_control(
        &self,
        call: &Operation,
        moved_properties: BTreeSet<String>,
    ) -> MappingControl<'_> {
        let mut affected = BTreeSet::new();
        // A path parameter may have moved to the provider block, or back.
        if self.changed.has("provider.parameters") {
            affected.extend(call.path_parameters.values().cloned());
        }
        MappingControl {
            of_type: TypeMapping {
                mapping: self.context.mapping,
                entry: self.entry,
                name: self.name,
            },
            changed: &self.changed,
            affected,
            moved_properties,
            deferred: BTreeSet::new(),
        }
    }
}
