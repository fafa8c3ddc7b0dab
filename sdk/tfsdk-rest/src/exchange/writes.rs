//! The state that the write requests of one RPC share, so that a retry can adapt its body to the last rejection. Also
//! retries a write that gets a 404 because its object is too new.

use super::ledger::Ledger;
use super::{Accepted, Exchange, Reply, Retries};
use crate::client::edits::Recorded;
use crate::convergence::Theirs;
use crate::declaration::{Kind, Method, Operation};
use crate::failure::Failure;
use crate::value::secrets::{Secrets, may_be_secret};
use crate::wire::edit::Edit;
use crate::wire::request::kept::Kept;
use crate::wire::request::{Masks, Order, Request};
use crate::wire::response::Response;
use std::collections::BTreeSet;
use std::sync::{MutexGuard, PoisonError};
use std::time::Duration;
use tfsdk::Value;
use tfsdk::value::json::Json;
use tfsdk_conventions::absence::WITH_ID;
use tfsdk_conventions::fold;

#[derive(Debug, Default)]
pub(crate) struct Writes {
    pub ledger: Ledger,
    /// The unmanaged properties that a write sends back, so that they are not erased.
    pub kept: Vec<Kept>,
    /// The unmanaged properties that are not sent back: the provider cannot send them, or the server rejects them.
    pub withheld: Vec<Kept>,
    /// The shared sets that a write sends back.
    pub orders: Vec<Order>,
    /// The pointers of the properties that a rejection has named.
    pub rejected: BTreeSet<String>,
    /// Whether `kept` and `withheld` come from a read.
    pub has_read: bool,
    /// Whether a request replaces an object that only a further read returns.
    pub replaces_part: bool,
    /// Whether the server erases what a partial body lacks.
    pub blanks_omitted: bool,
    /// Whether the read after the writes may not show them yet, and so proves nothing about unchanged values.
    pub is_stale: bool,
    /// Whether a request has failed to remove values that no plan would show if the state lacked them.
    pub has_leftovers: bool,
    /// The object that a write was built from, if it had masks or hashes, which were not sent back.
    pub masked: Option<(Masks, Json)>,
    /// The paths of others' secrets that a write had to leave out, and that it may have erased.
    pub erased: BTreeSet<String>,
    /// The addresses of the planned values that a read after the write has lacked.
    pub lost: BTreeSet<String>,
    /// The generated secrets for which a response had the mask of another value.
    pub outdated: BTreeSet<String>,
    /// The attributes that a read before the update has found changed since the plan.
    pub contested: BTreeSet<&'static str>,
    /// The state according to that read.
    pub theirs: Value,
    /// The prior state of an update, until a read before its first write has been compared with it.
    pub unchecked_prior: Option<Value>,
    /// The unconfigured values that this read has found changed, which the requests keep.
    pub changes_of_others: Option<Theirs>,
    /// For how long a write is repeated after a 404, because its object or parent is new.
    pub patience: Option<Duration>,
    /// If `Some`, receives the JSON of the next object that is decoded.
    pub object: Option<Json>,
    /// The objects that were transformed meanwhile, each before and after that.
    pub originals: Vec<[Json; 2]>,
    /// That object before it was transformed.
    pub original: Option<Json>,
    /// The value of `$current` for the next request.
    pub current: Option<Json>,
    /// The edits of this run, which are applied to that object before it is decoded.
    pub edits: Vec<Recorded>,
    /// The last object that lacked some of these edits, before and after they were applied.
    pub caught_up: Option<[Json; 2]>,
    /// Whether the last error response says that something does not exist.
    pub says_absent: bool,
    /// The words of the last error response, normalised by `fold`.
    rejection: BTreeSet<String>,
}

impl Writes {
    /// Whether the last error response mentions a property.
    pub(crate) fn is_named(&self, property: &str) -> bool {
        self.rejection.contains(&fold(property))
    }

    /// Moves the properties whose name or value is in the last error from `kept` to `withheld`. Returns whether any
    /// were.
    pub(crate) fn withhold_named(&mut self) -> bool {
        let (named, others): (Vec<_>, _) =
            std::mem::take(&mut self.kept).into_iter().partition(|one| {
                let value = one.value.as_str().unwrap_or_default();
                one.names().iter().any(|name| self.is_named(name))
                    || value.len() > 3 && self.is_named(value)
            });
        self.kept = others;
        self.rejected
            .extend(named.iter().map(|one| one.pointer.clone()));
        self.withheld.extend_from_slice(&named);
        !named.is_empty()
    }

    pub(crate) fn withhold_all(&mut self) -> bool {
        let has_any = !self.kept.is_empty();
        self.withheld.append(&mut self.kept);
        has_any
    }
}

