//! Every argument survives a round trip, whatever unions (`oneOf`, `anyOf`) are around it.
//!
//! A seed gives a `draw` of types, its `document`, and `values`. `run` creates, changes, imports and removes them on a
//! `server` that stores what it gets, and compares that with the drawn JSON. Only `spelling` reads the provider, as a
//! user reads its pages. `pinned` has single shapes.
//!
//! `SEED` sets the first seed and `DRAWS` their number. `DRAWS=1` prints the document and each request.

mod document;
mod draw;
mod run;
mod server;
mod spelling;
mod values;

#[path = ""]
mod slow {
    use super::*;

    mod pinned;
}

use crate::random::check_seeds;
use std::sync::Mutex;

/// More than there are cores, because a draw pauses when a read lacks an update.
const THREADS: u64 = 8;

#[test]
fn every_argument_survives_a_round_trip() {
    let is_verbose = std::env::var("DRAWS").is_ok_and(|count| count == "1");
    let failures = Mutex::new(Vec::new());
    check_seeds(("DRAWS", 40), THREADS, |seed| {
        let mut builder = tokio::runtime::Builder::new_current_thread();
        let runtime = builder.enable_all().build().unwrap();
        if let Err(fault) = runtime.block_on(run::run(seed, is_verbose)) {
            failures.lock().unwrap().push((seed, fault));
        }
        Ok(())
    });
    let mut failures = failures.into_inner().unwrap();
    failures.sort();
    for (seed, fault) in &failures {
        println!("SEED={seed} DRAWS=1: {}", fault.replace('\n', " "));
    }
    assert!(failures.is_empty(), "{} draws fail", failures.len());
}

#[tokio::test]
async fn an_element_does_not_get_the_zero_of_a_similar_one_that_is_removed() {
    let is_verbose = false;
    assert_eq!(run::run(314_243_324, is_verbose).await, Ok(()));
}

#[tokio::test]
async fn a_variant_is_not_taken_for_an_unknown_kind_of_its_rival() {
    let is_verbose = false;
    for seed in [314_243_046, 419_241_700] {
        assert_eq!(run::run(seed, is_verbose).await, Ok(()));
    }
}
