//! Runs a subject's provider in this process, and records its plans, requests and states, and the server's object.

use super::subject::{Api, Probe, Subject};
use super::values::{self, Scalars, at, scalars};
use crate::random::sweep::generated::Generated;
use crate::random::sweep::judge::Fault;
use crate::random::sweep::stops::StopLog;
use fake_api::{FakeApi, Request, Response};
use serde_json::{Value as Json, json};
use std::collections::BTreeSet;
use std::fmt;
use std::sync::Arc;
use tfsdk_rest::observe::Stop;
use tfsdk_testing::{Action, Core, Failure, Refreshed};

pub struct Exchange {
    pub request: Request,
    pub body: Json,
    pub response: Json,
}

/// One apply. Each pair has the value before it and after it.
#[derive(Default)]
pub struct Step {
    pub configs: [Json; 2],
    pub stored: [Json; 2],
    pub states: [Json; 2],
    /// `None` if the plan has failed.
    pub action: Option<Action>,
    pub error: Option<String>,
    pub stops: BTreeSet<Stop>,
    /// Without those of the refresh before it.
    pub exchanges: Vec<Exchange>,
}

#[derive(Default)]
pub struct History {
    pub provider: Json,
    pub inputs: Vec<&'static str>,
    pub applies: Vec<Step>,
    /// An import of the object, with the configuration that it then had.
    pub import: Step,
    /// A second create of an existing object.
    pub duplicate: Option<Step>,
    pub refresh: Step,
    /// The probes after which a refresh has removed the object from the state; `None` if the subject has none.
    pub gone: Option<Vec<Probe>>,
    /// Those with which a delete has succeeded.
    pub deleted: Vec<Probe>,
    pub destroy: Step,
    pub trials: Vec<Trial>,
    pub lookup: Option<Lookup>,
}

/// A configuration that was only validated.
pub struct Trial {
    pub config: Json,
    pub is_refused: bool,
}

/// A read of the data source by the keys of the import ID. Its first state is that of the resource.
pub struct Lookup {
    pub step: Step,
    pub works_without_arguments: bool,
    /// The signs of the probes with status 200 that make it fail.
    pub hiding: Vec<&'static str>,
    /// The results for keys that no object has, without and with `ignore_not_found`. `None` for a singleton.
    pub missing: Option<[Option<Json>; 2]>,
}

impl Exchange {
    pub fn is_write(&self) -> bool {
        self.request.method() != "GET"
    }

    /// Whether it is a request to an operation such as `GET /trays/{id}`.
    pub fn is(&self, operation: &str) -> bool {
        let own = format!("{} {}", self.request.method(), self.request.path());
        let mut segments = own.split('/').zip(operation.split('/'));
        own.split('/').count() == operation.split('/').count()
            && segments.all(|(actual, stated)| actual == stated || stated.starts_with('{'))
    }
}

impl Step {
    /// Whether it has failed because the server still has a removed value.
    pub fn has_kept_removal(&self) -> bool {
        let error = self.error.as_deref().unwrap_or_default();
        error.contains("was removed from the configuration, but the API still returns")
    }

    pub fn did(&self, action: Action) -> bool {
        self.action == Some(action) && self.error.is_none()
    }

    pub fn configured(&self, address: &str) -> [Scalars; 2] {
        self.configs
            .each_ref()
            .map(|config| scalars(at(config, address)))
    }

    pub fn changes(&self, address: &str) -> bool {
        at(&self.configs[0], address) != at(&self.configs[1], address)
    }

    pub fn removes(&self, address: &str) -> bool {
        self.changes(address) && self.configured(address)[1].is_empty()
    }

    pub fn first(&self, operation: &str) -> Option<&Exchange> {
        self.exchanges
            .iter()
            .find(|exchange| exchange.is(operation))
    }

    pub fn writes(&self) -> impl Iterator<Item = &Exchange> {
        self.exchanges.iter().filter(|exchange| exchange.is_write())
    }
}

struct Recorder {
    api: Box<dyn Api>,
    /// A request line, and the response that it gets in place of the true one.
    probe: Option<(String, Probe)>,
    exchanges: Vec<Exchange>,
}

impl Recorder {
    fn respond(&mut self, request: &Request) -> Response {
        let probe = self.probe.clone().filter(|(line, _)| *line == request.line);
        // The provider believes the response to a delete only if a read agrees.
        let is_deleted = self.probe.is_some() && self.exchanges.iter().any(Exchange::is_write);
        let response = match probe {
            None if is_deleted => Response::new(404, json!({"message": "no such object"})),
            None => self.api.respond(request),
            Some((_, probe)) if probe.status != 200 => Response::new(probe.status, probe.body),
            Some((_, probe)) => {
                let mut response = self.api.respond(request);
                crate::random::sweep::patch::merge(&mut response.body, &probe.body);
                response
            }
        };
        self.exchanges.push(Exchange {
            request: request.clone(),
            body: values::written(request.json()),
            response: response.body.clone(),
        });
        response
    }
}

