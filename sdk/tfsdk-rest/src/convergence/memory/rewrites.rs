//! Records and looks up *rewrites*: pairs of a sent value and the different one that the server stored for it.
//!
//! ```text
//! sent          stored       facts
//! "Tea "        "Tea"        {"sent": "Tea ", "stored": "Tea"}
//! nothing       "blue"       {"sent": null, "stored": "blue"}      the server has filled it in
//! a password    its hash     {"digest": "…"}                       the private state must not have either
//! ```

use super::{Fact, Memory, top_level_key, untyped_json};
use crate::convergence::visit::Place;
use crate::declaration::{Attribute, Equality, Kind};
use crate::value::withheld::without_withheld;
use crate::value::{View, canonical, digest, embedded};
use std::collections::BTreeSet;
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

    /// Whether a write has shown that the server spells an element of the top-level `attribute` as in `element`.
    pub(crate) fn has_spelling(&self, attribute: &Attribute, element: &Value) -> bool {
        let key = top_level_key(attribute);
        let inside = format!("{key}/");
        let of_attribute = |name: &&String| **name == key || name.starts_with(&inside);
        let own = strings_in(Some(&untyped_json(element)));
        self.0.keys().filter(of_attribute).any(|key| {
            let [sent, stored] =
                [Fact::Sent, Fact::Stored].map(|fact| strings_in(self.get(key, fact)));
            // The rewrite of a secret does not show its elements.
            self.has(key, Fact::Digest) || !(&stored - &sent).is_disjoint(&own)
        })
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
        let sent = &without_withheld(kind, sent);
        let rewrite = [sent, stored].map(|value| self.comparable(key, kind, value));
        untyped_json(&Value::list(rewrite)).to_string()
    }
}

fn strings_in(json: Option<&Json>) -> BTreeSet<String> {
    let mut strings = BTreeSet::new();
    embedded::walk("", json.unwrap_or(&Json::Null), &mut |_, value| {
        strings.extend(value.as_str().map(str::to_owned));
    });
    strings
}
