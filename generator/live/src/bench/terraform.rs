//! Terraform's commands on the in-process provider, each with a time limit. A warning is a failure.

use crate::body;
use crate::context::Context;
use crate::draft::edit;
use crate::outcome::{Cause, Checked, Failure};
use crate::plan::import_id;
use crate::server::{Object, Stage};
use gen_model::model::Provider;
use serde_json::Value as Json;
use std::time::Duration;
use tfsdk_rest::findings::Finding;
use tfsdk_testing::changes::{Summary, json};
use tfsdk_testing::terraform::Attached;
use tfsdk_testing::{Core, Instance, Message, Objects};

pub struct Terraform {
    pub core: Core,
    /// The real program. It takes over all but validation, and lists, which need a recent version.
    binary: Option<Attached>,
    limit: Duration,
}

/// One address's state: that of the harness, or the real program's file.
#[derive(Clone, Default)]
pub struct State(Option<Instance>, Option<String>);

impl Terraform {
    /// # Errors
    /// The provider rejects its configuration, or the real program is missing.
    pub async fn start(context: &Context<'_>, model: &Provider) -> Result<Self, String> {
        let (provider, block) = context.provider(model);
        let started = async {
            let mut core = Core::direct(tfsdk::serve::service(provider.clone())).await?;
            core.configure(block.clone()).await?;
            // Terraform leaves it to the provider whether a rename may change the identity.
            core.allow_identity_changes();
            let service = move || tfsdk::serve::service(provider.clone());
            let binary = context
                .options
                .real_terraform
                .then(|| Attached::start(service, &block));
            Ok(Self {
                core,
                binary: binary.transpose()?,
                limit: context.options.timeout,
            })
        };
        started.await.map_err(|failure: tfsdk_testing::Failure| {
            gen_lower::report::one_line(&context.server.mask(&failure.to_string()))
        })
    }

    /// Returns the provider's first warning beside the plan, whose changes may explain it.
    pub async fn plan(&mut self, address: &str, config: &Json) -> Checked<(Summary, Checked)> {
        let (summary, warnings) = match &mut self.binary {
            Some(binary) => within(self.limit, binary.plan(address, config)).await?,
            None => {
                let plan = within(self.limit, self.core.plan(address, config.clone())).await?;
                let refreshed = self.core.state(address).map(|_| self.core.read_warnings());
                (
                    Summary::of(&plan),
                    [&plan.warnings, refreshed.unwrap_or_default()].concat(),
                )
            }
        };
        Ok((summary, without(&warnings)))
    }

    pub async fn validate(&mut self, address: &str, config: &Json) -> Checked {
        let result = within(self.limit, self.core.validate(address, config.clone())).await;
        result
            .map(drop)
            .map_err(|failure| Failure::new(Cause::InvalidConfiguration, failure.message))
    }

    /// Returns the provider's first warning as a failure that the caller may put off.
    pub async fn apply(&mut self, address: &str, config: &Json) -> Checked<Checked> {
        let warnings = match &mut self.binary {
            Some(binary) => within(self.limit, binary.apply(address, config)).await?,
            None => {
                let plan = within(self.limit, self.core.plan(address, config.clone())).await?;
                let applied =
                    within(self.limit, self.core.apply_plan(&plan, config.clone())).await?;
                [applied, plan.warnings].concat()
            }
        };
        Ok(without(&warnings).map_err(|mut failure| {
            let attribute = self
                .findings(address)
                .first()
                .map(|one| one.attribute.clone());
            failure.attribute = attribute.unwrap_or(failure.attribute.clone());
            failure
        }))
    }

    pub async fn import(&mut self, address: &str, id: &str) -> Checked {
        self.forget(address);
        match &mut self.binary {
            Some(binary) => within(self.limit, binary.import(address, id)).await,
            None => within(self.limit, self.core.import(address, id)).await,
        }
    }

    pub async fn destroy(&mut self, address: &str) -> Checked {
        match &mut self.binary {
            Some(binary) => without(&within(self.limit, binary.destroy(address)).await?),
            None => {
                within(self.limit, self.core.destroy(address)).await?;
                without(self.core.delete_warnings())
            }
        }
    }

