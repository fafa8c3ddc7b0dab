//! Generates the provider of a draw, and takes it through the steps until the first fault.

use super::document::document;
use super::draw::{Draw, Update};
use super::excuses::{Excuse, excuses};
use super::generated::Generated;
use super::judge::{Fault, Judge, Kind, require};
use super::keys::Feature;
use super::mapping::mapping;
use super::server::Server;
use super::spellings::Core;
use super::steps::{Step, Transition};
use super::stops::{StopLog, Tally};
use super::transcript::{Transcript, private_state};
use super::values::{SECRET, WRITE_ONLY, config, word};
use fake_api::FakeApi;
use serde_json::{Value as Json, json};
use std::collections::BTreeSet;
use std::sync::Arc;
use tfsdk_rest::observe::Stop;
use tfsdk_testing::{Action, Failure, Message, Plan};

const WIDGET: &str = "acme_widget.w";

#[derive(Default)]
pub struct Outcome {
    pub fault: Option<(Step, Fault)>,
    /// The excuses of the steps that warned.
    pub excuses: BTreeSet<Excuse>,
    pub tally: Tally,
}

impl From<Failure> for Fault {
    fn from(failure: Failure) -> Self {
        let kind = match failure {
            Failure::Violations(_) => Kind::Violation,
            _ => Kind::Error,
        };
        let detail = failure.to_string();
        Self { kind, detail }
    }
}

async fn provider(draw: &Draw, stops: Arc<StopLog>) -> Result<Core, Fault> {
    let generated = Generated::new(&document(draw), &mapping(draw), None)?;
    let provider = generated.provider().observed_by(stops);
    Ok(Core::direct(tfsdk::serve::service(provider)).await?)
}

struct Run<'a> {
    draw: &'a Draw,
    core: Core,
    api: FakeApi<Server>,
    transcript: Transcript,
    /// The diagnostics since the last check.
    messages: Vec<Message>,
    /// How many of them came before the apply with a refused request.
    planned_messages: usize,
    /// The number of the secret that an import could not read.
    unread_secret: usize,
    /// Whether the last applied plan was empty.
    is_noop: bool,
    excuses: BTreeSet<Excuse>,
    /// Whether the provider has refused a write, which ends the draw.
    has_stopped: bool,
    stops: Arc<StopLog>,
    tally: Tally,
}

