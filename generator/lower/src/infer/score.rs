//! Scores the operations that compete to be a resource's create, read, update or delete, and records why one won.

use crate::model::{Fact, Reason};
use crate::openapi::Api;
use std::cmp::Reverse;
use tfsdk_conventions::collections::OrderBy;

/// An operation with its points, and an explanation of each term.
#[derive(Clone, Debug)]
pub struct Scored {
    pub index: usize,
    pub rule: &'static str,
    pub points: i32,
    terms: Vec<String>,
}

impl Scored {
    pub fn new(index: usize, rule: &'static str, points: i32, because: &str) -> Self {
        Self {
            index,
            rule,
            points,
            terms: vec![format!("{because} ({points})")],
        }
    }

    pub fn is(&self, fact: Fact) -> bool {
        self.rule == fact.rule()
    }

    /// Adds `points` if the term `applies`.
    pub fn with(mut self, applies: bool, points: i32, because: &str) -> Self {
        if applies {
            self.points += points;
            self.terms.push(format!("{because} ({points:+})"));
        }
        self
    }
}

/// The best first. Equal scores keep their order.
pub fn ranked(all: impl IntoIterator<Item = Scored>) -> Vec<Scored> {
    let mut all = Vec::from_iter(all);
    all.order_by_key(|one| Reverse(one.points));
    all
}

/// The first of `ranked`. Its score and those of the runners-up are added to `reasons`.
pub fn winner(api: &Api, ranked: &[Scored], reasons: &mut Vec<Reason>) -> Option<usize> {
    let best = ranked.first()?;
    let scores = ranked.iter().map(|one| {
        let call = api.operations[one.index].call();
        format!("`{call}` scores {}: {}", one.points, one.terms.join(", "))
    });
    let because = Vec::from_iter(scores).join("; runner-up ");
    reasons.push(super::reason(best.rule, because));
    Some(best.index)
}
