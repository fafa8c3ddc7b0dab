//! Terraform's runs on a configuration of several resources. Each plan and each apply has a new provider.

use super::real::Real;
use super::simulated::Simulated;
use crate::random::sweep::generated::Generated;
use crate::random::sweep::judge::{Fault, Kind, require};
use crate::random::sweep::stops::{StopLog, Tally};
use crate::random::sweep::transcript::Transcript;
use crate::random::sweep::values::{SECRET, WRITE_ONLY};
use serde_json::Value as Json;
use std::collections::{BTreeMap, BTreeSet};
use std::sync::{Arc, Mutex};
use std::time::Duration;
use tfplugin6::proto::provider_server::Provider;
use tfsdk_rest::Client;
use tfsdk_rest::observe::{Adaptation, HttpRequest, HttpResponse, Observer, Stop};
use tfsdk_testing::Message;
use tokio::sync::Notify;

/// The resource blocks by their addresses.
pub type Configuration = BTreeMap<String, Json>;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Engine {
    Simulated,
    Real,
}

/// What a provider and its server share with the runs.
#[derive(Clone)]
pub struct Setup {
    pub generated: Generated,
    pub block: Json,
    pub signals: Signals,
}

#[derive(Clone, Default)]
pub struct Signals {
    /// The requests and responses since the last run.
    pub log: Arc<Mutex<Vec<String>>>,
    /// By this, a server presses Ctrl-C.
    pub interrupt: Arc<Notify>,
    /// Those that the provider has reported since the last run.
    adaptations: Arc<Mutex<Vec<Adaptation>>>,
    stops: Arc<StopLog>,
}

/// The result of a plan, of an apply, or of both.
#[derive(Default)]
pub struct Outcome {
    pub has_changes: bool,
    pub messages: Vec<Message>,
    /// What the plan showed for each resource that it changes.
    pub changes: Vec<Change>,
    pub adaptations: Vec<Adaptation>,
    pub stops: BTreeSet<Stop>,
}

/// The attributes of a resource, or null where it does not exist. Unknown values are [`UNKNOWN`].
pub struct Change {
    pub prior: Json,
    pub planned: Json,
}

pub const UNKNOWN: &str = "(known after apply)";

impl Outcome {
    pub fn is_success(&self) -> bool {
        !self.messages.iter().any(|one| one.is_error)
    }

    /// Whether a diagnostic has `name` as a word.
    pub fn names(&self, name: &str) -> bool {
        let is_separator = |sign: char| !sign.is_alphanumeric() && sign != '_';
        let mut details = self.messages.iter().map(|one| &one.detail);
        details.any(|detail| detail.split(is_separator).any(|word| word == name))
    }

    pub fn text(&self) -> String {
        String::from_iter(self.messages.iter().map(|one| format!("  {one}\n")))
    }

    pub fn has_stopped_for_secret(&self) -> bool {
        self.stops.contains(&Stop::Secret)
    }

    pub fn has_stopped_for_change(&self) -> bool {
        self.stops.contains(&Stop::Outdated) || self.stops.contains(&Stop::StaleRead)
    }

    pub fn succeeded(self) -> Result<Self, Fault> {
        require(self.is_success(), Kind::Error, || self.text())?;
        Ok(self)
    }
}

enum Runner {
    Simulated(Simulated),
    Real(Real),
}

pub struct Terraform {
    runner: Runner,
    setup: Option<Setup>,
    transcript: Transcript,
    pub summary: String,
    pub has_warned: bool,
    /// False while an earlier mapping does not know that a value is secret.
    pub keeps_secrets: bool,
    pub effects: Vec<String>,
    pub tally: Tally,
}

impl Terraform {
    pub fn new(engine: Engine, transcript: Transcript) -> Self {
        Self {
            runner: match engine {
                Engine::Simulated => Runner::Simulated(Simulated::default()),
                Engine::Real => Runner::Real(Real::new()),
            },
            setup: None,
            transcript,
            summary: String::new(),
            has_warned: false,
            keeps_secrets: true,
            effects: Vec::new(),
            tally: Tally::default(),
        }
    }

    pub fn describe(&mut self, summary: String, mapping: &Json) {
        self.transcript.add(|| format!("{summary}\n{mapping}"));
        self.summary = summary;
    }

    /// Adds a line to the transcript.
    pub fn remark(&mut self, text: &str) {
        self.transcript.add(|| format!("  ({text})"));
    }

    pub fn use_provider(&mut self, setup: Setup) {
        self.setup = Some(setup);
    }

    fn setup(&self) -> Setup {
        self.setup.clone().expect("a provider")
    }

