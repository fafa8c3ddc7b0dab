//! Pairs the elements of two lists that may have been reordered, completed or edited.

use super::is_zero;
use crate::declaration::{Attribute, Equality, Kind};
use crate::value::{View, canonical, canonical_for, equal, of_elements};
use std::borrow::Cow;
use std::cmp::Reverse;
use std::collections::{BTreeMap, HashMap};
use std::iter::zip;
use tfsdk::Value;
use tfsdk::value::correlate;
use tfsdk_conventions::collections::OrderBy;

/// A scalar that occurs in more elements than this is ignored: it identifies none, and makes pairing quadratic.
const MOST_SHARING: usize = 32;

/// Pairs each expected element with a stored one. Each `by_*` method is one pass that fills in `partners`. Its
/// `is_last` means that no pass follows, so leftover elements may be paired by their order.
pub(crate) struct Pairing<'a> {
    /// For each expected element, a position among the stored ones.
    pub partners: Vec<Option<usize>>,
    kind: &'a Kind,
    equality: Equality,
    expected: &'a [Value],
    stored: &'a [Value],
}

impl<'a> Pairing<'a> {
    /// `kind` is that of the elements, and `equality` that of the collection.
    pub(crate) fn new(
        kind: &'a Kind,
        equality: Equality,
        expected: &'a [Value],
        stored: &'a [Value],
    ) -> Self {
        Self {
            partners: vec![None; expected.len()],
            kind,
            equality: of_elements(equality),
            expected,
            stored,
        }
    }

    /// The positions of the stored elements without a partner.
    pub(crate) fn unpaired(&self) -> Vec<usize> {
        let mut taken = vec![false; self.stored.len()];
        for at in self.partners.iter().flatten() {
            taken[*at] = true;
        }
        (0..taken.len()).filter(|at| !taken[*at]).collect()
    }

    /// Pairs equal elements at the same position. With `is_last`, also unequal ones.
    pub(crate) fn by_position(&mut self, is_last: bool) {
        for (at, (own, other)) in self.expected.iter().zip(self.stored).enumerate() {
            if is_last || equal(self.kind, self.equality, own, other, View::Returned) {
                self.partners[at] = Some(at);
            }
        }
    }

    /// Pairs elements that agree in everything known, or in the arguments that responses have; then those that are
    /// partly unknown.
    pub(crate) fn by_content(&mut self, is_last: bool) {
        let (kind, equality) = (self.kind, self.equality);
        for view in [View::Whole, View::Returned] {
            self.by(|value| Some(canonical(kind, equality, value, view)));
        }
        self.in_order(|value| is_last && !value.is_wholly_known());
    }

    /// Pairs objects by the property `name`, first those that agree in everything known; then those without a key.
    pub(crate) fn by_key(&mut self, name: &str, is_last: bool) {
        let (kind, equality) = (self.kind, self.equality);
        let members = match kind {
            Kind::Object(members) => *members,
            _ => &[],
        };
        let is_key = |one: &&Attribute| one.name == name || one.wire.in_response() == name;
        let Some(attribute) = members.iter().find(is_key) else {
            return self.by_content(is_last);
        };
        let key = |value: &Value| {
            let key = value.attribute(attribute.name)?;
            let key = canonical_for(attribute, key, View::Whole);
            (!key.is_null() && key.is_wholly_known()).then_some(key)
        };
        let whole = |value: &Value| canonical(kind, equality, value, View::Whole);
        self.by(|value| key(value).map(|_| whole(value)));
        self.by(key);
        self.by(|value| Some(whole(value)));
        self.in_order(|value| is_last && key(value).is_none());
    }

    /// Pairs the remaining elements with the most similar ones. `like[i]` is compared in place of expected element `i`.
    pub(crate) fn by_similarity(&mut self, like: &[Value]) {
        let free = self.unpaired();
        let open = self.partners.iter_mut().zip(like);
        let open = open.filter(|(partner, _)| partner.is_none());
        let (partners, own): (Vec<_>, Vec<_>) =
            open.map(|(partner, own)| (partner, own.clone())).unzip();
        let others: Vec<_> = free.iter().map(|at| self.stored[*at].clone()).collect();
        for (partner, found) in partners.into_iter().zip(pair(&own, &others)) {
            *partner = found.map(|found| free[found]);
        }
    }

    /// Pairs the elements with the same `key`, whose unknown parts fit anything.
    fn by(&mut self, key: impl Fn(&Value) -> Option<Value>) {
        let open = self.expected.iter().zip(&self.partners);
        let templates: Vec<_> = open
            .map(|(own, partner)| partner.is_none().then(|| key(own)).flatten())
            .collect();
        let free = self.unpaired().into_iter();
        let (free, candidates): (Vec<_>, Vec<_>) = free
            .filter_map(|at| Some((at, key(&self.stored[at])?)))
            .unzip();
        let matches = correlate(&templates, &candidates);
        for (partner, found) in self.partners.iter_mut().zip(matches) {
            *partner = partner.or(found.map(|found| free[found]));
        }
    }

    fn in_order(&mut self, fits_any: impl Fn(&Value) -> bool) {
        let mut free = self.unpaired().into_iter();
        for (own, partner) in self.expected.iter().zip(&mut self.partners) {
            if partner.is_none() && fits_any(own) {
                *partner = free.next();
            }
        }
    }
}

