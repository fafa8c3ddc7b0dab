//! Counts the resources that are reviewed, changed since, and proven on a real server.

use crate::record::Record;
use crate::sheet::{SheetKind, State};
use crate::spelling::count;
use crate::standing::Standings;
use gen_model::model::Provider;
use serde::Serialize;
use std::collections::BTreeSet;
use std::fmt;

#[derive(Clone, Copy, Debug, Default, Serialize)]
pub struct Tally {
    pub resources: usize,
    /// Accepted, and the same since.
    pub reviewed: usize,
    pub changed: usize,
    pub proven: usize,
}

impl Tally {
    /// Compares the model's decisions with the record. `proven` is left at 0.
    pub fn of(model: &Provider, record: &Record, with_other_evidence: &BTreeSet<String>) -> Self {
        let mut tally = Self::default();
        for standing in Standings::of(model, record, with_other_evidence).types {
            if standing.kind == SheetKind::Resource {
                tally.add(standing.state);
            }
        }
        tally
    }

    pub(crate) fn add(&mut self, state: State) {
        self.resources += 1;
        match state {
            State::Reviewed => self.reviewed += 1,
            State::Changed => self.changed += 1,
            State::Unreviewed => {}
        }
    }

    pub fn is_complete(self) -> bool {
        self.reviewed == self.resources
    }
}

impl fmt::Display for Tally {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(
            f,
            "{} of {} reviewed, {} changed since their review, {} proven on a real server",
            self.reviewed,
            count(self.resources, "resource"),
            self.changed,
            self.proven
        )
    }
}
