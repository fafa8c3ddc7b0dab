//! A write whose task may fail, be hidden, or outlast its run. No run succeeds silently before the task has, no write
//! overtakes a task, and the next run leaves the server as configured.

use super::api::Mishap;
use super::tasks::{Announcement, Fate, Style, Tasks};
use super::{Widget, only};
use crate::random::sweep::draw::Dice;
use crate::random::sweep::judge::{Fault, Kind, require};
use crate::random::sweep::keys::Feature;
use crate::random::sweep::steps::Step;
use crate::random::sweep::values::config;
use crate::random::sweep::whole::terraform::{Configuration, Outcome};
use serde_json::{Value as Json, json};

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Write {
    Create,
    Update,
    Delete,
}

/// What ends the run before the task.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Cut {
    Interrupt,
    Timeout,
}

#[derive(Clone, Copy, Debug)]
struct Plot {
    write: Write,
    fate: Fate,
    /// How many writes of the run go well before.
    after: usize,
    cut: Option<Cut>,
}

impl Plot {
    fn new(dice: &mut Dice, style: Style) -> Self {
        use Fate::*;
        let write = dice.pick(&[Write::Create, Write::Update, Write::Update, Write::Delete]);
        let fate = dice.pick(&[Succeeds, Succeeds, Fails, Fails, FailsWithConflict, Hidden]);
        // Only a declared wait gives the resource `timeouts`, and those of a delete come from the state.
        let can_time_out = style.announcement == Announcement::Declared && write != Write::Delete;
        let cut = match dice.below(3) {
            _ if fate == Hidden => None,
            0 => None,
            1 if can_time_out => Some(Cut::Timeout),
            _ => Some(Cut::Interrupt),
        };
        let after = if write == Write::Delete {
            0
        } else {
            dice.below(4) as usize / 3
        };
        Self {
            write,
            fate,
            after,
            cut,
        }
    }
}

impl Widget<'_> {
    pub(super) async fn unfinished(&mut self, dice: &mut Dice) -> Result<(), Fault> {
        let mut style = Style::new(dice);
        // Without the safeguard, a wait for the status is all that the provider follows.
        style.has_safeguard |= self.draw.has(Feature::Wait);
        let (plot, edit) = (Plot::new(dice, style), self.edit_of_subject(dice));
        self.note(format!("{style:?} {plot:?} {edit:?}"));
        (self.style, self.api.state().tasks) = (Some(style), Some(Tasks::new(style)));
        let mut settings = [self.first; 2];
        match plot.write {
            Write::Create => self.generate(&self.draw.clone())?,
            Write::Update | Write::Delete => self.create(&self.draw.clone()).await?,
        }
        if plot.write == Write::Update {
            settings[1] = self.after(self.after(self.first, edit), Step::ChangeNote);
        }
        let before = self.api.state().server.widget();
        let outcome = self
            .run_with(plot, config(&self.draw, &settings[1]))
            .await?;
        let has_happened = self.with_tasks(|tasks| tasks.chosen.is_some());
        if has_happened {
            self.require_report(plot, &outcome)?;
        }
        self.with_tasks(|tasks| (tasks.next, tasks.holds) = (None, false));
        self.api.state().recover();

        if plot.write == Write::Delete {
            self.terraform
                .run(&Configuration::new())
                .await?
                .succeeded()?;
            require(
                self.api.state().server.stored.is_null(),
                Kind::Orphan,
                String::new,
            )?;
        } else {
            self.apply_and_judge(&before, settings).await?;
        }
        let is_half_made = plot.write == Write::Create && plot.fate.is_failure() && has_happened;
        let (created, has_orphan) = {
            let api = self.api.state();
            (api.server.created, api.server.has_orphan)
        };
        require(!has_orphan, Kind::Orphan, String::new)?;
        require(!is_half_made || created == 2, Kind::NotAwaited, || {
            "the half-made widget stays".to_owned()
        })?;
        let (is_running, early) =
            self.with_tasks(|tasks| (tasks.is_running(), tasks.early_writes.join(", ")));
        require(!is_running && early.is_empty(), Kind::NotAwaited, || {
            format!("running: {is_running}; early: {early}")
        })
    }

    async fn run_with(&mut self, plot: Plot, mut block: Json) -> Result<Outcome, Fault> {
        self.with_tasks(|tasks| {
            (tasks.next, tasks.holds) = (Some((plot.fate, plot.after)), plot.cut.is_some())
        });
        match plot.cut {
            Some(Cut::Interrupt) => self.api.state().mishap = Some((Mishap::InterruptAtPoll, 0)),
            Some(Cut::Timeout) if plot.write == Write::Create => {
                block["timeouts"] = json!({"create": "3s"})
            }
            Some(Cut::Timeout) => block["timeouts"] = json!({"update": "3s"}),
            None => {}
        }
        let configuration = match plot.write {
            Write::Delete => Configuration::new(),
            Write::Create | Write::Update => only(block),
        };
        self.terraform.run(&configuration).await
    }

    fn require_report(&self, plot: Plot, outcome: &Outcome) -> Result<(), Fault> {
        let has_other_evidence = plot.write == Write::Delete
            || plot.write == Write::Create && self.draw.has(Feature::Wait);
        let is_right = match (plot.cut, plot.fate) {
            (Some(Cut::Interrupt), _) => outcome.names("interrupted"),
            (Some(Cut::Timeout), _) => !outcome.is_success(),
            (None, Fate::Succeeds) => outcome.is_success(),
            (None, Fate::Hidden) => has_other_evidence || outcome.names("403"),
            (None, Fate::Fails | Fate::FailsWithConflict) => {
                !outcome.is_success() && outcome.names("clay")
            }
        };
        require(is_right, Kind::NotAwaited, || outcome.text())
    }

    fn with_tasks<T>(&self, work: impl FnOnce(&mut Tasks) -> T) -> T {
        work(self.api.state().tasks.as_mut().expect("tasks"))
    }
}
