//! Checks the parts of a schema that refer to other attributes (`depends_on`, `keyed_by`, validators), and
//! `known_prefix`.

use super::Report;
use crate::path::ExpressionStep;
use crate::schema::members::{Member, Members, Nesting};
use crate::schema::{Attribute, PlanRule, Validator};
use crate::{PathExpression, Step, Type};
use std::sync::Arc;

/// Checks that every attribute referenced by a validator exists, for the object at `base` and at any depth.
pub(super) fn check_mentions(report: &mut Report<'_>, base: &PathExpression, members: Members<'_>) {
    for (name, member) in members.iter() {
        let path = base.clone().attribute(name);
        let validators = match member {
            Member::Attribute(attribute) => &attribute.validators,
            Member::Block(block) => &block.validators,
        };
        check_references(report, &path, validators);
        if let Some((nesting, inside)) = member.nested() {
            let inner = match nesting {
                Nesting::Single | Nesting::Group => path,
                Nesting::List => path.any_index(),
                Nesting::Set => path.any_element(),
                Nesting::Map => path.any_key(),
            };
            check_mentions(report, &inner, inside);
        }
    }
}

/// Checks that the attributes referenced by the validators at `path` exist.
pub(super) fn check_references(
    report: &mut Report<'_>,
    path: &PathExpression,
    validators: &[Arc<dyn Validator>],
) {
    for check_references in validators.iter().flat_map(|validator| validator.mentions()) {
        let place = path.merge(&check_references).resolve();
        if !path_exists(report.root, place.steps()) {
            let what = format!("a validator refers to \"{place}\", which the schema does not have");
            report.fault(&path.to_string(), &what);
        }
    }
}

/// Checks the plan rules of the members of one object.
pub(super) fn check(report: &mut Report<'_>, parent: &str, members: Members<'_>) {
    for (name, member) in members.iter() {
        let path = super::join(parent, name);
        check_keys(report, &path, member);
        if let Member::Attribute(attribute) = member {
            check_dependencies(report, &path, attribute, members);
            check_prefix(report, &path, attribute);
        }
    }
}

fn check_keys(report: &mut Report<'_>, path: &str, member: Member<'_>) {
    if member.keys().is_empty() {
        return;
    }
    let inside = match member.nested() {
        Some((Nesting::List | Nesting::Set, inside)) => inside,
        _ => {
            report.fault(path, "`keyed_by` applies only to lists and sets of objects");
            return;
        }
    };
    let keys = member.keys().iter();
    for key in keys.filter(|key| *key != crate::schema::ONE_OBJECT) {
        match inside.get(key) {
            Some(Member::Attribute(key))
                if !key.write_only && key.presence != crate::schema::Presence::Computed => {}
            _ => report.fault(
                path,
                &format!("the key {key:?} is not a configurable attribute of the objects"),
            ),
        }
    }
}

fn check_dependencies(
    report: &mut Report<'_>,
    path: &str,
    attribute: &Attribute,
    members: Members<'_>,
) {
    let dependencies = attribute.dependencies();
    if dependencies.is_empty() {
        return;
    }
    if !attribute.is_computed() {
        report.fault(path, "only a computed value can depend on other attributes");
    }
    let other_rules = [
        PlanRule::KeepsPriorValue,
        PlanRule::KeepsPriorNonNull,
        PlanRule::ChangesOnUpdate,
    ];
    if other_rules.into_iter().any(|rule| attribute.follows(rule)) {
        report.fault(
            path,
            "`depends_on` determines when the value changes, so it cannot be combined with another rule for updates",
        );
    }
    for dependency in dependencies {
        let exists = match sibling_steps(dependency) {
            Some(steps) => path_exists(members, steps),
            None if dependency.is_relative() => false,
            None => path_exists(report.root, dependency.resolve().steps()),
        };
        if !exists {
            let what = format!(
                "the value depends on \"{dependency}\", which is neither a sibling nor a path from the root"
            );
            report.fault(path, &what);
        }
    }
}

/// For an expression such as `../owner.email`, the steps after the `..`. `None` unless it starts at a sibling.
pub(crate) fn sibling_steps(expression: &PathExpression) -> Option<&[ExpressionStep]> {
    match expression.steps() {
        [ExpressionStep::Parent, rest @ ..]
            if expression.is_relative() && !rest.contains(&ExpressionStep::Parent) =>
        {
            Some(rest)
        }
        _ => None,
    }
}

fn path_exists(members: Members<'_>, steps: &[ExpressionStep]) -> bool {
    let Some((ExpressionStep::Exact(Step::Attribute(name)), rest)) = steps.split_first() else {
        return false;
    };
    let Some(member) = members.get(name) else {
        return false;
    };
    let Some((nesting, inside)) = member.nested() else {
        // Paths into a type without a nested schema are not checked.
        return true;
    };
    let rest = match (nesting, rest) {
        (_, []) => return true,
        (Nesting::Single | Nesting::Group, rest) => rest,
        (Nesting::List, [ExpressionStep::AnyIndex, rest @ ..])
        | (Nesting::List, [ExpressionStep::Exact(Step::Index(_)), rest @ ..])
        | (Nesting::Map, [ExpressionStep::AnyKey, rest @ ..])
        | (Nesting::Map, [ExpressionStep::Exact(Step::Key(_)), rest @ ..])
        | (Nesting::Set, [ExpressionStep::AnyElement, rest @ ..]) => rest,
        _ => return false,
    };
    rest.is_empty() || path_exists(inside, rest)
}

fn check_prefix(report: &mut Report<'_>, path: &str, attribute: &Attribute) {
    if !attribute.prefix().is_empty() && attribute.value_type() != Type::String {
        report.fault(path, "`known_prefix` applies only to strings");
    }
}
