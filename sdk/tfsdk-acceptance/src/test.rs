//! Sets up the lifecycle test of one resource: starts the mock API and the provider, and chooses what drives it. The
//! harness is the simulated Terraform core of `tfsdk_testing`.

use crate::amend::{self, Inputs};
use crate::driver::{Harness, Terraform};
use crate::lifecycle::{Lifecycle, Subject};
use crate::stops::Stops;
use crate::{
    Case, Cases, Cause, Checks, Failure, MOCK_URL, Outcome, Report, Step, UNIQUE, Verdict, live,
    origin,
};
use openapi_mock::{Document, Mock, Options};
use serde_json::Value as Json;
use std::error::Error;
use std::path::Path;
use std::sync::Arc;
use std::time::Duration;
use tfsdk_cases::ResourceChecks;
use tfsdk_rest::declaration;
use tfsdk_rest::{RestProvider, tfsdk};
use tfsdk_testing::Core;

/// What `{unique}` is on the mock, which serves a single test.
const MOCK_MARKER: &str = "tf-acc-mock";

const MISREAD: &str = "the document does not show that its operations belong together (if they do, name the \
    `create` in the mapping)";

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
    let checks = Checks::default();
    let test = Test::new(cases, &checks, type_name, limit);
    test.on_mock(document, target).outcome
}

/// The test of one resource, with its checks. Running it blocks, so that must not be done in asynchronous code.
#[derive(Clone, Copy)]
pub struct Test<'a> {
    pub(crate) cases: &'a Cases,
    pub(crate) checks: &'a Checks,
    pub(crate) type_name: &'a str,
    pub(crate) limit: Duration,
    overrides: Option<&'a Json>,
}

impl<'a> Test<'a> {
    /// A test that fails once it has taken longer than `limit`.
    pub fn new(cases: &'a Cases, checks: &'a Checks, type_name: &'a str, limit: Duration) -> Self {
        Self {
            cases,
            checks,
            type_name,
            limit,
            overrides: None,
        }
    }

    /// States that all values but those of `overrides` are generated, so that the test may replace invalid ones.
    #[doc(hidden)]
    #[must_use]
    pub fn generated_except(self, overrides: &'a Json) -> Self {
        Self {
            overrides: Some(&overrides["resources"][self.type_name]),
            ..self
        }
    }

    /// Runs it on a mock of its own, which follows the mapping's [`Report::statements`].
    ///
    /// If that fails, the result is that of a mock that knows only the document. A failure that is not the provider's
    /// is a skip.
    pub fn on_mock(self, document: &Document, target: Target<'_>) -> Report {
        let report = self.on_either_mock(document, target);
        if report.failure().is_none() || origin::is_inexcusable(&report) {
            return report;
        }
        if let Some(excused) = self.excused(&report, document) {
            return excused;
        }
        let has_created = report.outcome.steps.get(&Step::Create) == Some(&Verdict::Passed);
        let guessed = document.with_guess(self.type_name, has_created);
        if let Some(guessed) = guessed
            && origin::may_be_misread(&report)
        {
            let second = self.with_valid_values(&guessed, target);
            if second.failure().is_none() || self.excused(&second, document).is_some() {
                return origin::skip(report, MISREAD);
            }
        }
        report
    }

    /// The skip for a failure that is not the provider's.
    fn excused(self, report: &Report, document: &Document) -> Option<Report> {
        let checks = self.checks.resources.get(self.type_name);
        let departures = document.departures(self.type_name);
        let progress = |run: &Report| run.verdicts().count();
        let runs = || report.as_stated.as_deref().into_iter().chain([report]);
        // The mock on which the test has failed earlier may only have misread the operations.
        let furthest = runs().map(progress).max()?;
        runs()
            .filter(|run| progress(run) == furthest && !origin::is_inexcusable(run))
            .find_map(|run| {
                let excuse = origin::excuse(run, departures)
                    .or_else(|| origin::of_expressions(&checks?.expressions))?;
                let mut skip = origin::skip(run.clone(), &excuse);
                skip.statements.clone_from(&report.statements);
                Some(skip)
            })
    }

    fn on_either_mock(self, document: &Document, target: Target<'_>) -> Report {
        let mut statements = document.statements(self.type_name);
        let blocker = statements.iter().find(|one| one.blocks_others);
        let (obstacle, as_stated) = match blocker {
            _ if statements.is_empty() => (None, None),
            Some(blocker) => (blocker.obstacle.clone(), None),
            None => {
                let mut report = self.as_stated(document, target);
                report.statements.clone_from(&statements);
                let Some((step, failure)) = report.failure() else {
                    return report;
                };
                let obstacle =
                    format!("as the mapping states it, {step} fails: {}", failure.detail);
                (Some(obstacle), Some(Box::new(report)))
            }
        };
        for statement in &mut statements {
            statement.obstacle = statement.obstacle.take().or(obstacle.clone());
        }
        let mut report = self.with_valid_values(&document.following(&[]), target);
        // A wrong id finds nothing on the mock that knows only the document, which hides the worse result.
        if let Some(stated) = &as_stated
            && stated.is_harmful
            && report.failure().is_some()
        {
            return Report::clone(stated);
        }
        report.statements = statements;
        report.as_stated = as_stated.filter(|_| report.failure().is_some());
        report
    }

