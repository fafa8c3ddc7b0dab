//! Proposes mapping lines for an argument that has an unexpected value while it is not configured.
//!
//! | What has happened to `rank`? | Lines |
//! | --- | --- |
//! | It is 5 in every new object | `default: 5`, `clear: reset`, `default: server` |
//! | It keeps its value after a removal | `clear: send_null`, `clear: send_empty` |
//! | The server rejects its removal | `required`, or `default: server` |
//! | It changes when another argument is written | `volatile` |

use super::Proposals;
use super::rejections::sent_value;
use crate::body;
use crate::fix::derive::{self, Fix};
use crate::outcome::{Cause, Cell, Failure, Step};
use crate::table::Write;
use gen_model::model::{Kind, Presence};
use gen_search::tree;
use serde_json::Value as Json;
use serde_json::json;

impl Proposals<'_> {
    /// Proposes `default` and `clear`, to give an unconfigured argument the value that it has in a new object.
    /// `step` is the one that has failed: `Plan`, `Import` or `Remove`.
    pub(super) fn removals(&self, step: Step, path: &str, failure: &Failure) -> Vec<Fix> {
        let attribute = self.test_plan.attribute(path);
        let is_stated_by_user = attribute
            .is_some_and(|attribute| derive::is_stated(attribute, &["default", "computed"]));
        // A limited check means that the provider follows its mapping, although that does less than the check asks for.
        let is_limited = matches!(self.outcome.cell(step, path), Some(Cell::Limited(_)));
        // If the user's own `default` or `computed` is the cause, there is nothing to fix.
        let is_intended = is_stated_by_user && is_limited;
        if !self.is_optional(path) || is_intended {
            return Vec::new();
        }
        let mut fixes = Vec::from_iter(
            self.initial_value(path)
                .map(|value| Fix::observed_default(path, &value)),
        );
        if step == Step::Remove {
            fixes.extend(self.other_removals(path));
            fixes.extend(self.without_removal(path, failure));
        } else {
            let evidence = "a read has a value for it, although it is not configured";
            if self.may_reset(path) {
                fixes.push(Fix::attribute(path, "clear", "reset", evidence));
            }
            fixes.push(Fix::attribute(path, "default", "server", evidence));
        }
        fixes
    }

    /// Whether the provider sends a removal now, which may work. `clear: reset` keeps that, but plans `false` for a boolean.
    fn may_reset(&self, path: &str) -> bool {
        let is_sent = self.test_plan.attribute(path).is_some_and(|attribute| {
            attribute.presence == Presence::Optional
                && attribute.kind != Kind::Boolean
                && !attribute.sensitive
        });
        is_sent
            && !self.test_plan.replaces(path)
            && !self.test_plan.is_singleton()
            && !derive::is_unremovable(self.table, self.analysis, self.test_plan, path)
    }

    /// Leaves an argument to the server that cannot return to the value of a new object, as a size that only grows.
    pub(super) fn without_way_back(
        &self,
        step: Step,
        path: &str,
        failure: &Failure,
    ) -> Option<Fix> {
        let sent = sent_value(failure.rejection()?, self.test_plan.attribute(path)?)?;
        let mut removals = self.table.arguments.get(path)?.removals.values();
        let is_kept = |write: &Write| {
            write.reads().is_none_or(|(before, after)| {
                self.value_in(before, path) == self.value_in(after, path)
            })
        };
        let has_no_way = step == Step::Remove
            && !body::is_empty(sent)
            && Some(sent) == self.initial_value(path).as_ref()
            && removals.all(is_kept);
        has_no_way.then(|| {
            Fix::attribute(
                path,
                "default",
                "server",
                "the server refuses to go back to the value of a new object",
            )
        })
    }

    fn value_in<'j>(&self, read: &'j Json, path: &str) -> Option<&'j Json> {
        read.pointer(&(self.test_plan.envelope() + &tree::pointer(&self.test_plan.wire_keys(path))))
    }

    /// The lines that change what a removal sends. For a nested argument, the last one gives its object an empty default.
    fn other_removals(&self, path: &str) -> Vec<Fix> {
        let result = if self.outcome.unreturned.contains(path) {
            "is accepted, and no read shows its result"
        } else {
            "clears it on the server"
        };
        let ways = [("send_null", "null"), ("send_empty", "an empty value")];
        let mut fixes: Vec<Fix> = ways
            .into_iter()
            .map(|(how, value)| Fix::attribute(path, "clear", how, &format!("{value} {result}")))
            .collect();
        if let Some((outer, _)) = path.rsplit_once('.')
            && self.is_optional(outer)
        {
            fixes.push(Fix::attribute(
                outer,
                "default",
                json!({}),
                "without this line, the removal of one of its attributes failed",
            ));
        }
        fixes
    }

    /// The line with which the provider no longer tries to remove the argument: `required` if the server rejects that
    /// and the first object, which has only the required arguments, had it. Otherwise `default: server`, if there is no
    /// constant value to go back to.
    fn without_removal(&self, path: &str, failure: &Failure) -> Option<Fix> {
        // Every test object has a name, so nothing shows that a create needs one.
        if self.test_plan.name.as_deref() == Some(path) {
            return Some(Fix::attribute(
                path,
                "default",
                "server",
                "no tested update has removed it",
            ));
        }
        let is_rejected = failure.rejection().is_some();
        let evidence = if is_rejected {
            "the server rejects its removal"
        } else if self.is_generated(path) {
            "two new objects without it have different values"
        } else {
            return None;
        };
        let was_in_create = !body::get(self.table.first_config(), path).is_null();
        if is_rejected && was_in_create {
            return Some(Fix::attribute(path, "required", true, evidence));
        }
        let is_computed = self.test_plan.attribute(path)?.presence == Presence::OptionalComputed;
        (is_computed && self.initial_value(path).is_none())
            .then(|| Fix::attribute(path, "default", "server", evidence))
    }

    /// Leaves to the server an unconfigured attribute that has changed when `written` did, as a `hash` does with a
    /// `password`. `written` is empty if the failed check is about the whole object.
    pub(super) fn derived_by_server(&self, written: &str, failure: &Failure) -> Vec<Fix> {
        let path = failure.attribute.as_str();
        let is_unplanned = matches!(
            failure.cause,
            Cause::ProviderWarning | Cause::UnexpectedPlan
        );
        let is_another_argument = !written.is_empty() && !body::is_related(path, written);
        let is_unconfigured = self.is_optional(path) && body::get(&failure.config, path).is_null();
        if !is_unplanned || !is_another_argument || !is_unconfigured {
            return Vec::new();
        }
        let evidence = format!("a write of `{written}` changes it");
        let volatile = |key: &str, value: &str| {
            Fix::attribute(path, key, value, &evidence).and(&["attributes", path, "volatile"], true)
        };
        vec![volatile("clear", "reset"), volatile("default", "server")]
    }

    fn is_optional(&self, path: &str) -> bool {
        let presence = self
            .test_plan
            .attribute(path)
            .map(|attribute| attribute.presence);
        matches!(
            presence,
            Some(Presence::Optional | Presence::OptionalComputed)
        )
    }

    /// Whether two new objects got different values.
    fn is_generated(&self, path: &str) -> bool {
        let reads = self.table.twin_reads();
        reads.is_some_and(|(first, second)| {
            self.value_in(first, path) != self.value_in(second, path)
        })
    }
}
