//! The episodes of a team and the resources around it.

mod api;

use super::Episode;
use super::terraform::{Configuration, Outcome, Setup, Signals, Terraform};
use crate::random::sweep::draw::Dice;
use crate::random::sweep::generated::Generated;
use crate::random::sweep::judge::{Fault, Kind, require};
use crate::random::sweep::values::{SECRET, word};
use api::{Shape, TeamApi};
use serde_json::{Value as Json, json};
use std::collections::BTreeMap;
use tfsdk_rest::observe::Stop;

const TEAM: &str = "acme_team.t";
const NAMES: [&str; 3] = ["ann", "bob", "cy"];

/// A configuration. Each hook has the generation of its URL.
#[derive(Clone, Debug, Default)]
struct Wanted {
    note: usize,
    admins: Vec<&'static str>,
    users: Vec<&'static str>,
    hooks: BTreeMap<&'static str, usize>,
    domains: Vec<&'static str>,
}

fn some_names(dice: &mut Dice) -> Vec<&'static str> {
    Vec::from_iter(NAMES.into_iter().filter(|_| dice.chance(50)))
}

fn sorted(list: &Json) -> Vec<&str> {
    let all = list.as_array().into_iter().flatten();
    let mut all = Vec::from_iter(all.filter_map(|one| one.as_str().or(one["name"].as_str())));
    all.sort_unstable();
    all
}

fn require_equal<T: PartialEq + std::fmt::Debug>(
    name: &str,
    stored: T,
    wanted: T,
) -> Result<(), Fault> {
    require(stored == wanted, Kind::ChangeNotStored, || {
        format!("`{name}` is {stored:?}, not {wanted:?}")
    })
}

impl Wanted {
    fn new(dice: &mut Dice) -> Self {
        let hooks = some_names(dice).into_iter();
        Self {
            note: dice.below(2) as usize,
            admins: some_names(dice),
            users: some_names(dice),
            hooks: hooks.map(|name| (name, dice.below(2) as usize)).collect(),
            domains: some_names(dice),
        }
    }

    fn team(&self) -> Configuration {
        let team = json!({"name": "core", "note": word(self.note), "admins": self.admins,
            "labels": {"tier": word(self.note)}});
        Configuration::from([(TEAM.to_owned(), team)])
    }

    /// The team's id is a literal, so that nothing orders the writes.
    fn with_elements(&self, shape: Shape) -> Configuration {
        let mut all = self.team();
        for login in &self.users {
            let user = json!({"team_id": "t1", "login": login});
            all.insert(format!("acme_user.{login}"), user);
        }
        for (name, generation) in &self.hooks {
            let mut hook = json!({"team_id": "t1", "name": name, "url": word(*generation)});
            if shape.has_secret {
                hook["password"] = json!(format!("{SECRET}{name}"));
            }
            all.insert(format!("acme_hook.{name}"), hook);
        }
        all
    }

    fn with_neighbours(&self, creates_first: bool) -> Configuration {
        let mut all = self.team();
        let guest = json!({"team_id": "t1", "login": "ann"});
        let settings = json!({"banner": word(self.note), "domains": self.domains});
        all.insert("acme_guest.g".to_owned(), guest);
        all.insert("acme_settings.s".to_owned(), settings);
        for block in all.values_mut() {
            block["lifecycle"] = json!({"create_before_destroy": creates_first});
        }
        all
    }

    /// The same, with the admins of `earlier` too.
    fn with_admins_of(&self, earlier: &Self) -> Self {
        let mut admins = NAMES.to_vec();
        admins.retain(|name| earlier.admins.contains(name) || self.admins.contains(name));
        Self {
            admins,
            ..self.clone()
        }
    }

    fn require_team(&self, team: &Json) -> Result<(), Fault> {
        require_equal("note", &team["note"], &json!(word(self.note)))?;
        require_equal("labels", &team["labels"]["tier"], &json!(word(self.note)))?;
        require_equal("admins", &sorted(&team["admins"]), &self.admins)
    }

    fn require_elements(&self, team: &Json) -> Result<(), Fault> {
        let users = [self.users.as_slice(), &["foreign"]].concat();
        require_equal("users", sorted(&team["users"]), users)?;
        let hooks = Vec::from_iter(self.hooks.keys().copied());
        require_equal("hooks", sorted(&team["hooks"]), hooks)?;
        for hook in team["hooks"].as_array().into_iter().flatten() {
            let generation = self.hooks[hook["name"].as_str().unwrap()];
            require_equal("url", &hook["url"], &json!(word(generation)))?;
        }
        Ok(())
    }
}

