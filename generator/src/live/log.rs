//! What a run has observed, from which `--replay` derives the same entries without a server.

use super::Context;
use super::fix::Fixer;
use super::search;
use super::table::Table;
use serde::{Deserialize, Serialize};

const FORMAT: u32 = 1;

#[derive(Debug, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Log {
    format: u32,
    pub token: String,
    events: Vec<Event>,
}

#[derive(Clone, Debug, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Event {
    pub resource: String,
    pub observed: Observed,
}

#[derive(Clone, Debug, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum Observed {
    Search(Vec<gen_search::Entry>),
    Experiment(Box<Table>),
    /// The server has rejected the provider's create with the entries for the attributes.
    Rejection,
    /// The provider could not create and destroy an object with the entries of the search.
    Failure,
}

impl Log {
    /// # Errors
    /// Malformed text, or another format.
    pub fn parse(text: &str) -> Result<Self, String> {
        let log: Self = serde_json::from_str(text).map_err(|error| error.to_string())?;
        match (log.format, log.token.len()) {
            (FORMAT, super::TOKEN_LENGTH..) => Ok(log),
            (FORMAT, _) => Err("its `token` does not identify its objects".to_owned()),
            (other, _) => Err(format!(
                "it has format {other}, and this version reads format {FORMAT}"
            )),
        }
    }

    /// The run's log as text, with a pseudonym for each secret.
    pub(super) fn text(context: &Context) -> String {
        let log = Self {
            format: FORMAT,
            token: context.server.token.clone(),
            events: context.events(),
        };
        let value = serde_json::to_value(log).unwrap_or_default();
        format!("{:#}\n", context.server.disguise(value))
    }

    /// Draws the conclusions of the run again.
    ///
    /// # Errors
    /// The log belongs to another document or mapping.
    pub(super) fn replay(&self, context: &Context, fixer: &mut Fixer) -> Result<(), String> {
        for Event { resource, observed } in &self.events {
            if !fixer.analysis.model.resources.contains_key(resource) {
                return Err(format!(
                    "the log has `{resource}`, and the provider does not"
                ));
            }
            match observed {
                Observed::Search(entries) => search::replay(context, fixer, resource, entries)?,
                Observed::Experiment(table) => drop(fixer.fix(resource, table)),
                Observed::Rejection => drop(fixer.withdraw(resource)),
                Observed::Failure => drop(fixer.take_back(resource)),
            }
        }
        Ok(())
    }
}
