//! Takes the provider of a draw through its steps, until the first fault.

use super::document::{document, mapping};
use super::draw::{Draw, Extra, Place, Step, Team, Update};
use super::server::{Server, TEAM, holders, sailors};
use crate::random::sweep::generated::Generated;
use crate::random::sweep::judge::{Fault, Kind, require};
use crate::random::sweep::spellings::Core;
use crate::random::sweep::stops::StopLog;
use crate::random::sweep::transcript::Transcript;
use fake_api::FakeApi;
use serde_json::{Value as Json, json};
use std::sync::Arc;
use tfsdk_testing::{Action, Failure};

const WIDGET: &str = "acme_widget.w";

/// How often each part of the configuration has changed.
#[derive(Default)]
struct Changes {
    note: usize,
    label: usize,
    holders: usize,
    references: usize,
    parts: usize,
    password: usize,
}

struct Run<'a> {
    draw: &'a Draw,
    generated: Generated,
    core: Core,
    api: FakeApi<Server>,
    transcript: Transcript,
    changes: Changes,
    /// The provider's default for the scope.
    default: Option<&'static str>,
    /// The extras of which no argument has the values of others.
    unoffered: Vec<Extra>,
    stops: Arc<StopLog>,
}

/// Whether `stored` has each value of `wanted`.
fn contains(stored: &Json, wanted: &Json) -> bool {
    match (stored, wanted) {
        (_, Json::Object(members)) => {
            (members.iter()).all(|(name, value)| contains(&stored[name], value))
        }
        (Json::Array(stored), Json::Array(wanted)) => {
            let is_stored = |element| stored.iter().any(|other| contains(other, element));
            stored.len() == wanted.len() && wanted.iter().all(is_stored)
        }
        _ => stored == wanted,
    }
}

