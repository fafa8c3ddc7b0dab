//! One run of the provider through all steps. Each result is checked by a raw request.

mod arguments;
mod change;
mod cleanup;
mod create;
mod destroy;
mod read;
mod remove;
mod singleton;
mod wait;

use crate::bench::{Bench, Instance};
use crate::body::{self, Stored};
use crate::context::Context;
use crate::derive::Standing;
use crate::outcome::{Cause, Checked, Failure, Outcome, Step};
use crate::plan::Recipe;
use crate::server::{Lookup, MASK};
use gen_lower::report::Analysis;
use serde_json::Value as Json;
use std::collections::{BTreeMap, BTreeSet};
use tfsdk_testing::Action;
use tfsdk_testing::changes::Summary;

pub use cleanup::clean_up;

struct Lifecycle<'a> {
    context: &'a Context<'a>,
    recipe: &'a Recipe,
    bench: Bench<'a>,
    /// What the experiment has shown of each argument.
    standings: BTreeMap<String, Standing>,
    subject: Instance,
    /// The state and the raw body of a singleton before the test changed it.
    original: Option<(Json, Json)>,
    /// The attributes that the first plan changes. That is reported once, and not by every later step.
    unstable: BTreeSet<String>,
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
    standings: BTreeMap<String, Standing>,
) -> Result<Outcome, String> {
    let bench = Bench::start(context, analysis, recipes).await?;
    let mut lifecycle = Lifecycle {
        context,
        recipe: bench.recipe,
        bench,
        standings,
        subject: Instance::default(),
        original: None,
        unstable: BTreeSet::new(),
        rejection: None,
        has_updated: false,
        outcome: Outcome::default(),
    };
    lifecycle.steps().await;
    lifecycle.account_for_arguments();
    context.server.set_cleaning(true);
    lifecycle.restore_original().await;
    lifecycle.bench.tear_down(vec![lifecycle.subject]).await;
    Ok(lifecycle.outcome)
}

impl Lifecycle<'_> {
    async fn steps(&mut self) {
        self.begin(Step::Create);
        let created = self.create_subject().await;
        let exists = created.is_ok();
        self.record(Step::Create, "", created.flatten());
        if !exists {
            return;
        }
        self.first_plan().await;
        self.import().await;
        self.data_source().await;
        self.list().await;
        if self.change_arguments().await && self.change_reference().await {
            self.rename().await;
        }
        if self.look().await.found().is_some() || self.outcome.failures().next().is_none() {
            self.destroy().await;
        }
    }

    async fn first_plan(&mut self) {
        if !self.applies(Step::Plan) {
            return;
        }
        let stable = self.expect_stable("after the create").await;
        if !self.record(Step::Plan, "", stable) {
            let plan = self
                .bench
                .terraform
                .plan_and_warning(&self.subject.address, &self.subject.config)
                .await;
            let changes = plan
                .into_iter()
                .filter(|(plan, _)| plan.action == Action::Update)
                .flat_map(|(plan, _)| plan.changes);
            self.unstable = changes.map(|(path, ..)| path).collect();
        }
    }

    fn is_over(&self) -> bool {
        self.context.server.stopped().is_some()
    }

    fn begin(&self, step: Step) {
        self.context.server.take_traffic();
        self.bench.report(step);
    }

    /// Begins the step, unless the resource or the overrides rule it out.
    fn applies(&mut self, step: Step) -> bool {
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

    fn with_evidence(&self, mut failure: Box<Failure>) -> Box<Failure> {
        let server = &self.context.server;
        failure.config = self.subject.config.clone();
        failure.traffic.extend(server.take_traffic());
        if failure.cause == Cause::ProviderError && failure.rejection().is_some() {
            failure.cause = Cause::Rejected;
        }
        failure
    }

    /// Returns whether the check passed.
    fn record(&mut self, step: Step, subject: &str, result: Checked) -> bool {
        let server = &self.context.server;
        let result = match result {
            Ok(()) => Ok(()),
            Err(failure) => Err(self.with_evidence(failure)),
        };
        let has_passed = result.is_ok();
        // What fails after the run has stopped says nothing about the provider.
        if has_passed || server.stopped().is_none() {
            self.outcome.record(step, subject, result);
        }
        has_passed
    }

    async fn look(&self) -> Lookup {
        match self.context.server.latest(&self.subject.marker) {
            Some(index) => self.context.server.look(index).await,
            None => Lookup::Unknown,
        }
    }

    /// What `object`, a raw response, shows of the argument at `path`.
    fn stored(&self, object: &Json, path: &str, value: &Json) -> Stored {
        let keys = self.recipe.wire_keys(path);
        let attribute = self.recipe.attribute(path);
        if attribute.is_some_and(|one| one.wire_forms().iter().any(Option::is_some))
            && !object.is_null()
        {
            let decoded = self
                .recipe
                .decoded(object.pointer(&self.recipe.envelope()).unwrap_or(object));
            return Stored::Named(body::get(&decoded, path).clone());
        }
        match keys.iter().all(String::is_empty) {
            true if object.is_null() => Stored::Absent,
            true => Stored::Named(object.clone()),
            false => {
                // What stands beside the envelope may have the same names, as a table of labels does.
                let find = |within| Stored::find(within, &keys, value, &self.context.server.token);
                let inside = object.pointer(&self.recipe.envelope()).map(find);
                inside
                    .filter(|one| *one != Stored::Absent)
                    .unwrap_or_else(|| find(object))
            }
        }
    }

    async fn read_argument(&self, path: &str, value: &Json) -> Stored {
        let object = self.look().await.found();
        object.map_or(Stored::Absent, |object| self.stored(&object, path, value))
    }

    fn state(&self) -> Json {
        self.bench.terraform.attributes(&self.subject.address)
    }

    async fn plan(&mut self) -> Checked<Summary> {
        self.bench
            .terraform
            .plan(&self.subject.address, &self.subject.config)
            .await
    }

    async fn expect_stable(&mut self, when: &str) -> Checked {
        let mut plan = self.plan().await?;
        plan.changes
            .retain(|(path, ..)| !self.unstable.contains(path));
        match plan.action {
            Action::NoOp => Ok(()),
            Action::Update if plan.changes.is_empty() && !self.unstable.is_empty() => Ok(()),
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
