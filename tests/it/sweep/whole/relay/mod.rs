//! A relay with expressions and secrets: what a plan leaves alone stays as it is, or a warning names it.
//!
//! A seed gives a `shape`, which has a `document` and a `server`, and a script from `episodes`. `run` takes its steps,
//! and after each `judge` compares the server's true values with the plan, by their `paths`. `pinned` has fixed scripts.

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
