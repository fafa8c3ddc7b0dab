//! Builds the errors for a state upgrade that cannot be derived, each with the mapping lines that would resolve it.

use super::AFRESH;
use super::derive::{Loss, Obstacle, Remedy};
use super::moves::{self, Move, Names};
use crate::diagnostic::{Code, Diagnostic};
use crate::mapping::Placed;
use crate::model::{Attributes, Migration};
use tfsdk_conventions::suggestion::{Suggestion, Value};

/// The resource and schema version that the errors are about.
pub(super) struct Advice<'a> {
    pub resource: &'a str,
    /// A variant of a split resource has no entry of its own.
    pub is_variant: bool,
    pub version: i64,
    /// The old attributes after the mapping's steps, and the new ones.
    pub attributes: [&'a Attributes; 2],
    /// The steps that the mapping has already.
    pub stated: &'a [Placed<Migration>],
}

impl Advice<'_> {
    /// The error for a stored value that the upgrade would lose.
    pub(super) fn undecided(&self, Loss { path }: &Loss) -> Diagnostic {
        let message = format!(
            "upgrading `{}` would discard the stored value of `{path}`, which the API may never return again",
            self.resource
        );
        self.error(message, &self.choices(path, "to discard it"))
    }

    pub(super) fn underivable(&self, Obstacle { what, remedy }: &Obstacle) -> Diagnostic {
        let choices = match remedy {
            Some(Remedy::Drop(path)) => self.choices(
                path,
                "to discard the stored value, which the next refresh reads again",
            ),
            Some(Remedy::Move { from, to }) => format!(
                "{} if both hold the same value, or {} to discard the old one, after which users must import their objects again",
                self.moving(&[(from.clone(), to.clone())]),
                self.dropping(from)
            ),
            None => format!(
                "{} to accept that users import their objects again",
                self.line(None)
            ),
        };
        let message = format!(
            "no state upgrade can be derived for `{}`: {what}",
            self.resource
        );
        self.error(message, &choices)
    }

    /// The `move` that keeps the value at `path`, if there is one, and then the `drop` with its `effect`.
    fn choices(&self, path: &str, effect: &str) -> String {
        let mut drop = format!("{} {effect}", self.dropping(path));
        if moves::is_costly(self.attributes, path) {
            drop += ", so that users who configure it again may replace their objects";
        }
        match &moves::of(self.attributes, path, Names::Similar)[..] {
            [] if self.attributes[1].find(path).is_some() => drop,
            [] => format!("{drop}; a `move` step keeps it if the API has only renamed it"),
            moves => format!(
                "{} if both hold the same value, or {drop}",
                self.moving(moves)
            ),
        }
    }

    fn error(&self, message: String, choices: &str) -> Diagnostic {
        let help = match self.is_variant {
            true => format!(
                "a variant takes no `upgrades`: keep the attribute's name and type under `attributes`, or give the \
                 variant a new name under `split`; {AFRESH}"
            ),
            false => format!("write {choices}; {AFRESH}"),
        };
        Diagnostic::error(Code::UpgradeUnderivable, message).help(help)
    }

    /// The line's list replaces the mapping's, so it repeats the existing entries.
    fn dropping(&self, path: &str) -> Suggestion {
        let stated = self.stated.iter().map(|step| &step.value);
        let dropped = stated.filter(|step| matches!(step, Migration::Drop(_)));
        self.line(Some((
            "drop",
            Value::list(dropped.map(Migration::source).chain([path])),
        )))
    }

    fn moving(&self, moves: &[Move]) -> Suggestion {
        let moves = moves.iter().map(|(from, to)| (from, to.as_str().into()));
        self.line(Some(("move", Value::object(moves))))
    }

    fn line(&self, step: Option<(&str, Value)>) -> Suggestion {
        let upgrades = Value::object([(self.version.to_string(), Value::object(step))]);
        Suggestion::resource(self.resource).set("upgrades", upgrades)
    }
}
