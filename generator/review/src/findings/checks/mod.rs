//! The checks of the audit that only report on a finished model. No schema depends on them, so they may change freely.
//! Like `crate::audit`, they read only the model, the document and the mapping, and use no rule of inference or lowering.
//!
//! Each check asks one question about a [`Subject`], and describes each fault as a [`Finding`] with the repairs that
//! might end it. CONTRIBUTING.md has the steps to add one.
//!
//! | Question | Modules |
//! | --- | --- |
//! | Does each request address its own object, and leave others alone? | `keys`, `shared_lists` |
//! | Is every required input, scope and credential sent? | `inputs`, `scopes`, `credentials` |
//! | Can every argument be set, to each valid value? | `arguments`, `constraints` |
//! | Is a default only a sample? | `samples` |
//! | Is each argument read back as it was sent? | `reads`, `envelopes` |
//! | Can the update change what it is sent for? | `updates` |
//! | Will an update stop because it may erase a secret? | `omitted_secrets` |
//! | Is an object replaced although the API can update it? | `replacements`, `setters`, `element_requests` |
//! | When is the object ready, and when is it gone? | `waits`, `states` |
//! | Does each line of the mapping do what it promises? | `effects`, `further_requests` |
//! | Do the document's own examples fit? | `examples` |
//! | What do names and descriptions mean to these checks? | `words` |

mod arguments;
mod constraints;
mod credentials;
mod effects;
mod element_requests;
mod envelopes;
mod examples;
mod further_requests;
mod inputs;
mod keys;
mod omitted_secrets;
mod reads;
mod replacements;
mod samples;
mod scopes;
mod setters;
mod shared_lists;
mod states;
mod updates;
mod waits;
mod words;

pub use states::slow_deletion;

use crate::audit::subject::Subject;
use crate::audit::{CERTAIN, Check, Finding, Kind};

const ADVISORY: &[Check] = &[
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
    omitted_secrets::check,
    credentials::check,
    samples::check,
    examples::check,
    effects::check,
    further_requests::check,
];

/// Deeper attributes are mostly copies of other objects.
pub const DEEPEST: usize = 5;

/// The findings of a resource, including the certain ones and those `of_mapping`, the worst first.
pub fn findings(subject: &Subject<'_>, of_mapping: Vec<Finding>) -> Vec<Finding> {
    let checks = CERTAIN.iter().chain(ADVISORY);
    let mut found = Vec::from_iter(checks.flat_map(|check| check(subject)));
    found.extend(of_mapping);
    found.sort_by_cached_key(|finding| (finding.kind, finding.subject.clone()));
    found.dedup_by(|finding, other| finding.id() == other.id());
    // The envelope is the cause.
    if found
        .iter()
        .any(|finding| finding.kind == Kind::BodyEnvelope)
    {
        found.retain(|finding| finding.kind != Kind::ReadUnrelated);
    }
    found
}
