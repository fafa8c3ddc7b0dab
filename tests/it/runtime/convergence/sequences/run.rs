//! One sequence in progress, and what must hold for each of its plans and applies.

use super::meanings::SHELF;
use super::server::{Object, Omitted, Server, UNDOCUMENTED, without_zeros};
use crate::random::known_failures::Known;
use crate::random::sweep::stops::StopLog;
use crate::runtime::convergence::{WIDGET, expect_no_drift, snapshot};
use generator::mapping::Refresh;
use serde_json::{Value as Json, json};
use std::cell::RefCell;
use std::collections::BTreeSet;
use std::sync::{Arc, Mutex, MutexGuard, PoisonError};
use tfsdk_testing::value::to_json;
use tfsdk_testing::{Action, Core, Failure, Message, Plan};

/// The arguments that the server chooses unless they are configured, and whose defaults no document states.
const CHOSEN: [&str; 3] = ["keep_days", "timezone", SHELF];

/// The first read of a run is single, and the second checks the list, so only a third object can be taken from it.
const SIBLINGS: [&str; 2] = ["acme_widget.sibling1", "acme_widget.sibling2"];

pub fn foreign() -> Object {
    json!({"name": "foreign", "description": "THEIRS", "admin": true})
        .as_object()
        .unwrap()
        .clone()
}

/// The top-level properties that a diagnostic is about: that of its path, or else those that its first sentence quotes.
pub fn subjects(warning: &Message) -> impl Iterator<Item = &str> {
    let sentence = warning.detail.split(". ").next().unwrap_or_default();
    let paths = match warning.path.as_str() {
        "" => sentence.split('`').skip(1).step_by(2).collect(),
        path => vec![path],
    };
    paths
        .into_iter()
        .filter_map(|path| path.split(['.', '[', '/']).next())
}

pub struct Run<'a> {
    pub core: Core,
    pub stops: Arc<StopLog>,
    pub server: &'a Mutex<Server>,
    pub config: Json,
    pub endpoint: &'a str,
    pub refresh: Refresh,
    /// How many plans have taken the widget from the list.
    pub saved: usize,
    pub is_imported: bool,
    /// The known failures that have occurred.
    pub excused: RefCell<BTreeSet<Known>>,
}

