//! Keeps the failure of a group of arguments whose parts all pass.
//!
//! ```text
//! height, design_id, note   the server has another `height`
//! height                    passes
//! design_id, note           passes, so the two parts conflict
//! height, design_id         fails, so the report does not name `note`
//! ```

use super::{Cause, Cell, Failure, Outcome, Step};
use crate::body;

/// A write of some arguments that has failed.
#[derive(Clone, Debug)]
pub struct FailedGroup {
    pub step: Step,
    pub paths: Vec<String>,
    pub failure: Box<Failure>,
}

impl FailedGroup {
    /// Whether the values are only invalid together. Users then get that error, and nothing is stored.
    pub fn is_invalid(&self) -> bool {
        let is_refused = self.failure.rejection().is_some_and(|one| one.status < 500);
        let has_stored = self
            .failure
            .traffic
            .iter()
            .any(|one| one.is_write() && one.is_success());
        self.failure.cause == Cause::InvalidConfiguration || is_refused && !has_stored
    }

    /// The argument that the failure names, or else the first.
    fn subject(&self) -> &str {
        let mut paths = self.paths.iter();
        let named = paths.find(|path| body::is_related(path, &self.failure.attribute));
        named.unwrap_or(&self.paths[0])
    }

    fn note(&self) -> String {
        let (names, message) = (quoted(self.paths.iter()), &self.failure.message);
        let refuser = match self.failure.cause {
            Cause::InvalidConfiguration => "the provider",
            _ => "the server",
        };
        format!("{refuser} refused this combination: {names}. {message}")
    }

    fn joint_failure(&self) -> Box<Failure> {
        let (subject, message) = (self.subject(), &self.failure.message);
        let others = quoted(self.paths.iter().filter(|path| *path != subject));
        let message = if others.is_empty() {
            message.clone()
        } else if self.failure.failed_write().is_some() {
            let names = quoted(self.paths.iter());
            format!("the server fails each time that one write has {names}: {message}")
        } else {
            format!("`{subject}` conflicts with {others}, although each passes alone: {message}")
        };
        let failure = Failure {
            message,
            combination: if others.is_empty() {
                Vec::new()
            } else {
                self.paths.clone()
            },
            ..*self.failure.clone()
        };
        Box::new(failure).of(subject)
    }
}

fn quoted<'p>(paths: impl Iterator<Item = &'p String>) -> String {
    let names: Vec<String> = paths.map(|path| format!("`{path}`")).collect();
    names.join(", ")
}

impl Outcome {
    /// The failed groups of which no part has failed too, or has been left untried.
    fn unexplained_groups(&self) -> impl Iterator<Item = &FailedGroup> {
        let is_part = |part: &FailedGroup, group: &FailedGroup| {
            part.paths.len() < group.paths.len()
                && part.paths.iter().all(|path| group.paths.contains(path))
        };
        let is_reported = |group: &FailedGroup| {
            self.cells.iter().any(|((_, path), cell)| {
                let is_own = !path.is_empty() && body::is_related(path, &group.failure.attribute);
                is_own && matches!(cell, Cell::Failed(_) | Cell::Limited(_))
            })
        };
        self.failed_groups.iter().filter(move |group| {
            // A group with a value that the provider does not read is only split.
            let is_fault = !matches!(
                group.failure.cause,
                Cause::NotRead | Cause::Replaced | Cause::Timeout
            );
            let is_untried =
                |path: &String| matches!(self.cell(group.step, path), Some(Cell::NotTried(_)));
            group.paths.len() > 1
                && is_fault
                && !group.paths.iter().any(is_untried)
                && !is_reported(group)
                && !self.failed_groups.iter().any(|part| is_part(part, group))
        })
    }

    /// Whether a group has failed, and nothing shows why.
    pub fn has_unexplained_group(&self) -> bool {
        self.unexplained_groups().any(|group| !group.is_invalid())
    }

    /// Keeps each such group for the end of the test, which looks for its smallest failing part.
    pub fn blame_failed_groups(&mut self) {
        let unexplained: Vec<FailedGroup> = self.unexplained_groups().cloned().collect();
        self.add_conflicting_groups(unexplained);
    }

    pub(super) fn add_conflicting_groups(&mut self, groups: Vec<FailedGroup>) {
        for group in groups {
            let mut known = self.conflicting_groups.iter();
            if !known.any(|other| other.step == group.step && other.paths == group.paths) {
                self.conflicting_groups.push(group);
            }
        }
    }

    /// Whether a failure waits for [`Self::record_joint_failures`].
    pub fn has_joint_failures(&self) -> bool {
        !self.joint_failures.is_empty()
            || self
                .conflicting_groups
                .iter()
                .any(|group| !group.is_invalid())
    }

    /// Turns the joint failures into cells. A combination that the server only refuses becomes a note.
    pub fn record_joint_failures(&mut self) {
        for group in std::mem::take(&mut self.conflicting_groups) {
            if group.is_invalid() {
                self.note(group.note());
            } else {
                self.record(
                    group.step,
                    group.subject(),
                    Cell::Failed(group.joint_failure()),
                );
            }
        }
        for ((step, path), failure) in std::mem::take(&mut self.joint_failures) {
            self.record(step, &path, Cell::Failed(failure));
        }
    }
}
