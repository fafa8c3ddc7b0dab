//! Keeps the attributes of actions and ephemeral resources compatible with the previous model (the lock).

use super::attribute::{Merge, hidden, moved_properties};
use super::body::Body;
use super::entry::Digests;
use super::fit::{Fit, Followed, Verdict};
use super::index::is_same_call;
use super::place::Place;
use super::spelling::wire;
use super::{Locked, without_prefix};
use crate::compare::equivalence;
use crate::lower::context::Context;
use crate::mapping::ResourceMapping;
use crate::model::{Attributes, Expires, Operation, PlanRule, Presence, Provider, Reason};
use crate::source::Position;
use std::collections::{BTreeMap, BTreeSet};

/// Merges the locked attributes into each action and ephemeral resource that differs, and stores the version that
/// inference gave in `locked.inferred`.
pub fn keep(context: Context<'_>, locked: &Locked<'_>, provider: &mut Provider) {
    let mut actions = std::mem::take(&mut provider.actions);
    for (type_name, new) in &mut actions {
        let name = without_prefix(provider, type_name);
        let is_same =
            |old: &crate::model::Action| equivalence::attributes(&old.arguments, &new.arguments);
        let Some(old) = locked.differing(name, |model| &model.actions, is_same) else {
            continue;
        };
        let own = context.mapping.actions.get(name);
        let entry = own.map(|own| (&own.operation.position, &own.about));
        let former = Former {
            call: &old.call,
            attributes: &old.arguments,
            reasons: &old.reasons,
            entry,
            name,
        };
        let inferred = new.clone();
        if former
            .merge(context, locked, &mut [&mut new.call], &mut new.arguments)
            .is_some()
        {
            if !equivalence::attributes(&new.arguments, &inferred.arguments) {
                without_computed(&mut new.arguments);
            }
            locked
                .inferred
                .borrow_mut()
                .actions
                .insert(name.to_owned(), inferred);
        }
    }
    provider.actions = actions;
    let mut ephemeral = std::mem::take(&mut provider.ephemeral);
    for (type_name, new) in &mut ephemeral {
        let name = without_prefix(provider, type_name);
        let is_same = |old: &crate::model::Ephemeral| {
            equivalence::attributes(&old.attributes, &new.attributes)
        };
        let Some(old) = locked.differing(name, |model| &model.ephemeral, is_same) else {
            continue;
        };
        let entry = context
            .mapping
            .ephemeral
            .get(name)
            .map(|own| (&own.position, &own.about));
        let former = Former {
            call: &old.open,
            attributes: &old.attributes,
            reasons: &old.reasons,
            entry,
            name,
        };
        let inferred = new.clone();
        let mut calls = Vec::from_iter(
            [&mut new.open]
                .into_iter()
                .chain(&mut new.renew)
                .chain(&mut new.close),
        );
        if let Some(mut renames) = former.merge(context, locked, &mut calls, &mut new.attributes) {
            if let Some(Expires::At(name) | Expires::In(name)) = &mut new.expires {
                *name = renames.remove(name).unwrap_or(name.clone());
            }
            locked
                .inferred
                .borrow_mut()
                .ephemeral
                .insert(name.to_owned(), inferred);
        }
    }
    provider.ephemeral = ephemeral;
}

/// An action returns nothing, so the server fills in no argument.
fn without_computed(arguments: &mut Attributes) {
    for one in arguments.values_mut() {
        if one.presence == Presence::OptionalComputed {
            (one.presence, one.plan, one.reset) =
                (Presence::Optional, PlanRule::AsConfigured, None);
        }
        one.kind.object_mut().into_iter().for_each(without_computed);
    }
}

/// An action or ephemeral resource as the lock has it.
struct Former<'a> {
    call: &'a Operation,
    attributes: &'a Attributes,
    reasons: &'a [Reason],
    entry: Option<(&'a Position, &'a ResourceMapping)>,
    name: &'a str,
}

impl Former<'_> {
    /// Merges the locked attributes into `attributes`, renames them in `calls`, and returns the renames. Does nothing
    /// if the first call has another operation or other envelopes than in the lock.
    fn merge(
        &self,
        context: Context<'_>,
        locked: &Locked<'_>,
        calls: &mut [&mut Operation],
        attributes: &mut Attributes,
    ) -> Option<BTreeMap<String, String>> {
        let (api, call) = (context.api, &**calls.first()?);
        let has_envelopes = (&call.wraps, &call.unwraps) == (&self.call.wraps, &self.call.unwraps);
        (has_envelopes && is_same_call(self.call, call)).then_some(())?;
        let documented = locked.index.operation(api, call);
        let place = Place {
            create: Body::request(api, documented, &call.wraps),
            read: Body::response(api, documented, &call.unwraps),
            ..Place::nowhere(api)
        };
        let changed = Digests::of_entry(context, self.entry.map(|(position, _)| position))
            .changed_since(self.reasons);
        let hides = |address: &str| {
            hidden(
                context.mapping,
                self.entry.map(|(_, own)| own),
                self.name,
                address,
            )
        };
        let from_provider = changed
            .has(&["provider.parameters"])
            .then(|| call.path_parameters.values().cloned());
        let opened = BTreeSet::from_iter(from_provider.into_iter().flatten());
        let mut old = self.attributes.clone();
        wire::parameters(api, &locked.index, [&mut self.call.clone()], &mut old);
        let (fit, mut followed) = (
            Fit {
                api,
                locked,
                former: &old,
            },
            Followed::default(),
        );
        let (merged, merge) = loop {
            let mut merge = Merge {
                changed: Some(&changed),
                opened: opened.clone(),
                followed: followed.attributes.clone(),
                moved: moved_properties(&old, attributes),
                hides: Some(&hides),
                had_update: true,
                ..Merge::default()
            };
            let (mut merged, mut renamed) =
                (merge.attributes(&old, attributes, &place), call.clone());
            renamed.rename_attributes(&|name| merge.renamed(name));
            let misfits = fit.invocation((&renamed, &merged), (call, attributes));
            match followed.settle(&misfits, &mut merged, None, attributes) {
                Verdict::Fits => break (merged, merge),
                Verdict::MergeAgain => {}
                Verdict::Unfit => return None,
            }
        };
        *attributes = merged;
        for call in calls {
            call.rename_attributes(&|name| merge.renamed(name));
        }
        Some(merge.renames)
    }
}
