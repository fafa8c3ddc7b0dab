//! Counts the resources that are reviewed, changed since, and proven on a real server.

use crate::behaviour::{Behaviour, Parts};
use crate::decisions::{self, Managed, Shapes};
use crate::evidence::Document;
use crate::record::{Change, Record};
use crate::row::Detail;
use crate::sheet::State;
use crate::spelling::count;
use gen_input::openapi::Api;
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

/// The type names of the accepted resources of which the document now says something else. A command that generates
/// frees the document before its model is complete, so it asks this first.
pub fn with_other_evidence(api: &Api, model: &Provider, record: &Record) -> BTreeSet<String> {
    let (shapes, document) = (Shapes::default(), Document::new(api, model));
    let differs = |managed: &Managed<'_>| {
        record.of_resource(managed.name()).is_some_and(|accepted| {
            let decided = decisions::resource(*managed, &shapes, Detail::Brief);
            let rows = document.resource_rows(*managed, decided);
            let changes = Change::between(accepted, &rows, Parts::new());
            changes.iter().any(|change| change.is_of_evidence)
        })
    };
    let changed = Managed::all(model).filter(differs);
    changed
        .map(|managed| managed.type_name.to_owned())
        .collect()
}

impl Tally {
    /// Compares the model's decisions with the record. `proven` is left at 0.
    pub fn of(model: &Provider, record: &Record, with_other_evidence: &BTreeSet<String>) -> Self {
        let (shapes, behaviour) = (Shapes::default(), Behaviour::new(model));
        let mut tally = Self::default();
        for managed in Managed::all(model) {
            let Some(accepted) = record.of_resource(managed.name()) else {
                tally.add(State::Unreviewed);
                continue;
            };
            let decided = decisions::resource(managed, &shapes, Detail::Brief);
            let rows = Vec::from_iter(decided.into_iter().map(|decided| decided.row));
            let has_changed = with_other_evidence.contains(managed.type_name)
                || Change::between(accepted, &rows, behaviour.of_resource(managed))
                    .iter()
                    .any(|change| change.decision);
            tally.add(if has_changed {
                State::Changed
            } else {
                State::Reviewed
            });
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
