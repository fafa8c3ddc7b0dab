//! The episodes of a pump, whose values are switched by follow-up requests with `sets`.

mod api;
pub mod shape;

use super::Episode;
use super::subject::Subject;
use super::terraform::{Configuration, Outcome, Setup, Signals, Terraform};
use crate::random::sweep::draw::Dice;
use crate::random::sweep::generated::Generated;
use crate::random::sweep::judge::{Fault, Kind, require};
use api::{Outage, Pump, PumpApi};
use fake_api::FakeApi;
use serde_json::{Value as Json, json};
use shape::{Shape, Update, mapping};

const PUMP: &str = "acme_pump.p";

const SUBJECT: Subject = Subject {
    name: "pump",
    episodes: &[
        Episode::Ignored,
        Episode::Replaced,
        Episode::Contested,
        Episode::Doubtful,
        Episode::Remapped,
        Episode::Imported,
    ],
    play: |episode, dice, terraform| Box::pin(play(episode, dice, terraform)),
};

#[test]
fn a_value_is_switched_as_planned() {
    SUBJECT.sweep(48);
}

struct Run<'a> {
    shape: Shape,
    api: FakeApi<PumpApi>,
    signals: Signals,
    dice: &'a mut Dice,
    terraform: &'a mut Terraform,
    /// The last configuration that was applied, in which null is an omitted argument.
    configured: Pump,
}

async fn play(episode: Episode, dice: &mut Dice, terraform: &mut Terraform) -> Result<(), Fault> {
    let (shape, signals) = (Shape::new(dice), Signals::default());
    terraform.describe(format!("{shape:?}"), &shape.entry());
    let api = PumpApi::start(shape, &signals);
    let mut run = Run {
        shape,
        api,
        signals,
        dice,
        terraform,
        configured: Pump::default(),
    };
    if episode == Episode::Remapped {
        run.begin_without_switches().await?;
    } else {
        run.generate(&shape.entry(), None)?;
    }
    for _ in 0..3 {
        let wanted = run.draw();
        run.reach(&wanted).await?;
    }
    let creates = run.api.state().creates;
    require(creates == 1, Kind::NeedlessReplacement, String::new)?;
    match episode {
        Episode::Ignored => run.ignore_changes().await?,
        Episode::Replaced => run.replace().await?,
        Episode::Contested => run.contest().await?,
        Episode::Doubtful => run.fail_halfway().await?,
        Episode::Imported => run.import().await?,
        _ => {}
    }
    run.destroy().await
}