impl Run<'_> {
    /// Adds the requests so far to the transcript, and then `text`.
    fn trace(&mut self, text: impl FnOnce() -> String) {
        for line in std::mem::take(&mut self.api.state().log) {
            self.transcript.add(|| format!("    {line}"));
        }
        self.transcript.add(text);
    }

    /// Each run of Terraform has a provider that remembers nothing.
    async fn restart(&mut self, config: &Json) -> Result<(), Failure> {
        let mut block = json!({"endpoint": self.api.url});
        if self.draw.has(Feature::Scope) {
            block["org"] = config["note"].clone();
        }
        self.core.configure(block).await.map(drop)
    }

    async fn plan(&mut self, config: &Json) -> Result<Plan, Failure> {
        let refreshes = self.core.state(WIDGET).is_some();
        let plan = self.core.plan(WIDGET, config.clone()).await?;
        let of_read = self.core.read_warnings().iter().filter(|_| refreshes);
        (self.messages).extend(of_read.chain(&plan.warnings).cloned());
        self.trace(|| format!("  planned {:?}: {}", plan.action, plan.planned));
        Ok(plan)
    }

    async fn apply(&mut self, config: &Json, step: Step) -> Result<(), Failure> {
        self.restart(config).await?;
        let plan = self.plan(config).await?;
        self.is_noop = plan.action == Action::NoOp;
        if let Step::Fail(refusal) = step {
            let mut server = self.api.state();
            (server.refusal, server.writes) = (Some(refusal), 0);
            self.planned_messages = self.messages.len();
        }
        let result = self.core.apply_plan(&plan, config.clone()).await;
        let instance = self.core.state(WIDGET).cloned();
        let stored = self.api.state().stored.clone();
        self.trace(|| match instance {
            Some(one) => {
                let private = private_state(&one.private);
                format!("  state: {}\n  private: {private}", one.attributes)
            }
            None => "  state: none".to_owned(),
        });
        self.trace(|| format!("  server: {stored}"));
        self.messages.extend(result?);
        Ok(())
    }

    /// Checks and forgets the diagnostics, and returns them as text.
    fn take_messages(&mut self) -> Result<String, Fault> {
        let text = String::from_iter(self.messages.drain(..).map(|one| format!("  {one}\n")));
        if !text.is_empty() {
            self.transcript.add(|| text.trim_end().to_owned());
        }
        require(!text.contains(SECRET), Kind::SecretShown, || text.clone())?;
        if let Some(instance) = self.core.state(WIDGET) {
            let private = String::from_utf8_lossy(&instance.private);
            let all = format!("{} {private}", instance.attributes);
            require(!all.contains(WRITE_ONLY), Kind::WriteOnlyStored, || {
                all.clone()
            })?;
        }
        Ok(text)
    }

    /// Applies with a refused request. Returns whether the object is tainted or missing afterwards.
    async fn fail(&mut self, config: &Json, step: Step) -> Result<bool, Fault> {
        let result = self.apply(config, step).await;
        self.api.state().refusal = None;
        let was_refused = self.api.state().refused.take().is_some();
        let stops = self.stops.take();
        match result {
            Err(Failure::Errors(errors)) if was_refused => self.messages.extend(errors),
            // The next apply stops too, and is judged.
            Err(Failure::Errors(_))
                if stops.contains(&Stop::Secret) || stops.contains(&Stop::Unsendable) => {}
            other => other?,
        }
        // A warning of the refusal is no excuse for the next apply.
        if was_refused {
            let of_plan = self.messages[..self.planned_messages].to_vec();
            self.take_messages()?;
            self.messages = of_plan;
            self.api.state().busy = 0;
        }
        Ok(self.core.state(WIDGET).is_none_or(|one| one.tainted))
    }

    async fn import(&mut self) -> Result<(), Failure> {
        let id = match self.draw.update {
            Update::Element => "b1/mine".to_owned(),
            _ => self.api.state().id(),
        };
        self.unread_secret = self.api.state().secrets;
        self.core.set_state(WIDGET, None);
        self.core.import(WIDGET, &id).await?;
        (self.messages).extend(self.core.read_warnings().iter().cloned());
        Ok(())
    }

    async fn step(&mut self, transition: &Transition) -> Result<(), Fault> {
        let (draw, step) = (self.draw, transition.step);
        let config = config(draw, &transition.after);
        self.trace(|| format!("\n{step:?}: {config}"));
        let (stored, widget, created) = {
            let mut server = self.api.state();
            server.disown(transition);
            (server.stored.clone(), server.widget(), server.created)
        };
        if step == Step::Import {
            self.import().await?;
        }
        let is_lost = match transition.failing(draw) {
            Some(failing) => {
                self.fail(&super::values::config(draw, &failing.after), failing.step)
                    .await?
            }
            None => false,
        };
        let result = self.apply(&config, Step::ChangeNote).await;
        if let Err(Failure::Errors(errors)) = &result {
            self.messages.extend(errors.iter().cloned());
        }
        let warnings = self.take_messages()?;
        let (stops, excuses): (Vec<_>, Vec<_>) = excuses(draw, transition)
            .into_iter()
            .partition(|one| one.0.is_for_stop());
        let kinds = self.stops.take();
        self.has_stopped = kinds.contains(&Stop::Secret) || kinds.contains(&Stop::Unsendable);
        self.tally.count(self.has_stopped);
        if self.has_stopped {
            let is_justified = stops.iter().any(|(excuse, _)| {
                (*excuse == Excuse::FollowUpValueRemoved) == kinds.contains(&Stop::Unsendable)
            });
            require(is_justified, Kind::NeedlessStop, || warnings.clone())?;
            self.excuses.extend(stops.iter().map(|one| one.0));
        } else {
            result?;
        }
        let state = (self.core.state(WIDGET)).map_or(Json::Null, |one| one.json());
        let judge = Judge {
            draw,
            transition,
            is_new: self.api.state().created != created,
            is_noop: self.is_noop,
            state: &state,
        };
        judge.others(&stored, &self.api.state().stored)?;
        require(!self.api.state().has_orphan, Kind::Orphan, String::new)?;
        if self.has_stopped {
            return Ok(());
        }
        let is_needed = !judge.is_new || is_lost || judge.may_replace();
        require(is_needed, Kind::NeedlessReplacement, String::new)?;
        self.excuse(&warnings, &excuses)?;
        judge.configuration(&widget, &self.api.state().widget())?;
        self.check_follow_ups(&judge)?;
        let org = self.api.state().widget()["org"].clone();
        require(
            !draw.has(Feature::Scope) || org == config["note"],
            Kind::ChangeNotStored,
            || format!("the org is {org}"),
        )?;
        self.api.state().intrude();
        let plan = self.plan(&config).await?;
        let warnings = self.take_messages()?;
        require(plan.action == Action::NoOp, Kind::PlanNotEmpty, || {
            format!("{:?} from {} to {}", plan.action, plan.prior, plan.planned)
        })?;
        self.excuse(&warnings, &excuses)
    }

    fn excuse(&mut self, warnings: &str, excuses: &[(Excuse, usize)]) -> Result<(), Fault> {
        if warnings.is_empty() {
            return Ok(());
        }
        self.excuses.extend(excuses.iter().map(|one| one.0));
        require(!excuses.is_empty(), Kind::UnexcusedWarning, || {
            warnings.to_owned()
        })
    }

    fn check_follow_ups(&self, judge: &Judge) -> Result<(), Fault> {
        let (server, Transition { before, after, .. }) = (self.api.state(), judge.transition);
        require(server.busy == 0, Kind::NotAwaited, String::new)?;
        if !self.draw.has(Feature::Rotation) {
            return Ok(());
        }
        let is_due = before.rotation != after.rotation && !judge.is_new;
        let is_rotated = server.rotation == word(after.rotation);
        require(!is_due || is_rotated, Kind::ChangeNotStored, || {
            format!("the last rotation is {}", server.rotation)
        })?;
        let secret = &judge.state["secret"];
        let is_unread = self.unread_secret == server.secrets && secret.is_null();
        require(
            is_unread || *secret == server.secret(),
            Kind::StaleSecret,
            || format!("the state has {secret}, not {}", server.secret()),
        )
    }
}

