//! Matches the elements of two collections one to one, such as a planned set and the set after apply.
//!
//! One side has templates: values in which an unknown is a wildcard. The other has candidates. A candidate fits a
//! template if it is equal everywhere else: `{name = "a", id = "7"}` fits `{name = "a", id = unknown}`. A template's
//! shape is the positions of its unknowns. Candidates are hashed once for each shape, so matching takes about linear
//! time.
//!
//! `classes` finds which candidates fit, helped by `mask` and `features`; `matching` chooses the pairs.

mod classes;
mod features;
mod mask;
mod matching;
mod reserved;
mod template;

#[cfg(test)]
mod tests;

use super::Value;
use classes::fits;
pub(crate) use reserved::Order;
use reserved::Reserved;
pub(crate) use template::shape;
use template::{may_fit, project, unknowns};
use tfsdk_conventions::collections::OrderBy;

/// Comparing more templates than this with every candidate takes longer than hashing.
const MOST_COMPARED: usize = 8;

#[cfg(test)]
std::thread_local! {
    /// How many elements were projected, for tests of complexity.
    pub(crate) static PROJECTIONS: std::cell::Cell<usize> = const { std::cell::Cell::new(0) };
}

/// A matching that is built in several passes. Each candidate is used once, and a `None` template fits nothing.
pub(crate) struct Pairs {
    found: Vec<Option<usize>>,
    free: Vec<bool>,
}

/// For each template the position of the candidate that it fits, so that as many as possible have
/// one. Each candidate is used once, and `None` fits nothing.
///
/// A template is a value with unknowns where anything may stand. Of several candidates the first
/// ones are used, and templates with fewer unknowns choose before others.
pub fn correlate(templates: &[Option<Value>], candidates: &[Value]) -> Vec<Option<usize>> {
    let mut pairs = Pairs::new(templates.len(), candidates.len());
    pairs.by_value(templates, candidates);
    pairs.into_found()
}

impl Pairs {
    pub(crate) fn new(templates: usize, candidates: usize) -> Self {
        Self {
            found: vec![None; templates],
            free: vec![true; candidates],
        }
    }

    /// Removes the pairs that may change once unknown config values are known; see [`Reserved`].
    ///
    /// `open` has the templates of the elements that are not wholly known, `choices` the shape of every template's
    /// omitted computed attributes, and `sides` the templates and candidates of each comparison.
    pub(crate) fn unpair_uncertain(
        &mut self,
        open: &[Option<Value>],
        choices: &[Value],
        order: Order,
        sides: &[(&[Option<Value>], &[Value])],
    ) {
        if let Some((_, candidates)) = sides.last() {
            Reserved::new(open, choices, order, candidates).unpair(&mut self.found, sides);
        }
    }

    /// For each template the position of its candidate.
    pub(crate) fn into_found(self) -> Vec<Option<usize>> {
        self.found
    }

    /// Whether no further pair is possible.
    pub(crate) fn is_complete(&self) -> bool {
        self.found.iter().all(Option::is_some) || !self.free.contains(&true)
    }

    /// Pairs each free template with the candidate at its position, if that fits.
    pub(crate) fn by_position(&mut self, templates: &[Option<Value>], candidates: &[Value]) {
        for (position, (template, candidate)) in templates.iter().zip(candidates).enumerate() {
            if self.found[position].is_none()
                && self.free[position]
                && let Some(template) = template
                && fit(template, candidate)
            {
                self.pair(position, position);
            }
        }
    }

    /// Pairs as many templates as possible with fitting candidates at any position. Templates with fewer unknowns
    /// choose first.
    pub(crate) fn by_value(&mut self, templates: &[Option<Value>], candidates: &[Value]) {
        if self.is_complete() {
            return;
        }
        let mut open: Vec<_> = (0..templates.len())
            .filter(|template| self.found[*template].is_none())
            .collect();
        // After an edit of a few elements, this spares hashing all the others.
        let mut edited = open
            .iter()
            .filter_map(|template| templates[*template].as_ref());
        let has_candidate = |template| candidates.iter().any(|one| may_fit(template, one));
        if open.len() <= MOST_COMPARED && !edited.any(has_candidate) {
            return;
        }
        let fits = fits(templates, candidates);
        open.order_by_key(|template| templates[*template].as_ref().map(unknowns));
        let mut next = vec![0; fits.candidates.len()];
        for template in open {
            let Some(class) = fits.classes[template] else {
                continue;
            };
            while let Some(place) = fits.candidates[class].get(next[class]) {
                next[class] += 1;
                if self.pair(template, *place) {
                    break;
                }
            }
        }
        fits.complete(&mut self.found, self.free.len());
        for place in self.found.iter().flatten() {
            self.free[*place] = false;
        }
    }

    fn pair(&mut self, template: usize, candidate: usize) -> bool {
        let possible = self.found[template].is_none() && self.free[candidate];
        if possible {
            self.found[template] = Some(candidate);
            self.free[candidate] = false;
        }
        possible
    }
}

/// Whether the candidate equals the template wherever the template is known.
pub(crate) fn fit(template: &Value, candidate: &Value) -> bool {
    project(template, candidate) == *template
}

/// Whether a set of candidates fits a set of templates. Templates with unknowns may turn out equal, so several may fit
/// one candidate.
pub(crate) fn fit_set(templates: &[Value], candidates: &[Value]) -> bool {
    if templates.len() < candidates.len() {
        return false;
    }
    let wanted: Vec<_> = templates.iter().cloned().map(Some).collect();
    let found = correlate(&wanted, candidates);
    let may_merge = |template: &Value| {
        !template.is_wholly_known() && candidates.iter().any(|other| fit(template, other))
    };
    found.iter().flatten().count() == candidates.len()
        && templates
            .iter()
            .zip(&found)
            .all(|(template, found)| found.is_some() || may_merge(template))
}
