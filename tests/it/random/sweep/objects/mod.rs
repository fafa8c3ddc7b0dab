//! Random APIs whose list has objects with requests of their own (`members`), with failures and other writers.
//!
//! A seed gives a `draw` and its steps. The draw has a `document` and a `server`, and `run` takes the steps and judges them.
//! `pinned` has the exact requests and messages of some.

mod document;
mod draw;
mod run;
mod server;

#[path = ""]
mod slow {
    use super::*;

    mod pinned;
}

use super::draw::Dice;
use super::judge::Fault;
use super::stops::StopLog;
use super::transcript::Transcript;
use super::{in_parallel, number};
use draw::{Draw, Feature};
use serde_json::Value as Json;
use std::sync::Arc;

/// The mapping of the resource that `seed` draws.
pub fn entry(seed: u64) -> Json {
    Draw::new(&mut Dice(seed)).mapping()["resources"]["cluster"].take()
}

/// The seed, the fault and the draw on one line, if the draw fails.
pub(super) fn check(
    seed: u64,
    feature: Option<Feature>,
    is_verbose: bool,
    stops: Arc<StopLog>,
) -> Option<String> {
    let dice = &mut Dice(seed);
    let mut draw = Draw::new(dice);
    draw.features.extend(feature);
    let mut builder = tokio::runtime::Builder::new_current_thread();
    let runtime = builder.enable_all().build().unwrap();
    let transcript = Transcript::new(&format!("objects.{seed}"), is_verbose);
    let result = runtime.block_on(run::run(&draw, &draw.steps(dice), transcript, stops));
    let Fault { kind, detail } = result.err()?;
    let detail = Vec::from_iter(detail.split_whitespace()).join(" ");
    Some(format!("SEED={seed} {kind:?} | {detail:.600} | {draw:?}"))
}

#[test]
fn a_failure_loses_nothing_and_the_next_apply_finishes() {
    check_all("objects", None);
}

#[test]
fn the_same_holds_for_a_list_as_a_map() {
    check_all("objects as map", Some(Feature::Map));
}

fn check_all(sweep: &str, feature: Option<Feature>) {
    let (first, count) = (number("SEED", 0), number("DRAWS", 40));
    let stops = Arc::<StopLog>::default();
    let results = in_parallel(first, count, |seed| {
        check(seed, feature, count == 1, stops.clone())
    });
    let failures = Vec::from_iter(results.into_iter().flatten());
    let summary = format!(
        "of {count} draws from SEED={first}, {} fail",
        failures.len()
    );
    println!("{}\n{summary}", failures.join("\n"));
    assert!(failures.is_empty(), "{summary}; repeat one with DRAWS=1");
    stops.tally().require_within_limit(sweep);
}
