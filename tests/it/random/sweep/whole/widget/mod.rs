//! One widget on its `api`. Each of the `episodes` creates it, disturbs it, and judges the apply that follows.
//! In the episode `unfinished`, its writes start `tasks`.

mod api;
mod draws;
mod episodes;
mod tasks;
mod unfinished;

use super::Episode;
use super::terraform::{Configuration, Outcome, Setup, Signals, Terraform};
use crate::random::sweep::document::document;
use crate::random::sweep::draw::{Dice, Draw, Field, Place, Shown, Update};
use crate::random::sweep::generated::Generated;
use crate::random::sweep::judge::{Fault, Judge, Kind, canonical, require, split};
use crate::random::sweep::keys::Key;
use crate::random::sweep::mapping::mapping;
use crate::random::sweep::server::each_field;
use crate::random::sweep::steps::{Settings, Step, Transition, transitions};
use crate::random::sweep::values::{FOREIGN, config, value};
use api::WidgetApi;
use draws::draw_for;
use fake_api::FakeApi;
use serde_json::{Value as Json, json};
use tfsdk_rest::observe::Stop;

const WIDGET: &str = "acme_widget.w";

struct Widget<'a> {
    draw: Draw,
    terraform: &'a mut Terraform,
    api: FakeApi<WidgetApi>,
    signals: Signals,
    generated: Option<Generated>,
    /// The configuration of the create.
    first: Settings,
    style: Option<tasks::Style>,
}

pub async fn play(
    episode: Episode,
    dice: &mut Dice,
    terraform: &mut Terraform,
) -> Result<(), Fault> {
    let mut draw = draw_for(episode, dice);
    let is_set =
        draw.fields[0].has(Key::Required) || episode == Episode::Omitted || dice.chance(60);
    if episode == Episode::Omitted {
        draw.fields[0].shown = Shown::Omitted;
    }
    let summary = format!("{} set={is_set}", draw.summary());
    terraform.describe(summary, &mapping(&draw));
    let signals = Signals::default();
    let mut widget = Widget {
        api: WidgetApi::start(&draw, &signals),
        first: transitions(&draw, &[is_set, true], &[Step::Create])[0].after,
        draw,
        terraform,
        signals,
        generated: None,
        style: None,
    };
    if episode == Episode::Remapped {
        return widget.remapped(dice).await;
    }
    if episode == Episode::Unfinished {
        return widget.unfinished(dice).await;
    }
    widget.create(&widget.draw.clone()).await?;
    match episode {
        Episode::Ignored => widget.ignored(dice).await,
        Episode::Replaced => widget.replaced(dice).await,
        Episode::Contested => widget.contested(dice).await,
        Episode::Doubtful => widget.doubtful(dice).await,
        _ => widget.omitted(dice).await,
    }
}

