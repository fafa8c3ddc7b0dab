//! Determines what each update and delete did to the test object, by comparing the reads before and after it. A
//! *tracer* is a test value unique to the object.

use super::{FoundObject, TestObject};
use crate::log::{Observation, Purpose};
use crate::tree::{self, Steps};
use serde_json::Value as Json;
use std::collections::BTreeSet;
use tfsdk_conventions::fold;
use tfsdk_conventions::status::{is_queued, is_working};

/// An accepted write, between two reads.
#[derive(Clone)]
pub struct Effect<'a> {
    pub write: &'a Observation,
    pub before: &'a Json,
    /// The last read before the next write.
    pub check: &'a Observation,
    pub after: Option<FoundObject<'a>>,
}

/// The state of the object after a delete.
#[derive(Clone, Debug, PartialEq)]
pub enum DeleteResult {
    Gone,
    /// A soft delete: the object can still be read, with these values changed.
    Marked(Vec<(Steps, Json)>),
    /// The server reports that the deletion is in progress.
    Pending,
    Unchanged,
}

impl<'a> TestObject<'a> {
    /// The effects of the accepted writes with this purpose.
    pub fn effects(&self, purpose: Purpose) -> Vec<Effect<'a>> {
        let all = &self.record.observations;
        let is_check = |one: &&Observation| one.purpose == Purpose::Check;
        let effect = |(at, write): (usize, &'a Observation)| {
            let check = all[at + 1..].iter().take_while(is_check).last()?;
            let earlier = all[..at]
                .iter()
                .rfind(|one| one.call.repeats(&check.call))?;
            let seen = |one: &'a Observation| Some(self.reading(&one.call, &one.response)?.found);
            Some(Effect {
                write,
                before: seen(earlier)?.object,
                check,
                after: seen(check),
            })
        };
        let accepted =
            |(_, one): &(usize, &Observation)| one.purpose == purpose && one.response.is_success();
        all.iter()
            .enumerate()
            .filter(accepted)
            .filter_map(effect)
            .collect()
    }

    /// The names, in lower case and without separators, of the sent values that an update has stored.
    pub fn stored(&self, effect: &Effect) -> BTreeSet<String> {
        let after = effect.after.as_ref().map_or(&Json::Null, |one| one.object);
        let mut changed = tree::leaves(after);
        changed.retain(|(steps, value)| tree::get(effect.before, steps) != *value);
        let is_stored = |(steps, sent): &(Steps, &Json)| {
            changed.iter().any(|(own, value)| {
                let is_alike = value == sent
                    || tree::is_same(value, sent)
                    || sent.as_bool().is_some_and(|flag| **value == u8::from(flag));
                is_alike
                    && (self.is_tracer(sent)
                        || own.iter().any(|step| fold(step) == fold(tree::name(steps))))
            })
        };
        let sent = tree::leaves(&effect.write.call.request).into_iter();
        sent.filter(is_stored)
            .map(|(steps, _)| fold(tree::name(&steps)))
            .collect()
    }

    /// How many tracers an update has erased.
    pub fn erased(&self, effect: &Effect) -> usize {
        let after = effect.after.as_ref().map_or(&Json::Null, |one| one.object);
        let is_lost = |(steps, _): &&(Steps, &Json)| !self.is_tracer(tree::get(after, steps));
        self.tracers(effect.before).iter().filter(is_lost).count()
    }

    /// Classifies a delete by the read that followed it. A changed counter or timestamp does not count as a soft
    /// delete, unless it was unset before.
    pub fn delete_result(&self, effect: &Effect) -> DeleteResult {
        let Some(after) = &effect.after else {
            // These statuses say nothing about the object.
            let is_inconclusive = matches!(effect.check.response.status, 0 | 401 | 429 | 502..);
            let is_failed_list =
                effect.check.call.key.is_none() && !effect.check.response.is_success();
            return if is_inconclusive || is_failed_list {
                DeleteResult::Unchanged
            } else {
                DeleteResult::Gone
            };
        };
        let mut changed = tree::leaves(after.object);
        changed.retain(|(steps, value)| {
            let before = tree::get(effect.before, steps);
            let is_stamp = value.is_number()
                || value
                    .as_str()
                    .is_some_and(|text| text.contains(|c: char| c.is_ascii_digit()));
            let is_flip =
                [0, 1].map(Json::from).contains(value) && [0, 1].map(Json::from).contains(before);
            before != *value
                && !value.is_null()
                && (!is_stamp || before.is_null() || before == "" || before == 0 || is_flip)
        });
        let is_busy = |(_, value): &(Steps, &Json)| {
            let word = fold(value.as_str().unwrap_or_default());
            word.ends_with("ing") || is_working(&word) || is_queued(&word)
        };
        match () {
            () if changed.iter().any(is_busy) => DeleteResult::Pending,
            () if changed.is_empty() => DeleteResult::Unchanged,
            () => DeleteResult::Marked(
                changed
                    .into_iter()
                    .map(|(steps, one)| (steps, one.clone()))
                    .collect(),
            ),
        }
    }

    /// The delete that has worked.
    pub fn deletion(&self) -> Option<(Effect<'a>, DeleteResult)> {
        let last = self.effects(Purpose::Delete).pop()?;
        let delete_result = self.delete_result(&last);
        matches!(delete_result, DeleteResult::Gone | DeleteResult::Marked(_))
            .then_some((last, delete_result))
    }
}
