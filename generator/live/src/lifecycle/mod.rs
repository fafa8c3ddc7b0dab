//! Runs the provider once through all checks of the live test, and verifies each with raw reads that bypass it. The
//! result of one check of one argument is a *cell*.
//!
//! A test object with the smallest configuration, the *subject*, is created, imported and listed. Its arguments then go
//! through update, import, drift and removal, many at a time. After its destroy, they are tried in new objects.
//!
//! | Question | Module |
//! | --- | --- |
//! | Which arguments are checked, with which values, and which together? | `samples`, `groups`, `constraints`; `smallest` in a quick run |
//! | How much of it is run? | `scope` |
//! | Which arguments of a failed group conflict? | `conflicts` |
//! | Does a create, or an update, store the values? | `create`, `update` |
//! | Is the plan empty after an import? | `import` |
//! | Is a change outside Terraform noticed and reverted? | `drift` |
//! | Does a removed argument get the value of a new object? | `remove`, `removal_result` |
//! | Does the server keep the order of a list? | `order` |
//! | Which updates change its outputs, and the ids of its elements? | `outputs` |
//! | Does it keep a secret that an update omits, or has as a mask? | `secrets` |
//! | Does a value that plans show have the form of a secret? | `credentials` |
//! | Does a destroy delete the object? | `destroy` |
//! | Can its parents be updated and destroyed while it exists, and does that delete it? | `parents`, `trees` |
//! | Do the data sources and the list resource return it, with its values? | `lists`, `listed_values` |
//! | Does the provider wait until a write has finished? | `wait` |
//! | Does an argument work alone if the server derives another from it? | `derived`, `subsets` |
//! | What does the first lifecycle do in place of the experiment? | `screening` |
//! | Would users have to write a value twice? | `duplicates` |
//! | What does the server really have? | `raw_reads`, `further_reads` |
//! | Why did a check not run? | `untried` |
//! | How is the server left as it was? | `singleton`, `cleanup` |

mod cleanup;
mod conflicts;
mod constraints;
mod create;
mod credentials;
mod derived;
mod destroy;
mod drift;
mod duplicates;
mod further_reads;
mod groups;
mod import;
mod listed_values;
mod lists;
mod order;
mod outputs;
mod parents;
mod raw_reads;
mod removal_result;
mod remove;
mod samples;
mod scope;
mod screening;
mod secrets;
mod singleton;
mod smallest;
mod subsets;
mod trees;
mod untried;
mod update;
mod wait;

use crate::body;
use crate::context::Context;
use crate::fix::derive::{self, ArgumentStatus};
use crate::fixture::{Fixture, Instance, Planned};
use crate::outcome::{Cause, Cell, Checked, Failure, Key, Outcome, Step};
use crate::plan::TestPlan;
use crate::server::{Lookup, MASK};
use crate::table::Table;
use further_reads::RawRead;
use gen_lower::report::Analysis;
use raw_reads::Seen;
use serde_json::Value as Json;
use std::collections::{BTreeMap, BTreeSet};

use tfsdk_testing::Action;
use tfsdk_testing::changes::Summary;

pub use cleanup::clean_up;
pub use scope::Scope;

struct Lifecycle<'a> {
    context: &'a Context<'a>,
    test_plan: &'a TestPlan,
    fixture: Fixture<'a>,
    table: &'a Table,
    /// What the experiment has shown of each argument.
    statuses: BTreeMap<String, ArgumentStatus>,
    /// The arguments from which the server derives others.
    sources: BTreeSet<String>,
    /// The further arguments with which an object has been compared in the plural data sources.
    listed: BTreeSet<String>,
    /// Whether the lists get the subject's name, because they are long.
    filters_by_name: bool,
    /// Whether the lists have worked only without the subject's parents as filters.
    lacks_parent_filters: bool,
    /// Whether the latest import has had no fault, so that an update may follow it.
    is_importable: bool,
    /// The arguments that an update has added to the smallest configuration without any other.
    changed_alone: BTreeSet<String>,
    /// Whether an apply has reverted drift, here or in the screening.
    has_reverted_drift: bool,
    subject: Instance,
    /// The smallest configuration.
    base: Json,
    /// The raw read of a new object with `base`.
    initial: Json,
    /// The subject's raw read since the last write.
    current: Option<RawRead>,
    /// How the raw read showed each argument's latest value.
    seen: BTreeMap<String, Seen>,
    /// Each argument and sent value that the server has returned in another spelling, with that spelling.
    spellings: Vec<(String, Json, Json)>,
    /// The checks that passed, but whose result no raw read shows.
    unseen: BTreeSet<Key>,
    /// The state of a singleton before the test changed it.
    original: Option<Json>,
    /// The first made-up value that the server rejected.
    rejection: Option<Box<Failure>>,
    /// Whether an update has been repeated because the server did not know the subject yet.
    has_awaited_subject: bool,
    /// The outcome of the best lifecycle so far.
    earlier: &'a Outcome,
    ends_if_worse: bool,
    is_screening: bool,
    is_existence: bool,
    /// Whether it decides the verdict, and is no trial. It then also reads the data sources and the referenced objects.
    is_decisive: bool,
    outcome: Outcome,
}

