//! A relay with expressions and secrets: what a plan leaves alone stays as it is, or the provider stops.
//!
//! A seed gives a `shape`, which has a `document` and a `server`, and a script from `episodes`. `run` takes its steps,
//! and after each `judge` compares the server's true values with the plan, by their `paths`.
//! `adaptations` lists those that a server may cause, and `pinned` has fixed scripts.

mod adaptations;
mod document;
mod episodes;
mod judge;
mod paths;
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
    RELAYS.sweep(40);
}

#[test]
fn the_known_failures_still_fail() {
    RELAYS.require_known_failures();
}

#[path = ""]
mod slow {
    use super::*;

    mod pinned;

    #[test]
    fn the_draws_that_once_failed_pass() {
        RELAYS.require_passes(&[
            7130,        // A race made a later update overwrite.
            25,          // An unchanged value was converted again.
            9,           // A parent's update erased the secrets of its elements.
            500_005,     // An edited element lost its masked secret.
            500_054,     // A stale read caused a repair.
            500_061,     // The first echo of a singleton erased its unconfigured values.
            500_071,     // A list under `members` was taken for an alias of itself.
            500_083,     // A failed update rounded a value.
            500_147,     // A failed update dropped an ignored property.
            295_183_136, // A full body erased a secret for which the state had a mask.
            295_184_664, // The same under `ignore_changes`.
            295_184_490, // A `PATCH` with all values erased the masked secret of a member.
            295_183_642, // An element's update restored a rotated secret silently.
            295_183_274, // It encoded a rotated secret twice.
            295_184_100, // A new member got the secret of a removed one.
            295_183_190, // A singleton's create rounded a value that its `to` took from `$current`.
            295_183_331, // An update that failed with 500 rounded a value in its last attempt.
            811_142_143, // An imported secret that reads show encoded was taken for a digest, so a sibling lost its own.
            811_142_795, // The same after a failed update.
            811_142_149, // A repair hid that the update had erased the masked secret of a member.
            811_141_526, // The echo of a stale read deleted a member.
            295_183_114, // A value that someone had just set was reset, and not restored.
            295_183_722, // A rotated secret counted as a digest, so a sibling lost its own.
            811_142_698, // The same under `ignore_changes`.
            811_142_458, // A parent's body undid someone's change of a configured value in a member.
            314_244_010, // A sibling lost its secret to a rotation since the plan.
            314_244_410, // The same.
            314_244_938, // A `PATCH` reset an unconfigured value.
            563_689_210, // A `PATCH` in an envelope restored a rotated secret.
            295_183_246, // An expression sent the values of a stale read.
            295_183_242, // The plan stopped an update with `$current`, which the apply would have sent.
            563_689_218, // Someone had changed an element of a list that the update did not send, and the apply failed.
            114_836_224, // The read for the members made the default of a removed value look like its old one.
            811_142_962, // After a `PATCH` had reset a value, later ones restored the rotated secret of a member.
            295_183_554, // The removal of `""` erased what someone had set since the plan.
            295_184_513, // An element was destroyed, and the create of its replacement stopped.
            295_184_587, // After a failed update, the mask in the state was taken for a configured value, and cleared.
            295_183_666, // A `PATCH` had an unchanged value, because an expression converts it, and undid someone's change.
            295_183_194, // The same inside an object of a merge patch.
            295_182_986, // Someone had added one member and changed another, and the apply failed.
            295_182_919, // After an import of a shared list, a changed member is not known to be Terraform's.
            295_184_600, // The secret of a removed member was taken for a hash, because another member had one too.
            295_184_721, // A create stopped for the server's secret, although it had a configured one.
            295_183_042, // Someone had changed a sibling of the value in a JSON Patch, and the apply failed.
        ]);
    }
}
