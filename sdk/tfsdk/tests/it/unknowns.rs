//! Drawn schemas, priors and configurations with unknown values at every depth. Terraform's rules must hold for the plan, for the
//! final plan with its action, and for the result.
//!
//! `SEED` sets the first seed, and `DRAWS` their number. A failure prints its draw.

mod chance;
mod configs;
mod hcl;
mod provider;
mod real;
mod schemas;

use chance::Chance;
use provider::Lab;
use serde_json::Value as Json;
use std::ops::Range;
use tfsdk::schema::Schema;
use tfsdk_testing::{Action, Core};

/// A resource type, the configuration that has created its object, and the next one.
#[derive(Clone)]
struct Draw {
    seed: u64,
    schema: Schema,
    first: Json,
    /// With the marks of [`configs::late`].
    second: Json,
}

impl Draw {
    fn new(seed: u64) -> Self {
        let chance = &mut Chance::new(seed);
        let schema = schemas::draw(chance);
        let first = configs::edited(chance, &schema.block, &Json::Null);
        let second = configs::edited(chance, &schema.block, &first);
        let second = configs::with_unknowns(chance, &schema.block, &second);
        Self {
            seed,
            schema,
            first,
            second,
        }
    }

    fn type_name(&self) -> String {
        format!("lab_r{}", self.seed)
    }

    fn address(&self) -> String {
        format!("{}.it", self.type_name())
    }

    /// A core whose state has the object of the first configuration.
    async fn created(&self) -> Result<Core, String> {
        let service = tfsdk::serve::service(Lab::new(std::slice::from_ref(self)));
        let started = Core::direct(service).await;
        let mut core = started.map_err(|failure| format!("schema: {failure}"))?;
        let created = core.apply(&self.address(), self.first.clone()).await;
        created.map_err(|failure| format!("create: {failure}"))?;
        Ok(core)
    }

    async fn check(&self) -> Result<Action, String> {
        let (mut core, address) = (self.created().await?, self.address());
        let known = configs::at_apply(&self.second);
        let plan = core.plan(&address, configs::at_plan(&self.second)).await;
        let plan = plan.map_err(|failure| format!("plan: {failure}"))?;
        let applied = core.apply_plan(&plan, known.clone()).await;
        applied.map_err(|failure| format!("{:?}: {failure}", plan.action))?;
        let next = core.plan(&address, known).await;
        let next = next.map_err(|failure| format!("next plan: {failure}"))?;
        if next.action != Action::NoOp {
            return Err(format!("next plan: {} to {}", next.prior, next.planned));
        }
        Ok(plan.action)
    }

    fn describe(&self) -> String {
        let schema = schemas::describe(&self.schema.block);
        format!("{schema}\nfirst  {}\nsecond {}", self.first, self.second)
    }
}

fn seeds(usual_count: u64) -> Range<u64> {
    let number = |name| std::env::var(name).ok()?.parse().ok();
    let first = number("SEED").unwrap_or(0);
    first..first + number("DRAWS").unwrap_or(usual_count)
}

#[tokio::test]
async fn the_final_plan_and_the_result_keep_the_plan() {
    let (mut actions, mut failures) = (Vec::new(), Vec::new());
    for draw in seeds(400).map(Draw::new) {
        match draw.check().await {
            Ok(action) => actions.push(action),
            Err(why) => failures.push(format!("SEED={} {why}\n{}", draw.seed, draw.describe())),
        }
    }
    let count = actions.len() + failures.len();
    assert!(
        failures.is_empty(),
        "{}\n\n{} of {count} draws fail",
        failures.join("\n\n"),
        failures.len()
    );
    // An engine that always replaces would keep every rule.
    for action in [Action::Update, Action::Replace] {
        let share = actions.iter().filter(|own| **own == action).count();
        println!("{action:?}: {share} of {count}");
        assert!(count < 100 || share > count / 5, "{share} are {action:?}");
    }
}
