//! `lint`: findings that should warn or fail the run.

use crate::diagnostic::Severity;
use crate::mapping::keys;
use crate::mapping::read::Reader;
use crate::source::{Position, Tree};

/// The severity of each finding; `None` is `allow`.
#[derive(Clone, Copy, Debug)]
pub struct Lint {
    pub unused_operations: Option<Severity>,
    pub unmarked_secrets: Option<Severity>,
    pub low_confidence: Option<Severity>,
}

impl Default for Lint {
    fn default() -> Self {
        Self {
            unused_operations: None,
            unmarked_secrets: Some(Severity::Note),
            low_confidence: None,
        }
    }
}

impl Reader<'_> {
    pub(crate) fn lint(&mut self, tree: &Tree, at: &Position) -> Lint {
        let mut lint = Lint::default();
        for (key, value, place) in self.members(tree, at, &keys::LINT) {
            let slot = match key {
                "unused_operations" => &mut lint.unused_operations,
                "unmarked_secrets" => &mut lint.unmarked_secrets,
                _ => &mut lint.low_confidence,
            };
            let all = [None, Some(Severity::Warning), Some(Severity::Error)];
            let level = self.keyword(value, &place, ["allow", "warn", "error"], all);
            *slot = level.flatten();
        }
        lint
    }
}
