//! Sets one argument by the first update request that works: one that stores the value and erases no other.
//!
//! ```text
//! PATCH /pets/7        {"owner": 3}                  422    the update that has worked so far
//! PATCH /pets/7        {"owner": 3, "name": "…"}     422    each alternative from `dialect`
//! PUT   /pets/7/owner  {"owner": 3}                  200    each of the `other_operations`
//! ```
//!
//! A *dialect* is another way to write the update, such as a full body. One that works is stored in the table, and later
//! updates start with it.

use super::Experiment;
use super::encoding::Encoding;
use crate::body;
use crate::table::trace::{Trace, holds, select};
use crate::table::{Style, Write};
use gen_model::model::Operation;
use serde_json::Value as Json;

pub(super) struct Update {
    pub write: Write,
    /// The operation that was sent in place of the resource's own update, if any.
    pub operation: Option<Operation>,
}

impl Update {
    pub fn uses_own_update(&self) -> bool {
        self.operation.is_none()
    }
}

impl Experiment<'_> {
    /// Returns the update that has worked, or else the failure to record. `None` if the model has no operation that
    /// sends the argument, and no other works.
    pub(super) async fn set(&mut self, path: &str, value: &Json) -> Option<Update> {
        let config = self.object.instance.config.clone();
        // The model's own way comes first: a follow-up request under `then`, or else the update.
        let follow_up = self.follow_up_for(path);
        let mut failed = None;
        let mut alternatives = Vec::new();
        if follow_up.is_some() || self.is_sent_by_update(path) {
            let write = self
                .update(&self.encoding_for(follow_up.clone()), path, value)
                .await;
            if self.has_worked(&config, path, value, &write) {
                return Some(Update {
                    write,
                    operation: follow_up,
                });
            }
            // Dialects apply only to the resource's own update.
            if follow_up.is_none() {
                let sends_only_changes = self.is_partial();
                self.table.erases_omitted |=
                    sends_only_changes && self.erased_argument(&config, path, &write).is_some();
                for dialect in self.dialects(&config, path, value, &write) {
                    alternatives.push(Encoding {
                        dialect,
                        ..self.encoding()
                    });
                }
            }
            failed = Some(write);
        }
        for other in self.other_operations(path) {
            alternatives.push(self.encoding_for(Some(other)));
        }
        if let Some(update) = self
            .try_alternatives(alternatives, &config, path, value, &mut failed)
            .await
        {
            return Some(update);
        }
        // An update also counts as failed if it has stored the value but erased others. Only then does the value stay
        // in the configuration.
        let is_stored = failed
            .as_ref()
            .is_some_and(|write| self.is_stored(path, value, write));
        if !is_stored {
            self.object.instance.config = config;
        }
        Some(Update {
            write: failed?,
            operation: follow_up,
        })
    }

    /// Tries each alternative from the configuration `config`, until one works. `failed` is the model's own update, which
    /// it may replace by a failure that shows more.
    async fn try_alternatives(
        &mut self,
        alternatives: Vec<Encoding>,
        config: &Json,
        path: &str,
        value: &Json,
        failed: &mut Option<Write>,
    ) -> Option<Update> {
        let original_read = failed
            .as_ref()
            .and_then(Write::reads)
            .map(|(before, _)| before.clone());
        for encoding in alternatives {
            self.object.instance.config = config.clone();
            let mut write = self.update(&encoding, path, value).await;
            // An earlier try may have stored the value and erased others, so each is compared with the read before the first.
            if let (Write::Accepted { before, .. }, Some(original_read)) =
                (&mut write, &original_read)
            {
                before.clone_from(original_read);
            }
            // A property that has changed to some other value may be a counter, which changes whatever is sent. That is no
            // reason to give up an update that works for other arguments.
            let trace = self.tracer(path, value).in_update(&write);
            let may_be_counter =
                matches!(trace, Some(Trace::Altered(_))) && self.has_working_update();
            if self.has_worked(config, path, value, &write) && !may_be_counter {
                let has_whole_body =
                    matches!(encoding.dialect.style, Some(Style::Full | Style::Echo));
                // A whole body overwrites more, so one argument does not justify it if the update works for others.
                self.table.needs_whole_body |= has_whole_body && !self.has_working_update();
                self.table.dialect = encoding.dialect;
                return Some(Update {
                    write,
                    operation: encoding.operation,
                });
            }
            // If the model's update never works, an operation that is accepted shows which values the server ignores.
            let is_update_broken =
                matches!(failed, Some(Write::Rejected(_))) && !self.has_working_update();
            let is_ignored = write.reads().is_some() && !self.is_stored(path, value, &write);
            if is_update_broken && is_ignored && !encoding.uses_own_update() {
                *failed = Some(write);
            }
        }
        None
    }

    fn is_sent_by_update(&self, path: &str) -> bool {
        let is_added_by_dialect = self.table.dialect.with.as_deref() == Some(path);
        is_added_by_dialect || self.test_plan.is_updated(path)
    }

    fn has_worked(&self, config: &Json, path: &str, value: &Json, write: &Write) -> bool {
        self.is_stored(path, value, write) && self.erased_argument(config, path, write).is_none()
    }

    /// Another argument of `config` that the read had before the write, and that is empty after it.
    pub(super) fn erased_argument<'c>(
        &self,
        config: &'c Json,
        path: &str,
        write: &Write,
    ) -> Option<&'c String> {
        let (before, after) = write.reads()?;
        // The update has removed these on purpose.
        let excluded = self.fixture.companions(path).excludes;
        let is_erased = |name: &str, value: &Json| {
            let no_earlier_read = &Json::Null;
            let Trace::At(keys) = self.tracer(name, value).in_object(no_earlier_read, before)
            else {
                return false;
            };
            let current = select(after, &keys);
            // `false` and `0` count as empty too, but may still be the value, as `0` is for `"0"`.
            !body::is_empty(value) && body::is_empty(&current) && !holds(&current, value)
        };
        for (name, value) in config.as_object()? {
            if body::root(path) != *name && !excluded.contains(name) && is_erased(name, value) {
                return Some(name);
            }
        }
        None
    }

    /// Whether the resource's own update has stored some test value.
    pub(super) fn has_working_update(&self) -> bool {
        self.table.arguments.iter().any(|(path, argument)| {
            // `call` names another operation, if only that one has stored the value.
            let is_own_update = argument.call.is_none();
            let update = argument.update.as_ref();
            is_own_update
                && update.is_some_and(|write| self.is_stored(path, &argument.value, write))
        })
    }
}