struct Run {
    core: Core,
    stops: Arc<StopLog>,
    server: FakeApi<Recorder>,
    provider: Json,
    address: String,
    config: Json,
}

impl Run {
    fn state(&self) -> Json {
        self.core
            .state(&self.address)
            .map_or(Json::Null, |instance| instance.json())
    }

    /// Each run of Terraform has a provider that remembers nothing.
    async fn begin(&mut self) -> Result<Step, Failure> {
        self.core.configure(self.provider.clone()).await?;
        self.server.state().exchanges.clear();
        let stored = self.server.state().api.object();
        Ok(Step {
            configs: [self.config.clone(), self.config.clone()],
            stored: [stored, Json::Null],
            states: [self.state(), Json::Null],
            ..Step::default()
        })
    }

    fn end<T>(&self, mut step: Step, result: Result<T, Failure>) -> Step {
        step.error = result.err().map(|failure| failure.to_string());
        step.stops = self.stops.take();
        step.states[1] = self.state();
        let mut recorder = self.server.state();
        step.stored[1] = recorder.api.object();
        step.exchanges = std::mem::take(&mut recorder.exchanges);
        step
    }

    async fn apply(&mut self, config: &Json) -> Result<Step, Failure> {
        self.server.state().api.intrude();
        let mut step = self.begin().await?;
        step.configs[1] = config.clone();
        self.config = config.clone();
        let plan = self.core.plan(&self.address, config.clone()).await;
        self.server.state().exchanges.clear();
        step.states[0] = self.state();
        let result = match plan {
            Ok(plan) => {
                step.action = Some(plan.action);
                self.core.apply_plan(&plan, config.clone()).await
            }
            Err(failure) => Err(failure),
        };
        Ok(self.end(step, result))
    }

    async fn import(&mut self, format: &str) -> Result<Step, Failure> {
        let step = self.begin().await?;
        let mut id = if format.contains('{') {
            format
        } else {
            "singleton"
        }
        .to_owned();
        for (name, value) in step.states[0].as_object().into_iter().flatten() {
            id = id.replace(&format!("{{{name}}}"), &values::text(value));
        }
        self.core.set_state(&self.address, None);
        let result = self.core.import(&self.address, &id).await;
        Ok(self.end(step, result))
    }

    async fn refresh(&mut self) -> Result<Step, Failure> {
        let step = self.begin().await?;
        let result = self.core.refresh(&self.address).await;
        Ok(self.end(step, result))
    }

    async fn destroy(&mut self, refresh: &Step) -> Result<Step, Failure> {
        let mut step = self.begin().await?;
        step.action = Some(Action::Delete);
        let result = self.core.destroy(&self.address).await;
        let mut step = self.end(step, result);
        step.exchanges
            .drain(..refresh.exchanges.len().min(step.exchanges.len()));
        Ok(step)
    }

    /// The `probes` that remove the object from the state as the response to `line`, which is a read or a delete.
    async fn probe(&mut self, line: &str, probes: &[Probe]) -> Result<Vec<Probe>, Failure> {
        let instance = self.core.state(&self.address).cloned();
        let mut effective = Vec::new();
        for probe in probes {
            self.begin().await?;
            self.server.state().probe = Some((line.to_owned(), probe.clone()));
            let is_gone = if line.starts_with("GET") {
                matches!(self.core.refresh(&self.address).await, Ok(Refreshed::Gone))
            } else {
                probe.status != 200 && self.core.destroy(&self.address).await.is_ok()
            };
            effective.extend(is_gone.then(|| probe.clone()));
            self.core.set_state(&self.address, instance.clone());
        }
        self.server.state().probe = None;
        Ok(effective)
    }

    async fn look_up(&mut self, format: &str, probes: &[Probe]) -> Result<Lookup, Failure> {
        let type_name = self.address.replace(".it", "");
        let state = self.state();
        let keys = format.split(['{', '}']).skip(1).step_by(2);
        let mut config = json!({});
        for key in keys {
            config[key] = state[key].clone();
        }
        let mut step = self.begin().await?;
        step.configs[1] = config.clone();
        let result = self.core.read_data_source(&type_name, config.clone()).await;
        let found = result.as_ref().ok().cloned().unwrap_or_default();
        let mut step = self.end(step, result);
        step.states[1] = found;

        let mut hiding = Vec::new();
        for probe in probes.iter().filter(|probe| probe.status == 200) {
            self.begin().await?;
            let line = step.exchanges[0].request.line.clone();
            self.server.state().probe = Some((line, probe.clone()));
            let result = self.core.read_data_source(&type_name, config.clone()).await;
            hiding.extend(result.is_err().then_some(probe.sign));
        }
        self.server.state().probe = None;
        let without_arguments = self.core.read_data_source(&type_name, json!({})).await;
        let missing = self.look_up_missing(&type_name, config).await;
        Ok(Lookup {
            missing,
            step,
            works_without_arguments: without_arguments.is_ok(),
            hiding,
        })
    }

