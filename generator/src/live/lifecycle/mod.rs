//! One run of a resource through all steps. Each result is checked by a raw request.

mod arguments;
mod change;
mod cleanup;
mod create;
mod destroy;
mod read;
mod remove;
mod singleton;
mod task;
mod terraform;
mod wait;

use super::Context;
use super::body::Stored;
use super::outcome::{Cause, Checked, Failure, Outcome, Step};
use super::plan::{Recipe, Sampler};
use super::server::{Lookup, MASK};
use crate::model::Provider;
use crate::report::Analysis;
use serde_json::Value as Json;
use std::collections::BTreeMap;
use tfsdk_testing::Action;
use tfsdk_testing::changes::Summary;

pub use cleanup::clean_up;
pub use terraform::Terraform;

/// The check that a trial is about. If it fails, nothing else matters.
#[derive(Clone, Copy)]
pub struct Focus<'a> {
    pub step: Step,
    pub subject: &'a str,
    /// Whether all that it does not depend on is left out.
    pub is_alone: bool,
}

/// A resource instance of the test.
#[derive(Clone, Debug, Default)]
struct Instance {
    address: String,
    marker: String,
    config: Json,
}

struct Lifecycle<'a> {
    context: &'a Context<'a>,
    analysis: &'a Analysis,
    /// The part of the provider that this test needs.
    model: Provider,
    /// Those of the parents, and last that of `recipe`.
    recipes: &'a [Recipe],
    recipe: &'a Recipe,
    terraform: Terraform,
    /// The parents and referenced objects, by type name.
    parents: BTreeMap<String, Instance>,
    /// Everything that was applied, in order.
    created: Vec<Instance>,
    subject: Instance,
    /// The state and the raw body of a singleton before the test changed it.
    original: Option<(Json, Json)>,
    focus: Option<Focus<'a>>,
    /// A further argument of the subject's next create.
    extra: Option<(String, Json)>,
    /// The first made-up value that the server rejected.
    rejection: Option<(String, Box<Failure>)>,
    /// Whether the server has accepted an update in place.
    has_updated: bool,
    outcome: Outcome,
}

/// Tests the last of `recipes`, and removes what it created.
///
/// # Errors
/// The provider cannot be configured.
pub async fn run(
    context: &Context<'_>,
    analysis: &Analysis,
    recipes: &[Recipe],
    focus: Option<Focus<'_>>,
) -> Result<Outcome, String> {
    let recipe = recipes.last().ok_or("there is nothing to test")?;
    let types: Vec<_> = recipes.iter().map(|one| one.type_name.as_str()).collect();
    let model = context.provider_for(&analysis.model, &types);
    let terraform = Terraform::start(context, &model).await?;
    let first_object = context.server.object_count();
    let mut lifecycle = Lifecycle {
        context,
        analysis,
        model,
        recipes,
        recipe,
        terraform,
        parents: BTreeMap::new(),
        created: Vec::new(),
        subject: Instance::default(),
        original: None,
        focus,
        extra: None,
        rejection: None,
        has_updated: false,
        outcome: Outcome::default(),
    };
    lifecycle.steps().await;
    lifecycle.tear_down(first_object).await;
    let steps = lifecycle.outcome.steps.values_mut();
    for (_, failure) in steps.flat_map(|one| &mut one.failures) {
        failure.has_other_update = lifecycle.has_updated;
    }
    Ok(lifecycle.outcome)
}

