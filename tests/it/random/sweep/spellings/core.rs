//! The simulated core of the sweeps. While spellings are compared, it rewrites each configuration and records each step.

use super::history::{History, Step};
use super::with_history;
use crate::random::sweep::transcript::private_state;
use serde_json::Value as Json;
use std::collections::{BTreeMap, BTreeSet};
use std::ops::{Deref, DerefMut};
use tfplugin6::proto::provider_server::Provider;
use tfsdk_testing::schema::{Attribute, Block, Kind};
use tfsdk_testing::{Action, Failure, Instance, Message, Plan};

pub struct Core {
    inner: tfsdk_testing::Core,
    /// The names of the arguments that have a twin.
    secrets: BTreeSet<String>,
    /// Those of them that the server may choose.
    computed: BTreeSet<String>,
}

impl Deref for Core {
    type Target = tfsdk_testing::Core;

    fn deref(&self) -> &Self::Target {
        &self.inner
    }
}

impl DerefMut for Core {
    fn deref_mut(&mut self) -> &mut Self::Target {
        &mut self.inner
    }
}

impl Core {
    pub async fn direct(service: impl Provider) -> Result<Self, Failure> {
        let inner = tfsdk_testing::Core::direct(service).await?;
        let mut is_computed = BTreeMap::new();
        for schema in inner.schemas().resources.values() {
            add_secrets_of_block(&schema.block, &mut is_computed);
        }
        let secrets: BTreeSet<String> = is_computed.keys().cloned().collect();
        let mut computed = secrets.clone();
        computed.retain(|name| is_computed[name]);
        with_history(|history| history.use_schema(&secrets));
        Ok(Self {
            inner,
            secrets,
            computed,
        })
    }

    pub async fn plan(&mut self, address: &str, config: Json) -> Result<Plan, Failure> {
        let before = self.attributes(address);
        with_history(|history| history.note_removal(&before, &config, &self.computed));
        let config = self.spelled(config);
        let result = self.inner.plan(address, config.clone()).await;
        let mut messages = errors(&result);
        if !before.is_null() {
            messages.extend_from_slice(self.read_warnings());
        }
        messages.extend(result.iter().flat_map(|plan| plan.warnings.clone()));
        with_history(|history| history.note_refresh(&before, &self.attributes(address)));
        if self.has_unconfirmed_values(address) && messages.iter().any(|message| !message.is_error)
        {
            with_history(History::end_for_twins);
        }
        let action = result.as_ref().ok().map(|plan| plan.action);
        self.record(Step::Plan(action), address, &config, &messages);
        result
    }

    pub async fn apply_plan(&mut self, plan: &Plan, config: Json) -> Result<Vec<Message>, Failure> {
        let config = self.spelled(config);
        let result = self.inner.apply_plan(plan, config.clone()).await;
        let messages = result.clone().unwrap_or_else(|_| errors(&result));
        if plan.action != Action::NoOp {
            self.record(Step::Apply, &plan.address, &config, &messages);
        }
        result
    }

    pub async fn apply(&mut self, address: &str, config: Json) -> Result<Plan, Failure> {
        let plan = self.plan(address, config.clone()).await?;
        self.apply_plan(&plan, config).await?;
        Ok(plan)
    }

    pub async fn import(&mut self, address: &str, id: &str) -> Result<(), Failure> {
        let result = self.inner.import(address, id).await;
        self.record(Step::Import, address, &Json::Null, &errors(&result));
        result
    }

    pub async fn destroy(&mut self, address: &str) -> Result<(), Failure> {
        let result = self.inner.destroy(address).await;
        self.record(Step::Destroy, address, &Json::Null, &errors(&result));
        result
    }

    fn spelled(&self, config: Json) -> Json {
        with_history(|history| history.spell(&config)).unwrap_or(config)
    }

    fn attributes(&self, address: &str) -> Json {
        self.state(address).map_or(Json::Null, Instance::json)
    }

    /// Whether a failed update may have changed a value that no read shows.
    fn has_unconfirmed_values(&self, address: &str) -> bool {
        let instance = self.state(address);
        instance.is_some_and(|instance| private_state(&instance.private)["unconfirmed"].is_array())
    }

    fn record(&self, step: Step, address: &str, config: &Json, messages: &[Message]) {
        with_history(|history| {
            let shown =
                |own: &Instance| format!("{} {}", own.attributes, private_state(&own.private));
            let state = self.state(address).map(shown).unwrap_or_default();
            history.add(step, config, messages, state, &self.secrets);
        });
    }
}

fn errors<T>(result: &Result<T, Failure>) -> Vec<Message> {
    match result {
        Ok(_) => Vec::new(),
        Err(Failure::Errors(messages)) => messages.clone(),
        Err(other) => vec![Message {
            is_error: true,
            summary: "Terraform rejects the step".to_owned(),
            detail: other.to_string(),
            path: String::new(),
        }],
    }
}

fn add_secrets_of_block(block: &Block, secrets: &mut BTreeMap<String, bool>) {
    add_secrets(&block.attributes, secrets);
    for nested in block.blocks.values() {
        add_secrets_of_block(&nested.block, secrets);
    }
}

fn add_secrets(attributes: &BTreeMap<String, Attribute>, secrets: &mut BTreeMap<String, bool>) {
    for (name, attribute) in attributes {
        if attributes.contains_key(&format!("{name}_wo")) {
            secrets.insert(name.clone(), attribute.computed);
        }
        if let Kind::Nested(nested) = &attribute.kind {
            add_secrets(&nested.attributes, secrets);
        }
    }
}
