//! Checks a configuration against the rules between its arguments, such as `.least <= .most`.
//!
//! A rule waits while a value that it reads is unknown, unless it only compares that with null, and Terraform knows that it
//! is not. Terraform validates again before the create or update, but after the delete of a replacement. An error has only
//! the mapping's message, and no value.
//!
//! An omitted argument has its default, the provider's or the document's. If it has none, and a rule is undecided for
//! that reason, the plan judges again with the value that it shows, such as one that the server has chosen earlier.

use crate::declaration::{Attribute, Constraint, Kind, Resource};
use crate::value::{configured, member, places};
use std::collections::{BTreeMap, BTreeSet};
use tfsdk::{AttributePath, Diagnostics, Value};
use tfsdk_conventions::collections::IntoMap;

#[derive(Clone)]
#[cfg_attr(not(feature = "jq"), allow(dead_code))]
enum Outcome {
    /// The rule holds, or waits for an unknown value.
    Allowed,
    /// The rule needs a value that is null.
    Undecided,
    /// With the error's detail.
    Violated(String),
}

pub(crate) fn check_constraints(declaration: &Resource, config: &Value) -> Diagnostics {
    let mut diagnostics = Diagnostics::new();
    if declaration.binding.constraints.is_empty() {
        return diagnostics;
    }
    let arguments = with_defaults(&Kind::Object(declaration.attributes), config);
    for constraint in declaration.binding.constraints {
        for (path, outcome) in outcomes(declaration, constraint, &arguments) {
            if let Outcome::Violated(detail) = outcome {
                report(constraint, path, detail, &mut diagnostics);
            }
        }
    }
    diagnostics
}

/// Checks the rules that the configuration alone leaves undecided. The others are settled: a value that the server has
/// chosen must not break `.file == null or .url == null`.
pub(crate) fn check_planned_constraints(
    declaration: &Resource,
    [config, prior, plan]: [&Value; 3],
    diagnostics: &mut Diagnostics,
) {
    if declaration.binding.constraints.is_empty() || plan.is_null() || plan == prior {
        return;
    }
    let arguments = with_defaults(&Kind::Object(declaration.attributes), config);
    let planned = with_planned(&arguments, plan);
    for constraint in declaration.binding.constraints {
        let undecided: BTreeSet<AttributePath> = outcomes(declaration, constraint, &arguments)
            .filter_map(|(path, outcome)| matches!(outcome, Outcome::Undecided).then_some(path))
            .collect();
        if undecided.is_empty() {
            continue;
        }
        // The server evidently accepts what the object has, such as a `most` of 0 for no limit.
        let accepted = violations(declaration, constraint, prior);
        for (path, detail) in violations(declaration, constraint, &planned) {
            if undecided.contains(&path) && !accepted.contains_key(&path) {
                let detail =
                    format!("{detail}\n\nAn omitted argument counts with its planned value.");
                report(constraint, path, detail, diagnostics);
            }
        }
    }
}

/// The outcome of `constraint` for each of its inputs in `arguments`.
fn outcomes(
    declaration: &Resource,
    constraint: &Constraint,
    arguments: &Value,
) -> impl Iterator<Item = (AttributePath, Outcome)> + use<> {
    let inputs = inputs(declaration.attributes, constraint.of, arguments);
    let (paths, inputs): (Vec<_>, Vec<_>) = inputs.into_iter().unzip();
    paths.into_iter().zip(judge(constraint, &inputs, arguments))
}

/// The details of the errors, by the paths of their inputs.
fn violations(
    declaration: &Resource,
    constraint: &Constraint,
    object: &Value,
) -> BTreeMap<AttributePath, String> {
    if object.is_null() {
        return BTreeMap::new();
    }
    let outcomes = outcomes(declaration, constraint, object);
    let violations = outcomes.filter_map(|(path, outcome)| match outcome {
        Outcome::Violated(detail) => Some((path, detail)),
        Outcome::Allowed | Outcome::Undecided => None,
    });
    violations.into_map()
}

fn report(
    constraint: &Constraint,
    input: AttributePath,
    detail: String,
    diagnostics: &mut Diagnostics,
) {
    let names = constraint.at.split_terminator('.');
    let path = names.fold(input, |path, name| path.attribute(name));
    diagnostics.attribute_error(path, "Invalid value for an argument", detail);
}

