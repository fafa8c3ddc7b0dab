//! Compares the sheets of a review with the record, accepts them, and gives the verdict of `gen review --check`.

use super::{Review, Subject};
use crate::behaviour::Parts;
use crate::decisions::{Managed, Unmanaged};
use crate::print::Output;
use crate::record::{Accepted, Change, Record, covers_model};
use crate::row::{Detail, Row};
use crate::sheet::{Sheet, SheetKind, State};
use gen_lower::report::one_line;
use serde::Serialize;
use std::collections::{BTreeMap, BTreeSet};

/// The sheets of a check, by the names that users give them.
#[derive(Debug, Default, Serialize)]
pub struct Verdict {
    pub reviewed: Vec<String>,
    pub changed: Vec<String>,
    pub unreviewed: Vec<String>,
    /// Accepted, but no longer generated.
    pub removed: Vec<String>,
    pub not_covered: NotCovered,
    pub(super) changes: BTreeMap<String, Vec<Change>>,
    /// The clauses of the changed rows that a brief sheet lacks. Only the verdict of an edit has them.
    #[serde(skip)]
    pub(super) fine_print: BTreeSet<String>,
    /// The shorter wording of their other clauses.
    #[serde(skip)]
    pub(super) rewordings: BTreeMap<String, String>,
}

/// What may change without failing the check.
#[derive(Debug, Default, Serialize)]
pub struct NotCovered {
    /// The sheets that were never accepted, and need not be.
    pub unaccepted: Vec<String>,
    /// The sheets that were accepted in format 1, also the removed ones.
    pub partly_accepted: Vec<String>,
    /// The sheets from which the locked provider differs until it is generated again.
    pub not_regenerated: Vec<String>,
    pub hand_written_code: bool,
}

impl Verdict {
    pub fn has_passed(&self) -> bool {
        self.changed.is_empty() && self.unreviewed.is_empty() && self.removed.is_empty()
    }

    /// How the first `most` changed sheets differ from the accepted ones.
    pub fn differences(&self, most: usize, output: Output) -> String {
        let sheets = self.changes.iter().take(most).map(|(name, changes)| Sheet {
            changes: changes.clone(),
            ..Sheet::new(SheetKind::Resource, name, Vec::new(), Detail::Full)
        });
        crate::print::text(&Vec::from_iter(sheets), output)
    }
}

