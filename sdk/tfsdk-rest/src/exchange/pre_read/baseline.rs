//! Keeps the object as it was read before a write, raw and decoded.

use super::PreRead;
use crate::exchange::Exchange;
use crate::exchange::capture::Captured;
use crate::failure::Failure;
use crate::wire::request::Phase;
use crate::wire::response;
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

    /// The newest read before a write, which may follow earlier writes of this RPC.
    pub(crate) fn latest(&self) -> Option<Arc<Baseline>> {
        self.latest.clone()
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

    /// Keeps an object of a response that no hook or expression has seen yet.
    pub(crate) fn note_json_before_write(&self, raw: &Json) -> Result<(), Failure> {
        let json = self.writable(raw)?;
        let original = self.transforms.map(|_| raw.clone());
        self.keep_read(Baseline {
            value: response::decode(self.attributes, &json, "").value,
            captured: Captured { json, original },
            has_parts: false,
        });
        Ok(())
    }

    fn keep_read(&self, read: Baseline) {
        let last_write = self
            .ledger()
            .entries()
            .last()
            .map(|entry| entry.decision.phase);
        let (read, mut pre_read) = (Arc::new(read), self.pre_read());
        let is_baseline = match last_write {
            None => true,
            Some(Phase::Create) => pre_read.baseline.is_none(),
            Some(Phase::Update) => false,
        };
        if is_baseline {
            pre_read.baseline = Some(read.clone());
        }
        pre_read.latest = Some(read);
    }
}
