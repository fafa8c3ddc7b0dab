//! Keeps a run away from the candidates that `gen` has left out because their writes may reach the objects of others.
//!
//! If the "create" of `tuning` is `PUT /tunings/{id}`, which updates an object that exists, `--fix` does not try it as a
//! resource, unless the command line names `tuning`. One that the mapping lists is no longer a candidate.

use gen_lower::report::Analysis;
use gen_model::model::{Candidate, Confidence, Doubt, Fact};
use gen_search::Family;

/// Besides [`Fact::Harmful`], the doubts about a create that edits, links or starts something, or whose delete may be
/// that of another object.
const RULES: [&str; 4] = [
    "create.event",
    "create.only_updates",
    "create.view",
    "create.weak_delete",
];

/// Whether the family's create is that of such a candidate, which is not among the `requested` types.
pub(super) fn is_held_back(analysis: &Analysis, family: &Family, requested: &[String]) -> bool {
    let is_requested = |name: &str| {
        requested
            .iter()
            .any(|type_name| type_name == name || analysis.short(type_name) == name)
    };
    analysis.model.candidates.iter().any(|(name, candidate)| {
        candidate.doubts.iter().any(warns_of_harm)
            && has_create(candidate, family)
            && !is_requested(name)
    })
}

fn warns_of_harm(doubt: &Doubt) -> bool {
    let is_about_harm = doubt.is(Fact::Harmful) || RULES.contains(&doubt.rule.as_str());
    is_about_harm && doubt.confidence == Confidence::Low
}

/// Whether the create is at the candidate's path, or one segment below it.
fn has_create(candidate: &Candidate, family: &Family) -> bool {
    let at = candidate.at.trim_end_matches('/');
    let path = family.create.path.trim_end_matches('/');
    let above = path.rsplit_once('/').map(|(above, _)| above);
    path == at || above == Some(at)
}
