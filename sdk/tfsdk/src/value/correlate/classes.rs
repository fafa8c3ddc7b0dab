//! Finds which candidates each template fits, without comparing every pair.
//!
//! A template is a value whose unknowns are wildcards, and its shape is where they are. For each shape, the candidates
//! are hashed with those positions blanked; each bucket is a class, which a template finds with one lookup. With many
//! shapes, or unknowns inside sets, a [`Mask`] and an [`Index`] narrow the candidates first.

use super::features::{By, Index};
use super::fit;
use super::mask::Mask;
use super::matching::Fits;
use super::template::{coarse, project, shape};
use crate::Value;
use std::collections::{BTreeMap, HashMap, HashSet};
use tfsdk_conventions::collections::OrderBy;

/// Above this many shapes, elements are first grouped by the parts that all templates know.
const SHAPES: usize = 4;

/// Above this many shapes, an [`Index`] is tried instead of hashing all candidates for each shape.
const MANY_SHAPES: usize = 8;

/// A template's position, the template, and its hashable form from [`coarse`].
type Pending<'a> = (usize, &'a Value, Value);

pub(super) fn fits(templates: &[Option<Value>], candidates: &[Value]) -> Fits {
    let mut fits = Fits {
        classes: vec![None; templates.len()],
        candidates: Vec::new(),
    };
    let mut shapes = HashSet::new();
    let mut pending: Vec<Pending<'_>> = Vec::new();
    for (position, template) in templates.iter().enumerate() {
        if let Some(template) = template {
            let coarse = coarse(template);
            shapes.insert(shape(&coarse));
            pending.push((position, template, coarse));
        }
    }
    let inside_sets = pending
        .iter()
        .any(|(_, template, coarse)| *template != coarse);
    if shapes.len() <= SHAPES && !inside_sets {
        let all: Vec<_> = (0..candidates.len()).collect();
        fits.add(pending, candidates, &all);
        return fits;
    }
    // Mask each shape separately, so that a template with many unknowns does not weaken the mask of the others.
    let mut by_shape: BTreeMap<Value, Vec<Pending<'_>>> = BTreeMap::new();
    for template in pending {
        by_shape
            .entry(shape(template.1))
            .or_default()
            .push(template);
    }
    let by_shape: Vec<_> = match by_shape.len() {
        0..=SHAPES => by_shape.into_values().collect(),
        _ => vec![by_shape.into_values().flatten().collect()],
    };
    for same_shape in by_shape {
        fits.add_masked(same_shape, candidates);
    }
    fits
}

impl Fits {
    /// Groups templates and candidates by the parts that all these templates know, and classifies each group.
    fn add_masked(&mut self, pending: Vec<Pending<'_>>, candidates: &[Value]) {
        let mask = Mask::of(pending.iter().map(|(_, template, _)| *template));
        let mut groups: HashMap<Value, (Vec<Pending<'_>>, Vec<usize>)> = HashMap::new();
        for template in pending {
            let group = groups.entry(mask.apply(template.1)).or_default();
            group.0.push(template);
        }
        for (place, candidate) in candidates.iter().enumerate() {
            if let Some(group) = groups.get_mut(&mask.apply(candidate)) {
                group.1.push(place);
            }
        }
        // Classes are numbered as they are found, so the order must not depend on hashes.
        let mut groups: Vec<_> = groups.into_values().collect();
        groups.order_by_key(|(pending, _)| pending.first().map(|(position, ..)| *position));
        for (pending, places) in groups {
            self.add(pending, candidates, &places);
        }
    }

    /// Classifies the `pending` templates against the candidates at the indexes `places`.
    fn add(&mut self, pending: Vec<Pending<'_>>, candidates: &[Value], places: &[usize]) {
        let distinct_shapes: HashSet<_> =
            pending.iter().map(|(_, _, coarse)| shape(coarse)).collect();
        if distinct_shapes.len() > MANY_SHAPES {
            let pending: Vec<_> = pending
                .iter()
                .map(|(at, template, _)| (*at, *template))
                .collect();
            let index = Index::new(By::Parts, &pending, candidates, places);
            let likely = pending
                .iter()
                .map(|(_, template)| index.likely(template).len());
            if likely.sum::<usize>() < distinct_shapes.len() * places.len() {
                return self.narrow(&index, &pending, candidates);
            }
        }
        let mut shapes: HashMap<Value, HashMap<Value, usize>> = HashMap::new();
        let mut narrow: BTreeMap<usize, Vec<(usize, &Value)>> = BTreeMap::new();
        for (position, template, coarse) in pending {
            let classes = shapes.entry(shape(&coarse)).or_insert_with(|| {
                let mut classes = HashMap::new();
                for place in places {
                    let class = classes
                        .entry(project(&coarse, &candidates[*place]))
                        .or_insert_with(|| self.class(Vec::new()));
                    self.candidates[*class].push(*place);
                }
                classes
            });
            let class = classes.get(&coarse).copied();
            self.classes[position] = class;
            if let Some(class) = class.filter(|_| coarse != *template) {
                narrow.entry(class).or_default().push((position, template));
            }
        }
        for (class, templates) in narrow {
            let places = &self.candidates[class];
            let index = Index::new(By::Elements, &templates, candidates, places);
            self.narrow(&index, &templates, candidates);
        }
    }

    /// Gives each distinct template its own class, by testing the candidates that the index returns.
    fn narrow(&mut self, index: &Index, templates: &[(usize, &Value)], candidates: &[Value]) {
        let mut narrowed: HashMap<&Value, usize> = HashMap::new();
        for (position, template) in templates {
            let class = narrowed.entry(template).or_insert_with(|| {
                let likely = index.likely(template).iter().copied();
                let fitting = likely.filter(|place| fit(template, &candidates[*place]));
                self.class(fitting.collect())
            });
            self.classes[*position] = Some(*class);
        }
    }
}