impl Run<'_> {
    fn holder(&self) -> Json {
        let mut holder = json!({"label": format!("label {}", self.changes.label)});
        let sailor = |number| json!({"id": format!("s{number}")});
        if self.draw.has(Extra::Reference) {
            holder["sailor"] = sailor(self.changes.references);
        }
        if self.draw.has(Extra::References) {
            holder["sailors"] = (0..self.changes.references + 2).rev().map(sailor).collect();
        }
        holder
    }

    /// What the configuration asks for, as the server stores it.
    fn wanted(&self) -> Json {
        let (changes, holder) = (&self.changes, self.holder());
        let names = (0..changes.holders + 2).rev();
        let names = names.map(|number| format!("cabin {number}"));
        let named = |name, mut element: Json| {
            element["name"] = json!(name);
            element
        };
        let mut widget = match self.draw.place {
            Place::Top => holder,
            Place::Object => json!({"hull": holder}),
            Place::List | Place::Set => {
                json!({"cabins": Json::from_iter(names.map(|name| named(name, holder.clone())))})
            }
            Place::Map => {
                json!({"cabins": Json::from_iter(names.map(|name| (name, holder.clone())))})
            }
            Place::Deep => {
                let cabins = names.map(|name| named(name, json!({"hull": holder})));
                json!({"cabins": Json::from_iter(cabins)})
            }
            Place::Variant if changes.holders.is_multiple_of(2) => json!({"source": holder}),
            Place::Variant => json!({"source": {"target": "there"}}),
        };
        widget["name"] = json!("mine");
        widget["note"] = json!(format!("note {}", changes.note));
        widget["password"] = json!(format!("password {}", changes.password));
        widget
    }

    fn wanted_parts(&self) -> Json {
        let number = self.changes.parts;
        json!({"motto": format!("motto {number}"), "editors": [format!("editor{number}")]})
    }

    fn config(&self) -> Json {
        let mut config = self.wanted();
        for (_, holder) in holders(self.draw, &mut config) {
            for (property, attribute) in [("sailor", "sailor_id"), ("sailors", "sailor_ids")] {
                let all = sailors(holder, property).into_iter();
                let ids = Json::from_iter(all.map(|sailor| sailor["id"].clone()));
                if self.generated.has_argument(attribute) {
                    let is_list = holder[property].is_array();
                    holder[attribute] = if is_list { ids } else { ids[0].clone() };
                    holder.as_object_mut().unwrap().remove(property);
                }
            }
        }
        if let Some(source) = config.get_mut("source") {
            let variant = if source["target"].is_null() {
                "disk"
            } else {
                "link"
            };
            *source = json!({variant: source.take()});
        }
        if self.draw.has_parts {
            let mut parts = self.wanted_parts();
            (config["motto"], config["editors"]) = (parts["motto"].take(), parts["editors"].take());
        }
        self.with_team(config)
    }

    fn with_team(&self, mut block: Json) -> Json {
        if (self.draw.scope).is_some_and(|scope| scope.team == Team::Resource) {
            block["team_id"] = json!(TEAM);
        }
        block
    }

    /// Each run of Terraform has a provider that remembers nothing.
    async fn restart(&mut self) -> Result<(), Failure> {
        let mut block = json!({"endpoint": self.api.url});
        if let Some(team) = self.default {
            block["team_id"] = json!(team);
        }
        self.core.configure(block).await.map(drop)
    }

    async fn apply(&mut self) -> Result<(), Fault> {
        self.stops.count_step();
        self.restart().await?;
        let config = self.config();
        let plan = self.core.plan(WIDGET, config.clone()).await?;
        let is_new = self.api.state().created == 0;
        let is_needed = is_new || matches!(plan.action, Action::Update | Action::NoOp);
        require(is_needed, Kind::NeedlessReplacement, || {
            format!("the plan is {:?}", plan.action)
        })?;
        self.api.state().intrude(&self.unoffered);
        let theirs = self.api.state().values(&self.unoffered);
        let warnings = self.core.apply_plan(&plan, config.clone()).await?;
        self.judge_server()?;
        for (address, value) in self.api.state().values(&self.unoffered) {
            let before = theirs.get(&address).unwrap_or(&Json::Null);
            // A merge patch leaves the rank of a replaced sailor to the next one.
            let is_merged = before.is_null() && self.draw.update == Update::MergePatch;
            require(
                *before == value || is_merged,
                Kind::UnofferedValueChanged,
                || format!("{address} was {before}, and is {value}"),
            )?;
        }
        require(warnings.is_empty(), Kind::UnexcusedWarning, || {
            warnings[0].to_string()
        })?;
        let plan = self.core.plan(WIDGET, config).await?;
        require(plan.action == Action::NoOp, Kind::PlanNotEmpty, || {
            format!("{:?} from {} to {}", plan.action, plan.prior, plan.planned)
        })
    }

    fn judge_server(&self) -> Result<(), Fault> {
        let server = self.api.state();
        let has_parts = !self.draw.has_parts || server.parts == self.wanted_parts();
        let is_stored = has_parts && contains(&server.stored, &self.wanted());
        require(is_stored, Kind::ChangeNotStored, || {
            format!("the server has {} and {}", server.stored, server.parts)
        })
    }

    async fn fail_task(&mut self) -> Result<(), Fault> {
        self.changes.password += 1;
        self.restart().await?;
        self.stops.count_step();
        self.api.state().fails_tasks = true;
        let result = self.core.apply(WIDGET, self.config()).await;
        self.api.state().fails_tasks = false;
        match result {
            Err(Failure::Errors(_)) => Ok(()),
            Err(other) => Err(other.into()),
            Ok(_) => require(false, Kind::NotAwaited, || "the task failed".to_owned()),
        }
    }

    /// Whether a type without a state is in the widget's team.
    fn has_right_default(&self) -> bool {
        let lacks_team = (self.draw.scope).is_some_and(|scope| scope.team == Team::Nobody);
        !lacks_team || self.default.is_none()
    }

    async fn import(&mut self) -> Result<(), Failure> {
        let id = match self.draw.scope {
            Some(scope) if scope.is_required => format!("w1/{TEAM}"),
            Some(scope) if scope.team == Team::Resource => format!("{TEAM}/w1"),
            _ => self.api.state().id(),
        };
        // No import can read the password, so the next apply sends a new one.
        self.changes.password += 1;
        self.core.set_state(WIDGET, None);
        self.core.import(WIDGET, &id).await
    }

    async fn look_up(&mut self) -> Result<(), Fault> {
        let id = self.api.state().id();
        for block in [json!({"id": id}), json!({"name": "mine"})] {
            let block = self.with_team(block);
            let found = self.core.read_data_source("acme_widget", block).await?;
            require(found["id"] == id, Kind::Error, || found.to_string())?;
        }
        Ok(())
    }

    async fn step(&mut self, step: Step) -> Result<(), Fault> {
        match step {
            Step::ChangeNote => self.changes.note += 1,
            Step::ChangeLabel => self.changes.label += 1,
            Step::ChangeHolders => self.changes.holders += 1,
            Step::ChangeReferences => self.changes.references += 1,
            Step::ChangeParts => self.changes.parts += 1,
            Step::FailTask => self.fail_task().await?,
            Step::SetDefault => self.default = Some(TEAM),
            Step::Detach => self.api.state().state = "detached",
            Step::Import | Step::LookUp if !self.has_right_default() => self.changes.note += 1,
            Step::Import => self.import().await?,
            Step::LookUp => return self.look_up().await,
        }
        self.apply().await
    }

    async fn destroy(&mut self) -> Result<(), Fault> {
        self.restart().await?;
        self.core.destroy(WIDGET).await?;
        let is_gone = self.api.state().stored.is_null();
        require(is_gone, Kind::Orphan, String::new)
    }

    /// The first fault of the step `name`. A bad request explains whatever follows it.
    fn finish(&mut self, name: &str, result: Result<(), Fault>) -> Result<(), Fault> {
        let mut server = self.api.state();
        self.transcript.add(|| format!("\n{name}"));
        for line in server.log.drain(..) {
            self.transcript.add(|| format!("    {line}"));
        }
        let state = self.core.state(WIDGET).map(|instance| instance.json());
        (self.transcript).add(|| format!("  state: {}", state.unwrap_or_default()));
        match server.fault.take().or(result.err()) {
            Some(Fault { kind, detail }) => require(false, kind, || format!("{name}: {detail}")),
            None => Ok(()),
        }
    }
}