/// For each element of `left`, the position of the most similar one in `right`.
pub(crate) fn pair(left: &[Value], right: &[Value]) -> Vec<Option<usize>> {
    let mut partners = unchanged(left, right);
    let mut taken = vec![false; right.len()];
    for other in partners.iter().flatten() {
        taken[*other] = true;
    }
    let open = Vec::from_iter(
        left.iter()
            .enumerate()
            .filter(|(own, _)| partners[*own].is_none()),
    );
    let free = Vec::from_iter(right.iter().enumerate().filter(|(other, _)| !taken[*other]));
    for (own, other) in by_similarity(&open, &free) {
        if partners[own].is_none() && !taken[other] {
            (partners[own], taken[other]) = (Some(other), true);
        }
    }
    if left.len() == right.len() {
        let mut free = (0..right.len()).filter(|other| !taken[*other]);
        for partner in partners.iter_mut().filter(|partner| partner.is_none()) {
            *partner = free.next();
        }
    }
    partners
}

/// The partners that need no search, because no element is more like another than like itself: the equal elements at the
/// same position, and in a long list those that an insertion or a removal has shifted.
fn unchanged(left: &[Value], right: &[Value]) -> Vec<Option<usize>> {
    let mut partners = vec![None; left.len()];
    let mut end = 0;
    if left.len() != right.len() && left.len().min(right.len()) > MOST_SHARING {
        let start = zip(left, right)
            .take_while(|(own, other)| own == other)
            .count();
        let from_end = zip(left[start..].iter().rev(), right[start..].iter().rev());
        end = from_end.take_while(|(own, other)| own == other).count();
    }
    let (before, shifted) = partners.split_at_mut(left.len() - end);
    for (partner, other) in zip(shifted, right.len() - end..) {
        *partner = Some(other);
    }
    for (position, (partner, other)) in zip(before, &right[..right.len() - end]).enumerate() {
        *partner = (left[position] == *other).then_some(position);
    }
    partners
}

/// Whether two elements have anything in common. [`pair`] also pairs those that are merely left over.
pub(crate) fn resembles(one: &Value, other: &Value) -> bool {
    one == other || !by_similarity(&[(0, one)], &[(0, other)]).is_empty()
}

/// An element with its position.
type Placed<'a> = (usize, &'a Value);

/// The positions of the elements that share a scalar, the most similar pair first.
fn by_similarity(left: &[Placed<'_>], right: &[Placed<'_>]) -> Vec<(usize, usize)> {
    if left.is_empty() || right.is_empty() {
        return Vec::new();
    }
    let mut holders: HashMap<_, Vec<usize>> = HashMap::with_capacity(right.len());
    for &(other, element) in right {
        visit_leaves("", element, &mut |leaf| {
            let all = holders.entry(leaf).or_default();
            if all.last() != Some(&other) {
                all.push(other);
            }
        });
    }
    let mut pairs = Vec::new();
    for &(own, element) in left {
        let mut scores = BTreeMap::<usize, usize>::new();
        visit_leaves("", element, &mut |leaf| {
            let is_key = matches!(leaf.0, "id" | "key" | "name");
            let weight = if is_key { 4 } else { 1 };
            let others = holders.get(&leaf).filter(|all| all.len() <= MOST_SHARING);
            for other in others.into_iter().flatten() {
                *scores.entry(*other).or_default() += weight;
            }
        });
        pairs.extend(scores.into_iter().map(|(other, score)| (own, other, score)));
    }
    pairs.order_by_key(|(own, other, score)| (Reverse(*score), own.abs_diff(*other)));
    Vec::from_iter(pairs.into_iter().map(|(own, other, _)| (own, other)))
}

/// A scalar with its name.
type Leaf<'a> = (&'a str, Cow<'a, Value>);

/// Visits the scalars in `value`, regardless of the letter case that servers often change.
fn visit_leaves<'a>(name: &'a str, value: &'a Value, visit: &mut dyn FnMut(Leaf<'a>)) {
    match value.undynamic() {
        Value::Object(all) | Value::Map(all) => {
            for (key, one) in all {
                visit_leaves(key, one, visit);
            }
        }
        Value::List(all) | Value::Set(all) => {
            for one in all {
                visit_leaves(name, one, visit);
            }
        }
        value if value.is_unknown() || is_zero(value) => {}
        Value::String(text) => {
            let folded = Value::String(text.trim().to_lowercase());
            visit((name, Cow::Owned(folded)));
        }
        value => visit((name, Cow::Borrowed(value))),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn rule(name: &str, note: &str) -> Value {
        Value::object([("name", Value::string(name)), ("note", Value::string(note))])
    }

    #[test]
    fn an_element_is_paired_by_its_name_before_its_other_values() {
        let left = [rule("web", "a"), rule("dns", "b"), rule("new", "c")];
        let right = [rule("DNS", "a"), rule("web", "b")];
        assert_eq!(pair(&left, &right), [Some(1), Some(0), None]);
        assert_eq!(pair(&left, &[]), [None; 3]);
    }

    #[test]
    fn a_long_list_keeps_its_pairs_around_an_insertion_a_removal_and_an_edit() {
        let prior = Vec::from_iter((0..100).map(|number| rule(&format!("r{number}"), "open")));
        let mut plan = prior.clone();
        plan[10] = rule("r10", "closed");
        plan.insert(50, rule("new", "other"));
        let partners = (0..50).map(Some).chain([None]).chain((50..100).map(Some));
        assert_eq!(pair(&plan, &prior), Vec::from_iter(partners));
        let partners = (0..50).chain(51..101).map(Some);
        assert_eq!(pair(&prior, &plan), Vec::from_iter(partners));
    }

    #[test]
    fn equal_elements_keep_their_positions() {
        let list = [rule("", ""), rule("web", "a"), rule("web", "a")];
        assert_eq!(pair(&list, &list), [Some(0), Some(1), Some(2)]);
    }
}
