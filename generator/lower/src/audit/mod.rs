//! Finds where a finished model contradicts its document. It reads only those two, and uses no rule of inference or
//! lowering, so that it cannot share their mistakes.
//!
//! Each file asks one question about a [`Subject`], and describes each fault as a [`Finding`] with the repairs that
//! might end it. `crate::findings` tries those.

mod arguments;
mod create;
mod envelopes;
mod examples;
mod finding;
mod inputs;
mod keys;
mod scopes;
mod secrets;
mod states;
mod subject;
mod updates;
mod words;

pub use finding::{Finding, Kind, Repair};
pub use subject::Audit;

use subject::Subject;

const QUESTIONS: [fn(&Subject<'_>) -> Vec<Finding>; 10] = [
    keys::check,
    create::check,
    inputs::check,
    arguments::check,
    envelopes::check,
    scopes::check,
    states::check,
    updates::check,
    secrets::check,
    examples::check,
];

impl Audit<'_> {
    /// The findings of a resource, the worst first.
    pub fn resource(&self, type_name: &str, resource: &crate::model::Resource) -> Vec<Finding> {
        let Some(subject) = Subject::new(self, type_name, resource) else {
            return Vec::new();
        };
        let mut found = Vec::from_iter(QUESTIONS.iter().flat_map(|ask| ask(&subject)));
        found.sort_by_cached_key(|one| (one.kind, one.subject.clone()));
        found.dedup_by(|one, other| one.id() == other.id());
        found
    }
}
