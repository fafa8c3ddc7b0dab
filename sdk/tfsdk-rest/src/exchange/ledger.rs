//! The writes of one RPC that the server has accepted or may have applied, each with its decision. The checks after a
//! write, and the state after a failure, learn what was sent only from here.

use super::{Exchange, Refusal, Reply};
use crate::client::observe::Adaptation;
use crate::declaration::{Attribute, Operation};
use crate::failure::Failure;
use crate::wire::request::{Decision, Phase, RewrittenSecrets};
use std::collections::BTreeSet;
use std::sync::MutexGuard;
use tfsdk::Value;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Outcome {
    Accepted,
    /// The response was a 5xx, or there was none.
    Doubtful,
}

impl Outcome {
    /// `None` if the request has certainly changed nothing.
    pub(crate) fn of(exchange: &Exchange<'_>, reply: &Result<Reply, Failure>) -> Option<Self> {
        match reply {
            Ok(Reply::Accepted(_)) => Some(Self::Accepted),
            Ok(Reply::Refused(_, Refusal::Fault)) => Some(Self::Doubtful),
            // A retry may be refused because its first attempt was applied.
            Ok(Reply::Refused(..)) if exchange.is_doubtful() => Some(Self::Doubtful),
            Err(failure) if failure.is_unanswered() => Some(Self::Doubtful),
            _ => None,
        }
    }
}

/// How a request departs from the planned one. Only [`Exchange::take_adaptations`] makes this, so the ledger has no
/// adaptation that the log lacks.
#[derive(Clone, Debug)]
pub(crate) struct Adaptations(BTreeSet<Adaptation>);

impl Adaptations {
    pub(crate) fn has(&self, adaptation: Adaptation) -> bool {
        self.0.contains(&adaptation)
    }
}

#[derive(Clone, Debug)]
pub(crate) struct Entry {
    pub operation: &'static Operation,
    pub decision: Decision,
    pub outcome: Outcome,
    pub adaptations: Adaptations,
    /// Whether further changes were left to later requests of the operation.
    pub has_more: bool,
}

impl Entry {
    /// The top-level attributes in the body of an update.
    pub(crate) fn names(&self) -> Vec<&'static str> {
        match self.decision.phase {
            Phase::Create => Vec::new(),
            Phase::Update => self.decision.sent_by(self.operation),
        }
    }

    /// Whether the body had a value for the top-level attribute, or removed it.
    pub(crate) fn has(&self, attribute: &Attribute) -> bool {
        self.decision.phase == Phase::Create || self.names().contains(&attribute.name)
    }

    pub(crate) fn is_of(&self, operation: &Operation) -> bool {
        std::ptr::eq(self.operation, operation)
    }
}

#[derive(Clone, Debug, Default)]
pub(crate) struct Ledger {
    entries: Vec<Entry>,
    /// The adaptations since the last entry.
    pending: BTreeSet<Adaptation>,
    /// The elements that a request of their own has added to a set, or may have added.
    added: Vec<(&'static Attribute, Value)>,
    /// Those of the request that was built last.
    secrets: RewrittenSecrets,
    /// The lists of objects for which such a request was accepted, or may have been applied.
    lists: BTreeSet<&'static str>,
    /// The addresses of the planned values that a read after the write has lacked.
    lost: BTreeSet<String>,
    /// The generated secrets for which the response to a write had the mask of another value.
    outdated_secrets: BTreeSet<String>,
}

impl Exchange<'_> {
    pub(crate) fn ledger(&self) -> MutexGuard<'_, Ledger> {
        self.ledger.lock()
    }

    /// Announces that the next write departs from the planned request. All its attempts report an adaptation once.
    pub(crate) fn adapt(&self, adaptation: Adaptation) {
        let is_new = self.ledger().pending.insert(adaptation);
        if is_new && let Some(resource) = self.resource {
            self.client
                .report_adaptation(self.context, resource.type_name, adaptation);
        }
    }

    /// The adaptations of the write that was just sent, for its [`Entry`].
    pub(crate) fn take_adaptations(&self) -> Adaptations {
        Adaptations(std::mem::take(&mut self.ledger().pending))
    }
}

impl Ledger {
    pub(crate) fn expect_secrets(&mut self, secrets: RewrittenSecrets) {
        self.secrets = secrets;
    }

    pub(crate) fn add(&mut self, mut entry: Entry) {
        entry.decision.rewritten = std::mem::take(&mut self.secrets);
        self.entries.push(entry);
    }

    pub(crate) fn add_element(&mut self, set: &'static Attribute, element: Value) {
        self.added.push((set, element));
    }

    pub(crate) fn add_list(&mut self, list: &Attribute) {
        self.lists.insert(list.name);
    }

    /// The collections that have had a request for one of their elements, apart from the removal of a scalar.
    pub(crate) fn edited_collections(&self) -> impl Iterator<Item = &'static str> {
        let sets = self.added.iter().map(|(set, _)| set.name);
        sets.chain(self.lists.iter().copied())
    }

    pub(crate) fn added_elements(&self) -> &[(&'static Attribute, Value)] {
        &self.added
    }

    pub(crate) fn add_lost(&mut self, addresses: impl IntoIterator<Item = String>) {
        self.lost.extend(addresses);
    }

    pub(crate) fn lost(&self) -> &BTreeSet<String> {
        &self.lost
    }

    pub(crate) fn add_outdated_secrets(&mut self, addresses: Vec<String>) {
        self.outdated_secrets.extend(addresses);
    }

    pub(crate) fn take_outdated_secrets(&mut self) -> BTreeSet<String> {
        std::mem::take(&mut self.outdated_secrets)
    }

    /// In the order in which they were sent.
    pub(crate) fn entries(&self) -> &[Entry] {
        &self.entries
    }

    pub(crate) fn accepted(&self) -> impl Iterator<Item = &Entry> {
        (self.entries.iter()).filter(|one| one.outcome == Outcome::Accepted)
    }

    pub(crate) fn has_doubtful(&self) -> bool {
        (self.entries.iter()).any(|one| one.outcome == Outcome::Doubtful)
    }

    pub(crate) fn has_accepted(&self, operation: &Operation) -> bool {
        self.accepted().any(|one| one.is_of(operation))
    }
}
