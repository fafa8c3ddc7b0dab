//! Reads a list whose elements are inside groups, such as `/boards/*/cards`.

use crate::value::selection::each;
use tfsdk::value::json::Json;
use tfsdk_conventions::PropertyPath;

/// What the server counts when it divides such a list into pages.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Paged {
    Elements,
    /// Each has its elements at this pointer.
    Groups(&'static str),
}

impl Paged {
    /// A single group on the first `page` is an envelope.
    pub(super) fn of(page: &Json, unwraps: &'static str) -> Self {
        let Some((outer, inner)) = PropertyPath::new(unwraps).split_at_each() else {
            return Self::Elements;
        };
        match page.pointer(outer).and_then(Json::as_array) {
            Some([only]) if !elements(only, inner).is_empty() => Self::Elements,
            Some(_) => Self::Groups(inner),
            None => Self::Elements,
        }
    }

    /// The counted items of `page`; `None` if the list has no groups.
    pub(super) fn items(self, page: &Json, unwraps: &str) -> Option<Vec<Json>> {
        let (outer, _) = PropertyPath::new(unwraps).split_at_each()?;
        Some(match self {
            Self::Elements => elements(page, unwraps),
            Self::Groups(_) => {
                let groups = page.pointer(outer).and_then(Json::as_array);
                groups.unwrap_or_default().to_vec()
            }
        })
    }

    /// The elements in counted `items`.
    pub(super) fn elements(self, items: Vec<Json>) -> Vec<Json> {
        match self {
            Self::Elements => items,
            Self::Groups(inner) => {
                let all = items.iter().flat_map(|group| elements(group, inner));
                all.collect()
            }
        }
    }
}

/// The objects at `pointer`, and the elements of the arrays there.
fn elements(json: &Json, pointer: &str) -> Vec<Json> {
    let found = each(json, pointer).into_iter();
    let all = found.flat_map(|json| match json {
        Json::Array(elements) => &elements[..],
        Json::Object(_) => std::slice::from_ref(json),
        _ => &[],
    });
    all.cloned().collect()
}
