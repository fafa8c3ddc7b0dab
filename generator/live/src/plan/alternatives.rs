//! Chooses a reference for each `exactly_one` or `at_least_one` that the sample of a create would leave without a value.

use super::TestPlan;
use super::probes::is_text;
use gen_model::model::{Fact, Presence, Validator};

/// Marks one reference of each such group as needed: the first whose target the run `may_create`, or else the first.
pub(super) fn choose(plan: &mut TestPlan, may_create: impl Fn(&str) -> bool) {
    for mut group in groups_of_references(plan) {
        if group.iter().any(|name| may_be_set(plan, name)) {
            continue;
        }
        group.retain(|name| {
            let reference = plan.references.get(name);
            !plan.is_skipped(name)
                && reference.is_some_and(|reference| reference.type_name != plan.type_name)
        });
        let chosen = group
            .into_iter()
            .min_by_key(|name| !may_create(&plan.references[name].type_name));
        if let Some(name) = chosen
            && let Some(reference) = plan.references.get_mut(&name)
        {
            reference.is_needed = true;
        }
    }
}

/// The groups whose validator is on a reference. The sample has no references, and so does not see it.
fn groups_of_references(plan: &TestPlan) -> Vec<Vec<String>> {
    let mut groups = Vec::new();
    for (name, attribute) in plan.resource.attributes.iter() {
        for validator in &attribute.validators {
            if let Validator::ExactlyOneOf(others) | Validator::AtLeastOneOf(others) = validator
                && plan.references.contains_key(name)
            {
                groups.push(std::iter::once(name).chain(others).cloned().collect());
            }
        }
    }
    groups
}

/// Whether a create has the argument for another reason. Without a name, a free text carries the marker.
fn may_be_set(plan: &TestPlan, name: &str) -> bool {
    let is_required = plan.attribute(name).is_some_and(|attribute| {
        attribute.presence == Presence::Required || attribute.is(Fact::Needed)
    });
    let is_given = !plan.overrides["create"][name].is_null()
        || plan.rules.get(name).is_some_and(|rule| rule.always);
    let has_marker = match &plan.name {
        Some(own) => own == name,
        None => is_text(plan, name),
    };
    is_required || is_given || has_marker || plan.always_refers(name)
}