/// Tests the last of `test_plans`, and removes what it created.
///
/// # Errors
/// The provider cannot be configured.
pub async fn run(
    context: &Context<'_>,
    analysis: &Analysis,
    test_plans: &[TestPlan],
    table: &Table,
    earlier: &Outcome,
    scope: Scope,
) -> Result<Outcome, String> {
    let fixture = Fixture::start(context, analysis, test_plans).await?;
    let test_plan = fixture.test_plan;
    let names = test_plan.name.iter().map(|path| (path, Step::Rename));
    let references = test_plan.references.keys().chain(test_plan.untried.keys());
    let own_steps = names.chain(references.map(|path| (path, Step::Reference)));
    let is_existence = matches!(scope, Scope::Existence);
    let conflicting_groups = match &scope {
        Scope::Conflicts(groups) => Some(groups.clone()),
        _ => None,
    };
    let mut lifecycle = Lifecycle {
        context,
        test_plan,
        fixture,
        table,
        statuses: derive::statuses(table, analysis, test_plan),
        sources: derived::sources(table, test_plan),
        listed: BTreeSet::new(),
        filters_by_name: false,
        lacks_parent_filters: false,
        is_importable: false,
        changed_alone: BTreeSet::new(),
        has_reverted_drift: matches!(scope, Scope::Suspects(_)),
        subject: Instance::default(),
        base: Json::Null,
        initial: Json::Null,
        current: None,

        seen: BTreeMap::new(),
        spellings: Vec::new(),
        unseen: BTreeSet::new(),
        original: None,
        rejection: None,
        has_awaited_subject: false,
        earlier,
        ends_if_worse: matches!(scope, Scope::UntilWorse),
        is_screening: matches!(scope, Scope::Screening),
        is_existence,
        is_decisive: matches!(scope, Scope::Whole | Scope::Screening | Scope::Suspects(_))
            && !context.effort.is_quick,
        outcome: Outcome {
            scope: match scope {
                Scope::Arguments(paths) | Scope::Suspects(paths) => Some(paths),
                _ => None,
            },
            own_steps: own_steps.map(|(path, step)| (path.clone(), step)).collect(),
            is_singleton: test_plan.is_singleton(),
            ..Outcome::default()
        },
    };
    let exists = match conflicting_groups {
        Some(groups) => Box::pin(lifecycle.narrow_groups(groups)).await,
        None if is_existence => lifecycle.create_and_destroy().await,
        None => lifecycle.steps().await,
    };
    // After an early end, empty cells get no reason: they say nothing about the mapping line on trial.
    if !lifecycle.is_worse() {
        lifecycle.explain_empty_cells(exists);
    }

    context.server.set_cleaning(true);
    lifecycle.restore_original().await;
    if exists {
        lifecycle.plan_targets_after_destroy().await;
    }
    lifecycle.fixture.tear_down(vec![lifecycle.subject]).await;
    Ok(lifecycle.outcome)
}

