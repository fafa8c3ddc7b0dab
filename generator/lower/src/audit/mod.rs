//! Finds where a finished resource contradicts its document. It reads only those two, and uses no rule of inference or
//! lowering, so that it cannot share their mistakes.
//!
//! This is the part that lowering calls: the checks in `certain`, which can hold a resource back. They describe each
//! fault of a [`Subject`] as a [`Finding`]. The checks that only report are in `gen-review`.

pub mod certain;
pub mod finding;
pub mod subject;

pub use finding::{ALL, Finding, Kind, Repair};
pub use subject::Audit;

use crate::model::Resource;
use subject::Subject;

pub type Check = fn(&Subject<'_>) -> Vec<Finding>;

/// The checks whose findings can be certain.
pub const CERTAIN: &[Check] = &[certain::create::check, certain::key_sources::check];

const DEEPEST_KEY: usize = 2;

impl Audit<'_> {
    /// The findings that are certain.
    pub fn certain(&self, type_name: &str, resource: &Resource) -> Vec<Finding> {
        let Some(subject) = Subject::new(self, type_name, resource, DEEPEST_KEY) else {
            return Vec::new();
        };
        let found = CERTAIN.iter().flat_map(|check| check(&subject));
        found.filter(|finding| finding.is_certain).collect()
    }

    /// The finding that the id of a new object has no known source. It also prints as a diagnostic.
    pub fn missing_id(&self, type_name: &str, resource: &Resource) -> Option<Finding> {
        let subject = Subject::new(self, type_name, resource, DEEPEST_KEY)?;
        certain::key_sources::of_assigned_id(&subject)
    }
}
