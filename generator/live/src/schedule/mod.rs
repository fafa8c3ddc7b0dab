//! Runs the live tests of the selected resources, several at a time, and announces each verdict when it is known.
//!
//! `queue` decides which test may start. A failure that the other tests may have caused is checked again alone.

mod queue;

use crate::body;
use crate::context::Context;
use crate::fix::mapping::Fixer;
use crate::fix::trials::{self, Tested};
use crate::options::Selection;
use crate::outcome::{Cause, Failure, Key};
use crate::report::Verdicts;
use futures_util::stream::{FuturesUnordered, StreamExt};
use queue::Queue;
use serde_json::Value as Json;
use std::cell::RefCell;

/// A small run is quick anyway, and is spared the errors that some servers return for concurrent writes.
const MOST_SERIAL_TESTS: usize = 10;
const USUAL_JOBS: usize = 4;

/// A result that other tests may have spoiled, and its doubtful checks.
struct Doubted<'s> {
    type_name: &'s str,
    tested: Tested,
    checks: Vec<Key>,
}

/// Runs the selected tests, and gives `verdicts` the result of each that was begun.
pub async fn run(
    context: &Context<'_>,
    fixer: &RefCell<Fixer<'_>>,
    selection: &Selection,
    verdicts: &mut Verdicts<'_>,
) {
    for doubted in run_together(context, fixer, selection, verdicts).await {
        let type_name = doubted.type_name;
        let result = Box::pin(check_alone(context, fixer, doubted)).await;
        verdicts.add(&fixer.borrow(), type_name, result);
    }
}

async fn run_together<'s>(
    context: &Context<'_>,
    fixer: &RefCell<Fixer<'_>>,
    selection: &'s Selection,
    verdicts: &mut Verdicts<'_>,
) -> Vec<Doubted<'s>> {
    let mut queue = Queue::new(
        &selection.tests,
        jobs(context, selection),
        crate::forecast::shareable_types(context.options, &fixer.borrow().analysis, selection),
    );
    let mut tasks = FuturesUnordered::new();
    let mut doubted = Vec::new();
    loop {
        while context.server.stopped().is_none()
            && let Some(type_name) = queue.start_next(|parent| context.parents.is_ready(parent))
        {
            if queue.is_awaited(type_name) {
                context.parents.expect(type_name);
            }
            let worker = context.worker(&fixer.borrow().analysis, type_name);
            tasks.push(async move { (type_name, Box::pin(test(&worker, fixer, type_name)).await) });
        }
        let finished = tokio::select! {
            biased;
            finished = tasks.next() => finished,
            () = context.parents.another_is_ready() => continue,
        };
        let Some((type_name, result)) = finished else {
            return doubted;
        };
        queue.finish(type_name);
        context
            .parents
            .finish(type_name, &fixer.borrow().analysis.model);
        let checks = match &result {
            Ok(tested) => doubtful_checks(context, &queue, type_name, tested),
            Err(_) => Vec::new(),
        };
        match result {
            Ok(tested) if !checks.is_empty() => {
                verdicts.postpone(&fixer.borrow(), type_name, &tested);
                doubted.push(Doubted {
                    type_name,
                    tested,
                    checks,
                });
            }
            result => verdicts.add(&fixer.borrow(), type_name, result),
        }
    }
}

fn jobs(context: &Context, selection: &Selection) -> usize {
    match context.options.jobs {
        Some(jobs) => jobs,
        None if selection.tests.len() > MOST_SERIAL_TESTS => USUAL_JOBS,
        None => 1,
    }
}

/// The checks that may have gone wrong because of the load, or because another test had objects of the same type.
fn doubtful_checks(context: &Context, queue: &Queue, type_name: &str, tested: &Tested) -> Vec<Key> {
    if queue.ran_alone(type_name) {
        return Vec::new();
    }
    let beside_child = queue.ran_beside_child(type_name);
    let beside_parent = queue.ran_beside_parent(type_name);
    let failures = tested.outcome.failures().filter(|(_, failure)| {
        may_be_overloaded(failure)
            || beside_child && may_be_disturbed(failure)
            || beside_parent && failure.cause == Cause::Parent
    });
    let mut checks = Vec::from_iter(failures.map(|(key, _)| key.clone()));
    if (beside_child || beside_parent)
        && let Some(recorded) = context.recorded.get(type_name)
    {
        checks.extend(recorded.lost_in(&tested.outcome).cloned());
    }
    checks
}

fn may_be_overloaded(failure: &Failure) -> bool {
    let mut statuses = failure.traffic.iter().map(|exchange| exchange.status);
    failure.cause == Cause::Timeout
        || statuses.any(|status| matches!(status, 0 | 423 | 429 | 500..))
}

/// Other objects may take a unique value, move a position, or shift the pages of a list.
fn may_be_disturbed(failure: &Failure) -> bool {
    let is_about_number = body::get(&failure.config, &failure.attribute).is_number()
        || failure.values.iter().flatten().any(Json::is_number);
    match failure.cause {
        Cause::InvalidConfiguration | Cause::Replaced => false,
        cause if cause.is_about_value() => is_about_number,
        _ => true,
    }
}

/// Keeps the result if its doubtful checks go wrong again, and otherwise repeats the whole test.
async fn check_alone(
    context: &Context<'_>,
    fixer: &RefCell<Fixer<'_>>,
    doubted: Doubted<'_>,
) -> Result<Tested, String> {
    let Doubted {
        type_name,
        mut tested,
        checks,
    } = doubted;
    if context.server.stopped().is_some() {
        return Ok(tested);
    }
    let analysis = fixer.borrow().analysis.clone();
    let worker = context.worker(&analysis, type_name);
    let check = trials::recurs(&worker, &analysis, type_name, &tested, &checks);
    if !supervised(&worker, Box::pin(check)).await {
        let alone = Box::pin(test(&worker, fixer, type_name)).await;
        if context.server.stopped().is_none() {
            tested = Tested {
                requests: tested.requests,
                ..alone?
            };
        }
    }
    tested.requests += worker.server.own_requests();
    Ok(tested)
}

async fn test(
    context: &Context<'_>,
    fixer: &RefCell<Fixer<'_>>,
    type_name: &str,
) -> Result<Tested, String> {
    let mut tested = supervised(context, Box::pin(trials::run(context, fixer, type_name))).await?;
    tested.requests = context.server.own_requests();
    Ok(tested)
}

/// Reports the progress of `work`, and then deletes the objects that it has kept.
async fn supervised<T>(context: &Context<'_>, work: impl Future<Output = T>) -> T {
    let work = async {
        let result = work.await;
        crate::fixture::delete_kept(context).await;
        result
    };
    tokio::select! {
        result = work => result,
        never = context.report_waits() => match never {},
    }
}