    /// `terraform plan -out`, with `-replace` for each of `replaced`.
    pub async fn plan(
        &mut self,
        configuration: &Configuration,
        replaced: &[&str],
    ) -> Result<Outcome, Fault> {
        let setup = self.setup();
        let shown = serde_json::to_string(configuration).unwrap();
        self.transcript
            .add(|| format!("\nplan {replaced:?} {shown}"));
        let outcome = match &mut self.runner {
            Runner::Simulated(core) => core.plan(&setup, configuration, replaced).await,
            Runner::Real(real) => real.plan(&setup, configuration, replaced).await,
        };
        self.record("plan", outcome)
    }

    /// Applies the last plan. The result includes the diagnostics of `planned`.
    pub async fn apply(&mut self, mut planned: Outcome) -> Result<Outcome, Fault> {
        if !planned.is_success() || !planned.has_changes {
            if !planned.is_success() {
                self.tally.count(!planned.stops.is_empty());
            }
            return Ok(planned);
        }
        let setup = self.setup();
        let outcome = match &mut self.runner {
            Runner::Simulated(core) => core.apply(&setup).await,
            Runner::Real(real) => real.apply(&setup).await,
        };
        let applied = self.record("apply", outcome)?;
        planned.messages.extend(applied.messages);
        planned.adaptations = applied.adaptations;
        planned.stops = applied.stops;
        self.tally.count(!planned.stops.is_empty());
        Ok(planned)
    }

    pub async fn run(&mut self, configuration: &Configuration) -> Result<Outcome, Fault> {
        let planned = self.plan(configuration, &[]).await?;
        self.apply(planned).await
    }

    /// Forgets the object at `address`, and imports it.
    pub async fn import(&mut self, address: &str, id: &str) -> Result<Outcome, Fault> {
        let setup = self.setup();
        let outcome = match &mut self.runner {
            Runner::Simulated(core) => core.import(&setup, address, id).await,
            Runner::Real(real) => real.import(&setup, address, id).await,
        };
        self.record("import", outcome)?.succeeded()
    }

    /// The attributes in the state, or null.
    pub fn state(&self, address: &str) -> Json {
        match &self.runner {
            Runner::Simulated(core) => core.state(address),
            Runner::Real(real) => real.state(address),
        }
    }

    fn stored(&self) -> String {
        match &self.runner {
            Runner::Simulated(core) => core.stored(),
            Runner::Real(real) => real.stored(),
        }
    }

    /// Adds a command to the transcript, and checks that it has shown and stored no secret.
    fn record(&mut self, command: &str, outcome: Result<Outcome, Fault>) -> Result<Outcome, Fault> {
        let log = std::mem::take(&mut *self.setup().signals.log.lock().unwrap());
        for line in log {
            self.transcript.add(|| format!("    {line}"));
            if !line.starts_with("GET") {
                self.effects.push(line);
            }
        }
        let mut outcome = outcome?;
        outcome.adaptations =
            std::mem::take(&mut *self.setup().signals.adaptations.lock().unwrap());
        outcome.stops = self.setup().signals.stops.take();
        for adaptation in &outcome.adaptations {
            self.remark(adaptation.name());
        }
        let (text, stored) = (outcome.text(), self.stored());
        let result = format!(
            "{command}: succeeds {}, changes {}",
            outcome.is_success(),
            outcome.has_changes
        );
        self.transcript
            .add(|| format!("{text}  {result}: {stored}"));
        self.effects.push(result);
        self.has_warned |= outcome.messages.iter().any(|one| !one.is_error);
        if !self.keeps_secrets {
            return Ok(outcome);
        }
        require(!text.contains(SECRET), Kind::SecretShown, || text.clone())?;
        require(!stored.contains(WRITE_ONLY), Kind::WriteOnlyStored, || {
            stored.clone()
        })?;
        Ok(outcome)
    }
}

impl Setup {
    /// A provider process.
    pub fn service(&self) -> impl Provider + Clone + use<> {
        let provider = self.generated.provider();
        let witness = Witness {
            adaptations: self.signals.adaptations.clone(),
            stops: self.signals.stops.clone(),
        };
        tfsdk::serve::service(provider.observed_by(Arc::new(witness)))
    }
}

/// Records adaptations and stops, and shortens the pauses for a lagging read, since the servers count requests and not seconds.
#[derive(Debug)]
struct Witness {
    adaptations: Arc<Mutex<Vec<Adaptation>>>,
    stops: Arc<StopLog>,
}

#[async_trait::async_trait]
impl Observer for Witness {
    fn configured(&self, _: &Arc<Client>) {}

    async fn before(&self, _: &HttpRequest) -> Result<(), String> {
        Ok(())
    }

    fn after(&self, _: &HttpRequest, _: Result<&HttpResponse, &str>) {}

    fn adapted(&self, _: &str, adaptation: Adaptation) {
        self.adaptations.lock().unwrap().push(adaptation);
    }

    fn stopped(&self, type_name: &str, stop: Stop) {
        self.stops.stopped(type_name, stop);
    }

    fn lag_pause(&self, _: Duration) -> Duration {
        Duration::from_millis(1)
    }
}
