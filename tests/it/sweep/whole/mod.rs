//! Random providers in whole configurations: with `lifecycle` blocks, other clients, failing servers, several
//! resources, and the states of earlier mappings.
//!
//! A seed gives one [`Episode`]. Those of a `widget` use the draws of the main sweep, and those of a `team` a parent with
//! elements and members. `terraform` runs them on the `simulated` core, and a few also on the `real` binary.
//! A warning excuses a value only if it names the attribute. `EPISODE=Ignored` draws only that kind.

mod real;
mod simulated;
mod team;
mod terraform;
mod widget;

use super::draw::Dice;
use super::judge::{Fault, Kind};
use super::transcript::Transcript;
use super::{in_parallel, number};
use std::panic::{AssertUnwindSafe, catch_unwind};
use terraform::{Engine, Terraform};

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Episode {
    /// `ignore_changes`, also on secrets and after an import.
    Ignored,
    /// `-replace`, also with `create_before_destroy` and a create that returns the same object.
    Replaced,
    /// Someone else changes the object, before the plan or between the plan and the apply.
    Contested,
    /// A 500 or an interrupt after the server has stored a write; then the same or the earlier configuration.
    Doubtful,
    /// A parent, its elements and its members change in one run, while reads lag.
    Parallel,
    /// An earlier mapping wrote the state.
    Remapped,
    /// Responses omit a documented property.
    Omitted,
}

const EPISODES: [Episode; 7] = [
    Episode::Ignored,
    Episode::Replaced,
    Episode::Contested,
    Episode::Doubtful,
    Episode::Parallel,
    Episode::Remapped,
    Episode::Omitted,
];

struct Row {
    seed: u64,
    episode: Episode,
    summary: String,
    fault: Option<Fault>,
    /// Whether the steps after the setup have warned.
    has_warned: bool,
    /// The server's writes and whether each run succeeded, which every engine must agree on.
    effects: Vec<String>,
}

impl Row {
    fn line(&self) -> Option<String> {
        let fault = self.fault.as_ref()?;
        let detail = Vec::from_iter(fault.detail.split_whitespace()).join(" ");
        let (seed, episode, kind) = (self.seed, self.episode, fault.kind);
        Some(format!(
            "SEED={seed} {episode:?} {kind:?} | {} | {detail:.300}",
            self.summary
        ))
    }
}

fn episode_of(seed: u64) -> Episode {
    let named = std::env::var("EPISODE").ok().map(|name| {
        let mut all = EPISODES.into_iter();
        all.find(|one| format!("{one:?}") == name).expect("EPISODE")
    });
    named.unwrap_or(EPISODES[(seed % EPISODES.len() as u64) as usize])
}

fn check(seed: u64, episode: Episode, engine: Engine, is_verbose: bool) -> Row {
    let mut builder = tokio::runtime::Builder::new_current_thread();
    let runtime = builder.enable_all().build().unwrap();
    let transcript = Transcript::new(&format!("whole.{seed}"), is_verbose);
    let mut terraform = Terraform::new(engine, transcript);
    let dice = &mut Dice(seed);
    let is_of_team =
        episode == Episode::Parallel || episode == Episode::Replaced && dice.chance(50);
    let work = async {
        match is_of_team {
            true => team::play(episode, dice, &mut terraform).await,
            false => widget::play(episode, dice, &mut terraform).await,
        }
    };
    let result = catch_unwind(AssertUnwindSafe(|| runtime.block_on(work)));
    let panic = Fault {
        kind: Kind::Panic,
        detail: String::new(),
    };
    Row {
        seed,
        episode,
        fault: result.unwrap_or(Err(panic)).err(),
        summary: std::mem::take(&mut terraform.summary),
        has_warned: terraform.has_warned,
        effects: std::mem::take(&mut terraform.effects),
    }
}

#[test]
fn an_apply_keeps_its_promise() {
    let (first, count) = (number("SEED", 0), number("DRAWS", 140));
    let draw = |seed| check(seed, episode_of(seed), Engine::Simulated, count == 1);
    let rows = in_parallel(first, count, draw);
    let failures = Vec::from_iter(rows.iter().filter_map(Row::line));
    println!("{}\n", failures.join("\n"));
    for episode in EPISODES {
        let all = Vec::from_iter(rows.iter().filter(|row| row.episode == episode));
        let failed = all.iter().filter(|row| row.fault.is_some()).count();
        let warned = all.iter().filter(|row| row.has_warned).count();
        let drawn = all.len();
        println!("{episode:?}: of {drawn} draws, {failed} fail and {warned} warn");
    }
    let failed = failures.len();
    assert!(
        failed == 0,
        "of {count} draws from SEED={first}, {failed} fail; repeat one with DRAWS=1"
    );
}

/// A removed create-only value, a first version, a value that became write-only, and an unreturned member of a
/// substitute.
#[test]
fn the_facts_of_an_earlier_mapping_mislead_no_plan() {
    for seed in [5199, 5255, 5262, 5304] {
        let row = check(seed, Episode::Remapped, Engine::Simulated, false);
        assert_eq!(row.line(), None);
    }
}

/// Between them, these seeds have each kind of step that the simulated core takes for Terraform.
const SAMPLES: [(Episode, u64); 7] = [
    (Episode::Ignored, 63),
    (Episode::Replaced, 8),
    (Episode::Contested, 9),
    (Episode::Doubtful, 80),
    (Episode::Parallel, 25),
    (Episode::Remapped, 5),
    (Episode::Omitted, 6),
];

#[test]
#[ignore = "needs Terraform"]
fn terraform_takes_the_same_steps() {
    for (episode, seed) in SAMPLES {
        let [simulated, real] =
            [Engine::Simulated, Engine::Real].map(|engine| check(seed, episode, engine, true));
        assert_eq!(real.line(), None);
        assert_eq!(real.has_warned, simulated.has_warned, "{}", real.summary);
        let [real, simulated] = [real, simulated].map(|row| {
            // The writes of several resources arrive in any order, and those to one parent then have other bodies.
            let mut effects = row.effects;
            effects.retain(|line| episode != Episode::Parallel || !line.contains('{'));
            effects.sort();
            effects
        });
        assert_eq!(real, simulated, "{episode:?}");
    }
}
