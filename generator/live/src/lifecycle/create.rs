//! Checks creates through the provider in the live test. The first object (the *subject*) has the smallest
//! configuration, and later ones have groups of the other arguments.

use super::Lifecycle;
use super::groups::Groups;
use super::samples::{Sample, Source};
use super::update::with_advice;
use crate::body;
use crate::fixture::{Applied, Planned};
use crate::outcome::{Cause, Cell, Checked, Step};
use crate::plan::{collection_of, set_keyword};
use crate::server::Doubt;
use gen_model::model::{Attribute, Fact, Presence};
use serde_json::Value as Json;
use tfsdk_conventions::collections::OrderBy;
use tfsdk_testing::Action;

/// The limit for objects with groups of arguments. Creates are costly on some servers. A rejected one does not count.
const MOST_CREATES: usize = 24;
/// How many values of one group are replaced because other objects have them. That takes no request.
const MOST_TAKEN_VALUES: usize = 64;

impl Lifecycle<'_> {
    /// Creates the subject, and records the create and plan checks. Returns whether there is an object to go on with.
    pub(super) async fn create_first(&mut self) -> bool {
        self.begin(Step::Create);
        let warning = match self.create_subject().await {
            Ok(applied) => applied.warning,
            Err(failure) => {
                self.record(Step::Create, "", Err(failure));
                return false;
            }
        };
        self.record(Step::Create, "", Cell::Proven);
        self.outcome.first_object = Some(self.subject.clone());
        self.note_credentials();
        self.initial = self.read().await;
        for row in self.configured_rows("") {
            let read = self.initial.clone();
            match self.expect_stored(Step::Create, &row, &Json::Null, [&Json::Null, &read]) {
                Ok(()) => self.record_pass(Step::Create, &row),
                failure => self.record(Step::Create, &row, failure),
            }
        }
        if let Err(failure) = warning {
            let path = self.attribute_prefix(&failure.attribute).to_owned();
            let step = if path.is_empty() {
                Step::Create
            } else {
                Step::Plan
            };
            self.record(step, &path, Err(failure));
        }
        if self.try_begin(Step::Plan) {
            let result = self.first_plan().await;
            self.record(Step::Plan, "", result);
        }
        true
    }

    /// Checks that the plan after the first create is empty, and records a failure for each attribute that it changes.
    async fn first_plan(&mut self) -> Checked {
        let Planned { plan, warning } = self
            .fixture
            .terraform
            .plan(&self.subject.address, &self.subject.config)
            .await?;
        if plan.action != Action::NoOp && plan.changes.is_empty() {
            return Err(self.unexpected_plan(&plan, "after the create"));
        }
        for change in &plan.changes {
            let mut own = plan.clone();
            own.changes = vec![change.clone()];
            let failure = self
                .unexpected_plan(&own, "after the create")
                .with_values(&change.2, &change.1);
            self.record(Step::Plan, &failure.attribute.clone(), Err(failure));
        }
        self.record_warning(Step::Plan, warning)
    }

    /// Creates a new subject with the smallest configuration.
    async fn create_subject(&mut self) -> Checked<Applied> {
        self.current = None;
        let mut subject = self.fixture.instance(self.test_plan);
        if self.test_plan.is_singleton() {
            self.fixture.configure(self.test_plan, &mut subject).await?;
            self.remember_original(&subject).await;
        }
        let result = self.fixture.create(self.test_plan, &mut subject).await;
        (self.base, self.subject) = (subject.config.clone(), subject);
        let applied = result?;
        self.record_adaptations(&self.configured_rows(""));
        // An object cannot be read before its task has ended.
        let awaited = self.expect_awaited().await;
        self.fixture
            .expect_identified(self.test_plan, &self.subject)
            .await?;
        let warning = awaited.and(applied.warning);
        Ok(Applied { warning })
    }

    /// Whether the subject may be deleted and another one created.
    pub(super) fn can_recreate(&self) -> bool {
        self.original.is_none()
            && self.test_plan.can_delete()
            && self.context.may_create(&self.test_plan.type_name)
    }

    /// Replaces the subject after a failure, whose effects would make later steps fail too.
    pub(super) async fn recreate(&mut self) -> bool {
        if !self.delete_subject().await || self.create_subject().await.is_err() {
            return false;
        }
        self.initial = self.read().await;
        true
    }

    /// Deletes the subject, because the next object may have the same name.
    pub(super) async fn delete_subject(&mut self) -> bool {
        if self.is_over() || !self.can_recreate() {
            return false;
        }
        self.fixture.discard(&self.subject.clone()).await;
        if self.test_plan.is_singleton() {
            self.fixture.parents.clear();
        }
        self.can_recreate()
    }

    /// The arguments that the first object lacked, in groups. Doubtful ones are alone.
    fn groups_to_create(&self) -> Groups {
        let (mut paths, rows) = (self.sampled_paths(), self.rows());
        paths.retain(|path| {
            let is_rejected = matches!(
                self.outcome.cell(Step::Update, path),
                Some(Cell::NotTried(_))
            );
            let is_suspect = self.is_screening && self.outcome.suspects.contains(path);
            !is_rejected
                && !is_suspect
                && (body::get(&self.base, path).is_null() || !rows.contains(path))
        });
        let unchanged = rows.into_iter().filter(|row| {
            !paths.contains(row) && body::get(&self.base, row).is_null() && self.is_in_scope(row)
        });
        let unchanged = unchanged.filter(|row| self.initial_sample(row).is_some());
        let (own_id, unchanged): (Vec<_>, _) =
            unchanged.partition(|row| self.test_plan.is_own_uuid(row));
        let mut suspects = self.doubtful_arguments(&paths);
        suspects.retain(|path| {
            !self.can_recreate()
                || !self.outcome.is_proven(Step::Import, path)
                || self.has_failed_before(path)
                || self.changes_others(path)
                || self.is_source(path)
        });
        paths.retain(|path| !suspects.contains(path));
        // A create may fill in the members that an object lacks, so each object is also created with only one.
        let mut members = paths.clone();
        members.retain(|path| path.contains('.') && self.base[body::root(path)].is_null());
        members.order_by_key(|path| body::root(path).to_owned());
        let objects = members.chunk_by(|one, other| body::root(one) == body::root(other));
        let ends = |all: &[String]| (all[0].clone(), all[all.len() - 1].clone());
        let (first, mut last): (Vec<_>, Vec<_>) =
            objects.map(ends).filter(|_| paths.len() > 1).unzip();
        last.retain(|path| !first.contains(path));
        paths.extend(own_id);
        let alone = suspects.into_iter().map(|path| vec![path]);
        let mut groups =
            Groups::from_iter([paths, first, last, unchanged].into_iter().chain(alone));
        groups.extend(self.groups_of_failed_data_sources());
        groups.retain(|group| !group.is_empty());
        groups
    }

    /// Creates further objects with the arguments that the first one lacked, and checks their import and removal. A
    /// group that fails is split.
    pub(super) async fn create_with_arguments(&mut self) {
        let recorded = self.context.recorded.get(&self.test_plan.type_name);
        let was_proven = |path: &String| recorded.is_some_and(|all| all.has_proof_of(path));
        let mut groups = self.groups_to_create();
        let mut objects = 0;
        while let Some(group) = groups.pop_front()
            && !self.outcome.has_failed(Step::Destroy, "")
        {
            if objects >= MOST_CREATES && !group.iter().any(was_proven) {
                self.outcome.note(format!("the budget of {MOST_CREATES} objects ran out before every argument was tried in a create"));
                continue;
            }
            if !self.delete_subject().await || !self.configure_another().await {
                return;
            }
            let mut samples = self.samples(&group).await;
            let rest = group
                .iter()
                .filter(|path| samples.iter().all(|one| one.path != **path));
            let rest = Vec::from_iter(rest.filter_map(|path| self.initial_sample(path)));
            samples.extend(rest);
            if samples.is_empty() {
                continue;
            }
            let result = self.create_with_free_values(&mut samples).await;
            if samples.is_empty() {
                continue;
            }
            let mut result = self.record_failure(Step::Create, &samples, result);
            if !matches!(&result, Err(failure) if matches!(failure.cause, Cause::Rejected | Cause::InvalidConfiguration))
            {
                objects += 1;
            }
            if result.is_ok() {
                result = self.check_created(&mut samples).await;
            }
            match result {
                Ok(()) => {}
                Err(failure) if failure.cause == Cause::Timeout => return,
                Err(failure) => self.split(&samples, &failure, &mut groups),
            }
        }
    }

    /// Checks the reads of an object that was created with `samples`, and then removes those that can be removed.
    async fn check_created(&mut self, samples: &mut Vec<Sample>) -> Checked {
        self.plan_targets(Step::Create).await;
        self.import().await;
        self.data_sources().await;
        self.compare_lists(samples).await;
        self.update_source(samples).await?;
        // The provider has not seen the values that this object would have had without these arguments.
        samples.retain(|sample| self.outcome.is_proven(Step::Remove, &sample.path));
        self.remove(samples, false).await
    }

    /// Checks an update without the arguments that the document requires only in updates, which users may leave out.
    pub(super) async fn update_without_needed(&mut self) -> Option<()> {
        let mut update_only_required = self.rows();
        update_only_required.retain(|row| {
            let is_needed =
                |one: &Attribute| one.is(Fact::Needed) && one.presence != Presence::Required;
            self.test_plan.attribute(row).is_some_and(is_needed)
                && !self.test_plan.is_overridden(row)
        });
        let mut paths = self
            .sampled_paths()
            .into_iter()
            .chain(self.test_plan.name.clone());
        let path = paths.find(|path| {
            !update_only_required.contains(path) && self.outcome.is_proven(Step::Update, path)
        })?;
        (!update_only_required.is_empty()
            && self.delete_subject().await
            && self.configure_another().await)
            .then_some(())?;
        for row in &update_only_required {
            body::set(&mut self.subject.config, row, Json::Null);
        }
        self.create_with(&[]).await.ok()?;
        let samples = self.samples(&[path]).await;
        let result = self.update(&samples).await;
        self.record_failure(Step::Update, &samples, result).ok()
    }

    pub(super) async fn configure_another(&mut self) -> bool {
        let next = self.fixture.instance(self.test_plan);
        // A server may put the object's own name into its other values.
        let initial = self
            .initial
            .to_string()
            .replace(&self.subject.marker, &next.marker);
        self.initial = serde_json::from_str(&initial).unwrap_or_default();
        (self.subject, self.current) = (next, None);
        self.fixture
            .configure(self.test_plan, &mut self.subject)
            .await
            .is_ok()
    }

    /// Creates the subject with the samples. One that may overwrite somebody else's object gets another value, or else is
    /// dropped as untried.
    pub(super) async fn create_with_free_values(&mut self, samples: &mut Vec<Sample>) -> Checked {
        let (base, mut taken) = (self.subject.config.clone(), Vec::new());
        loop {
            let result = self.create_with(samples).await;
            let Some(collision) = self.context.server.take_collision() else {
                return result;
            };
            let is_blamed = |sample: &Sample| {
                let mut colliding = collision.attributes.iter();
                colliding.any(|path| body::is_within(path, &sample.path))
            };
            let Some(first) = samples.iter().position(is_blamed) else {
                return result.map_err(|mut failure| {
                    failure.cause = Cause::InvalidConfiguration;
                    failure
                });
            };
            let blamed = samples.iter().filter(|one| is_blamed(one));
            taken.extend(blamed.map(|one| (one.path.clone(), one.value.clone())));
            let may_vary = collision.doubt == Doubt::Taken && taken.len() < MOST_TAKEN_VALUES;
            let mut blamed = samples.iter_mut().filter(|one| may_vary && is_blamed(one));
            if !blamed.any(|sample| self.take_free_value(sample, &collision.attributes, &taken)) {
                let untried = samples.remove(first);
                self.record(
                    Step::Create,
                    &untried.path,
                    Cell::NotTried(collision.message),
                );
            }
            self.subject.config = base.clone();
            if samples.is_empty() {
                return Ok(());
            }
        }
    }

    /// Returns whether the sample has got a value that is neither `taken`, nor that of an object without the argument.
    fn take_free_value(
        &self,
        sample: &mut Sample,
        colliding: &[String],
        taken: &[(String, Json)],
    ) -> bool {
        let path = &sample.path;
        let is_free = |value: &Json| {
            !taken.contains(&(path.clone(), value.clone()))
                && !body::covers(&self.stored(&self.initial, path), value)
        };
        let keywords = colliding
            .iter()
            .filter(|keyword| body::is_within(keyword, path));
        let others: Vec<Json> = keywords
            .flat_map(|keyword| self.with_other_keywords(sample, keyword))
            .collect();
        let Some(value) = others.into_iter().find(is_free) else {
            return false;
        };
        (sample.value, sample.source) = (value, Source::Guess);
        true
    }

    /// The sample's value with each other value for the argument at `keyword`, which it is or has.
    fn with_other_keywords(&self, sample: &Sample, keyword: &str) -> Vec<Json> {
        let attributes = &self.test_plan.resource.attributes;
        let keyword = match collection_of(attributes, keyword) {
            Some(_) => keyword,
            None => sample.path.as_str(),
        };
        let others = self
            .fixture
            .other_values(self.test_plan, &self.subject, keyword);
        let with_keyword = |value: Json| {
            let mut config = Json::Null;
            body::set(&mut config, &sample.path, sample.value.clone());
            set_keyword(attributes, &mut config, keyword, value);
            body::get(&config, &sample.path).clone()
        };
        others.into_iter().map(with_keyword).collect()
    }

    async fn create_with(&mut self, samples: &[Sample]) -> Checked {
        self.begin(Step::Create);
        for sample in samples {
            self.configure(&sample.path, &sample.value).await;
        }
        self.context.server.learn_secrets(&self.subject.config);
        self.fixture
            .terraform
            .validate(&self.subject.address, &self.subject.config)
            .await?;
        let applied = self
            .fixture
            .apply_creating(self.test_plan, &self.subject)
            .await;
        self.note_changes(samples);
        let applied = applied.map_err(|failure| self.with_evidence(failure));
        self.fixture.is_rejected(&self.subject).await;
        let warning = self.unless_reported(applied?.warning);
        let paths = Vec::from_iter(samples.iter().map(|sample| sample.path.clone()));
        self.record_adaptations(&paths);
        self.fixture.settle(&self.subject).await;
        self.fixture
            .expect_identified(self.test_plan, &self.subject)
            .await?;
        let (initial, read) = (self.initial.clone(), self.read().await);
        let stored = (samples.iter()).try_for_each(|one| {
            self.expect_stored(Step::Create, &one.path, &Json::Null, [&initial, &read])
        });
        with_advice(stored.and_then(|()| self.expect_read(samples)), warning)?;
        self.expect_empty_plan("after the create").await?;
        // An initial value proves nothing: the server would have it without the request.
        for sample in samples.iter().filter(|one| one.source != Source::Initial) {
            self.record_pass(Step::Create, &sample.path);
        }
        Ok(())
    }
}
