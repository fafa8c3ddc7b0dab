//! Takes the provider of a draw through its steps, and judges the server and the state after each apply.

use super::draw::{Draw, Feature, Intrusion, Step, Update};
use super::server::{Pool, Server, UNDOCUMENTED};
use crate::random::sweep::generated::Generated;
use crate::random::sweep::judge::{Fault, Kind, require};
use crate::random::sweep::spellings::Core;
use crate::random::sweep::stops::StopLog;
use crate::random::sweep::transcript::Transcript;
use fake_api::FakeApi;
use serde_json::{Value as Json, json};
use std::sync::Arc;
use tfsdk_testing::{Action, Failure, Plan};

pub const CLUSTER: &str = "acme_cluster.c";

pub struct Run {
    draw: Draw,
    pub core: Core,
    pub api: FakeApi<Server>,
    /// The configured name of the cluster.
    name: usize,
    stops: Arc<StopLog>,
}

impl Run {
    /// The provider is that of a regeneration, which the lock must not change.
    pub async fn start(draw: &Draw, stops: Arc<StopLog>) -> Result<Self, Fault> {
        let (document, mapping) = (draw.document(), draw.mapping());
        let first = Generated::new(&document, &mapping, None)?;
        let generated = Generated::new(&document, &mapping, Some(&first))?;
        let provider = generated.provider().observed_by(stops.clone());
        let mut run = Self {
            draw: draw.clone(),
            core: Core::direct(tfsdk::serve::service(provider)).await?,
            api: FakeApi::start(Server::new(draw), Server::respond),
            name: 0,
            stops,
        };
        run.restart().await?;
        Ok(run)
    }

    async fn restart(&mut self) -> Result<(), Failure> {
        let block = json!({"endpoint": self.api.url});
        self.core.configure(block).await.map(drop)
    }

    pub fn config(&self, pools: &Json) -> Json {
        let entry = |pool: &Json| {
            let mut pool = pool.clone();
            let name = pool.as_object_mut().unwrap().remove("name").unwrap();
            (name.as_str().unwrap().to_owned(), pool)
        };
        let pools = match pools.as_array().filter(|_| self.draw.has(Feature::Map)) {
            Some(all) => Json::from_iter(all.iter().map(entry)),
            None => pools.clone(),
        };
        json!({"name": format!("cluster {}", self.name), "pools": pools})
    }

    /// Whether a warning of the plan is about the configured `pool`, which is at `index` of the list.
    fn is_announced(&self, plan: &Plan, index: usize, pool: &Json) -> bool {
        let place = match self.draw.has(Feature::Map) {
            true => format!("pools[{}]", pool["name"]),
            false => format!("pools[{index}]"),
        };
        let mut warnings = plan.warnings.iter();
        warnings.any(|one| one.to_string().contains(&place))
    }

    pub fn state(&self) -> Vec<Json> {
        let pools = self
            .core
            .state(CLUSTER)
            .map(|instance| instance.get("/pools"));
        listed(&pools.unwrap_or_default())
    }

    pub async fn step(&mut self, step: &Step) -> Result<(), Fault> {
        if step.imports {
            self.core.set_state(CLUSTER, None);
            self.core.import(CLUSTER, "c1").await?;
            self.api
                .state()
                .pools
                .iter_mut()
                .for_each(|pool| pool.token = None);
        }
        self.name += usize::from(step.pools.is_none());
        if let Some(intrusion) = step.before_plan {
            self.api.state().intrude(intrusion);
        }
        let is_new = self.api.state().created == 0;
        if self.apply(step, is_new).await? && step.before_apply.is_none() {
            return self.expect_empty_plan(step).await;
        }
        let again = Step {
            pools: step.pools.clone(),
            ..Step::default()
        };
        // Terraform taints an object whose create has failed.
        let has_finished = self.apply(&again, is_new).await?;
        require(has_finished, Kind::Error, || {
            "the next apply fails too".to_owned()
        })?;
        self.expect_empty_plan(step).await
    }

    async fn expect_empty_plan(&mut self, step: &Step) -> Result<(), Fault> {
        let plan = self
            .core
            .plan(CLUSTER, self.config(&json!(step.pools)))
            .await?;
        require(plan.action == Action::NoOp, Kind::PlanNotEmpty, || {
            format!("{:?} from {} to {}", plan.action, plan.prior, plan.planned)
        })
    }

