//! Scores how alike a locked and an inferred variant of a `oneOf` are, so that the best pairs can be matched.
//!
//! A variant's name comes from a title or a position, which documents often change, so its content counts more. A
//! *tag* is a constant member, such as `type: "card"`.
//!
//! ```text
//! locked    card {type: "card", number}
//! inferred  credit_card {type: "card", number, expiry}      the same variant: the tag is equal
//! inferred  card {type: "gift", number}                     another variant: the tag differs
//! ```

use super::{inline_members, properties};
use crate::lower::attribute::only_values::has_one_value;
use crate::lower::locked::attribute::kinds;
use crate::model::{Attribute, AttributeMap, Presence};
use std::mem::discriminant;

/// Shares are counted in thousandths.
const WHOLE_SHARE: usize = 1000;

/// The scale of the tie-break, which must stay below [`WHOLE_SHARE`].
const TIE_BREAK_SHARE: usize = 200;

/// Zero if they are not the same variant. Otherwise, a higher score is a better match.
pub fn likeness(locked: &Attribute, inferred: &Attribute, has_same_name: bool) -> usize {
    // Both must be variants (`is_form`), and both must be objects or both `whole` values such as a string.
    if !locked.is_form() || !inferred.is_form() || locked.whole != inferred.whole {
        return 0;
    }
    let Some((locked_members, inferred_members)) =
        inline_members(locked).zip(inline_members(inferred))
    else {
        return of_whole_values(locked, inferred, has_same_name);
    };
    let overlap = Overlap::of(locked_members, inferred_members);
    if !overlap.is_same_variant(has_same_name) {
        return 0;
    }
    // The shares say how much of the locked variant the inferred one has: first of its properties, and then of their
    // types and limits. The tie-break prefers the inferred variant with the fewest other properties, and then the name.
    let locked_share = WHOLE_SHARE * overlap.shared / overlap.locked.max(1);
    let structure_share =
        WHOLE_SHARE * shared_structure(locked, inferred) / shared_structure(locked, locked);
    let tie_break =
        TIE_BREAK_SHARE * overlap.shared / overlap.inferred.max(1) + usize::from(has_same_name);

    // Each factor exceeds the largest value of the next term, so each criterion outweighs all later ones: tags, locked
    // properties, structure, and then the tie-break. The final 1 keeps the score above zero.
    let score = 10 * WHOLE_SHARE * overlap.equal_tags + locked_share;
    let score = score * (WHOLE_SHARE + 1) + structure_share;
    score * WHOLE_SHARE + tie_break + 1
}

/// The score of variants that are the whole value, as the string in "a string or a list". One more agreement in
/// structure (4) outweighs the name (2), which outweighs the mere kind of type (1).
fn of_whole_values(locked: &Attribute, inferred: &Attribute, has_same_name: bool) -> usize {
    let for_name = if has_same_name { 2 } else { 0 };
    if discriminant(&locked.kind) != discriminant(&inferred.kind) {
        return for_name;
    }
    1 + 4 * shared_structure(locked, inferred) + for_name
}

/// Counts of the properties of two object variants.
struct Overlap {
    locked: usize,
    inferred: usize,
    shared: usize,
    /// The tags that both have with the same value.
    equal_tags: usize,
    /// Whether both have a tag, with different values.
    has_different_tag: bool,
}

impl Overlap {
    fn of(locked: &AttributeMap, inferred: &AttributeMap) -> Self {
        let (locked_names, inferred_names) = (properties(locked), properties(inferred));
        let mut overlap = Self {
            locked: locked_names.len(),
            inferred: inferred_names.len(),
            shared: locked_names.intersection(&inferred_names).count(),
            equal_tags: 0,
            has_different_tag: false,
        };
        let is_tag = |member: &&Attribute| has_one_value(member);
        for tag in locked.values().filter(is_tag) {
            let counterpart = inferred.values().find(|member| member.wire == tag.wire);
            match counterpart.filter(is_tag) {
                Some(other) if other.default == tag.default => overlap.equal_tags += 1,
                Some(_) => overlap.has_different_tag = true,
                None => {}
            }
        }
        overlap
    }

    fn is_same_variant(&self, has_same_name: bool) -> bool {
        // An empty variant has only its name.
        if has_same_name && self.locked == 0 {
            return true;
        }
        if self.has_different_tag {
            return false;
        }
        let has_name_and_property = has_same_name && self.shared > 0;
        let has_most_properties = 2 * self.shared > self.locked;
        self.equal_tags > 0 || has_name_and_property || has_most_properties
    }
}

/// Counts the types, validators, defaults and requirements that `locked` shares with `inferred`, at every depth.
fn shared_structure(locked: &Attribute, inferred: &Attribute) -> usize {
    if !kinds::are_compatible(&locked.kind, &inferred.kind) {
        return 0;
    }
    let [locked_limits, inferred_limits] = [locked, inferred].map(|attribute| {
        attribute
            .validators
            .iter()
            .filter(|rule| !rule.is_relation())
    });
    let is_required = |attribute: &Attribute| attribute.presence == Presence::Required;
    let agreements = [
        discriminant(locked.kind.innermost()) == discriminant(inferred.kind.innermost()),
        locked_limits.eq(inferred_limits),
        locked.equality == inferred.equality,
        locked.default == inferred.default,
        is_required(locked) == is_required(inferred),
    ];
    let of_members = locked
        .kind
        .members()
        .map(|member| best_shared_structure(member, inferred));
    1 + agreements.into_iter().filter(|agrees| *agrees).count() + of_members.sum::<usize>()
}

/// The highest [`shared_structure`] of a locked `member` with a member of `inferred` that may be its counterpart.
fn best_shared_structure(member: &Attribute, inferred: &Attribute) -> usize {
    let counterparts = inferred
        .kind
        .members()
        .filter(|other| match member.is_form() {
            true => other.is_form(),
            false => other.wire == member.wire,
        });
    let counts = counterparts.map(|other| shared_structure(member, other));
    counts.max().unwrap_or(0)
}