impl Lifecycle<'_> {
    /// Runs the checks in order and records their cells. Returns whether an object could be created.
    async fn steps(&mut self) -> bool {
        if !self.create_first().await {
            self.try_optional_targets().await;
            return false;
        }
        // The screening has done this for the same configuration.
        if self.outcome.scope.is_none() {
            self.plan_targets(Step::Create).await;
        }
        self.import().await;
        if self.context.effort.is_quick {
            let is_usable = self.update_once().await;
            self.destroy_if_there(is_usable).await;
        } else {
            self.check_everything().await;
        }
        self.outcome.is_finished = !self.is_over();
        true
    }

    /// After a failed create, finds out which types of the optional references would be the next obstacles.
    async fn try_optional_targets(&mut self) {
        let test_plan = self.test_plan;
        for (path, reference) in &test_plan.references {
            let is_other_type = reference.type_name != test_plan.type_name;
            let is_unproven = !self.context.server.has_created(&reference.type_name);
            if !reference.is_needed
                && is_other_type
                && is_unproven
                && self.is_in_scope(path)
                && !self.is_over()
                && let Err(failure) = self.fixture.second_target(path, reference).await
            {
                self.outcome.note(format!(
                    "`{path}` cannot be tried either: {}",
                    failure.message
                ));
            }
        }
    }

    async fn check_everything(&mut self) {
        for (path, reason) in &self.context.spared {
            self.record(Step::Create, path, Cell::not_tried(reason));
        }
        self.data_sources().await;
        self.lists().await;
        self.exclude_exclusive_flags().await;
        let is_usable = self.change_arguments().await;
        self.destroy_if_there(is_usable).await;
        self.create_with_arguments().await;
        self.update_without_needed().await;
        self.suspect_unread();
        if !self.is_screening && !self.is_over() {
            self.outcome.blame_failed_groups();
        }
        self.check_parents().await;
    }

    async fn destroy_if_there(&mut self, is_known_to_exist: bool) {
        if is_known_to_exist || self.look().await.found().is_some() {
            self.destroy().await;
        }
    }

    async fn create_and_destroy(&mut self) -> bool {
        let exists = self.create_first().await;
        if exists {
            self.fixture.note_outputs_of_parents().await;
            self.destroy().await;
        }
        exists
    }

    fn is_over(&self) -> bool {
        self.context.server.stopped().is_some() || self.is_worse()
    }

    fn is_worse(&self) -> bool {
        let is_lost = |(step, subject): &Key| self.earlier.is_proven(*step, subject);
        self.ends_if_worse && self.outcome.failures().any(|(key, _)| is_lost(key))
    }

    fn begin(&self, step: Step) {
        self.context.server.take_traffic();
        self.context.server.take_collision();
        self.fixture.report(step);
    }

    /// Blames the test's values if the test itself has held the write back.
    fn excuse_collision(&self, mut failure: Box<Failure>) -> Box<Failure> {
        if self.context.server.take_collision().is_some() {
            failure.cause = Cause::InvalidConfiguration;
        }
        failure
    }

    /// The cell for a step that the resource or the overrides rule out.
    fn ruled_out(&self, step: Step) -> Option<Cell> {
        let needs_read = matches!(
            step,
            Step::Plan | Step::Import | Step::Drift | Step::Disappears
        );
        match self.test_plan.overrides["not_applicable"][step.to_string()].as_str() {
            Some(reason) => Some(Cell::not_tried(reason)),
            None => (needs_read && self.test_plan.resource.operations.read.is_none())
                .then(|| Cell::not_applicable("the resource has no read operation")),
        }
    }

    /// Begins the step, unless it is ruled out. Returns whether it has begun.
    fn try_begin(&self, step: Step) -> bool {
        let is_included = match self.is_existence {
            true => step == Step::Destroy,
            false => self.is_decisive || self.outcome.includes(&(step, String::new())),
        };
        let applies = is_included && self.ruled_out(step).is_none() && !self.is_over();
        if applies {
            self.begin(step);
        }
        applies
    }

    /// Adds the configuration and the requests to a failure, and masks secrets in its message.
    fn with_evidence(&self, mut failure: Box<Failure>) -> Box<Failure> {
        if failure.config.is_null() {
            failure.config = self.subject.config.clone();
            failure.traffic.extend(self.context.server.traffic());
        }
        if let Some(Seen::Unread(keys)) = self.seen.get(&failure.attribute) {
            failure.place.get_or_insert_with(|| keys.clone());
        }
        // The provider may quote an error's properties, and a short secret is known only by its name.
        for member in failure
            .traffic
            .iter()
            .flat_map(|one| body::members(&one.body))
        {
            if let Some((name, text)) = member.keys.last().zip(body::text(member.value))
                && self.context.server.is_hidden(name, member.value)
            {
                failure.message = failure
                    .message
                    .replace(&format!("{name}: {text}"), &format!("{name}: {MASK}"))
                    .replace(&format!("`: {text}"), &format!("`: {MASK}"));
            }
        }
        if failure.cause == Cause::ProviderError && failure.rejection().is_some() {
            failure.cause = Cause::Rejected;
        }
        failure
    }

    fn record(&mut self, step: Step, subject: &str, cell: impl Into<Cell>) {
        let cell = match cell.into() {
            Cell::Proven => Cell::Proven,
            // A failure after the run has stopped says nothing about the provider.
            _ if self.is_over() => return,
            Cell::Failed(failure) => Cell::Failed(self.with_evidence(failure)),
            Cell::Limited(failure) => Cell::Limited(self.with_evidence(failure)),
            cell => cell,
        };
        if let Cell::Failed(failure) = &cell {
            self.announce(step, subject, failure);
        }
        self.outcome.record(step, subject, cell);
    }

    /// Reports a failure at once, unless it is one of a trial, or the overrides or the mapping may accept it.
    fn announce(&self, step: Step, subject: &str, failure: &Failure) {
        let mut paths = body::parents(subject).chain([subject]);
        let is_accepted = paths.any(|path| {
            let rule = self.test_plan.rules.get(path);
            rule.is_some_and(|rule| rule.accept.contains_key(&step.check().to_string()))
        });
        let is_first_lifecycle = self.is_existence || self.is_screening;
        if let Some(on_failure) = self.context.on_failure
            && is_first_lifecycle
            && !is_accepted
            // The experiment may show that the server generates a value that stays, or adds the elements.
            && !matches!(failure.cause, Cause::NotRemoved | Cause::SharedCollection)
        {
            let step = self.outcome.reported_step(&(step, subject.to_owned()));
            on_failure(self.context, &self.test_plan.type_name, step, failure);
        }
    }

    /// Records a warning about an attribute as its failure, and returns any other warning.
    fn record_warning(&mut self, step: Step, warning: Checked) -> Checked {
        match &warning {
            Err(failure) if !failure.attribute.is_empty() => {
                let path = self.attribute_prefix(&failure.attribute).to_owned();
                self.record(step, &path, warning);
                Ok(())
            }
            _ => warning,
        }
    }

    async fn look(&self) -> Lookup {
        match self.context.server.latest(&self.subject.marker) {
            Some(index) => self.context.server.look_up(index).await,
            None => Lookup::Unknown,
        }
    }

    fn state(&self) -> Json {
        self.fixture.terraform.attributes(&self.subject.address)
    }

    async fn plan(&mut self) -> Checked<Summary> {
        let Instance {
            address, config, ..
        } = &self.subject;
        let Planned { plan, warning } = self.fixture.terraform.plan(address, config).await?;
        self.unless_reported(warning).map(|()| plan)
    }

    /// Whether the first plan already failed for this attribute. That is reported once, and not by every later step.
    fn is_reported(&self, path: &str) -> bool {
        !path.is_empty()
            && self
                .outcome
                .has_failed(Step::Plan, self.attribute_prefix(path))
    }

    fn unless_reported(&self, warning: Checked) -> Checked {
        warning.or_else(|one| self.is_reported(&one.attribute).then_some(()).ok_or(one))
    }

    async fn expect_empty_plan(&mut self, when: &str) -> Checked {
        if self.test_plan.resource.operations.read.is_none() {
            return Ok(());
        }
        let mut plan = self.plan().await?;
        let count = plan.changes.len();
        plan.changes.retain(|(path, ..)| !self.is_reported(path));
        match plan.action {
            Action::NoOp => Ok(()),
            Action::Update if plan.changes.is_empty() && count > 0 => Ok(()),
            _ => Err(self.unexpected_plan(&plan, when)),
        }
    }

    fn unexpected_plan(&self, plan: &Summary, when: &str) -> Box<Failure> {
        let action = match plan.action {
            Action::NoOp => "is empty",
            Action::Create => "creates the object",
            Action::Update => "updates the object",
            Action::Replace => "replaces the object",
            Action::Delete => "deletes the object",
        };
        let changes = plan.changes.iter().take(5).map(|(path, before, after)| {
            let [before, after] = [before, after].map(|one| self.show(path, one));
            format!("; {path}: {before} -> {after}")
        });
        let message = format!("{when}, the plan {action}{}", changes.collect::<String>());
        let first = plan.changes.first();
        let first = first.map_or("", |(path, ..)| self.attribute_prefix(path));
        Failure::new(Cause::UnexpectedPlan, message).of(first)
    }

    /// The longest prefix of `path` that is an attribute, which leaves out the keys of maps.
    fn attribute_prefix<'p>(&self, mut path: &'p str) -> &'p str {
        while let (None, Some((start, _))) = (self.test_plan.attribute(path), path.rsplit_once('.'))
        {
            path = start;
        }
        path
    }

    /// An attribute's value for a message.
    fn show(&self, path: &str, value: &Json) -> String {
        let server = &self.context.server;
        match path.split('.').any(|name| server.is_hidden(name, value)) {
            true => MASK.to_owned(),
            false => server.show(value),
        }
    }
}