    /// Whether the apply has succeeded.
    async fn apply(&mut self, step: &Step, is_new: bool) -> Result<bool, Fault> {
        self.stops.count_step();
        self.restart().await?;
        let config = self.config(&json!(step.pools));
        let plan = self.core.plan(CLUSTER, config.clone()).await?;
        let stays = is_new || matches!(plan.action, Action::Update | Action::NoOp);
        require(stays, Kind::NeedlessReplacement, || {
            format!("the plan is {:?}", plan.action)
        })?;
        let planned = self.api.state().pools.clone();
        let before = {
            let mut server = self.api.state();
            step.before_apply
                .into_iter()
                .for_each(|one| server.intrude(one));
            (server.trouble, server.had_trouble) = (step.trouble, false);
            server.pools.clone()
        };
        let result = self.core.apply_plan(&plan, config).await;
        self.api.state().trouble = None;
        if !is_new {
            self.judge_survivors(step, &plan, [&planned, &before])?;
        }
        let (had_trouble, is_disturbed) =
            (self.api.state().had_trouble, step.before_apply.is_some());
        match result {
            Ok(_) if is_disturbed => {
                // The state keeps the planned token of a pool that had to be added again.
                self.api
                    .state()
                    .pools
                    .iter_mut()
                    .for_each(|pool| pool.token = None);
                Ok(true)
            }
            Ok(warnings) => {
                require(warnings.is_empty(), Kind::UnexcusedWarning, || {
                    warnings[0].to_string()
                })?;
                self.judge_result(step).map(|()| true)
            }
            Err(Failure::Errors(errors))
                if had_trouble
                    || removes_recreated(self, step, &plan, &before)
                    || spares_new_size(self, step, &planned) =>
            {
                let text = format!("{errors:?}");
                require(!text.contains("hunter-"), Kind::SecretShown, || {
                    text.clone()
                })?;
                self.judge_failed_state(is_disturbed).map(|()| false)
            }
            Err(other) => Err(other.into()),
        }
    }

    /// Whatever happens, a pool goes only if the plan has shown that, and keeps what Terraform does not manage.
    fn judge_survivors(
        &self,
        step: &Step,
        plan: &Plan,
        [planned, before]: [&[Pool]; 2],
    ) -> Result<(), Fault> {
        let server = self.api.state();
        for old in before {
            let mut wanted = step.pools.iter().flatten().enumerate();
            let is_announced = match wanted.find(|(_, one)| one["name"] == old.name()) {
                Some((index, new)) => {
                    let is_needed =
                        new["zone"] != old.values["zone"] || self.draw.update == Update::None;
                    is_needed && self.is_announced(plan, index, new)
                }
                None => {
                    let was_seen = planned.iter().any(|one| one.serial == old.serial);
                    step.pools.is_some()
                        && was_seen
                        && !(old.is_foreign && self.draw.has(Feature::Shared))
                }
            };
            let is_recreated = planned
                .iter()
                .any(|seen| seen.serial == old.serial && seen.values["size"] != old.values["size"]);
            let now = server.pools.iter().find(|pool| pool.serial == old.serial);
            require(
                now.is_some() || is_announced && !is_recreated,
                Kind::ForeignValueLost,
                || format!("{old:?} is gone"),
            )?;
            let is_whole = now.is_none_or(|now| now.values[UNDOCUMENTED].is_string());
            require(is_whole, Kind::UnmanagedPropertyLost, || format!("{now:?}"))?;
        }
        Ok(())
    }

