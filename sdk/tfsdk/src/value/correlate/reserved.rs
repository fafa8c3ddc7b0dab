//! Keeps a plan stable while some configured elements are not yet known.
//!
//! Such an element may turn out to match a prior element (a candidate) that another configured element (a template) has
//! matched. If that other one omits computed attributes that the unknown one sets, it would plan prior values that
//! change during apply. So the candidate is reserved, and the pair is removed. The same holds in a list if the other one
//! has moved, since the unknown one may turn out to be its duplicate, and to have the better position.

use super::classes::fits;
use crate::Value;
use std::collections::HashMap;

/// Whether positions decide which of two equal templates gets a candidate.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(crate) enum Order {
    BreaksTies,
    Irrelevant,
}

/// Which candidates are reserved, and against which templates.
pub(super) struct Reserved {
    /// For each candidate, the kinds of the not yet known templates that it may fit.
    wanted: Vec<Vec<usize>>,
    /// The kind of each template. Templates that omit the same computed attributes share a kind.
    kinds: Vec<usize>,
    /// `yields[a][b]`: kind `a` omits something that `b` sets, so it must leave candidates to `b`.
    yields: Vec<Vec<bool>>,
    order: Order,
}

impl Reserved {
    pub(super) fn new(
        templates: &[Option<Value>],
        choices: &[Value],
        order: Order,
        candidates: &[Value],
    ) -> Self {
        let mut numbers: HashMap<&Value, usize> = HashMap::new();
        let mut distinct = Vec::new();
        let kinds: Vec<_> = choices
            .iter()
            .map(|choice| {
                *numbers.entry(choice).or_insert_with(|| {
                    distinct.push(choice);
                    distinct.len() - 1
                })
            })
            .collect();
        let yields = distinct.iter().map(|own| {
            let others = distinct.iter();
            others.map(|other| omits_more(own, other)).collect()
        });
        let mut wanted = vec![Vec::new(); candidates.len()];
        let fits = fits(templates, candidates);
        for (class, kind) in fits.classes.iter().zip(&kinds) {
            for place in class.iter().flat_map(|class| &fits.candidates[*class]) {
                if !wanted[*place].contains(kind) {
                    wanted[*place].push(*kind);
                }
            }
        }
        Self {
            wanted,
            yields: yields.collect(),
            kinds,
            order,
        }
    }

    fn may_keep(&self, template: usize, candidate: usize) -> bool {
        if self.order == Order::BreaksTies && template != candidate {
            return self.wanted[candidate].is_empty();
        }
        let yields = &self.yields[self.kinds[template]];
        !self.wanted[candidate].iter().any(|other| yields[*other])
    }

    /// Removes the pairs with reserved candidates. A template that loses its pair may fit other candidates, so their
    /// pairs are removed as well, transitively.
    pub(super) fn unpair(
        &self,
        found: &mut [Option<usize>],
        sides: &[(&[Option<Value>], &[Value])],
    ) {
        let mut lost: Vec<_> = (0..found.len())
            .filter(|at| found[*at].is_some_and(|place| !self.may_keep(*at, place)))
            .collect();
        if lost.is_empty() {
            return;
        }
        let mut owners = vec![None; self.wanted.len()];
        for (template, place) in found.iter().enumerate() {
            if let Some(place) = place {
                owners[*place] = Some(template);
            }
        }
        let mut sides: Vec<_> = sides.iter().map(|side| fits(side.0, side.1)).collect();
        while let Some(template) = lost.pop() {
            found[template] = None;
            for fits in &mut sides {
                if let Some(class) = fits.classes[template] {
                    let others = std::mem::take(&mut fits.candidates[class]);
                    lost.extend(others.into_iter().filter_map(|place| owners[place].take()));
                }
            }
        }
    }
}

/// Whether `own` has an unknown where `other` has none.
fn omits_more(own: &Value, other: &Value) -> bool {
    match (own, other) {
        (_, Value::Unknown(_)) => false,
        (Value::Unknown(_), _) => true,
        (Value::Object(own), Value::Object(other)) => own
            .iter()
            .any(|(name, own)| omits_more(own, other.get(name).unwrap_or(&Value::Null))),
        _ => !own.is_wholly_known() && own != other,
    }
}
