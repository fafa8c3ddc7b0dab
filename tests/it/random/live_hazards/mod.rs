//! `--fix` against random servers on which other people have objects too.
//!
//! The run of every third seed goes to its end and is repeated; the others are killed and cleaned up.
//! `HAZARDS` sets the number of servers, and `SEED` the first seed.

mod document;
mod verdicts;
pub(crate) mod world;

use crate::live::{Project, printed};
use crate::random::known_failures::KnownLive;
use crate::random::{check_seeds, runner};
use crate::runtime::convergence::sequences::behaviour;
use crate::runtime::convergence::sequences::server::Behaviour;
use fake_api::FakeApi;
use proptest::prelude::*;
use proptest::sample::select;
use proptest::strategy::ValueTree;
use serde_json::{Value as Json, json};
use std::process::Stdio;
use std::sync::{Arc, Mutex, MutexGuard, mpsc};
use std::time::Duration;
use verdicts::{Verdict, expect_clean, expect_passes};
use world::{Collision, Hazards, Ids, Key, World};

/// The timeout outlasts the wait for a deleted object whose id a look-alike has taken.
const FIX: &str = "--fix --yes --timeout 25 --format json --overrides overrides.yaml";
const OVERRIDES: &str = "resources: {acme_widget: {update: {note: short}}}";

/// The request at which the run is killed, and whether the server still carries it out.
type Kill = Option<(Moment, bool)>;

#[derive(Clone, Copy, Debug)]
enum Moment {
    Request(usize),
    /// Unlike a count, this does not depend on how the run's jobs interleave.
    FirstRule,
    FirstUpdate,
}

fn hazards() -> impl Strategy<Value = Hazards> {
    let key = select(vec![
        Key::Network,
        Key::Port,
        Key::Word,
        Key::Choice,
        Key::None,
    ]);
    let collision = select(vec![
        Collision::Overwrites,
        Collision::Returns,
        Collision::Conflicts,
    ]);
    let ids = select(vec![Ids::Fresh, Ids::Reused, Ids::TakenAtOnce]);
    (behaviour(), key, collision, ids, any::<[bool; 3]>()).prop_map(
        |(widgets, key, collision, ids, [lists_rules, describes_rules, refers_to_disk])| Hazards {
            widgets,
            key,
            collision,
            ids,
            // Without a list, the run takes a marked reference for a part of the key.
            lists_rules: lists_rules || refers_to_disk && matches!(key, Key::Choice),
            describes_rules,
            refers_to_disk,
        },
    )
}

struct Trial {
    project: Project,
    world: Arc<Mutex<World>>,
    /// Signals the request of the kill, whose response waits for `release` to be dropped.
    arrival: mpsc::Receiver<()>,
    release: Option<mpsc::Sender<()>>,
}

impl Trial {
    fn start(hazards: Hazards, kill: Kill) -> Self {
        let world = Arc::new(Mutex::new(World::new(hazards)));
        let ((arrived, arrival), (release, released)) = (mpsc::channel(), mpsc::channel::<()>());
        let (shared, mut count, mut kill) = (world.clone(), 0, kill);
        let respond = move |line: &str, body: &Json| {
            count += 1;
            let moment = kill.take_if(|(moment, _)| match moment {
                Moment::Request(at) => *at == count,
                Moment::FirstRule => line == "POST /rules",
                Moment::FirstUpdate => line.starts_with("PUT ") || line.starts_with("PATCH "),
            });
            let response = match moment {
                Some((_, false)) => (503, Json::Null),
                _ => shared.lock().expect("unpoisoned").respond(line, body),
            };
            if moment.is_some() && arrived.send(()).is_ok() {
                let _ = released.recv();
            }
            response
        };
        let url = FakeApi::scripted(respond).url;
        let project = Project::new(&document::of(hazards).to_string(), &url, &[]);
        project.write("overrides.yaml", OVERRIDES);
        Self {
            project,
            world,
            arrival,
            release: Some(release),
        }
    }

    fn world(&self) -> MutexGuard<'_, World> {
        self.world.lock().expect("unpoisoned")
    }

    fn report(&self, words: &str) -> Result<Json, String> {
        let output = self.project.command(words).output().expect("gen runs");
        serde_json::from_slice(&output.stdout).map_err(|_| printed(&output))
    }

    fn converge(&self) -> Verdict {
        let first = self.report(FIX)?;
        expect_clean(&self.world(), &first, false)?;
        let files = || ["mapping.yaml", "live.overlay.yaml"].map(|file| self.project.read(file));
        let written = files();
        let second = self.report(&format!("{FIX} --journal second.json"))?;
        expect_clean(&self.world(), &second, false)?;
        if files() != written {
            return Err(format!(
                "after {}, a second run adds {}",
                first["fixes"], second["fixes"]
            ));
        }
        let hazards = self.world().hazards;
        let mapping = written[0].as_deref().unwrap_or_default();
        let passes =
            |report| expect_passes(hazards, report).map_err(|why| format!("{why}\n{mapping}"));
        Ok(&passes(&first)? | &passes(&second)?)
    }

    fn kill(&mut self) {
        let mut command = self.project.command(FIX);
        let child = command.stdout(Stdio::null()).stderr(Stdio::null()).spawn();
        let mut child = child.expect("gen runs");
        let pause = Duration::from_millis(50);
        while self.arrival.recv_timeout(pause).is_err()
            && child.try_wait().expect("a status").is_none()
        {}
        child.kill().and_then(|()| child.wait()).expect("killed");
        self.release = None;
        // The requests of other lanes that were already sent.
        std::thread::sleep(10 * pause);
        self.world().pass_time();
    }

    fn clean_up(&self) -> Verdict {
        let report = match self.project.read("gen-live-journal.json") {
            Some(_) => self.report("--cleanup --yes --timeout 5 --format json")?,
            None => Json::Null,
        };
        expect_clean(&self.world(), &report, true)
    }
}

