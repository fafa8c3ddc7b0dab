//! One jq expression of the mapping, and the JSON of its variables. Only the feature `jq` can declare one.

use super::{Json, Known};
use crate::declaration::Attribute;
use crate::failure::Failure;
use crate::wire::request::{Content, Decision};
use tfsdk::Value;
use tfsdk_conventions::collections::IntoMap;

pub(super) const PLAN: &str = "$plan";
pub(super) const PRIOR: &str = "$prior";
pub(super) const CURRENT: &str = "$current";

#[derive(Clone, Copy, Debug)]
pub(super) struct Expression {
    /// Where the mapping has it, such as `update.to`.
    pub key: &'static str,
    pub source: &'static str,
}

/// What the variables of an expression stand for.
#[derive(Clone, Copy, Debug)]
pub(super) struct Variables<'a> {
    pub attributes: &'static [Attribute],
    pub known: Known<'a>,
    /// The values of the request's parameters, which have the id of a new object before any plan has.
    pub arguments: &'a Value,
    /// `None` if the object was not read.
    pub current: Option<&'a Json>,
}

pub(super) struct Evaluated {
    pub json: Json,
    /// Whether an empty result comes from a collection in the input.
    pub has_found_collection: bool,
}

impl Expression {
    pub fn is_pure_function(self) -> bool {
        ![PLAN, PRIOR, CURRENT].iter().any(|name| self.names(name))
    }

    pub fn uses_current(self) -> bool {
        self.names(CURRENT)
    }

    /// Whether it reads `property` of `$current`, at any depth.
    pub fn takes_from_current(self, property: &str) -> bool {
        let paths = self.paths_in(CURRENT);
        paths
            .iter()
            .any(|path| path.last().is_some_and(|last| last == property))
    }

    pub fn takes_all_of_current(self) -> bool {
        self.paths_in(CURRENT).iter().any(Vec::is_empty)
    }

    /// Whether its text has the name of `property` as a whole word.
    pub fn mentions(self, property: &str) -> bool {
        let is_in_word = |sign: char| sign.is_alphanumeric() || sign == '_';
        self.source.match_indices(property).any(|(start, _)| {
            !self.source[..start].ends_with(is_in_word)
                && !self.source[start + property.len()..].starts_with(is_in_word)
        })
    }

    pub fn evaluate(self, input: &Json, variables: Variables<'_>) -> Result<Evaluated, Failure> {
        let current = match variables.current {
            None if self.names(CURRENT) => {
                return Err(self.failure("`$current` is not available for this request"));
            }
            current => current.filter(|_| self.names(CURRENT)),
        };
        // It may run for each element of a list, so it gets only the attributes that it reads.
        let plan = (self.names(PLAN)).then(|| variables.plan(&self.paths_in(PLAN)));
        let prior = variables.known.prior.value();
        let prior = (self.names(PRIOR)).then(|| json(&narrowed(prior, &self.paths_in(PRIOR))));
        let texts = [plan.as_ref(), prior.as_ref(), current];
        let texts = texts.map(|json| json.unwrap_or(&Json::Null).to_string());
        let (text, has_found_collection) =
            (self.run(input.to_string(), texts)).map_err(|why| self.failure(&why))?;
        let json =
            Json::parse(&text).map_err(|error| self.failure(&format!("its result is {error}")))?;
        Ok(Evaluated {
            json,
            has_found_collection,
        })
    }

    pub fn apply(self, input: &Json, variables: Variables<'_>) -> Result<Json, Failure> {
        Ok(self.evaluate(input, variables)?.json)
    }

    /// Converts an attribute's value. Null and an absent property stay as they are, unless the expression has a default.
    pub fn convert(
        self,
        value: Option<Json>,
        variables: Variables<'_>,
    ) -> Result<Option<Json>, Failure> {
        let input = value.as_ref().unwrap_or(&Json::Null);
        if input.is_null() && !self.has_default() {
            return Ok(value);
        }
        let result = self.apply(input, variables)?;
        Ok((value.is_some() || !result.is_null()).then_some(result))
    }

