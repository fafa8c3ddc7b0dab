//! Takes a kind of API through its episodes, and reports the draws that fail.

use super::Episode;
use super::terraform::{Engine, Terraform};
use crate::random::known_failures::{KNOWN_DRAWS, KnownDraw};
use crate::random::sweep::draw::Dice;
use crate::random::sweep::judge::{Fault, Kind};
use crate::random::sweep::stops::Tally;
use crate::random::sweep::transcript::Transcript;
use crate::random::sweep::{in_parallel, number};
use std::panic::{AssertUnwindSafe, catch_unwind};
use std::pin::Pin;

type Playing<'a> = Pin<Box<dyn Future<Output = Result<(), Fault>> + 'a>>;

/// Each subject has its own test, so a new one changes no draw of the others.
pub struct Subject {
    pub name: &'static str,
    /// Consecutive seeds take these in turn.
    pub episodes: &'static [Episode],
    pub play: for<'a> fn(Episode, &'a mut Dice, &'a mut Terraform) -> Playing<'a>,
}

pub struct Row {
    seed: u64,
    episode: Episode,
    pub summary: String,
    pub fault: Option<Fault>,
    /// Whether the steps after the setup have warned.
    pub has_warned: bool,
    /// The server's writes and whether each run succeeded, which every engine must agree on.
    pub effects: Vec<String>,
    tally: Tally,
}

impl Row {
    pub fn line(&self) -> Option<String> {
        let fault = self.fault.as_ref()?;
        let detail = Vec::from_iter(fault.detail.split_whitespace()).join(" ");
        let (seed, episode, kind) = (self.seed, self.episode, fault.kind);
        Some(format!(
            "SEED={seed} {episode:?} {kind:?} | {} | {detail:.300}",
            self.summary
        ))
    }
}

impl Subject {
    pub fn check(&self, seed: u64, episode: Episode, engine: Engine, is_verbose: bool) -> Row {
        let mut builder = tokio::runtime::Builder::new_current_thread();
        let runtime = builder.enable_all().build().unwrap();
        let transcript = Transcript::new(&format!("{}.{seed}", self.name), is_verbose);
        let mut terraform = Terraform::new(engine, transcript);
        let work = || runtime.block_on((self.play)(episode, &mut Dice(seed), &mut terraform));
        let result = catch_unwind(AssertUnwindSafe(work));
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
            tally: terraform.tally,
        }
    }

    /// Checks the draws that `SEED`, `DRAWS` and `EPISODE` select.
    pub fn sweep(&self, default_count: u64) {
        let (first, count) = (number("SEED", 0), number("DRAWS", default_count));
        let episodes = self.selected_episodes();
        let draw = |seed| {
            let episode = in_turn(&episodes, seed);
            self.check(seed, episode, Engine::Simulated, count == 1)
        };
        let rows = in_parallel(first, count, draw);
        self.report(&rows);
        let is_new_failure = |row: &&Row| row.fault.is_some() && !self.is_known(row);
        let failed = rows.iter().filter(is_new_failure).count();
        assert!(
            failed == 0,
            "of {count} draws from SEED={first}, {failed} fail; repeat one with DRAWS=1"
        );
        let tally: Tally = rows.iter().map(|row| row.tally).sum();
        tally.require_within_limit(self.name);
    }

    pub fn require_passes(&self, seeds: &[u64]) {
        let failure = |seed: &u64| {
            let episode = in_turn(self.episodes, *seed);
            self.check(*seed, episode, Engine::Simulated, false).line()
        };
        let failures = Vec::from_iter(seeds.iter().filter_map(failure));
        assert!(failures.is_empty(), "{}", failures.join("\n"));
    }

    /// Fails if a known failure is mended, or has become another one.
    pub fn require_known_failures(&self) {
        let mut outdated = Vec::new();
        for known in self.known_draws() {
            let episode = in_turn(self.episodes, known.seed);
            let row = self.check(known.seed, episode, Engine::Simulated, false);
            if self.is_known(&row) {
                println!("known failure: SEED={}: {}", known.seed, known.reason);
            } else {
                outdated.push((known.seed, row.line()));
            }
        }
        assert!(
            outdated.is_empty(),
            "these no longer fail as known_failures.rs says: {outdated:#?}"
        );
    }

    fn selected_episodes(&self) -> Vec<Episode> {
        let mut episodes = self.episodes.to_vec();
        if let Ok(name) = std::env::var("EPISODE") {
            episodes.retain(|episode| format!("{episode:?}") == name);
            assert!(!episodes.is_empty(), "{} has no EPISODE={name}", self.name);
        }
        episodes
    }

    fn known_draws(&self) -> impl Iterator<Item = &KnownDraw> {
        KNOWN_DRAWS
            .iter()
            .filter(|known| known.subject == self.name)
    }

    fn is_known(&self, row: &Row) -> bool {
        let kind = row.fault.as_ref().map(|fault| fault.kind);
        let is_same = |known: &KnownDraw| known.seed == row.seed && Some(known.kind) == kind;
        row.episode == in_turn(self.episodes, row.seed) && self.known_draws().any(is_same)
    }

    fn report(&self, rows: &[Row]) {
        for row in rows {
            match row.line() {
                Some(line) if self.is_known(row) => println!("known failure: {line}"),
                Some(line) => println!("{line}"),
                None => {}
            }
        }
        for episode in self.episodes {
            let all = Vec::from_iter(rows.iter().filter(|row| row.episode == *episode));
            let failed = all.iter().filter(|row| row.fault.is_some()).count();
            let warned = all.iter().filter(|row| row.has_warned).count();
            let (name, drawn) = (self.name, all.len());
            println!("{name}, {episode:?}: of {drawn} draws, {failed} fail and {warned} warn");
        }
    }
}

pub fn in_turn(episodes: &[Episode], seed: u64) -> Episode {
    episodes[(seed % episodes.len() as u64) as usize]
}