impl Lifecycle<'_> {
    async fn steps(&mut self) {
        self.begin(Step::Create);
        let created = self.create_subject().await;
        if !self.record(Step::Create, "", created).await {
            return;
        }
        if self.applies(Step::Plan) {
            let stable = self.expect_stable("after the create").await;
            if !self.record(Step::Plan, "", stable).await {
                return;
            }
        }
        self.import().await;
        self.data_source().await;
        self.list().await;
        if self.change_arguments().await && self.change_reference().await && self.rename().await {
            self.destroy().await;
        }
    }

    fn is_over(&self) -> bool {
        self.context.server.stopped().is_some()
            || self.focus.is_some_and(|focus| {
                let mut failures = self.outcome.failures();
                failures.any(|(step, subject, failure)| {
                    (step, subject) == (focus.step, focus.subject)
                        && failure.cause != Cause::SharedCollection
                })
            })
    }

    fn is_left_out(&self, subject: &str) -> bool {
        self.focus
            .is_some_and(|focus| focus.is_alone && focus.subject != subject)
    }

    fn begin(&self, step: Step) {
        self.context.server.take_traffic();
        (self.context.progress)(&format!("{}: {step}", self.recipe.type_name));
    }

    /// Begins the step, unless the resource or the overrides rule it out.
    fn applies(&mut self, step: Step) -> bool {
        if self
            .focus
            .is_some_and(|focus| focus.is_alone && !focus.step.needs(step))
        {
            return false;
        }
        let resource = &self.recipe.resource;
        let needs_read = matches!(
            step,
            Step::Plan | Step::Import | Step::Drift | Step::Disappears
        );
        let reason = match self.recipe.overrides["not_applicable"][step.to_string()].as_str() {
            Some(reason) => reason,
            None if needs_read && resource.operations.read.is_none() => {
                "the resource has no read operation"
            }
            None => {
                self.begin(step);
                return !self.is_over();
            }
        };
        self.outcome.not_applicable(step, reason);
        false
    }

    async fn with_evidence(&self, mut failure: Box<Failure>) -> Box<Failure> {
        let server = &self.context.server;
        failure.stored = self.look().await.found().or(failure.stored.take());
        failure.object = server
            .latest(&self.subject.marker)
            .map(|index| server.object(index).into());
        failure.config = self.subject.config.clone();
        failure.traffic.extend(server.take_traffic());
        if failure.cause == Cause::ProviderError && failure.rejection().is_some() {
            failure.cause = Cause::Rejected;
        }
        failure
    }

    /// Returns whether the check passed.
    async fn record(&mut self, step: Step, subject: &str, result: Checked) -> bool {
        let server = &self.context.server;
        let result = match result {
            Ok(()) => Ok(()),
            Err(failure) => Err(self.with_evidence(failure).await),
        };
        let has_passed = result.is_ok();
        // What fails after the run has stopped says nothing about the provider.
        if has_passed || server.stopped().is_none() {
            self.outcome.record(step, subject, result);
        }
        has_passed
    }

    fn with_sampler<T>(
        &self,
        recipe: &Recipe,
        marker: &str,
        work: impl FnOnce(&Sampler) -> T,
    ) -> T {
        let mut adjustments = self.context.adjustments(&recipe.type_name);
        // A child may inherit a parent's texts.
        adjustments.is_bare |= recipe.type_name != self.recipe.type_name && recipe.name.is_some();
        let state = |(name, one): (&String, &Instance)| {
            (name.clone(), self.terraform.attributes(&one.address))
        };
        work(&Sampler {
            parents: &self.parents.iter().map(state).collect(),
            recipe,
            adjustments: &adjustments,
            marker,
            sink: &self.context.sink,
        })
    }

    async fn look(&self) -> Lookup {
        match self.context.server.latest(&self.subject.marker) {
            Some(index) => self.context.server.look(index).await,
            None => Lookup::Unknown,
        }
    }

    /// What `object`, a raw response, shows of the argument at `path`.
    fn stored(&self, object: &Json, path: &str, value: &Json) -> Stored {
        super::diagnose::stored(self.recipe, object, path, value, &self.context.server.token)
    }

    async fn read_argument(&self, path: &str, value: &Json) -> Stored {
        let object = self.look().await.found();
        object.map_or(Stored::Absent, |object| self.stored(&object, path, value))
    }

    fn state(&self) -> Json {
        self.terraform.attributes(&self.subject.address)
    }

    async fn plan(&mut self) -> Checked<Summary> {
        self.terraform
            .plan(&self.subject.address, &self.subject.config)
            .await
    }

    async fn expect_stable(&mut self, when: &str) -> Checked {
        let plan = self.plan().await?;
        match plan.action {
            Action::NoOp => Ok(()),
            _ => Err(self.unexpected(&plan, when)),
        }
    }

    fn unexpected(&self, plan: &Summary, when: &str) -> Box<Failure> {
        let action = match plan.action {
            Action::NoOp => "is empty",
            Action::Create => "creates the object",
            Action::Update => "updates the object",
            Action::Replace => "replaces the object",
            Action::Delete => "deletes the object",
        };
        let changes = plan.changes.iter().take(5).map(|(path, before, after)| {
            format!(
                "; {path}: {} -> {}",
                self.show(path, before),
                self.show(path, after)
            )
        });
        let message = format!("{when}, the plan {action}{}", changes.collect::<String>());
        let first = plan
            .changes
            .first()
            .map_or("", |(path, ..)| self.known_path(path));
        Failure::new(Cause::UnexpectedPlan, message).of(first)
    }

    /// The longest start of `path` that is an attribute, which leaves out the keys of maps.
    fn known_path<'p>(&self, mut path: &'p str) -> &'p str {
        while let (None, Some((start, _))) = (self.recipe.attribute(path), path.rsplit_once('.')) {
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
