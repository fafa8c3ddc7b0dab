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
use super::requests::Encoding;
use crate::body;
use crate::table::trace::{Trace, holds, select};
use crate::table::{Style, Write};
use gen_model::model::Operation;
use serde_json::Value as Json;

pub(super) struct Update {
    pub write: Write,
    /// `None` if it is the resource's own update.
    pub operation: Option<Operation>,
}

impl Experiment<'_> {
    /// Returns the update that has worked, or else the failure to record. `None` if the model has no operation that
    /// sends the argument, and no other works.
    pub(super) async fn set(&mut self, path: &str, value: &Json) -> Option<Update> {
        let config = self.object.instance.config.clone();
        // The model's own way comes first: a follow-up request under `then`, or else the update.
        let operation = self.follow_up_for(path);
        let mut failed = None;
        let mut alternatives = Vec::new();
        if operation.is_some() || self.is_sent_by_update(path) {
            let write = self
                .update(&self.encoding_for(operation.clone()), path, value)
                .await;
            if self.has_worked(&config, path, value, &write) {
                return Some(Update { write, operation });
            }
            // Dialects apply only to the resource's own update.
            if operation.is_none() {
                self.table.erases_omitted |=
                    self.is_partial() && self.erased_argument(&config, path, &write).is_some();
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
        // A failed update may have stored the value and erased others. Otherwise the configuration is as before.
        let is_stored = failed
            .as_ref()
            .is_some_and(|write| self.is_stored(path, value, write));
        if !is_stored {
            self.object.instance.config = config;
        }
        Some(Update {
            write: failed?,
            operation,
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
        let first_read = failed
            .as_ref()
            .and_then(Write::reads)
            .map(|(before, _)| before.clone());
        for encoding in alternatives {
            self.object.instance.config = config.clone();
            let mut write = self.update(&encoding, path, value).await;
            // An earlier try may have stored the value and erased others, so each is compared with the read before the first.
            if let (Write::Accepted { before, .. }, Some(first_read)) = (&mut write, &first_read) {
                before.clone_from(first_read);
            }
            // A property that has changed to some other value may be a counter, which changes whatever is sent. That is no
            // reason to give up an update that works for other arguments.
            let trace = self.tracer(path, value).in_update(&write);
            let may_be_counter =
                matches!(trace, Some(Trace::Altered(_))) && self.has_working_update();
            if self.has_worked(config, path, value, &write) && !may_be_counter {
                let has_whole_body =
                    matches!(encoding.dialect.style, Some(Style::Full | Style::Echo));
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
            if is_update_broken && is_ignored && encoding.operation.is_some() {
                *failed = Some(write);
            }
        }
        None
    }

    fn is_sent_by_update(&self, path: &str) -> bool {
        self.table.dialect.with.as_deref() == Some(path) || self.test_plan.is_updated(path)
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
            let Trace::At(keys) = self.tracer(name, value).in_object(&Json::Null, before) else {
                return false;
            };
            let current = select(after, &keys);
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
            let is_own_update = argument.call.is_none();
            let update = argument.update.as_ref();
            is_own_update
                && update.is_some_and(|write| self.is_stored(path, &argument.value, write))
        })
    }

    /// Finds an argument that acts as an idempotency token, such as `client_token`, and leaves it out of further updates.
    /// The server ignores a second update with the same token. The object has `value` at `path` before and after.
    pub(super) async fn detect_request_token(&mut self, path: &str, value: &Json) -> Option<()> {
        let config = self.object.instance.config.clone();
        // A token is a string that updates send, and that no read returns.
        let may_be_token = |(name, configured): &(&String, &Json)| {
            let trace = self
                .tracer(name, configured)
                .in_object(&Json::Null, &self.object.read);
            configured.is_string() && self.test_plan.is_updated(name) && trace.keys().is_none()
        };
        let suspects = Vec::from_iter(config.as_object()?.iter().filter(may_be_token));
        let second_value = self.new_test_value(path)?;
        if suspects.is_empty() {
            return None;
        }
        // First a second update leaves out nothing. If the server ignores it, each suspect is left out in turn.
        let names = suspects.into_iter().map(|(name, _)| Some(name.clone()));
        for without in [None].into_iter().chain(names) {
            let mut encoding = self.encoding();
            encoding.dialect.without = without;
            self.object.instance.config = config.clone();
            let write = self.update(&encoding, path, &second_value).await;
            if self.is_stored(path, &second_value, &write) {
                self.table.dialect = encoding.dialect;
                break;
            }
        }
        self.update(&self.encoding(), path, value).await;
        Some(())
    }
}