impl Run<'_> {
    fn generate(&mut self, entry: &Json, earlier: Option<&Generated>) -> Result<Generated, Fault> {
        let generated = Generated::new(&self.shape.document(), &mapping(entry), earlier)?;
        self.terraform.use_provider(Setup {
            generated: generated.clone(),
            block: json!({"endpoint": self.api.url, "max_retries": 0}),
            signals: self.signals.clone(),
        });
        Ok(generated)
    }

    /// A configuration with all arguments.
    fn draw_whole(&mut self) -> Pump {
        let mut powers = self.shape.powers();
        Pump {
            name: json!(self.dice.pick(&["ann", "bob"])),
            power: powers.remove(self.dice.below(powers.len() as u64) as usize),
            host: json!(self.dice.pick(&["north", "south", "west"])),
        }
    }

    fn draw(&mut self) -> Pump {
        let mut wanted = self.draw_whole();
        if self.dice.chance(25) && self.shape.update != Update::StoppingPut {
            wanted.power = Json::Null;
        }
        if self.dice.chance(35) {
            wanted.host = Json::Null;
        }
        wanted
    }

    fn configuration(&self, wanted: &Pump) -> Configuration {
        let mut block = json!({"name": wanted.name, self.shape.host_attribute(): wanted.host});
        if !wanted.power.is_null() {
            *self.shape.power_in(&mut block) = wanted.power.clone();
        }
        Configuration::from([(PUMP.to_owned(), block)])
    }

    fn stored(&self) -> Pump {
        let new = || Pump {
            power: self.shape.powers().remove(1),
            ..Pump::default()
        };
        self.api.state().pump.clone().unwrap_or_else(new)
    }

    /// Someone else switches the pump.
    fn interfere(&mut self) {
        let theirs = Pump {
            name: self.stored().name,
            ..self.draw_whole()
        };
        self.terraform.remark(&format!("someone leaves {theirs:?}"));
        self.api.state().pump = Some(theirs);
    }

    /// The pump after an apply of `wanted`.
    fn expected(&self, wanted: &Pump) -> Pump {
        let mut expected = wanted.clone();
        if wanted.power.is_null() {
            expected.power = self.stored().power;
        }
        if wanted.host.is_null() && self.configured.host.is_null() {
            expected.host = self.stored().host;
        }
        expected
    }

    fn require_stored(&self, expected: &Pump, kind: Kind) -> Result<(), Fault> {
        let stored = self.stored();
        require(stored == *expected, kind, || {
            format!("{stored:?}, not {expected:?}")
        })
    }

    async fn require_empty_plan(&mut self, configuration: &Configuration) -> Result<(), Fault> {
        let planned = self.terraform.plan(configuration, &[]).await?.succeeded()?;
        require(!planned.has_changes, Kind::PlanNotEmpty, String::new)
    }

    async fn reach(&mut self, wanted: &Pump) -> Result<(), Fault> {
        let (configuration, expected) = (self.configuration(wanted), self.expected(wanted));
        require_quiet(self.terraform.run(&configuration).await?)?;
        self.require_stored(&expected, Kind::ChangeNotStored)?;
        self.configured = wanted.clone();
        self.require_empty_plan(&configuration).await
    }

    /// The new arguments leave an existing pump as it is.
    async fn begin_without_switches(&mut self) -> Result<(), Fault> {
        let mut entry = self.shape.entry();
        entry.as_object_mut().unwrap().remove("then");
        let earlier = self.generate(&entry, None)?;
        let configuration = Configuration::from([(PUMP.to_owned(), json!({"name": "cy"}))]);
        self.terraform.run(&configuration).await?.succeeded()?;
        self.interfere();
        let later = self.generate(&self.shape.entry(), Some(&earlier))?;
        self.generate(&self.shape.entry(), Some(&later))?;
        self.require_empty_plan(&configuration).await
    }

    async fn ignore_changes(&mut self) -> Result<(), Fault> {
        self.interfere();
        let wanted = Pump {
            name: json!("cy"),
            ..self.draw_whole()
        };
        let expected = Pump {
            name: json!("cy"),
            ..self.stored()
        };
        let power = if self.shape.is_nested {
            "motor"
        } else {
            "power"
        };
        let mut configuration = self.configuration(&wanted);
        configuration.get_mut(PUMP).unwrap()["lifecycle"] =
            json!({"ignore_changes": [power, self.shape.host_attribute()]});
        require_quiet(self.terraform.run(&configuration).await?)?;
        self.require_stored(&expected, Kind::IgnoredValueSent)
    }

    async fn replace(&mut self) -> Result<(), Fault> {
        let wanted = self.draw_whole();
        let planned = self
            .terraform
            .plan(&self.configuration(&wanted), &[PUMP])
            .await?;
        require_quiet(self.terraform.apply(planned).await?)?;
        self.require_stored(&wanted, Kind::ChangeNotStored)
    }

    /// A change before the plan is undone. One after it stays, unless the plan changes that value too.
    async fn contest(&mut self) -> Result<(), Fault> {
        self.interfere();
        self.reach(&self.configured.clone()).await?;
        let before = self.stored();
        let wanted = Pump {
            name: json!("cy"),
            ..self.draw_whole()
        };
        let planned = self
            .terraform
            .plan(&self.configuration(&wanted), &[])
            .await?;
        self.interfere();
        let (theirs, mut expected) = (self.stored(), wanted.clone());
        if wanted.host == before.host {
            expected.host = theirs.host.clone();
        }
        let is_power_contested = wanted.power == before.power && theirs.power != before.power;
        if is_power_contested {
            expected.power = match self.shape.update {
                Update::StoppingPut => self.shape.powers().remove(0),
                _ => theirs.power.clone(),
            };
        }
        let outcome = self.terraform.apply(planned).await?;
        // The `PUT` has the configured `motor` as a whole.
        let would_undo =
            is_power_contested && self.shape.is_nested && self.shape.update == Update::PutWithPower;
        if would_undo && outcome.has_stopped_for_change() {
            expected = theirs;
        } else {
            outcome.succeeded()?;
        }
        self.require_stored(&expected, Kind::ForeignValueOverwritten)?;
        self.reach(&wanted).await
    }

    async fn fail_halfway(&mut self) -> Result<(), Fault> {
        let wanted = self.draw();
        self.api.state().outage = Some(Outage {
            after: self.dice.below(3),
            is_applied: self.dice.chance(40),
        });
        self.terraform.run(&self.configuration(&wanted)).await?;
        self.api.state().outage = None;
        let mut state = self.terraform.state(PUMP);
        let recorded = Pump {
            name: state["name"].take(),
            host: state[self.shape.host_attribute()].take(),
            power: self.shape.power_in(&mut state).take(),
        };
        self.require_stored(&recorded, Kind::Violation)?;
        self.reach(&wanted).await
    }

    async fn import(&mut self) -> Result<(), Fault> {
        self.interfere();
        self.terraform.import(PUMP, "p1").await?;
        self.configured = Pump {
            name: self.stored().name,
            ..Pump::default()
        };
        self.require_empty_plan(&self.configuration(&self.configured))
            .await?;
        self.require_empty_plan(&self.configuration(&self.stored()))
            .await?;
        let wanted = self.draw();
        self.reach(&wanted).await
    }

    async fn destroy(&mut self) -> Result<(), Fault> {
        let planned = self.terraform.plan(&Configuration::new(), &[]).await?;
        if self.dice.chance(30) {
            self.interfere();
        }
        require_quiet(self.terraform.apply(planned).await?)?;
        let api = self.api.state();
        require(api.pump.is_none(), Kind::Orphan, String::new)?;
        require(api.refused.is_empty(), Kind::Error, || {
            format!("refused: {:?}", api.refused)
        })
    }
}

fn require_quiet(outcome: Outcome) -> Result<(), Fault> {
    let outcome = outcome.succeeded()?;
    require(outcome.messages.is_empty(), Kind::UnexcusedWarning, || {
        outcome.text()
    })
}
