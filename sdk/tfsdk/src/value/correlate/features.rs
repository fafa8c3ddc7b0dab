//! An inverted index that shortlists the candidates for a template (a value whose unknowns are wildcards) when one hash
//! of the whole value cannot.
//!
//! A feature is an element of a nested set, or a known attribute. A fitting candidate has every feature of the
//! template, so only the candidates with its rarest feature need to be compared.

use super::template::{coarse, project, shape};
use crate::Value;
use std::collections::HashMap;

/// How many kinds of feature are indexed for [`By::Elements`], and for [`By::Parts`].
const MAX_ELEMENT_KINDS: usize = 8;
const MAX_PART_KINDS: usize = 32;

/// Which features are indexed.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum By {
    /// The elements of sets that are not wholly known.
    Elements,
    /// Those, and all wholly known attributes.
    Parts,
}

/// A step of the path to a feature.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
enum Step {
    Name(String),
    Index(usize),
    /// Any element of a set.
    Element,
}

/// A kind of feature: its path, and its shape (where it has unknowns).
type Kind = (Vec<Step>, Value);

/// The positions of the candidates, by kind and value of feature.
pub(super) struct Index {
    by: By,
    all: Vec<usize>,
    kinds: HashMap<Kind, HashMap<Value, Vec<usize>>>,
}

impl Index {
    /// Indexes the candidates at the positions `places` by the kinds of feature that `templates` have.
    pub(super) fn new(
        by: By,
        templates: &[(usize, &Value)],
        candidates: &[Value],
        places: &[usize],
    ) -> Self {
        let most = match by {
            By::Elements => MAX_ELEMENT_KINDS,
            By::Parts => MAX_PART_KINDS,
        };
        let mut index = Self {
            by,
            all: places.to_vec(),
            kinds: HashMap::new(),
        };
        // Comparing a few candidates is cheaper than indexing them.
        if places.len() <= MAX_ELEMENT_KINDS {
            return index;
        }
        for (_, template) in templates {
            visit_features(by, template, &mut Vec::new(), &mut |path, element| {
                let kind = (path.to_vec(), shape(&element));
                if index.kinds.len() < most && !index.kinds.contains_key(&kind) {
                    let entries = index_feature(path, &element, candidates, places);
                    index.kinds.insert(kind, entries);
                }
            });
            if index.kinds.len() == most {
                break;
            }
        }
        index
    }

    /// The shortest indexed list that contains every candidate that fits the template.
    pub(super) fn likely(&self, template: &Value) -> &[usize] {
        let mut likely = self.all.as_slice();
        visit_features(self.by, template, &mut Vec::new(), &mut |path, element| {
            let Some(entries) = self.kinds.get(&(path.to_vec(), shape(&element))) else {
                return;
            };
            let found = entries.get(&element).map_or(&[][..], Vec::as_slice);
            if found.len() < likely.len() {
                likely = found;
            }
        });
        likely
    }
}

/// Groups the candidates by their features at `path`, blanked where `like` is unknown.
fn index_feature(
    path: &[Step],
    like: &Value,
    candidates: &[Value],
    places: &[usize],
) -> HashMap<Value, Vec<usize>> {
    let mut entries: HashMap<Value, Vec<usize>> = HashMap::new();
    for place in places {
        let mut found = vec![&candidates[*place]];
        for step in path {
            found = found.iter().flat_map(|value| parts(value, step)).collect();
        }
        for element in found {
            let entry = entries.entry(project(like, element)).or_default();
            if entry.last() != Some(place) {
                entry.push(*place);
            }
        }
    }
    entries
}

fn parts<'a>(value: &'a Value, step: &Step) -> &'a [Value] {
    let one = match (step, value) {
        (Step::Element, Value::Set(elements)) => return elements,
        (Step::Name(name), Value::Object(members) | Value::Map(members)) => members.get(name),
        (Step::Index(index), Value::List(elements)) => elements.get(*index),
        _ => None,
    };
    one.map_or(&[], std::slice::from_ref)
}

/// Visits each feature of the template, at any depth, with its path.
fn visit_features(
    by: By,
    template: &Value,
    path: &mut Vec<Step>,
    visit: &mut dyn FnMut(&[Step], Value),
) {
    if template.is_wholly_known() {
        if by == By::Parts {
            visit(path, template.clone());
        }
        return;
    }
    let mut inside = |step: Step, part: &Value| {
        path.push(step);
        visit_features(by, part, path, visit);
        path.pop();
    };
    match template {
        Value::Set(elements) => {
            path.push(Step::Element);
            for element in elements {
                if !element.is_unknown() {
                    visit(path, coarse(element));
                }
            }
            for element in elements {
                visit_features(By::Elements, element, path, visit);
            }
            path.pop();
        }
        Value::List(elements) => {
            for (index, element) in elements.iter().enumerate() {
                inside(Step::Index(index), element);
            }
        }
        Value::Object(members) | Value::Map(members) => {
            for (name, member) in members {
                inside(Step::Name(name.clone()), member);
            }
        }
        _ => {}
    }
}
