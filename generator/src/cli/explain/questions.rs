//! `gen explain state.unawaited`: the row of the reference for the id of a question or a remark.

use crate::cli::pages::QUESTIONS;
use serde::Serialize;
use std::fmt;
use tfsdk_conventions::suggestion::{Suggestion, Value};

#[derive(Serialize)]
pub struct Meaning {
    id: &'static str,
    text: &'static str,
    /// The mapping keys that repair it; empty if there are none.
    repair: &'static str,
}

/// `id` may go on with an attribute, as in `secret.shown/md5`.
pub fn meaning(id: &str) -> Option<Meaning> {
    let kind = id.split('/').next()?;
    QUESTIONS.lines().find_map(|row| {
        let mut cells = row.strip_prefix("| `")?.split('|').map(str::trim);
        let mut ids = cells.next()?.split(", ").map(|id| id.trim_matches('`'));
        Some(Meaning {
            id: ids.find(|id| *id == kind)?,
            text: cells.next()?,
            repair: cells.next().unwrap_or_default(),
        })
    })
}

impl fmt::Display for Meaning {
    fn fmt(&self, out: &mut fmt::Formatter<'_>) -> fmt::Result {
        writeln!(out, "{}: {}.\n", self.id, self.text)?;
        if !self.repair.is_empty() {
            let keys = self.repair;
            writeln!(
                out,
                "Repair it with {keys}; `gen explain KEY` has examples."
            )?;
        }
        let reason = Value::object([("ID", "REASON".into())]);
        let line = Suggestion::at(["declined"]).set("NAME", Value::list([reason]));
        writeln!(
            out,
            "If the provider is right, dismiss it by its whole id with {line}."
        )
    }
}
