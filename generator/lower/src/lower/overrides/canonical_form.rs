//! Applies `equal: {jq: …}`, and tries the expression on sample values, so that a mistake shows before any plan.
//!
//! | Expression | For | Mistake |
//! | --- | --- | --- |
//! | `floor` | A string | It needs a number |
//! | `ascii_downcase` | A list | It needs an element |
//! | `.readers == .writers` | A resource | It is a condition |
//! | `{reader: .readers}` | A resource | There is no argument `reader` |

use crate::diagnostic::nearest;
use crate::model::{Attribute, AttributeMap, Kind, Literal};
use serde_json::{Map, Value as Json, json};
use std::sync::Arc;
use tfsdk_conventions::collections::IntoMap;
use tfsdk_jq::Program;

/// Objects below this depth are empty in the samples.
const DEEPEST_TRIED: usize = 4;

/// Strings in the formats that expressions most often take apart.
const TEXTS: [&str; 4] = ["1", "1.2.3", "a/b:c@d.e f-g", "1970-01-01T00:00:00Z"];

pub struct Mistake {
    pub problem: String,
    pub help: String,
    /// Otherwise real values may suit the expression better than the samples.
    pub is_certain: bool,
}

fn mistake(problem: impl Into<String>, help: impl Into<String>) -> Mistake {
    Mistake {
        problem: problem.into(),
        help: help.into(),
        is_certain: true,
    }
}

pub fn set_own(attribute: &mut Attribute, jq: &str) {
    attribute.conversions.get_or_insert_default().equal = Some(jq.to_owned());
}

pub fn set_joint(argument: &mut Attribute, jq: &str) {
    argument.conversions.get_or_insert_default().joint_equal = Some(jq.to_owned());
}

/// Whether a rule with a wildcard gives `attribute` its expression.
pub fn fits(jq: &str, attribute: &Attribute) -> bool {
    let found = check_attribute(jq, "", attribute).err();
    found.is_none_or(|found| !found.is_certain)
}

/// The arguments that are the input of an expression for an object or a resource.
pub fn named_arguments(jq: &str, attributes: &AttributeMap) -> Vec<String> {
    let comparable: Vec<&str> = attributes
        .iter()
        .filter(|(_, attribute)| is_comparable(attribute))
        .map(|(name, _)| name.as_str())
        .collect();
    let named = compile(jq).map_or(Vec::new(), |program| program.named_members(&comparable));
    named.into_iter().map(str::to_owned).collect()
}

fn is_comparable(attribute: &Attribute) -> bool {
    attribute.presence.is_argument() && !attribute.write_only
}

/// Checks the expression of the attribute `name`.
pub fn check_attribute(jq: &str, name: &str, attribute: &Attribute) -> Result<(), Mistake> {
    if !is_comparable(attribute) {
        let problem = format!("no state has a configured value of `{name}` to compare");
        return Err(mistake(problem, "remove `equal`"));
    }
    if let Kind::Object(members) = &attribute.kind {
        return check_members(jq, members);
    }
    let program = compile(jq)?;
    if program.reads().input.is_empty() {
        let problem = "it does not read its input, so all values would be equal";
        return Err(mistake(problem, "use `.`, which is the attribute's value"));
    }
    let example = match &attribute.example {
        Some(Literal::String(text)) => Some(text.as_str()),
        _ => None,
    };
    let texts = example.into_iter().chain(TEXTS);
    let samples = texts.map(|text| sample(&attribute.kind, text, DEEPEST_TRIED));
    match first_result(&program, samples) {
        Ok(Json::Bool(_)) if attribute.kind != Kind::Boolean => Err(condition()),
        Ok(_) => Ok(()),
        Err(_) if has_any_json(attribute) => Ok(()),
        Err(why) => Err(wrong_input(&program, name, &attribute.kind).unwrap_or(failure(&why))),
    }
}

/// Checks an expression for an object or a resource with these `attributes`.
pub fn check_members(jq: &str, attributes: &AttributeMap) -> Result<(), Mistake> {
    let program = compile(jq)?;
    for name in program.reads().input.iter().filter_map(|path| path.first()) {
        check_argument(name, attributes)?;
    }
    let named = named_arguments(jq, attributes);
    let inputs: Vec<_> = attributes
        .iter()
        .filter(|(name, _)| named.contains(name))
        .collect();
    let samples = TEXTS.map(|text| object_sample(inputs.iter().copied(), text, DEEPEST_TRIED));
    let shape = "return an object with the canonical form of each argument, as in \
                 `{readers: (.readers + .writers | unique)}`";
    match first_result(&program, samples) {
        Ok(Json::Bool(_)) => Err(condition()),
        Ok(Json::Object(forms)) if forms.is_empty() => Err(mistake(
            "its result has no argument, so it compares none",
            format!("{shape}, or `.note = null` to ignore one"),
        )),
        Ok(Json::Object(forms)) => check_forms(&forms, attributes),
        // With `.readers + .writers | unique`, a plan would not show that a writer becomes a reader.
        Ok(Json::Array(_)) if named.len() > 1 => Err(mistake(
            "its result is one list for several arguments, so a value could move between them unnoticed",
            shape,
        )),
        Ok(_) if program.read_members().is_none_or(|read| read.is_empty()) => Err(mistake(
            "it does not show which arguments its result stands for",
            shape,
        )),
        Ok(_) => Ok(()),
        Err(_) if inputs.iter().any(|(_, input)| has_any_json(input)) => Ok(()),
        Err(why) if program.read_members().is_none() && takes_plain_value(&program) => Err(
            mistake(format!("its input is an object of arguments: {why}"), shape),
        ),
        Err(why) => Err(failure(&why)),
    }
}

