//! Holds what the live test has learned about a resource's sample values from the server's rejections.

use super::Format;
use crate::plan::Companions;
use serde_json::Value as Json;
use std::collections::BTreeMap;

/// Changes to a resource's sample values, made after the server rejected some.
#[derive(Clone, Debug, Default)]
pub struct Adjustments {
    /// The index in [`STYLES`](crate::plan::names::STYLES).
    pub style: usize,
    /// Optional arguments that the server asked for.
    pub added: Vec<String>,
    /// The rejected create that has named each of `added`.
    pub demands: BTreeMap<String, Demand>,
    /// Values that the server listed as allowed, by argument.
    pub values: BTreeMap<String, Json>,
    /// The same for updates.
    pub samples: BTreeMap<String, Json>,
    /// The formats that the server asked for, by argument.
    pub formats: BTreeMap<String, Format>,
    /// Whether the smallest configuration has optional texts too.
    pub needs_texts: bool,
    /// Whether optional texts are left out of every create.
    pub is_bare: bool,
    /// Whether no optional argument is added for the marker alone.
    pub is_unmarked: bool,
    /// Flags that only one object may have, so that setting them would change somebody else's.
    pub exclusive: Vec<String>,
    /// The arguments and values with which a create was not sent, because somebody else's object has them.
    pub avoided: Vec<(String, Json)>,
    /// Those of the arguments that would otherwise be left at their default.
    pub avoided_defaults: Vec<String>,
    /// Whether a second object with the values in their place has been tried.
    pub has_tried_twin: bool,
    /// The values of somebody else's objects for an argument that is a key, or may be that of a documented upsert.
    pub taken: Vec<(String, Json)>,
    /// By the argument that the server took only with them.
    pub companions: BTreeMap<String, Companions>,
}

/// A create that the server has rejected for an optional argument.
#[derive(Clone, Debug)]
pub struct Demand {
    /// Whether it had null for the argument, so that a create without it may still work.
    pub sent_null: bool,
    /// Whether the error requires the argument without a condition or an alternative.
    pub is_outright: bool,
    /// The request and its response, for the report.
    pub evidence: String,
}

impl Adjustments {
    /// What the server has rejected before it was given the argument.
    pub fn rejected(&self, path: &str, subject: &str) -> String {
        match self.demands.get(path) {
            Some(demand) if demand.sent_null => format!("a create with null for {subject}"),
            _ => format!("a create without {subject}"),
        }
    }
}