    /// Runs it only on a mock that follows the mapping.
    #[doc(hidden)]
    pub fn as_stated(self, document: &Document, target: Target<'_>) -> Report {
        self.with_valid_values(&document.following(&[self.type_name]), target)
    }

    fn with_valid_values(self, document: &Document, target: Target<'_>) -> Report {
        let run = |inputs: &Inputs| {
            self.block_on(async |_| self.with_mock(inputs, document, target).await)
        };
        let inputs = Inputs {
            case: (self.cases.resources.get(self.type_name).cloned()).unwrap_or_default(),
            checks: self.checks.resources.get(self.type_name).cloned(),
        };
        match self.overrides {
            Some(overrides) => amend::until_valid(inputs, overrides, run),
            None => run(&inputs),
        }
    }

    /// Runs it on the server that the provider's environment variables select, and destroys what it creates.
    pub fn on_real_server(self, binary: &Path) -> Report {
        self.block_on(async |case| live::run(self, case, binary).await)
    }

    fn block_on(self, run: impl AsyncFnOnce(&Case) -> Result<Report, Box<dyn Error>>) -> Report {
        let result = match self.cases.resources.get(self.type_name) {
            None => Err("there is no such case".into()),
            Some(Case {
                skip: Some(reason), ..
            }) => Ok(Report::skipped(reason)),
            Some(case) => crate::block_on(run(case)).unwrap_or_else(|error| Err(error.into())),
        };
        result.unwrap_or_else(|error| {
            let mut report = Report::default();
            let failed = Verdict::Failed(Cause::Setup.with(error));
            report.outcome.steps.insert(Step::Create, failed);
            report
        })
    }

    /// The mock makes up the foreign object, so only harm to it counts. After any other failure, the test runs without it.
    async fn with_mock(
        self,
        Inputs { case, checks }: &Inputs,
        document: &Document,
        target: Target<'_>,
    ) -> Result<Report, Box<dyn Error>> {
        let shared = Setup::start(self.cases, case, document).await?;
        shared.mock.add_foreign_object();
        let report = self.with_setup(shared, checks.as_ref(), target).await?;
        let may_be_its_doing = |(_, failure): (_, &Failure)| {
            matches!(
                failure.cause,
                Cause::ProviderError
                    | Cause::UnexpectedPlan
                    | Cause::NotDestroyed
                    | Cause::InvalidRequest
            )
        };
        if report.is_harmful || !report.failure().is_some_and(may_be_its_doing) {
            return Ok(report);
        }
        let alone = Setup::start(self.cases, case, document).await?;
        self.with_setup(alone, checks.as_ref(), target).await
    }

    async fn with_setup(
        self,
        setup: Setup,
        checks: Option<&ResourceChecks>,
        target: Target<'_>,
    ) -> Result<Report, Box<dyn Error>> {
        let Setup { mock, block, case } = setup;
        mock.trace(self.type_name);
        let subject = Subject {
            case: &case,
            checks,
            mock: Some(&mock),
        };
        let stops = Arc::new(Stops::default());
        let mut core = match target {
            Target::Declaration(provider) => {
                let provider = RestProvider::new(provider).observed_by(stops.clone());
                Core::direct(tfsdk::serve::service(provider)).await?
            }
            Target::Binary(binary) => {
                Core::start_with(binary, &[crate::WITHOUT_OLD_PROVIDER_ENV]).await?
            }
            Target::Terraform(binary) => {
                let mut driver = Terraform::new(binary, self.type_name, &block);
                return Ok(Lifecycle::new(subject, &mut driver).run(self.limit).await);
            }
        };
        core.configure(block).await?;
        let mut driver = Harness {
            core,
            address: format!("{}.test", self.type_name),
        };
        let lifecycle = Lifecycle::new(subject, &mut driver).watching(&stops);
        let report = lifecycle.run(self.limit).await;
        // Lets the process remove its socket. One that is slow to stop is killed.
        let _ = driver.core.shut_down().await;
        Ok(report)
    }
}

/// A running mock, and the values of a test on it.
pub(crate) struct Setup {
    pub mock: Mock,
    /// The provider block.
    pub block: Json,
    pub case: Case,
}

impl Setup {
    pub async fn start(
        cases: &Cases,
        case: &Case,
        document: &Document,
    ) -> Result<Self, Box<dyn Error>> {
        // To an endpoint without a path, a provider would add the base path of the real API.
        let options = Options {
            base_path: "/_mock/api",
            ..Options::default()
        };
        let mock = Mock::start(document.clone(), options).await?;
        for (path, object) in &case.given {
            mock.put(path, object.clone());
        }
        let block = cases.provider.iter().chain(&case.provider);
        let mut block: Json = block.map(|(name, value)| (name, value.clone())).collect();
        live::replace(&mut block, MOCK_URL, &mock.url());
        let mut case = case.clone();
        for value in case.create.values_mut().chain(case.update.values_mut()) {
            live::replace(value, UNIQUE, MOCK_MARKER);
        }
        Ok(Self { mock, block, case })
    }
}
