//! Matches each locked attribute of an object with the inferred one for the same property or variant.
//!
//! Names alone do not suffice, because inference may name a property differently than it did for the lock. So
//! properties are matched in rounds, from the strictest test to the loosest, and each attribute is matched at most once.
//!
//! ```text
//! locked                        inferred
//! size  (property `size`)       size  (property `size`)       matched in the first round
//! label (property `title`)      title (property `title`)      matched by what requests send
//! ```

use super::Usage;
use super::variants::likeness::likeness;
use crate::lower::locked::body::{is_sent, request_pointer};
use crate::lower::locked::place::Place;
use crate::model::{Attribute, AttributeMap, Presence, Returned, Sent};
use std::cmp::Reverse;

/// The two names of one property or variant.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub struct Match<'a> {
    pub locked: &'a str,
    pub inferred: &'a str,
}

pub struct Matching<'a> {
    pub matches: Vec<Match<'a>>,
    pub only_locked: Vec<&'a str>,
    pub only_inferred: Vec<&'a str>,
}

/// The tests for the same property, in the order in which they are tried. An attribute's `wire` is its path in
/// responses.
const ROUNDS: [fn(&Candidate<'_>) -> bool; 7] = [
    is_unchanged,
    is_parameter_of_same_name,
    is_sent_at_same_path,
    has_same_name_and_response_path,
    is_read_from_same_path,
    has_moved,
    is_placed_differently,
];

/// A locked and an inferred attribute that may be a match.
struct Candidate<'a> {
    locked: &'a Attribute,
    inferred: &'a Attribute,
    has_same_name: bool,
    /// The object that has them.
    place: &'a Place<'a>,
}

impl<'a> Matching<'a> {
    pub fn of(
        locked: &'a AttributeMap,
        inferred: &'a AttributeMap,
        place: &Place<'_>,
        usage: Usage,
    ) -> Self {
        // A data source shows only the attributes that are read back.
        let in_schema = locked
            .iter()
            .filter(|(_, attribute)| usage == Usage::Configured || attribute.is_readable());
        let mut matching = Self {
            matches: Vec::new(),
            only_locked: in_schema.map(|(name, _)| name.as_str()).collect(),
            only_inferred: inferred.keys().map(String::as_str).collect(),
        };
        let candidate = |names: Match<'_>| Candidate {
            locked: &locked[names.locked],
            inferred: &inferred[names.inferred],
            has_same_name: names.locked == names.inferred,
            place,
        };
        for test in ROUNDS {
            matching.take_best(|names| usize::from(is_same_property(&candidate(names), test)));
        }
        // The variants of a `oneOf` have no property, and are matched by their content.
        matching.take_best(|names| {
            let variants = candidate(names);
            likeness(variants.locked, variants.inferred, variants.has_same_name)
        });
        matching
    }

    /// Matches the remaining attributes that have a positive score, the highest first.
    fn take_best(&mut self, score: impl Fn(Match<'_>) -> usize) {
        let mut scored = Vec::new();
        for &locked in &self.only_locked {
            for &inferred in &self.only_inferred {
                let names = Match { locked, inferred };
                match score(names) {
                    0 => {}
                    score => scored.push((Reverse(score), names)),
                }
            }
        }
        scored.sort_unstable();
        for (_, names) in scored {
            if self.only_locked.contains(&names.locked)
                && self.only_inferred.contains(&names.inferred)
            {
                self.only_locked.retain(|name| *name != names.locked);
                self.only_inferred.retain(|name| *name != names.inferred);
                self.matches.push(names);
            }
        }
    }
}

fn is_same_property(candidate: &Candidate<'_>, test: fn(&Candidate<'_>) -> bool) -> bool {
    let (locked, inferred) = (candidate.locked, candidate.inferred);
    // Variants are matched last, by their likeness.
    if locked.is_form() || inferred.is_form() {
        return false;
    }
    // Any other inline attribute is the map of the object's additional properties.
    if locked.inline || inferred.inline {
        return locked.inline && inferred.inline;
    }
    test(candidate)
}

fn is_unchanged(candidate: &Candidate<'_>) -> bool {
    has_same_name_and_response_path(candidate)
        && is_sent(candidate.locked) == is_sent(candidate.inferred)
}

/// A path or query parameter is in no body, so only its name identifies it.
fn is_parameter_of_same_name(candidate: &Candidate<'_>) -> bool {
    candidate.has_same_name && (is_parameter(candidate.locked) || is_parameter(candidate.inferred))
}

fn is_sent_at_same_path(
    Candidate {
        locked, inferred, ..
    }: &Candidate<'_>,
) -> bool {
    is_sent(locked) && is_sent(inferred) && request_pointer(locked) == request_pointer(inferred)
}

fn has_same_name_and_response_path(candidate: &Candidate<'_>) -> bool {
    candidate.has_same_name && candidate.locked.wire == candidate.inferred.wire
}

fn is_read_from_same_path(
    Candidate {
        locked, inferred, ..
    }: &Candidate<'_>,
) -> bool {
    locked.wire == inferred.wire && is_parameter(locked) == is_parameter(inferred)
}

/// The name is the same, and the document does not have the locked attribute at its locked path.
fn has_moved(candidate: &Candidate<'_>) -> bool {
    let Candidate { locked, place, .. } = candidate;
    candidate.has_same_name && !place.of_unmatched(locked).allows(locked)
}

/// The name is the same, and the paths differ because of the mapping, or only below the same request property, as
/// `owner` and `owner.id` do.
fn is_placed_differently(candidate: &Candidate<'_>) -> bool {
    let Candidate {
        locked, inferred, ..
    } = candidate;
    if !candidate.has_same_name {
        return false;
    }
    locked.is_mapped()
        || inferred.is_mapped()
        || locked.request_property() == inferred.request_property()
}

/// Whether it is an argument or a constant that no body has.
fn is_parameter(attribute: &Attribute) -> bool {
    (attribute.sent, attribute.returned) == (Sent::Never, Returned::Never)
        && attribute.presence != Presence::Computed
}
