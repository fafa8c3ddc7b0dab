//! The events of a sequence. After each, one plan and apply must bring the server to the configuration.

use super::declared;
use super::meanings::{GRADE, Rewrite, SHELF};
use super::run::{Run, subjects};
use super::server::{ADDED, UNDOCUMENTED, now};
use crate::random::known_failures::Known;
use crate::runtime::convergence::{WIDGET, expect_no_drift};
use serde_json::{Value as Json, json};
use tfsdk_rest::RestProvider;
use tfsdk_rest::observe::Stop;
use tfsdk_testing::{Action, Failure, Message};

const OTHER: &str = "acme_widget.other";

/// Sets or changes arguments; null removes one.
pub type Arguments = Vec<(&'static str, Json)>;

/// A change that someone else makes.
#[derive(Clone, Debug)]
pub enum Outside {
    Sets((&'static str, Json)),
    /// Elements or keys, beside those that the value has.
    Adds((&'static str, Json)),
}

#[derive(Clone, Debug)]
pub enum Step {
    Configure(Arguments),
    Rename(&'static str),
    Drift(Outside),
    /// The outside change comes between the plan and the apply.
    Race(Arguments, Outside),
    /// The outside change is under `ignore_changes` for one apply.
    Ignored(Arguments, Outside),
    LaggingUpdate(Arguments),
    LostUpdate(Arguments),
    /// For one apply, a value that the server truncates or replaces by its default.
    Unstorable(&'static str, &'static str),
    /// A value that the server stores otherwise. It stays configured if it keeps its meaning.
    Rewritten(Rewrite),
    /// The same for an object that someone has deleted.
    RewrittenInCreate(Rewrite),
    DeleteOutside,
    Import,
    FailedCreate,
    TakenName,
    Misrouted,
    LaggingCreate,
    LostCreate,
    GetOrCreate,
    ReuseId,
    AddUndocumented,
    Regenerate,
}

/// The errors and warnings of an apply that are about the attribute `name`.
fn about(name: &str, applied: Result<Vec<Message>, Failure>) -> Vec<Message> {
    let mut messages = match applied {
        Ok(messages) | Err(Failure::Errors(messages)) => messages,
        Err(failure) => panic!("{failure}"),
    };
    messages.retain(|one| subjects(one).eq([name]));
    messages
}

impl Run<'_> {
    pub async fn take(&mut self, step: Step) {
        let id = self.own_id();
        let may_replace = matches!(step, Step::Rename(_)) && self.server().behaviour.tasks
            || matches!(step, Step::Unstorable("zone", _))
            || matches!(step, Step::RewrittenInCreate(one) if !one.keeps_meaning);
        match step {
            Step::Configure(arguments) => self.configure(arguments),
            Step::Rename(name) => self.config["name"] = json!(name),
            Step::Drift(outside) => _ = self.change_outside(outside),
            Step::Race(arguments, outside) => self.race(arguments, outside).await,
            Step::Ignored(arguments, outside) => self.ignore(arguments, outside).await,
            Step::LaggingUpdate(arguments) => {
                self.configure(arguments);
                self.lagging_apply().await;
            }
            Step::LostUpdate(arguments) => self.lose_update(arguments).await,
            Step::Unstorable(name, value) => self.try_unstorable(name, value).await,
            Step::Rewritten(one) => self.rewrite(one).await,
            Step::RewrittenInCreate(one) => {
                self.server().widgets.remove(&id);
                self.rewrite(one).await;
            }
            Step::DeleteOutside => drop(self.server().widgets.remove(&id)),
            Step::Import => self.import(&id).await,
            Step::FailedCreate => {
                self.server().fails = true;
                self.refused_create("other").await;
            }
            Step::TakenName => self.refused_create("foreign").await,
            Step::Misrouted => {
                self.server().misrouted = true;
                assert!(
                    self.core.refresh(WIDGET).await.is_err(),
                    "a proxy's 404 counted as gone"
                );
                self.server().misrouted = false;
            }
            Step::LaggingCreate => {
                self.server().widgets.remove(&id);
                self.lagging_apply().await;
                self.is_imported = false;
            }
            Step::LostCreate => self.lose_create().await,
            Step::GetOrCreate => self.get_or_create().await,
            Step::ReuseId => self.reuse_id(&id).await,
            Step::AddUndocumented => {
                _ = self.change_outside(Outside::Sets((UNDOCUMENTED, json!(["10.0.0.0/8"]))))
            }
            Step::Regenerate => self.regenerate().await,
        }
        assert!(
            self.converge().await != Action::Replace || may_replace,
            "the object was replaced"
        );
    }

    fn configure(&mut self, arguments: Arguments) {
        for (name, value) in arguments {
            self.config[name] = value;
        }
    }

    /// Returns the name of the property.
    fn change_outside(&mut self, outside: Outside) -> &'static str {
        let (id, mut widget) = (self.own_id(), self.stored());
        let (Outside::Sets((name, value)) | Outside::Adds((name, value))) = outside.clone();
        match (outside, &mut widget[name], value) {
            (Outside::Adds(_), Json::Array(all), Json::Array(more)) => all.extend(more),
            (Outside::Adds(_), Json::Object(all), Json::Object(more)) => all.extend(more),
            (_, own, value) => *own = value,
        }
        let mut server = self.server();
        let widget = server.complete(widget.as_object().unwrap().clone());
        server.widgets.insert(id, widget);
        name
    }

    async fn race(&mut self, arguments: Arguments, outside: Outside) {
        self.configure(arguments);
        let plan = self.plan().await;
        let name = self.change_outside(outside);
        let theirs = self.stored();
        // The provider stops before it would undo their change, and fails if that change defeats the plan.
        if let Err(failure) = self.apply(&plan).await {
            let text = failure.to_string();
            assert!(text.contains(&format!("`{name}")), "{text}");
            assert!(!text.contains("Nothing was changed") || self.stored() == theirs);
        }
    }

    /// A value of another meaning is configured for one apply, which must fail if that contradicts its plan.
    async fn rewrite(&mut self, one: Rewrite) {
        self.config[GRADE] = json!(one.sent);
        if one.keeps_meaning {
            return;
        }
        let plan = self.plan().await;
        let messages = about(GRADE, self.apply(&plan).await);
        let has_error = messages.iter().any(|message| message.is_error);
        assert_eq!(has_error, one.is_contradiction(), "{one:?}: {messages:?}");
        self.config[GRADE] = json!("kept");
    }

    /// For `ignore_changes`, Terraform puts the value of the state into the configuration.
    async fn ignore(&mut self, mut arguments: Arguments, outside: Outside) {
        let name = self.change_outside(outside);
        arguments.retain(|(other, _)| *other != name);
        self.configure(arguments);
        let theirs = self.comparable(name, &self.stored()[name]);
        self.core.refresh(WIDGET).await.unwrap();
        let state = self.core.state(WIDGET).unwrap().json();
        let configured = std::mem::replace(&mut self.config[name], state[name].clone());
        let plan = self.plan().await;
        self.apply(&plan).await.unwrap();
        assert_eq!(
            self.comparable(name, &self.stored()[name]),
            theirs,
            "the ignored `{name}` was changed"
        );
        self.config[name] = configured;
    }

    /// Also the refresh after the apply may lag.
    async fn lagging_apply(&mut self) {
        let plan = self.plan().await;
        let is_unseen = plan.action == Action::Update
            && self.is_as_configured()
            && Known::StaleReadHidesErasure.applies(self.server().behaviour);
        self.server().lag = 2;
        let applied = match is_unseen {
            true => self.apply_unchecked(&plan).await,
            false => self.apply(&plan).await,
        };
        applied.unwrap();
        self.core.refresh(WIDGET).await.unwrap();
        assert!(
            self.core.state(WIDGET).is_some(),
            "a lagging read counted as gone"
        );
        self.server().lag = 0;
        self.server().replica = None;
        if is_unseen && !self.is_as_configured() && self.excuses(Known::StaleReadHidesErasure) {
            self.restore_filled();
        }
    }

    fn restore_filled(&mut self) {
        let is_erased = self.config["comment"].is_null() && self.stored()["comment"] != "welcome";
        if is_erased && self.excuses(Known::UnseenPatchErasesFilled) {
            self.change_outside(Outside::Sets(("comment", json!("welcome"))));
        }
    }

    async fn lose_update(&mut self, arguments: Arguments) {
        self.configure(arguments);
        let plan = self.plan().await;
        self.server().loses_response = true;
        self.stops.take();
        if let Err(failure) = self.apply(&plan).await {
            // Before the retry, a read shows what the server has added to the first attempt, as if someone else had.
            let adds_values = self.server().behaviour.fills || !self.config[SHELF].is_null();
            let text = failure.to_string();
            let has_stopped = adds_values && self.stops.take().contains(&Stop::Outdated);
            assert!(
                has_stopped || text.contains("the worker has died"),
                "{text}"
            );
            self.restore_filled();
        }
        self.server().loses_response = false;
    }

    async fn try_unstorable(&mut self, name: &str, value: &str) {
        let storable = std::mem::replace(&mut self.config[name], json!(value));
        let plan = self.plan().await;
        let messages = about(name, self.apply(&plan).await);
        assert!(messages.iter().any(|one| one.is_error), "{messages:?}");
        assert!(!messages.iter().any(|one| one.detail.contains(value)));
        // A create that has failed taints its object.
        assert_eq!(self.plan().await.action, plan.action);
        self.is_imported &= plan.action == Action::Update;
        self.config[name] = storable;
    }

    /// As with `-generate-config-out`, the configuration takes over the values that only a create sets.
    async fn import(&mut self, id: &str) {
        self.core.set_state(WIDGET, None);
        self.core.import(WIDGET, id).await.unwrap();
        expect_no_drift(&mut self.core, WIDGET).await;
        let mut generated = self.core.state(WIDGET).unwrap().json();
        let arguments = generated.as_object_mut().unwrap();
        arguments.retain(|name, _| !["id", "token", "created_at"].contains(&name.as_str()));
        self.core
            .plan(WIDGET, generated.clone())
            .await
            .unwrap()
            .expect_empty();
        for name in ["zone", "comment", GRADE].into_iter().chain(ADDED) {
            if let Some(value) = generated.get(name) {
                self.config[name] = value.clone();
            }
        }
        self.is_imported = true;
    }

    async fn refused_create(&mut self, name: &str) {
        let created = self
            .core
            .apply(OTHER, json!({"name": name, "description": "mine"}))
            .await;
        assert!(created.is_err(), "the create of {name} succeeded");
        if self.core.state(OTHER).is_some() {
            self.core.destroy(OTHER).await.unwrap();
        }
    }

    /// Only its age shows that the object existed.
    async fn get_or_create(&mut self) {
        let config = json!({"name": "foreign"});
        let plan = self.core.plan(OTHER, config.clone()).await.unwrap();
        let created = self.core.apply_plan(&plan, config).await;
        assert_ne!(
            created,
            Ok(Vec::new()),
            "the foreign object was taken over in silence"
        );
        self.core.set_state(OTHER, None);
    }

    async fn lose_create(&mut self) {
        self.server().loses_response = true;
        let failure = self
            .core
            .apply(OTHER, json!({"name": "other"}))
            .await
            .unwrap_err()
            .to_string();
        let id = failure
            .split("the import ID is \"")
            .nth(1)
            .and_then(|rest| rest.split('"').next());
        self.core.import(OTHER, id.expect(&failure)).await.unwrap();
        self.core.destroy(OTHER).await.unwrap();
    }

    async fn reuse_id(&mut self, id: &str) {
        if self.server().behaviour.tasks {
            return;
        }
        let stranger = self
            .server()
            .complete(json!({"name": "stranger"}).as_object().unwrap().clone());
        self.server()
            .widgets
            .insert(id.to_owned(), stranger.clone());
        self.server()
            .creation_times
            .insert(id.to_owned(), now() + 10);
        assert_eq!(self.converge().await, Action::Create);
        assert_eq!(self.server().widgets.remove(id), Some(stranger));
    }

    async fn regenerate(&mut self) {
        let second = declared(self.server().behaviour, true, self.refresh);
        let mut regenerated = self
            .stops
            .start(RestProvider::new(second), self.endpoint)
            .await;
        for address in self.siblings().iter().chain([&WIDGET]) {
            regenerated.set_state(address, self.core.state(address).cloned());
        }
        self.core = regenerated;
        self.plan().await.expect_empty();
    }
}
