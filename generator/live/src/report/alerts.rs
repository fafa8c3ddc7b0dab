//! Prints a failure with its evidence while the test of its type goes on. One that several types share is printed once.

use super::Problem;
use super::presenter::Presenter;
use crate::outcome::{Cause, Failure, Step};
use crate::server::Server;
use std::cell::RefCell;
use std::collections::{BTreeMap, BTreeSet};

/// The report has the further failures of a type.
const MOST_OF_ONE_TYPE: usize = 3;

pub struct Alerts<'a> {
    announce: Option<&'a dyn Fn(&str)>,
    /// Each cause, with its argument, or else with the response or the message.
    shown: RefCell<BTreeSet<(Cause, String)>>,
    /// By type name.
    counts: RefCell<BTreeMap<String, usize>>,
}

impl<'a> Alerts<'a> {
    pub fn new(announce: Option<&'a dyn Fn(&str)>) -> Self {
        Self {
            announce,
            shown: RefCell::default(),
            counts: RefCell::default(),
        }
    }

    pub fn add_failure(&self, server: &Server, type_name: &str, step: Step, failure: &Failure) {
        let presenter = Presenter { server };
        self.add(presenter, type_name, step, &presenter.problem(failure));
    }

    pub(super) fn add(&self, presenter: Presenter, type_name: &str, step: Step, problem: &Problem) {
        let subject = match (&problem.attribute, &problem.response) {
            (Some(path), _) => path.clone(),
            (None, Some(response)) if problem.is_rejection => presenter.without_markers(response),
            (None, _) => presenter.without_markers(&problem.detail),
        };
        // The verdict names the parent, whose own test has the evidence.
        if problem.cause == Cause::Parent
            || self.count(type_name) >= MOST_OF_ONE_TYPE
            || !self.shown.borrow_mut().insert((problem.cause, subject))
        {
            return;
        }
        *self
            .counts
            .borrow_mut()
            .entry(type_name.to_owned())
            .or_default() += 1;
        self.announce(&format!("FAIL {type_name}: {step}"));
        for line in problem.brief_evidence() {
            self.announce(&format!("  {line}"));
        }
    }

    /// How many failures of the type have been printed.
    pub(super) fn count(&self, type_name: &str) -> usize {
        self.counts.borrow().get(type_name).copied().unwrap_or(0)
    }

    pub(super) fn announce(&self, line: &str) {
        if let Some(announce) = self.announce {
            announce(line);
        }
    }
}
