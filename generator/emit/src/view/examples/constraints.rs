//! Adjusts a generated configuration until it satisfies the rules between a resource's arguments.
//!
//! ```text
//! .least < .most      {least: 1, most: 1}    becomes    {least: 0, most: 1}
//! ```
//!
//! It tries other values for the arguments that a broken rule reads: their samples, the literals of the expression, and
//! the neighbours of those and of the other arguments. Omitting an optional argument comes last.

mod edits;

use super::sample::{Member, Sample};
use crate::model::{Attribute, AttributeMap, Constraint, Kind, Literal, Presence, Reset, Resource};
use edits::Edit;
use serde_json::{Value as Json, json};
use tfsdk_conventions::collections::{IntoMap, OrderBy};
use tfsdk_jq::Program;

/// Begins a string that stands for a Terraform expression, whose value only a plan knows.
const EXPRESSION: char = '\0';

/// The most configurations that are tried for one resource.
const MOST_TRIALS: usize = 3000;

/// A rule with the JSON pointer of an input that breaks it.
type Violation<'r> = (&'r Constraint, String);

/// The first rule that `config` breaks.
pub fn broken<'r>(resource: &'r Resource, config: &Json) -> Option<&'r Constraint> {
    violations(resource, config).first().map(|(rule, _)| *rule)
}

/// `config`, with other values where it breaks a rule. `may_change` selects the arguments by their addresses. `None` if
/// no such values were found.
pub fn satisfied(
    resource: &Resource,
    config: &Json,
    may_change: &dyn Fn(&str) -> bool,
) -> Option<Json> {
    let mut search = Search {
        resource,
        may_change,
        trials_left: MOST_TRIALS,
    };
    let mut config = config.clone();
    loop {
        let count = violations(resource, &config).len();
        if count == 0 {
            return Some(config);
        }
        config = (1..=3).find_map(|depth| search.improved(&config, count, depth))?;
    }
}

struct Search<'a> {
    resource: &'a Resource,
    may_change: &'a dyn Fn(&str) -> bool,
    trials_left: usize,
}

impl Search<'_> {
    /// A configuration with fewer than `count` violations, after at most `depth` edits.
    fn improved(&mut self, config: &Json, count: usize, depth: usize) -> Option<Json> {
        self.trials_left = self.trials_left.checked_sub(1)?;
        let found = violations(self.resource, config);
        if found.len() < count {
            return Some(config.clone());
        }
        let depth = depth.checked_sub(1)?;
        let mut edits = edits::of(self.resource, config, found.first()?);
        edits.retain(|edit| (self.may_change)(&edit.address));
        let mut edited = edits.iter().map(|edit: &Edit| edit.applied_to(config));
        edited.find_map(|next| self.improved(&next, count, depth))
    }
}

fn violations<'r>(resource: &'r Resource, config: &Json) -> Vec<Violation<'r>> {
    if resource.constraints.is_empty() {
        return Vec::new();
    }
    let arguments = with_defaults(&Kind::Object(resource.attributes.clone()), config);
    let mut found = Vec::new();
    for rule in &resource.constraints {
        let pointers = inputs(&resource.attributes, &rule.of, &arguments).into_iter();
        let broken = pointers.filter(|pointer| !holds(rule, &arguments, pointer));
        found.extend(broken.map(|pointer| (rule, pointer)));
    }
    found
}

fn holds(rule: &Constraint, arguments: &Json, pointer: &str) -> bool {
    let (Ok(program), Some(input)) = (Program::compile(&rule.jq), arguments.pointer(pointer))
    else {
        return true;
    };
    let waits = |value: &Json, paths: &[Vec<String>]| {
        let end = |path: &Vec<String>| path.iter().fold(value, |value, name| &value[name]);
        paths.iter().any(|path| has_expression(end(path)))
    };
    waits(input, &program.reads().input)
        || waits(arguments, &program.reads().plan)
        || (program.judge(input.to_string(), arguments.to_string())).allows()
}

fn has_expression(value: &Json) -> bool {
    match value {
        Json::String(text) => text.starts_with(EXPRESSION),
        Json::Array(all) => all.iter().any(has_expression),
        Json::Object(all) => all.values().any(has_expression),
        _ => false,
    }
}

/// The pointers of the values at `address`, with the elements in place of each collection.
fn inputs(attributes: &AttributeMap, address: &str, config: &Json) -> Vec<String> {
    let chain = attributes.chain_to(address).unwrap_or_default();
    let mut pointers = vec![String::new()];
    for (name, attribute) in address.split('.').zip(chain) {
        let inside = |outer: String| elements(&attribute.kind, format!("{outer}/{name}"), config);
        pointers = pointers.into_iter().flat_map(inside).collect();
    }
    pointers
}

