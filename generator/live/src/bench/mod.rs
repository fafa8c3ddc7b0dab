//! The objects around one test: a provider, the parents that it creates, and their removal. The experiment and the
//! lifecycle each have a bench of their own.

mod create;
mod rejection;
pub mod status;
pub mod task;
mod terraform;

pub use create::intent;
pub use rejection::{Lesson, asked_for, is_demanded};
pub use terraform::{State, Terraform};

use crate::context::Context;
use crate::plan::{Probe, Recipe, Sampler};
use crate::server::{Object, Stage};
use gen_lower::report::Analysis;
use gen_model::model::{LifeStep, Provider, Sign, Wait, When};
use serde_json::Value as Json;
use std::collections::BTreeMap;
use std::time::Duration;

/// A resource instance of the test.
#[derive(Clone, Debug, Default)]
pub struct Instance {
    pub address: String,
    pub marker: String,
    pub config: Json,
}

pub struct Bench<'a> {
    pub context: &'a Context<'a>,
    pub analysis: &'a Analysis,
    /// The part of the provider that this test needs.
    pub model: Provider,
    /// Those of the parents, and last that of `recipe`.
    recipes: &'a [Recipe],
    /// That of the resource under test.
    pub recipe: &'a Recipe,
    pub terraform: Terraform,
    /// The parents and referenced objects, by type name.
    pub parents: BTreeMap<String, Instance>,
    /// Everything that the provider has applied, in order.
    created: Vec<Instance>,
    first_object: usize,
}

impl<'a> Bench<'a> {
    /// # Errors
    /// The provider cannot be configured.
    pub async fn start(
        context: &'a Context<'a>,
        analysis: &'a Analysis,
        recipes: &'a [Recipe],
    ) -> Result<Self, String> {
        let recipe = recipes.last().ok_or("there is nothing to test")?;
        let types: Vec<_> = recipes.iter().map(|one| one.type_name.as_str()).collect();
        let model = context.provider_for(&analysis.model, &types);
        Ok(Self {
            context,
            analysis,
            terraform: Terraform::start(context, &model).await?,
            model,
            recipes,
            recipe,
            parents: BTreeMap::new(),
            created: Vec::new(),
            first_object: context.server.object_count(),
        })
    }

    pub fn report(&self, activity: impl std::fmt::Display) {
        self.context
            .report(format!("{}: {activity}", self.recipe.type_name));
    }

    /// An instance with a marker of its own, and no configuration yet.
    pub fn instance(&self, recipe: &Recipe) -> Instance {
        let marker = self.context.next_marker();
        Instance {
            address: format!("{}.{marker}", recipe.type_name),
            marker,
            config: Json::Null,
        }
    }

    /// With `is_bare`, a configuration has no optional texts.
    pub fn with_sampler<T>(
        &self,
        recipe: &Recipe,
        marker: &str,
        is_bare: bool,
        work: impl FnOnce(&Sampler) -> T,
    ) -> T {
        let mut adjustments = self.context.adjustments(&recipe.type_name);
        adjustments.is_bare |= is_bare;
        let state = |(name, one): (&String, &Instance)| {
            (name.clone(), self.terraform.attributes(&one.address))
        };
        work(&Sampler {
            parents: &self.parents.iter().map(state).collect(),
            recipe,
            adjustments: &adjustments,
            suspects: &self.context.suspects(&recipe.type_name),
            marker,
            sink: &self.context.sink,
        })
    }

    /// The values to try for an argument of the resource under test.
    pub fn probe(&self, marker: &str, path: &str) -> Option<Probe> {
        self.with_sampler(self.recipe, marker, false, |sampler| sampler.probe(path))
    }

    /// Notes a value that an instance of the resource under test is sent beyond its first configuration.
    pub fn note_change(&self, instance: &Instance, path: &str, value: &Json) {
        let mut changes = self.context.changes.borrow_mut();
        changes.note(self.recipe, &instance.marker, path, value);
    }

    /// Whether the argument gets no value, because one may have made an object undeletable.
    pub fn withholds(&self, path: &str) -> bool {
        self.context.suspects(&self.recipe.type_name).contains(path)
    }

    /// Sends the object's delete, and does not wait for it.
    pub async fn release(&self, index: usize) {
        let server = &self.context.server;
        // What remains is tried again, and reported, at the end of the run.
        let remains = server.remove(index, Duration::ZERO).await.is_err();
        if remains && server.object(index).history.deletion.is_none() {
            self.context.abandon(index);
        }
    }

    /// Destroys an instance through the provider, which knows the API's steps, and checks by raw requests.
    pub async fn discard(&mut self, instance: &Instance) {
        let server = &self.context.server;
        let Some(index) = server.latest(&instance.marker) else {
            return;
        };
        let object = server.object(index);
        if matches!(object.stage, Stage::Created | Stage::Uncertain)
            && !self.is_deleted_later(&object)
        {
            if self.terraform.attributes(&instance.address).is_null() {
                self.delete_in_steps(index).await;
            } else {
                let _ = self.terraform.destroy(&instance.address).await;
            }
            self.settle(instance).await;
            if server
                .remove(index, self.context.options.timeout)
                .await
                .is_err()
            {
                self.context.abandon(index);
            }
        }
        self.terraform.forget(&instance.address);
    }

    /// Deletes an object that has no state, if a single request cannot. Returns whether it has.
    pub async fn delete_in_steps(&mut self, index: usize) -> bool {
        let object = self.context.server.object(index);
        let mut then = self
            .model
            .resources
            .get(&object.type_name)
            .into_iter()
            .flat_map(|one| &one.operations.then);
        then.any(|one| one.when == When::BeforeDelete)
            && self.terraform.destroy_unmanaged(&self.model, &object).await
    }

    /// Whether the deletion is slow and holds up nothing, so that only the end of the run waits for it.
    fn is_deleted_later(&self, object: &Object) -> bool {
        let recipe = self
            .recipes
            .iter()
            .find(|one| one.type_name == object.type_name);
        let is_slow = |wait: &Wait| {
            wait.after.contains(&LifeStep::Delete)
                && matches!(wait.sign, Sign::Gone | Sign::Attribute(_))
        };
        recipe.is_some_and(|one| {
            one.references.is_empty()
                && one.resource.operations.then.is_empty()
                && one.resource.waiting.waits.iter().any(is_slow)
        }) && object
            .delete_request(object.id())
            .is_some_and(|request| request.path.contains(&object.marker))
    }

    /// Waits for the server, without blaming the provider.
    pub async fn settle(&self, instance: &Instance) {
        self.unawaited_task().await;
        self.unawaited_status(instance).await;
    }

    /// Removes everything, and `subjects` first: they may refer to objects that were created after them.
    pub async fn tear_down(mut self, subjects: Vec<Instance>) {
        let server = &self.context.server;
        self.report("cleaning up");
        server.set_cleaning(true);
        let others = std::mem::take(&mut self.created).into_iter().rev();
        for instance in subjects.into_iter().chain(others) {
            server.take_traffic();
            self.discard(&instance).await;
        }
        let mut remaining = server.remaining_in_lane();
        remaining.retain(|index| *index >= self.first_object);
        for index in remaining {
            self.release(index).await;
        }
        server.set_cleaning(false);
        server.take_traffic();
    }
}
