//! Takes each argument of the test object through its raw updates, and records them in the table's `arguments`.
//!
//! ```text
//! PATCH {"motto": "tf-abc-1"}   set a test value, and read
//!   stored:      compare the list, try other shapes of the value, remove it, and restore what the object had
//!   not stored:  ask for it in a query, and note the configuration for a later create
//! ```
//!
//! Plain arguments come first, then references to other objects. Each step has its own module. The *companions* of an
//! argument are the others that its update must set or unset too, as `width` may need `unit`.

use super::Experiment;
use super::list::After;
use super::working_update::Update;
use crate::body;
use crate::plan::candidates;
use crate::table::Argument;
use gen_model::model::Operation;
use serde_json::Value as Json;

impl Experiment<'_> {
    /// Sets and clears each argument, and records the responses in `self.table`. It ends early, with `None`, if the run
    /// is stopped or no object is left to work on.
    pub(super) async fn update_arguments(&mut self) -> Option<()> {
        let limit = self.context.options.most_arguments();
        for path in candidates(self.test_plan) {
            if self.table.arguments.len() < limit
                && !self.is_left_to_lifecycle(&path)
                && let Some(value) = self.new_test_value(&path)
            {
                self.measure_argument(&path, value).await?;
            }
        }
        let references = self.test_plan.references.iter();
        let references = references.filter(|(path, reference)| {
            // A parent is a part of the object's URL, which no update changes. An argument is *withheld* if a value for
            // it may have made an object undeletable.
            !reference.is_parent
                && !self.is_left_to_lifecycle(path)
                && !self.test_plan.is_skipped(path)
                && self.test_plan.attribute(path).is_some()
                && !self.fixture.is_withheld(path)
        });
        for (path, reference) in Vec::from_iter(references.take(limit)) {
            // The test value of a reference is the key of another object, which is created for it.
            if let Ok(value) = self.fixture.second_target(path, reference).await {
                self.measure_argument(path, value).await?;
            }
        }
        self.measure_mutual_needs().await?;
        self.check_merging().await;
        Some(())
    }

    /// Whether the experiment skips an argument that is settled, or that the record has as proven. It still needs such arguments to find
    /// an update that works, and to compare the list.
    pub(super) fn is_left_to_lifecycle(&self, path: &str) -> bool {
        if !self.recorded.proven.contains_key(path) && !self.settled.contains(path) {
            return false;
        }
        self.context.effort.is_quick || (self.has_working_update() && !self.compares_list)
    }

    /// Updates a singleton that existed before the test. Others rely on it, so only free text is changed, and the
    /// arguments to which the user's overrides give values.
    pub(super) async fn update_singleton(&mut self) {
        for path in candidates(self.test_plan) {
            let test_values = self
                .fixture
                .test_values(&self.object.instance.marker, &path);
            if test_values.is_some_and(|values| values.suits_singleton())
                && let Some(value) = self.new_test_value(&path)
            {
                self.measure_argument(&path, value).await;
            }
        }
    }

    /// The operation as `METHOD /path`, for a mapping line. `None` if the model already has it under `then`.
    pub(super) fn unmodelled_call(&self, operation: Option<&Operation>) -> Option<String> {
        let operation = operation?;
        let mut follow_ups = self.test_plan.resource.operations.then.iter();
        let is_modelled = follow_ups.any(|then| then.call == *operation);
        (!is_modelled).then(|| operation.call())
    }

    /// Sets the argument, clears it again, and records the responses. `None` if no object is left to go on with.
    pub(super) async fn measure_argument(&mut self, path: &str, value: Json) -> Option<()> {
        if self.is_stopped() {
            return None;
        }
        if self.has_own_requests(path) {
            return Some(());
        }
        self.set_objects_around(path).await;
        let previous = body::get(&self.object.instance.config, path).clone();
        self.context
            .server
            .learn_secrets(&serde_json::json!({path: value}));
        let mut argument = Argument {
            value,
            ..Argument::default()
        };
        let update = self
            .with_early_list(async |this| this.set_or_retry(path, &mut argument).await)
            .await;
        if let Ok(update) = update {
            self.record_update(path, &previous, &mut argument, update)
                .await;
        }
        if self.is_object_lost() {
            // The argument gets no result, and the remaining ones need a new object.
            self.object = self.create_another(&[]).await.ok()?;
            return Some(());
        }
        self.table.arguments.insert(path.to_owned(), argument);
        Some(())
    }

    /// Whether the provider handles the argument by follow-up requests (`then`) that the experiment cannot imitate.
    fn has_own_requests(&self, path: &str) -> bool {
        let (resource, root) = (&self.test_plan.resource, body::root(path));
        let follow_ups = &resource.operations.then;
        let is_edited_by_element = follow_ups.iter().any(|then| then.edited() == Some(root));
        let is_read_separately = follow_ups
            .iter()
            .any(|then| then.supplied().iter().any(|name| name == root));
        // A switch is a request such as `POST /pets/{id}/activate`, which sets `status` without sending it.
        is_edited_by_element || is_read_separately || resource.is_switched(path)
    }

    /// Fills `argument` from its update, and sends the further requests that the result calls for. `previous` is what
    /// the argument was configured with before.
    async fn record_update(
        &mut self,
        path: &str,
        previous: &Json,
        argument: &mut Argument,
        update: Update,
    ) {
        let Update { write, operation } = update;
        // A wire form means that reads have the value in another spelling, such as `"yes"` for `true`.
        let is_stored =
            self.is_stored(path, &argument.value, &write) || argument.wire_form().is_some();
        argument.call = self.unmodelled_call(operation.as_ref());
        // `control` is an error that the update also returns without the change.
        argument.control = self.repeat_without_change(path, &write).await;
        if !is_stored {
            // `create_values` repeats this configuration in a create.
            argument.refused = self.configuration_with(path, &argument.value).await;
            // After an accepted update, the read may only omit the value, or the value may be out of range.
            if write.rejection().is_none() {
                self.find_selection(&self.object.clone(), path, &argument.value)
                    .await;
                // The *twin* is the second test object. A number that the server has given it is certainly in range.
                argument.takes_twins_value =
                    previous.is_null() && self.stores_value_of_second_object(path).await;
            }
        }
        argument.update = Some(write);
        argument.companions = self.fixture.companions(path).paths().cloned().collect();
        if is_stored {
            self.measure_stored(path, previous, argument, operation)
                .await;
        }
    }

    /// The further requests for an argument whose test value an update has stored. `operation` is that update, unless it
    /// was the resource's own.
    async fn measure_stored(
        &mut self,
        path: &str,
        previous: &Json,
        argument: &mut Argument,
        operation: Option<Operation>,
    ) {
        self.compare_with_list(&self.object.clone(), After::Update)
            .await;
        let is_own_update = operation.is_none();
        let is_first_update = is_own_update && !self.has_working_update();
        if is_first_update {
            self.detect_request_token(path, &argument.value).await;
        }
        let encoding = self.encoding_for(operation);
        self.try_put_for_map(path, argument).await;
        self.try_put_for_list(path, previous, argument).await;
        argument.unsorted = self.try_unsorted(&encoding, path, &argument.value).await;
        // For a boolean, the list is compared with the other value too.
        self.compare_opposite(&encoding, path, &argument.value)
            .await;
        self.measure_removals(path, previous, argument, &encoding)
            .await;
        // The argument goes back to what it was: unset, if need be by a `PUT`, or to its previous value.
        if previous.is_null() {
            self.try_put_for_removal(path, argument).await;
        } else if !self.may_keep_test_value(path, argument) {
            self.update(&encoding, path, previous).await;
        }
    }

    /// Whether the test value may stay, which saves the request that restores the previous one. That is so if one made-up
    /// string has replaced another, nothing else has changed, and the user's overrides give the argument no value.
    fn may_keep_test_value(&self, path: &str, argument: &Argument) -> bool {
        let is_made_up =
            |value: &Json| value.is_string() && body::mentions(value, &self.object.instance.marker);
        is_made_up(&argument.value)
            && is_made_up(body::get(self.table.first_config(), path))
            && argument.removals.is_empty()
            && argument.companions.is_empty()
            && !self.test_plan.is_overridden(path)
    }

    /// For a nested argument such as `limits.burst`, first sets `limits` without it. The read then shows its default.
    async fn set_objects_around(&mut self, path: &str) {
        for outer in self.test_plan.unset_objects_around(path) {
            if body::get(&self.object.instance.config, outer).is_null()
                && self.test_plan.is_updated(outer)
                && let Some(object) = self.new_test_value(outer)
            {
                self.update(&self.encoding(), outer, &object).await;
            }
        }
    }
}
