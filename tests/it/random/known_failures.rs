//! Every wrong result that the sweeps, the sequences and the live tests accept, with the servers on which they do. They excuse nothing else.
//!
//! Each has a seed on which it must occur, so the test fails once the fault is fixed. A random run with `--nocapture`
//! prints the seeds on which they do.
//!
//! These seeds fail, and nothing excuses them:
//!
//! | Test | Seeds | What happens |
//! | --- | --- | --- |
//! | `sweep::whole::relay` | 314243987 | A removal is needlessly sent in a second way |
//! | `sweep::whole`, `EPISODE=Omitted` | 9000492, 9000775, 9000957 | An echo drops a list or a subset inside a list's elements, if it has `default: server` and no response shows it |
//! | `sweep::whole`, `EPISODE=Omitted` | 9000366, 9000805, 9001039 | A create fails for a nested value that no response shows, on a server that takes one change at a time |
//! | `sweep::whole`, `EPISODE=Omitted` | 9000783, 9000906, 9001058, 9001135, 9001217, 9001291 | A full body or an echo only omits a removed number, map or document that no response shows, and a server that merges keeps it |
//! | `sweep::spellings` | 34 draws among those of `.ci/seeds`, such as 295182795 of `main`, 295182808 of `objects`, 295182772 of `relay` and 295182928 of `whole` | A twin or a map has another history than the drawn spelling. The causes are not known |

use crate::random::live_hazards::world::{Hazards, Ids, Key};
use crate::random::sweep::Kind;
use crate::runtime::convergence::sequences::server::{Behaviour, Omitted};

/// Declares the entries with their seeds, so that none can lack one.
macro_rules! entries {
    ($(#[$doc:meta])* $name:ident { $($(#[$entry_doc:meta])* $entry:ident = $seed:literal,)* }) => {
        $(#[$doc])*
        #[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
        pub enum $name {
            $($(#[$entry_doc])* $entry,)*
        }

        impl $name {
            pub const SEEDS: &[(Self, u64)] = &[$((Self::$entry, $seed),)*];
        }
    };
}

entries! {
    /// Of the provider, in `convergence::sequences`.
    Known {
        /// Nothing shows beforehand that a PATCH replaces the object.
        PatchErasesUndocumented = 238,
        /// If an update has no effect of its own, as from null to `[]`, a stale read looks correct and hides what it erased.
        /// A PUT erases only a property that the server has refused by name.
        StaleReadHidesErasure = 1882,
        /// Only an apply that sees what its PATCH has erased can put back a value that the server had filled in.
        UnseenPatchErasesFilled = 189,
    }
}

impl Known {
    pub fn applies(self, server: Behaviour) -> bool {
        let replaces = server.patch && server.omitted == Omitted::Resets;
        let erases = replaces || server.patch && server.omitted == Omitted::BlanksStrings;
        match self {
            Self::PatchErasesUndocumented => replaces,
            Self::StaleReadHidesErasure => {
                erases || server.rejects_undocumented && server.omitted == Omitted::Resets
            }
            Self::UnseenPatchErasesFilled => erases && server.fills,
        }
    }
}

entries! {
    /// Of the live test, in `live_hazards`.
    KnownLive {
        /// An object that has taken the id within a second looks like the old one with drift.
        TakenIdLooksLikeDrift = 30,
        /// The run also takes such a rule for the remains of the old one.
        TakenIdLooksLikeRemains = 51,
        /// An import cannot know that the server adds a key to every map, so the next plan removes it.
        ImportsAddedKey = 6,
        /// An object whose id a killed run had not yet journaled stays, unless a list shows it with the run's marker.
        LosesUnconfirmed = 35,
    }
}

impl KnownLive {
    /// The entry for a problem in a report.
    pub fn of_problem(
        hazards: Hazards,
        [type_name, step, cause, attribute]: [&str; 4],
    ) -> Option<Self> {
        let is_taken = hazards.ids == Ids::TakenAtOnce;
        let (known, applies) = match (type_name, step, cause) {
            ("acme_widget", "disappears", "unexpected-plan") => (
                Self::TakenIdLooksLikeDrift,
                is_taken && !hazards.widgets.tasks,
            ),
            (_, "disappears", "unexpected-plan") => (Self::TakenIdLooksLikeDrift, is_taken),
            ("acme_rule", "destroy", "not-destroyed") => (Self::TakenIdLooksLikeRemains, is_taken),
            ("acme_widget", "import", "unexpected-plan") if attribute == "labels" => {
                (Self::ImportsAddedKey, hazards.widgets.fills)
            }
            _ => return None,
        };
        applies.then_some(known)
    }

    /// The entry for an object that a killed run has left.
    pub fn of_unconfirmed(hazards: Hazards, collection: &str) -> Option<Self> {
        let is_found = hazards.lists_rules && has_marked_rules(hazards);
        (collection == "rules" && !is_found).then_some(Self::LosesUnconfirmed)
    }
}

/// A draw of `sweep::whole` that fails. A sweep reports it and counts it as failed, and it excuses no other seed.
pub struct KnownDraw {
    pub subject: &'static str,
    pub seed: u64,
    pub kind: Kind,
    pub reason: &'static str,
}

pub const KNOWN_DRAWS: &[KnownDraw] = &[
    KnownDraw {
        subject: "whole",
        seed: 9_001_323,
        kind: Kind::Error,
        reason: "an element's update stops for a readable secret that someone has set since the plan, and that it could keep",
    },
    KnownDraw {
        subject: "relay",
        seed: 811_141_651,
        kind: Kind::Error,
        reason: "an apply fails for a removed value that the server keeps",
    },
    KnownDraw {
        subject: "relay",
        seed: 295_183_043,
        kind: Kind::Error,
        reason: "a write that failed with 500 has restored an unknown default, which the next apply cannot tell from a value that the server keeps",
    },
    KnownDraw {
        subject: "relay",
        seed: 295_183_443,
        kind: Kind::NeedlessStop,
        reason: "a member's update has failed with 500 but was applied, and its retry takes a value that has only a `to` for someone else's",
    },
];

/// In `sweep::whole::relay`: no read shows that someone has rotated a masked or omitted secret, so a full body restores
/// that of the state without a warning. The draws have such a rotation only where a `PATCH` resets values, and one script
/// requires this fault.
pub const UNSEEN_ROTATION: Kind = Kind::ForeignValueOverwritten;

fn has_marked_rules(hazards: Hazards) -> bool {
    hazards.describes_rules || hazards.refers_to_disk || matches!(hazards.key, Key::Word)
}
