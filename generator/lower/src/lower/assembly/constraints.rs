//! Gives finished resources the rules between their arguments, and reports an expression that cannot judge them. The lock
//! keeps no rule, so this runs after it, when names are final.
//!
//! ```text
//! relations: [{jq: '.least <= .most', message: …}]              the input has all arguments
//! attributes: {ports: {validate: {jq: '.from <= .to', …}}}      the input is each element
//! ```

use crate::diagnostic::{Code, Diagnostic, Sink, harmless, nearest};
use crate::lower::overrides::renaming;
use crate::mapping::{ConstraintMapping, ResourceMapping};
use crate::model::{AttributeMap, Constraint, Kind, Resource};
use crate::source::Position;
use serde_json::{Value as Json, json};
use tfsdk_conventions::collections::IntoMap;
use tfsdk_jq::{Program, Verdict};

/// Objects below this depth are empty in the values with which an expression is tried.
const DEEPEST_TRIED: usize = 4;

pub fn are_stated(entry: &ResourceMapping) -> bool {
    !stated(entry).is_empty()
}

/// The entry's rules, each with the final address of its input.
fn stated(entry: &ResourceMapping) -> Vec<(String, &ConstraintMapping)> {
    let of_resource = entry.constraints.iter().map(|one| (String::new(), one));
    let of_attributes = entry.attributes.iter().filter_map(|(address, own)| {
        Some((renaming::followed(address, entry), own.constraint.as_ref()?))
    });
    of_resource.chain(of_attributes).collect()
}

/// An entry has several `resources` if it splits a `oneOf`. A rule then applies to those that have its arguments.
pub fn add(entry: &ResourceMapping, resources: &mut [&mut Resource], sink: &mut Sink) {
    for resource in resources.iter_mut() {
        resource.constraints.clear();
    }
    for (of, stated) in stated(entry) {
        let mut errors = Vec::new();
        for resource in resources.iter_mut() {
            match lower(&resource.attributes, &of, stated, sink) {
                Ok(constraint) => resource.constraints.push(constraint),
                Err(error) => errors.push(*error),
            }
        }
        if errors.len() == resources.len()
            && let Some(error) = errors.into_iter().next()
        {
            sink.push(error);
        }
    }
}

fn lower(
    arguments: &AttributeMap,
    of: &str,
    stated: &ConstraintMapping,
    sink: &mut Sink,
) -> Result<Constraint, Box<Diagnostic>> {
    let at_jq = stated.position.child("jq");
    let invalid = |why: &str, help: &str| error(&at_jq, why, help);
    let root = Kind::Object(arguments.clone().into());
    let input = match of {
        "" => &root,
        _ => match arguments.chain_to(of) {
            Some(chain) if chain.iter().all(|one| one.presence.is_argument()) => {
                chain.last().map_or(&root, |last| last.kind.innermost())
            }
            _ => return Err(invalid(&format!("`{of}` is no argument"), "remove it")),
        },
    };
    let program = Program::compile(&stated.jq)
        .map_err(|mistake| invalid(&mistake.message, "`gen explain jq` describes expressions"))?;
    let reads = program.reads();
    let mut subjects = Vec::new();
    for path in &reads.input {
        let found = argument(input, path).map_err(|(why, help)| invalid(&why, &help))?;
        subjects.push(found);
    }
    for path in &reads.plan {
        argument(&root, path).map_err(|(why, help)| invalid(&why, &help))?;
    }
    let [input_text, plan] = [input, &root].map(|kind| sample(kind, DEEPEST_TRIED).to_string());
    match program.judge(input_text, plan) {
        Verdict::NoBoolean => {
            let help = "write a condition, such as `.least <= .most`";
            return Err(invalid("its result is neither true nor false", help));
        }
        // Real values may suit it better.
        Verdict::Failed(why) => sink.push(failed_trial(&at_jq, &why)),
        _ => {}
    }
    let at = match &stated.at {
        None => subjects.into_iter().next().unwrap_or_default(),
        Some(at) => argument(input, &Vec::from_iter(at.split('.').map(str::to_owned)))
            .map_err(|(why, help)| error(&stated.position.child("at"), &why, &help))?,
    };
    Ok(Constraint {
        of: of.to_owned(),
        jq: stated.jq.clone(),
        message: stated.message.clone(),
        at,
    })
}

fn failed_trial(at: &Position, why: &str) -> Diagnostic {
    let message = format!("this rule fails on sample values: {}", harmless(why));
    let help = "a failure stops the plan, so check the types, and put each `|` in parentheses";
    let warning = Diagnostic::warning(Code::MappingValue, message);
    warning.at_value(at, "").help(help)
}

fn error(at: &Position, why: &str, help: &str) -> Box<Diagnostic> {
    let message = format!("invalid rule: {}", harmless(why));
    let error = Diagnostic::error(Code::MappingValue, message);
    Box::new(error.at_value(at, "").help(help.to_owned()))
}

/// The address of the argument that `path` leads to or into, in a value of `kind`. An error has its help.
fn argument(mut kind: &Kind, path: &[String]) -> Result<String, (String, String)> {
    let mut names: Vec<&str> = Vec::new();
    for name in path {
        let members = match kind {
            Kind::Object(members) => members,
            // Users choose these keys.
            Kind::Map(_) | Kind::Dynamic => break,
            _ => return Err(no_members(&names, kind, name)),
        };
        match members.get(name) {
            Some(member) if member.presence.is_argument() => kind = &member.kind,
            Some(_) => {
                let why = format!("`{name}` is no argument, so no configuration has it");
                return Err((why, "use only arguments".to_owned()));
            }
            None => {
                let help = match nearest(members.keys().cloned(), name) {
                    Some(near) => format!("did you mean `{near}`?"),
                    None => "use the names that arguments have in Terraform".to_owned(),
                };
                return Err((format!("there is no argument `{name}`"), help));
            }
        }
        names.push(name);
    }
    Ok(names.join("."))
}

fn no_members(outer: &[&str], kind: &Kind, name: &str) -> (String, String) {
    let outer = outer.join(".");
    match kind {
        _ if outer.is_empty() => (
            format!("`.` is this attribute's value, which has no member `{name}`"),
            format!(
                "write `$plan.{name}` for another argument, or move the rule to the object around the attribute, or \
                 to `relations`"
            ),
        ),
        Kind::List(_) | Kind::Set(_) => (
            format!("`{outer}` is a list, which has no member `{name}`"),
            format!("test its elements, as in `.{outer} | all(.{name} != null)`"),
        ),
        _ => (
            format!("`{outer}` has no member `{name}`"),
            "correct the path".to_owned(),
        ),
    }
}

/// A value in which every argument is set.
fn sample(kind: &Kind, depth: usize) -> Json {
    match kind {
        Kind::String | Kind::Scalar(_) | Kind::Json => json!("1"),
        Kind::Integer | Kind::Number => json!(1),
        Kind::Boolean => json!(true),
        Kind::Dynamic => Json::Null,
        Kind::List(element) | Kind::Set(element) => json!([sample(element, depth)]),
        Kind::Map(element) => json!({"key": sample(element, depth)}),
        Kind::Object(members) => {
            let members = members.iter().filter(|_| depth > 0);
            let members = members.map(|(name, one)| (name.clone(), sample(&one.kind, depth - 1)));
            Json::Object(members.into_map())
        }
    }
}
