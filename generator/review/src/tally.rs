//! Counts the resources that are reviewed, changed since, and proven on a real server.

use crate::decisions::{self, Managed, Shapes};
use crate::evidence::Document;
use crate::record::{Change, Comparison, Record};
use crate::row::Detail;
use crate::sheet::State;
use crate::spelling::count;
use gen_input::openapi::Api;
use gen_model::model::Provider;
use serde::Serialize;
use std::cell::OnceCell;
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
    /// Without `api`, only the model's decisions are compared. `proven` is left at 0.
    pub fn of(api: Option<&Api>, model: &Provider, record: &Record) -> Self {
        let (shapes, document) = (Shapes::default(), OnceCell::new());
        let mut tally = Self::default();
        for managed in Managed::all(model) {
            let Some(accepted) = record.of_resource(managed.name()) else {
                tally.add(State::Unreviewed);
                continue;
            };
            let decided = decisions::resource(managed, &shapes, Detail::Brief);
            let changes = match api {
                Some(api) => {
                    let document = document.get_or_init(|| Document::new(api, model));
                    Change::between(
                        accepted,
                        &document.resource_rows(managed, decided),
                        Comparison::Whole,
                    )
                }
                None => {
                    let rows = Vec::from_iter(decided.into_iter().map(|decided| decided.row));
                    Change::between(accepted, &rows, Comparison::Decisions)
                }
            };
            tally.add(if changes.is_empty() {
                State::Reviewed
            } else {
                State::Changed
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
