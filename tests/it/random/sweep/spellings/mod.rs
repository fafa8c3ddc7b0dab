//! Another spelling of a resource behaves the same. Each draw of the sweeps runs once as it is drawn, and again with its
//! secrets as write-only twins, or with its list as a map. Both runs must send the same writes, and get the same actions
//! and diagnostics. The servers have no other input, so they also end in the same state.
//!
//! The sweeps' own judges are silent meanwhile. `spelling` rewrites their mappings and configurations, `core` records
//! what happens, and `history` compares that up to the first difference that the manual states. `pinned` has
//! what no draw reaches.
//!
//! `SEED` and `DRAWS` select the draws of each sweep, and `SWEEP=relay` one sweep. `DRAWS=1` prints both histories.

mod core;
mod history;
mod spelling;

#[path = ""]
mod slow {
    mod pinned;
}

pub use self::core::Core;

use super::{in_parallel, inferred, number, objects, scenario, whole};
use history::History;
use serde_json::Value as Json;
use spelling::{Lists, Secrets, Spelling};
use std::cell::RefCell;
use std::panic::{AssertUnwindSafe, catch_unwind};
use std::sync::Arc;
use tfsdk_rest::observe::Stop;

/// Runs the draw of a seed.
type Play = fn(u64);

const SWEEPS: [(&str, Play); 6] = [
    ("main", |seed| {
        drop(super::check(seed, scenario(seed), false))
    }),
    ("objects", |seed| {
        drop(objects::check(seed, None, false, Arc::default()))
    }),
    ("inferred", |seed| {
        drop(inferred::check(seed, false, Arc::default()))
    }),
    ("whole", |seed| whole::play("whole", seed)),
    ("tasks", |seed| whole::play("tasks", seed)),
    ("relay", |seed| whole::play("relay", seed)),
];

/// Parallel requests and time limits may change a run by chance, so a difference must repeat.
const ATTEMPTS: usize = 3;

thread_local! {
    /// A draw runs on one thread, with all its cores.
    static RUNNING: RefCell<Option<History>> = const { RefCell::new(None) };
}

/// `None` in an ordinary run of a sweep.
fn with_history<T>(work: impl FnOnce(&mut History) -> T) -> Option<T> {
    RUNNING.with_borrow_mut(|history| history.as_mut().map(work))
}

pub fn is_comparing() -> bool {
    with_history(|_| ()).is_some()
}

pub fn note_stop(stop: Stop) {
    with_history(|history| history.stops.insert(stop));
}

/// `mapping` with the lines that the current spelling needs.
pub fn mapping(document: &Json, mapping: &Json) -> Json {
    let spelled = with_history(|history| history.spelling.mapping(document, mapping));
    spelled.unwrap_or_else(|| mapping.clone())
}

fn record(play: Play, seed: u64, spelling: Spelling) -> History {
    let history = History::new(spelling);
    fake_api::copy_requests_to(Some(history.requests.clone()));
    RUNNING.set(Some(history));
    // A judge may panic at a state in another spelling. The history then ends early, which is a difference.
    let _ = catch_unwind(AssertUnwindSafe(|| play(seed)));
    fake_api::copy_requests_to(None);
    RUNNING.take().expect("the history")
}

/// For each other spelling of the draw, its first difference.
fn compare(play: Play, seed: u64, is_verbose: bool) -> Vec<(Spelling, Option<String>)> {
    let record_usual = |lists| {
        let secrets = Secrets::Stored;
        record(play, seed, Spelling { secrets, lists })
    };
    let mut usual = vec![record_usual(Lists::AsDrawn)];
    if usual[0].has_list {
        usual.push(record_usual(Lists::Keyed));
    }
    let mut pairs = Vec::new();
    for expected in &usual {
        pairs.extend(
            expected
                .other_spellings()
                .into_iter()
                .map(|other| (expected, other)),
        );
    }
    // Most of a run's time is pauses.
    in_parallel(0, pairs.len() as u64, |index| {
        let (expected, other) = pairs[index as usize];
        let found = record(play, seed, other);
        if is_verbose {
            println!("{expected}\n{found}");
        }
        let again =
            || record(play, seed, expected.spelling).first_difference(&record(play, seed, other));
        let mut difference = expected.first_difference(&found);
        for _ in 1..ATTEMPTS {
            difference = difference.and_then(|_| again());
        }
        (other, difference)
    })
}

/// Prints each difference, and returns how many pairs of runs there are, and how many of them differ.
fn check(name: &str, play: Play, seed: u64, is_verbose: bool) -> (usize, usize) {
    let results = compare(play, seed, is_verbose);
    let mut differing = 0;
    for (spelling, difference) in &results {
        if let Some(difference) = difference {
            println!("SWEEP={name} SEED={seed} {spelling:?}\n{difference}");
            differing += 1;
        }
    }
    (results.len(), differing)
}

#[test]
fn a_twin_or_a_map_changes_no_request_and_no_outcome() {
    let (first, count) = (number("SEED", 0), number("DRAWS", 3));
    let mut sweeps = SWEEPS.to_vec();
    if let Ok(selected) = std::env::var("SWEEP") {
        sweeps.retain(|(name, _)| *name == selected);
    }
    let width = sweeps.len() as u64;
    let counts = in_parallel(0, count * width, |index| {
        let (name, play) = sweeps[(index % width) as usize];
        check(name, play, first + index / width, count == 1)
    });
    let compared: usize = counts.iter().map(|(pairs, _)| pairs).sum();
    let differing: usize = counts.iter().map(|(_, differing)| differing).sum();
    let summary = format!("of {compared} pairs from SEED={first}, {differing} differ");
    println!("{summary}");
    assert!(differing == 0, "{summary}; repeat one with DRAWS=1");
    assert!(compared > 0 || count == 1, "no draw has another spelling");
}
