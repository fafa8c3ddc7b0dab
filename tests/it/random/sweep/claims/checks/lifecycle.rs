//! The phrases about an object's steps: conflicts, waits, absence, replacement and the destroy.

use super::attributes::{is_unread, replacements};
use super::requests::reads_first;
use super::{Claim, Meaning, Verdict, each};
use crate::random::sweep::claims::history::{Exchange, Step};
use crate::random::sweep::claims::subject::Probe;
use crate::random::sweep::claims::values::{at, find, scalars};
use serde_json::Value as Json;
use std::collections::BTreeSet;
use tfsdk_testing::Action;

pub(super) const CREATE: &[Meaning] = &[
    ("does not wait after create", |claim| {
        Some(!polls_task(claim) && !polls_object(&claim.history.applies[0]))
    }),
    (
        "waits only if a 202 response links to a background task",
        |claim| Some(polls_task(claim)),
    ),
    ("fails if the object exists", refuses_duplicate),
    (
        "checks for an existing object first, and fails if there is one",
        |claim| Some(reads_first(claim)? && refuses_duplicate(claim)?),
    ),
    ("adopts the object if it exists already", |claim| {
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
    ("does not delete the object, but sets % = %", |claim| {
        let value: Json = serde_json::from_str(claim.parts[1]).unwrap();
        Some(claim.history.destroy.stored[1][claim.parts[0]] == value)
    }),
    ("refused unless % is false", |claim| {
        let destroy = &claim.history.destroy;
        Some(destroy.states[0][claim.parts[0]] == is_refused(destroy))
    }),
];

pub(super) const WAIT: &[Meaning] = &[
    ("after %: polls the object's %", awaits_steps),
    (
        "after create: polls the background task at the URL in the header Operation-Location",
        |claim| Some(polls_task(claim)),
    ),
    ("its status is in %", |claim| {
        let last = claim.history.applies[0]
            .exchanges
            .iter()
            .rfind(|sent| is_task(sent))?;
        Some(last.response[claim.parts[0]] == claim.row.parts("succeeds on %")?[0])
    }),
    ("succeeds on %", awaits_steps),
    ("also after follow-up requests", |claim| {
        awaits(claim, &["create", "update"], "then")
    }),
    (
        "also after a follow-up request that sets a value before the delete",
        |claim| awaits(claim, &["destroy"], "then"),
    ),
];

pub(super) const GONE: &[Meaning] = &[
    ("removed from state on %", |claim| {
        let mut signs = Vec::from_iter(claim.parts[0].split(" or "));
        signs.extend(
            claim
                .row
                .statements()
                .filter_map(|one| one.strip_prefix("also if ")),
        );
        Some(are_named(claim.history.gone.as_ref()?, signs))
    }),
    ("also if %", |claim| {
        let mut probes = claim.history.gone.as_ref()?.iter();
        Some(probes.any(|probe| probe.sign == claim.parts[0]))
    }),
    (
        "the delete takes % to mean that it no longer exists",
        |claim| {
            Some(are_named(
                &claim.history.deleted,
                claim.parts[0].split(" or "),
            ))
        },
    ),
];

pub(super) const CONSEQUENCES: &[Meaning] = &[
    ("changing % forces replacement: %", has_effect),
    ("some changes to % force replacement: %", has_effect),
    (
        "not detected in %: never read from the API, so also unset after an import",
        |claim| {
            each(
                claim.parts[0]
                    .split(", ")
                    .filter_map(|address| is_unread(claim, address)),
                |holds| holds,
            )
        },
    ),
    (
        "unsetting % clears or resets the value on the server",
        clears,
    ),
    (
        "if the server keeps a removed key of %, a second request sends it as null",
        sends_null_keys_only_later,
    ),
    ("{%}", is_imported),
    (
        "has no parts, as there is only one such object",
        is_imported,
    ),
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
    let done = claim.row.parts("succeeds on %")?[0];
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

fn are_named<'a>(probes: &[Probe], signs: impl IntoIterator<Item = &'a str>) -> bool {
    BTreeSet::from_iter(probes.iter().map(|probe| probe.sign)) == BTreeSet::from_iter(signs)
}

fn has_effect(claim: &Claim<'_>) -> Verdict {
    let addresses = claim.parts[0].split(", ");
    let is_for_any_change =
        claim
            .row
            .says(&[format!("changing {} forces replacement: %", claim.parts[0]).as_str()]);
    if is_for_any_change
        && !addresses
            .clone()
            .all(|address| claim.sheet.says_of(address, &["forces replacement"]))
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
                "the object is destroyed and created again" => {
                    is_replaced && step.first(claim.sheet.text("destroy")).is_some()
                }
                "the old object stays on the server" => is_replaced && begins_with("create"),
                "the object is reset and created again" => is_replaced && begins_with("update"),
                "the apply fails, as the object cannot be destroyed" => is_refused(step),
                _ => false,
            }
        },
    )
}

/// The update that follows the removal changes the value, or at least sends a write, since the default may be the same.
fn clears(claim: &Claim<'_>) -> Verdict {
    let names = claim.parts[0].split(" and ").next()?.split(", ");
    let removals = names.flat_map(|address| {
        let updates = claim.history.occasions("update").into_iter();
        let removing = updates.filter(move |step| step.removes(address));
        removing.map(move |step| (address, step))
    });
    each(removals, |(address, step)| {
        let [before, after] = claim.stored(step, address);
        before != after
            || after.iter().all(|value| value == "false")
            || step.writes().next().is_some()
    })
}

/// The first request of an update has no null for a key that the configuration has lost.
fn sends_null_keys_only_later(claim: &Claim<'_>) -> Verdict {
    let names = claim.parts[0].split(" and ").next()?.split(", ");
    let sent_keys = names.flat_map(|address| {
        let property = claim.sheet.property(address);
        let updates = claim.history.occasions("update").into_iter();
        updates.filter_map(move |step| {
            let [before, after] = step.configs.each_ref().map(|one| at(one, address));
            let (before, after) = (before.first()?.as_object()?, after.first()?.as_object()?);
            let removed = before.keys().find(|key| !after.contains_key(*key))?;
            let sent = at(&step.writes().next()?.body, &property);
            Some(sent.first()?.get(removed).cloned())
        })
    });
    each(sent_keys, |sent| sent != Some(Json::Null))
}

fn is_imported(claim: &Claim<'_>) -> Verdict {
    let import = &claim.history.import;
    Some(import.error.is_none() && import.states[1]["name"] == import.stored[1]["name"])
}