    async fn look_up_missing(
        &mut self,
        type_name: &str,
        mut config: Json,
    ) -> Option<[Option<Json>; 2]> {
        let keys = config.as_object_mut().filter(|keys| !keys.is_empty())?;
        keys.values_mut().for_each(|key| *key = json!("nobody"));
        let strict = self.core.read_data_source(type_name, config.clone()).await;
        config["ignore_not_found"] = json!(true);
        let lenient = self.core.read_data_source(type_name, config).await;
        Some([strict.ok(), lenient.ok()])
    }

    /// Imports the object and creates it again, and then restores the state.
    async fn revisit(
        &mut self,
        history: &mut History,
        format: &str,
        is_named: bool,
    ) -> Result<(), Failure> {
        let instance = self.core.state(&self.address).cloned();
        history.import = self.import(format).await?;
        if is_named {
            self.core.set_state(&self.address, None);
            let config = self.config.clone();
            history.duplicate = Some(self.apply(&config).await?);
        }
        self.core.set_state(&self.address, instance);
        Ok(())
    }
}

fn generate(subject: &Subject) -> Result<Generated, Fault> {
    let earlier = subject.locked_document.as_ref();
    let earlier = earlier.map(|document| Generated::new(document, &subject.mapping, None));
    Generated::new(
        &subject.document,
        &subject.mapping,
        earlier.transpose()?.as_ref(),
    )
}

impl History {
    pub async fn of(subject: Subject, import_format: &str) -> Result<Self, Fault> {
        let generated = generate(&subject)?;
        let recorder = Recorder {
            api: subject.api,
            probe: None,
            exchanges: Vec::new(),
        };
        let stops = Arc::<StopLog>::default();
        let provider = generated.provider().observed_by(stops.clone());
        let mut run = Run {
            core: Core::direct(tfsdk::serve::service(provider)).await?,
            stops,
            server: FakeApi::start(recorder, Recorder::respond),
            provider: subject.provider.clone(),
            address: format!("acme_{}.it", subject.name),
            config: Json::Null,
        };
        run.provider["endpoint"] = json!(run.server.url);
        let mut history = Self {
            provider: subject.provider,
            inputs: subject.inputs,
            ..Self::default()
        };
        for (index, config) in subject.configs.iter().enumerate() {
            let step = run.apply(config).await?;
            // Every later apply would try that removal again.
            let is_last = step.has_kept_removal();
            history.applies.push(step);
            if is_last {
                break;
            }
            if index == 1 {
                run.revisit(&mut history, import_format, subject.is_named)
                    .await?;
            }
        }
        for edit in &subject.trials {
            let mut config = subject.configs[0].clone();
            crate::random::sweep::patch::merge(&mut config, edit);
            let is_refused = run
                .core
                .validate(&run.address, config.clone())
                .await
                .is_err();
            history.trials.push(Trial { config, is_refused });
        }
        if subject.has_data_source {
            history.lookup = Some(run.look_up(import_format, &subject.probes).await?);
        }
        history.refresh = run.refresh().await?;
        if let Some(read) = history.refresh.exchanges.first()
            && !subject.probes.is_empty()
        {
            history.gone = Some(run.probe(&read.request.line, &subject.probes).await?);
            if !subject.mapping["resources"][subject.name]["delete"].is_null() {
                let delete = format!("DELETE {}", read.request.path());
                history.deleted = run.probe(&delete, &subject.probes).await?;
            }
        }
        history.destroy = run.destroy(&history.refresh).await?;
        Ok(history)
    }

    pub fn steps(&self) -> impl Iterator<Item = &Step> {
        self.applies.iter().chain([&self.refresh, &self.destroy])
    }

    /// The successful steps in which the request of a row with this label may be sent.
    pub fn occasions(&self, label: &str) -> Vec<&Step> {
        let actions: &[Action] = match label {
            "read" => return vec![&self.refresh],
            "create" => &[Action::Create],
            "update" => &[Action::Update],
            "destroy" | "delete" => &[Action::Delete],
            _ => &[Action::Create, Action::Update, Action::Delete],
        };
        self.steps()
            .filter(|step| actions.iter().any(|action| step.did(*action)))
            .collect()
    }
}

impl fmt::Display for History {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        for step in self.steps().chain([&self.import]).chain(&self.duplicate) {
            writeln!(
                formatter,
                "{:?} {} {:?}",
                step.action, step.configs[1], step.error
            )?;
            for exchange in &step.exchanges {
                writeln!(formatter, "    {}", exchange.request.summary())?;
            }
            writeln!(
                formatter,
                "  server: {}\n  state: {}",
                step.stored[1], step.states[1]
            )?;
        }
        for trial in &self.trials {
            writeln!(formatter, "refused: {} {}", trial.is_refused, trial.config)?;
        }
        if let Some(Lookup { step, .. }) = &self.lookup {
            writeln!(
                formatter,
                "data source: {} {:?}",
                step.states[1], step.error
            )?;
        }
        let signs = |probes: &[Probe]| Vec::from_iter(probes.iter().map(|probe| probe.sign));
        write!(
            formatter,
            "gone: {:?}, deleted: {:?}",
            self.gone.as_deref().map(signs),
            signs(&self.deleted)
        )
    }
}
