//! Chooses the arguments that the live test's lifecycle checks (the *rows* of its report), and a sample value for each.
//! The *subject* is the object under test, and its *marker* a unique text in its values.

use super::Lifecycle;
use super::raw_reads::Seen;
use crate::body;
use crate::fix::derive::ArgumentStatus;
use crate::outcome::{Cell, Step};
use crate::plan::{Reference, candidates, may_be_sorted, renamed, unsorted};
use gen_model::model::Kind;
use serde_json::Value as Json;

/// Where a sample comes from, which decides whether its rejection is the provider's fault.
#[derive(Clone, Copy, PartialEq)]
pub(super) enum Source {
    /// The overrides, or free text: the server has no reason to reject it.
    Valid,
    /// Generated, and a raw request has stored it.
    Confirmed,
    /// Generated, and not known to be valid.
    Guess,
    /// The value of a new object, for an argument that must not be changed.
    Initial,
    /// The value in the smallest configuration, for an argument that can only be removed.
    Configured,
}

#[derive(Clone)]
pub(super) struct Sample {
    /// The path of an argument, or of an object that the overrides give as a whole.
    pub path: String,
    pub value: Json,
    pub source: Source,
    /// A value to set outside Terraform.
    pub other: Option<(Json, Source)>,
}

impl Lifecycle<'_> {
    pub(super) fn rows(&self) -> Vec<String> {
        self.test_plan.rows()
    }

    /// The rows to which the configuration gives a value, at `path` or inside it. An empty `path` means all.
    pub(super) fn configured_rows(&self, path: &str) -> Vec<String> {
        let mut rows = self.rows();
        rows.retain(|row| {
            (path.is_empty() || body::is_within(row, path))
                && !body::get(&self.subject.config, row).is_null()
        });
        rows
    }

    /// Records that a check has passed for the argument. It counts as proven only if a read shows the value.
    pub(super) fn record_pass(&mut self, step: Step, path: &str) {
        let is_shown = match self.seen.get(path) {
            Some(Seen::Hidden) => matches!(step, Step::Create | Step::Update),
            seen => seen.is_some_and(Seen::is_visible),
        };
        let mut rows = self.configured_rows(path);
        if rows.is_empty() {
            rows.push(path.to_owned());
        }
        for row in rows {
            match is_shown && (row == path || self.is_read(&row) || !self.is_read(path)) {
                true => self.record(step, &row, Cell::Proven),
                false => drop(self.unseen.insert((step, row))),
            }
        }
    }

    pub(super) fn is_in_scope(&self, path: &str) -> bool {
        let is_related = |own: &String| body::is_related(own, path);
        (self.outcome.scope.as_ref()).is_none_or(|scope| scope.iter().any(is_related))
    }

    /// The arguments that may get a sample, free texts first.
    pub(super) fn sampled_paths(&self) -> Vec<String> {
        let test_plan = self.test_plan;
        let most = self.context.options.most_arguments();
        let plain = candidates(test_plan).into_iter().filter(|path| {
            let probe = self.fixture.test_values(&self.subject.marker, path);
            // Others rely on an existing singleton, so only its free texts, the overrides' values and those that the
            // first write had to make up are changed.
            let is_made_up =
                body::mentions(body::get(&self.base, path), &self.context.server.token);
            probe.is_some_and(|one| self.original.is_none() || one.suits_singleton() || is_made_up)
        });
        let references = test_plan.references.keys().map(String::as_str);
        let references = references.filter(|path| self.reference(path).is_some());
        let all = plain
            .take(most)
            .chain(references.take(most).map(str::to_owned));
        all.filter(|path| self.is_in_scope(path)).collect()
    }

    /// The type that the argument refers to, if the test may point it at another object.
    pub(super) fn reference(&self, path: &str) -> Option<Reference> {
        let test_plan = self.test_plan;
        let reference = test_plan.references.get(path).cloned()?;
        let may_change =
            !reference.is_parent && !test_plan.is_skipped(path) && !self.fixture.is_withheld(path);
        (may_change && test_plan.attribute(path).is_some()).then_some(reference)
    }

    /// A sample for each path that differs from the subject's current value.
    pub(super) async fn samples(&mut self, paths: &[String]) -> Vec<Sample> {
        let mut all = Vec::new();
        for path in paths {
            let is_unusable = matches!(self.statuses.get(path), Some(ArgumentStatus::Unusable(_)));
            let sample = match self.reference(path) {
                _ if self.test_plan.name.as_ref() == Some(path) => self.new_name(path),
                Some(reference) if is_unusable && !reference.is_needed => None,
                Some(reference) => self.new_target(path, &reference).await,
                None => self
                    .new_value(path)
                    .filter(|one| !is_unusable || one.source == Source::Valid),
            };
            let configured = || {
                let value = body::get(&self.subject.config, path).clone();
                let is_removed = !value.is_null() && self.why_not_removed(path).is_none();
                is_removed.then(|| Sample {
                    path: path.clone(),
                    value,
                    source: Source::Configured,
                    other: None,
                })
            };
            all.extend(sample.or_else(configured));
        }
        self.within_rules(all)
    }

    fn sample(&self, path: &str, value: Json, is_valid: bool) -> Sample {
        let configured = body::get(&self.subject.config, path);
        Sample {
            path: path.to_owned(),
            value,
            source: match self.statuses.get(path) {
                _ if is_valid => Source::Valid,
                Some(
                    ArgumentStatus::Verified | ArgumentStatus::Unremoved | ArgumentStatus::Suspect,
                ) => Source::Confirmed,
                _ => Source::Guess,
            },
            other: (!configured.is_null()).then(|| (configured.clone(), Source::Confirmed)),
        }
    }

    fn new_name(&self, path: &str) -> Option<Sample> {
        let marker = &self.subject.marker;
        let old = body::get(&self.subject.config, path).as_str()?;
        let new = old
            .replace(marker, &renamed(marker))
            .replace(&marker.to_uppercase(), &renamed(marker).to_uppercase());
        (new != old).then(|| self.sample(path, new.into(), true))
    }

    async fn new_target(&mut self, path: &str, reference: &Reference) -> Option<Sample> {
        let value = self.fixture.second_target(path, reference).await;
        let value = value
            .map_err(|one| self.record(Step::Update, path, Cell::NotTried(one.message)))
            .ok()?;
        let is_new = !body::covers(body::get(&self.subject.config, path), &value);
        // An optional reference is inferred from its name alone.
        is_new.then(|| self.sample(path, value, reference.is_needed))
    }

    fn new_value(&self, path: &str) -> Option<Sample> {
        let marker = &self.subject.marker;
        let probe = self.fixture.test_values(marker, path)?;
        let configured = body::get(&self.subject.config, path);
        // A new object's `1.500000` is the sample `1.5`, which would prove nothing.
        let initial = self.stored(&self.initial, path);
        let mut samples = probe.values.iter();
        let respelled = samples
            .find(|value| !body::covers(&initial, value) && self.shows(path, &initial, value));
        let stored = respelled.cloned().unwrap_or(initial);
        let shown = Some(&stored).filter(|one| !one.is_null());
        let measured = self.table.arguments.get(path);
        // An error may have asked for a value that looks like none, such as `{}`.
        let asked = measured
            .map(|one| one.value.clone())
            .filter(|one| probe.values.contains(one) && one != configured && *one != stored);
        let value = probe.new_value(configured, shown, marker).or(asked)?;
        let is_valid = probe.is_given && probe.values.contains(&value) || probe.is_text();
        let mut sample = self.sample(path, value, is_valid);
        let is_own = |one: &Json| body::mentions(one, marker) || one.is_boolean();
        let made_up = probe.values.iter().map(|one| match is_own(one) {
            true => (probe.with_server_elements(one, shown), sample.source),
            false => (one.clone(), Source::Guess),
        });
        // The labels that a server adds may be ignored ones, which no configuration can have.
        let extensions = &self.fixture.model.extensions;
        let is_labels = extensions
            .defaulted(&self.test_plan.type_name)
            .any(|one| one == path);
        let initial = self
            .constant_value(path)
            .filter(|one| !is_labels && !body::is_empty(one));
        let takes_unsorted = match measured {
            Some(argument) => argument.unsorted.is_some(),
            None => self.is_screening && may_be_sorted(self.test_plan, path, &sample.value),
        };
        let shuffled = takes_unsorted.then(|| (unsorted(marker), sample.source));
        let mut others = shuffled
            .into_iter()
            .chain(initial.map(|one| (one, Source::Guess)))
            .chain(made_up);
        sample.other = sample
            .other
            .or_else(|| others.find(|(one, _)| *one != sample.value));
        Some(sample)
    }

    /// The value that two new objects had in common, although it was not configured. Before an experiment, there is only
    /// the one.
    pub(super) fn constant_value(&self, path: &str) -> Option<Json> {
        let second = self
            .table
            .first_read()
            .or(self.is_screening.then_some(&self.initial))?;
        let [own, other] = [&self.initial, second].map(|read| self.decoded(read, path));
        let is_unmarked = !body::mentions(&own, &self.context.server.token);
        (own == other && !own.is_null() && is_unmarked).then_some(own)
    }

    /// A sample with the server's own value, so that an argument that must not change is still set and imported. An id
    /// that the client may choose gets a new UUID.
    pub(super) fn initial_sample(&self, path: &str) -> Option<Sample> {
        let attribute = self
            .test_plan
            .attribute(path)
            .filter(|_| !self.test_plan.is_skipped(path))?;
        if self.test_plan.is_own_uuid(path) && !self.fixture.is_withheld(path) {
            let id = crate::marks::uuid(&self.subject.marker, path);
            return Some(self.sample(path, id.into(), false));
        }
        let is_plain = matches!(
            attribute.kind,
            Kind::String | Kind::Integer | Kind::Number | Kind::Boolean
        ) && !attribute.sensitive
            && !path.contains('.')
            && !self.test_plan.is_overridden(path)
            && !self.fixture.is_withheld(path);
        let value = self
            .constant_value(path)
            .filter(|one| is_plain && *one != "")?;
        Some(Sample {
            source: Source::Initial,
            ..self.sample(path, value, false)
        })
    }
}
