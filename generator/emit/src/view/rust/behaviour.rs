//! Prints what a type does beyond sending its requests: its expressions and error checks, its further requests, the reads of its
//! tasks, and how it writes.

use super::expression::{Expression, atom, call, slice, source_code, string, tuple, with_list};
use crate::model::{Expressions, Poll, Resource, Switch, Switched, Then, ThenRole, When};

/// The operations of the API that a resource does not use, and that its messages mention.
#[derive(Clone, Copy, Default)]
pub struct Unused<'a> {
    pub updates: Option<&'a String>,
    pub deactivation: Option<&'a String>,
}

/// Appends all of that to the `Binding` of `resource`.
pub fn binding(mut chain: Expression, resource: &Resource, unused: Unused<'_>) -> Expression {
    chain = with_polls(chain, &resource.polls);
    chain = with_expressions(chain, &resource.expressions());
    for (is_on, method) in [
        (resource.refreshes_from_list, "refreshed_from_list"),
        (resource.writes.keeps_omitted, "keeping_omitted"),
        (!resource.writes.is_exact(), "inexact_writes"),
    ] {
        if is_on {
            chain = chain.method(method, []);
        }
    }
    if let Some(limit) = resource.writes.max_properties {
        chain = chain.method("max_properties", [atom(limit.to_string())]);
    }
    let read_only = resource.writes.read_only.iter().map(|one| string(one));
    chain = with_list(chain, "read_only", read_only.collect());
    for (method, operations) in [
        ("unused_updates", unused.updates),
        ("deactivation", unused.deactivation),
    ] {
        if let Some(operations) = operations {
            chain = chain.method(method, [string(operations)]);
        }
    }
    chain
}

pub fn with_expressions(chain: Expression, expressions: &Expressions) -> Expression {
    let all = expressions.iter();
    let all = all.map(|(place, source)| tuple([string(place), source_code(source)]));
    with_list(chain, "expressions", all.collect())
}

pub fn with_polls(chain: Expression, polls: &[Poll]) -> Expression {
    with_list(
        chain,
        "polls",
        polls.iter().map(super::operation::poll).collect(),
    )
}

pub fn further_request(then: &Then) -> Expression {
    let operation = super::operation::operation;
    match &then.role {
        ThenRole::FollowUp => {
            let builder = match then.when {
                When::Create => "after_create",
                When::Update => "after_update",
                When::Either => "after_either",
                When::BeforeDelete => "before_delete",
                When::Delete => "after_delete",
            };
            call(builder, [operation(&then.call)])
        }
        ThenRole::Switch(effect) => switch(then.when, operation(&then.call), effect),
        ThenRole::Read(supplied) => call(
            "further_read",
            [operation(&then.call), super::attribute::texts(supplied)],
        ),
        ThenRole::Member => call("member_edit", [operation(&then.call)]),
    }
}

fn switch(when: When, operation: Expression, switch: &Switch) -> Expression {
    let pair = |(address, value): (&String, &Switched)| {
        let value = match value {
            Switched::To(constant) => call("Switched::To", [string(constant)]),
            Switched::Null => atom("Switched::Null"),
            Switched::Configured => atom("Switched::Configured"),
        };
        tuple([string(address), value])
    };
    let sets = slice(switch.sets.iter().map(pair).collect());
    let requires = slice(switch.requirements().map(pair).collect());
    call(
        "switch",
        [atom(format!("When::{when:?}")), operation, sets, requires],
    )
}
