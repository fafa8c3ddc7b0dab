//! Runs the live tests of the selected resources, several at a time, and announces each verdict when it is known.
//!
//! There are two passes. The first only creates and destroys each type, so that missing values show early; a type that
//! fails there gets its verdict at once. The second has the checks of the others. The first pass of many types takes
//! minutes, so such a run *opens* with both passes for a few small ones.
//!
//! `queue` decides which test may start. `doubts` checks a failure again alone, if the other tests may have caused it.

mod doubts;
mod queue;

use crate::context::Context;
use crate::fix::mapping::Fixer;
use crate::fix::trials::{self, Pass, Tested};
use crate::fixture;
use crate::options::Selection;
use crate::report::Verdicts;
use doubts::{Company, Doubted};
use futures_util::stream::{FuturesUnordered, StreamExt};
use queue::{Queue, Test};
use std::cell::RefCell;
use std::collections::{BTreeMap, BTreeSet};
use tfsdk_conventions::collections::{IntoMap, OrderBy};

/// A small run is quick anyway, and is spared the errors that some servers return for concurrent writes.
const MOST_SERIAL_TESTS: usize = 10;
/// The first pass of so many types ends soon enough.
const MOST_WITHOUT_OPENING: usize = 15;
const USUAL_JOBS: usize = 4;

struct Schedule<'s, 'f> {
    context: &'s Context<'s>,
    fixer: &'s RefCell<Fixer<'f>>,
    selection: &'s Selection,
    /// For each test that has a pass yet to start: the referenced objects that it needs, by their keys in a fixture.
    slots: RefCell<BTreeMap<&'s str, BTreeSet<String>>>,
    /// How many requests each type has taken.
    requests: RefCell<BTreeMap<&'s str, u32>>,
}

/// Runs the selected tests, and gives `verdicts` the result of each that was begun.
pub async fn run(
    context: &Context<'_>,
    fixer: &RefCell<Fixer<'_>>,
    selection: &Selection,
    verdicts: &mut Verdicts<'_>,
) {
    let slots = selection
        .tests
        .iter()
        .map(|test| (test.0.as_str(), slots(context, &fixer.borrow(), test)));
    let schedule = Schedule {
        context,
        fixer,
        selection,
        slots: RefCell::new(slots.into_map()),
        requests: RefCell::default(),
    };
    let opening = schedule.opening();
    let mut others: Vec<&Test> = selection.tests.iter().collect();
    others.retain(|test| !opening.contains(test));
    let existing = schedule.run_pass(Pass::Existence, opening, verdicts).await;
    schedule.run_pass(Pass::Checks, existing, verdicts).await;
    let existing = schedule.run_pass(Pass::Existence, others, verdicts).await;
    verdicts.announce_existing(existing.len());
    schedule.run_pass(Pass::Checks, existing, verdicts).await;
    fixture::delete_spare(context).await;
}

/// `tag` for the tag that a create needs, and `tag tag_ids` for one that only `tag_ids` gets.
fn slots(context: &Context, fixer: &Fixer, (type_name, created): &Test) -> BTreeSet<String> {
    let test_plan = context.planner(&fixer.analysis).test_plan(type_name);
    let references = test_plan.iter().flat_map(|plan| &plan.references);
    let own = references.map(|(path, one)| format!("{} {path}", one.type_name));
    let parents = created.iter().filter(|name| *name != type_name);
    own.chain(parents.cloned()).collect()
}