impl Run<'_> {
    pub fn server(&self) -> MutexGuard<'_, Server> {
        self.server.lock().unwrap_or_else(PoisonError::into_inner)
    }

    pub fn own_ids(&self) -> Vec<String> {
        let server = self.server();
        assert_eq!(
            server.widgets.get("foreign"),
            Some(&foreign()),
            "the foreign object was touched"
        );
        let others = ["stranger", "sibling1", "sibling2"];
        let own = server.widgets.iter().filter(|(id, widget)| {
            *id != "foreign" && others.iter().all(|name| widget["name"] != *name)
        });
        own.map(|(id, _)| id.clone()).collect()
    }

    pub fn own_id(&self) -> String {
        let [id]: [String; 1] = self.own_ids().try_into().expect("one object and no orphan");
        id
    }

    pub fn stored(&self) -> Json {
        let id = self.own_id();
        self.server().widgets[&id].clone().into()
    }

    pub fn siblings(&self) -> &'static [&'static str] {
        match self.refresh {
            Refresh::List => &SIBLINGS,
            _ => &[],
        }
    }

    pub async fn create_siblings(&mut self) {
        for address in self.siblings() {
            let config = json!({"name": address.rsplit('.').next()});
            self.core.apply(address, config).await.unwrap();
            expect_no_drift(&mut self.core, address).await;
        }
    }

    /// Begins a run of Terraform in which the widget is read last.
    async fn refresh_siblings(&mut self) {
        if self.refresh == Refresh::List {
            let block = json!({"endpoint": self.endpoint});
            self.core.configure(block).await.unwrap();
        }
        for address in self.siblings() {
            self.core.refresh(address).await.unwrap();
        }
    }

    /// Whenever the server differs from the configuration, the plan has a diff.
    pub async fn plan(&mut self) -> Plan {
        self.refresh_siblings().await;
        let reads = self.server().reads;
        let plan = self.core.plan(WIDGET, self.config.clone()).await.unwrap();
        let is_unread = plan.action != Action::Create && self.server().reads == reads;
        self.saved += usize::from(is_unread);
        if plan.action == Action::NoOp {
            self.check_server();
        }
        plan
    }

    /// An update changes no value in another way than its plan has shown.
    pub async fn apply(&mut self, plan: &Plan) -> Result<Vec<Message>, Failure> {
        let before = (plan.action == Action::Update).then(|| self.stored());
        let result = self.apply_unchecked(plan).await;
        if let (Some(before), Ok(errors)) = (before, &result) {
            self.check_changes(plan, &before, errors);
        }
        result
    }

    /// No apply may warn. Returns the errors for the values that the server has kept or lost against the plan, which the
    /// callers judge.
    pub async fn apply_unchecked(&mut self, plan: &Plan) -> Result<Vec<Message>, Failure> {
        self.stops.count_step();
        let applied = self.core.apply_plan(plan, self.config.clone()).await;
        let is_expected = |error: &Message| {
            error.is_error && (self.is_of_kept_value(plan, error) || self.is_of_lost_value(error))
        };
        match applied {
            Err(Failure::Errors(errors)) if errors.iter().all(is_expected) => Ok(errors),
            Err(failure) => Err(failure),
            Ok(warnings) => {
                assert_eq!(warnings, []);
                Ok(Vec::new())
            }
        }
    }

    /// Whether `error` is about a value that `plan` removes, and that the server chooses or fills in again.
    fn is_of_kept_value(&self, plan: &Plan, error: &Message) -> bool {
        let is_removed = |name: &str| {
            let prior = to_json(plan.prior.member(name));
            match name {
                "labels" => prior.contains("system") && self.config[name]["system"].is_null(),
                "rules" => prior.contains("automatic"),
                _ => CHOSEN.contains(&name) && self.config[name].is_null(),
            }
        };
        let summaries = [
            "The API did not store a value as planned",
            "The API kept removed keys",
        ];
        summaries.contains(&error.summary.as_str()) && subjects(error).all(is_removed)
    }

    /// Whether `error` is about an unconfigured value, on a server that resets what a request omits.
    fn is_of_lost_value(&self, error: &Message) -> bool {
        let is_unconfigured = |name: &str| {
            (name == UNDOCUMENTED || CHOSEN.contains(&name)) && self.config[name].is_null()
        };
        self.server().behaviour.omitted == Omitted::Resets
            && error.summary.ends_with("although the plan did not show it")
            && subjects(error).all(is_unconfigured)
    }

    fn check_changes(&self, plan: &Plan, before: &Json, errors: &[Message]) {
        let (after, intended) = (self.stored(), self.intended());
        let names = [before, &after]
            .into_iter()
            .flat_map(|widget| widget.as_object().unwrap().keys());
        for name in names {
            let is_named = errors.iter().flat_map(subjects).any(|named| named == name);
            let [was, is, meant] =
                [before, &after, &intended].map(|widget| self.comparable(name, &widget[name]));
            let is_removed =
                CHOSEN.contains(&name.as_str()) && plan.planned.member(name).is_unknown();
            let behaviour = self.server().behaviour;
            // After an import, the plan keeps a chosen value that the configuration no longer has.
            let is_kept = CHOSEN.contains(&name.as_str())
                && serde_json::from_str(&to_json(plan.planned.member(name)))
                    .is_ok_and(|planned: Json| planned == after[name]);
            let is_shown = name != UNDOCUMENTED && (is == meant || is_kept);
            let is_unstorable = is_named && !self.config[name].is_null();
            let is_refused = is_named && name == UNDOCUMENTED && behaviour.rejects_undocumented;
            // A server that merges keeps what someone has added since the plan.
            let is_merged = is.as_object().is_some_and(|members| {
                is_named
                    || members
                        .iter()
                        .all(|(key, one)| *one == was[key] || *one == meant[key])
                        && meant
                            .as_object()
                            .into_iter()
                            .flatten()
                            .all(|(key, one)| is[key] == *one)
            });
            assert!(
                was == is
                    || is_shown
                    || is_unstorable
                    || is_refused
                    || is_merged
                    || name == UNDOCUMENTED && self.excuses(Known::PatchErasesUndocumented),
                "`{name}` went from {was} to {is}, and the plan had {}",
                plan.planned
            );
            assert!(
                !is_removed || is == meant || is_named,
                "`{name}` was kept without an error"
            );
        }
    }

    pub async fn converge(&mut self) -> Action {
        let plan = self.plan().await;
        let errors = self.apply(&plan).await.unwrap();
        if !errors.is_empty() {
            self.configure_kept_values(&errors);
            let again = self.plan().await;
            assert_eq!(self.apply(&again).await.unwrap(), []);
        }
        self.is_imported &= matches!(plan.action, Action::NoOp | Action::Update);
        let applied = snapshot(&self.core, WIDGET);
        let next = self.plan().await;
        next.expect_empty();
        assert_eq!(
            snapshot(&self.core, WIDGET),
            applied,
            "the refresh found drift"
        );
        assert_eq!(next.warnings, []);
        if !self.server().behaviour.tasks && !self.is_imported {
            assert_eq!(
                self.core.state(WIDGET).unwrap().get("/token"),
                format!("secret-{}", self.own_id())
            );
        }
        plan.action
    }

    /// Follows the advice of the errors for values that the server sets again after each removal.
    fn configure_kept_values(&mut self, errors: &[Message]) {
        let stored = self.stored();
        for name in errors.iter().flat_map(subjects) {
            match name {
                "labels" => self.config[name]["system"] = json!("yes"),
                "rules" => {
                    let rules = self.config[name].as_array_mut().into_iter().flatten();
                    for rule in rules.filter(|rule| rule["description"].is_null()) {
                        rule["description"] = json!("automatic");
                    }
                }
                SHELF if stored[name].is_object() => {
                    self.config[name] = json!({"id": stored[name]["id"]});
                }
                UNDOCUMENTED => {}
                _ => self.config[name] = stored[name].clone(),
            }
        }
    }

    /// Records a wrong result that has occurred, if it is known on this server.
    pub fn excuses(&self, failure: Known) -> bool {
        let applies = failure.applies(self.server().behaviour);
        self.excused.borrow_mut().extend(applies.then_some(failure));
        applies
    }

    /// The object that the configuration means.
    fn intended(&self) -> Json {
        let server = self.server();
        let mut expected = server.complete(self.config.as_object().unwrap().clone());
        if server.behaviour.fills {
            expected.insert("comment".into(), json!("welcome"));
        }
        expected.into()
    }

    fn check_server(&self) {
        let [stored, intended] = self.stored_and_intended();
        assert_eq!(stored, intended, "not as configured");
    }

    pub fn is_as_configured(&self) -> bool {
        let [stored, intended] = self.stored_and_intended();
        stored == intended
    }

    fn stored_and_intended(&self) -> [Json; 2] {
        [self.stored(), self.intended()].map(|widget| {
            let is_chosen = |name: &str| {
                name == UNDOCUMENTED || CHOSEN.contains(&name) && self.config[name].is_null()
            };
            let managed = widget
                .as_object()
                .unwrap()
                .iter()
                .filter(|(name, _)| !is_chosen(name));
            without_zeros(
                &managed
                    .map(|(name, value)| (name, self.comparable(name, value)))
                    .collect(),
            )
        })
    }

    /// Without zero values, and without an order that the server does not keep.
    pub fn comparable(&self, name: &str, value: &Json) -> Json {
        let mut value = without_zeros(&json!({name: value}))[name].take();
        if let Some(all) = value
            .as_array_mut()
            .filter(|_| self.server().behaviour.shuffles && matches!(name, "tags" | "rules"))
        {
            all.sort_by_key(|one| one.get("port").unwrap_or(one).to_string());
        }
        value
    }
}
