//! Finds where a finished model contradicts its document. It reads only those two, and uses no rule of inference or
//! lowering, so that it cannot share their mistakes.
//!
//! Each file asks one question about a [`Subject`], and describes each fault as a [`Finding`] with the repairs that
//! might end it. `crate::findings` tries those.

mod arguments;
mod certain;
mod constraints;
mod credentials;
mod element_requests;
mod envelopes;
mod examples;
mod finding;
mod inputs;
mod keys;
mod reads;
mod replacements;
mod scopes;
mod secrets;
mod shared_lists;
mod states;
mod subject;
mod updates;
mod words;

pub use finding::{ALL, Finding, Kind, Repair};
pub use subject::Audit;

use crate::model::Resource;
use subject::Subject;

type Question = fn(&Subject<'_>) -> Vec<Finding>;

const CERTAIN: &[Question] = &[certain::create::check, certain::key_sources::check];
const OTHERS: &[Question] = &[
    keys::check,
    shared_lists::check,
    reads::check,
    constraints::check,
    replacements::check,
    inputs::check,
    arguments::check,
    envelopes::check,
    scopes::check,
    states::check,
    updates::check,
    secrets::check,
    credentials::check,
    examples::check,
];

/// Deeper attributes are mostly copies of other objects.
const DEEPEST: usize = 5;
const DEEPEST_KEY: usize = 2;

impl Audit<'_> {
    /// The findings of a resource, the worst first.
    pub fn resource(&self, type_name: &str, resource: &Resource) -> Vec<Finding> {
        let Some(subject) = Subject::new(self, type_name, resource, DEEPEST) else {
            return Vec::new();
        };
        let mut found = Vec::from_iter(CERTAIN.iter().chain(OTHERS).flat_map(|ask| ask(&subject)));
        found.sort_by_cached_key(|one| (one.kind, one.subject.clone()));
        found.dedup_by(|one, other| one.id() == other.id());
        // The envelope is the cause.
        if found.iter().any(|one| one.kind == Kind::BodyEnvelope) {
            found.retain(|one| one.kind != Kind::ReadUnrelated);
        }
        found
    }

    /// Only the findings that are certain.
    pub fn certain(&self, type_name: &str, resource: &Resource) -> Vec<Finding> {
        let Some(subject) = Subject::new(self, type_name, resource, DEEPEST_KEY) else {
            return Vec::new();
        };
        let found = CERTAIN.iter().flat_map(|ask| ask(&subject));
        found.filter(|one| one.is_certain).collect()
    }
}
