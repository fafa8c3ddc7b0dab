//! Updates each argument of the live test's object (the *subject*) with a recognisable value (a *tracer*) by raw
//! requests, and records how the server stores and clears it.

use super::Experiment;
use super::requests::Variant;
use crate::body;
use crate::fixture::asked_for;
use crate::plan::{candidates, choices, is_harmless, renamed, unsorted};
use crate::table::trace::{Trace, select};
use crate::table::{Argument, Write};
use gen_model::model::{Kind, Operation};
use serde_json::Value as Json;

const MOST_CHOICES: usize = 8;

impl Experiment<'_> {
    /// Sets and clears each argument, and records the responses in `self.table`. A reference gets a new target.
    pub(super) async fn update_arguments(&mut self) {
        let most = self.context.options.most_arguments();
        for path in candidates(self.test_plan) {
            if self.table.arguments.len() < most
                && !self.is_spared(&path)
                && let Some(value) = self.sample(&path)
                && self.measure_argument(&path, value).await.is_none()
            {
                return;
            }
        }
        let references = self.test_plan.references.iter();
        let references = references.filter(|(path, one)| {
            !one.is_parent
                && !self.is_spared(path)
                && !self.test_plan.is_skipped(path)
                && self.test_plan.attribute(path).is_some()
                && !self.fixture.is_withheld(path)
        });
        for (path, reference) in Vec::from_iter(references.take(most)) {
            if let Ok(value) = self.fixture.second_target(path, reference).await
                && self.measure_argument(path, value).await.is_none()
            {
                return;
            }
        }

        if self.measure_mutual_needs().await.is_some() {
            self.check_merging().await;
        }
    }

    /// Whether the lifecycle alone tests the argument. Only the experiment finds an update that works, and compares the list.
    fn is_spared(&self, path: &str) -> bool {
        self.recorded.proven.contains_key(path)
            && (self.context.effort.is_quick || self.has_updated() && !self.compares_list)
    }

    /// Updates only the free texts and the arguments in the overrides. For an existing singleton, which others rely on.
    pub(super) async fn update_texts(&mut self) {
        for path in candidates(self.test_plan) {
            let probe = self
                .fixture
                .test_values(&self.subject.instance.marker, &path);
            if probe.is_some_and(|one| one.is_text() || one.is_given)
                && let Some(value) = self.sample(&path)
            {
                self.measure_argument(&path, value).await;
            }
        }
    }

    /// The operation as a mapping names it, unless the model has it under `then`.
    fn unmodelled_call(&self, operation: Option<&Operation>) -> Option<String> {
        let then = &self.test_plan.resource.operations.then;
        let is_new = |other: &&Operation| then.iter().all(|one| one.call != **other);
        operation.filter(is_new).map(|one| one.call())
    }

    /// A value that the subject does not have.
    pub(super) fn sample(&self, path: &str) -> Option<Json> {
        let instance = &self.subject.instance;
        let probe = self.fixture.test_values(&instance.marker, path)?;
        let own = self.tracer(path, &Json::Null).own_keys(&self.subject.read);
        let stored = own.map(|keys| select(&self.subject.read, &keys));
        probe.new_value(
            body::get(&instance.config, path),
            stored.as_ref(),
            &instance.marker,
        )
    }

    /// Sets the argument, clears it again, and records the responses. `None` if no object is left to go on with.
    pub(super) async fn measure_argument(&mut self, path: &str, value: Json) -> Option<()> {
        if self.is_stopped() {
            return None;
        }
        let is_sent_by_follow_up = |then: &gen_model::model::Then| {
            let root = body::root(path);
            then.edited() == Some(root) || then.supplied().iter().any(|name| name == root)
        };
        if self
            .test_plan
            .resource
            .operations
            .then
            .iter()
            .any(is_sent_by_follow_up)
            || self.test_plan.resource.is_switched(path)
        {
            return Some(());
        }
        self.set_objects_around(path).await;
        let configured = body::get(&self.subject.instance.config, path).clone();
        self.context
            .server
            .learn_secrets(&serde_json::json!({path: value}));
        let mut argument = Argument {
            value,
            ..Argument::default()
        };
        self.expect_comparison();
        let update = self.set_or_retry(path, &mut argument).await;
        self.expect_no_comparison();
        if let Some((write, operation)) = update {
            let is_stored =
                self.is_stored(path, &argument.value, &write) || argument.wire_form().is_some();
            argument.call = self.unmodelled_call(operation.as_ref());
            argument.control = self.control(path, &write).await;
            if !is_stored {
                argument.refused = self.configuration_with(path, &argument.value).await;
            }
            if !is_stored && write.reads().is_some() {
                self.select(&self.subject.clone(), path, &argument.value)
                    .await;
                argument.takes_twins_value =
                    configured.is_null() && self.takes_twins_value(path).await;
            }
            argument.update = Some(write);
            argument.companions = self.fixture.companions(path).paths().cloned().collect();
            if is_stored {
                self.compare_with_list(&self.subject.clone(), true).await;
                if operation.is_none() && !self.has_updated() {
                    self.detect_request_token(path, &argument.value).await;
                }
                let variant = Variant {
                    operation,
                    ..self.variant()
                };
                self.replace_key(path, &argument).await;
                self.replace_elements(path, &configured, &argument).await;
                argument.unsorted = self.try_unsorted(&variant, path, &argument.value).await;
                self.compare_opposite(&variant, path, &argument.value).await;
                self.measure_removals(path, &configured, &mut argument, &variant)
                    .await;
                if configured.is_null() {
                    self.remove_by_put(path, &argument).await;
                } else if !self.may_keep_tracer(path, &argument) {
                    self.update(&variant, path, &configured).await;
                }
            }
        }
        // A value such as `active: false` may hide the object.
        if self.subject.read.is_null() {
            self.subject = self.create_another(&[]).await.ok()?;
            return Some(());
        }
        self.table.arguments.insert(path.to_owned(), argument);
        Some(())
    }

    /// Whether the tracer is a made-up string like the one that it has replaced, so that no request need restore that.
    fn may_keep_tracer(&self, path: &str, argument: &Argument) -> bool {
        let is_made_up = |value: &Json| {
            value.is_string() && body::mentions(value, &self.subject.instance.marker)
        };
        is_made_up(&argument.value)
            && is_made_up(body::get(self.table.first_config(), path))
            && argument.removals.is_empty()
            && argument.companions.is_empty()
            && !self.test_plan.is_overridden(path)
    }

    /// Whether an update stores the number that the server gave the second object. Unlike a sample, that is valid.
    async fn takes_twins_value(&mut self, path: &str) -> bool {
        let Some((first, twin)) = self.table.twin_reads() else {
            return false;
        };
        let [first, twin] =
            [first, twin].map(|read| self.requests.decoded(&Json::Null, read, &self.table.token));
        let value = body::get(&twin, path);
        if !value.is_number()
            || value == body::get(&first, path)
            || self.test_plan.is_reference(path)
        {
            return false;
        }
        let write = self.update(&self.variant(), path, value).await;
        body::set(&mut self.subject.instance.config, path, Json::Null);
        matches!(
            self.tracer(path, value).in_update(&write),
            Some(Trace::At(_))
        )
    }

    /// Sets the object without this member first, which shows the member's default.
    async fn set_objects_around(&mut self, path: &str) {
        for outer in self.test_plan.unset_objects_around(path) {
            if body::get(&self.subject.instance.config, outer).is_null()
                && self.test_plan.is_updated(outer)
                && let Some(object) = self.sample(outer)
            {
                self.update(&self.variant(), outer, &object).await;
            }
        }
    }

    /// Sends an unsorted list to see whether the server sorts, and returns it with the read after it. The document's
    /// example cannot show that: it is often sorted or has one element.
    async fn try_unsorted(
        &mut self,
        variant: &Variant,
        path: &str,
        tracer: &Json,
    ) -> Option<(Json, Json)> {
        let attribute = self.test_plan.attribute(path)?;
        let is_word = |text: &&str| {
            text.chars()
                .all(|one| one.is_alphanumeric() || "_-".contains(one))
        };
        let words = tracer
            .as_array()?
            .iter()
            .map(|one| one.as_str().filter(is_word));
        let applies = words.collect::<Option<Vec<_>>>()?.is_sorted()
            && matches!(attribute.kind, Kind::List(_))
            && attribute.example.is_some()
            && attribute.validators.is_empty()
            && is_harmless(path)
            && !self.test_plan.is_overridden(path)
            && !self.test_plan.is_reference(path);
        let value = applies.then(|| unsorted(&self.subject.instance.marker))?;
        let read = self.update(variant, path, &value).await.reads()?.1.clone();
        self.update(variant, path, tracer).await;
        Some((value, read))
    }

    /// Sets the tracer. If the server rejects it, tries a value that the error allows, and the enumeration's other members.
    async fn set_or_retry(
        &mut self,
        path: &str,
        argument: &mut Argument,
    ) -> Option<(Write, Option<Operation>)> {
        let first = self.set_or_enumerate(path, argument).await?;
        let Some(rejection) = first.0.rejection() else {
            return Some(first);
        };
        let tracer = argument.value.clone();
        if first.1.is_none()
            && self.has_updated()
            && let Some(write) = self
                .set_with_companion(path, &tracer, &rejection.body)
                .await
        {
            return Some((write, None));
        }
        let asked = asked_for(self.test_plan, path, &rejection.body);
        for value in asked.into_iter().chain(self.other_choices(path, &tracer)) {
            argument.value = value;
            let next = self.set_or_enumerate(path, argument).await?;
            if next.0.rejection().is_none() {
                self.context.readjust(&self.test_plan.type_name, |all| {
                    all.samples.insert(path.to_owned(), argument.value.clone());
                });
                return Some(next);
            }
        }
        argument.value = tracer;
        Some(first)
    }

    /// The members of the argument's enumeration that come after `tried`, and that the subject does not have.
    fn other_choices(&self, path: &str, tried: &Json) -> Vec<Json> {
        let instance = &self.subject.instance;
        let probe = self
            .fixture
            .test_values(&instance.marker, path)
            .filter(|one| one.is_choice());
        let own = self
            .requests
            .decoded(&instance.config, &self.subject.read, &self.table.token);
        let later = probe
            .into_iter()
            .flat_map(|one| one.values)
            .skip_while(|one| one != tried)
            .skip(1);
        later
            .filter(|one| {
                [&own, &instance.config]
                    .iter()
                    .all(|all| body::get(all, path) != one)
            })
            .take(MOST_CHOICES)
            .collect()
    }

    /// Sets the tracer. If responses do not show it and the argument has few values, it tries each of them.
    async fn set_or_enumerate(
        &mut self,
        path: &str,
        argument: &mut Argument,
    ) -> Option<(Write, Option<Operation>)> {
        let (first, operation) = self.set(path, &argument.value).await?;
        let (values, trace) = (
            self.few_values(path),
            self.tracer(path, &argument.value).in_update(&first),
        );
        let is_shown = |after: &Json| {
            values.len() < 2
                || matches!(&trace, Some(Trace::At(keys)) if select(after, keys) == argument.value)
        };
        let Some((before, _)) = first.reads().filter(|(_, after)| !is_shown(after)) else {
            return Some((first, operation));
        };
        let variant = Variant {
            operation: operation.clone(),
            ..self.variant()
        };
        let config = self.subject.instance.config.clone();
        body::set(
            &mut self.subject.instance.config,
            path,
            argument.value.clone(),
        );
        let others = values.iter().filter(|one| **one != argument.value);
        let mut series = Vec::from_iter(
            first
                .reads()
                .map(|(_, after)| (argument.value.clone(), after.clone())),
        );
        for value in others.chain([&argument.value]) {
            let write = self.update(&variant, path, value).await;
            series.extend(
                write
                    .reads()
                    .map(|(_, after)| (value.clone(), after.clone())),
            );
            if series.iter().all(|(_, read)| read == before) {
                break;
            }
        }
        argument.series = series;
        let Some(form) = argument.wire_form() else {
            self.subject.instance.config = config;
            return Some((first, operation));
        };
        // The tracer must differ from the value of a new object.
        let (value, _) = form
            .table
            .iter()
            .find(|(_, shown)| *shown != select(before, &form.keys))?;
        if *value != argument.value {
            argument.value = value.clone();
            self.update(&variant, path, value).await;
        }
        let (before, after) = (before.clone(), self.subject.read.clone());
        Some((Write::Accepted { before, after }, operation))
    }

    /// All values of a boolean or a short enumeration that may be tried.
    fn few_values(&self, path: &str) -> Vec<Json> {
        let attribute = self.test_plan.attribute(path);
        let attribute = attribute.filter(|one| {
            !self.test_plan.is_overridden(path) && !self.table.is_borrowed && !one.sensitive
        });
        match attribute.map(|one| (&one.kind, choices(one))) {
            Some((Kind::Boolean, _)) => vec![true.into(), false.into()],
            Some((Kind::String, Some(all))) if all.len() <= MOST_CHOICES => {
                let all = all.iter().map(|one| one.as_str().into());
                all.filter(|one| self.test_plan.may_choose(path, one))
                    .collect()
            }
            _ => Vec::new(),
        }
    }

    /// Sets two optional arguments in turn, to see whether a partial update erases the argument that it omits.
    async fn check_merging(&mut self) {
        let stored = self.table.arguments.iter().filter(|(path, one)| {
            let is_unset = body::get(&self.subject.instance.config, path).is_null();
            let is_plain = is_unset
                && one.call.is_none()
                && !one.removals.is_empty()
                && !body::is_empty(&one.value);
            is_plain && !path.contains('.') && self.fixture.companions(path).is_empty()
        });
        let mut stored: Vec<_> = stored
            .map(|(path, one)| (path.clone(), one.value.clone()))
            .collect();
        stored.sort_by_key(|(_, value)| !body::mentions(value, &self.table.token));
        if self.is_partial() && stored.len() > 1 {
            for (path, value) in &stored[..2] {
                self.set(path, value).await;
            }
        }
    }

    /// Changes the object's name. This comes last, because the object's URL may change.
    pub(super) async fn rename(&mut self) {
        let marker = &self.subject.instance.marker;
        let Some(path) = self.test_plan.name.as_ref().filter(|path| {
            !self.is_spared(path) && !self.is_stopped() && !self.subject.read.is_null()
        }) else {
            return;
        };
        let old = body::get(&self.subject.instance.config, path)
            .as_str()
            .unwrap_or_default();
        let new = old.replace(marker, &renamed(marker));
        let is_address =
            self.test_plan.resource.import.contains(path) && !self.test_plan.is_updated(path);
        if new == old || is_address {
            return;
        }
        let value = Json::from(new);
        self.expect_comparison();
        let update = self.set(path, &value).await;
        self.expect_no_comparison();
        let (Some((write, operation)), false) = (update, self.subject.read.is_null()) else {
            return;
        };
        let argument = Argument {
            value,
            control: self.control(path, &write).await,
            update: Some(write),
            call: self.unmodelled_call(operation.as_ref()),
            ..Argument::default()
        };
        let is_stored = argument
            .update
            .as_ref()
            .is_some_and(|write| self.is_stored(path, &argument.value, write));
        self.table.arguments.insert(path.clone(), argument);
        if is_stored {
            self.compare_with_list(&self.subject.clone(), true).await;
        }
    }
}