pub async fn play(
    episode: Episode,
    dice: &mut Dice,
    terraform: &mut Terraform,
) -> Result<(), Fault> {
    let shape = Shape::new(dice);
    let wanted = [Wanted::new(dice), Wanted::new(dice)];
    let creates_first = dice.chance(80);
    let summary = format!("{shape:?} {wanted:?} create_before_destroy={creates_first}");
    terraform.describe(summary, &shape.mapping());
    let signals = Signals::default();
    let api = TeamApi::start(shape, &signals);
    terraform.use_provider(Setup {
        generated: Generated::new(&shape.document(), &shape.mapping(), None)?,
        block: json!({"endpoint": api.url}),
        signals,
    });
    let [first, second] = &wanted;
    if episode == Episode::Replaced {
        let configuration = first.with_neighbours(creates_first);
        terraform.run(&configuration).await?.succeeded()?;
        terraform.has_warned = false;
        if shape.is_shared {
            let domains = [first.domains.as_slice(), &["foreign"]].concat();
            api.state().settings["domains"] = json!(domains);
        }
        let replaced = Vec::from_iter(configuration.keys().map(String::as_str));
        let configuration = second.with_neighbours(creates_first);
        let planned = terraform.plan(&configuration, &replaced).await?;
        let outcome = terraform.apply(planned).await?.succeeded()?;
        if creates_first && outcome.names("admins") {
            // An adoption removes no member, so that takes the next plan.
            let both = second.with_admins_of(first).admins;
            let admins = api.state().team["admins"].clone();
            require_equal("admins", sorted(&admins), both)?;
            terraform.run(&configuration).await?.succeeded()?;
        }
        return judge_replaced(second, shape, &api.state());
    }
    terraform.run(&first.team()).await?.succeeded()?;
    api.state().team["users"] = json!(["foreign"]);
    let outcome = terraform.run(&first.with_elements(shape)).await?;
    // Every write of the team replaces its hooks, whose passwords no read shows.
    if shape.has_secret && outcome.has_stopped_for_secret() {
        return require_passwords(shape, &api.state().team);
    }
    outcome.succeeded()?;
    first.require_team(&api.state().team)?;
    first.require_elements(&api.state().team)?;
    require_passwords(shape, &api.state().team)?;
    terraform.has_warned = false;
    api.state().lags = true;
    let outcome = terraform.run(&second.with_elements(shape)).await?;
    require_passwords(shape, &api.state().team)?;
    if shape.has_secret && outcome.has_stopped_for_secret() {
        return Ok(());
    }
    // Only reads that lag for longer than the provider waits may fail the apply. Then no write may be lost either.
    if shape.lag <= 3 {
        outcome.succeeded()?;
    } else if has_withheld_removals(&outcome) {
        // No admin is removed before a read shows the new ones. Once reads have caught up, the next apply does that.
        let both = second.with_admins_of(first);
        both.require_team(&api.state().team)?;
        both.require_elements(&api.state().team)?;
        api.state().catch_up();
        terraform
            .run(&second.with_elements(shape))
            .await?
            .succeeded()?;
        require_passwords(shape, &api.state().team)?;
    }
    second.require_team(&api.state().team)?;
    second.require_elements(&api.state().team)
}

fn has_withheld_removals(outcome: &Outcome) -> bool {
    outcome.stops.contains(&Stop::UnconfirmedElement)
}

fn judge_replaced(wanted: &Wanted, shape: Shape, api: &TeamApi) -> Result<(), Fault> {
    wanted.require_team(&api.team)?;
    require_equal("guests", api.guests.len(), 1)?;
    require_equal("banner", &api.settings["banner"], &json!(word(wanted.note)))?;
    let mut domains = wanted.domains.clone();
    domains.extend(shape.is_shared.then_some("foreign"));
    require_equal("domains", sorted(&api.settings["domains"]), domains)
}

fn require_passwords(shape: Shape, team: &Json) -> Result<(), Fault> {
    let mut hooks = team["hooks"].as_array().into_iter().flatten();
    let has_lost_secret = shape.has_secret && hooks.any(|hook| hook["password"].is_null());
    require(!has_lost_secret, Kind::UnchangedValueLost, || {
        format!("a password is gone: {}", team["hooks"])
    })
}
