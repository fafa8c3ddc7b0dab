//! Takes the steps of a script, has each judged, and requires that the configuration is reached in the end.

use super::adaptations;
use super::judge::Judge;
use super::paths::{MAIN, Values, argument, label, last_name, set};
use super::server::{Server, Trouble};
use super::shape::Feature;
use super::shape::{Conversion, Role, Secrets, Shape, is_secret};
use crate::random::sweep::generated::Generated;
use crate::random::sweep::judge::{Fault, Kind, require};
use crate::random::sweep::whole::terraform::{
    Change, Configuration, Outcome, Setup, Signals, Terraform,
};
use fake_api::FakeApi;
use serde_json::{Value as Json, json};
use std::collections::BTreeSet;
use tfsdk_rest::observe::Stop;

const ADDRESS: &str = "acme_relay.main";

/// A path and its new value. Null removes it.
pub type Edit = (String, Json);

/// One plan and its apply.
#[derive(Clone, Debug, Default)]
pub struct Step {
    /// Of the configuration.
    pub edits: Vec<Edit>,
    /// What another client stores before the plan, and between the plan and the apply.
    pub drift: Vec<Edit>,
    pub race: Vec<Edit>,
    pub imports: bool,
    pub replaces: bool,
    pub trouble: Option<Trouble>,
}

#[derive(Debug, Default)]
pub struct Script {
    pub shape: Shape,
    /// The arguments under `ignore_changes`.
    pub ignored: Vec<&'static str>,
    /// Whether a mapping without the conversions takes the first step.
    pub is_remapped: bool,
    /// The first creates the relay.
    pub steps: Vec<Step>,
}

struct Run<'a> {
    script: &'a Script,
    /// The shape whose mapping is in use.
    shape: Shape,
    terraform: &'a mut Terraform,
    api: FakeApi<Server>,
    signals: Signals,
    generated: Option<Generated>,
    /// The resource blocks, as the relays of a hub.
    wanted: Json,
    ever_configured: BTreeSet<String>,
    /// The hidden secrets that others have set, or whose loss an error has named.
    unmanaged_secrets: BTreeSet<String>,
}

impl Script {
    pub async fn run(&self, terraform: &mut Terraform) -> Result<(), Fault> {
        let summary = format!("{:?} ignored={:?}", self.shape, self.ignored);
        terraform.describe(summary, &self.shape.mapping());
        let mut run = Run::new(self, terraform);
        let (create, updates) = self.steps.split_first().expect("a create");
        if self.is_remapped {
            run.shape.conversion = Conversion::None;
        }
        run.generate()?;
        if needs_other_configuration(&run.take(create).await?) {
            return Ok(());
        }
        run.terraform.has_warned = false;
        if self.is_remapped {
            run.shape = self.shape.clone();
            run.generate()?;
        }
        for step in updates {
            if needs_other_configuration(&run.take(step).await?) {
                return Ok(());
            }
        }
        run.settle().await
    }
}

fn needs_other_configuration(outcome: &Outcome) -> bool {
    [Stop::Secret, Stop::LossyConversion, Stop::ExistingElement]
        .iter()
        .any(|stop| outcome.stops.contains(stop))
}

fn side_of_plan(outcome: &Outcome, side: fn(&Change) -> &Json) -> Values {
    let relays = outcome.changes.iter().map(side);
    let relays = Vec::from_iter(relays.filter(|relay| !relay.is_null()));
    Values::of(&json!({"relays": relays}))
}

impl<'a> Run<'a> {
    fn new(script: &'a Script, terraform: &'a mut Terraform) -> Self {
        let signals = Signals::default();
        Self {
            script,
            shape: script.shape.clone(),
            terraform,
            api: Server::start(&script.shape, &signals),
            signals,
            generated: None,
            wanted: json!({"relays": []}),
            ever_configured: BTreeSet::new(),
            unmanaged_secrets: BTreeSet::new(),
        }
    }

    fn generate(&mut self) -> Result<(), Fault> {
        let (document, mapping) = (self.shape.document(), self.shape.mapping());
        let generated = Generated::new(&document, &mapping, self.generated.as_ref())?;
        self.terraform.use_provider(Setup {
            generated: generated.clone(),
            block: json!({"endpoint": self.api.url}),
            signals: self.signals.clone(),
        });
        self.generated = Some(generated);
        Ok(())
    }