/// `pointer`, or the pointers of the elements if that is a collection. Null values are left out.
fn elements(kind: &Kind, pointer: String, config: &Json) -> Vec<String> {
    let (element, steps) = match (kind, config.pointer(&pointer)) {
        (_, None | Some(Json::Null)) => return Vec::new(),
        (Kind::List(element) | Kind::Set(element), Some(Json::Array(all))) => {
            let indices = (0..all.len()).map(|index| index.to_string());
            (element, Vec::from_iter(indices))
        }
        (Kind::Map(element), Some(Json::Object(all))) => {
            let escaped = |key: &String| key.replace('~', "~0").replace('/', "~1");
            (element, Vec::from_iter(all.keys().map(escaped)))
        }
        _ => return vec![pointer],
    };
    let inside = |step: String| elements(element, format!("{pointer}/{step}"), config);
    steps.into_iter().flat_map(inside).collect()
}

/// The value as the provider sees it: an omitted argument has its default, or null.
fn with_defaults(kind: &Kind, value: &Json) -> Json {
    match (kind, value) {
        (Kind::Object(members), Json::Object(_)) => {
            let shown = members
                .iter()
                .filter(|(_, one)| one.presence != Presence::Constant);
            let completed = shown.map(|(name, one)| match (&value[name], default_of(one)) {
                (Json::Null, Some(default)) => (name.clone(), literal(default)),
                (own, _) => (name.clone(), with_defaults(&one.kind, own)),
            });
            Json::Object(completed.into_map())
        }
        (Kind::List(element) | Kind::Set(element), Json::Array(all)) => {
            all.iter().map(|one| with_defaults(element, one)).collect()
        }
        (Kind::Map(element), Json::Object(all)) => {
            let entries = all.iter();
            let entries = entries.map(|(key, one)| (key.clone(), with_defaults(element, one)));
            Json::Object(entries.into_map())
        }
        _ => value.clone(),
    }
}

/// The provider's default, or else the document's.
fn default_of(attribute: &Attribute) -> Option<&Literal> {
    match (&attribute.default, attribute.effective_reset()) {
        (Some(default), _) => Some(default),
        (None, Some(Reset::To(default))) => Some(default),
        (None, _) => None,
    }
}

fn literal(literal: &Literal) -> Json {
    match literal {
        Literal::String(text) => json!(text),
        Literal::Boolean(flag) => json!(flag),
        Literal::Number(text) | Literal::Json(text) => {
            serde_json::from_str(text).unwrap_or_default()
        }
    }
}

/// Adjusts the `members` of a page's example. Returns the rule that they still break, if there is one.
pub(super) fn satisfy_example<'r>(
    resource: &'r Resource,
    members: &mut Vec<Member>,
) -> Option<&'r Constraint> {
    if resource.constraints.is_empty() {
        return None;
    }
    let before = to_json(&Sample::Object(members.clone()));
    let Some(after) = satisfied(resource, &before, &|_| true) else {
        return broken(resource, &before);
    };
    for (name, attribute) in &resource.attributes {
        if after[name] != before[name] {
            members.retain(|member| member.name != *name);
            members.extend((!after[name].is_null()).then(|| Member {
                name: name.clone(),
                value: Some(to_sample(&attribute.kind, &after[name])),
            }));
        }
    }
    members.order_by(|a, b| a.name.cmp(&b.name));
    None
}

fn to_json(sample: &Sample) -> Json {
    match sample {
        Sample::Expression(text) => json!(format!("{EXPRESSION}{text}")),
        Sample::List(all) => all.iter().map(to_json).collect(),
        Sample::Map(all) => Json::from_iter(all.iter().map(|(key, one)| (key, to_json(one)))),
        Sample::Object(all) => Json::from_iter(
            (all.iter()).filter_map(|one| Some((&one.name, to_json(one.value.as_ref()?)))),
        ),
        single => single.to_json().unwrap_or_default(),
    }
}

fn to_sample(kind: &Kind, value: &Json) -> Sample {
    let element = match kind {
        Kind::List(element) | Kind::Set(element) | Kind::Map(element) => &**element,
        other => other,
    };
    match (kind, value) {
        (_, Json::Null) => Sample::Null,
        (_, Json::Bool(flag)) => Sample::Boolean(*flag),
        (_, Json::Number(number)) => Sample::Number(number.to_string()),
        (_, Json::String(text)) => match text.strip_prefix(EXPRESSION) {
            Some(expression) => Sample::Expression(expression.to_owned()),
            None => Sample::Text(text.clone()),
        },
        (_, Json::Array(all)) => {
            Sample::List(all.iter().map(|one| to_sample(element, one)).collect())
        }
        (Kind::Object(members), Json::Object(all)) => {
            let member = |(name, one): (&String, &Json)| Member {
                name: name.clone(),
                value: members.get(name).map(|own| to_sample(&own.kind, one)),
            };
            Sample::Object(all.iter().map(member).collect())
        }
        (_, Json::Object(all)) => {
            let entries = all.iter();
            let entries = entries.map(|(key, one)| (key.clone(), to_sample(element, one)));
            Sample::Map(entries.collect())
        }
    }
}
