//! Lists the arguments that the test may change. Only so many are tried, so those that a server most likely accepts come
//! first: `description`, then `archived`, then `tags`, and `limits.cpu.max` last.

use super::class::{Class, TEXTS};
use crate::body::normalised;
use crate::plan::{TestPlan, arguments, is_in_create_path};
use gen_model::model::{Attribute, Returned};

/// The deepest nesting of an argument that is changed.
pub const DEEPEST: usize = 2;

/// The arguments that may be changed, in the order in which they are tried.
pub fn candidates(test_plan: &TestPlan) -> Vec<String> {
    let mut all = arguments(&test_plan.resource.attributes, DEEPEST);
    all.retain(|(path, _)| test_plan.may_change(path));
    all.sort_by_cached_key(|(path, attribute)| Rank::of(path, attribute));
    all.into_iter().map(|(path, _)| path).collect()
}

impl TestPlan {
    fn may_change(&self, path: &str) -> bool {
        if self.is_skipped(path) || self.name.as_deref() == Some(path) || self.is_address(path) {
            return false;
        }
        let is_given = self.overrides["update"].get(path).is_some();
        if self.is_reference(path) {
            return is_given && self.untried.contains_key(path);
        }
        is_given || !self.is_inside_reference(path)
    }

    /// Whether the argument is part of the object's URL or id.
    pub(super) fn is_address(&self, path: &str) -> bool {
        let resource = &self.resource;
        resource.import.iter().any(|key| key == path) || is_in_create_path(resource, path)
    }
}

/// Compared field by field. `false` comes first.
#[derive(PartialEq, Eq, PartialOrd, Ord)]
struct Rank {
    is_deepest: bool,
    class: Class,
    is_nested: bool,
    is_replacing_or_unread: bool,
    is_number_without_example: bool,
    position_in_texts: Option<usize>,
}

impl Rank {
    fn of(path: &str, attribute: &Attribute) -> Self {
        let (name, class) = (normalised(path), Class::of(path, attribute));
        let is_replacing_or_unread = attribute.replaces || attribute.returned != Returned::Always;
        let has_example = attribute.example.is_some() || attribute.default.is_some();
        Self {
            is_deepest: class != Class::Text && path.matches('.').count() == DEEPEST,
            class,
            is_nested: path.contains('.'),
            // An argument keeps its rank when the mapping changes it, so that a fix is tested on it.
            is_replacing_or_unread: is_replacing_or_unread && !attribute.is_mapped(),
            is_number_without_example: class == Class::Number && !has_example,
            position_in_texts: TEXTS.iter().position(|text| *text == name),
        }
    }
}
