//! A relay with expressions and secrets: what a plan leaves alone stays as it is, or a warning names it.
//!
//! A seed gives a `shape`, which has a `document` and a `server`, and a script from `episodes`. `run` takes its steps,
//! and after each `judge` compares the server's true values with the plan, by their `paths`.
//! `adaptations` lists those that a server may cause, and `pinned` has fixed scripts.

mod adaptations;
mod document;
mod episodes;
mod judge;
mod paths;
mod pinned;
mod run;
mod server;
mod shape;

use super::Episode;
use super::subject::Subject;
use super::terraform::Engine;

pub(super) const RELAYS: Subject = Subject {
    name: "relay",
    episodes: &[
        Episode::Ignored,
        Episode::Replaced,
        Episode::Contested,
        Episode::Doubtful,
        Episode::Parallel,
        Episode::Remapped,
        Episode::Stale,
        Episode::Imported,
    ],
    play: |episode, dice, terraform| {
        let script = episodes::script(episode, dice);
        Box::pin(async move { script.run(terraform).await })
    },
};

#[test]
fn an_apply_changes_only_what_its_plan_showed() {
    RELAYS.sweep(80);
}

/// A race that makes a later update overwrite, a value that is converted twice, and a parent's update that erases the
/// secrets of its elements.
#[test]
fn the_draws_that_were_silently_wrong_are_right() {
    for (episode, seed) in [
        (Episode::Contested, 7130),
        (Episode::Replaced, 25),
        (Episode::Replaced, 9),
    ] {
        let row = RELAYS.check(seed, episode, Engine::Simulated, false);
        assert_eq!(row.line(), None);
    }
}
