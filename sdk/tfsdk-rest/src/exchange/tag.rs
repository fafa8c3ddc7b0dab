//! Tracks an object's `ETag`, for conditional requests.

use crate::declaration::{Binding, IfMatch, Method, Operation};
use crate::wire::response::Response;
use std::sync::{Arc, Mutex, MutexGuard, PoisonError};
use tfsdk::PrivateState;
use tfsdk::value::json::Json;

const KEY: &str = "etag";

/// The error for a write that lost to a concurrent one.
pub(crate) const CHANGED: &str = "The object has changed since Terraform last read it. Nothing \
    was overwritten. Run `terraform plan` to review the changes, then apply again.";

/// What is known of an object's version. Clones share it.
#[derive(Clone, Debug, Default)]
pub(crate) struct Tag {
    known: Arc<Mutex<Known>>,
}

#[derive(Clone, Debug, Default, PartialEq, Eq)]
enum Known {
    /// Nothing was said since the last run.
    #[default]
    Untouched,
    Version(String),
    /// The object has another version, which no response has told.
    Outdated,
}

impl Tag {
    fn known(&self) -> MutexGuard<'_, Known> {
        self.known.lock().unwrap_or_else(PoisonError::into_inner)
    }

    /// The version, as the API spells it.
    pub(crate) fn version(&self) -> Option<String> {
        match &*self.known() {
            Known::Version(version) => Some(version.clone()),
            Known::Untouched | Known::Outdated => None,
        }
    }

    /// Takes what an accepted response to `operation` says.
    pub(crate) fn learn(&self, binding: &Binding, operation: &Operation, response: &Response) {
        let is_of = |of: &Option<Operation>| {
            of.as_ref()
                .is_some_and(|of| of.method == operation.method && of.path == operation.path)
        };
        let reads = binding.read.as_ref();
        let at_object = reads.is_some_and(|read| read.path == operation.path);
        let is_whole = operation.among.is_empty();
        let told = response.header("etag").filter(|text| !text.is_empty());
        let has_object = (at_object || is_of(&binding.create)) && is_whole;
        *self.known() = match told.filter(|_| has_object) {
            Some(version) => Known::Version(version),
            // A look at something else changes nothing.
            None if operation.method == Method::Get && !has_object => return,
            None => Known::Outdated,
        };
    }

    /// Forgets what was learned since `version` was known, if one was.
    pub(crate) fn return_to(&self, version: Option<String>) {
        if let Some(version) = version {
            *self.known() = Known::Version(version);
        }
    }

    /// Like [`Self::return_to`], but also returns to knowing no version.
    pub(crate) fn reset(&self, version: Option<String>) {
        *self.known() = version.map_or(Known::Outdated, Known::Version);
    }

    /// Takes what private data has from the last run.
    pub(crate) fn recall(&self, binding: &Binding, private: &PrivateState) {
        let text = private.get_key(KEY).ok().flatten();
        let json = text.and_then(|text| Json::parse_bytes(text).ok());
        let version = json.and_then(|json| json.as_str().map(str::to_owned));
        if let Some(version) = version.filter(|_| is_used(binding)) {
            *self.known() = Known::Version(version);
        }
    }

    /// Leaves to the next run what is known now.
    pub(crate) fn keep(&self, binding: &Binding, private: &mut PrivateState) {
        if !is_used(binding) {
            return;
        }
        let json = match &*self.known() {
            Known::Untouched => return,
            Known::Version(version) => Json::String(version.clone()).to_string(),
            // Private data that was there may not be dropped.
            Known::Outdated => "null".to_owned(),
        };
        // Text that was just made is JSON, and the key is one of ours.
        let _ = private.set_key(KEY, json.as_bytes());
    }
}

/// Whether any call names a version.
pub(crate) fn is_used(binding: &Binding) -> bool {
    let calls = [&binding.update, &binding.delete];
    let calls = calls.into_iter().flatten();
    calls
        .chain(binding.then.iter().map(|then| &then.operation))
        .any(|call: &Operation| call.if_match.is_some_and(|version| version.is_tag()))
}

/// Whether a request has to name a version that is not known.
pub(crate) fn is_missing(operation: &Operation, tag: &Tag) -> bool {
    operation.if_match == Some(IfMatch::Needed) && tag.version().is_none()
}

/// Whether the tag is weak and the API does not require one. `If-Match` uses strong comparison, so a
/// conforming server rejects every weak tag (RFC 9110, 13.1.1).
pub(crate) fn is_withheld(operation: &Operation, tag: &Tag) -> bool {
    operation.if_match == Some(IfMatch::Known)
        && tag.version().is_some_and(|tag| tag.starts_with("W/"))
}
