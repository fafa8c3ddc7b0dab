//! Random providers against honest servers: an apply that succeeds has done what its plan showed.
//!
//! A seed gives a `draw` of `keys` within the rules of `validity`, and its `steps`. The draw has a `document`, a `mapping`, `values` and a `server`,
//! which shares no code with the runtime. `run` applies each step, and `judge` compares what the server then stores.
//! Only the steps in `excuses` may warn or stop, `stops` limits how often, and `coverage` lists the mapping keys that are not drawn.
//! `pinned` has the combinations that are too rare for a short run, `whole` the draws that others disturb,
//! `inferred` the shapes on which mapping version 5 guesses, `objects` the lists whose objects have their own requests,
//! `expressions` the conversions in jq, `canonical_forms` its equalities, `twins` the histories of a secret with a write-only twin, `spellings` the same draws with twins and maps,
//! `outputs` the computed values that change with some arguments, `standards` SCIM, masks in the body and finalizers,
//! and `claims` the comparison of sheets with what their providers do.
//!
//! `SEED` sets the first seed and `DRAWS` their number. `DRAWS=1` prints the document, the mapping, and each request and
//! diagnostic; `FAILURES=all` prints a line for each draw that fails. `KEYS=4` draws four or five keys in place of two
//! or three, which reaches rare combinations sooner. `TRANSCRIPTS=FOLDER` writes the `transcript` of each draw.

mod canonical_forms;
mod claims;
mod coverage;
mod document;
mod draw;
mod excuses;
mod expressions;
mod gate;
mod generated;
mod inferred;
pub mod judge;
mod key_lists;
mod keys;
mod mapping;
mod objects;
mod outputs;
pub mod patch;
mod report;
mod run;
mod server;
mod spellings;
mod standards;
mod steps;
pub mod stops;
mod transcript;
mod twins;
mod validity;
mod values;
mod whole;

#[path = ""]
mod slow {
    use super::*;

    mod pinned;
}

pub use draw::Dice;
use draw::Draw;
use judge::Fault;
pub use judge::Kind;
use report::Row;
use run::Outcome;
use std::panic::{AssertUnwindSafe, catch_unwind};
use std::sync::atomic::{AtomicU64, Ordering};
use steps::{Step, Transition, scenario};
use stops::Tally;
use transcript::Transcript;

/// More than there are cores, because a draw pauses when a read lacks an update.
const THREADS: u64 = 16;

fn number(variable: &str, default: u64) -> u64 {
    std::env::var(variable).map_or(default, |text| text.parse().expect(variable))
}

fn check(seed: u64, (draw, transitions): (Draw, Vec<Transition>), is_verbose: bool) -> Row {
    let mut builder = tokio::runtime::Builder::new_current_thread();
    let runtime = builder.enable_all().build().unwrap();
    let transcript = Transcript::new(&format!("sweep.{seed}"), is_verbose);
    let work = || runtime.block_on(run::run(&draw, &transitions, transcript));
    let outcome = catch_unwind(AssertUnwindSafe(work)).unwrap_or_else(|_| {
        let (kind, detail) = (Kind::Panic, String::new());
        Outcome {
            fault: Some((Step::Create, Fault { kind, detail })),
            ..Outcome::default()
        }
    });
    Row {
        seed,
        draw,
        outcome,
    }
}

/// The results for `count` seeds from `first`, in that order.
fn in_parallel<T: Send>(first: u64, count: u64, check: impl Fn(u64) -> T + Sync) -> Vec<T> {
    let next = AtomicU64::new(0);
    let work = || {
        let indexes = std::iter::repeat_with(|| next.fetch_add(1, Ordering::Relaxed));
        let indexes = indexes.take_while(|index| *index < count);
        Vec::from_iter(indexes.map(|index| (index, check(first.wrapping_add(index)))))
    };
    let mut results = std::thread::scope(|scope| {
        let threads = Vec::from_iter((0..THREADS.min(count)).map(|_| scope.spawn(work)));
        Vec::from_iter(threads.into_iter().flat_map(|one| one.join().unwrap()))
    });
    results.sort_by_key(|(index, _)| *index);
    Vec::from_iter(results.into_iter().map(|(_, result)| result))
}

#[test]
fn an_apply_does_what_its_plan_showed() {
    let (first, count) = (number("SEED", 0), number("DRAWS", 280));
    let rows = in_parallel(first, count, |seed| check(seed, scenario(seed), count == 1));
    judge_all("main", first, &rows);
}

/// The draws with a list of objects, which Terraform sees as a map.
#[test]
fn an_apply_does_so_for_a_list_as_a_map() {
    let (first, count) = (number("SEED", 0), number("DRAWS", 280));
    let rows = in_parallel(first, count, |seed| {
        let (draw, transitions) = scenario(seed);
        Some(check(
            seed,
            (draw.with_list_as_map()?, transitions),
            count == 1,
        ))
    });
    let rows = Vec::from_iter(rows.into_iter().flatten());
    assert!(count < 100 || !rows.is_empty());
    judge_all("list as map", first, &rows);
}

fn judge_all(sweep: &str, first: u64, rows: &[Row]) {
    let count = rows.len() as u64;
    let failures = Vec::from_iter(rows.iter().filter_map(Row::line));
    if std::env::var("FAILURES").is_ok_and(|which| which == "all") {
        println!("{}\n", failures.join("\n"));
    }
    let warned = rows.iter().filter(|row| !row.outcome.excuses.is_empty());
    let (warned, failed) = (warned.count() as u64, failures.len());
    let summary = format!("of {count} draws from SEED={first}, {failed} fail and {warned} warn");
    println!("{}{summary}", report::table(rows));
    assert!(failed == 0, "{summary}; repeat one with DRAWS=1");
    let tally: Tally = rows.iter().map(|row| row.outcome.tally).sum();
    tally.require_within_limit(sweep);
    // A short run may have more by chance.
    assert!(warned <= count.max(500) / 20, "{summary}");
}
