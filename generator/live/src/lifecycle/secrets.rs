//! Finds out whether the server keeps a secret that an update omits. Until the mapping says so, the provider stops
//! before such an update.
//!
//! ```text
//! GET                       {"key": ""}       a new object has none
//! PUT {"key": "s3", ...}    {"key": "****"}
//! PUT {...}                 {"key": "****"}   it is kept
//! ```
//!
//! Nothing proves this for a secret of which reads show no sign, and no read shows what a mask has stored.

use super::Lifecycle;
use super::samples::Sample;
use crate::body;
use crate::table::trace::select;
use gen_model::model::{Body, Fact, Sent};
use gen_search::tree;
use serde_json::Value as Json;
use tfsdk_rest::observe::HttpRequest;

impl Lifecycle<'_> {
    /// Tries the secrets among `samples`, which the latest update has sent.
    pub(super) async fn prove_kept_secrets(&mut self, samples: &[Sample]) {
        for Sample { path, .. } in samples {
            if self.is_open_secret(path) && self.survives_omission(path).await == Some(true) {
                self.context.kept_secrets.borrow_mut().insert(path.clone());
            }
        }
    }

    /// Whether it is a secret of a whole-object update, and nothing says yet what its omission does.
    fn is_open_secret(&self, path: &str) -> bool {
        let resource = &self.test_plan.resource;
        let (Some(attribute), Some(update)) =
            (self.test_plan.attribute(path), &resource.operations.update)
        else {
            return false;
        };
        let is_replaced = (update.sends_full_object() || update.body == Body::Echo)
            && !Fact::KeepsOmitted.is_among(&resource.reasons);
        let is_decided = attribute.is(Fact::KeptByOmission)
            || attribute.is(Fact::KeptByMask)
            || self.context.kept_secrets.borrow().contains(path);
        // A read that lags would show the secret whatever the update has done.
        let is_prompt =
            resource.waiting.waits.is_empty() && resource.waiting.consistency == Default::default();
        let is_sent =
            attribute.sensitive && matches!(attribute.sent, Sent::Always | Sent::OnUpdate);
        self.is_decisive
            && self.original.is_none()
            && is_sent
            && is_replaced
            && is_prompt
            && !is_decided
    }

    /// Repeats the latest update without the secret, and once more with it if that has erased it. `None` without proof.
    async fn survives_omission(&mut self, path: &str) -> Option<bool> {
        let before = self.read().await;
        let keys = self.tracer(path, &Json::Null).own_keys(&before)?;
        let shown = select(&before, &keys);
        if body::is_blank(&shown) || !body::is_blank(&select(&self.initial, &keys)) {
            return None;
        }
        let [without, with] = self.repeated_updates(path)?;
        let server = &self.context.server;
        let response = server.send(&without).await.ok()?;
        let is_erased_in_response = self
            .tracer(path, &Json::Null)
            .own_keys(&response.body)
            .is_some_and(|own| body::is_blank(&select(&response.body, &own)));
        self.note_raw_write();
        if !response.is_success() {
            return None;
        }
        let after = self.read().await;
        let is_kept =
            response.status != 202 && !is_erased_in_response && select(&after, &keys) == shown;
        if !is_kept {
            server.send(&with).await.ok()?;
            self.note_raw_write();
        }
        Some(is_kept)
    }

    /// The latest accepted update without the secret, and as it was.
    fn repeated_updates(&self, path: &str) -> Option<[HttpRequest; 2]> {
        let server = &self.context.server;
        let object = server.object(server.latest(&self.subject.marker)?);
        let update = object.history.accepted.as_ref()?;
        let keys = self.tracer(path, &Json::Null).own_keys(&update.sent)?;
        let mut outer = keys;
        let name = outer.pop()?;
        let mut sent = update.sent.clone();
        sent.pointer_mut(&tree::pointer(&outer))?
            .as_object_mut()?
            .remove(&name)?;
        let mut with = update.request.clone();
        // With its key, the server would only repeat its response.
        with.headers
            .retain(|(header, _)| !header.to_lowercase().contains("idempotency"));
        let mut without = with.clone();
        without.body = sent.to_string().into();
        Some([without, with])
    }

    /// Makes the test and the provider read the subject again.
    fn note_raw_write(&mut self) {
        self.current = None;
        let state = self.fixture.terraform.state(&self.subject.address);
        self.fixture
            .terraform
            .set_state(&self.subject.address, state);
    }
}
