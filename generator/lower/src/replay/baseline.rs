//! Reads a lock quickly: as a stream, and without the documentation that makes up most of it.

use super::{Faults, nesting};
use crate::diagnostic::Sink;
use crate::model::Provider;
use std::path::Path;

/// Of a field in `resources.NAME`.
const RESOURCE_DEPTH: usize = 3;
/// Of a field in `resources.NAME.attributes.NAME`.
const ROOT_ATTRIBUTE_DEPTH: usize = 5;

/// What [`read`](super::read) returns, without descriptions, examples and explanations.
/// `None` if the file is invalid or was reformatted; `read` then has the model or the errors.
pub fn baseline(path: &Path) -> Option<Provider> {
    let mut in_resources = false;
    streamed(path, &mut |owner, field, depth| {
        if depth == 1 {
            in_resources = field == "resources";
            return matches!(field, "description" | "pages" | "candidates" | "skipped");
        }
        match field.as_bytes() {
            // Lowering needs the facts of a resource, and the report of changes how the API spells its values.
            b"reasons" => !(in_resources && matches!(depth, RESOURCE_DEPTH | ROOT_ATTRIBUTE_DEPTH)),
            b"example" => owner == "Attribute",
            b"description" | b"doubts" => true,
            _ => false,
        }
    })
}

/// The same with the documentation.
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