pub async fn run(draw: &Draw, transitions: &[Transition], mut transcript: Transcript) -> Outcome {
    transcript.add(|| {
        let mapping = serde_yaml::to_string(&mapping(draw)).unwrap();
        format!("{}\n\n{}\n\n{mapping}", draw.summary(), document(draw))
    });
    let mut outcome = Outcome::default();
    let stops = Arc::<StopLog>::default();
    let core = match provider(draw, stops.clone()).await {
        Ok(core) => core,
        Err(fault) => {
            outcome.fault = Some((Step::Create, fault));
            return outcome;
        }
    };
    let drawn = draw.clone();
    let mut run = Run {
        draw,
        core,
        api: FakeApi::start(Server::new(draw), move |server, request| {
            super::gate::respond(&drawn, server, request)
        }),
        transcript,
        messages: Vec::new(),
        planned_messages: 0,
        unread_secret: 0,
        is_noop: false,
        has_stopped: false,
        stops,
        tally: Tally::default(),
        excuses: BTreeSet::new(),
    };
    for transition in transitions {
        if let Err(fault) = run.step(transition).await {
            run.trace(|| format!("\n{:?}: {}", fault.kind, fault.detail));
            outcome.fault = Some((transition.step, fault));
            break;
        }
        if run.has_stopped {
            break;
        }
    }
    outcome.excuses = run.excuses;
    outcome.tally = run.tally;
    outcome
}
