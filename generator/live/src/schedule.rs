//! Runs the live tests of the selected resources, parents first and several at a time. A test that may have failed from
//! overload is repeated alone.

use crate::context::Context;
use crate::fix::Fixer;
use crate::options::Selection;
use crate::outcome::{Cause, Outcome};
use crate::repair::{self, Tested};
use futures_util::stream::{FuturesUnordered, StreamExt};
use std::cell::RefCell;
use std::collections::{BTreeMap, BTreeSet};

/// A small run is quick anyway, and is spared the errors that some servers return for concurrent writes.
const MOST_SERIAL_TESTS: usize = 10;
const USUAL_JOBS: usize = 4;

/// A test of the selection: its resource, and the types that it creates.
type Test = (String, Vec<String>);

/// Runs the selected tests, and returns the result of each that was begun, or why it has none.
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
    let (mut ran_concurrently, mut repeated) = (BTreeSet::new(), Vec::new());
    let (mut tasks, mut results) = (FuturesUnordered::new(), BTreeMap::new());
    loop {
        while let Some(next) = next_ready(&waiting, &running)
            .filter(|_| running.len() < jobs && context.server.stopped().is_none())
        {
            let test = waiting.remove(next);
            running.push(test);
            if running.len() > 1 {
                ran_concurrently.extend(running.iter().map(|(name, _)| name));
            }
            tasks.push(async move {
                (
                    &test.0,
                    Box::pin(self::test(&context.worker(), fixer, &test.0)).await,
                )
            });
        }
        let Some((type_name, result)) = tasks.next().await else {
            break;
        };
        if ran_concurrently.contains(type_name)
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
        let alone = Box::pin(test(&context.worker(), fixer, type_name)).await;
        if context.server.stopped().is_some() {
            break;
        }
        results.insert(type_name.clone(), alone);
    }
    results
}

/// Whether the other tests may have caused a failure, so that this one is repeated alone.
fn may_be_overloaded(outcome: &Outcome) -> bool {
    outcome.failures().any(|(.., failure)| {
        let mut statuses = failure.traffic.iter().map(|one| one.status);
        failure.cause == Cause::Timeout
            || statuses.any(|status| matches!(status, 0 | 423 | 429 | 500..))
    })
}

/// The first waiting test that may start. A test waits for those of its parents, whose fixes it needs, and for running
/// tests that create its type.
fn next_ready(waiting: &[&Test], running: &[&Test]) -> Option<usize> {
    let conflict = |(own, created): &Test, (other, theirs): &Test| {
        created.contains(other) || theirs.contains(own)
    };
    (0..waiting.len()).find(|&index| {
        !waiting[..index]
            .iter()
            .chain(running)
            .any(|other| conflict(waiting[index], other))
    })
}

async fn test(
    context: &Context<'_>,
    fixer: &RefCell<Fixer<'_>>,
    type_name: &str,
) -> Result<Tested, String> {
    let work = async {
        let mut result = Box::pin(repair::run(context, fixer, type_name)).await;
        crate::fixture::delete_kept(context).await;
        if let Ok(tested) = &mut result {
            tested.requests = context.server.own_requests();
        }
        result
    };
    tokio::select! {
        result = work => result,
        never = context.report_waits() => match never {},
    }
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