impl Review<'_> {
    /// The state of each sheet that can be accepted.
    pub fn states(&self) -> Vec<(Subject, State)> {
        let states = self.acceptable().into_iter().map(|subject| {
            let (state, _) = self.compare(&subject);
            (subject, state)
        });
        states.collect()
    }

    /// Checks the `named` sheets, or else all that the record requires.
    pub fn verdict(&self, named: Option<&[Subject]>) -> Verdict {
        let mut verdict = Verdict::default();
        let mut subjects = self.acceptable();
        if let Some(named) = named {
            subjects.retain(|subject| named.contains(subject));
        }
        verdict.not_covered.not_regenerated = self.not_regenerated(&subjects);
        for subject in subjects {
            let name = self.name(&subject);
            if self
                .accepted(&subject)
                .is_some_and(|sheet| !covers_model(sheet))
            {
                verdict.not_covered.partly_accepted.push(name.clone());
            }
            let is_required = named.is_some() || self.is_required(&subject);
            match self.compare(&subject) {
                (State::Reviewed, _) => verdict.reviewed.push(name),
                (State::Unreviewed, _) if is_required => verdict.unreviewed.push(name),
                (State::Unreviewed, _) => verdict.not_covered.unaccepted.push(name),
                (State::Changed, changes) => {
                    verdict.changes.insert(name.clone(), changes);
                    verdict.changed.push(name);
                }
            }
        }
        if named.is_none() {
            self.add_removed(&mut verdict);
        }
        verdict.not_covered.hand_written_code = self.has_hand_written_code();
        verdict
    }

    fn add_removed(&self, verdict: &mut Verdict) {
        for name in self.removed() {
            if self.record.of_resource(name).is_some_and(covers_model) {
                verdict.removed.push(one_line(name));
            } else {
                verdict.not_covered.partly_accepted.push(one_line(name));
            }
        }
    }

    /// The accepted type with this name or address, if it is no longer generated.
    pub fn find_removed(&self, name: &str) -> Option<Subject> {
        let short = name.replacen(&format!("{}_", self.analysis.model.name), "", 1);
        let mut removed = self.removed().into_iter();
        let found = removed.find(|removed| *removed == name || *removed == short)?;
        Some(Subject::Resource(found.to_owned()))
    }

    /// The names of the accepted types that are no longer generated.
    pub(super) fn removed(&self) -> Vec<&str> {
        let model = &self.analysis.model;
        let exists = |name: &str| {
            Managed::all(model).any(|managed| managed.name() == name)
                || Unmanaged::find(model, name).is_some()
        };
        self.record
            .accepted_names()
            .filter(|name| !exists(name))
            .collect()
    }

    /// The record in which `subjects` are accepted as they are now. A removal is accepted by the name of its type, or with
    /// the provider's sheet, which lists it.
    pub fn accepting(&self, subjects: &[Subject]) -> Record {
        let mut record = self.record.clone();
        for subject in subjects {
            match (subject, self.content(subject)) {
                (_, None) => {}
                (Subject::Provider, Some((rows, parts))) => record.accept_provider(&rows, parts),
                (_, Some((rows, parts))) => record.accept(&self.name(subject), &rows, parts),
            }
        }
        for name in self.removed() {
            let is_named = subjects.contains(&Subject::Resource(name.to_owned()));
            if is_named || subjects.contains(&Subject::Provider) {
                record.forget(name);
            }
        }
        // A new type stays without a key, and so stays required, until it is accepted.
        let model = &self.analysis.model;
        let mut names = Vec::from_iter(Unmanaged::all(model).map(Unmanaged::name));
        names.retain(|name| !self.record.is_new_type(name));
        names.extend(Managed::all(model).map(|managed| managed.name().to_owned()));
        record.list(names.iter().map(String::as_str));
        record
    }

    pub(super) fn compare(&self, subject: &Subject) -> (State, Vec<Change>) {
        let changes = self.accepted(subject).and_then(|accepted| {
            let (rows, parts) = self.content(subject)?;
            Some(Change::between(accepted, &rows, parts))
        });
        match changes {
            None => (State::Unreviewed, Vec::new()),
            Some(changes) if changes.is_empty() => (State::Reviewed, changes),
            Some(changes) => (State::Changed, changes),
        }
    }

    fn acceptable(&self) -> Vec<Subject> {
        [
            self.resources(),
            self.other_types(),
            vec![Subject::Provider],
        ]
        .concat()
    }

    /// Whether the check fails while the sheet is not accepted, even if it is not named.
    fn is_required(&self, subject: &Subject) -> bool {
        let Subject::Resource(address) = subject else {
            return false;
        };
        self.analysis.model.resources.contains_key(address)
            || self.record.is_new_type(&self.name(subject))
    }

    fn accepted(&self, subject: &Subject) -> Option<&[Accepted]> {
        match subject {
            Subject::Provider => self.record.of_provider(),
            _ => self.record.of_resource(&self.name(subject)),
        }
    }

    /// What the record stores of a sheet. `None` if it has no place there.
    fn content(&self, subject: &Subject) -> Option<(Vec<Row>, Parts)> {
        match subject {
            Subject::Provider => Some((self.provider_rows(), self.behaviour.of_provider())),
            Subject::Resource(name) if let Some(managed) = self.managed(name) => Some((
                self.rows(managed, Detail::Brief),
                self.behaviour.of_resource(managed),
            )),
            Subject::Resource(address) => {
                let unmanaged = Unmanaged::find(&self.analysis.model, address)?;
                let rows = self.unmanaged_rows(unmanaged, Detail::Brief);
                Some((rows, self.behaviour.of_unmanaged(unmanaged)))
            }
            _ => None,
        }
    }

    fn has_hand_written_code(&self) -> bool {
        let model = &self.analysis.model;
        let has_hooks = model
            .resources
            .values()
            .any(|resource| !resource.hooks.is_empty());
        has_hooks || model.extensions.before_request || !model.custom.is_empty()
    }
}
