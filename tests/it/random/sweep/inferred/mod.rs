//! Random providers that mapping version 5 infers, with the shapes on which its rules guess: values that the resource
//! does not offer, references, scopes, tasks, states and variants.
//!
//! A seed gives a `draw` and its steps. The draw has a `document` and a `server`, on which another client changes the
//! values that are not offered between each plan and its apply. `run` takes the steps and judges them.

mod document;
mod draw;
mod run;
mod server;

use super::draw::Dice;
use super::judge::{Fault, Kind};
use super::stops::StopLog;
use super::transcript::Transcript;
use super::{in_parallel, number};
use draw::Draw;
use std::panic::{AssertUnwindSafe, catch_unwind};
use std::sync::Arc;

/// The seed, the fault and the draw on one line, if the draw fails.
pub(super) fn check(seed: u64, is_verbose: bool, stops: Arc<StopLog>) -> Option<String> {
    let draw = Draw::new(&mut Dice(seed));
    let mut builder = tokio::runtime::Builder::new_current_thread();
    let runtime = builder.enable_all().build().unwrap();
    let transcript = Transcript::new(&format!("inferred.{seed}"), is_verbose);
    let work = || runtime.block_on(run::run(&draw, transcript, stops));
    let panic = Fault {
        kind: Kind::Panic,
        detail: String::new(),
    };
    let result = catch_unwind(AssertUnwindSafe(work)).unwrap_or(Err(panic));
    let Fault { kind, detail } = result.err()?;
    let detail = Vec::from_iter(detail.split_whitespace()).join(" ");
    Some(format!("SEED={seed} {kind:?} | {detail:.400} | {draw:?}"))
}

#[test]
fn no_guess_destroys_overwrites_or_hides_anything() {
    let (first, count) = (number("SEED", 0), number("DRAWS", 24));
    let stops = Arc::<StopLog>::default();
    let results = in_parallel(first, count, |seed| check(seed, count == 1, stops.clone()));
    let failures = Vec::from_iter(results.into_iter().flatten());
    let summary = format!(
        "of {count} draws from SEED={first}, {} fail",
        failures.len()
    );
    println!("{}\n{summary}", failures.join("\n"));
    assert!(failures.is_empty(), "{summary}; repeat one with DRAWS=1");
    stops.tally().require_within_limit("inferred");
}

#[test]
fn a_state_that_the_delete_requires_is_not_gone() {
    assert_eq!(check(26, false, Arc::default()), None);
    assert_eq!(check(27, false, Arc::default()), None);
}

#[test]
fn an_update_keeps_the_values_of_references() {
    assert_eq!(check(48, false, Arc::default()), None);
    assert_eq!(check(28, false, Arc::default()), None);
}

#[test]
fn a_task_is_polled_with_its_scope() {
    assert_eq!(check(2, false, Arc::default()), None);
    assert_eq!(check(69, false, Arc::default()), None);
}

#[test]
fn a_new_object_is_found_by_its_own_name_and_not_by_that_of_an_element() {
    assert_eq!(check(83001402, false, Arc::default()), None);
}
