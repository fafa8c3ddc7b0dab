//! Matches each attribute of the previous model (the lock) to the inferred one for the same property or variant.

use super::Usage;
use crate::lower::locked::body::{is_sent, request_pointer};
use crate::lower::locked::place::Place;
use crate::model::{Attribute, AttributeMap, Presence, Returned, Sent};
use std::collections::BTreeSet;
use std::mem::discriminant;

/// Compares a locked name and attribute with inferred ones.
type IsSame<'a> = &'a dyn Fn(&str, &Attribute, &str, &Attribute) -> bool;

/// The matched names, those only in the lock (`gone`), and those only inferred (`new`).
pub struct Pairs<'a> {
    /// The locked name and the inferred one.
    pub paired: Vec<(&'a str, &'a str)>,
    pub gone: Vec<&'a str>,
    pub new: Vec<&'a str>,
}

impl<'a> Pairs<'a> {
    /// Matches plain attributes in rounds, from the strictest test to the loosest, and then variants by their likeness.
    pub fn of(
        locked: &'a AttributeMap,
        inferred: &'a AttributeMap,
        place: &Place<'_>,
        usage: Usage,
    ) -> Self {
        let is_shown = |one: &Attribute| usage == Usage::Configured || one.is_readable();
        let shown = locked.iter().filter(|(_, one)| is_shown(one));
        let mut pairs = Self {
            paired: Vec::new(),
            gone: shown.map(|(name, _)| name.as_str()).collect(),
            new: inferred.keys().map(String::as_str).collect(),
        };
        let properties = |is_same: IsSame<'_>, old: &str, new: &str| {
            let (one, other) = (&locked[old], &inferred[new]);
            let are_alike = !one.is_form() && !other.is_form() && one.inline == other.inline;
            usize::from(are_alike && (one.inline || is_same(old, one, new, other)))
        };
        let rounds: [IsSame<'_>; 7] = [
            &|old, one, new, other| {
                old == new && one.wire == other.wire && is_sent(one) == is_sent(other)
            },
            &|old, one, new, other| old == new && (is_parameter(one) || is_parameter(other)),
            &|_, one, _, other| {
                is_sent(one) && is_sent(other) && request_pointer(one) == request_pointer(other)
            },
            &|old, one, new, other| old == new && one.wire == other.wire,
            &|_, one, _, other| one.wire == other.wire && is_parameter(one) == is_parameter(other),
            // A property that has moved.
            &|old, one, new, _| old == new && !place.of(one, false).allows(one),
            &|old, one, new, other| {
                let is_mapped = one.is_mapped() || other.is_mapped();
                old == new && (is_mapped || one.request_property() == other.request_property())
            },
        ];
        for is_same in rounds {
            pairs.by(|old, new| properties(is_same, old, new));
        }
        pairs.by(|old, new| likeness((old, &locked[old]), (new, &inferred[new])));
        pairs
    }

    /// Pairs those with a positive score, the highest first.
    fn by(&mut self, score: impl Fn(&str, &str) -> usize) {
        let all = self
            .gone
            .iter()
            .flat_map(|old| self.new.iter().map(move |new| (*old, *new)));
        let mut scored = Vec::from_iter(all.filter_map(|(old, new)| {
            let score = score(old, new);
            (score > 0).then_some((std::cmp::Reverse(score), old, new))
        }));
        scored.sort_unstable();
        for (_, old, new) in scored {
            if self.gone.contains(&old) && self.new.contains(&new) {
                self.gone.retain(|one| *one != old);
                self.new.retain(|one| *one != new);
                self.paired.push((old, new));
            }
        }
    }
}

/// Whether no body has it.
fn is_parameter(attribute: &Attribute) -> bool {
    (attribute.sent, attribute.returned) == (Sent::Never, Returned::Never)
        && attribute.presence != Presence::Computed
}

/// How alike two variants are; zero if they are not the same one.
fn likeness((old, one): (&str, &Attribute), (new, other): (&str, &Attribute)) -> usize {
    if !one.is_form() || !other.is_form() || one.whole != other.whole {
        return 0;
    }
    let has_name = old == new;
    let (Some(ours), Some(theirs), false) = (one.kind.object(), other.kind.object(), one.whole)
    else {
        let has_kind = discriminant(&one.kind) == discriminant(&other.kind);
        let structure = usize::from(has_kind) * (1 + 4 * shared_structure(one, other));
        return structure + 2 * usize::from(has_name);
    };
    let tags = ours
        .values()
        .filter(|own| own.presence == Presence::Constant);
    let tags = Vec::from_iter(tags.filter_map(|own| {
        let same = theirs.values().find(|one| one.wire == own.wire)?;
        (same.presence == Presence::Constant).then(|| same.default == own.default)
    }));
    let [ours, theirs] = [ours, theirs].map(|all| wires(all));
    let shared = ours.intersection(&theirs).count();
    let is_same = !tags.is_empty() || has_name && shared > 0 || 2 * shared > ours.len();
    match is_same && !tags.contains(&false) || has_name && ours.is_empty() {
        true => {
            let share = 1000 * shared / ours.len().max(1);
            // A name comes from a title or a position, so it counts least.
            let properties = 10_000 * tags.len() + share;
            let structure = 1000 * shared_structure(one, other) / shared_structure(one, one);
            (properties * 1001 + structure) * 1000
                + 200 * shared / theirs.len().max(1)
                + usize::from(has_name)
                + 1
        }
        false => 0,
    }
}

/// How many of its types, limits and requirements `one` shares with `other`, at every depth.
fn shared_structure(one: &Attribute, other: &Attribute) -> usize {
    if !super::decisions::has_shape(&one.kind, &other.kind) {
        return 0;
    }
    let has_type = discriminant(one.kind.innermost()) == discriminant(other.kind.innermost());
    let [limits, others] =
        [one, other].map(|one| one.validators.iter().filter(|rule| !rule.is_relation()));
    let [is_required, is_other_required] =
        [one, other].map(|one| one.presence == Presence::Required);
    let facts = [
        has_type,
        limits.eq(others),
        one.equality == other.equality,
        one.default == other.default,
        is_required == is_other_required,
    ];
    let members = one
        .kind
        .object()
        .zip(other.kind.object())
        .map(|(ours, theirs)| {
            let best = |own: &Attribute| {
                let same = theirs.values().filter(|one| {
                    if own.is_form() {
                        one.is_form()
                    } else {
                        one.wire == own.wire
                    }
                });
                same.map(|one| shared_structure(own, one)).max()
            };
            ours.values().filter_map(best).sum::<usize>()
        });
    1 + facts.into_iter().filter(|is_shared| *is_shared).count() + members.unwrap_or(0)
}

/// The property names of the members, except variants and inline maps.
pub fn wires(members: &AttributeMap) -> BTreeSet<&str> {
    let plain = members.values().filter(|one| !one.inline);
    plain.map(|one| one.wire.as_str()).collect()
}
