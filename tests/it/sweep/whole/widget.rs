//! The episodes of one widget. Each creates it, disturbs it, and judges the apply that follows.

use super::Episode;
use super::terraform::{Configuration, Outcome, Setup, Signals, Terraform};
use super::widget_api::{Mishap, WidgetApi};
use crate::sweep::document::document;
use crate::sweep::draw::{Dice, Draw, Field, Place, Shown, Update};
use crate::sweep::excuses::excuses;
use crate::sweep::generated::Generated;
use crate::sweep::judge::{Fault, Judge, Kind, canonical, order_of_elements, require, split};
use crate::sweep::keys::{Feature, Group, Key};
use crate::sweep::mapping::mapping;
use crate::sweep::server::each_field;
use crate::sweep::steps::{Settings, Step, Transition, transitions};
use crate::sweep::values::{FOREIGN, config, value};
use fake_api::FakeApi;
use serde_json::{Value as Json, json};

const WIDGET: &str = "acme_widget.w";

/// The keys that change neither the document nor an attribute's name or type.
const OF_THE_MAPPING: [Key; 18] = [
    Key::Sensitive,
    Key::ReadNever,
    Key::SensitiveReadNever,
    Key::WriteOnly,
    Key::Version,
    Key::ConfiguredVersion,
    Key::OwnListed,
    Key::Subset,
    Key::OrderIgnore,
    Key::Exact,
    Key::SendNull,
    Key::SendEmpty,
    Key::Omit,
    Key::Reset,
    Key::DefaultServer,
    Key::Optional,
    Key::Computed,
    Key::Replace,
];

struct Widget<'a> {
    draw: Draw,
    terraform: &'a mut Terraform,
    api: FakeApi<WidgetApi>,
    signals: Signals,
    generated: Option<Generated>,
    /// The configuration of the create.
    first: Settings,
}

/// Whether the episode can happen to the draw, whose first field is the subject.
fn suits(episode: Episode, draw: &Draw) -> bool {
    let subject = &draw.fields[0];
    let is_fixed = |one: &Field| draw.is_create_only(one) || one.has(Key::ReplaceWhenUnset);
    let is_plain = subject.key_of(Group::Visibility).is_none();
    // The provider block would have to follow the note.
    !draw.has(Feature::Scope)
        && !subject.is_const()
        && match episode {
            Episode::Replaced => draw.update != Update::Element,
            Episode::Remapped => true,
            _ if !draw.update.exists() => false,
            Episode::Ignored => true,
            _ if draw.fields.iter().any(is_fixed) => false,
            Episode::Contested => !subject.is_hidden() && !subject.is_write_only(),
            Episode::Omitted => is_plain && !subject.has_any(&[Key::Required, Key::Members]),
            Episode::Doubtful | Episode::Parallel => true,
        }
}

