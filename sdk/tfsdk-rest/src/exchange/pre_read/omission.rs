//! Decides whether the next request may omit an unmanaged property that a rejection has named. A server that replaces the
//! object erases it, so that needs evidence that nothing is lost:
//!
//! | Evidence | Example |
//! | --- | --- |
//! | The server says that no request can set it | 400 "`rating` is read-only" |
//! | Servers set such a property themselves | `id`, `created_at`, `revision`, `_links` |
//! | It has no value to lose | `""`, `[]` |
//! | The document or the mapping says that the update keeps what it omits | "Omitted fields stay unchanged" |
//!
//! "`closes` must be after `opens`" is none: the server might accept the request without `closes`, and reset it.

use crate::declaration::Safeguard;
use crate::exchange::Exchange;
use crate::failure::Rejection;
use crate::wire::request::kept::{Kept, Reason};
use tfsdk::value::json::Json;
use tfsdk_conventions::{fold, id, is_listed, stamp};

#[derive(Clone, Copy)]
pub(crate) struct Omission<'r> {
    pub rejection: &'r Rejection,
    pub needs_evidence: bool,
    /// Whether the server keeps the top-level properties that the request omits.
    pub keeps_omitted: bool,
}

impl<'r> Omission<'r> {
    pub(crate) fn after(rejection: &'r Rejection, exchange: &Exchange<'_>) -> Self {
        Self {
            rejection,
            needs_evidence: exchange.has(Safeguard::UnmanagedValues),
            keeps_omitted: false,
        }
    }

    pub(super) fn allows(self, property: &Kept) -> bool {
        if property.reason == Reason::Demanded || is_empty(&property.value) {
            return true;
        }
        if let Reason::Reference(_) = property.reason {
            return property
                .names()
                .iter()
                .any(|name| self.rejection.mentions(name) && self.allows_nested(name));
        }
        // The `id` of a nested object may be a reference, or identify an element.
        match property.is_inside_property() {
            true => self.allows_nested(&property.name()),
            false => self.allows_top_level(&property.name()),
        }
    }

    pub(crate) fn allows_top_level(self, name: &str) -> bool {
        self.keeps_omitted || id::OPAQUE.contains(&fold(name).as_str()) || self.allows_nested(name)
    }

    pub(super) fn allows_nested(self, name: &str) -> bool {
        !self.needs_evidence || self.rejection.refuses(name) || is_stamp_or_link(name)
    }
}

/// The unmanaged properties that a rejected request still has.
pub(crate) struct Guarded {
    pub names: Vec<String>,
    /// Whether the rejection has the name or the value of one.
    pub is_mentioned: bool,
}

impl Guarded {
    pub(crate) fn named(names: Vec<String>, rejection: &Rejection) -> Self {
        let is_mentioned = names.iter().any(|name| rejection.mentions(name));
        Self {
            names,
            is_mentioned,
        }
    }
}

fn is_stamp_or_link(name: &str) -> bool {
    // A bare `version` may be that of an engine, which users choose.
    let is_revision = stamp::changes_with_writes(name) && fold(name) != "version";
    is_revision
        || stamp::is_of_server(name)
        || id::is_creation_time(name)
        || is_listed(&fold(name), "self selflink href links")
}

fn is_empty(json: &Json) -> bool {
    match json {
        Json::Null => true,
        Json::String(text) => text.is_empty(),
        Json::Array(elements) => elements.is_empty(),
        Json::Object(members) => members.is_empty(),
        _ => false,
    }
}
