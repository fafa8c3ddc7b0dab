//! Compares what a resource adds to its attributes: write-only twins, and rules between arguments.

use super::{ChangeLog, Rule, code};
use crate::model::{Constraint, Resource};
use tfsdk_conventions::twin;

pub(super) fn compare(old: &Resource, new: &Resource, log: &mut ChangeLog) {
    let [before, after] = [old, new].map(|resource| {
        let names = |secret: &String| [twin::name(secret), twin::version_name(secret)];
        Vec::from_iter(resource.twins.iter().flat_map(names))
    });
    let [before, after] = [&before, &after].map(|all| all.iter().map(String::as_str));
    log.members("", before, after);

    let lacks = |resource: &Resource, rule: &Constraint| {
        let mut all = resource.constraints.iter();
        !all.any(|other| (&other.of, &other.jq) == (&rule.of, &rule.jq))
    };
    for rule in new.constraints.iter().filter(|rule| lacks(old, rule)) {
        let what = format!("must now satisfy {}", code(&rule.jq));
        let advice = "Correct the configurations that break this rule.";
        log.breaking(&rule.subject(), Rule::Validation, &what, advice);
    }
    for rule in old.constraints.iter().filter(|rule| lacks(new, rule)) {
        let what = format!("no longer has to satisfy {}", code(&rule.jq));
        log.compatible(&rule.subject(), Rule::Validation, &what);
    }
}
