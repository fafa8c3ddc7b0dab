//! Keeps the object as it was read before a write, raw and decoded.

use super::PreRead;
use crate::exchange::Exchange;
use crate::exchange::capture::Captured;
use crate::failure::Failure;
use crate::hooks::Original;
use crate::wire::request::{Phase, Request};
use crate::wire::response::{self, Response};
use std::sync::Arc;
use tfsdk::Value;
use tfsdk::value::json::Json;

/// The result of a read before a write, with the edits of this run that it lacked.
#[derive(Debug)]
pub(crate) struct Baseline {
    pub value: Value,
    pub captured: Captured,
    /// Whether it has the attributes of further reads.
    pub has_parts: bool,
}

impl Baseline {
    /// The object before any hook or expression.
    pub(crate) fn raw(&self) -> &Json {
        self.captured
            .original
            .as_ref()
            .unwrap_or(&self.captured.json)
    }
}

impl PreRead {
    /// Whether a read before a write was sent, whatever its result.
    pub(crate) fn was_tried(&self) -> bool {
        self.was_tried
    }

    pub(crate) fn mark_tried(&mut self) {
        self.was_tried = true;
    }

    /// The object before the first write of this RPC that found it in existence.
    pub(crate) fn baseline(&self) -> Option<Arc<Baseline>> {
        self.baseline.clone()
    }

    /// The baseline before all hooks and expressions.
    pub(crate) fn original(&self) -> Option<Original> {
        let raw = self.baseline.as_ref()?.raw();
        let newest_first = self.early_bodies.iter().rev();
        let responses = newest_first.filter_map(|body| response::parse_quietly(body));
        Some(Original::of(raw, responses))
    }

    /// The newest read before a write, which may follow earlier writes of this RPC.
    pub(crate) fn latest(&self) -> Option<Arc<Baseline>> {
        self.latest.clone()
    }

    /// Whether the last object that was decoded comes from its own read, and not from the response to a write.
    pub(crate) fn is_read_since_write(&self) -> bool {
        self.is_read_since_write
    }

    /// The reads that the values of a body may come from.
    pub(crate) fn newest_first(&self) -> Vec<Arc<Baseline>> {
        let mut reads = Vec::from_iter(self.latest.iter().chain(&self.baseline).cloned());
        reads.dedup_by(|older, newer| Arc::ptr_eq(older, newer));
        reads
    }
}

impl Exchange<'_> {
    /// Keeps the result of a read, which had the further reads if a request needs them.
    pub(crate) fn note_read_before_write(&self, value: &Value, captured: &Captured) {
        let has_parts = self.pre_read().needs_parts();
        self.keep_read(Baseline {
            value: value.clone(),
            captured: captured.clone(),
            has_parts,
        });
    }

    /// Keeps a read around the requests for `members`. It is the baseline of an update that begins with those.
    pub(crate) fn note_read_of_members(&self, value: &Value, captured: &Captured) {
        let read = Baseline {
            value: value.clone(),
            captured: captured.clone(),
            has_parts: true,
        };
        let has_written = self.ledger().has_written();
        if has_written {
            self.pre_read().latest = Some(Arc::new(read));
        } else {
            self.keep_read(read);
        }
    }

    /// Keeps an object of a response that no hook or expression has seen yet.
    pub(crate) fn note_json_before_write(&self, raw: &Json) -> Result<(), Failure> {
        let json = self.writable(raw)?;
        let original = self.transforms.map(|_| raw.clone());
        self.keep_read(Baseline {
            value: response::decode(self.attributes, &json, "").value,
            captured: Captured {
                json,
                original,
                original_parts: Vec::new(),
            },
            has_parts: false,
        });
        Ok(())
    }

    /// Keeps the object in the `response` to a main read or write, before the expression of that operation changes it.
    pub(in crate::exchange) fn note_received(&self, request: &Request, response: &Response) {
        let (Some(resource), Some(operation)) = (self.resource, request.operation) else {
            return;
        };
        let is_read = resource
            .binding
            .read
            .iter()
            .any(|read| std::ptr::eq(read, operation));
        if !is_read && !self.is_main(operation) {
            return;
        }
        self.pre_read().is_read_since_write = is_read && operation.among.is_empty();
        let Some(transforms) = self.transforms else {
            return;
        };
        let mut reads = resource.binding.read.iter();
        if reads.any(|read| transforms.takes_response(read)) {
            self.pre_read().bodies.push(response.body.clone());
        }
    }

    fn keep_read(&self, read: Baseline) {
        let last_write = self
            .ledger()
            .entries()
            .last()
            .map(|entry| entry.decision.phase);
        let has_written = self.ledger().has_written();
        let (read, mut pre_read) = (Arc::new(read), self.pre_read());
        let is_baseline = match last_write {
            None => !has_written,
            Some(Phase::Create) => pre_read.baseline.is_none(),
            Some(Phase::Update) => false,
        };
        if is_baseline {
            pre_read.baseline = Some(read.clone());
            pre_read.early_bodies = std::mem::take(&mut pre_read.bodies);
        }
        pre_read.latest = Some(read);
    }
}
