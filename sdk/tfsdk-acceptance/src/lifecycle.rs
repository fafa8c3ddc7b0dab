//! The steps, and what each of them checks.

use crate::driver::{Driver, Harness, Terraform};
use crate::{Case, Cases, Cause, Failure, MOCK_URL, Outcome, Step, Verdict};
use openapi_mock::{Document, Mock, Options};
use serde_json::Value as Json;
use std::collections::BTreeMap;
use std::path::Path;
use std::time::Duration;
use tfsdk_rest::{RestProvider, declaration, tfsdk};
use tfsdk_testing::{Action, Core};
use tokio::time::{Instant, timeout_at};

/// The provider under test, and what drives it.
#[derive(Clone, Copy, Debug)]
pub enum Target<'a> {
    /// A declaration, served inside this process and driven by the harness.
    Declaration(&'static declaration::Provider),
    /// A provider binary, driven by the harness.
    Binary(&'a Path),
    /// A provider binary, driven by the real `terraform` or `tofu`.
    Terraform(&'a Path),
}

/// Takes one resource through its lifecycle, on a mock of its own and within `limit`.
/// Blocks, so it must not be called from asynchronous code.
pub fn run(
    cases: &Cases,
    type_name: &str,
    document: &Document,
    target: Target<'_>,
    limit: Duration,
) -> Outcome {
    crate::block_on(start(cases, type_name, document, target, limit))
        .unwrap_or_else(|error| Err(error.into()))
        .unwrap_or_else(|error| Outcome {
            steps: [(Step::Create, Verdict::Failed(Cause::Setup.with(error)))].into(),
            ..Outcome::default()
        })
}

async fn start(
    cases: &Cases,
    type_name: &str,
    document: &Document,
    target: Target<'_>,
    limit: Duration,
) -> Result<Outcome, Box<dyn std::error::Error>> {
    let case = cases
        .resources
        .get(type_name)
        .ok_or("there is no such case")?;
    if case.skip.is_some() {
        return Ok(Outcome {
            skipped: case.skip.clone(),
            ..Outcome::default()
        });
    }
    // To an endpoint without a path, a provider would add the base path of the real API.
    let options = Options {
        base_path: "/_mock/api",
        ..Options::default()
    };
    let mock = Mock::start(document.clone(), options).await?;
    for (path, object) in &case.given {
        mock.put(path, object.clone());
    }
    let block = cases
        .provider
        .iter()
        .chain(&case.provider)
        .map(|(name, value)| match value {
            Json::String(text) => (name, Json::from(text.replace(MOCK_URL, &mock.url()))),
            other => (name, other.clone()),
        });
    let block: Json = block.collect();
    let mut core = match target {
        Target::Declaration(provider) => {
            Core::direct(tfsdk::serve::service(RestProvider::new(provider))).await?
        }
        Target::Binary(binary) => Core::start(binary).await?,
        Target::Terraform(binary) => {
            let mut driver = Terraform::new(binary, type_name, &block);
            return Ok(Lifecycle::new(case, &mock, &mut driver).run(limit).await);
        }
    };
    core.configure(block).await?;
    let mut driver = Harness {
        core,
        address: format!("{type_name}.test"),
    };
    let outcome = Lifecycle::new(case, &mock, &mut driver).run(limit).await;
    // Lets the process remove its socket. One that is slow to stop is killed.
    let _ = driver.core.shut_down().await;
    Ok(outcome)
}

type Objects = BTreeMap<String, Json>;

struct Lifecycle<'a, D> {
    case: &'a Case,
    mock: &'a Mock,
    driver: &'a mut D,
    config: Json,
    before_create: Objects,
    before_update: Option<Objects>,
}

impl<'a, D: Driver> Lifecycle<'a, D> {
    fn new(case: &'a Case, mock: &'a Mock, driver: &'a mut D) -> Self {
        Self {
            case,
            mock,
            driver,
            config: case.create.clone().into(),
            before_create: mock.objects(),
            before_update: None,
        }
    }

    async fn run(mut self, limit: Duration) -> Outcome {
        let deadline = Instant::now() + limit;
        let mut outcome = Outcome::default();
        for step in Step::ALL {
            let result = timeout_at(deadline, self.step(step)).await;
            let result = result.unwrap_or_else(|_| {
                Err(Cause::Timeout.with(format!("not finished after {limit:?}")))
            });
            // An invalid request explains whatever followed, and counts even if the provider ignored it.
            let verdict = self
                .check_requests()
                .and(result)
                .unwrap_or_else(Verdict::Failed);
            outcome.steps.insert(step, verdict);
            outcome.stored.insert(step, self.mock.objects());
            if outcome.failure().is_some() {
                break;
            }
        }
        let requests = self.mock.requests().into_iter();
        outcome.requests = requests
            .map(|one| format!("{} {} {}", one.method, one.path, one.status))
            .collect();
        outcome
    }

    fn check_requests(&self) -> Result<(), Failure> {
        match self
            .mock
            .requests()
            .iter()
            .find(|one| !one.violations.is_empty())
        {
            Some(one) => Err(Cause::InvalidRequest.with(format!(
                "{} {}: {}",
                one.method,
                one.path,
                one.violations.join("; ")
            ))),
            None => Ok(()),
        }
    }

    async fn step(&mut self, step: Step) -> Result<Verdict, Failure> {
        let not_applicable = |reason: &str| Ok(Verdict::NotApplicable(reason.to_owned()));
        if let Some(reason) = self.case.not_applicable.get(&step) {
            return not_applicable(reason);
        }
        match step {
            Step::Create => self.driver.apply(&self.config).await?,
            Step::Plan => self.expect(Action::NoOp, "after the create").await?,
            Step::Update if self.case.update.is_empty() => {
                return not_applicable("the case has no value to change in place");
            }
            Step::Update => self.update().await?,
            Step::Import => self.import().await?,
            Step::Drift => match self.before_update.take() {
                Some(objects) => self.drift(&objects).await?,
                None => return not_applicable("there is no update to undo"),
            },
            Step::Disappears => self.disappear().await?,
            Step::Destroy => self.destroy().await?,
        }
        Ok(Verdict::Passed)
    }

    async fn expect(&mut self, action: Action, when: &str) -> Result<(), Failure> {
        match self.driver.plan(&self.config).await? {
            plan if plan.action == action => Ok(()),
            plan => Err(Cause::UnexpectedPlan.with(format!("{when}, {plan}"))),
        }
    }

    async fn update(&mut self) -> Result<(), Failure> {
        self.before_update = Some(self.mock.objects());
        for (name, value) in &self.case.update {
            self.config[name] = value.clone();
        }
        self.expect(Action::Update, "for a change in place").await?;
        self.driver.apply(&self.config).await?;
        self.expect(Action::NoOp, "after the update").await
    }

    async fn import(&mut self) -> Result<(), Failure> {
        let id = self.case.import_id(&self.driver.attributes());
        let state = self.driver.state();
        self.driver.set_state(D::State::default());
        self.driver.import(&id).await?;
        let mut plan = self.driver.plan(&self.config).await?;
        self.driver.set_state(state);
        plan.changes
            .retain(|(path, _)| !self.case.is_not_imported(path));
        match plan.action {
            Action::NoOp => Ok(()),
            Action::Update if plan.changes.is_empty() && !self.case.not_imported.is_empty() => {
                Ok(())
            }
            _ => Err(Cause::UnexpectedPlan.with(format!("after importing `{id}`, {plan}"))),
        }
    }

    async fn drift(&mut self, before_update: &Objects) -> Result<(), Failure> {
        self.reset_mock(before_update);
        self.expect(Action::Update, "after a change on the server")
            .await?;
        self.driver.apply(&self.config).await?;
        self.expect(Action::NoOp, "after repairing drift").await
    }

    async fn disappear(&mut self) -> Result<(), Failure> {
        let present = self.mock.objects();
        self.reset_mock(&self.before_create);
        self.expect(Action::Create, "after removal on the server")
            .await?;
        self.reset_mock(&present);
        Ok(())
    }

    async fn destroy(&mut self) -> Result<(), Failure> {
        let (state, present) = (self.driver.state(), self.mock.objects());
        self.driver.destroy().await?;
        if self.mock.objects() == present {
            return Err(Cause::NotDestroyed.with("nothing changed on the server"));
        }
        // Where reads cannot show that an object is gone, that change is all the evidence there is.
        if self.case.not_applicable.contains_key(&Step::Disappears) {
            return Ok(());
        }
        self.driver.set_state(state);
        match self.driver.plan(&self.config).await?.action {
            Action::Create => Ok(()),
            _ => Err(Cause::NotDestroyed.with("a read still finds the object")),
        }
    }

    fn reset_mock(&self, objects: &Objects) {
        for path in self
            .mock
            .objects()
            .keys()
            .filter(|path| !objects.contains_key(*path))
        {
            self.mock.remove(path);
        }
        for (path, object) in objects {
            self.mock.put(path, object.clone());
        }
    }
}
