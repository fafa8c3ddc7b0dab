//! Random providers in whole configurations: with `lifecycle` blocks, other clients, failing servers, several
//! resources, and the states of earlier mappings.
//!
//! A seed gives one [`Episode`] of a `subject`. Those of a `widget` use the draws of the main sweep, and those of a `team` a parent with
//! elements and members. A `relay` has expressions and secrets, as an object, a singleton, an element or a parent of objects.
//! `terraform` runs them on the `simulated` core, and a few also on the `real` binary.
//! No warning excuses a lost value. `EPISODE=Ignored` draws only that kind.

pub(super) mod pump;
mod real;
mod relay;
mod simulated;
mod subject;
mod team;
mod terraform;
mod widget;

use relay::RELAYS;
use subject::Subject;
use terraform::Engine;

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
    /// The first reads of an apply show the object as it was before the previous apply.
    Stale,
    /// The object is imported with values that others have set, and then updated.
    Imported,
    /// Writes start tasks, and one may fail, be hidden, or outlast an interrupt or a timeout.
    Unfinished,
}

const WIDGETS_AND_TEAMS: Subject = Subject {
    name: "whole",
    episodes: &[
        Episode::Ignored,
        Episode::Replaced,
        Episode::Contested,
        Episode::Doubtful,
        Episode::Parallel,
        Episode::Remapped,
        Episode::Omitted,
    ],
    play: |episode, dice, terraform| {
        if episode == Episode::Parallel || episode == Episode::Replaced && dice.chance(50) {
            Box::pin(team::play(episode, dice, terraform))
        } else {
            Box::pin(widget::play(episode, dice, terraform))
        }
    },
};

const WIDGETS_WITH_TASKS: Subject = Subject {
    name: "tasks",
    episodes: &[Episode::Unfinished],
    play: |episode, dice, terraform| Box::pin(widget::play(episode, dice, terraform)),
};

/// Runs one draw of the subject of this `name`.
pub(super) fn play(name: &str, seed: u64) {
    let subjects = [&WIDGETS_AND_TEAMS, &WIDGETS_WITH_TASKS, &RELAYS];
    for subject in subjects.iter().filter(|subject| subject.name == name) {
        let episode = subject::in_turn(subject.episodes, seed);
        subject.check(seed, episode, Engine::Simulated, false);
    }
}

#[test]
fn no_apply_succeeds_before_its_task() {
    WIDGETS_WITH_TASKS.sweep(48);
}

#[test]
fn values_whose_removal_fails_after_an_interrupt_stay_managed() {
    WIDGETS_WITH_TASKS.require_passes(&[9_300_073, 9_300_108, 9_300_157]);
}

#[test]
fn an_apply_keeps_its_promise() {
    WIDGETS_AND_TEAMS.sweep(140);
}

#[test]
fn the_known_failures_still_fail() {
    WIDGETS_AND_TEAMS.require_known_failures();
}

#[test]
fn a_change_of_others_stays_although_the_server_keeps_its_version() {
    WIDGETS_AND_TEAMS.require_passes(&[314_243_484, 314_243_554, 314_244_289]);
}

#[test]
fn the_write_of_an_element_keeps_a_map_that_its_parent_has_sent_twice() {
    WIDGETS_AND_TEAMS.require_passes(&[9_000_338, 9_000_429]);
}

#[test]
fn a_create_only_value_that_becomes_or_ceases_to_be_write_only_replaces_nothing() {
    WIDGETS_AND_TEAMS.require_passes(&[9_000_164, 9_000_633, 314_243_277, 115_284_797]);
}

#[test]
fn a_subset_loses_its_removed_members_after_it_has_ceased_to_be_create_only() {
    WIDGETS_AND_TEAMS.require_passes(&[115_284_419]);
}

#[test]
fn a_reordered_list_whose_reads_omit_a_member_is_created() {
    WIDGETS_AND_TEAMS.require_passes(&[9_000_606]);
}

#[test]
fn a_removed_member_that_no_read_has_shown_does_not_stay() {
    WIDGETS_AND_TEAMS.require_passes(&[115_284_721]);
}

/// A removed create-only value, a first version, a value that became write-only, and an unreturned member of a
/// substitute.
#[test]
fn the_facts_of_an_earlier_mapping_mislead_no_plan() {
    for seed in [5199, 5255, 5262, 5304] {
        let row = WIDGETS_AND_TEAMS.check(seed, Episode::Remapped, Engine::Simulated, false);
        assert_eq!(row.line(), None);
    }
}

/// A member with `default: server`, a removed one in a map that the server merges, and a computed one in a variant.
#[test]
fn a_removed_member_that_no_response_has_shown_ends_as_its_mapping_says() {
    let with_keys =
        [44, 65, 208, 445, 474, 508, 738, 998, 1_152, 1_342].map(|seed| 9_000_000 + seed);
    for seed in [38, 73, 155, 9_000_376].into_iter().chain(with_keys) {
        let row = WIDGETS_AND_TEAMS.check(seed, Episode::Omitted, Engine::Simulated, false);
        assert_eq!(row.line(), None);
    }
}

/// Between them, these seeds have each kind of step that the simulated core takes for Terraform.
const SAMPLES: [(&Subject, Episode, u64); 9] = [
    (&WIDGETS_AND_TEAMS, Episode::Ignored, 63),
    (&WIDGETS_AND_TEAMS, Episode::Replaced, 8),
    (&WIDGETS_AND_TEAMS, Episode::Contested, 9),
    (&WIDGETS_AND_TEAMS, Episode::Doubtful, 80),
    (&WIDGETS_AND_TEAMS, Episode::Parallel, 25),
    (&WIDGETS_AND_TEAMS, Episode::Remapped, 5),
    (&WIDGETS_AND_TEAMS, Episode::Omitted, 6),
    (&RELAYS, Episode::Contested, 7130),
    (&RELAYS, Episode::Replaced, 9),
];

#[test]
#[ignore = "needs Terraform"]
fn terraform_takes_the_same_steps() {
    for (subject, episode, seed) in SAMPLES {
        let [simulated, real] = [Engine::Simulated, Engine::Real]
            .map(|engine| subject.check(seed, episode, engine, true));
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