    /// Imports and destroys an object, for the provider knows the API's steps. Returns whether that has worked.
    pub async fn destroy_unmanaged(&mut self, model: &Provider, object: &Object) -> bool {
        let Some(resource) = model
            .resources
            .get(&object.type_name)
            .filter(|_| object.stage == Stage::Created)
        else {
            return false;
        };
        let (mut state, address) = (Json::Null, format!("{}.leftover", object.type_name));
        for (name, value) in object.id() {
            body::set(&mut state, name, value.as_str().into());
        }
        self.import(&address, &import_id(resource, &state))
            .await
            .is_ok()
            && self.destroy(&address).await.is_ok()
    }

    pub async fn read_data_source(&mut self, type_name: &str, config: Json) -> Checked<Json> {
        match &mut self.binary {
            Some(binary) => within(self.limit, binary.read_data_source(type_name, &config)).await,
            None => within(self.limit, self.core.read_data_source(type_name, config)).await,
        }
    }

    /// The identities of a list resource.
    pub async fn list(&mut self, type_name: &str, config: Json) -> Checked<Json> {
        let listing = self
            .core
            .list(type_name, config, Objects::Omitted, i64::MAX);
        let listed = within(self.limit, listing).await?;
        Ok(listed.iter().map(|one| json(&one.identity)).collect())
    }

    pub fn attributes(&self, address: &str) -> Json {
        match &self.binary {
            Some(binary) => binary.attributes(address),
            None => self
                .core
                .state(address)
                .map(Instance::json)
                .unwrap_or_default(),
        }
    }

    pub fn state(&self, address: &str) -> State {
        let file = self
            .binary
            .as_ref()
            .and_then(|binary| binary.state(address));
        State(self.core.state(address).cloned(), file.map(str::to_owned))
    }

    pub fn set_state(&mut self, address: &str, State(instance, file): State) {
        self.core.set_state(address, instance);
        if let Some(binary) = &mut self.binary {
            binary.set_state(address, file);
        }
    }

    pub fn forget(&mut self, address: &str) {
        self.set_state(address, State::default());
    }

    fn findings(&self, address: &str) -> Vec<Finding> {
        let private = self
            .core
            .state(address)
            .and_then(|one| tfsdk::PrivateState::decode(&one.private).ok());
        private
            .map(|private| Finding::load(&private))
            .unwrap_or_default()
    }
}

async fn within<T>(
    limit: Duration,
    work: impl Future<Output = Result<T, tfsdk_testing::Failure>>,
) -> Checked<T> {
    let result = tokio::time::timeout(limit, Box::pin(work)).await;
    let result = result.map_err(|_| {
        Failure::new(
            Cause::Timeout,
            format!("not finished after {limit:?}; `--timeout` allows more"),
        )
    })?;
    result.map_err(|failure| match &failure {
        tfsdk_testing::Failure::Violations(all) => {
            Failure::new(Cause::ProtocolViolation, failure.to_string()).of(&all
                .first()
                .map(|one| plain_path(&one.path))
                .unwrap_or_default())
        }
        tfsdk_testing::Failure::Errors(all) => match all.iter().find(|one| one.is_error) {
            Some(error) => of_message(Cause::ProviderError, error),
            None => Failure::new(Cause::ProviderError, failure.to_string()),
        },
        _ => Failure::new(Cause::ProviderError, failure.to_string()),
    })
}

fn without(warnings: &[Message]) -> Checked {
    let warning = warnings
        .iter()
        .find(|one| !one.summary.to_lowercase().contains("deprecated"));
    warning.map_or(Ok(()), |one| Err(of_message(Cause::ProviderWarning, one)))
}

fn of_message(cause: Cause, message: &Message) -> Box<Failure> {
    let (mut text, mut advice) = (Vec::new(), Vec::new());
    // A line is printed only when it has been tried.
    for paragraph in message.detail.split("\n\n") {
        let quoted = paragraph.split('`').skip(1).step_by(2);
        let entry = |line| {
            Some(
                edit::parse(line)?
                    .get("resources")?
                    .as_object()?
                    .values()
                    .next()?
                    .clone(),
            )
        };
        match Vec::from_iter(quoted.filter_map(entry)) {
            entries if entries.is_empty() => text.push(paragraph),
            entries => advice.extend(entries),
        }
    }
    let mut failure = Failure::new(cause, format!("{}: {}", message.summary, text.join(" ")));
    failure.advice = advice;
    failure.of(&plain_path(&message.path))
}

/// `rules[0].port` as the mapping spells it: `rules.port`.
fn plain_path(path: &str) -> String {
    path.split(['[', ']']).step_by(2).collect()
}