/// A draw in which an undisturbed apply has no reason to warn.
fn draw_for(episode: Episode, dice: &mut Dice) -> Draw {
    let steps = [Step::Create, Step::Change(0), Step::ChangeLabel];
    // Few draws have these, and most faults do.
    let wanted = dice.pick::<fn(&Draw) -> bool>(match episode {
        Episode::Ignored => &[|_| true, |draw| draw.fields[0].is_hidden()],
        Episode::Remapped => &[
            |_| true,
            |draw| draw.fields[0].is_hidden(),
            |draw| draw.fields[0].is_hidden() && draw.is_create_only(&draw.fields[0]),
        ],
        Episode::Doubtful => &[
            |_| true,
            |draw| draw.fields[0].is_hidden(),
            |draw| draw.fields[0].has_any(&[Key::Members, Key::OwnListed, Key::Subset]),
        ],
        Episode::Contested => &[
            |_| true,
            |draw| draw.place == Place::Top && !draw.update.is_full(),
        ],
        _ => &[|_| true],
    });
    loop {
        let draw = Draw::new(dice);
        if !wanted(&draw) {
            continue;
        }
        let all = transitions(&draw, &[true; 2], &steps);
        if suits(episode, &draw) && all.iter().all(|one| excuses(&draw, one).is_empty()) {
            return draw;
        }
    }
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
    };
    if episode == Episode::Remapped {
        return widget.remapped(dice).await;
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
    /// Changes the note, and lets the configuration differ in an attribute that Terraform ignores.
    async fn ignored(&mut self, dice: &mut Dice) -> Result<(), Fault> {
        let (mut edit, is_imported) = (self.edit_of_subject(dice), dice.chance(40));
        // Without such a value in the configuration, there is nothing to ignore.
        if self.draw.fields[0].is_write_only() {
            edit = Step::Change(0);
        }
        self.note(format!("{edit:?} imported={is_imported}"));
        if is_imported {
            self.terraform.import(WIDGET, &self.import_id()).await?;
        }
        let settings = self.after(self.after(self.first, edit), Step::ChangeNote);
        let mut block = config(&self.draw, &settings);
        block["lifecycle"] = json!({"ignore_changes": self.addresses_of_subject()});
        let before = self.subjects();
        let outcome = self
            .terraform
            .run(&only(block.clone()))
            .await?
            .succeeded()?;
        let after = self.subjects();
        let stored = self.api.state().server.widget();
        self.require_note(&stored, &block)?;
        let subject = &self.draw.fields[0];
        for ((slot, old), (_, new)) in before.iter().zip(&after) {
            let ignored = canonical(subject, &value(subject, slot, settings.generations[0]));
            let is_taken = edit != Step::Remove && *new == ignored && *old != ignored;
            // Nothing but the manual can say that an import lacks a value which is no secret.
            let is_unknowable = is_imported && subject.is_hidden() && !subject.is_secret();
            let is_kept = same_value(old, new) || self.is_named(&outcome, subject) || is_unknowable;
            let is_default = is_unknowable && subject.key_of(Group::Removal).is_some();
            require(!is_taken || is_default, Kind::IgnoredValueSent, || {
                format!("`{}` {slot} is {new}", subject.name)
            })?;
            require(is_kept, Kind::UnchangedValueLost, || {
                format!("`{}` {slot} was {old}, and is {new}", subject.name)
            })?;
        }
        self.require_empty_plan(&block, &outcome).await
    }

    /// Replaces the widget, perhaps by a create that returns the same one.
    async fn replaced(&mut self, dice: &mut Dice) -> Result<(), Fault> {
        let creates_first = dice.chance(75);
        self.note(format!("create_before_destroy={creates_first}"));
        self.api.state().upserts = creates_first && dice.chance(70);
        let settings = self.after(self.first, dice.pick(&[Step::Create, Step::ChangeNote]));
        let mut block = config(&self.draw, &settings);
        block["lifecycle"] = json!({"create_before_destroy": creates_first});
        let planned = self.terraform.plan(&only(block.clone()), &[WIDGET]).await?;
        let outcome = self.terraform.apply(planned).await?.succeeded()?;
        self.judge(&Json::Null, [self.first, settings], &outcome)?;
        self.require_empty_plan(&block, &outcome).await
    }

    /// Someone else sets the subject, if it is unconfigured or ignored, and adds elements to shared collections.
    async fn contested(&mut self, dice: &mut Dice) -> Result<(), Fault> {
        let subject = self.draw.fields[0].clone();
        let is_shared = subject.has_any(&[Key::OwnListed, Key::Subset]);
        let is_set = self.first.is_set[0];
        let is_late = dice.chance(70);
        let step = match (is_shared || self.draw.has(Feature::HolderListed)) && is_set {
            true => dice.pick(&[Step::Change(0), self.sibling(), Step::ChangeNote]),
            false => dice.pick(&[self.sibling(), Step::ChangeNote]),
        };
        let is_ignored = is_set && !is_shared && step == Step::ChangeNote;
        let is_left_to_server = subject.has_any(&[Key::DefaultServer, Key::Computed]);
        let is_theirs = !is_shared && (is_ignored || !is_set && (is_late || is_left_to_server));
        self.note(format!("{step:?} late={is_late} ignored={is_ignored}"));
        let settings = self.after(self.first, step);
        let mut block = config(&self.draw, &settings);
        if is_ignored {
            block["lifecycle"] = json!({"ignore_changes": self.addresses_of_subject()});
        }
        if !is_late {
            self.intrude(is_theirs);
        }
        let planned = self.terraform.plan(&only(block.clone()), &[]).await?;
        if is_late {
            self.intrude(is_theirs);
        }
        let before = self.api.state().server.stored.clone();
        let theirs = self.subjects();
        let outcome = self.terraform.apply(planned).await?.succeeded()?;
        let after = self.api.state().server.stored.clone();
        self.require_note(&self.api.state().server.widget(), &block)?;
        let transition = transition([self.first, settings]);
        self.judge_of(&transition, &Json::Null, false)
            .others(&before, &after)?;
        order_of_elements(&self.draw, &before, &after)?;
        let mut values = theirs.iter().zip(self.subjects());
        let is_kept = values.all(|((_, old), (_, new))| *old == new);
        let is_planned = is_late && self.must_be_sent(&subject, is_ignored);
        let detail = || format!("{theirs:?} became {:?}", self.subjects());
        let is_right = !is_theirs || is_kept || is_planned;
        let is_told = self.is_named(&outcome, &subject) && self.looks_reset(&theirs);
        require(is_right || is_told, Kind::ForeignValueOverwritten, detail)
    }

    /// The manual's limit: a request that repeats an unchanged value has the planned one, if that is configured or
    /// in an element of a set.
    fn must_be_sent(&self, subject: &Field, is_ignored: bool) -> bool {
        let is_repeated = subject.is_nested
            || self.draw.update.is_full()
            || matches!(self.draw.update, Update::Names | Update::Template);
        let is_in_set = subject.is_nested && self.draw.has(Feature::HolderUnique);
        is_repeated && (is_ignored || subject.has(Key::Default) || is_in_set)
    }

    fn looks_reset(&self, theirs: &[(String, Json)]) -> bool {
        theirs.iter().any(|(_, value)| *value == false)
    }

    /// An apply is cut short after the server has stored a write. The next has the same or the earlier configuration.
    async fn doubtful(&mut self, dice: &mut Dice) -> Result<(), Fault> {
        let mishap = dice.weighted(&[(Mishap::ServerError, 4), (Mishap::Interrupt, 1)]);
        let (edit, writes) = (self.edit_of_subject(dice), dice.below(5) as usize / 3);
        let reverts = dice.chance(60);
        self.note(format!(
            "{edit:?} {mishap:?} after={writes} reverts={reverts}"
        ));
        let failed = self.after(self.after(self.first, edit), Step::ChangeNote);
        self.api.state().mishap = Some((mishap, writes));
        let block = config(&self.draw, &failed);
        let before = self.api.state().server.widget();
        self.terraform.run(&only(block)).await?;
        self.api.state().recover();
        let (before, settings) = match reverts {
            true => (self.api.state().server.widget(), [failed, self.first]),
            false => (before, [self.first, failed]),
        };
        self.apply_and_judge(&before, settings).await
    }

    /// An earlier mapping, with one key more or less, creates the widget.
    async fn remapped(&mut self, dice: &mut Dice) -> Result<(), Fault> {
        let earlier = self.earlier_draw(dice);
        let edit = self.edit_of_subject(dice);
        self.note(format!("{edit:?} after {:?}", earlier.fields[0].keys));
        self.terraform.keeps_secrets = false;
        self.create(&earlier).await?;
        self.terraform.keeps_secrets = true;
        self.generate(&self.draw.clone())?;
        let block = config(&self.draw, &self.first);
        self.terraform.run(&only(block)).await?.succeeded()?;
        let is_same = self.api.state().server.created == 1;
        require(is_same, Kind::NeedlessReplacement, String::new)?;
        let before = self.api.state().server.widget();
        let settings = [self.first, self.after(self.first, edit)];
        self.apply_and_judge(&before, settings).await
    }

    fn earlier_draw(&self, dice: &mut Dice) -> Draw {
        for _ in 0..100 {
            let mut earlier = self.draw.clone();
            let subject = &mut earlier.fields[0];
            let key = dice.pick(&OF_THE_MAPPING);
            let mut rivals = subject.keys.iter().filter(|one| one.group() == key.group());
            if !rivals.all(|one| OF_THE_MAPPING.contains(one)) {
                continue;
            }
            let had_key = subject.has(key);
            subject.keys.retain(|one| one.group() != key.group());
            if !had_key {
                subject.keys.push(key);
            }
            // An earlier mapping may have been wrong about the server, so it is checked against its own claim.
            let claims_hidden = subject.is_write_only()
                || subject.has_any(&[Key::ReadNever, Key::SensitiveReadNever]);
            subject.shown = if claims_hidden {
                Shown::Omitted
            } else {
                Shown::Plain
            };
            let is_wanted = had_key || dice.chance(15);
            if is_wanted && earlier.is_valid() {
                return earlier;
            }
        }
        self.draw.clone()
    }

    /// Removes an argument that no response has shown.
    async fn omitted(&mut self, dice: &mut Dice) -> Result<(), Fault> {
        let other = dice.pick(&[Step::Create, Step::ChangeNote]);
        self.note(format!("{other:?}"));
        let settings = self.after(self.after(self.first, Step::Remove), other);
        let before = self.api.state().server.widget();
        self.apply_and_judge(&before, [self.first, settings]).await
    }

    fn note(&mut self, text: String) {
        let summary = format!("{} {text}", self.terraform.summary);
        self.terraform.describe(summary, &Json::Null);
    }

    fn generate(&mut self, draw: &Draw) -> Result<(), Fault> {
        let generated = Generated::new(&document(draw), &mapping(draw), self.generated.as_ref())?;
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

    fn require_note(&self, stored: &Json, block: &Json) -> Result<(), Fault> {
        require(
            stored["note"] == block["note"],
            Kind::ChangeNotStored,
            || format!("`note` is {}", stored["note"]),
        )
    }

    async fn require_empty_plan(&mut self, block: &Json, applied: &Outcome) -> Result<(), Fault> {
        let plan = self.terraform.plan(&only(block.clone()), &[]).await?;
        let is_told = (self.draw.fields.iter()).any(|one| self.is_named(applied, one));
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
        let outcome = self
            .terraform
            .run(&only(block.clone()))
            .await?
            .succeeded()?;
        let is_new = self.api.state().server.created != created;
        self.judge(
            if is_new { &Json::Null } else { before },
            settings,
            &outcome,
        )?;
        self.require_empty_plan(&block, &outcome).await
    }

    /// `before` is null if the apply has created the widget.
    fn judge(
        &self,
        before: &Json,
        settings: [Settings; 2],
        outcome: &Outcome,
    ) -> Result<(), Fault> {
        let fields = self.draw.fields.iter().enumerate();
        let named = fields.filter(|(_, field)| self.is_named(outcome, field));
        let excused = Vec::from_iter(named.map(|(index, _)| index));
        let (transition, state) = (transition(settings), self.terraform.state(WIDGET));
        let judge = self.judge_of(&transition, &state, before.is_null());
        judge.configuration(before, &self.api.state().server.widget(), &excused)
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

/// An absent flag and `false` mean the same.
fn same_value(one: &Json, other: &Json) -> bool {
    one == other
        || [one, other]
            .iter()
            .all(|value| value.is_null() || **value == false)
}
