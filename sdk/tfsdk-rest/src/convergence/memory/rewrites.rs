//! Records and looks up *rewrites*: pairs of a sent value and the different one that the server stored for it.
//!
//! ```text
//! sent          stored       facts
//! "Tea "        "Tea"        {"sent": "Tea ", "stored": "Tea"}
//! nothing       "blue"       {"sent": null, "stored": "blue"}      the server has filled it in
//! a password    its hash     {"digest": "…"}                       the private state must not have either
//! ```

use super::{Fact, Memory, untyped_json};
use crate::convergence::visit::Place;
use crate::declaration::{Equality, Kind};
use crate::value::{View, canonical, digest};
use tfsdk::Value;
use tfsdk::value::json::Json;

impl Memory {
    /// Records that the server stores `stored` for `sent`; of a secret, only a digest.
    pub(in crate::convergence) fn record(
        &mut self,
        key: &str,
        kind: &Kind,
        sent: &Value,
        stored: &Value,
        is_secret: bool,
    ) {
        if !is_secret {
            self.set(key, Fact::Sent, sent);
            self.set(key, Fact::Stored, stored);
        } else if let Some(digest) = digest::of(&self.digest_input(key, kind, sent, stored)) {
            self.set(key, Fact::Digest, &Value::string(digest));
        }
    }

    /// Like [`Self::record`], for a visited attribute.
    pub(in crate::convergence) fn record_at(
        &mut self,
        place: &Place<'_>,
        sent: &Value,
        stored: &Value,
    ) {
        let kind = &place.attribute.kind;
        self.record(&place.key, kind, sent, stored, place.holds_secret());
    }

    /// Moves `value` out of a state, and records it as filled in by the server.
    pub(in crate::convergence) fn hide(&mut self, place: &Place<'_>, value: &mut Value) {
        let stored = std::mem::take(value);
        self.record_at(place, &Value::Null, &stored);
    }

    /// The value that was sent, if the server still has `stored` as recorded. Of a secret the memory has only a digest,
    /// so the result is `state`, the value in Terraform's state, if the digest matches that and `stored`.
    pub(in crate::convergence) fn sent(
        &self,
        key: &str,
        kind: &Kind,
        state: &Value,
        stored: &Value,
    ) -> Option<Value> {
        if let Some(digest) = self.get(key, Fact::Digest).and_then(Json::as_str) {
            let input = self.digest_input(key, kind, state, stored);
            return digest::matches(digest, &input).then(|| state.clone());
        }
        let recorded = self.value(key, Fact::Stored, kind)?;
        if self.comparable(key, kind, &recorded) != self.comparable(key, kind, stored) {
            return None;
        }
        self.value(key, Fact::Sent, kind)
    }

    /// Whether exactly this rewrite is recorded.
    pub(in crate::convergence) fn has_rewrite(
        &self,
        key: &str,
        kind: &Kind,
        sent: &Value,
        stored: &Value,
    ) -> bool {
        self.sent(key, kind, sent, stored).as_ref() == Some(sent)
    }

    /// Whether a rewrite is recorded for any value below `key`.
    pub(in crate::convergence) fn has_rewrite_below(&self, key: &str) -> bool {
        self.has_below(key, Fact::Stored) || self.has_below(key, Fact::Digest)
    }

    /// The value that the server filled in and the state does not show.
    pub(in crate::convergence) fn filled(&self, key: &str, kind: &Kind) -> Option<Value> {
        if !self.get(key, Fact::Sent)?.is_null() {
            return None;
        }
        self.value(key, Fact::Stored, kind)
    }

    /// `value` as far as responses have it, and sorted if the server does not keep its order.
    fn comparable(&self, key: &str, kind: &Kind, value: &Value) -> Value {
        let equality = if self.has(key, Fact::Unordered) {
            Equality::Unordered
        } else {
            Equality::Exact
        };
        canonical(kind, equality, value, View::Returned)
    }

    fn digest_input(&self, key: &str, kind: &Kind, sent: &Value, stored: &Value) -> String {
        let rewrite = [sent, stored].map(|value| self.comparable(key, kind, value));
        untyped_json(&Value::list(rewrite)).to_string()
    }
}