impl Exchange<'_> {
    /// Locks the shared state, so a statement must not call this twice.
    pub(crate) fn writes(&self) -> MutexGuard<'_, Writes> {
        self.writes.lock().unwrap_or_else(PoisonError::into_inner)
    }

    /// Records the edits of an accepted write, for the later writes of `object` in this run.
    pub(crate) fn record_edits(&self, object: &str, edits: Vec<Edit>) {
        self.client.edits.add(object, edits, &self.secrets);
    }

    /// Applies the `edits` that `object` lacks, because it was read too soon after them. Returns whether there were any.
    pub(crate) fn catch_up(&self, edits: &[Recorded], object: &mut Json) -> bool {
        if edits.is_empty() {
            return false;
        }
        let (read, mut was_stale) = (object.clone(), false);
        for one in edits {
            if one.edit.apply(object) {
                one.secrets.teach(&self.foreign);
                was_stale = true;
            }
        }
        self.writes().caught_up = was_stale.then(|| [read, object.clone()]);
        was_stale
    }

    /// `object` with the edits that the next write must not undo; `None` if it has them.
    pub(super) fn caught_up(&self, object: &Json) -> Option<Json> {
        let edits = std::mem::take(&mut self.writes().edits);
        if edits.is_empty() {
            return None;
        }
        let mut object = object.clone();
        self.catch_up(&edits, &mut object).then_some(object)
    }

    /// Adds the attributes `names` of a further read to the kept JSON, if a write replaces one of its parts.
    pub(super) fn capture_part(&self, part: &Json, names: &[&str]) {
        let writes = &mut *self.writes();
        let Some(object) = writes.object.as_mut().filter(|_| writes.replaces_part) else {
            return;
        };
        let supplied = self
            .attributes
            .iter()
            .filter(|one| names.contains(&one.name));
        for place in supplied.map(crate::value::pointer::of_attribute) {
            object.insert(&place, part.pointer(&place).cloned().unwrap_or_default());
        }
    }

    /// Masks the secrets in `object`, which a write is about to send back, in all further messages and logs.
    pub(crate) fn mask_secrets_of(&self, object: &Value) {
        let mut secrets = Secrets::default();
        secrets.add_inside(&Kind::Object(self.attributes), object, may_be_secret);
        secrets.teach(&self.foreign);
    }

    /// The JSON of the last object that was decoded after a write.
    pub(crate) fn last_json(&self) -> Option<Json> {
        Some(self.last_object.lock().ok()?.as_ref()?.0.clone())
    }

    /// Whether `operation` is the create or the main update, to which the `kept` properties belong.
    pub(crate) fn is_main(&self, operation: &Operation) -> bool {
        let binding = self.object.iter().map(|(binding, _)| binding);
        let mut main = binding.flat_map(|one| one.create.iter().chain(&one.update));
        main.any(|one| std::ptr::eq(one, operation))
    }

    /// The failure for a successful response to a write that reports an error.
    pub(crate) fn refusal_in_success(&self, accepted: &Accepted) -> Failure {
        self.note_rejection(&accepted.response);
        let message = self
            .explanation(&accepted.response)
            .map_or_else(String::new, |message| format!(": {message}"));
        Failure::new(format!(
            "{} returned {} with an error{message}.",
            accepted.call,
            accepted.response.status_text()
        ))
        .or_advise("Resolve the cause that the API reports, then apply again.")
    }

    pub(super) fn note_rejection(&self, response: &Response) {
        let message = self.message(response).map(|said| said.as_str().to_owned());
        let explanation = self.explanation(response).map(|said| fold(said.as_str()));
        self.writes().says_absent = explanation
            .is_some_and(|said| WITH_ID.iter().any(|phrase| said.contains(&fold(phrase))));
        let is_separator = |sign: char| !sign.is_alphanumeric() && !matches!(sign, '_' | '-');
        self.writes().rejection = message
            .unwrap_or_default()
            .split(is_separator)
            .map(fold)
            .collect();
    }

    /// The `kept` properties for the body of `operation`. A follow-up request replaces only the objects in it.
    pub(super) fn kept_by(&self, operation: &Operation) -> (Vec<Kept>, bool) {
        let (writes, is_main) = (self.writes(), self.is_main(operation));
        let all = writes
            .kept
            .iter()
            .filter(|one| is_main || one.is_inside_property());
        (all.cloned().collect(), is_main && writes.blanks_omitted)
    }

    /// Sends a request. A write that gets a 404 has changed nothing, and is repeated as long as `patience` says.
    pub(super) async fn send_retrying_not_found(
        &self,
        operation: &Operation,
        request: Request,
    ) -> Result<Reply, Failure> {
        let mut reads = self.object.iter().flat_map(|(binding, _)| &binding.read);
        let is_write = !matches!(operation.method, Method::Get | Method::Delete)
            && !reads.any(|one| std::ptr::eq(one, operation));
        let Some(patience) = self.writes().patience.filter(|_| is_write) else {
            return self.send_conditional(operation, request).await;
        };
        let mut retries = Retries::new(self, Some(patience));
        loop {
            match self.send_conditional(operation, request.clone()).await? {
                Reply::Gone(_) if !self.is_doubtful() && retries.pause().await => {}
                reply => return Ok(reply),
            }
        }
    }
}
