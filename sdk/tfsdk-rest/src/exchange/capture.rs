//! Returns the JSON of an object beside its decoded value, for a caller that needs undeclared properties.
//!
//! The caller reads through a copy of its exchange, which `capturing` makes, and takes the JSON from that copy. So a
//! capture ends with its read, also after an error.

use super::Exchange;
use super::shared::Shared;
use crate::client::edits::Recorded;
use crate::value::pointer;
use tfsdk::value::json::Json;

#[derive(Debug, Default)]
pub(super) struct Capture {
    /// The edits of this run, which are applied to the first object before it is decoded.
    edits: Vec<Recorded>,
    has_parts: bool,
    /// The objects that were transformed since the last one was decoded, each before and after that.
    transformed: Vec<[Json; 2]>,
    captured: Captured,
}

/// The last object that a read has decoded.
#[derive(Clone, Debug, Default)]
pub(crate) struct Captured {
    /// As a write starts from it; null if the read has decoded no object.
    pub json: Json,
    /// Before the hooks and expressions, if there are any.
    pub original: Option<Json>,
    /// The attributes of further reads before their conversions, by their pointers.
    pub original_parts: Vec<(String, Json)>,
}

impl Exchange<'_> {
    /// A copy for one read, whose object gets the `edits` that it lacks. With `has_parts`, the JSON also gets the
    /// attributes of further reads.
    pub(crate) fn capturing(&self, edits: Vec<Recorded>, has_parts: bool) -> Box<Self> {
        let capture = Capture {
            edits,
            has_parts,
            ..Capture::default()
        };
        Box::new(Self {
            capture: Some(Shared::new(capture)),
            ..self.clone()
        })
    }

    /// Captures every object of this exchange itself, if hooks or expressions may change it.
    pub(crate) fn keeping_originals(mut self) -> Self {
        self.capture = self.transforms.map(|_| Shared::default());
        self
    }

    /// The result of the read through this copy.
    pub(crate) fn into_captured(self) -> Captured {
        let take = |capture: Shared<Capture>| std::mem::take(&mut capture.lock().captured);
        self.capture.map(take).unwrap_or_default()
    }

    /// `object` with the edits that the next write must not undo; `None` if it has them.
    pub(super) fn caught_up(&self, object: &Json) -> Option<Json> {
        let edits = std::mem::take(&mut self.capture.as_ref()?.lock().edits);
        if edits.is_empty() {
            return None;
        }
        let mut object = object.clone();
        self.catch_up(&edits, &mut object).then_some(object)
    }

    /// Keeps the `original` of a `transformed` object, which may be the one that is decoded next.
    pub(super) fn capture_original(&self, original: &Json, transformed: &Json) {
        if let Some(capture) = &self.capture {
            let pair = [original.clone(), transformed.clone()];
            capture.lock().transformed.push(pair);
        }
    }

    /// Keeps the JSON of a resource's transformed `object`, and its original.
    pub(crate) fn capture_object(&self, object: &Json) {
        let Some(capture) = &self.capture else {
            return;
        };
        let mut capture = capture.lock();
        let mut pairs = std::mem::take(&mut capture.transformed).into_iter();
        capture.captured.json.clone_from(object);
        if let Some(transforms) = self.transforms
            && let Some([original, _]) = pairs.rfind(|[_, transformed]| transformed == object)
        {
            capture.captured = Captured {
                json: transforms.writable(&original, object.clone()),
                original: Some(original),
                original_parts: Vec::new(),
            };
        }
    }

    /// The last decoded object before its hooks and expressions.
    pub(super) fn captured_original(&self) -> Option<Json> {
        self.capture.as_ref()?.lock().captured.original.clone()
    }

    /// Adds the attributes `names` of a further read.
    pub(super) fn capture_part(&self, [original, part]: [&Json; 2], names: &[&str]) {
        let Some(capture) = &self.capture else {
            return;
        };
        let mut capture = capture.lock();
        if !capture.has_parts {
            return;
        }
        let attributes = self.attributes.iter();
        let supplied = attributes.filter(|attribute| names.contains(&attribute.name));
        for place in supplied.map(pointer::of_attribute) {
            let [original, value] =
                [original, part].map(|json| json.pointer(&place).cloned().unwrap_or_default());
            capture.captured.json.insert(&place, value);
            capture.captured.original_parts.push((place, original));
        }
    }
}
