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
use tfsdk::log::Level;
use tfsdk::value::json::Json;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Outcome {
    Accepted,
    /// The response was a 5xx, or there was none.
    Doubtful,
}

impl Outcome {
    /// `None` if the request has certainly changed nothing.
    pub(crate) fn of(reply: &Result<Reply, Failure>) -> Option<Self> {
        match reply {
            Ok(Reply::Accepted(_)) => Some(Self::Accepted),
            Ok(Reply::Refused(_, Refusal::Fault)) => Some(Self::Doubtful),
            // A retry may be refused because its first attempt was applied.
            Ok(reply @ Reply::Refused(..)) if reply.is_doubtful() => Some(Self::Doubtful),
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

/// A request for one element under `members`. It has none of the object's other values.
#[derive(Clone, Debug)]
pub(crate) struct MemberEntry {
    pub collection: &'static Attribute,
    /// The scalar that it adds to a set.
    pub added: Option<Value>,
    pub adaptations: Adaptations,
}

#[derive(Clone, Debug, Default)]
pub(crate) struct Ledger {
    entries: Vec<Entry>,
    /// The adaptations since the last entry.
    pending: BTreeSet<Adaptation>,
    members: Vec<MemberEntry>,
    /// Those of the request that was built last.
    secrets: RewrittenSecrets,
    /// The paths of the values of others that the writes have changed.
    side_effects: BTreeSet<String>,
    /// The addresses of the secrets that the update of an element has omitted, while the server reset other values.
    doubted_secrets: BTreeSet<String>,
    /// The generated secrets for which the response to a write had the mask of another value.
    outdated_secrets: BTreeSet<String>,
    /// Whether the server has reset a configured argument that an update omitted.
    has_reset_configured: bool,
    /// Whether a read of the parent has lacked the element that a write removed.
    is_removal_confirmed: bool,
    /// The objects in the accepted responses, if they may have a new secret.
    responses: Vec<Value>,
    /// Whether a response has said that its request is still being processed.
    is_processing: bool,
    /// Whether the update has sent all its requests, which may be none.
    is_complete: bool,
    /// Whether every follow-up that was due has succeeded.
    has_finished_follow_ups: bool,
    /// The failure that the API has reported while the provider waited for a repair.
    failed_wait: Option<Failure>,
    /// The object as it was last seen since the first accepted write, and its pointer in that response.
    object: Option<(Json, String)>,
}

impl Exchange<'_> {
    pub(crate) fn ledger(&self) -> MutexGuard<'_, Ledger> {
        self.ledger.lock()
    }

    /// The object as the writes have left it; `None` until a response since the first of them has shown it.
    pub(crate) fn written_json(&self) -> Option<Json> {
        Some(self.ledger().object.as_ref()?.0.clone())
    }

    /// Announces that the next write departs from the planned request. All its attempts report an adaptation once.
    pub(crate) fn adapt(&self, adaptation: Adaptation) {
        let is_new = self.ledger().pending.insert(adaptation);
        if is_new && let Some(resource) = self.resource {
            self.client
                .report_adaptation(self.context, resource.type_name, adaptation);
        }
    }

    /// Logs an observation that needs no diagnostic. `message` may name attributes, but must have no value.
    pub(crate) fn log(&self, message: &str) {
        let entry = self.context.logger().at(Level::Info);
        entry.emit(&self.secrets.mask(message));
    }

    /// The adaptations of the write that was just sent, for its [`Entry`].
    pub(crate) fn take_adaptations(&self) -> Adaptations {
        Adaptations(std::mem::take(&mut self.ledger().pending))
    }
}

impl Ledger {
    pub(super) fn set_object(&mut self, object: &Json, pointer: &str) {
        self.object = Some((object.clone(), pointer.to_owned()));
    }

    pub(super) fn object(&self) -> Option<&(Json, String)> {
        self.object.as_ref()
    }