/// `value` with the planned value in place of each null. The elements of a set cannot be paired, and stay as they are.
fn with_planned(value: &Value, plan: &Value) -> Value {
    let inside = |name: &str, one: &Value| (name.to_owned(), with_planned(one, member(plan, name)));
    match (value, plan) {
        (Value::Null, _) => plan.clone(),
        (Value::Object(all), _) => Value::object(all.iter().map(|(name, one)| inside(name, one))),
        (Value::Map(all), _) => Value::map(all.iter().map(|(key, one)| inside(key, one))),
        (Value::List(all), Value::List(planned)) if all.len() == planned.len() => {
            let pairs = all.iter().zip(planned.iter());
            Value::list(pairs.map(|(one, planned)| with_planned(one, planned)))
        }
        _ => value.clone(),
    }
}

fn configured_or_default(attribute: &Attribute, object: &Value) -> Value {
    match configured(attribute, object).into_owned() {
        Value::Null => attribute.server_default().unwrap_or_default(),
        value => value,
    }
}

/// `value` with the default of each omitted argument, at any depth.
fn with_defaults(kind: &Kind, value: &Value) -> Value {
    let inside = |one| with_defaults(kind.element().unwrap_or(kind), one);
    match (kind, value) {
        (Kind::Object(members), Value::Object(_)) => {
            let shown = members.iter().filter(|one| one.is_shown());
            Value::object(shown.map(|one| {
                let own = configured_or_default(one, value);
                (one.name, with_defaults(&one.kind, &own))
            }))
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
    #[cfg(all(test, feature = "jq"))]
    super::expression::work::count();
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

/// One outcome for each of `inputs`, which share one `$plan`.
#[cfg(feature = "jq")]
fn judge(constraint: &Constraint, inputs: &[&Value], arguments: &Value) -> Vec<Outcome> {
    use tfsdk_jq::{Program, Verdict};

    let failed = |why: &str| {
        Outcome::Violated(format!(
            "{}\n\nThe provider cannot check this rule: {why}. If the configuration is not the cause, report this to \
             the provider's maintainer.",
            constraint.message
        ))
    };
    let program = match Program::compile(constraint.jq) {
        Ok(program) => program,
        Err(mistake) => return vec![failed(&mistake.message); inputs.len()],
    };
    let reads = program.reads();
    if inputs.is_empty() || !is_known(arguments, &reads.plan, &reads.plan_null_tests) {
        return vec![Outcome::Allowed; inputs.len()];
    }
    let plan = if reads.plan.is_empty() {
        &Value::Null
    } else {
        arguments
    };
    let is_ready = |input: &Value| is_known(input, &reads.input, &reads.input_null_tests);
    let ready = inputs.iter().filter(|input| is_ready(input));
    let texts = ready.map(|input| json_text(input)).collect();
    let mut verdicts = program.judge_each(texts, json_text(plan)).into_iter();
    let outcomes = inputs.iter().map(|input| {
        let verdict = if is_ready(input) {
            verdicts.next()
        } else {
            None
        };
        match verdict {
            None | Some(Verdict::Holds) => Outcome::Allowed,
            Some(Verdict::Undecided) => Outcome::Undecided,
            Some(Verdict::Broken) => Outcome::Violated(constraint.message.to_owned()),
            Some(Verdict::NoBoolean) => failed("its result is neither true nor false"),
            Some(Verdict::Failed(why)) => failed(&why),
        }
    });
    outcomes.collect()
}

/// Whether `value` is known at all `paths`. At those among the `null_tests`, it need only be known not to be null.
#[cfg(feature = "jq")]
fn is_known(value: &Value, paths: &[Vec<String>], null_tests: &[usize]) -> bool {
    paths.iter().enumerate().all(|(position, path)| {
        let end = path.iter().try_fold(value, |value, name| match value {
            Value::Object(_) | Value::Map(_) => Ok(member(value, name)),
            parent => Err(parent),
        });
        match end {
            Ok(end) if null_tests.contains(&position) => end.known_equal(&Value::Null).is_some(),
            Ok(end) | Err(end) => end.is_wholly_known(),
        }
    })
}

/// `value` with `true` for each unknown value, which must not equal null.
#[cfg(feature = "jq")]
fn json_text(value: &Value) -> String {
    use super::expression::json;

    if value.is_wholly_known() {
        return json(value).to_string();
    }
    let filled = value.clone().transform(&mut |_, part| match part {
        Value::Unknown(_) => Value::Bool(true),
        known => known,
    });
    json(&filled).to_string()
}

#[cfg(not(feature = "jq"))]
fn judge(_: &Constraint, inputs: &[&Value], _: &Value) -> Vec<Outcome> {
    let detail = "The provider was built without the feature `jq`.";
    vec![Outcome::Violated(detail.to_owned()); inputs.len()]
}
