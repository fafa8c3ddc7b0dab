//! Sheets describe the next regeneration. This finds where the provider that was last generated differs from them.

use super::{Review, Subject};
use crate::behaviour::{Behaviour, Parts};
use crate::clause::Clause;
use crate::decisions::{Managed, Unmanaged};
use crate::row::{LOCK, Label, Row};
use crate::spelling::first_words;
use gen_model::model::Provider;
use std::collections::BTreeSet;

const MOST_NAMES: usize = 10;

pub(super) struct Locked<'a> {
    model: &'a Provider,
    behaviour: Behaviour<'a>,
}

impl Locked<'_> {
    /// A review does not run that provider, so it knows neither its arguments nor which types it still serves.
    fn has_old_provider(&self) -> bool {
        self.model.extensions.beside.is_some()
    }
}

impl<'a> Review<'a> {
    /// Lets the sheets and the verdict say where the `locked` model differs from the reviewed one.
    #[must_use]
    pub fn with_lock(mut self, locked: Option<&'a Provider>) -> Self {
        self.locked = locked.map(|model| Locked {
            model,
            behaviour: Behaviour::new(model),
        });
        self
    }

    pub(super) fn lock_row(&self, subject: &Subject) -> Option<Row> {
        let mut differences = self.lock_differences(subject);
        if *subject == Subject::Provider {
            let types = self.not_regenerated(&[self.resources(), self.other_types()].concat());
            differences.extend(clause("differs in the types", &types));
        }
        if differences.is_empty() {
            return None;
        }
        let differences = differences.join(", and ");
        let text = format!("until you generate it again, the existing provider {differences}");
        let brief = format!("not released yet: the existing provider {differences}");
        let mut row = Row::new(Label::Note, LOCK, &text);
        row.shortened.push(Clause::reworded(&text, &brief));
        Some(row)
    }

    /// The names of those `subjects` from which the locked provider differs.
    pub(super) fn not_regenerated(&self, subjects: &[Subject]) -> Vec<String> {
        subjects
            .iter()
            .filter(|subject| !self.lock_differences(subject).is_empty())
            .map(|subject| self.name(subject))
            .collect()
    }

    fn lock_differences(&self, subject: &Subject) -> Vec<String> {
        match (&self.locked, subject) {
            (Some(locked), Subject::Provider) => self.provider_differences(locked),
            (Some(locked), Subject::Resource(address) | Subject::Attribute(address, _)) => {
                self.type_differences(locked, address)
            }
            _ => Vec::new(),
        }
    }

    fn provider_differences(&self, locked: &Locked<'a>) -> Vec<String> {
        let mut differences = Vec::new();
        if !locked.has_old_provider() {
            differences = clauses(
                &locked.behaviour.of_provider(),
                &self.behaviour.of_provider(),
            );
        }
        let removed = &sheet_names(locked.model) - &sheet_names(&self.analysis.model);
        differences.extend(clause("still has", &Vec::from_iter(removed)));
        differences
    }

    fn type_differences(&self, locked: &Locked<'a>, address: &str) -> Vec<String> {
        let mut reviewed = self.behaviour.of_type(address).unwrap_or_default();
        match locked.behaviour.of_type(address) {
            None if locked.has_old_provider() => Vec::new(),
            None => vec!["lacks this type".to_owned()],
            Some(generated) => {
                if locked.has_old_provider() {
                    reviewed.retain(|name, _| {
                        !name.starts_with("data.") || generated.contains_key(name)
                    });
                }
                clauses(&generated, &reviewed)
            }
        }
    }
}

fn sheet_names(model: &Provider) -> BTreeSet<String> {
    let resources = Managed::all(model).map(|managed| managed.name().to_owned());
    resources
        .chain(Unmanaged::all(model).map(Unmanaged::name))
        .collect()
}

/// What the `generated` parts lack, have in addition, and have otherwise.
fn clauses(generated: &Parts, reviewed: &Parts) -> Vec<String> {
    let (mut missing, mut further, mut changed) = (Vec::new(), Vec::new(), Vec::new());
    for name in BTreeSet::from_iter(generated.keys().chain(reviewed.keys())) {
        match (generated.get(name), reviewed.get(name)) {
            (None, _) => missing.push(name.clone()),
            (_, None) => further.push(name.clone()),
            (before, now) if before != now => changed.push(name.clone()),
            _ => {}
        }
    }
    let all = [
        clause("lacks", &missing),
        clause("still has", &further),
        clause("differs in", &changed),
    ];
    all.into_iter().flatten().collect()
}

fn clause(verb: &str, names: &[String]) -> Option<String> {
    if names.is_empty() {
        return None;
    }
    Some(format!("{verb} {}", first_words(names, MOST_NAMES)))
}