    fn configuration(&self) -> Configuration {
        let mut configuration = Configuration::new();
        for relay in self.wanted["relays"].as_array().unwrap() {
            let mut block = relay.clone();
            if self.shape.role == Role::Element {
                block["hub_id"] = json!("h1");
            }
            block["lifecycle"] = json!({"ignore_changes": self.script.ignored});
            configuration.insert(format!("acme_relay.{}", label(relay)), block);
        }
        configuration
    }

    fn stored(&self) -> Values {
        Values::of(&self.api.state().hub)
    }

    fn intrude(&mut self, edits: &[Edit]) {
        for (path, value) in edits {
            self.terraform
                .remark(&format!("others set {path} to {value}"));
            self.api.state().store(path, value.clone());
            if is_secret(path) {
                self.unmanaged_secrets.insert(path.clone());
            }
        }
    }

    async fn import(&mut self) -> Result<Outcome, Fault> {
        let stored = self.stored();
        let id = match self.shape.role {
            Role::Element => "h1/main",
            Role::Singleton => "relay",
            Role::Object | Role::Parent => stored.get(&format!("{MAIN}.id")).as_str().unwrap(),
        };
        self.terraform.import(ADDRESS, id).await
    }

    async fn take(&mut self, step: &Step) -> Result<Outcome, Fault> {
        self.intrude(&step.drift);
        if step.imports {
            self.import().await?;
        }
        for (path, value) in &step.edits {
            set(&mut self.wanted, path, value.clone());
        }
        let replaced: &[&str] = if step.replaces { &[ADDRESS] } else { &[] };
        let configuration = self.configuration();
        let plan = self.terraform.plan(&configuration, replaced).await?;
        self.intrude(&step.race);
        let before = self.stored();
        self.terraform
            .remark(&format!("trouble: {:?}", step.trouble));
        self.api.state().begin_apply(step.trouble);
        let mut outcome = self.terraform.apply(plan).await?;
        self.api.state().end_apply();
        if outcome.has_stopped_for_secret() {
            require(
                self.may_lack_secret(step, &before),
                Kind::NeedlessStop,
                || outcome.text(),
            )?;
        } else if outcome.stops.contains(&Stop::LossyConversion) {
            let has_cause = self.has_value_in_unknown_form(&before, &outcome);
            require(has_cause, Kind::NeedlessStop, || outcome.text())?;
        } else if outcome.stops.contains(&Stop::ExistingElement) {
            let has_cause = self.would_overwrite_unplanned_slot(&before, &outcome);
            require(has_cause, Kind::NeedlessStop, || outcome.text())?;
        } else if outcome.has_stopped_for_change() {
            let has_cause = !step.race.is_empty()
                || matches!(step.trouble, Some(Trouble::Stale(_) | Trouble::Lag(_)));
            require(has_cause, Kind::NeedlessStop, || outcome.text())?;
        } else if step.trouble.is_none() && !self.may_report_reset(&outcome) {
            outcome = outcome.succeeded()?;
        }
        self.judge(step, before, &outcome)?;
        adaptations::require_causes(self.script, step, &outcome.adaptations)?;
        Ok(outcome)
    }

    /// Whether the server has a secret that the writing resource does not know, or no read shows that it has none.
    fn may_lack_secret(&self, step: &Step, stored: &Values) -> bool {
        let is_imported = step.imports || self.script.steps.iter().any(|step| step.imports);
        let configured = Values::of(&self.wanted);
        let is_shared = self.shape.role == Role::Element;
        let is_unknown = |path: &str| {
            is_shared || !configured.has(path) || self.script.ignored.contains(&argument(path))
        };
        let has_unknown = stored
            .paths()
            .any(|path| is_secret(path) && is_unknown(path));
        let has_others = stored.paths().any(|path| path.contains("foreign"));
        let is_unseen = self.shape.secrets != Secrets::Returned
            && (is_shared || has_others || self.shape.role == Role::Singleton);
        // Until one element shows a secret, reads may hide those of all.
        let is_first =
            is_shared && configured.paths().any(is_secret) && !stored.paths().any(is_secret);
        has_unknown && self.shape.secrets != Secrets::Returned
            || is_imported
            || is_unseen
            || is_first
    }

