//! Adds to the advice for a resource's breaking changes what following it may cost: the object, or a stored value.

use super::{Change, Rule};
use crate::evolve::derive::is_only_in_state;
use crate::evolve::moves::{self, Names};
use crate::evolve::simulate;
use crate::model::{Attributes, Migration, Presence, Resource};
use tfsdk_conventions::suggestion::{Suggestion, Value};

const UNREAD: &str = "Setting it replaces each existing object whose state lacks it, unless `ignore_changes` lists it.";
const OTHER: &str = "Another value than the object has replaces the object.";
const INSTEAD: &str = "Setting another argument in its place may replace the object, unless `ignore_changes` lists that.";
const DISCARDED: &str = "The state loses its value, which the API may not return again.";

/// Two versions of a resource.
pub(super) struct Versions<'a> {
    /// The old attributes under their new names.
    pub old: &'a Attributes,
    pub new: &'a Resource,
    pub steps: Vec<&'a Migration>,
    /// The name of the resource in the mapping, and the old schema version.
    pub entry: (&'a str, i64),
}

impl Versions<'_> {
    pub(super) fn explain(&self, change: &mut Change) {
        let (path, new) = (change.attribute.as_str(), &self.new.attributes);
        let is_dropped = (self.steps.iter())
            .any(|step| matches!(step, Migration::Drop(one) if one.replace(".*", "") == path));
        let is_gone = simulate::find(new, path)
            .ok()
            .is_none_or(|one| one.presence == Presence::Computed);
        let replacement = match change.rule {
            Rule::Removed | Rule::Presence if is_gone => {
                moves::is_costly([self.old, new], path).then_some(INSTEAD)
            }
            _ if !moves::replaces(new, path) => None,
            Rule::Required if !moves::is_read(new, path) => Some(UNREAD),
            Rule::Type if is_dropped && !moves::is_read(new, path) => Some(UNREAD),
            Rule::Required | Rule::Type | Rule::Presence | Rule::Default | Rule::Validation => {
                Some(OTHER)
            }
            _ => None,
        };
        let is_lost = is_dropped
            && matches!(change.rule, Rule::Removed | Rule::Type)
            && simulate::find(self.old, path)
                .is_ok_and(|one| is_only_in_state(one, !moves::is_read(self.old, path)));
        if let (Rule::Removed, Some(hint)) = (change.rule, self.hint(path)) {
            change.hint = hint;
        }
        for sentence in is_lost.then_some(DISCARDED).into_iter().chain(replacement) {
            change.advice = format!("{} {sentence}", change.advice);
        }
    }

    fn hint(&self, path: &str) -> Option<String> {
        let moves = Some(moves::of(
            [self.old, &self.new.attributes],
            path,
            Names::Same,
        ))
        .filter(|all| !all.is_empty())?;
        let step = Value::object(moves.iter().map(|(from, to)| (from, to.as_str().into())));
        let upgrades = Value::object([(self.entry.1.to_string(), Value::object([("move", step)]))]);
        let line = Suggestion::resource(self.entry.0).set("upgrades", upgrades);
        Some(format!("If the API moved it, {line} keeps its value."))
    }
}
