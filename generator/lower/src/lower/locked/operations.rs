//! Gives each proposal (an inferred group of operations) the operations that its resource has in the previous model
//! (the lock). Runs before the mapping's entries are applied, so those still win.

use super::entry::Digests;
use super::{Locked, without_prefix};
use crate::infer::{self, Form, Proposal, safety};
use crate::lexicon::writes;
use crate::lower::context::Context;
use crate::model::{self, Fact, Reason, Resource, Topic};
use crate::openapi::Operation;
use std::collections::BTreeSet;

/// The facts of a proposal that lowering depends on, with the operation that each is about.
const FACTS: [(Fact, Topic); 14] = [
    (Fact::PostOnCollection, Topic::CREATE),
    (Fact::PostOnVerb, Topic::CREATE),
    (Fact::PostOnItem, Topic::CREATE),
    (Fact::PutOnItem, Topic::CREATE),
    (Fact::CreateElsewhere, Topic::CREATE),
    (Fact::Association, Topic::CREATE),
    (Fact::WholeSet, Topic::CREATE),
    (Fact::Assembled, Topic::CREATE),
    (Fact::Unread, Topic::CREATE),
    (Fact::ReadElsewhere, Topic::READ),
    (Fact::ReadByEvidence, Topic::READ),
    (Fact::UpdateBelow, Topic::UPDATE),
    (Fact::UpdateByEvidence, Topic::UPDATE),
    (Fact::DeleteByEvidence, Topic::DELETE),
];

/// Restores the locked operations. Returns the proposals that changed, as inference had them.
pub fn restore(
    context: Context<'_>,
    locked: &Locked<'_>,
    proposals: &mut Vec<Proposal>,
) -> Vec<Proposal> {
    let Some(previous) = locked.previous else {
        return Vec::new();
    };
    let (mut overruled, mut taken) = (Vec::new(), BTreeSet::new());
    let all = previous.model.resources.iter();
    let all = all.filter(|(_, one)| one.element.is_none());
    let creates = all.clone().map(|(_, one)| &one.operations.create);
    let creates = BTreeSet::from_iter(creates.flat_map(|call| locked.index.all(call)).copied());
    for (type_name, resource) in all {
        let name = without_prefix(previous.model, type_name);
        let former = Former {
            context,
            locked,
            resource,
            name,
        };
        let found = former.proposal(proposals, |one| {
            one.create.is_none_or(|create| !creates.contains(&create))
        });
        // An inferred twin must not get the operations of a resource that only the mapping defines.
        if former.is_defined_by_mapping() && found.is_some_and(|at| proposals[at].name != name) {
            continue;
        }
        // The variants of a split resource share one proposal.
        if found.is_some_and(|at| !taken.insert(at)) {
            continue;
        }
        let inferred = found.map(|at| proposals[at].clone());
        let has_create = inferred.as_ref().is_some_and(|one| one.create.is_some());
        let is_corrected = inferred
            .as_ref()
            .is_some_and(|one| only_edited(context, locked, resource, one));
        let kept = (!(has_create && locked.is_updated(name) || is_corrected))
            .then(|| former.kept(inferred.as_ref()))
            .flatten();
        if let Some(create) = kept
            .as_ref()
            .or(inferred.as_ref())
            .and_then(|one| one.create)
            && !Fact::SplitVariant.is_among(&resource.reasons)
        {
            context.objects.pinned.succeed(create, name);
        }
        match (kept, found) {
            (Some(kept), Some(at)) => overruled.push(std::mem::replace(&mut proposals[at], kept)),
            (Some(kept), None) => {
                taken.insert(proposals.len());
                proposals.push(kept);
            }
            (None, _) => {}
        }
    }
    overruled
}

/// Whether the create of the locked resource `old` only edits the object that the create of `proposal` makes. Nothing
/// of it is kept then: its key is an argument, which would address somebody else's object.
pub fn only_edited(
    context: Context<'_>,
    locked: &Locked<'_>,
    old: &Resource,
    proposal: &Proposal,
) -> bool {
    let edit = locked.index.operation(context.api, &old.operations.create);
    let is_item = |edit: &Operation, step| {
        context
            .operation(step)
            .is_some_and(|one| one.path == edit.path)
    };
    proposal.is(Fact::CreateElsewhere)
        && edit.is_some_and(|edit| {
            is_item(edit, proposal.read)
                && !is_item(edit, proposal.create)
                && writes::is_titled_as_edit(edit)
        })
}

/// The proposal without the read and update that the `locked` resource lacks. `None` if that removes nothing.
pub fn without_gains(proposal: &Proposal, locked: &Resource) -> Option<Proposal> {
    let (mut plain, operations) = (proposal.clone(), &locked.operations);
    if operations.update.is_none() && plain.update.take().is_some() {
        Topic::retract(&[Topic::UPDATE], &mut plain.reasons);
    }
    if operations.read.is_none() && plain.read.or(plain.list).is_some() {
        (plain.read, plain.list) = (None, None);
        Topic::retract(&[Topic::READ, Topic::CREATE], &mut plain.reasons);
        plain.reasons.extend(facts(locked, Topic::CREATE));
    }
    (steps(&plain) != steps(proposal) || plain.list != proposal.list).then_some(plain)
}