    pub fn failure(self, why: &str) -> Failure {
        Failure::new(format!(
            "The expression at `{}` in the provider's mapping failed: {why}.",
            self.key
        ))
        .or_advise(
            "If the configuration is not the cause, report this to the provider's maintainer.",
        )
    }
}

#[cfg(feature = "jq")]
impl Expression {
    pub fn names(self, variable: &str) -> bool {
        tfsdk_jq::Program::compile(self.source).is_ok_and(|program| program.names(variable))
    }

    /// The parts of `variable` that it may read. An empty path stands for all of it.
    fn paths_in(self, variable: &str) -> Vec<Vec<String>> {
        let program = tfsdk_jq::Program::compile(self.source);
        program.map_or(Vec::new(), |program| {
            program.reads().of_variable(variable).to_vec()
        })
    }

    fn has_default(self) -> bool {
        tfsdk_jq::Program::compile(self.source).is_ok_and(|program| program.has_default())
    }

    fn run(self, input: String, variables: [String; 3]) -> Result<(String, bool), String> {
        let program = tfsdk_jq::Program::compile(self.source).map_err(|mistake| mistake.message)?;
        let output = program.run(input, variables)?;
        Ok((output.json, output.has_found_collection))
    }
}

#[cfg(not(feature = "jq"))]
impl Expression {
    pub fn names(self, _: &str) -> bool {
        false
    }

    fn paths_in(self, _: &str) -> Vec<Vec<String>> {
        Vec::new()
    }

    fn has_default(self) -> bool {
        false
    }

    fn run(self, _: String, _: [String; 3]) -> Result<(String, bool), String> {
        Err("the provider was built without the feature `jq`".to_owned())
    }
}

impl Variables<'_> {
    /// The plan with the write-only values. A data source has only its arguments.
    fn plan(self, paths: &[Vec<String>]) -> Json {
        let [config, plan, prior] = &self.known.values().map(|object| narrowed(object, paths));
        if plan.is_null() {
            return json(config);
        }
        let decision = Decision::of(self.attributes, Content::update(config, plan, prior));
        let members = decision.wanted().as_object().into_iter().flatten();
        let members = members.map(|(name, value)| {
            let known = self
                .arguments
                .attribute(name)
                .filter(|_| value.is_unknown());
            (name.clone(), json(known.unwrap_or(value)))
        });
        members.collect()
    }
}

/// `object` with only the attributes at which `paths` begin.
fn narrowed(object: &Value, paths: &[Vec<String>]) -> Value {
    let names: Option<Vec<&String>> = paths.iter().map(|path| path.first()).collect();
    let Some((names, attributes)) = names.zip(object.as_object()) else {
        return object.clone();
    };
    let read = attributes.iter().filter(|(name, _)| names.contains(name));
    Value::Object(
        read.map(|(name, value)| (name.clone(), value.clone()))
            .into_map(),
    )
}

/// As Terraform's `jsonencode` writes it. An unknown value is null.
pub(super) fn json(value: &Value) -> Json {
    #[cfg(all(test, feature = "jq"))]
    work::count();
    match value.undynamic() {
        Value::Bool(value) => Json::Bool(*value),
        Value::Number(number) => Json::Number(number.clone()),
        Value::String(text) => Json::String(text.clone()),
        all @ (Value::List(_) | Value::Set(_)) => {
            Json::Array(crate::value::elements(all).iter().map(json).collect())
        }
        Value::Map(all) | Value::Object(all) => {
            let members = all
                .iter()
                .map(|(name, member)| (name.clone(), json(member)));
            members.collect()
        }
        _ => Json::Null,
    }
}

/// Counts the values that are visited for expressions.
#[cfg(all(test, feature = "jq"))]
pub(super) mod work {
    use std::cell::Cell;

    thread_local!(static VALUES: Cell<usize> = const { Cell::new(0) });

    pub fn count() {
        VALUES.set(VALUES.get() + 1);
    }

    pub fn during(run: impl FnOnce()) -> usize {
        VALUES.set(0);
        run();
        VALUES.get()
    }
}
