//! The tests that draw whole providers and servers, and the seeds of all random tests.
//! `SEED` sets the first, and each seed gives one case.

pub mod known_failures;
mod live_hazards;
mod round_trip;
pub(crate) mod sweep;

use proptest::test_runner::{Config, RngSeed, TestRunner};
use std::sync::atomic::{AtomicU64, Ordering};

fn number(variable: &str, default: u64) -> u64 {
    std::env::var(variable).map_or(default, |text| text.parse().expect(variable))
}

/// Checks as many seeds as `variable` says. A case mostly waits between polls, so `threads` of them run at once.
pub fn check_seeds(
    (variable, default): (&str, u64),
    threads: u64,
    check: impl Fn(u64) -> Result<(), String> + Sync,
) {
    let (first, count) = (number("SEED", 0), number(variable, default));
    let next = AtomicU64::new(0);
    let failure = |index| {
        let seed = first.wrapping_add(index);
        let result = std::panic::catch_unwind(std::panic::AssertUnwindSafe(|| check(seed)));
        let why = result
            .unwrap_or_else(|_| Err("panicked".to_owned()))
            .err()?;
        Some(format!("SEED={seed} {variable}=1: {why}"))
    };
    let work = || {
        let indexes = std::iter::repeat_with(|| next.fetch_add(1, Ordering::Relaxed));
        indexes.take_while(|index| *index < count).find_map(failure)
    };
    let failures = std::thread::scope(|scope| {
        let threads = Vec::from_iter((0..threads.min(count)).map(|_| scope.spawn(work)));
        Vec::from_iter(threads.into_iter().filter_map(|one| one.join().unwrap()))
    });
    assert!(failures.is_empty(), "{}", failures.join("\n\n"));
}

pub fn runner(seed: u64) -> TestRunner {
    TestRunner::new(Config {
        cases: 1,
        rng_seed: RngSeed::Fixed(seed),
        max_shrink_iters: 200,
        max_shrink_time: 10_000,
        failure_persistence: None,
        ..Config::default()
    })
}