impl<'s> Schedule<'s, '_> {
    /// The quickest of the tests that create no other type: those that poll nothing and have the fewest attributes.
    fn opening(&self) -> Vec<&'s Test> {
        let tests = &self.selection.tests;
        if tests.len() <= MOST_WITHOUT_OPENING {
            return Vec::new();
        }
        let analysis = self.fixer.borrow().analysis.clone();
        let cost = |(type_name, created): &Test| {
            let resource = analysis.model.resources.get(type_name)?;
            let polls = !resource.waiting.waits.is_empty();
            (created.len() == 1).then_some((polls, resource.attributes.len()))
        };
        let mut small: Vec<&Test> = tests.iter().filter(|test| cost(test).is_some()).collect();
        small.order_by_key(|test| cost(test));
        small.truncate(
            self.context
                .options
                .jobs
                .unwrap_or(USUAL_JOBS)
                .min(USUAL_JOBS),
        );
        small
    }

    /// Returns the tests that have no verdict yet.
    async fn run_pass(
        &self,
        pass: Pass,
        mut tests: Vec<&'s Test>,
        verdicts: &mut Verdicts<'_>,
    ) -> Vec<&'s Test> {
        if tests.is_empty() {
            return tests;
        }
        let mut queue = self.queue(&tests);
        let mut tasks = FuturesUnordered::new();
        let (mut doubted, mut unfinished) = (Vec::new(), BTreeSet::new());
        loop {
            while self.context.server.stopped().is_none()
                && let Some(type_name) = queue.start_next(pass == Pass::Checks)
            {
                tasks.push(Box::pin(self.test_with_spare(type_name, pass)));
            }
            let Some((type_name, result, company)) = tasks.next().await else {
                break;
            };
            queue.finish(type_name);
            let Some(result) = result.transpose() else {
                unfinished.insert(type_name);
                continue;
            };
            match result {
                Ok(tested) => {
                    match Doubted::new(self.context, &queue, type_name, company, tested) {
                        one if one.checks.is_empty() => {
                            verdicts.add(&self.fixer.borrow(), type_name, Ok(one.tested))
                        }
                        one => {
                            verdicts.postpone(&self.fixer.borrow(), type_name, &one.tested);
                            doubted.push(one);
                        }
                    }
                }
                error => verdicts.add(&self.fixer.borrow(), type_name, error),
            }
        }
        for one in doubted {
            let type_name = one.type_name;
            match Box::pin(self.check_alone(one, pass)).await.transpose() {
                Some(result) => verdicts.add(&self.fixer.borrow(), type_name, result),
                None => drop(unfinished.insert(type_name)),
            }
        }
        tests.retain(|(name, _)| unfinished.contains(name.as_str()));
        tests
    }

    fn queue(&self, tests: &[&'s Test]) -> Queue<'s> {
        let (options, analysis) = (self.context.options, &self.fixer.borrow().analysis);
        let usual = match self.selection.tests.len() > MOST_SERIAL_TESTS {
            true => USUAL_JOBS,
            false => 1,
        };
        let shareable =
            crate::forecast::shareable_types(&self.context.planner(analysis), self.selection);
        let mut queue = Queue::new(
            tests.iter().copied(),
            options.jobs.unwrap_or(usual),
            shareable,
        );
        if options.jobs.is_none() {
            let slow =
                (analysis.model.resources.iter()).filter(|(_, one)| !one.waiting.waits.is_empty());
            queue.slow = slow.map(|(name, _)| name.clone()).collect();
        }
        queue
    }

    /// Runs a test with the objects that an earlier one has left, and leaves those that a later one needs.
    async fn test_with_spare(
        &self,
        type_name: &'s str,
        pass: Pass,
    ) -> (&'s str, Result<Option<Tested>, String>, Company) {
        let analysis = self.fixer.borrow().analysis.clone();
        let worker = self.context.worker(&analysis, type_name);
        let slots = self
            .slots
            .borrow_mut()
            .remove(type_name)
            .unwrap_or_default();
        let test_plan = worker.planner(&analysis).test_plan(type_name);
        let company = Company {
            has_inherited: match &test_plan {
                Some(test_plan) => fixture::take_spare(&worker, test_plan, &slots).await,
                None => false,
            },
            has_siblings: worker.server.others_have(type_name),
        };
        let result = self.test(&worker, type_name, pass).await;
        if matches!(result, Ok(None)) {
            self.slots.borrow_mut().insert(type_name, slots);
        }
        let wanted = self.slots.borrow().values().flatten().cloned().collect();
        fixture::leave_spare(&worker, &wanted).await;
        (
            type_name,
            self.with_requests(&worker, type_name, result),
            company,
        )
    }

    async fn test(
        &self,
        worker: &Context<'_>,
        type_name: &str,
        pass: Pass,
    ) -> Result<Option<Tested>, String> {
        with_progress(
            worker,
            Box::pin(trials::run(worker, self.fixer, type_name, pass)),
        )
        .await
    }

    /// Adds the worker's requests to those of the type, and puts the sum into the result.
    fn with_requests(
        &self,
        worker: &Context,
        type_name: &'s str,
        result: Result<Option<Tested>, String>,
    ) -> Result<Option<Tested>, String> {
        let mut all = self.requests.borrow_mut();
        let requests = all.entry(type_name).or_default();
        *requests += worker.server.own_requests();
        Ok(result?.map(|tested| Tested {
            requests: *requests,
            ..tested
        }))
    }

    /// Keeps the result if its doubtful checks go wrong again, and otherwise repeats the pass.
    async fn check_alone(
        &self,
        doubted: Doubted<'s>,
        pass: Pass,
    ) -> Result<Option<Tested>, String> {
        let Doubted {
            type_name,
            tested,
            checks,
        } = doubted;
        if self.context.server.stopped().is_some() {
            return Ok(Some(tested));
        }
        fixture::delete_spare(self.context).await;
        let analysis = self.fixer.borrow().analysis.clone();
        let worker = self.context.worker(&analysis, type_name);
        let check = trials::recurs(&worker, &analysis, type_name, &tested, &checks);
        let alone = match with_progress(&worker, Box::pin(check)).await {
            true => None,
            false => Some(Box::pin(self.test(&worker, type_name, pass)).await),
        };
        fixture::leave_spare(&worker, &BTreeSet::new()).await;
        let alone = alone.filter(|_| self.context.server.stopped().is_none());
        self.with_requests(&worker, type_name, alone.unwrap_or(Ok(Some(tested))))
    }
}

async fn with_progress<T>(context: &Context<'_>, work: impl Future<Output = T>) -> T {
    tokio::select! {
        result = work => result,
        never = context.report_waits() => match never {},
    }
}
