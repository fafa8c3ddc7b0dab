//! The phrases about an object's steps: conflicts, follow-up requests, waits, absence, replacement and the destroy.

use super::attributes::{is_unread, replacements};
use super::requests::{reads_first, requests};
use super::{Claim, Meaning, Verdict, each};
use crate::sweep::claims::history::{Exchange, Step};
use crate::sweep::claims::subject::Probe;
use crate::sweep::claims::values::{at, find, scalars};
use serde_json::Value as Json;
use std::collections::BTreeSet;
use tfsdk_testing::Action;

pub(super) const CREATE: &[Meaning] = &[
    ("nothing is awaited", |claim| {
        Some(!polls_task(claim) && !polls_object(&claim.history.applies[0]))
    }),
    ("only a task that a 202 links to is awaited", |claim| {
        Some(polls_task(claim))
    }),
    ("fails if the object exists", refuses_duplicate),
    ("reads first, and fails if the object exists", |claim| {
        Some(reads_first(claim)? && refuses_duplicate(claim)?)
    }),
    ("adopts an object that exists", |claim| {
        each(&claim.history.duplicate, |step| {
            step.error.is_none() && step.first(&claim.row.text).is_none()
        })
    }),
];

pub(super) const DESTROY: &[Meaning] = &[
    ("sends nothing: the object stays on the server", |claim| {
        let destroy = &claim.history.destroy;
        Some(destroy.exchanges.is_empty() && destroy.states[1].is_null())
    }),
    ("fails, and the object stays on the server", |claim| {
        Some(is_refused(&claim.history.destroy))
    }),
    ("updates the object to % = %", |claim| {
        let value: Json = serde_json::from_str(claim.parts[1]).unwrap();
        Some(claim.history.destroy.stored[1][claim.parts[0]] == value)
    }),
    ("only while % is false", |claim| {
        let destroy = &claim.history.destroy;
        Some(destroy.states[0][claim.parts[0]] == is_refused(destroy))
    }),
];

pub(super) const THEN: &[Meaning] = &[
    ("after the create, and in an update", |claim| {
        is_sent_only_in(claim, &[Action::Create, Action::Update])
    }),
    ("after the create", |claim| {
        is_sent_only_in(claim, &[Action::Create])
    }),
    ("in an update", |claim| {
        is_sent_only_in(claim, &[Action::Update])
    }),
    ("before the delete", |claim| {
        are_in_order(claim, [&claim.row.text, claim.sheet.text("destroy")])
    }),
    ("after the delete", |claim| {
        are_in_order(claim, [claim.sheet.text("destroy"), &claim.row.text])
    }),
    ("after each read, for %", |claim| {
        Some(claim.history.refresh.first(&claim.row.text).is_some())
    }),
    ("only if its arguments change", is_sent_for_changes),
    ("for single elements of %", |claim| {
        each(requests(claim), |(step, _)| step.changes(claim.parts[0]))
    }),
    ("{%} is %.%", has_element_in_path),
    (
        "by the attributes, at %{id}/editors/{%.%}",
        has_element_in_path,
    ),
    ("sets % to %", |claim| {
        each(requests(claim), |(_, sent)| {
            sent.response[claim.parts[0]] == claim.parts[1]
        })
    }),
    ("skipped if a read shows that already", |claim| {
        let effect = claim.row.parts("sets % to %")?;
        each(requests(claim), |(step, _)| {
            step.stored[0][effect[0]] != effect[1]
        })
    }),
];

pub(super) const WAIT: &[Meaning] = &[
    ("after %: polls the object's %", awaits_steps),
    (
        "after create: polls the task at the URL in the header Operation-Location",
        |claim| Some(polls_task(claim)),
    ),
    ("its state is in %", |claim| {
        let last = claim.history.applies[0]
            .exchanges
            .iter()
            .rfind(|sent| is_task(sent))?;
        Some(last.response[claim.parts[0]] == claim.row.parts("done: %")?[0])
    }),
    ("done: %", awaits_steps),
    ("also after their `then` requests", |claim| {
        awaits(claim, &["create", "update"], "then")
    }),
    ("also after a switch before the delete", |claim| {
        awaits(claim, &["destroy"], "then")
    }),
];

pub(super) const GONE: &[Meaning] = &[
    ("no value of the object means gone", |claim| {
        each(claim.history.gone.as_ref()?, |probe| {
            probe.status != 200 || probe.sign == "a list without it"
        })
    }),
    ("for the delete: %", |claim| {
        Some(are_named(&claim.history.deleted, claim.parts[0]))
    }),
    ("4%", |claim| {
        let signs = format!("4{}", claim.parts[0]);
        Some(are_named(claim.history.gone.as_ref()?, &signs))
    }),
];

pub(super) const CONSEQUENCES: &[Meaning] = &[
    ("%: a change %", has_effect),
    ("%: the change that its row names %", has_effect),
    (
        "%: never read back, so no drift shows and an import lacks the value",
        |claim| {
            each(
                claim.parts[0]
                    .split(", ")
                    .filter_map(|address| is_unread(claim, address)),
                |holds| holds,
            )
        },
    ),
    ("{%}", is_imported),
    ("a singleton, without an id", is_imported),
];

