//! Finds the ways in which an object may get children, by the model and the document.
//!
//! A `toy` with a `pet_id` is a child of a pet, and so is whatever `POST /pets/{id}/photos` creates.

use super::uses;
use gen_lower::lower::spelled;
use gen_lower::report::Analysis;
use gen_model::model::{Method, Resource};
use std::collections::BTreeSet;

/// Whether objects of the type may have other children than those of the `seen` types.
pub(crate) fn may_have_other_children(
    analysis: &Analysis,
    type_name: &str,
    seen: &BTreeSet<String>,
) -> bool {
    let model = &analysis.model;
    let Some(parent) = model.resources.get(type_name) else {
        return true;
    };
    let mut unseen = model.resources.keys().filter(|name| !seen.contains(*name));
    let has_other_type = unseen.any(|name| {
        let mut references = model.references_of(name);
        references.any(|(_, reference)| reference.resource == type_name)
    });
    let seen: Vec<&Resource> = seen
        .iter()
        .filter_map(|name| model.resources.get(name))
        .collect();
    let is_known = |index: usize| {
        uses(analysis, parent, index) || seen.iter().any(|child| uses(analysis, child, index))
    };
    let mut operations = analysis.api.operations.iter().map(spelled).enumerate();
    let has_other_write = operations.any(|(index, (method, path))| {
        let mut reads = parent.operations.read.iter();
        matches!(method, Method::Post | Method::Put)
            && reads.any(|read| is_below(&path, &read.path))
            && !is_known(index)
    });
    has_other_type || has_other_write
}

/// Whether `path` continues `parent`, whatever their parameters are called.
pub(crate) fn is_below(path: &str, parent: &str) -> bool {
    let (path, parent) = (segments(path), segments(parent));
    path.len() > parent.len() && path.starts_with(&parent)
}

fn segments(path: &str) -> Vec<&str> {
    let segments = path.split('/').filter(|segment| !segment.is_empty());
    segments
        .map(|segment| {
            if segment.starts_with('{') {
                "{}"
            } else {
                segment
            }
        })
        .collect()
}