    fn judge_result(&self, step: &Step) -> Result<(), Fault> {
        let (server, state) = (self.api.state(), self.state());
        let Some(wanted) = &step.pools else {
            return Ok(());
        };
        for pool in wanted {
            // After an import, the state keeps the server's order until something else changes.
            let state = state.iter().find(|own| own["name"] == pool["name"]);
            let state = state.unwrap_or(&Json::Null);
            let stored = server.pool(pool["name"].as_str().unwrap());
            let mut values = pool.as_object().unwrap().iter();
            let is_stored = stored.is_some_and(|stored| {
                values.all(|(name, value)| stored.values[name] == *value)
                    && state["id"] == stored.values["id"]
                    && stored
                        .token
                        .as_ref()
                        .is_none_or(|token| state["token"] == *token)
            });
            require(is_stored, Kind::ChangeNotStored, || {
                format!("{pool} is {stored:?}, and {state} in the state")
            })?;
        }
        let is_shared = self.draw.has(Feature::Shared);
        let own = server
            .pools
            .iter()
            .filter(|pool| !(pool.is_foreign && is_shared));
        require(own.count() == wanted.len(), Kind::RemovedValueStays, || {
            format!("{:?}", server.pools)
        })
    }

    /// After a failure, the state has the pools that exist. Those of others may wait for a refresh.
    fn judge_failed_state(&self, is_disturbed: bool) -> Result<(), Fault> {
        let (mut server, state) = (self.api.state(), self.state());
        let stated = Vec::from_iter(state.iter().filter_map(|pool| pool["name"].as_str()));
        let exists = stated.iter().all(|name| server.pool(name).is_some());
        let mut own = server.pools.iter().filter(|pool| !pool.is_foreign);
        let is_true = exists && own.all(|pool| stated.contains(&pool.name()));
        if is_disturbed {
            server.pools.iter_mut().for_each(|pool| pool.token = None);
        }
        require(is_true, Kind::Orphan, || {
            format!("the state has {stated:?} of {:?}", server.pools)
        })
    }
}

/// The pools of a state, each with its name.
fn listed(pools: &Json) -> Vec<Json> {
    let Json::Object(entries) = pools else {
        return pools.as_array().cloned().unwrap_or_default();
    };
    let named = |(name, pool): (&String, &Json)| {
        let mut pool = pool.clone();
        pool["name"] = json!(name);
        pool
    };
    entries.iter().map(named).collect()
}

/// Whether the plan removes or replaces the pool that someone has created again since, which is the first.
fn removes_recreated(run: &Run, step: &Step, plan: &Plan, pools: &[Pool]) -> bool {
    let (Some(Intrusion::Recreate), Some(wanted), Some(pool)) =
        (step.before_apply, &step.pools, pools.first())
    else {
        return false;
    };
    let position = wanted.iter().position(|own| own["name"] == pool.name());
    position.is_none_or(|index| run.is_announced(plan, index, &wanted[index]))
}

/// Whether the recreated pool still has its new size, which a PUT would have set back although the plan shows no change of it.
fn spares_new_size(run: &Run, step: &Step, planned: &[Pool]) -> bool {
    let (Some(Intrusion::Recreate), Some(seen)) = (step.before_apply, planned.first()) else {
        return false;
    };
    let size = &seen.values["size"];
    let mut wanted = step.pools.iter().flatten();
    let is_unplanned = wanted.any(|own| own["name"] == seen.name() && own["size"] == *size);
    let server = run.api.state();
    let now = server.pool(seen.name());
    let is_spared = now.is_some_and(|now| now.values["size"] != *size);
    run.draw.update == Update::Put && is_unplanned && is_spared
}

pub async fn run(
    draw: &Draw,
    steps: &[Step],
    mut transcript: Transcript,
    stops: Arc<StopLog>,
) -> Result<(), Fault> {
    transcript.add(|| format!("{draw:?}\n\n{}\n\n{}", draw.document(), draw.mapping()));
    let mut run = Run::start(draw, stops).await?;
    for (number, step) in steps.iter().enumerate() {
        let result = run.step(step).await;
        let writes = run.api.take_writes().join("\n    ");
        transcript.add(|| format!("\n{step:?}\n    {writes}\n  state: {}", json!(run.state())));
        let broken = run.api.state().fault.take().map(|detail| Fault {
            kind: Kind::ReadOnlySent,
            detail,
        });
        if let Some(Fault { kind, detail }) = broken.or(result.err()) {
            return require(false, kind, || format!("step {number}: {detail}"));
        }
    }
    run.core.destroy(CLUSTER).await?;
    let is_gone = run.api.state().name.is_null();
    require(is_gone, Kind::Orphan, String::new)
}