    pub(crate) fn expect_secrets(&mut self, secrets: RewrittenSecrets) {
        self.secrets = secrets;
    }

    pub(crate) fn add(&mut self, mut entry: Entry) {
        entry.decision.rewritten = std::mem::take(&mut self.secrets);
        self.entries.push(entry);
    }

    pub(crate) fn add_member(&mut self, entry: MemberEntry) {
        self.members.push(entry);
    }

    pub(crate) fn has_written(&self) -> bool {
        !self.entries.is_empty() || !self.members.is_empty()
    }

    pub(crate) fn mark_complete(&mut self) {
        self.is_complete = true;
    }

    /// Whether a read now shows the object as it is before the writes.
    pub(super) fn is_before_writes(&self) -> bool {
        !self.has_written() && !self.is_complete
    }

    pub(crate) fn has_adapted(&self, adaptation: Adaptation) -> bool {
        self.entries
            .iter()
            .any(|entry| entry.adaptations.has(adaptation))
            || self
                .members
                .iter()
                .any(|entry| entry.adaptations.has(adaptation))
    }

    /// The collections that have had a request for one of their elements.
    pub(crate) fn edited_collections(&self) -> impl Iterator<Item = &'static str> {
        self.members.iter().map(|entry| entry.collection.name)
    }

    pub(crate) fn added_elements(&self) -> impl Iterator<Item = (&'static Attribute, &Value)> {
        self.members
            .iter()
            .filter_map(|entry| Some((entry.collection, entry.added.as_ref()?)))
    }

    pub(crate) fn add_side_effects(&mut self, paths: impl IntoIterator<Item = String>) {
        self.side_effects.extend(paths);
    }

    pub(crate) fn take_side_effects(&mut self) -> BTreeSet<String> {
        std::mem::take(&mut self.side_effects)
    }

    pub(crate) fn add_responses(&mut self, objects: Vec<Value>) {
        self.responses.extend(objects);
    }

    pub(crate) fn take_responses(&mut self) -> Vec<Value> {
        std::mem::take(&mut self.responses)
    }

    pub(crate) fn mark_configured_reset(&mut self) {
        self.has_reset_configured = true;
    }

    pub(crate) fn has_reset_configured(&self) -> bool {
        self.has_reset_configured
    }

    pub(crate) fn mark_processing(&mut self) {
        self.is_processing = true;
    }

    pub(crate) fn is_processing(&self) -> bool {
        self.is_processing
    }

    pub(crate) fn mark_follow_ups_finished(&mut self) {
        self.has_finished_follow_ups = true;
    }

    pub(crate) fn has_finished_follow_ups(&self) -> bool {
        self.has_finished_follow_ups
    }

    pub(crate) fn add_failed_wait(&mut self, failure: Failure) {
        self.failed_wait = Some(failure);
    }

    /// A repair that is refused only causes a warning, but one that leaves the object failed is an error.
    pub(crate) fn check_waits(&self) -> Result<(), Failure> {
        self.failed_wait.clone().map_or(Ok(()), Err)
    }

    pub(crate) fn confirm_removal(&mut self) {
        self.is_removal_confirmed = true;
    }

    pub(crate) fn is_removal_confirmed(&self) -> bool {
        self.is_removal_confirmed
    }

    pub(crate) fn doubt_secret(&mut self, address: String) {
        self.doubted_secrets.insert(address);
    }

    pub(crate) fn doubted_secrets(&self) -> &BTreeSet<String> {
        &self.doubted_secrets
    }

    pub(crate) fn expected_secrets(&self) -> &RewrittenSecrets {
        &self.secrets
    }

    pub(crate) fn add_outdated_secrets(&mut self, addresses: Vec<String>) {
        self.outdated_secrets.extend(addresses);
    }

    pub(crate) fn take_outdated_secrets(&mut self) -> BTreeSet<String> {
        std::mem::take(&mut self.outdated_secrets)
    }

    /// The requests for the object itself, in the order in which they were sent.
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
