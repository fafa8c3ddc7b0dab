//! What happens to a widget in each kind of episode, and what must hold afterwards.

use super::api::Mishap;
use super::draws::earlier_draw;
use super::{WIDGET, Widget, only, transition};
use crate::random::sweep::draw::{Dice, Field, Update};
use crate::random::sweep::judge::{Fault, Kind, canonical, order_of_elements, require};
use crate::random::sweep::keys::{Feature, Group, Key};
use crate::random::sweep::steps::Step;
use crate::random::sweep::values::{config, value};
use serde_json::{Value as Json, json};

impl Widget<'_> {
    /// Changes the note, and lets the configuration differ in an attribute that Terraform ignores.
    pub(super) async fn ignored(&mut self, dice: &mut Dice) -> Result<(), Fault> {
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
        let outcome = self.terraform.run(&only(block.clone())).await?;
        let after = self.subjects();
        if self.has_stopped_for_secret(&outcome) {
            return require(before == after, Kind::UnchangedValueLost, || {
                format!("{before:?} became {after:?}")
            });
        }
        let outcome = outcome.succeeded()?;
        let stored = self.api.state().server.widget();
        self.require_note(&stored, &block)?;
        let subject = &self.draw.fields[0];
        for ((slot, old), (_, new)) in before.iter().zip(&after) {
            let ignored = canonical(subject, &value(subject, slot, settings.generations[0]));
            let is_taken = edit != Step::Remove && *new == ignored && *old != ignored;
            // Nothing but the manual can say that an import lacks a value which is no secret.
            let is_unknowable = is_imported && subject.is_hidden() && !subject.is_secret();
            let is_kept = same_value(old, new) || is_unknowable;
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
    pub(super) async fn replaced(&mut self, dice: &mut Dice) -> Result<(), Fault> {
        let creates_first = dice.chance(75);
        self.note(format!("create_before_destroy={creates_first}"));
        self.api.state().upserts = creates_first && dice.chance(70);
        let settings = self.after(self.first, dice.pick(&[Step::Create, Step::ChangeNote]));
        let mut block = config(&self.draw, &settings);
        block["lifecycle"] = json!({"create_before_destroy": creates_first});
        let planned = self.terraform.plan(&only(block.clone()), &[WIDGET]).await?;
        let outcome = self.terraform.apply(planned).await?.succeeded()?;
        self.judge(&Json::Null, [self.first, settings])?;
        self.require_empty_plan(&block, &outcome).await
    }

    /// Someone else sets the subject, if it is unconfigured or ignored, and adds elements to shared collections.
    pub(super) async fn contested(&mut self, dice: &mut Dice) -> Result<(), Fault> {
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
        let outcome = self.terraform.apply(planned).await?;
        let after = self.api.state().server.stored.clone();
        let is_contested = is_late && is_theirs && self.must_be_sent(&subject, is_ignored);
        let has_stopped = self.has_stopped_for_secret(&outcome)
            || is_contested && outcome.has_stopped_for_change();
        if !has_stopped {
            // Without a read before the write, their change looks like the server's, which contradicts the plan.
            let may_fail_after_write = is_late
                && is_theirs
                && is_ignored
                && outcome.stops.is_empty()
                && self.is_named(&outcome, &subject);
            require(
                outcome.is_success() || may_fail_after_write,
                Kind::Error,
                || outcome.text(),
            )?;
            self.require_note(&self.api.state().server.widget(), &block)?;
        }
        let transition = transition([self.first, settings]);
        self.judge_of(&transition, &Json::Null, false)
            .others(&before, &after)?;
        order_of_elements(&self.draw, &before, &after)?;
        let mut values = theirs.iter().zip(self.subjects());
        let is_kept = values.all(|((_, old), (_, new))| *old == new);
        // No read shows that someone has changed such a value.
        let is_unseen = is_contested && subject.is_hidden();
        let detail = || format!("{theirs:?} became {:?}", self.subjects());
        let is_right = !is_theirs || is_kept || is_unseen;

        require(is_right, Kind::ForeignValueOverwritten, detail)
    }

    /// Whether a request would have the planned value in place of theirs: it repeats one that is configured, or in an element
    /// of a set.
    fn must_be_sent(&self, subject: &Field, is_ignored: bool) -> bool {
        let is_repeated = subject.is_nested
            || self.draw.update.is_full()
            || matches!(self.draw.update, Update::Names | Update::Template);
        let is_in_set = subject.is_nested && self.draw.has(Feature::HolderUnique);
        is_repeated && (is_ignored || subject.has(Key::Default) || is_in_set)
    }

    /// An apply is cut short after the server has stored a write. The next has the same or the earlier configuration.
    pub(super) async fn doubtful(&mut self, dice: &mut Dice) -> Result<(), Fault> {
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
    pub(super) async fn remapped(&mut self, dice: &mut Dice) -> Result<(), Fault> {
        let earlier = earlier_draw(&self.draw, dice);
        let edit = self.edit_of_subject(dice);
        self.note(format!("{edit:?} after {:?}", earlier.fields[0].keys));
        self.terraform.keeps_secrets = false;
        self.create(&earlier).await?;
        self.terraform.keeps_secrets = true;
        self.generate(&self.draw.clone())?;
        let block = config(&self.draw, &self.first);
        let outcome = self.terraform.run(&only(block)).await?;
        if self.has_stopped_for_secret(&outcome) {
            return Ok(());
        }
        outcome.succeeded()?;
        let is_same = self.api.state().server.created == 1;
        require(is_same, Kind::NeedlessReplacement, String::new)?;
        let before = self.api.state().server.widget();
        let settings = [self.first, self.after(self.first, edit)];
        self.apply_and_judge(&before, settings).await
    }

    /// Removes an argument that no response has shown.
    pub(super) async fn omitted(&mut self, dice: &mut Dice) -> Result<(), Fault> {
        let other = dice.pick(&[Step::Create, Step::ChangeNote]);
        self.note(format!("{other:?}"));
        let settings = self.after(self.after(self.first, Step::Remove), other);
        let before = self.api.state().server.widget();
        self.apply_and_judge(&before, [self.first, settings]).await
    }
}

/// An absent flag and `false` mean the same.
fn same_value(one: &Json, other: &Json) -> bool {
    one == other
        || [one, other]
            .iter()
            .all(|value| value.is_null() || **value == false)
}
