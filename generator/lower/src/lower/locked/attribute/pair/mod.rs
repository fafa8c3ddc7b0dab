//! Merges a locked attribute with the inferred one for the same property. There are three outcomes:
//!
//! | Outcome | When | Example |
//! | --- | --- | --- |
//! | The inferred attribute | The two are equivalent, or the locked one does not fit the document | A string has become an object in the API |
//! | The locked attribute | A locked request needs it, or the two cannot be combined and it still works | Inference prefers an id to an object that the API still takes |
//! | A combination | Otherwise | The new description, with the locked presence |
//!
//! | Question | Module |
//! | --- | --- |
//! | Must a computed attribute stay computed? | `computed` |
//! | Can the two be combined? | `compatibility` |
//! | Which decisions of the lock does the combination have? | `decisions` |
//! | Is it required, optional or computed? | `presence` |

mod compatibility;
mod computed;
mod decisions;
mod presence;

use super::mapping::{MappedDecisions, with_mapped_settings};
use super::object::{self, Scope};
use super::{Merge, Renames, Usage, reasons, retained};
use crate::compare::equivalence;
use crate::lower::locked::body::Body;
use crate::lower::locked::place::Place;
use crate::mapping::keys::{AttributeKey, SettingsKey};
use crate::model::{Attribute, Returned, Sent};
use std::collections::BTreeSet;

/// A locked attribute and the inferred one for the same property.
#[derive(Clone, Copy)]
pub struct Pair<'a> {
    pub merge: &'a Merge<'a>,
    /// The object that has them.
    pub scope: &'a Scope<'a>,
    /// The name of the result: the locked one, unless the mapping renames it.
    pub name: &'a str,
    pub inferred_name: &'a str,
    pub locked: &'a Attribute,
    pub inferred: &'a Attribute,
    /// The decisions that the mapping makes, of which the lock keeps none.
    pub mapped: MappedDecisions,
}

/// Returns the merged attribute, and adds its renamed members to `renames`.
pub fn merge(pair: Pair<'_>, renames: &mut Renames) -> Attribute {
    let Pair { merge, locked, .. } = pair;
    let address = pair.address();
    let has_failed_to_fit_document = merge.misfits.contains(&address);
    if has_failed_to_fit_document || pair.is_unchanged() {
        return pair.explained(pair.inferred.clone());
    }

    let place = pair.scope.place.of(locked);
    // The merge works on `adjusted`. `pair` still has what inference gave, so the final reason lists this change too.
    let computed = computed::replaces_inferred(pair, &place).then(|| computed::from_inferred(pair));
    let adjusted = Pair {
        inferred: computed.as_ref().unwrap_or(pair.inferred),
        ..pair
    };
    // A locked request uses the attribute, for example in its path.
    if merge.requests.unchanged.contains(&address) && !pair.mapped.has_any() {
        let whole = reasons::marked_as_kept(locked.clone());
        return adjusted.locked_or_inferred(Some(whole));
    }
    if !compatibility::can_combine(adjusted, &place) {
        return adjusted.locked_or_inferred(retained::if_working(merge, &address, locked, &place));
    }

    let mut merged = decisions::combine(adjusted, &place);
    adjusted.merge_members(&mut merged, &place, renames);
    decisions::keep_element_key(adjusted, &mut merged);
    merged.require_map_key();
    pair.explained(merged)
}

impl Pair<'_> {
    fn address(self) -> String {
        self.scope.address(self.name)
    }

    fn inferred_address(self) -> String {
        self.scope.inferred_address(self.inferred_name)
    }

    /// An object is *newly read* if the merged type reads it back, and the locked type did not. An equal member of it
    /// still needs the merge, because the first refresh will find a value for it.
    fn is_unchanged(self) -> bool {
        !self.scope.is_newly_read && equivalence::attribute(self.locked, self.inferred)
    }

    fn is_in_create_path(self) -> bool {
        let addresses = &self.merge.requests.in_create_path;
        addresses.contains(&self.inferred_address())
    }

    /// Whether `merged` is read back although the locked attribute was not, and the mapping did not ask for that.
    fn is_newly_read(self, merged: &Attribute) -> bool {
        let was_unread = self.scope.is_newly_read || self.locked.returned == Returned::Never;
        was_unread && merged.returned == Returned::Always && !self.is_read_by_mapping()
    }

    /// Whether the mapping asks for the attribute to be read back, with a key such as `from` or `read`.
    fn is_read_by_mapping(self) -> bool {
        if !self.mapped.location {
            return false;
        }
        // `to` also counts as a mapped location, but it only specifies where requests have the value. So `to` without
        // `from` or `read` counts only if the mapping decides the presence too, which the lock then leaves alone.
        let has_only_to = [self.locked, self.inferred].iter().all(|attribute| {
            attribute.has_mapped(AttributeKey::To)
                && !attribute.has_mapped(AttributeKey::From)
                && !attribute.has_mapped(SettingsKey::Read)
        });
        self.mapped.presence || !has_only_to
    }

    /// Adds the reason that lists what the lock has decided, for `gen explain`.
    fn explained(self, merged: Attribute) -> Attribute {
        reasons::explained(merged, self.inferred, self.name != self.inferred_name)
    }

    /// What is `kept` of the locked attribute, if it can take the mapping's settings. Otherwise the inferred attribute.
    fn locked_or_inferred(self, kept: Option<Attribute>) -> Attribute {
        kept.and_then(|kept| with_mapped_settings(kept, self.inferred, self.mapped))
            .unwrap_or_else(|| self.explained(self.inferred.clone()))
    }

    /// Merges the locked members into those of `merged`, if both are objects.
    fn merge_members(self, merged: &mut Attribute, place: &Place<'_>, renames: &mut Renames) {
        let is_newly_read = self.merge.usage == Usage::Configured && self.is_newly_read(merged);
        let (Some(locked_members), Some(members)) =
            (self.locked.kind.object(), merged.kind.object_mut())
        else {
            return;
        };
        // The mapping decides the members, so they stay as inferred.
        if self.mapped.members {
            return;
        }
        let mut place = place.inside(&self.locked.kind);
        // The locked create did not send this object, so what the create requires of it is no change of the API.
        if self.locked.sent == Sent::OnUpdate && place.update.exists() {
            place.create = Body::default();
        }
        let scope = Scope {
            place,
            prefix: format!("{}.", self.address()),
            inferred_prefix: format!("{}.", self.inferred_address()),
            mapped: self.mapped.for_members(self.locked, self.inferred),
            is_newly_read,
            replaces: self.scope.replaces || merged.replaces,
            // The members of a variant are sent in the JSON object around it.
            sent_pointers: match self.locked.inline {
                true => self.scope.sent_pointers.clone(),
                false => BTreeSet::new(),
            },
        };
        *members = object::merge(self.merge, locked_members, members, &scope, renames);
    }
}
