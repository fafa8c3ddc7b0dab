//! Checks a configuration against the rules between its arguments, such as `.least <= .most`.
//!
//! A rule waits while a value that it reads is unknown. Terraform validates again when that is known, before the apply
//! sends anything. An error has only the mapping's message, and no value.

use crate::declaration::{Attribute, Constraint, Kind, Resource};
use crate::value::{configured, member, places};
use tfsdk::{AttributePath, Diagnostics, Value};

pub(crate) fn check_constraints(declaration: &Resource, config: &Value) -> Diagnostics {
    let mut diagnostics = Diagnostics::new();
    if declaration.binding.constraints.is_empty() {
        return diagnostics;
    }
    let arguments = with_defaults(&Kind::Object(declaration.attributes), config);
    for constraint in declaration.binding.constraints {
        for (path, input) in inputs(declaration.attributes, constraint.of, &arguments) {
            if let Some(detail) = violation(constraint, input, &arguments) {
                let names = constraint.at.split_terminator('.');
                let path = names.fold(path, |path, name| path.attribute(name));
                diagnostics.attribute_error(path, "Invalid value for an argument", detail);
            }
        }
    }
    diagnostics
}

/// `value` with the default of each omitted argument, at any depth.
fn with_defaults(kind: &Kind, value: &Value) -> Value {
    let inside = |one| with_defaults(kind.element().unwrap_or(kind), one);
    match (kind, value) {
        (Kind::Object(members), Value::Object(_)) => {
            let shown = members.iter().filter(|one| one.is_shown());
            Value::object(
                shown.map(|one| (one.name, with_defaults(&one.kind, &configured(one, value)))),
            )
        }
        (Kind::List(_), Value::List(all)) => Value::list(all.iter().map(inside)),
        (Kind::Set(_), Value::Set(all)) => Value::set(all.iter().map(inside)),
        (Kind::Map(_), Value::Map(all)) => {
            Value::map(all.iter().map(|(key, one)| (key, inside(one))))
        }
        _ => value.clone(),
    }
}

/// The known values at `address`, with the elements in place of each collection.
fn inputs<'v>(
    attributes: &[Attribute],
    address: &str,
    arguments: &'v Value,
) -> Vec<(AttributePath, &'v Value)> {
    let mut found = vec![(AttributePath::root(), arguments)];
    for attribute in places::chain(attributes, address) {
        for (path, object) in std::mem::take(&mut found) {
            let (path, value) = (
                path.attribute(attribute.name),
                member(object, attribute.name),
            );
            add_elements(&attribute.kind, path, value, &mut found);
        }
    }
    found
}

fn add_elements<'v>(
    kind: &Kind,
    path: AttributePath,
    value: &'v Value,
    found: &mut Vec<(AttributePath, &'v Value)>,
) {
    match (kind.element(), value) {
        _ if value.is_null() || value.is_unknown() => {}
        (Some(element), Value::List(all)) => {
            for (index, one) in (0..).zip(all) {
                add_elements(element, path.index(index), one, found);
            }
        }
        (Some(element), Value::Set(all)) => {
            for one in all {
                add_elements(element, path.element(one.clone()), one, found);
            }
        }
        (Some(element), Value::Map(all)) => {
            for (key, one) in all {
                add_elements(element, path.key(key), one, found);
            }
        }
        _ => found.push((path, value)),
    }
}

/// The error's detail, if `input` breaks the rule.
#[cfg(feature = "jq")]
fn violation(constraint: &Constraint, input: &Value, arguments: &Value) -> Option<String> {
    use super::expression::json;
    use tfsdk_jq::{Program, Verdict};

    let failed = |why: &str| {
        Some(format!(
            "{}\n\nThe provider cannot check this rule: {why}. If the configuration is not the cause, report this to \
             the provider's maintainer.",
            constraint.message
        ))
    };
    let program = match Program::compile(constraint.jq) {
        Ok(program) => program,
        Err(mistake) => return failed(&mistake.message),
    };
    let is_known = |value: &Value, paths: &[Vec<String>]| {
        paths.iter().all(|path| {
            let end = path.iter().fold(value, |value, name| match value {
                Value::Object(_) | Value::Map(_) => member(value, name),
                other => other,
            });
            end.is_wholly_known()
        })
    };
    let reads = program.reads();
    if !is_known(input, &reads.input) || !is_known(arguments, &reads.plan) {
        return None;
    }
    let plan = match reads.plan.is_empty() {
        true => &Value::Null,
        false => arguments,
    };
    match program.judge(json(input).to_string(), json(plan).to_string()) {
        Verdict::Holds | Verdict::Undecided => None,
        Verdict::Broken => Some(constraint.message.to_owned()),
        Verdict::NoBoolean => failed("its result is neither true nor false"),
        Verdict::Failed(why) => failed(&why),
    }
}

#[cfg(not(feature = "jq"))]
fn violation(_: &Constraint, _: &Value, _: &Value) -> Option<String> {
    Some("The provider was built without the feature `jq`.".to_owned())
}
