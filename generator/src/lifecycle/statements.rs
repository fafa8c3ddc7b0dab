//! Tests each argument that a statement of the mapping is about, since a resource's small configuration may lack it.

use crate::model::Resource;
use crate::view;
use std::collections::BTreeSet;
use tfsdk_acceptance::{Case, Report};

/// A statement whose argument fails its test is not followed. The resource's own verdict stays.
pub fn test(report: &mut Report, resource: &Resource, base: &Case, run: impl Fn(Case) -> Report) {
    let followed = report
        .statements
        .iter()
        .filter(|one| one.obstacle.is_none());
    let addresses = BTreeSet::from_iter(followed.filter_map(|one| one.attribute.clone()));
    for address in addresses {
        let Some(case) = view::attribute_case(resource, base, &address) else {
            continue;
        };
        let result = run(case);
        let obstacle = match (result.failure(), &result.outcome.skipped) {
            (Some((step, failure)), _) => {
                format!("with `{address}` set, {step} fails: {}", failure.detail)
            }
            (None, Some(reason)) => reason.clone(),
            (None, None) => continue,
        };
        for statement in &mut report.statements {
            if statement.attribute.as_ref() == Some(&address) {
                statement.obstacle.get_or_insert_with(|| obstacle.clone());
            }
        }
    }
}