pub async fn run(
    draw: &Draw,
    mut transcript: Transcript,
    stops: Arc<StopLog>,
) -> Result<(), Fault> {
    transcript.add(|| format!("{draw:?}\n\n{}\n\n{}", document(draw), mapping(draw)));
    let generated = Generated::new(&document(draw), &mapping(draw), None)?;
    let mut unoffered = draw.extras.clone();
    unoffered.retain(|extra| !generated.has_argument(extra.property()));
    let is_reduced = !draw.has(Extra::References) || unoffered.contains(&Extra::References);
    require(
        is_reduced || draw.place != Place::Top,
        Kind::Rejected,
        || "the sailors are no references, so the draw would not test those".to_owned(),
    )?;
    let has_default = draw.scope.is_some_and(|scope| scope.team == Team::Provider);
    let provider = generated.provider().observed_by(stops.clone());
    let mut run = Run {
        draw,
        core: Core::direct(tfsdk::serve::service(provider)).await?,
        generated,
        api: FakeApi::start(Server::new(draw), Server::respond),
        transcript,
        changes: Changes::default(),
        default: has_default.then_some(TEAM),
        unoffered,
        stops,
    };
    let result = run.apply().await;
    run.finish("Create", result)?;
    for step in &draw.steps {
        let result = run.step(*step).await;
        run.finish(&format!("{step:?}"), result)?;
    }
    let result = run.destroy().await;
    run.finish("Destroy", result)
}
