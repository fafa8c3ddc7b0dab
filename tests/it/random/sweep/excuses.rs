//! The only kinds of step that may warn or stop. They follow from the draw, never from a message. A warning excuses
//! no result: the server and the next plan are judged as without it.

use super::draw::{Draw, Field, Merge, Shown, Update};
use super::keys::{Feature, Key};
use super::steps::{Step, Transition};

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Excuse {
    /// No request removes a create-only value, and a replacement would destroy an object that releases have kept.
    CreateOnlyRemoved,
    /// The request for a value that no read shows would be empty without it, and the mapping has no way to clear it.
    FollowUpValueRemoved,
    /// An import shows no value for a secret and the configuration lacks it, so a write of its object may clear it.
    UnreadAfterImport,
    /// An import finds the members of others in a removed subset that is not computed, and the plan resets them.
    ResetAfterImport,
    /// No update takes the value, and after an import nothing proves that it has changed, or that the object has it.
    UnprovenAfterImport,
    /// A write-only value whose configured version is unchanged may be another one now, so an update omits it.
    UnchangedVersion,
    /// No state has a write-only value that is no longer configured, so a write of its object may clear it.
    WriteOnlyRemoved,
    /// The elements of others are written back without the values that a read hides.
    HiddenValuesOfOthers,
}

impl Excuse {
    /// Whether the write may erase a secret, or cannot remove one. The provider may then stop, and must lose nothing.
    pub fn is_for_stop(self) -> bool {
        matches!(
            self,
            Self::FollowUpValueRemoved
                | Self::UnreadAfterImport
                | Self::UnchangedVersion
                | Self::WriteOnlyRemoved
                | Self::HiddenValuesOfOthers
        )
    }

    /// Their shares of the draws that may warn.
    pub const WEIGHTS: &[(Self, u64)] = &[
        (Self::CreateOnlyRemoved, 6),
        (Self::FollowUpValueRemoved, 1),
        (Self::UnreadAfterImport, 4),
        (Self::UnprovenAfterImport, 1),
        (Self::UnchangedVersion, 3),
        (Self::WriteOnlyRemoved, 2),
        (Self::HiddenValuesOfOthers, 6),
    ];
}

/// Whether the elements of others are written together with a hidden value of theirs.
fn is_shared(draw: &Draw, field: &Field) -> bool {
    field.is_hidden()
        && (draw.update == Update::Element || field.is_nested && draw.has(Feature::HolderListed))
}

/// Each excuse, with the index of its field.
pub fn excuses(draw: &Draw, transition: &Transition) -> Vec<(Excuse, usize)> {
    let transition = &transition.failing(draw).unwrap_or(*transition);
    let Transition {
        step,
        before,
        after,
    } = transition;
    let mut found = Vec::new();
    for (index, field) in draw.fields.iter().enumerate() {
        let is_set = after.is_set[index];
        let was_set = after.generations[index] > 0 && !field.is_const();
        let is_create_only = draw.is_create_only(field);
        let is_written_along = field.is_nested
            || draw.update.is_full()
            || draw.update == Update::Element
            || draw.merge == Merge::Replace;
        let sends_holder = before.label != after.label
            || matches!(draw.update, Update::Names | Update::Template)
            || (draw.fields.iter().enumerate()).any(|(other, one)| {
                other != index
                    && one.is_nested
                    && (transition.changes(other) || one.has(Key::WriteOnly))
            });
        let all = [
            (
                Excuse::CreateOnlyRemoved,
                is_create_only && was_set && !is_set && *step != Step::Create,
            ),
            (
                Excuse::FollowUpValueRemoved,
                field.has(Key::Then)
                    && field.shown == Shown::Omitted
                    && !field.is_write_only()
                    && !field.has_any(&[Key::SendNull, Key::SendEmpty])
                    && before.is_set[index]
                    && !is_set,
            ),
            (
                Excuse::UnreadAfterImport,
                after.is_imported
                    && (field.is_hidden() || field.is_secret())
                    && !is_set
                    && is_written_along,
            ),
            (
                Excuse::UnprovenAfterImport,
                after.is_imported
                    && is_create_only
                    && field.is_versioned()
                    && (transition.changes(index) || is_set && field.has(Key::Version)),
            ),
            (
                Excuse::UnprovenAfterImport,
                *step == Step::Import
                    && is_create_only
                    && is_set
                    && field.is_secret()
                    && field.is_hidden()
                    && !field.is_write_only(),
            ),
            (
                Excuse::UnchangedVersion,
                is_set
                    && !transition.changes(index)
                    && *step != Step::Create
                    && field.has_configured_version()
                    && is_written_along
                    && (!field.is_nested
                        || draw.update.is_full()
                        || sends_holder
                        || field.has(Key::Ephemeral)),
            ),
            (
                Excuse::WriteOnlyRemoved,
                (field.is_versioned() || field.is_write_only() && field.shown != Shown::Omitted)
                    && was_set
                    && !is_set
                    && is_written_along
                    && *step != Step::Remove,
            ),
            (
                Excuse::ResetAfterImport,
                *step == Step::Import
                    && field.has(Key::Subset)
                    && field.has(Key::Optional)
                    && was_set
                    && !is_set,
            ),
            (Excuse::HiddenValuesOfOthers, is_shared(draw, field)),
        ];
        found.extend(all.iter().filter(|one| one.1).map(|one| (one.0, index)));
    }
    found
}
