//! Runs a configuration on simulated cores, one for each resource, which share a provider and apply in parallel.

use super::terraform::{Change, Configuration, Outcome, Setup};
use crate::random::sweep::judge::Fault;
use crate::random::sweep::spellings::Core;
use crate::random::sweep::transcript::private_state;
use serde_json::Value as Json;
use std::collections::BTreeMap;
use tfsdk_testing::{Action, Failure, Instance, Message, Plan, changes};
use tokio::task::JoinSet;

#[derive(Default)]
pub struct Simulated {
    instances: BTreeMap<String, Instance>,
    /// The last block of each resource, also of those that were removed since.
    blocks: Configuration,
    plans: Vec<Plan>,
}

fn messages(result: Result<Vec<Message>, Failure>) -> Result<Vec<Message>, Fault> {
    match result {
        Ok(messages) | Err(Failure::Errors(messages)) => Ok(messages),
        Err(other) => Err(other.into()),
    }
}

fn change(plan: &Plan) -> Change {
    Change {
        prior: changes::json(&plan.prior),
        planned: match plan.action {
            Action::Delete => Json::Null,
            _ => changes::json(&plan.planned),
        },
    }
}

impl Simulated {
    /// Starts a provider, and connects a core to it for each address.
    async fn cores(&self, setup: &Setup, addresses: &[&str]) -> Result<Vec<Core>, Failure> {
        let (service, mut cores) = (setup.service(), Vec::new());
        for address in addresses {
            let mut core = Core::direct(service.clone()).await?;
            core.configure(setup.block.clone()).await?;
            core.set_state(address, self.instances.get(*address).cloned());
            cores.push(core);
        }
        Ok(cores)
    }

    fn store(&mut self, core: &Core, address: &str) {
        match core.state(address) {
            Some(instance) => self.instances.insert(address.to_owned(), instance.clone()),
            None => self.instances.remove(address),
        };
    }

    pub async fn plan(
        &mut self,
        setup: &Setup,
        configuration: &Configuration,
        replaced: &[&str],
    ) -> Result<Outcome, Fault> {
        self.blocks.extend(configuration.clone());
        self.plans.clear();
        let blocks = self.blocks.clone();
        let addresses = Vec::from_iter(blocks.keys().map(String::as_str));
        let mut outcome = Outcome::default();
        for (address, mut core) in addresses.iter().zip(self.cores(setup, &addresses).await?) {
            if replaced.contains(address) {
                core.taint(address);
            }
            let result = core.plan(address, blocks[*address].clone()).await;
            self.store(&core, address);
            outcome.messages.extend_from_slice(core.read_warnings());
            let mut plan = match result {
                Ok(plan) => plan,
                Err(failure) => {
                    outcome.messages.extend(messages(Err(failure))?);
                    continue;
                }
            };
            match (configuration.contains_key(*address), plan.action) {
                (true, _) => outcome.messages.append(&mut plan.warnings),
                (false, Action::Create) => continue,
                (false, _) => plan.action = Action::Delete,
            }
            if plan.action != Action::NoOp {
                self.plans.push(plan);
            }
        }
        outcome.changes = self.plans.iter().map(change).collect();
        outcome.has_changes = !self.plans.is_empty();
        Ok(outcome)
    }

    pub async fn apply(&mut self, setup: &Setup) -> Result<Outcome, Fault> {
        let plans = std::mem::take(&mut self.plans);
        let mut addresses = Vec::from_iter(plans.iter().map(|plan| plan.address.as_str()));
        // One more core, which is free to stop the provider.
        addresses.push("acme_idle.one");
        let mut cores = self.cores(setup, &addresses).await?;
        let mut idle = cores.pop().unwrap();
        let interrupt = setup.signals.interrupt.clone();
        let stopping = tokio::spawn(async move {
            interrupt.notified().await;
            idle.stop_provider().await.unwrap();
        });
        let mut tasks = JoinSet::new();
        for (plan, mut core) in plans.into_iter().zip(cores) {
            let block = self.blocks[&plan.address].clone();
            tasks.spawn(async move {
                let result = core.apply_plan(&plan, block).await;
                (plan, core, result)
            });
        }
        let mut outcome = Outcome::default();
        for (plan, core, result) in tasks.join_all().await {
            self.store(&core, &plan.address);
            outcome.messages.extend(messages(result)?);
            outcome.messages.extend_from_slice(core.delete_warnings());
        }
        stopping.abort();
        Ok(outcome)
    }

    pub async fn import(
        &mut self,
        setup: &Setup,
        address: &str,
        id: &str,
    ) -> Result<Outcome, Fault> {
        self.instances.remove(address);
        let mut core = self.cores(setup, &[address]).await?.remove(0);
        core.import(address, id).await?;
        self.store(&core, address);
        Ok(Outcome::default())
    }

    pub fn state(&self, address: &str) -> Json {
        self.instances
            .get(address)
            .map_or(Json::Null, Instance::json)
    }

    pub fn stored(&self) -> String {
        let shown = |one: &Instance| format!("{} {} ", one.attributes, private_state(&one.private));
        self.instances.values().map(shown).collect()
    }
}