impl Widget<'_> {
    fn note(&mut self, text: String) {
        let summary = format!("{} {text}", self.terraform.summary);
        self.terraform.describe(summary, &Json::Null);
    }

    fn generate(&mut self, draw: &Draw) -> Result<(), Fault> {
        let mut mapping = mapping(draw);
        if let Some(style) = self.style {
            style.add_to(&mut mapping["resources"]["widget"]);
        }
        let generated = Generated::new(&document(draw), &mapping, self.generated.as_ref())?;
        self.terraform.use_provider(Setup {
            generated: generated.clone(),
            block: json!({"endpoint": self.api.url}),
            signals: self.signals.clone(),
        });
        self.generated = Some(generated);
        Ok(())
    }

    async fn create(&mut self, draw: &Draw) -> Result<(), Fault> {
        self.generate(draw)?;
        let mut block = config(&self.draw, &self.first);
        if !draw.fields[0].is_versioned() {
            remove_everywhere(&mut block, &draw.fields[0].version());
        }
        self.terraform.run(&only(block)).await?.succeeded()?;
        self.terraform.has_warned = false;
        Ok(())
    }

    fn after(&self, settings: Settings, step: Step) -> Settings {
        settings.after(&self.draw, step)
    }

    fn edit_of_subject(&self, dice: &mut Dice) -> Step {
        let is_removable = self.first.is_set[0] && !self.draw.fields[0].has(Key::Required);
        match is_removable && dice.chance(40) {
            true => Step::Remove,
            false => Step::Change(0),
        }
    }

    fn sibling(&self) -> Step {
        match self.draw.place {
            Place::Top => Step::ChangeNote,
            _ => Step::ChangeLabel,
        }
    }

    fn import_id(&self) -> String {
        match self.draw.update {
            Update::Element => "b1/mine".to_owned(),
            _ => self.api.state().server.id(),
        }
    }

    /// For `ignore_changes`: the subject with its version, or the collection or variant around it.
    fn addresses_of_subject(&self) -> Vec<String> {
        let subject = &self.draw.fields[0];
        let mut names = vec![subject.attribute()];
        if subject.has_configured_version() {
            names.push(subject.version());
        }
        match self.draw.holder() {
            _ if !subject.is_nested => names,
            Some("login") => Vec::from_iter(names.iter().map(|name| format!("login.{name}"))),
            holder => Vec::from_iter(holder.map(str::to_owned)),
        }
    }

    /// The subject's stored value in each object of Terraform's, without what others have in it.
    fn subjects(&self) -> Vec<(String, Json)> {
        let mut widget = split(&self.api.state().server.widget()).0;
        let mut found = Vec::new();
        each_field(&self.draw, &mut widget, |field, slot, object| {
            if field.name == self.draw.fields[0].name {
                found.push((slot.to_owned(), canonical(field, &object[field.sent_as()])));
            }
        });
        found.sort_by(|one, other| one.0.cmp(&other.0));
        found
    }

    fn intrude(&mut self, sets_subject: bool) {
        let server = &mut self.api.state().server;
        server.intrude();
        let pointer = server.pointer();
        let widget = server.stored.pointer_mut(&pointer).unwrap();
        each_field(&self.draw, widget, |field, slot, object| {
            let is_subject = field.name == self.draw.fields[0].name && !slot.starts_with(FOREIGN);
            if sets_subject && is_subject {
                object[field.sent_as()] = value(field, slot, 7);
            }
        });
    }

    fn is_named(&self, outcome: &Outcome, field: &Field) -> bool {
        let names = [field.attribute(), field.sent_as(), field.read_as()];
        names.iter().any(|name| outcome.names(name))
    }

    /// Whether the provider has stopped for a field that is a secret or hidden, and has named it.
    fn has_stopped_for_secret(&self, outcome: &Outcome) -> bool {
        let mut hidden = self
            .draw
            .fields
            .iter()
            .filter(|one| one.is_hidden() || one.is_secret());
        let has_stopped =
            outcome.has_stopped_for_secret() || outcome.stops.contains(&Stop::Unsendable);
        has_stopped && hidden.any(|one| self.is_named(outcome, one))
    }

    fn require_note(&self, stored: &Json, block: &Json) -> Result<(), Fault> {
        require(
            stored["note"] == block["note"],
            Kind::ChangeNotStored,
            || format!("`note` is {}", stored["note"]),
        )
    }

    async fn require_empty_plan(&mut self, block: &Json, applied: &Outcome) -> Result<(), Fault> {
        let plan = self.terraform.plan(&only(block.clone()), &[]).await?;
        // A refresh takes a documented property that every response lacks for drift, after the apply has named it.
        let is_unread =
            |field: &Field| field.shown == Shown::Omitted && self.is_named(applied, field);
        let is_told = self.draw.fields.iter().any(is_unread);
        let is_settled = is_told || !plan.succeeded()?.has_changes;
        require(is_settled, Kind::PlanNotEmpty, String::new)
    }

    /// Applies the second of `settings`. `before` is the widget from which that is a change.
    async fn apply_and_judge(
        &mut self,
        before: &Json,
        settings: [Settings; 2],
    ) -> Result<(), Fault> {
        let block = config(&self.draw, &settings[1]);
        let created = self.api.state().server.created;
        let outcome = self.terraform.run(&only(block.clone())).await?;
        if self.has_stopped_for_secret(&outcome) {
            return Ok(());
        }
        let outcome = outcome.succeeded()?;
        let is_new = self.api.state().server.created != created;
        match self.judge(if is_new { &Json::Null } else { before }, settings) {
            Err(fault) if !self.is_stated_limit(&fault, &outcome) => Err(fault),
            _ => self.require_empty_plan(&block, &outcome).await,
        }
    }

    /// The wrong result that `docs/start/limits.md` admits: no response has shown a removed value, so a plan without
    /// other changes has no diff, and only names the value.
    fn is_stated_limit(&self, fault: &Fault, outcome: &Outcome) -> bool {
        let subject = &self.draw.fields[0];
        fault.kind == Kind::RemovedValueStays
            && fault.detail.contains(&format!("`{}`", subject.name))
            && subject.shown == Shown::Omitted
            && !outcome.has_changes
            && self.is_named(outcome, subject)
    }

    /// `before` is null if the apply has created the widget.
    fn judge(&self, before: &Json, settings: [Settings; 2]) -> Result<(), Fault> {
        let (transition, state) = (transition(settings), self.terraform.state(WIDGET));
        let judge = self.judge_of(&transition, &state, before.is_null());
        judge.configuration(before, &self.api.state().server.widget())
    }

    fn judge_of<'a>(
        &'a self,
        transition: &'a Transition,
        state: &'a Json,
        is_new: bool,
    ) -> Judge<'a> {
        Judge {
            draw: &self.draw,
            transition,
            is_new,
            is_noop: false,
            state,
        }
    }
}

fn only(block: Json) -> Configuration {
    Configuration::from([(WIDGET.to_owned(), block)])
}

fn remove_everywhere(json: &mut Json, name: &str) {
    if let Json::Object(members) = json {
        members.remove(name);
        (members.values_mut()).for_each(|one| remove_everywhere(one, name));
    }
}

fn transition([before, after]: [Settings; 2]) -> Transition {
    Transition {
        step: Step::Change(0),
        before,
        after,
    }
}