/// Checks that the keys of a result are arguments, also in nested objects.
fn check_forms(forms: &Map<String, Json>, attributes: &AttributeMap) -> Result<(), Mistake> {
    for (name, form) in forms {
        check_argument(name, attributes)?;
        if let (Kind::Object(members), Json::Object(forms)) =
            (&attributes[name.as_str()].kind, form)
        {
            check_forms(forms, members)?;
        }
    }
    Ok(())
}

fn check_argument(name: &str, attributes: &AttributeMap) -> Result<(), Mistake> {
    match attributes.get(name) {
        Some(attribute) if is_comparable(attribute) => Ok(()),
        Some(_) => Err(mistake(
            format!("`{name}` is computed or write-only, so it cannot be compared"),
            "use only arguments that the state has",
        )),
        None => {
            let outer = attributes.iter().find(|(_, outer)| {
                let members = outer.kind.object();
                members.is_some_and(|members| members.contains_key(name))
            });
            let help = match (outer, nearest(attributes.keys().cloned(), name)) {
                (Some((outer, _)), _) => format!("it is a member of `{outer}`, so write `equal` for that attribute"),
                (None, Some(near)) => format!("did you mean `{near}`?"),
                (None, None) => "use the names that arguments have in Terraform, in paths and as the keys of the result".to_owned(),
            };
            Err(mistake(format!("there is no argument `{name}`"), help))
        }
    }
}

/// The mistake of an expression that fails for `kind`, if it is written for another type.
fn wrong_input(program: &Arc<Program>, name: &str, kind: &Kind) -> Option<Mistake> {
    let takes = |kind: &Kind| {
        let samples = TEXTS.map(|text| sample(kind, text, DEEPEST_TRIED));
        first_result(program, samples).is_ok()
    };
    let reads_members = program.reads().input.iter().any(|path| !path.is_empty());
    let (input, help) = match kind {
        Kind::List(element) | Kind::Set(element) if takes(element) => {
            ("the whole list", "convert each element with `map(…)`")
        }
        Kind::Map(element) if takes(element) => {
            ("the whole map", "convert each value with `map_values(…)`")
        }
        _ if reads_members && !matches!(kind, Kind::Map(_)) => (
            "only this value",
            "write `.` for it; to look at other arguments, move `equal` up to the resource or to the object around it",
        ),
        Kind::String | Kind::Scalar(_) if takes(&Kind::Number) => {
            ("a string", "begin with `tonumber |`")
        }
        Kind::Integer | Kind::Number | Kind::Boolean if takes(&Kind::String) => {
            ("no string", "begin with `tostring |`")
        }
        _ if takes_plain_value(program) => (
            "of another type than it needs",
            "`gen review` shows the attribute's type",
        ),
        _ => return None,
    };
    let problem = format!("it fails for `{name}`, because its input is {input}");
    Some(mistake(problem, help))
}

/// Whether the expression has a result for a string, a number or a list.
fn takes_plain_value(program: &Arc<Program>) -> bool {
    let samples = [json!(1), json!(["1"])];
    first_result(program, TEXTS.map(Json::from).into_iter().chain(samples)).is_ok()
}

fn condition() -> Mistake {
    mistake(
        "its result is true or false, so different values would be equal",
        "convert one value to its canonical form, as `ascii_downcase` does; the provider compares the results",
    )
}

fn failure(why: &str) -> Mistake {
    Mistake {
        is_certain: false,
        ..mistake(
            format!("for sample values, {why}"),
            "values without a result are compared as usual; put each `|` in parentheses, or write `(…)? // .` to keep \
             such a value as it is",
        )
    }
}

fn compile(jq: &str) -> Result<Arc<Program>, Mistake> {
    Program::compile(jq)
        .map_err(|error| mistake(error.message, "`gen explain jq` describes expressions"))
}

/// The result for the first sample that has one, or else why the last has none.
fn first_result(
    program: &Arc<Program>,
    samples: impl IntoIterator<Item = Json>,
) -> Result<Json, String> {
    let mut why = String::new();
    for input in samples {
        let no_variables = tfsdk_jq::VARIABLES.map(|_| Json::Null.to_string());
        match program.run(input.to_string(), no_variables) {
            Ok(output) => return Ok(serde_json::from_str(&output.json).unwrap_or_default()),
            Err(failed) => why = failed,
        }
    }
    Err(why)
}

/// Whether no sample can stand for the attribute's values.
fn has_any_json(attribute: &Attribute) -> bool {
    let is_any = |own: &Attribute| matches!(own.kind.innermost(), Kind::Json | Kind::Dynamic);
    is_any(attribute) || attribute.kind.contains(is_any)
}

/// A value in which every argument is set, and every string is `text`.
fn sample(kind: &Kind, text: &str, depth: usize) -> Json {
    match kind {
        Kind::String | Kind::Scalar(_) => json!(text),
        Kind::Integer | Kind::Number => json!(1),
        Kind::Boolean => json!(true),
        Kind::Json | Kind::Dynamic => json!({}),
        Kind::List(element) | Kind::Set(element) => json!([sample(element, text, depth)]),
        Kind::Map(element) => json!({"key": sample(element, text, depth)}),
        Kind::Object(_) if depth == 0 => json!({}),
        Kind::Object(members) => object_sample(members.iter(), text, depth - 1),
    }
}

fn object_sample<'a>(
    members: impl Iterator<Item = (&'a String, &'a Attribute)>,
    text: &str,
    depth: usize,
) -> Json {
    let samples = members
        .filter(|(_, member)| is_comparable(member))
        .map(|(name, member)| (name.clone(), sample(&member.kind, text, depth)));
    Json::Object(samples.into_map())
}
