//! Reads the previous run's `model.yaml` (the lock) quickly: as a stream, skipping its bulky documentation.

use super::{Faults, nesting};
use crate::diagnostic::Sink;
use crate::model::{Fact, Provider};
use crate::source::has_line;
use std::path::Path;

/// The depth of a field in `resources.NAME`.
const RESOURCE_DEPTH: usize = 3;
/// The depth of a field in `resources.NAME.attributes.NAME`.
const ROOT_ATTRIBUTE_DEPTH: usize = 5;

/// Up to format 4, only these reasons have the conversions, which a comparison of two models needs at any depth.
const CONVERSIONS: [Fact; 3] = [Fact::Expression, Fact::ReadAs, Fact::SentAs];

/// Reads the model at `path` like [`read`](super::read), but without descriptions, examples and explanations. `None` if
/// the file is invalid or was reformatted: call `read` then, for the model or the errors.
pub fn baseline(path: &Path) -> Option<Provider> {
    let has_conversions = has_line(path, &is_conversion)?;
    let mut in_resources = false;
    streamed(path, &mut |owner, field, depth| {
        if depth == 1 {
            in_resources = field == "resources";
            return matches!(field, "description" | "references");
        }
        match field.as_bytes() {
            b"reasons" if has_conversions => false,
            // Lowering needs the facts of a resource and of its top-level attributes.
            b"reasons" => !(in_resources && matches!(depth, RESOURCE_DEPTH | ROOT_ATTRIBUTE_DEPTH)),
            b"example" => owner == "Attribute",
            // Of the pages, lowering needs only the categories.
            b"note" | b"examples" | b"arguments" => owner == "Page",
            b"description" | b"doubts" => true,
            _ => false,
        }
    })
}

fn is_conversion(line: &str) -> bool {
    let rule = line.strip_prefix("- rule: ");
    rule.is_some_and(|rule| CONVERSIONS.iter().any(|fact| fact.rule() == rule))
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
