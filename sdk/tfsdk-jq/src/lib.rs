//! Runs the jq expressions of a mapping: pure functions from one JSON value to exactly one other.
//!
//! `jaq-core` parses and interprets them. The values and the library are ours, because those of `jaq-json` and `jaq-std`
//! cannot be limited, round decimals, and quote values in errors.
//!
//! | Module | Job |
//! | --- | --- |
//! | `budget` | Stops a run that takes too many steps, or too much memory or stack |
//! | `number`, `value`, `json` | Exact values, and their JSON text |
//! | `access`, `arithmetic` | Indexing, updates and operators |
//! | `library` | The functions that expressions can call |
//! | `pattern` | Regular expressions |
//! | `source`, `literals` | Compile an expression, and explain its mistakes |
//! | `condition`, `reads` | Judge arguments by an expression, and find the ones that it needs |
//! | `members` | Finds the arguments that a canonical form is about |
//!
//! Only `gen` and `tfsdk-rest` use this crate, so its items are no stable API.
#![doc(hidden)]

mod access;
mod arithmetic;
mod budget;
mod condition;
mod json;
mod library;
mod literals;
mod members;
mod number;
mod pattern;
mod reads;
mod source;
#[cfg(test)]
mod tests;
mod value;

pub use condition::Verdict;
pub use reads::Reads;
pub use source::Mistake;

use budget::{Machine, Metered};
use jaq_core::{Ctx, Error, Filter, Vars};
use std::collections::BTreeMap;
use std::sync::{Arc, Mutex, PoisonError};
use value::Val;

/// The variables of every expression, in the order in which [`Program::run`] takes their values.
pub const VARIABLES: [&str; 3] = ["$plan", "$prior", "$current"];

const INVALID: &str = "its input is not valid JSON";

/// A compiled expression.
pub struct Program {
    source: String,
    filter: Filter<Machine>,
    outline: source::Outline,
    reads: Reads,
}

/// The result of a run.
#[derive(Clone, Debug)]
pub struct Output {
    /// As JSON text.
    pub json: String,
    /// Whether the expression has found a collection in its input, or has tested for one with `has`. Otherwise an empty
    /// result may only mean that the input had an unexpected shape.
    pub has_found_collection: bool,
}

impl Program {
    /// Compiles `source`, once for the process.
    pub fn compile(source: &str) -> Result<Arc<Self>, Mistake> {
        static COMPILED: Mutex<BTreeMap<String, Arc<Program>>> = Mutex::new(BTreeMap::new());
        let mut compiled = COMPILED.lock().unwrap_or_else(PoisonError::into_inner);
        if let Some(known) = compiled.get(source) {
            return Ok(known.clone());
        }
        let text = source.to_owned();
        let program = budget::isolated(0, move || {
            let (filter, outline) = source::compile(&text)?;
            Ok(Arc::new(Self {
                reads: Reads::of(&text),
                source: text,
                filter,
                outline,
            }))
        });
        let program = program.unwrap_or_else(|why| Err(Mistake::general(&why)))?;
        compiled.insert(source.to_owned(), Arc::clone(&program));
        Ok(program)
    }

    /// Whether the expression has `variable`, which is one of [`VARIABLES`].
    pub fn names(&self, variable: &str) -> bool {
        self.outline.variables.contains(variable)
    }

    /// The parts of the input and of the variables that a run may read.
    pub fn reads(&self) -> &Reads {
        &self.reads
    }

    /// Whether the expression begins with `. //`, and so expects null.
    pub fn has_default(&self) -> bool {
        self.outline.has_default
    }

    /// Runs the expression on `input`. It and the values of the [`VARIABLES`] are JSON texts.
    ///
    /// # Errors
    /// A clause such as "it has no result". It never has a value, which might be a secret.
    pub fn run(self: &Arc<Self>, input: String, variables: [String; 3]) -> Result<Output, String> {
        let program = Arc::clone(self);
        let bytes = input.len() + variables.iter().map(String::len).sum::<usize>();
        budget::isolated(bytes, move || {
            let variables: Option<_> = variables.iter().map(|text| json::parse(text)).collect();
            program.evaluate(&input, variables.ok_or(INVALID)?)
        })?
    }

    fn evaluate(&self, input: &str, variables: Vec<Val>) -> Result<Output, String> {
        if !self.outline.may_build_endless_path() {
            budget::lift_path_limit();
        }
        let input = json::parse_input(input).ok_or(INVALID)?;
        input.note_if_input_array();

        let context = Ctx::<Machine>::new(Metered::new(&self.filter.lut), Vars::new(variables));
        let mut results = self.filter.id.run((context, input)).map(|result| {
            result.map_err(|exception| match exception.get_err() {
                Ok(error) => self.describe(error),
                Err(_) => "it has stopped without a result".to_owned(),
            })
        });
        let result = results.next().ok_or("it has no result")??;
        if results.next().transpose()?.is_some() {
            return Err("it has more than one result; collect them with `[...]`".to_owned());
        }
        Ok(Output {
            json: json::text(&result),
            has_found_collection: budget::has_found_collection(),
        })
    }

    /// The message of `error(...)` is shown only if the expression spells it out.
    fn describe(&self, error: Error<Val>) -> String {
        let types_only = error.to_string();
        match error.into_val() {
            Val::String(text) if *text == types_only => types_only,
            Val::String(text) if self.source.contains(&json::quoted(&text)) => text.to_string(),
            _ => format!("it has raised an error with {types_only}"),
        }
    }
}