/// The proposal with its list in place of a read that no longer returns the object.
pub fn without_read(proposal: &Proposal) -> Option<Proposal> {
    let mut listed = proposal.read.and(proposal.list).map(|_| proposal.clone())?;
    listed.read = None;
    Topic::retract(&[Topic::READ], &mut listed.reasons);
    Some(listed)
}

fn steps(proposal: &Proposal) -> [Option<usize>; 4] {
    [
        proposal.create,
        proposal.read,
        proposal.update,
        proposal.delete,
    ]
}

fn facts(resource: &Resource, topic: Topic) -> impl Iterator<Item = Reason> {
    let is_about = move |one: &&Reason| {
        let mut facts = FACTS.iter();
        facts.any(|(fact, about)| *about == topic && one.is(*fact))
    };
    resource.reasons.iter().filter(is_about).cloned()
}

/// A locked resource.
struct Former<'a> {
    context: Context<'a>,
    locked: &'a Locked<'a>,
    resource: &'a Resource,
    name: &'a str,
}

impl Former<'_> {
    /// The index of the proposal with this resource's create, or else of an `is_free` one with its read or delete.
    fn proposal(&self, all: &[Proposal], is_free: impl Fn(&Proposal) -> bool) -> Option<usize> {
        let operations = &self.resource.operations;
        let is = |slot: Option<usize>, call: Option<&model::Operation>| {
            let both = slot.zip(call);
            both.is_some_and(|(index, call)| self.locked.index.all(call).contains(&index))
        };
        let free =
            |fits: &dyn Fn(&Proposal) -> bool| all.iter().position(|one| is_free(one) && fits(one));
        let read = operations.read.as_ref();
        let mut creating =
            (0..all.len()).filter(|at| is(all[*at].create, Some(&operations.create)));
        let (first, second) = (creating.next(), creating.next());
        // Operations that differ only in a fragment have the same path in the model.
        if self.locked.index.all(&operations.create).len() > 1 {
            return first.filter(|_| second.is_none());
        }
        first
            .or_else(|| free(&|one| is(one.read, read)))
            .or_else(|| free(&|one| is(one.delete, operations.delete.as_ref())))
            .or_else(|| free(&|one| one.create.is_none() && is(one.list, read)))
    }

    /// Whether the resource came from no inferred proposal, and its entry still names its operations.
    fn is_defined_by_mapping(&self) -> bool {
        let entry = self.context.mapping.resources.get(self.name);
        self.resource.at.is_empty()
            && entry.is_some_and(|entry| {
                entry.at.is_none() && entry.create.is_some() && entry.read.is_some()
            })
    }

    fn index(&self, call: &model::Operation, inferred: Option<usize>) -> Option<usize> {
        let index = &self.locked.index;
        inferred
            .filter(|one| index.all(call).contains(one))
            .or_else(|| index.find(call))
    }

    /// The operation of one step, unless the API has removed it or the mapping had chosen it.
    fn step(
        &self,
        topic: Topic,
        call: Option<&model::Operation>,
        inferred: Option<usize>,
    ) -> Option<usize> {
        let mut reasons = self.resource.reasons.iter();
        let is_mapped = reasons.any(|one| one.is_about(topic) && one.is_mapped());
        self.index(call.filter(|_| !is_mapped)?, inferred)
    }

    /// Whether the locked resource had no delete operation, and the mapping does not change that.
    fn lacks_delete(&self) -> bool {
        let then = Digests::recorded(&self.resource.reasons);
        let mut entries = self.context.mapping.resources.iter();
        let is_mapped = entries.any(|(name, own)| {
            let is_at = own
                .at
                .as_ref()
                .is_some_and(|at| at.value == self.resource.at);
            (name == self.name || is_at) && (own.on_destroy.is_some() || own.delete.is_some())
        });
        Fact::NoDelete.is_among(&self.resource.reasons)
            && !(is_mapped || then.has("skip") || then.has("ignore"))
    }

    /// The proposal with the locked operations; `None` if it has them already, or if the create is not kept.
    fn kept(&self, inferred: Option<&Proposal>) -> Option<Proposal> {
        let operations = &self.resource.operations;
        let mut kept = inferred.cloned().unwrap_or_default();
        kept.create = self
            .step(Topic::CREATE, Some(&operations.create), kept.create)
            .or(kept.create);
        kept.create?;
        match &operations.read {
            Some(list) if !list.among.is_empty() => {
                // A mapping that names the list leaves no reason.
                let is_mapped = Digests::recorded(&self.resource.reasons).has("read");
                if let Some(list) = self.step(Topic::READ, Some(list), kept.list)
                    && !is_mapped
                {
                    (kept.read, kept.list) = (None, Some(list));
                }
            }
            read => {
                kept.read = self
                    .step(Topic::READ, read.as_ref(), kept.read)
                    .or(kept.read)
            }
        }
        let [update, delete, list] = [&operations.update, &operations.delete, &operations.list];
        kept.update = (self.step(Topic::UPDATE, update.as_ref(), kept.update)).or(kept.update);
        kept.delete = (self.step(Topic::DELETE, delete.as_ref(), kept.delete))
            .or(kept.delete.filter(|_| !self.lacks_delete()));
        kept.list = (kept.list).or_else(|| self.step(Topic::LIST, list.as_ref(), None));
        // The read of a list that is written as a whole lists no objects.
        let is_locked_read = inferred.is_some_and(|one| one.read != kept.read);
        if is_locked_read && kept.list == kept.read && list.is_none() {
            kept.list = None;
        }
        let blank = Proposal::default();
        self.explain(&mut kept, inferred.unwrap_or(&blank));
        let is_same = inferred.is_some_and(|one| {
            (steps(one), one.list, &one.reasons) == (steps(&kept), kept.list, &kept.reasons)
        });
        if is_same {
            return None;
        }
        if inferred.is_none() {
            self.name.clone_into(&mut kept.name);
            kept.noun = infer::noun(self.context.api, &kept);
        }
        if !self.resource.at.is_empty() {
            kept.at.clone_from(&self.resource.at);
        }
        let kept = self.screened(kept, inferred.unwrap_or(&blank));
        let is_harmful = kept.doubts.iter().any(|one| one.is(Fact::Harmful));
        let is_confirmed = self.context.mapping.resources.contains_key(self.name);
        (!is_harmful || is_confirmed).then_some(kept)
    }

    /// Screens the proposal with `infer::safety`: a locked write that would do harm gives way to the inferred one.
    fn screened(&self, mut kept: Proposal, inferred: &Proposal) -> Proposal {
        let before = [kept.update, kept.delete];
        safety::screen(self.context.api, std::slice::from_mut(&mut kept));
        let writes = [
            (Topic::UPDATE, &mut kept.update, inferred.update),
            (Topic::DELETE, &mut kept.delete, inferred.delete),
        ];
        for ((topic, own, other), before) in writes.into_iter().zip(before) {
            if own.is_none() && before.is_some() && kept.create == inferred.create {
                *own = other;
                Topic::retract(&[topic], &mut kept.reasons);
                let reasons = inferred.reasons.iter().filter(|one| one.is_about(topic));
                kept.reasons.extend(reasons.cloned());
            }
        }
        match (steps(&kept), kept.list) == (steps(inferred), inferred.list)
            && before != [kept.update, kept.delete]
        {
            true => inferred.clone(),
            false => kept,
        }
    }

    /// For each operation in which `kept` differs from `inferred`, replaces the reasons and doubts with the locked
    /// ones.
    fn explain(&self, kept: &mut Proposal, inferred: &Proposal) {
        let topics = [Topic::CREATE, Topic::READ, Topic::UPDATE, Topic::DELETE];
        let pairs = steps(kept).into_iter().zip(steps(inferred));
        let differing = topics.into_iter().zip(pairs).filter(|(_, (a, b))| a != b);
        let differing = Vec::from_iter(differing.map(|(topic, (own, _))| (topic, own)));
        for (topic, own) in &differing {
            Topic::retract(&[*topic], &mut kept.reasons);
            kept.doubts.retain(|one| !topic.has_rule(&one.rule));
            kept.reasons.extend(facts(self.resource, *topic));
            let because = match own {
                Some(index) => {
                    format!(
                        "the lock keeps `{}`",
                        self.context.api.operations[*index].call()
                    )
                }
                None => "the lock keeps it without this operation".to_owned(),
            };
            kept.reasons.push(topic.because("locked", because));
        }
        if kept.read != inferred.read || inferred.create.is_none() {
            let is_item = kept.read.is_none() || Fact::FillsId.is_among(&self.resource.reasons);
            kept.form = if is_item { Form::Item } else { Form::Singleton };
            let is_read_only = |one: &Reason| one.is_about(Topic::DATA_SOURCE);
            kept.reasons.retain(|one| !is_read_only(one));
        }
        if kept.create != inferred.create && !Fact::WholeSet.is_among(&self.resource.reasons) {
            kept.reasons.retain(|one| !one.is(Fact::WholeSet));
        }
        let paired = self
            .resource
            .reasons
            .iter()
            .find(|one| one.is(Fact::Paired));
        let gains_update = self.resource.operations.update.is_none() && kept.update.is_some();
        let own = kept.reasons.iter().position(|one| one.is(Fact::Paired));
        match (paired, own) {
            (_, Some(_)) if gains_update && differing.is_empty() => {}
            (Some(paired), Some(at)) => kept.reasons[at] = paired.clone(),
            (Some(paired), None) => kept.reasons.push(paired.clone()),
            (None, Some(at)) if !differing.is_empty() => drop(kept.reasons.remove(at)),
            (None, _) => {}
        }
    }
}
