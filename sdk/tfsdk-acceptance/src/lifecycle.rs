//! Takes one resource through the steps of its test case (create, plan, update, import, drift, disappears, destroy), on
//! a mock API or a real server, and checks the plan after each.

mod data_source;
mod failed_task;
mod others;
mod remove;

use crate::driver::{Driver, Plan};
use crate::stops::Stops;
use crate::{Case, Cause, Check, Failure, Report, Step, Verdict};
use openapi_mock::origin::Offence;
use openapi_mock::{Exchange, Mock};
use serde_json::Value as Json;
use std::collections::BTreeMap;
use std::time::Duration;
use tfsdk_cases::ResourceChecks;
use tfsdk_testing::Action;
use tokio::time::{Instant, timeout_at};

/// The mock's stored objects, by URL path.
type Objects = BTreeMap<String, Json>;

/// The test case, its additional checks, and the server.
#[derive(Clone, Copy)]
pub(crate) struct Subject<'a> {
    pub case: &'a Case,
    pub checks: Option<&'a ResourceChecks>,
    /// `None` on a real server, which can be seen and changed only through the provider.
    pub mock: Option<&'a Mock>,
}

/// A step of the case, or an additional check.
#[derive(Clone, Copy)]
enum Stage<'a> {
    Step(Step),
    Check(Check, &'a ResourceChecks),
}

pub(crate) struct Lifecycle<'a, D: Driver> {
    case: &'a Case,
    checks: Option<&'a ResourceChecks>,
    mock: Option<&'a Mock>,
    driver: &'a mut D,
    stops: Option<&'a Stops>,
    config: Json,
    /// The state after the last write. Steps replace the driver's state temporarily, and may fail before they restore
    /// it.
    written: D::State,
    /// How many requests have been checked against the document, or need not be.
    checked: usize,
    /// The index of the first invalid request that fails a step.
    refused: Option<usize>,
    has_invalid_removal: bool,
    before_create: Objects,
    before_update: Option<Objects>,
    /// The configuration that had the removed arguments.
    before_removal: Option<Json>,
}

fn not_applicable(reason: &str) -> Result<Verdict, Failure> {
    Ok(Verdict::NotApplicable(reason.to_owned()))
}

impl<'a, D: Driver> Lifecycle<'a, D> {
    pub fn new(Subject { case, checks, mock }: Subject<'a>, driver: &'a mut D) -> Self {
        Self {
            case,
            checks,
            mock,
            driver,
            stops: None,
            config: case.create.clone().into(),
            written: D::State::default(),
            checked: 0,
            refused: None,
            has_invalid_removal: false,
            before_create: mock.map(Mock::objects).unwrap_or_default(),
            before_update: None,
            before_removal: None,
        }
    }

    pub fn watching(mut self, stops: &'a Stops) -> Self {
        self.stops = Some(stops);
        self
    }

    /// Afterwards the driver's state has the object, unless it was destroyed.
    pub async fn run(mut self, limit: Duration) -> Report {
        let deadline = Instant::now() + limit;
        let mut report = Report::default();
        for stage in self.stages() {
            if matches!(stage, Stage::Check(Check::FailedTask, _)) && !self.has_polled_task() {
                continue;
            }
            let result = timeout_at(deadline, self.stage(stage)).await;
            // Most resources leave nothing to others, and get no column for it.
            if matches!(
                (stage, &result),
                (
                    Stage::Check(Check::Others, _),
                    Ok(Ok(Verdict::NotApplicable(_)))
                )
            ) {
                continue;
            }
            let result = result.unwrap_or_else(|_| {
                Err(Cause::Timeout.with(format!("not finished after {limit:?}")))
            });
            // An invalid request explains whatever followed, and counts even if the provider ignored it.
            // So does a write to the wrong object.
            let harm = self.mock.and_then(Mock::harm);
            report.is_harmful = harm.is_some();
            let harm = harm.map_or(Ok(()), |harm| Err(Cause::InvalidRequest.with(harm)));
            let verdict = harm
                .and(self.check_requests())
                .and(result)
                .unwrap_or_else(Verdict::Failed);
            match stage {
                Stage::Step(step) => {
                    report.outcome.stored.insert(step, self.objects());
                    report.outcome.steps.insert(step, verdict)
                }
                Stage::Check(check, _) => report.checks.insert(check, verdict),
            };
            let stop = self.stops.and_then(Stops::take);
            if let Some(cause) = report.failure().map(|(_, failure)| failure.cause) {
                if cause == Cause::ProviderError {
                    report.stop = stop;
                }
                break;
            }
        }
        let requests = self.mock.into_iter().flat_map(Mock::requests);
        report.outcome.requests = requests
            .map(|one| format!("{} {} {}", one.method, one.path, one.status))
            .collect();
        report.lacks = self.mock.map(Mock::lacks).unwrap_or_default();
        report.has_invalid_removal = self.has_invalid_removal;
        report.offences = self.offences(&report);
        self.driver.set_state(self.written);
        report
    }