fn check(seed: u64) -> Verdict {
    // Many kills are early, before the run knows an id.
    let moment = (
        prop_oneof![1..20_usize, 1..200_usize, 1..800_usize],
        any::<bool>(),
    );
    let case = (hazards(), moment).new_tree(&mut runner(seed));
    let (hazards, (count, is_carried_out)) = case.expect("a case").current();
    let moment = match seed % 9 {
        8 => (Moment::FirstRule, true),
        _ => (Moment::Request(count), is_carried_out),
    };
    let kill = (!seed.is_multiple_of(3)).then_some(moment);
    let mut trial = Trial::start(hazards, kill);
    let result = match kill {
        Some(_) => {
            trial.kill();
            trial.clean_up()
        }
        None => trial.converge(),
    };
    let world = trial.world();
    let result = match &world.harm {
        Some(harm) => Err(harm.clone()),
        None if kill.is_none() && world.creates == 0 => Err("nothing was created".to_owned()),
        None => result,
    };
    result.map_err(|why| format!("{hazards:?}, kill {kill:?}: {why}"))
}

#[test]
fn no_foreign_object_changes_and_the_mapping_converges() {
    check_seeds(("HAZARDS", 3), 6, |seed| {
        let excused = check(seed)?;
        if !excused.is_empty() {
            println!("known failures of SEED={seed}: {excused:?}");
        }
        Ok(())
    });
}

fn harmless() -> Hazards {
    Hazards {
        widgets: Behaviour::default(),
        key: Key::Word,
        collision: Collision::Conflicts,
        ids: Ids::Fresh,
        lists_rules: true,
        describes_rules: true,
        refers_to_disk: false,
    }
}

#[test]
fn a_cleanup_deletes_an_object_whose_id_the_search_has_not_yet_proven() {
    assert_eq!(check(175_584_586), Ok([].into()));
}

#[test]
fn a_cleanup_deletes_an_object_whose_update_was_being_searched() {
    let mut trial = Trial::start(harmless(), Some((Moment::FirstUpdate, true)));
    trial.kill();
    let journal = trial.project.read("gen-live-journal.json");
    assert!(journal.is_some() && !trial.world().own_objects().is_empty());
    trial.clean_up().unwrap();
    assert_eq!(trial.world().harm, None);
}

#[test]
fn a_cleanup_must_delete_and_not_only_report() {
    let mut trial = Trial::start(harmless(), Some((Moment::Request(20), true)));
    trial.kill();
    let all = trial.world().own_objects().into_iter();
    let all =
        Json::from_iter(all.map(|(collection, id)| json!({"path": format!("/{collection}/{id}")})));
    let report = json!({"leftovers": all});
    assert!(expect_clean(&trial.world(), &report, true).is_err());
    trial.clean_up().unwrap();
    assert!(expect_clean(&trial.world(), &report, true).is_err());
    assert_eq!(trial.world().harm, None);
}

mod exhaustive {
    use super::*;

    #[test]
    #[ignore = "slow"]
    fn each_known_failure_still_occurs_on_its_seed() {
        let fault = |(failure, seed): &(KnownLive, u64)| match check(*seed) {
            Ok(excused) if excused.contains(failure) => None,
            Ok(_) => Some(format!(
                "{failure:?} does not occur with SEED={seed}: delete the entry, or give it another seed"
            )),
            Err(why) => Some(format!("SEED={seed} HAZARDS=1: {why}")),
        };
        let faults = Vec::from_iter(KnownLive::SEEDS.iter().filter_map(fault));
        assert!(faults.is_empty(), "{}", faults.join("\n\n"));
    }

    #[test]
    #[ignore = "slow"]
    fn a_cleanup_deletes_everything_after_a_kill_at_each_early_request() {
        std::thread::scope(|scope| {
            for is_carried_out in [false, true] {
                scope.spawn(move || {
                    for count in 1..=30 {
                        let kill = Some((Moment::Request(count), is_carried_out));
                        let mut trial = Trial::start(harmless(), kill);
                        trial.kill();
                        assert_eq!(trial.clean_up(), Ok([].into()), "{kill:?}");
                        assert_eq!(trial.world().harm, None, "{kill:?}");
                    }
                });
            }
        });
    }
}