pub(super) fn is_task(sent: &Exchange) -> bool {
    sent.is("GET /chores/{chore}")
}

fn polls_task(claim: &Claim<'_>) -> bool {
    claim.history.applies[0].exchanges.iter().any(is_task)
}

/// Whether a read that shows a busy object is repeated.
pub(super) fn polls_object(step: &Step) -> bool {
    step.exchanges.windows(2).any(|pair| {
        let is_busy = scalars(find(&pair[0].response, "phase")).contains("busy");
        is_busy && !pair.iter().any(Exchange::is_write)
    })
}

fn is_refused(step: &Step) -> bool {
    step.error.is_some() && step.writes().next().is_none()
}

fn refuses_duplicate(claim: &Claim<'_>) -> Verdict {
    each(&claim.history.duplicate, is_refused)
}

/// A destroy may have a row of its own for the same operation.
fn is_sent_only_in(claim: &Claim<'_>, actions: &[Action]) -> Verdict {
    let steps = requests(claim)
        .into_iter()
        .filter(|(step, _)| !step.did(Action::Delete));
    each(steps, |(step, _)| {
        actions.iter().any(|action| step.did(*action))
    })
}

fn are_in_order(claim: &Claim<'_>, operations: [&str; 2]) -> Verdict {
    let exchanges = &claim.history.destroy.exchanges;
    let [first, second] =
        operations.map(|operation| exchanges.iter().position(|sent| sent.is(operation)));
    Some(first.is_some() && first < second)
}

fn is_sent_for_changes(claim: &Claim<'_>) -> Verdict {
    let body = claim.row.parts("sends %")?[0];
    each(requests(claim), |(step, _)| {
        let mut arguments = body.split([',', ' ', '{', '}']);
        arguments.any(|name| {
            step.changes(name) || at(&step.states[0], name) != at(&step.states[1], name)
        })
    })
}

fn has_element_in_path(claim: &Claim<'_>) -> Verdict {
    each(requests(claim), |(step, sent)| {
        let [before, after] = step.configured(claim.parts[1]);
        let elements = if claim.parts[2] == "added" {
            &after - &before
        } else {
            &before - &after
        };
        elements
            .iter()
            .any(|element| sent.request.path().ends_with(element.as_str()))
    })
}

fn awaits_steps(claim: &Claim<'_>) -> Verdict {
    let steps = claim.row.subject.split(", ");
    each(
        steps.filter_map(|step| awaits(claim, &[step], step)),
        |holds| holds,
    )
}

/// Whether in these `steps`, reads follow each write of a row with this `label` until one shows that it is done.
fn awaits(claim: &Claim<'_>, steps: &[&str], label: &str) -> Verdict {
    let field = claim.row.parts("after %: polls the object's %")?[1];
    let done = claim.row.parts("done: %")?[0];
    let mut verdicts = Vec::new();
    for step in steps.iter().flat_map(|step| claim.history.occasions(step)) {
        for run in step.exchanges.chunk_by(|_, next| !next.is_write()) {
            let is_meant = claim.sheet.labelled(label).any(|row| run[0].is(&row.text));
            if run[0].is_write() && is_meant {
                verdicts.push(
                    run[1..]
                        .iter()
                        .any(|read| scalars(find(&read.response, field)).contains(done)),
                );
            }
        }
    }
    each(verdicts, |holds| holds)
}

fn are_named(probes: &[Probe], signs: &str) -> bool {
    BTreeSet::from_iter(probes.iter().map(|probe| probe.sign))
        == BTreeSet::from_iter(signs.split(", "))
}

fn has_effect(claim: &Claim<'_>) -> Verdict {
    let addresses = claim.parts[0].split(", ");
    let is_for_any_change = claim
        .row
        .says(&[format!("{}: a change %", claim.parts[0]).as_str()]);
    if is_for_any_change
        && !addresses
            .clone()
            .all(|address| claim.sheet.says_of(address, &["replaces"]))
    {
        return Some(false);
    }
    each(
        addresses.flat_map(|address| replacements(claim, address)),
        |step| {
            let begins_with = |label: &str| {
                step.writes()
                    .next()
                    .is_some_and(|sent| sent.is(claim.sheet.text(label)))
            };
            let is_replaced = step.did(Action::Replace);
            match claim.parts[1] {
                "destroys the object and creates another" => {
                    is_replaced && step.first(claim.sheet.text("destroy")).is_some()
                }
                "abandons the object and creates another" => is_replaced && begins_with("create"),
                "resets the object and creates another" => is_replaced && begins_with("update"),
                "fails, as the object cannot be destroyed" => is_refused(step),
                _ => false,
            }
        },
    )
}

fn is_imported(claim: &Claim<'_>) -> Verdict {
    let import = &claim.history.import;
    Some(import.error.is_none() && import.states[1]["name"] == import.stored[1]["name"])
}