    /// Whether the error names a stored value that has only a `to`, and that the configuration does not decide.
    fn has_value_in_unknown_form(&self, stored: &Values, outcome: &Outcome) -> bool {
        let configured = Values::of(&self.wanted);
        let is_one_way = |path: &str| {
            if is_secret(path) {
                self.shape.has(Feature::EncodedSecrets) && self.shape.secrets == Secrets::Returned
            } else {
                self.shape.conversion == Conversion::OneWay
            }
        };
        let is_left_alone =
            |path: &str| !configured.has(path) || self.script.ignored.contains(&argument(path));
        stored
            .paths()
            .any(|path| outcome.names(last_name(path)) && is_one_way(path) && is_left_alone(path))
    }

    /// Whether the plan shows a slot as new, although the server has it with another value that the error names. An import
    /// of a shared list takes no slot, since it cannot know whose they are.
    fn would_overwrite_unplanned_slot(&self, stored: &Values, outcome: &Outcome) -> bool {
        let configured = Values::of(&self.wanted);
        let prior = side_of_plan(outcome, |change| &change.prior);
        let is_shown_as_new = |path: &str| stored.has_holder_of(path) && !prior.has_holder_of(path);
        let differs = |path: &str| {
            stored.has(path) && *stored.get(path) != self.shape.encoded(path, configured.get(path))
        };
        configured
            .paths()
            .any(|path| is_shown_as_new(path) && differs(path) && outcome.names(last_name(path)))
    }

    /// Whether the error is that of a server which has reset a value, or may have done so with a secret.
    fn may_report_reset(&self, outcome: &Outcome) -> bool {
        let is_named = outcome.names("filters") || outcome.names("password");
        self.shape.has(Feature::ResetsFilters) && is_named
    }

    fn judge(&mut self, step: &Step, before: Values, outcome: &Outcome) -> Result<(), Fault> {
        let configured = Values::of(&self.wanted);
        for path in configured.paths() {
            self.ever_configured.insert(path.to_owned());
            if is_secret(path) && outcome.names(last_name(path)) {
                self.unmanaged_secrets.insert(path.to_owned());
            }
        }
        let judge = Judge {
            shape: &self.shape,
            step,
            outcome,
            configured,
            ever_configured: &self.ever_configured,
            prior: side_of_plan(outcome, |change| &change.prior),
            planned: side_of_plan(outcome, |change| &change.planned),
            before,
            after: self.stored(),
        };
        judge.check()
    }

    /// One more apply may be needed, but only after a disturbed one.
    async fn settle(&mut self) -> Result<(), Fault> {
        let last = self.script.steps.last().unwrap();
        let is_disturbed = last.trouble.is_some() || !last.race.is_empty();
        let mut outcome = self.take(&Step::default()).await?;
        if needs_other_configuration(&outcome) {
            return Ok(());
        }
        if outcome.has_changes && is_disturbed {
            outcome = self.take(&Step::default()).await?;
        }
        require(!outcome.has_changes, Kind::PlanNotEmpty, || {
            let prior = side_of_plan(&outcome, |change| &change.prior);
            let planned = side_of_plan(&outcome, |change| &change.planned);
            let mut paths = BTreeSet::from_iter(prior.paths().chain(planned.paths()));
            paths.retain(|path| prior.get(path) != planned.get(path));
            format!("{paths:?}")
        })?;
        self.require_configured_values()
    }

    /// An empty plan must not hide a difference.
    fn require_configured_values(&self) -> Result<(), Fault> {
        let (configured, stored) = (Values::of(&self.wanted), self.stored());
        for path in configured.paths() {
            let is_unseen =
                self.shape.secrets != Secrets::Returned && self.unmanaged_secrets.contains(path);
            if is_unseen || self.script.ignored.contains(&argument(path)) {
                continue;
            }
            let (wanted, stored) = (configured.get(path), stored.get(path));
            let is_rounded = self.shape.conversion == Conversion::Rounding
                && self.shape.reads_as(path, stored, wanted);
            let is_stored = *stored == self.shape.encoded(path, wanted) || is_rounded;
            require(is_stored, Kind::ChangeNotStored, || {
                format!("the plan is empty, but {path} is {stored} and not {wanted}")
            })?;
        }
        Ok(())
    }
}
