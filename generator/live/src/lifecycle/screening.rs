//! The parts of a lifecycle that spare the experiment. The *screening* is the first lifecycle with all checks. If it
//! finds nothing amiss, the test ends. Otherwise the experiment looks into its *suspects*, and a second lifecycle decides.
//!
//! Also plans the objects that the subject refers to, after its writes.

use super::Lifecycle;
use super::groups::Groups;
use super::samples::Sample;
use crate::body;
use crate::outcome::{Cause, Failure, Step};
use crate::plan::candidates;
use crate::table::Listed;
use crate::table::blame::named_arguments;
use crate::table::trace::select;
use gen_model::model::Kind;
use serde_json::Value as Json;
use tfsdk_rest::observe::Adaptation;

impl Lifecycle<'_> {
    /// Takes the arguments that a failure names out of their group, and queues the rest. If it names none, all are
    /// suspects: raw requests find the cause at less cost than halves of the group would.
    pub(super) fn drop_suspects(
        &mut self,
        samples: &[Sample],
        failure: &Failure,
        groups: &mut Groups,
    ) {
        if samples.len() < 2 {
            return;
        }
        let named = failure
            .rejection()
            .map(|one| named_arguments(self.test_plan, &one.body))
            .unwrap_or_default();
        let is_blamed = |path: &String| {
            body::is_within(&failure.attribute, path)
                || named.iter().any(|(name, _)| body::is_within(path, name))
                || failure.cause == Cause::NotRemoved && self.outcome.has_failed(Step::Remove, path)
        };
        let (blamed, rest): (Vec<_>, Vec<_>) = samples
            .iter()
            .map(|one| one.path.clone())
            .partition(is_blamed);
        if blamed.is_empty() {
            return self.outcome.suspects.extend(rest);
        }
        self.outcome.suspects.extend(blamed);
        if !rest.is_empty() {
            groups.push_front(rest);
        }
    }

    /// Whether the overrides accept a failure of the argument. It would make its group fail in every run.
    pub(super) fn is_expected_to_fail(&self, path: &str) -> bool {
        let rule = self.test_plan.rules.get(path);
        self.is_screening && rule.is_some_and(|rule| !rule.accept.is_empty())
    }

    /// Suspects each argument that the provider does not read, although a new object has its property.
    pub(super) fn suspect_unread(&mut self) {
        let mut rows = self.rows();
        rows.retain(|row| {
            self.is_screening
                && !self.is_read(row)
                && !self.stored(&self.initial, row).is_null()
                && !self.sampled_paths().contains(row)
        });
        self.outcome.suspects.extend(rows);
    }

    pub(super) async fn exclude_exclusive_flags(&self) {
        let is_made_up_flag = |path: &String| {
            let is_flag = self
                .test_plan
                .attribute(path)
                .is_some_and(|one| one.kind == Kind::Boolean);
            is_flag
                && !self.test_plan.is_overridden(path)
                && self.stored(&self.initial, path) != true
        };
        if self.is_screening && candidates(self.test_plan).iter().any(is_made_up_flag) {
            self.fixture
                .exclude_exclusive_flags(&self.subject.marker, &self.initial)
                .await;
        }
    }

    /// Notes the removed arguments that an error of the latest apply names, or else those that it has sent in a second
    /// way, or as a value.
    pub(super) fn note_hard_to_clear(&mut self, adaptation: Adaptation, paths: &[String]) {
        let mut writes = self.context.server.traffic();
        writes.retain(|one| one.is_write());
        let errors = writes.iter().filter(|write| !write.is_success());
        let named =
            Vec::from_iter(errors.flat_map(|write| named_arguments(self.test_plan, &write.body)));
        let is_hard = |path: &&String| {
            if !named.is_empty() {
                return named.iter().any(|(name, _)| body::is_within(path, name));
            }
            let tracer = self.tracer(path, &Json::Null);
            let sent = Vec::from_iter(
                writes
                    .iter()
                    .filter_map(|write| Some(select(&write.sent, &tracer.own_keys(&write.sent)?))),
            );
            let is_removed = body::get(&self.subject.config, path).is_null();
            is_removed
                && sent
                    .iter()
                    .any(|value| *value != sent[0] || !body::is_empty(value))
        };
        let mut hard = Vec::from_iter(paths.iter().filter(is_hard).cloned());
        if hard.is_empty() {
            // An argument whose removal has failed in the end is not among `paths`.
            hard.extend(named.iter().map(|(name, _)| String::clone(name)));
            let written = self.outcome.adaptations.entry(adaptation).or_default();
            written.extend(hard.iter().cloned());
        }
        let accepted = writes.iter().rfind(|write| write.is_success());
        for path in hard
            .iter()
            .filter(|path| body::get(&self.subject.config, path).is_null())
        {
            let sent = accepted.and_then(|write| {
                Some(select(
                    &write.sent,
                    &self.tracer(path, &Json::Null).own_keys(&write.sent)?,
                ))
            });
            self.outcome
                .clearings
                .extend(sent.map(|value| (path.clone(), value)));
        }
        self.outcome.hard_to_clear.extend(hard);
    }

    /// For a resource that refreshes from its list, notes the subject's read beside its element there.
    pub(super) async fn compare_refresh(&mut self) -> Option<()> {
        let refreshes_from_list = self.test_plan.resource.refreshes_from_list;
        let server = &self.context.server;
        let index = server
            .latest(&self.subject.marker)
            .filter(|_| refreshes_from_list && self.is_decisive)?;
        let read = self.main_read().await;
        let (elements, _) = server.list_for(&server.object(index)).await?;
        let element = elements
            .into_iter()
            .find(|one| body::is_marked(one, &self.subject.marker))?;
        self.outcome.listed.push(Listed {
            read,
            element,
            follows_update: true,
        });
        Some(())
    }

    pub(super) async fn plan_targets(&mut self, step: Step) {
        if self.is_decisive && !self.is_over() {
            let conflicts = self
                .fixture
                .conflicts(step, Some(&self.subject.config))
                .await;
            self.outcome.conflicts.extend(conflicts);
        }
    }

    pub(super) async fn plan_targets_after_destroy(&mut self) {
        if self.is_decisive && !self.is_over() {
            self.fixture.discard(&self.subject.clone()).await;
            let conflicts = self.fixture.conflicts(Step::Remove, None).await;
            self.outcome.conflicts.extend(conflicts);
        }
    }
}
