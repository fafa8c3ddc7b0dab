//! Builds the errors for a state upgrade that cannot be derived, each with the mapping lines that would resolve it.

use super::AFRESH;
use super::derive::{Loss, Obstacle, Remedy};
use crate::diagnostic::{Code, Diagnostic};
use crate::mapping::Placed;
use crate::model::Migration;
use tfsdk_conventions::suggestion::{Suggestion, Value};

/// The resource and schema version that the errors are about.
pub(super) struct Advice<'a> {
    pub resource: &'a str,
    /// A variant of a split resource has no entry of its own.
    pub is_variant: bool,
    pub version: i64,
    /// The steps that the mapping has already.
    pub stated: &'a [Placed<Migration>],
}

impl Advice<'_> {
    /// The error for a stored value that the upgrade would lose.
    pub(super) fn undecided(&self, Loss { path, successor }: &Loss) -> Diagnostic {
        let message = format!(
            "upgrading `{}` would discard the stored value of `{path}`, which the API may never return again",
            self.resource
        );
        let drop = self.line(Some(&Remedy::Drop(path.clone())));
        let choices = match successor.clone() {
            Some(to) => {
                let keep = self.line(Some(&Remedy::Move {
                    from: path.clone(),
                    to,
                }));
                format!("{keep} if both hold the same value, or {drop} to discard it")
            }
            None => {
                format!(
                    "{drop} to discard it; a `move` step keeps it if the API has only renamed it"
                )
            }
        };
        self.error(message, &choices)
    }

    pub(super) fn underivable(&self, Obstacle { what, remedy }: &Obstacle) -> Diagnostic {
        let effect = match remedy {
            Some(Remedy::Drop(_)) => {
                "to discard the stored value, which the next refresh reads again"
            }
            Some(Remedy::Move { .. }) => "if both hold the same value",
            None => "to accept that users import their objects again",
        };
        let message = format!(
            "no state upgrade can be derived for `{}`: {what}",
            self.resource
        );
        self.error(message, &format!("{} {effect}", self.line(remedy.as_ref())))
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

    /// The mapping line for `remedy`. Its `drop` list replaces the mapping's, so it repeats the existing entries.
    fn line(&self, remedy: Option<&Remedy>) -> Suggestion {
        let dropped = self.stated.iter().map(|step| &step.value);
        let dropped = dropped.filter(|step| matches!(step, Migration::Drop(_)));
        let step = remedy.map(|remedy| match remedy {
            Remedy::Drop(path) => (
                "drop",
                Value::list(dropped.map(Migration::source).chain([path.as_str()])),
            ),
            Remedy::Move { from, to } => ("move", Value::object([(from, to.as_str().into())])),
        });
        let upgrades = Value::object([(self.version.to_string(), Value::object(step))]);
        Suggestion::resource(self.resource).set("upgrades", upgrades)
    }
}
