//! Reads the previous run's `model.yaml` (the lock) quickly: as a stream, skipping its bulky documentation.

use super::{Faults, nesting};
use crate::diagnostic::Sink;
use crate::model::Provider;
use std::path::Path;

/// The depth of a field in `resources.NAME`.
const RESOURCE_DEPTH: usize = 3;
/// The depth of a field in `resources.NAME.attributes.NAME`.
const ROOT_ATTRIBUTE_DEPTH: usize = 5;

/// Reads the model at `path` like [`read`](super::read), but without descriptions, examples and explanations. `None` if
/// the file is invalid or was reformatted: call `read` then, for the model or the errors.
pub fn baseline(path: &Path) -> Option<Provider> {
    let mut in_resources = false;
    streamed(path, &mut |owner, field, depth| {
        if depth == 1 {
            in_resources = field == "resources";
            return matches!(field, "description" | "pages" | "candidates" | "skipped");
        }
        match field.as_bytes() {
            // Keep these reasons: lowering needs a resource's facts, and `gen diff` an attribute's wire encoding.
            b"reasons" => !(in_resources && matches!(depth, RESOURCE_DEPTH | ROOT_ATTRIBUTE_DEPTH)),
            b"example" => owner == "Attribute",
            b"description" | b"doubts" => true,
            _ => false,
        }
    })
}

/// Like [`baseline`], but with the documentation.
pub(crate) fn whole(path: &Path) -> Option<Provider> {
    streamed(path, &mut |_, _, _| false)
}

fn streamed(path: &Path, skip: &mut dyn FnMut(&str, &str, usize) -> bool) -> Option<Provider> {
    let mut model = gen_stored::stream(path, skip)?;
    let sink = &mut Sink::default();
    nesting::check(&model, &mut Faults { file: 0, sink });
    sink.stop_if_errors().ok()?;
    model.link().ok()?;
    Some(model)
}
