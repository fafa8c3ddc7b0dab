//! Finds the *companions* of a rejected argument: the other arguments that it needs or excludes.
//!
//! | Error | The write is repeated |
//! | --- | --- |
//! | For `width`: "unit is required" | With the unset `unit` |
//! | For `group_id`: "only one of user and group" | Without the configured `user_id` |
//!
//! Once noted, the companions go with each later change of the argument, also in lifecycles.

use super::{Assignment, Experiment};
use crate::body;
use crate::plan::{Companions, arguments};
use crate::table::{Write, blame::named_arguments, trace::Trace};
use gen_model::model::Presence;
use serde_json::Value as Json;

/// Each suggested companion costs a write.
const MOST_TRIED: usize = 4;

impl Experiment<'_> {
    /// Repeats the rejected update with each companion that `error` suggests, and keeps the first that helps.
    pub(super) async fn set_with_companion(
        &mut self,
        path: &str,
        value: &Json,
        error: &Json,
    ) -> Option<Write> {
        // Known companions were in the rejected update already. In an existing singleton, no further setting is touched.
        if !self.fixture.companions(path).is_empty() || self.table.is_borrowed {
            return None;
        }
        let is_updated = |other: &str| self.test_plan.is_updated(other);
        // A reference may have to change with this one, as a device's rack does with its site. That is tried first.
        let mut needs = self.fixture.dependents(path);
        needs.retain(|other| self.test_plan.is_updated(other));
        let mut suggested = self.suggested_companions(path, error, is_updated);
        if !needs.is_empty() {
            let excludes = Vec::new();
            suggested.insert(0, Companions { needs, excludes });
        }
        for companions in suggested {
            self.note_companions(path, companions);
            let write = self.update(&self.encoding(), path, value).await;
            match self.tracer(path, value).in_update(&write) {
                // Still rejected.
                None => {}
                // A flag such as `reset_url` only makes the server disregard the value. It is no companion, so the update is
                // undone.
                Some(Trace::Ignored) => {
                    let original = body::get(self.table.first_config(), path).clone();
                    self.update(&self.encoding(), path, &original).await;
                }
                Some(_) => return Some(write),
            }
        }
        self.note_companions(path, Companions::default());
        None
    }

    /// Repeats a rejected create without each configured argument that `error` suggests: the server may allow only one of
    /// `user_id` and `group_id`.
    pub(super) async fn create_without_conflict(
        &mut self,
        test_value: &Assignment,
        error: &Json,
    ) -> Option<Write> {
        let (path, _) = test_value;
        if !self.fixture.companions(path).is_empty() {
            return None;
        }
        let any_argument = |_: &str| true;
        let mut suggested = self.suggested_companions(path, error, any_argument);
        suggested.retain(|companions| !companions.excludes.is_empty());
        for companions in suggested {
            self.note_companions(path, companions);
            let write = self.observe_create(std::slice::from_ref(test_value)).await;
            if let Some(write @ Write::Accepted { .. }) = write {
                return Some(write);
            }
            self.note_companions(path, Companions::default());
        }
        None
    }

    /// One guess for each optional argument that the error names, then for each whose last word it has: "unit" for
    /// `width_unit`. An unset argument is taken to be needed, and a configured one to be excluded.
    fn suggested_companions(
        &self,
        path: &str,
        error: &Json,
        may_change: impl Fn(&str) -> bool,
    ) -> Vec<Companions> {
        let (test_plan, words) = (self.test_plan, body::words(&body::texts(error).into()));
        let named = named_arguments(test_plan, error);
        let is_named = |other: &str| named.iter().any(|(name, _)| *name == other);
        let has_last_word = |other: &str| {
            let last = other.trim_end_matches("_id").rsplit(['_', '.']).next();
            words.iter().any(|word| Some(word.as_str()) == last)
        };
        let is_off_limits = |other: &str| {
            test_plan.is_key(other)
                || test_plan.is_skipped(other)
                || self.fixture.is_withheld(other)
        };

        let nesting_depth = 1;
        let mut others = arguments(&test_plan.resource.attributes, nesting_depth);
        others.retain(|(other, attribute)| {
            attribute.presence != Presence::Required && !body::is_related(other, path)
        });
        others.retain(|(other, _)| is_named(other) || has_last_word(other));
        others.retain(|(other, _)| may_change(other) && !is_off_limits(other));
        others.sort_by_key(|(other, _)| !is_named(other));

        let mut suggested = Vec::new();
        for (other, _) in others.into_iter().take(MOST_TRIED) {
            let mut companions = Companions::default();
            if body::get(self.table.first_config(), &other).is_null() {
                companions.needs.push(other);
            } else {
                companions.excludes.push(other);
            }
            suggested.push(companions);
        }
        suggested
    }

    /// Retries each argument that no update has stored, if another argument needs it. If `width` needs `unit`, then
    /// `unit` may need `width` too. `None` if no object is left to go on with.
    pub(super) async fn measure_mutual_needs(&mut self) -> Option<()> {
        for path in Vec::from_iter(self.table.arguments.keys().cloned()) {
            for needed in self.fixture.companions(&path).needs {
                if let Some(argument) = self.table.arguments.get(&needed)
                    && let Some(update) = &argument.update
                    && !self.is_stored(&needed, &argument.value, update)
                    && self.fixture.companions(&needed).is_empty()
                {
                    let (needs, excludes) = (vec![path.clone()], Vec::new());
                    self.note_companions(&needed, Companions { needs, excludes });
                    self.measure_argument(&needed, argument.value.clone())
                        .await?;
                }
            }
        }
        Some(())
    }

    fn note_companions(&self, path: &str, companions: Companions) {
        self.context
            .readjust(&self.test_plan.type_name, |adjustments| {
                adjustments.companions.insert(path.to_owned(), companions);
            });
    }
}
