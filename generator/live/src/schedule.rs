//! The order of the tests, and the test of one resource: measure, derive, verify.

use crate::context::Context;
use crate::fix::{Fixer, Suggestion};
use crate::log::{Event, Log, Observed};
use crate::options::Selection;
use crate::outcome::{Cause, Failure, Outcome, Step};
use crate::table::Table;
use crate::{derive, experiment, lifecycle, search};
use futures_util::stream::{FuturesUnordered, StreamExt};
use std::cell::RefCell;
use std::collections::{BTreeMap, BTreeSet};

/// A small run is quick anyway, and is spared the errors that some servers return for concurrent writes.
const MOST_SERIAL_TESTS: usize = 10;
const USUAL_JOBS: usize = 4;

/// A test of the selection: its resource, and the types that it creates.
type Test = (String, Vec<String>);

pub struct Tested {
    pub outcome: Outcome,
    pub suggestions: Vec<Suggestion>,
    pub requests: u32,
}

/// The result of each resource that was begun, or why it has none.
pub async fn run(
    context: &Context<'_>,
    fixer: &RefCell<Fixer<'_>>,
    selection: &Selection,
) -> BTreeMap<String, Result<Tested, String>> {
    let usual = if selection.tests.len() > MOST_SERIAL_TESTS {
        USUAL_JOBS
    } else {
        1
    };
    let jobs = context.options.jobs.unwrap_or(usual);
    let (mut waiting, mut running) = (Vec::from_iter(&selection.tests), Vec::new());
    let (mut crowded, mut repeated) = (BTreeSet::new(), Vec::new());
    let (mut tasks, mut results) = (FuturesUnordered::new(), BTreeMap::new());
    loop {
        while let Some(next) = next_ready(&waiting, &running)
            .filter(|_| running.len() < jobs && context.server.stopped().is_none())
        {
            let test = waiting.remove(next);
            running.push(test);
            if running.len() > 1 {
                crowded.extend(running.iter().map(|(name, _)| name));
            }
            tasks.push(async move {
                (
                    &test.0,
                    Box::pin(self::test(&context.lane(), fixer, &test.0)).await,
                )
            });
        }
        let Some((type_name, result)) = tasks.next().await else {
            break;
        };
        if crowded.contains(type_name)
            && result
                .as_ref()
                .is_ok_and(|one| may_be_overloaded(&one.outcome))
        {
            repeated.push(type_name);
        }
        running.retain(|(other, _)| other != type_name);
        results.insert(type_name.clone(), result);
    }
    for type_name in repeated {
        let alone = Box::pin(test(&context.lane(), fixer, type_name)).await;
        if context.server.stopped().is_some() {
            break;
        }
        results.insert(type_name.clone(), alone);
    }
    results
}

/// Draws the conclusions of a run again.
///
/// # Errors
/// The log belongs to another document or mapping.
pub fn replay(context: &Context, fixer: &mut Fixer, log: &Log) -> Result<(), String> {
    for Event { resource, observed } in &log.events {
        if !fixer.analysis.model.resources.contains_key(resource) {
            return Err(format!(
                "the log has `{resource}`, and the provider does not"
            ));
        }
        match observed {
            Observed::Search(entries) => search::replay(context, fixer, resource, entries)?,
            Observed::Experiment(table) => drop(fixer.fix(resource, table)),
            Observed::Rejection => drop(fixer.withdraw(resource)),
            Observed::Failure => drop(fixer.take_back(resource)),
        }
    }
    Ok(())
}

/// Whether the other tests may have caused a failure, so that this one is repeated alone.
fn may_be_overloaded(outcome: &Outcome) -> bool {
    outcome.failures().any(|(.., failure)| {
        let mut statuses = failure.traffic.iter().map(|one| one.status);
        failure.cause == Cause::Timeout
            || statuses.any(|status| matches!(status, 0 | 423 | 429 | 500..))
    })
}

/// A test waits for those of its parents, whose fixes it needs. Nor does it share its own type with a running one.
fn next_ready(waiting: &[&Test], running: &[&Test]) -> Option<usize> {
    let meet = |(own, created): &Test, (other, theirs): &Test| {
        created.contains(other) || theirs.contains(own)
    };
    (0..waiting.len()).find(|&index| {
        !waiting[..index]
            .iter()
            .chain(running)
            .any(|other| meet(waiting[index], other))
    })
}

