//! Every wrong result that the sequence and live tests accept, with the servers on which they do. They excuse nothing else.

use crate::convergence::sequences::server::{Behaviour, Omitted};
use crate::live::hazards::world::{Hazards, Ids, Key};

/// Of the provider, in `convergence::sequences`.
#[derive(Clone, Copy, Debug)]
pub enum Known {
    /// Nothing shows beforehand that a PATCH replaces the object.
    PatchErasesUndocumented,
    /// A reset to a default that nobody has seen looks like someone else's change, which takes another apply.
    ResetTakesTwoApplies,
    /// If a PATCH has no effect of its own, as from null to `[]`, a stale read looks correct and hides what it erased.
    StaleReadHidesErasure,
    /// Only an apply that sees what its PATCH has erased can put back a value that the server had filled in.
    UnseenPatchErasesFilled,
    /// After an import or a lost response, the first update tries to remove what the server filled in, and warns.
    WarnsOfFilled,
    /// If the update that first configures a map loses its response, nothing warns of a key that the server had filled in before.
    LostUpdateHidesFilledKey,
    /// An update fails if it needs a value that someone has set since the plan.
    NeedsUnseenValue,
    /// A 403 is not retried, so a lagging read of a new object fails.
    LagIsForbidden,
}

impl Known {
    pub fn applies(self, server: Behaviour) -> bool {
        let replaces = server.patch && server.omitted == Omitted::Resets;
        let erases = replaces || server.patch && server.omitted == Omitted::BlanksStrings;
        match self {
            Self::PatchErasesUndocumented | Self::ResetTakesTwoApplies => replaces,
            Self::StaleReadHidesErasure => erases,
            Self::UnseenPatchErasesFilled => erases && server.fills,
            Self::WarnsOfFilled | Self::LostUpdateHidesFilledKey => server.fills,
            Self::NeedsUnseenValue => server.patch && server.needs_note,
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
