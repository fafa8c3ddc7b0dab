//! One sequence in progress, and what must hold for each of its plans and applies.

use super::meanings::{COLLECTIONS, SHELF, is_rearranged};
use super::server::{Object, Server, UNDOCUMENTED, without_zeros};
use crate::convergence::{WIDGET, expect_no_drift, snapshot};
use crate::random::known_failures::Known;
use crate::sweep::stops::StopLog;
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

/// The top-level properties that a warning is about: that of its path, or else those that its first sentence quotes.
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
    /// Since the import, or a write whose response was lost.
    pub is_unwritten: bool,
    /// The collections of the object about which there has been a warning.
    pub rearranged: Vec<&'static str>,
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

    /// Whenever the server differs from the configuration, the plan has a diff or a warning.
    pub async fn plan(&mut self) -> Plan {
        self.refresh_siblings().await;
        let reads = self.server().reads;
        let plan = self.core.plan(WIDGET, self.config.clone()).await.unwrap();
        let is_unread = plan.action != Action::Create && self.server().reads == reads;
        self.saved += usize::from(is_unread);
        if plan.action == Action::NoOp && plan.warnings.is_empty() {
            self.check_server();
            let behaviour = self.server().behaviour;
            assert!(
                !is_rearranged(behaviour, "labels", &self.config["labels"])
                    || self.rearranged.contains(&"labels"),
                "other `labels` have passed in silence"
            );
        }
        plan
    }

    /// An update changes no value in another way than its plan has shown.
    pub async fn apply(&mut self, plan: &Plan) -> Result<Vec<Message>, Failure> {
        let before = (plan.action == Action::Update).then(|| self.stored());
        let result = self.apply_unchecked(plan).await;
        if let (Some(before), Ok(warnings)) = (before, &result) {
            self.check_changes(plan, &before, warnings);
        }
        result
    }

    /// Notes the warnings that later plans rely on, and returns the others. Those include the errors for a value that
    /// the server has kept against the plan, which the callers judge.
    pub async fn apply_unchecked(&mut self, plan: &Plan) -> Result<Vec<Message>, Failure> {
        let applied = self.core.apply_plan(plan, self.config.clone()).await;
        let is_tolerated = |one: &Message| !one.is_error || self.is_of_kept_value(one);
        let mut warnings = match applied {
            Err(Failure::Errors(all)) if all.iter().all(is_tolerated) => all,
            result => result?,
        };
        self.take_collection_warnings(plan.action, &mut warnings);
        Ok(warnings)
    }

    /// Whether `error` says that a value is still there which the server chooses or fills in.
    fn is_of_kept_value(&self, error: &Message) -> bool {
        let is_filled = self.is_unwritten && self.server().behaviour.fills;
        error.summary == "The API did not store a value as planned"
            && subjects(error).all(|name| {
                (CHOSEN.contains(&name) && self.config[name].is_null())
                    || (is_filled && ["labels", "rules"].contains(&name))
            })
    }

    /// Leaves a warning of a similar collection in place unless the server has rearranged that.
    fn take_collection_warnings(&mut self, action: Action, warnings: &mut Vec<Message>) {
        if !matches!(action, Action::NoOp | Action::Update) {
            self.rearranged.clear();
        }
        let behaviour = self.server().behaviour;
        for name in COLLECTIONS {
            let is_about = |one: &Message| subjects(one).any(|own| own == name);
            if warnings.iter().any(is_about) {
                self.rearranged.push(name);
            }
            let is_shuffled = behaviour.shuffles && self.config[name].get(1).is_some();
            if is_shuffled || is_rearranged(behaviour, name, &self.config[name]) {
                warnings.retain(|one| !is_about(one) || !one.summary.contains("similar"));
            }
            // Until the provider has seen a list shuffled, another order in the first read may be someone else's.
            if is_shuffled {
                let reordered = format!("`{name}` has changed");
                warnings.retain(|warning| !warning.summary.starts_with(&reordered));
            }
        }
    }

    fn check_changes(&self, plan: &Plan, before: &Json, warnings: &[Message]) {
        let (after, intended) = (self.stored(), self.intended());
        let names = [before, &after]
            .into_iter()
            .flat_map(|widget| widget.as_object().unwrap().keys());
        for name in names {
            let is_named = warnings.iter().flat_map(subjects).any(|one| one == name);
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
                "`{name}` was kept without a warning"
            );
        }
    }

    pub async fn converge(&mut self) -> Action {
        let plan = self.plan().await;
        let mut warnings = self.apply(&plan).await.unwrap();
        // The error for a value that the server has kept says to apply again if that is its default.
        if warnings.iter().any(|one| one.is_error) {
            let again = self.plan().await;
            warnings.extend(self.apply(&again).await.unwrap());
            self.configure_filled_rules(&warnings);
        }
        // `check_changes` has judged these.
        warnings.retain(|one| {
            let mut unset = CHOSEN
                .into_iter()
                .chain([UNDOCUMENTED])
                .filter(|name| self.config[name].is_null());
            !unset.any(|name| subjects(one).any(|own| own == name))
        });
        warnings.retain(|warning| {
            let is_restored = warning.summary.ends_with("again")
                && subjects(warning).all(|name| CHOSEN.contains(&name));
            !(is_restored && self.excuses(Known::WarnsOfReset))
        });
        warnings.retain(|one| {
            let is_of_filled = subjects(one).any(|name| ["labels", "rules"].contains(&name));
            !(is_of_filled && self.is_unwritten && self.excuses(Known::WarnsOfFilled))
        });
        assert_eq!(warnings, []);
        self.is_unwritten &= plan.action == Action::NoOp;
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

    /// Follows the advice of an error for a description that the server fills in again after each removal.
    fn configure_filled_rules(&mut self, messages: &[Message]) {
        let is_of_rules = |one: &Message| one.is_error && subjects(one).eq(["rules"]);
        if messages.iter().any(is_of_rules) && self.excuses(Known::WarnsOfFilled) {
            let rules = self.config["rules"].as_array_mut().into_iter().flatten();
            for rule in rules.filter(|rule| rule["description"].is_null()) {
                rule["description"] = json!("automatic");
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