async fn test(
    context: &Context<'_>,
    fixer: &RefCell<Fixer<'_>>,
    type_name: &str,
) -> Result<Tested, String> {
    let miss = Box::pin(search::run(context, fixer, type_name)).await?;
    let may_switch = fixer.borrow().may_write();
    let (mut table, mut suggestions) = measure(context, fixer, type_name, may_switch).await?;
    if may_switch && table.needs_put.is_some() && !table.has_children {
        (table, suggestions) = measure(context, fixer, type_name, false).await?;
    }
    let mut outcome = verify(context, fixer, type_name, &table).await?;
    let is_rejected = |(step, _, failure): (Step, &str, &Failure)| {
        step == Step::Create && failure.cause == Cause::Rejected
    };
    let is_worse = table.created.is_some() && outcome.failures().any(is_rejected);
    if is_worse && fixer.borrow_mut().withdraw(type_name) {
        context.note(type_name, || Observed::Rejection);
        outcome = verify(context, fixer, type_name, &table).await?;
        let note = "the entries for its attributes were taken back, because the server rejected a create with them";
        outcome.notes.push(note.to_owned());
    }
    if outcome.failures().any(loses_objects)
        && let Some(lines) = fixer.borrow_mut().take_back(type_name)
    {
        context.note(type_name, || Observed::Failure);
        let lines = Vec::from_iter(lines.iter().map(|one| one.suggestion().line()));
        outcome.notes.push(format!(
            "these entries were tried and taken back: {}",
            lines.join("; ")
        ));
    }
    // The lifecycle changes one argument at a time, so it may miss an update that erases the others.
    if let Some(evidence) = suggestions.iter().find_map(Suggestion::about_update)
        && outcome.failures().all(|(step, ..)| step != Step::Update)
    {
        outcome.record(
            Step::Update,
            "",
            Err(Failure::new(Cause::Overwritten, evidence)),
        );
    }
    if outcome.failures().next().is_some() {
        outcome
            .notes
            .extend(miss.map(|why| format!("the search for other operations ended: {why}")));
    } else {
        let unwritten = suggestions.iter().flat_map(|one| &one.additions);
        outcome.notes.extend(unwritten.map(|one| {
            format!(
                "the measurement calls for {}: {}",
                one.suggestion(),
                one.evidence
            )
        }));
    }
    Ok(Tested {
        outcome,
        suggestions,
        requests: context.server.requests_in_lane(),
    })
}

/// Runs the experiment, and writes the entries that it calls for. Also returns those that are left to the user.
async fn measure(
    context: &Context<'_>,
    fixer: &RefCell<Fixer<'_>>,
    type_name: &str,
    may_switch: bool,
) -> Result<(Table, Vec<Suggestion>), String> {
    let analysis = fixer.borrow().analysis.clone();
    let (recipes, may_fix) = (
        context.recipes(&analysis, type_name)?,
        fixer.borrow().may_write(),
    );
    let table = Box::pin(experiment::run(
        context, &analysis, &recipes, may_fix, may_switch,
    ))
    .await?;
    // What fails after the run has stopped says nothing about the server.
    if context.server.stopped().is_some() {
        return Ok((table, Vec::new()));
    }
    context.note(type_name, || Observed::Experiment(table.clone().into()));
    let suggestions = fixer.borrow_mut().fix(type_name, &table);
    Ok((table, suggestions))
}

/// Whether the provider cannot find or delete what it creates.
fn loses_objects((step, _, failure): (Step, &str, &Failure)) -> bool {
    matches!(
        (step, failure.cause),
        (Step::Create, Cause::WrongId) | (Step::Destroy, Cause::NotDestroyed | Cause::Rejected)
    )
}

/// One lifecycle with the mapping as it is now.
async fn verify(
    context: &Context<'_>,
    fixer: &RefCell<Fixer<'_>>,
    type_name: &str,
    table: &Table,
) -> Result<Outcome, String> {
    let analysis = fixer.borrow().analysis.clone();
    let recipes = context.recipes(&analysis, type_name)?;
    let standings = recipes
        .last()
        .map(|own| derive::standings(table, &analysis, own));
    let mut outcome = Box::pin(lifecycle::run(
        context,
        &analysis,
        &recipes,
        standings.unwrap_or_default(),
    ))
    .await?;
    let unread = recipes
        .last()
        .map(|own| derive::unread(table, &analysis, own));
    for (path, place) in unread.unwrap_or_default() {
        let reason = format!("responses have it at `{place}`, which the provider does not read");
        if outcome.unreturned.remove(&path) {
            outcome.unverified.insert(path, reason);
        } else if outcome.has_passed(Step::Reference, &path) {
            // The lifecycle lets no reference drift.
            let failure = Failure::new(
                Cause::NotRead,
                format!("`{path}` would drift unnoticed: {reason}"),
            );
            outcome.record(Step::Drift, &path, Err(failure.of(&path)));
        }
    }
    let note = |own| derive::note_on_refresh(table, &analysis, own);
    outcome.notes.extend(recipes.last().and_then(note));
    Ok(outcome)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn children_wait_for_their_parent_but_not_for_each_other() {
        let test = |all: &[&str]| {
            (
                all[all.len() - 1].to_owned(),
                Vec::from_iter(all.iter().map(|&one| one.to_owned())),
            )
        };
        let [shelf, crate_, tray, van] = [
            &["shelf"][..],
            &["shelf", "crate"],
            &["shelf", "tray"],
            &["van"],
        ]
        .map(test);
        assert_eq!(next_ready(&[&crate_, &tray, &van], &[&shelf]), Some(2));
        assert_eq!(next_ready(&[&tray], &[&crate_, &van]), Some(0));
        assert_eq!(next_ready(&[&shelf], &[&crate_]), None);
    }
}
