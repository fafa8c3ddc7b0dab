//! Keeps the failure of a group of arguments whose parts all pass.
//!
//! ```text
//! height, design_id, note   the server has another `height`
//! height                    passes
//! design_id, note           passes, so the two parts conflict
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
    fn is_invalid(&self) -> bool {
        let is_refused = self.failure.rejection().is_some_and(|one| one.status < 500);
        let has_stored = self
            .failure
            .traffic
            .iter()
            .any(|one| one.is_write() && one.is_success());
        self.failure.cause == Cause::InvalidConfiguration || is_refused && !has_stored
    }

    /// The argument that the failure names, or else the first; and the others.
    fn parts(&self) -> (&str, String) {
        let named = self
            .paths
            .iter()
            .find(|path| body::is_related(path, &self.failure.attribute));
        let own = named.unwrap_or(&self.paths[0]);
        let others = Vec::from_iter(
            self.paths
                .iter()
                .filter(|path| *path != own)
                .map(|path| format!("`{path}`")),
        );
        (own.as_str(), others.join(", "))
    }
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

    /// Names the conflicting parts of each such group: in a failure, or in a note if the server rejects them together.
    pub fn blame_failed_groups(&mut self) {
        for group in Vec::from_iter(self.unexplained_groups().cloned()) {
            let (own, others) = group.parts();
            let message = &group.failure.message;
            if group.is_invalid() {
                self.note(format!("`{own}` is not accepted together with {others}, although each part is: {message}"));
                continue;
            }
            let failure = Failure {
                message: format!(
                    "`{own}` conflicts with {others}, although each part passes alone: {message}"
                ),
                ..*group.failure.clone()
            };
            self.joint_failures
                .push(((group.step, own.to_owned()), Box::new(failure).of(own)));
        }
    }

    /// Turns the joint failures into cells.
    pub fn record_joint_failures(&mut self) {
        for ((step, path), failure) in std::mem::take(&mut self.joint_failures) {
            self.record(step, &path, Cell::Failed(failure));
        }
    }
}
