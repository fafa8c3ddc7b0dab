//! Every wrong result that the sequence and live tests accept, with the servers on which they do. They excuse nothing else.
//!
//! Each has a seed on which it must occur, so the test fails once the fault is fixed. A random run with `--nocapture`
//! prints the seeds on which they do.

use crate::convergence::sequences::server::{Behaviour, Omitted};
use crate::live::hazards::world::{Hazards, Ids, Key};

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
        /// A reset to a default that nobody has seen looks like someone else's change, which takes another apply.
        ResetTakesTwoApplies = 30527,
        /// If a PATCH has no effect of its own, as from null to `[]`, a stale read looks correct and hides what it erased.
        StaleReadHidesErasure = 1882,
        /// Only an apply that sees what its PATCH has erased can put back a value that the server had filled in.
        UnseenPatchErasesFilled = 189,
        /// After an import or a lost response, the first update tries to remove what the server filled in, and warns.
        WarnsOfFilled = 11,
        /// A 403 is not retried, so a lagging read of a new object fails.
        LagIsForbidden = 48,
    }
}

impl Known {
    pub fn applies(self, server: Behaviour) -> bool {
        let replaces = server.patch && server.omitted == Omitted::Resets;
        let erases = replaces || server.patch && server.omitted == Omitted::BlanksStrings;
        match self {
            Self::PatchErasesUndocumented | Self::ResetTakesTwoApplies => replaces,
            Self::StaleReadHidesErasure => erases,
            Self::UnseenPatchErasesFilled => erases && server.fills,
            Self::WarnsOfFilled => server.fills,
            Self::LagIsForbidden => server.hides_missing,
        }
    }
}

/// A problem in a report of `live::hazards`.
pub fn is_known_problem(hazards: Hazards, [type_name, step, cause, attribute]: [&str; 4]) -> bool {
    let is_taken = hazards.ids == Ids::TakenAtOnce;
    match (type_name, step, cause) {
        // An object that has taken the id within a second looks like the old one with drift.
        ("acme_widget", "disappears", "unexpected-plan") => is_taken && !hazards.widgets.tasks,
        (_, "disappears", "unexpected-plan") => is_taken,
        // The run also takes such a rule for the remains of the old one.
        ("acme_rule", "destroy", "not-destroyed") => is_taken,
        // No mapping key states that the server adds a key to every map.
        ("acme_widget", "update", "provider-warning") => {
            hazards.widgets.fills && attribute == "labels"
        }
        _ => false,
    }
}

/// In `live::cases`: a plan keeps an unconfigured object whole, so an update warns of a member that changes with every write.
pub const STAMP_IN_KEPT_OBJECT: &str = "spec.touched";

/// An object whose id a killed run had not yet journaled stays, unless a list shows it with the run's marker.
pub fn loses_unconfirmed(hazards: Hazards, collection: &str) -> bool {
    collection == "rules" && !(hazards.lists_rules && has_marked_rules(hazards))
}

fn has_marked_rules(hazards: Hazards) -> bool {
    hazards.describes_rules || hazards.refers_to_disk || matches!(hazards.key, Key::Word)
}
