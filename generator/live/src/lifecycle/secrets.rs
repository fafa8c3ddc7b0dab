//! Finds out how the server keeps a secret in an update that cannot have it. Until the mapping says so, the provider stops
//! before such an update.
//!
//! ```text
//! GET                         {"key": ""}       a new object has none
//! PUT {"key": "s3", ...}      {"key": "****"}
//! PUT {...}                   {"key": "****"}   its omission keeps it
//! ```
//!
//! No read shows what a mask has stored. So if the omission erases the secret, the mask goes to the object without one:
//!
//! ```text
//! PUT {"key": "****", ...}    {"key": ""}       the mask is not stored
//! PUT {"key": "s3", ...}      {"key": "****"}
//! PUT {"key": "****", ...}    {"key": "****"}   and it does not erase: the mask keeps the secret
//! ```
//!
//! Nothing proves either for a secret of which reads show no sign.

use super::Lifecycle;
use super::samples::Sample;
use crate::body;
use crate::outcome::KeptBy;
use crate::table::trace::select;
use gen_model::model::{Body, Sent};
use gen_search::tree::{self, Steps};
use serde_json::Value as Json;
use tfsdk_rest::observe::HttpRequest;

/// An accepted update that has the secret at `keys`.
struct Update {
    request: HttpRequest,
    sent: Json,
    keys: Steps,
}

impl Update {
    fn secret(&self) -> Json {
        select(&self.sent, &self.keys)
    }

    /// The request with another value for the secret, or without it.
    fn with(&self, value: Option<&Json>) -> Option<HttpRequest> {
        let (name, outer) = self.keys.split_last()?;
        let mut sent = self.sent.clone();
        let around = sent.pointer_mut(&tree::pointer(outer))?.as_object_mut()?;
        match value {
            Some(value) => around.insert(name.clone(), value.clone())?,
            None => around.remove(name)?,
        };
        Some(HttpRequest {
            body: sent.to_string().into(),
            ..self.request.clone()
        })
    }
}

struct Repeated {
    is_accepted: bool,
    /// What a read has for the secret afterwards; `None` if it may not show the update's result.
    shown: Option<Json>,
}

impl Repeated {
    fn is_blank(&self) -> bool {
        self.shown.as_ref().is_some_and(body::is_blank)
    }
}

impl Lifecycle<'_> {
    /// Tries the secrets among `samples`, which the latest update has sent.
    pub(super) async fn prove_kept_secrets(&mut self, samples: &[Sample]) {
        for Sample { path, .. } in samples {
            if self.is_open_secret(path)
                && let Some(way) = self.find_keeping(path).await
            {
                self.context
                    .kept_secrets
                    .borrow_mut()
                    .insert(path.clone(), way);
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
            && !resource.writes.keeps_omitted;
        let is_decided = attribute.handling.kept_by.is_some()
            || self.context.kept_secrets.borrow().contains_key(path);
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

    /// Repeats the latest update without the secret, and then with its mask. The object ends up with the secret.
    async fn find_keeping(&mut self, path: &str) -> Option<KeptBy> {
        let before = self.read().await;
        let keys = self.tracer(path, &Json::Null).own_keys(&before)?;
        let shown = select(&before, &keys);
        if body::is_blank(&shown) || !body::is_blank(&select(&self.initial, &keys)) {
            return None;
        }
        let update = self.latest_update(path)?;
        let omitted = self.repeat(&update.with(None)?, path, &keys).await?;
        if !omitted.is_accepted {
            return None;
        }
        if omitted.shown.as_ref() == Some(&shown) {
            return Some(KeptBy::Omission);
        }
        let is_masked = shown.is_string() && shown != update.secret();
        let ignores_mask = is_masked
            && omitted.is_blank()
            && self
                .repeat(&update.with(Some(&shown))?, path, &keys)
                .await?
                .is_blank();
        let restored = self.repeat(&update.request, path, &keys).await?;
        // A hash may differ each time.
        let mask = restored
            .shown
            .filter(|mask| ignores_mask && !body::is_blank(mask))?;
        let masked = self.repeat(&update.with(Some(&mask))?, path, &keys).await?;
        if masked.is_accepted && masked.shown == Some(mask) {
            return Some(KeptBy::Mask);
        }
        self.repeat(&update.request, path, &keys).await;
        None
    }

    /// Sends the update, and reads the secret at `keys`.
    async fn repeat(&mut self, update: &HttpRequest, path: &str, keys: &Steps) -> Option<Repeated> {
        let response = self.context.server.send(update).await.ok()?;
        let own = self.tracer(path, &Json::Null).own_keys(&response.body);
        let is_erased_in_response = response.is_success()
            && own.is_some_and(|own| body::is_blank(&select(&response.body, &own)));
        self.note_raw_write();
        let read = self.read().await;
        let shown = select(&read, keys);
        let is_outdated =
            response.status == 202 || is_erased_in_response && !body::is_blank(&shown);
        Some(Repeated {
            is_accepted: response.is_success(),
            shown: (!read.is_null() && !is_outdated).then_some(shown),
        })
    }

    fn latest_update(&self, path: &str) -> Option<Update> {
        let server = &self.context.server;
        let update = server
            .object(server.latest(&self.subject.marker)?)
            .history
            .accepted?;
        let keys = self.tracer(path, &Json::Null).own_keys(&update.sent)?;
        let mut request = update.request.clone();
        // With its key, the server would only repeat its response.
        request
            .headers
            .retain(|(header, _)| !header.to_lowercase().contains("idempotency"));
        Some(Update {
            request,
            sent: update.sent.clone(),
            keys,
        })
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