    fn offences(&self, report: &Report) -> Vec<Offence> {
        let (Some(mock), Some((_, failure))) = (self.mock, report.failure()) else {
            return Vec::new();
        };
        match (failure.cause, self.refused) {
            _ if report.is_harmful => Vec::new(),
            (Cause::InvalidRequest, Some(request)) => mock.offences(request),
            (Cause::UnexpectedPlan, _) => mock.misfits(),
            _ => Vec::new(),
        }
    }

    fn stages(&self) -> Vec<Stage<'a>> {
        let mut stages = Vec::new();
        for step in Step::ALL {
            if let (Step::Disappears, Some(checks)) = (step, self.checks) {
                stages.extend(
                    [Check::Others, Check::DataSource, Check::Remove]
                        .map(|one| Stage::Check(one, checks)),
                );
            }
            stages.push(Stage::Step(step));
        }
        stages.extend(self.checks.map(|all| Stage::Check(Check::FailedTask, all)));
        stages
    }

    fn objects(&self) -> Objects {
        self.mock.map(Mock::objects).unwrap_or_default()
    }

    /// Checks the requests since the last call.
    fn check_requests(&mut self) -> Result<(), Failure> {
        let requests = self.mock.map(Mock::requests).unwrap_or_default();
        let first = std::mem::replace(&mut self.checked, requests.len());
        let mut unchecked = requests.iter().enumerate().skip(first);
        match unchecked.find(|(index, one)| {
            !one.violations.is_empty() && !is_corrected(one, requests.get(index + 1))
        }) {
            Some((index, one)) => {
                self.refused.get_or_insert(index);
                let violations = one.violations.join("; ");
                Err(Cause::InvalidRequest
                    .with(format!("{} {}: {violations}", one.method, one.path)))
            }
            None => Ok(()),
        }
    }

    async fn stage(&mut self, stage: Stage<'_>) -> Result<Verdict, Failure> {
        let skip_reason = match stage {
            Stage::Step(step) => self.case.not_applicable.get(&step),
            Stage::Check(check, checks) => checks.not_applicable.get(&check),
        };
        match (skip_reason, stage) {
            (Some(reason), _) => not_applicable(reason),
            (_, Stage::Step(step)) => self.step(step).await,
            (_, Stage::Check(Check::Remove, checks)) => self.remove(&checks.remove).await,
            (_, Stage::Check(Check::Others, _)) => self.update_beside_others().await,
            (_, Stage::Check(Check::FailedTask, _)) => self.fail_tasks().await,
            (_, Stage::Check(_, checks)) => self.read_data_sources(&checks.data_sources).await,
        }
    }

    async fn step(&mut self, step: Step) -> Result<Verdict, Failure> {
        match step {
            Step::Create => self.apply().await?,
            Step::Plan => self.expect(Action::NoOp, "after the create").await?,
            Step::Update if self.case.update.is_empty() => {
                return not_applicable(
                    "every change forces replacement, or the test has no other value",
                );
            }
            Step::Update => self.update().await?,
            Step::Import => self.import().await?,
            Step::Drift => return self.drift().await,
            Step::Disappears => match self.mock {
                Some(mock) => self.disappear(mock).await?,
                None => return not_applicable("on a real server, the destroy step checks it"),
            },
            Step::Destroy => self.destroy().await?,
        }
        Ok(Verdict::Passed)
    }

    async fn apply(&mut self) -> Result<(), Failure> {
        let result = self.driver.apply(&self.config).await;
        self.written = self.driver.state();
        result
    }

    /// Values of a real server may be secrets, so its plans show only paths.
    fn unexpected(&self, when: &str, mut plan: Plan) -> Failure {
        if self.mock.is_none() {
            for (_, change) in &mut plan.changes {
                "differs".clone_into(change);
            }
        }
        Cause::UnexpectedPlan.with(format!("{when}, {plan}"))
    }

    async fn expect(&mut self, action: Action, when: &str) -> Result<(), Failure> {
        match self.driver.plan(&self.config).await? {
            plan if plan.action == action => Ok(()),
            plan => Err(self.unexpected(when, plan)),
        }
    }

    async fn update(&mut self) -> Result<(), Failure> {
        self.before_update = Some(self.objects());
        for (name, value) in &self.case.update {
            self.config[name] = value.clone();
        }
        self.expect(Action::Update, "an update in place was expected")
            .await?;
        self.apply().await?;
        self.expect(Action::NoOp, "after the update").await
    }

    fn import_id(&self) -> String {
        self.case.import_id(&self.driver.attributes())
    }

    /// Imports the object into an empty state, and returns the state that it had.
    async fn reimport(&mut self) -> Result<D::State, Failure> {
        let (id, state) = (self.import_id(), self.driver.state());
        self.driver.set_state(D::State::default());
        self.driver.import(&id).await?;
        Ok(state)
    }

    async fn import(&mut self) -> Result<(), Failure> {
        let when = match self.mock {
            Some(_) => format!("after importing `{}`", self.import_id()),
            None => "after the import".to_owned(),
        };
        let applied = self.driver.attributes();
        let state = self.reimport().await?;
        let imported = self.driver.attributes();
        let plan = self.driver.plan(&self.config).await;
        self.driver.set_state(state);
        let mut plan = match plan {
            // The provider stops the update that sends the unread values, if that may erase another one.
            Err(failure)
                if failure.cause == Cause::ProviderError
                    && self.lacks_only_unread(&imported, &applied) =>
            {
                return Ok(());
            }
            plan => plan?,
        };
        plan.changes
            .retain(|(path, _)| !self.case.is_not_imported(path));
        let is_partly_unread = !self.case.not_imported.is_empty() || has_empty_object(&self.config);
        match plan.action {
            Action::NoOp => Ok(()),
            Action::Update if plan.changes.is_empty() && is_partly_unread => Ok(()),
            _ => Err(self.unexpected(&when, plan)),
        }
    }

    /// Whether the `imported` object differs from the `applied` one in some arguments, and no read returns any of those.
    fn lacks_only_unread(&self, imported: &Json, applied: &Json) -> bool {
        let arguments = self.config.as_object().into_iter().flatten();
        let differing = Vec::from_iter(
            arguments.filter(|(name, _)| imported[name.as_str()] != applied[name.as_str()]),
        );
        let is_unread = |name: &str| {
            let mut paths = self.case.not_imported.iter();
            paths.any(|path| path.split('.').next() == Some(name))
        };
        !differing.is_empty() && differing.iter().all(|(name, _)| is_unread(name))
    }

    async fn drift(&mut self) -> Result<Verdict, Failure> {
        match (self.before_update.clone(), self.mock) {
            (None, _) => return not_applicable("drift is untested without an in-place update"),
            (Some(objects), Some(mock)) => reset(mock, &objects),
            (Some(_), None) if self.undo_update().await? => {}
            (Some(_), None) => {
                return not_applicable(
                    "drift is untested: reverting the update forces replacement",
                );
            }
        }
        self.expect(Action::Update, "after a change on the server")
            .await?;
        self.apply().await?;
        self.expect(Action::NoOp, "after correcting drift").await?;
        Ok(Verdict::Passed)
    }

    /// Applies the first configuration with a copy of the state. Returns whether the old state now shows drift.
    async fn undo_update(&mut self) -> Result<bool, Failure> {
        let first = Json::from(self.case.create.clone());
        if self.driver.plan(&first).await?.action != Action::Update {
            return Ok(false);
        }
        let (id, stale) = (self.import_id(), self.driver.state());
        let updated = std::mem::replace(&mut self.config, first);
        self.apply().await?;
        // After a rename, the old state finds no object.
        if self.import_id() != id {
            return Ok(false);
        }
        self.config = updated;
        self.driver.set_state(stale);
        Ok(true)
    }

    async fn disappear(&mut self, mock: &Mock) -> Result<(), Failure> {
        let present = mock.objects();
        reset(mock, &self.before_create);
        self.expect(Action::Create, "after removal on the server")
            .await?;
        reset(mock, &present);
        Ok(())
    }

    async fn destroy(&mut self) -> Result<(), Failure> {
        // Destroying an object that always exists resets it, which the removal may have done already.
        let stays = self.mock.is_some() && self.case.not_applicable.contains_key(&Step::Disappears);
        if let Some(config) = self.before_removal.take().filter(|_| stays) {
            self.config = config;
            self.apply().await?;
        }
        let (state, present) = (self.driver.state(), self.objects());
        let earlier = self.mock.map_or(0, |mock| mock.requests().len());
        let destroyed = self.driver.destroy().await;
        if destroyed.is_ok() {
            self.written = D::State::default();
        }
        let requests = self.mock.map(Mock::requests).unwrap_or_default();
        let mut writes = (requests.iter().skip(earlier)).filter(|one| one.method != "GET");
        // The provider fails too if an accepted delete deletes nothing, but the mock knows the cause.
        let was_accepted =
            requests.len() > earlier && writes.next().is_none_or(|one| one.status < 400);
        if self.mock.is_some() && self.objects() == present && (destroyed.is_ok() || was_accepted) {
            return Err(Cause::NotDestroyed.with("nothing changed on the server"));
        }
        destroyed?;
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
}

/// A full update first repeats the server's other properties, and leaves them out if it is refused.
fn is_corrected(refused: &Exchange, next: Option<&Exchange>) -> bool {
    next.is_some_and(|next| {
        refused.method != "GET"
            && next.method == refused.method
            && next.path == refused.path
            && next.violations.is_empty()
    })
}

/// An import cannot tell an empty object from an unset one.
fn has_empty_object(config: &Json) -> bool {
    let mut members = config.as_object().into_iter().flat_map(|all| all.values());
    members.any(|one| one.as_object().is_some_and(|all| all.is_empty()) || has_empty_object(one))
}

fn reset(mock: &Mock, objects: &Objects) {
    for path in mock.objects().keys() {
        if !objects.contains_key(path) {
            mock.remove(path);
        }
    }
    for (path, object) in objects {
        mock.put(path, object.clone());
    }
}
