//! `lint`: findings that should warn or fail the run.

use crate::diagnostic::Severity;
use crate::mapping::keys;
use crate::mapping::read::Reader;
use crate::source::{Position, Tree};

/// The severity of each finding; `None` is `allow`.
#[derive(Clone, Copy, Debug, Default)]
pub struct Lint {
    pub unused_operations: Option<Severity>,
    pub low_confidence: Option<Severity>,
}

impl Reader<'_> {
    pub(crate) fn lint(&mut self, tree: &Tree, at: &Position) -> Lint {
        use keys::LintKey as Key;
        let mut lint = Lint::default();
        for (key, value, place) in self.members::<Key>(tree, at) {
            let slot = match key {
                Key::UnusedOperations => &mut lint.unused_operations,
                Key::LowConfidence => &mut lint.low_confidence,
                // `unmarked_secrets` has nothing to report, since such values are sensitive.
                Key::UnmarkedSecrets => &mut None,
            };
            let all = [None, Some(Severity::Warning), Some(Severity::Error)];
            let level = self.keyword(value, &place, ["allow", "warn", "error"], all);
            *slot = level.flatten();
        }
        lint
    }
}
