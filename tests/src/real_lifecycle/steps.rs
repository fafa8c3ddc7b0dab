//! The steps of the lifecycle. Each must plan the expected actions, apply without a warning, reach the server and leave an empty plan.

use super::coverage::changed;
use super::terraform::{Faults, Terraform};
use super::{Gone, Object};
use crate::real_server::RealServer;
use serde_json::{Value as Json, json};
use std::collections::BTreeMap;
use std::time::Duration;
use tfsdk_testing::terraform::Workspace;

/// The planned actions by address. Every other object must plan none.
type Expected = BTreeMap<&'static str, &'static [&'static str]>;

/// One run of all objects of a server, in a workspace that has the provider's configuration.
pub struct Steps<'a> {
    server: &'a RealServer,
    headers: &'a [&'a str],
    objects: &'a [Object],
    words: &'a [(&'a str, String)],
    terraform: Terraform<'a>,
    /// By address: the current content of the block, and the values that the server must have for it.
    stages: BTreeMap<&'static str, (&'static str, Option<&'static str>)>,
}

impl<'a> Steps<'a> {
    /// The arguments are the fields of [`super::RealLifecycle`].
    pub fn new(
        server: &'a RealServer,
        headers: &'a [&'a str],
        objects: &'a [Object],
        words: &'a [(&'a str, String)],
        workspace: &'a Workspace,
    ) -> Self {
        let terraform = Terraform {
            workspace,
            active: objects.iter().map(|object| object.address).collect(),
            faults: Faults::new(),
            step: "",
        };
        Self {
            server,
            headers,
            objects,
            words,
            terraform,
            stages: BTreeMap::new(),
        }
    }

    /// Returns the faults of the objects that are not clean, and the planned changes of all updates.
    pub fn run(mut self) -> (Faults, Vec<Json>) {
        self.configure("create", &["create"], |object| {
            Some((object.made, object.has.first().copied()))
        });
        let mut updates = Vec::new();
        let rounds = self.objects.iter().map(|object| object.changes.len()).max();
        for round in 0..rounds.unwrap_or(0) {
            updates.extend(self.configure("update", &["update"], |object| {
                Some((
                    *object.changes.get(round)?,
                    object.has.get(round + 1).copied(),
                ))
            }));
        }
        self.drift();
        self.import();
        self.delete_outside();
        self.configure("replace", &["delete", "create"], |object| {
            Some((object.replaced?, None))
        });
        self.destroy();
        (self.terraform.faults, updates)
    }

    fn active(&self) -> Vec<&'a Object> {
        let is_active = |object: &&Object| self.terraform.active.contains(object.address);
        self.objects.iter().filter(is_active).collect()
    }

    fn write(&self, object: &Object, more: &str) {
        let content = self.stages[object.address].0;
        object.write(self.terraform.workspace, content, self.words, more);
    }

    /// Gives each object its `next` stage, if it has one, and applies that.
    fn configure(
        &mut self,
        step: &'static str,
        actions: &'static [&'static str],
        next: impl Fn(&Object) -> Option<(&'static str, Option<&'static str>)>,
    ) -> Vec<Json> {
        let mut expected = Expected::new();
        for object in self.active() {
            if let Some(stage) = next(object) {
                self.stages.insert(object.address, stage);
                self.write(object, "");
                expected.insert(object.address, actions);
            }
        }
        match expected.is_empty() {
            true => Vec::new(),
            false => self.apply(step, &expected),
        }
    }

    /// Plans, applies and verifies. Returns the planned changes.
    fn apply(&mut self, step: &'static str, expected: &Expected) -> Vec<Json> {
        self.terraform.step = step;
        let changes = self.plan("the plan", expected);
        self.terraform.run(&["apply", "-json", "plan"]);
        for object in self.active() {
            if let Some(difference) = self.difference(object) {
                self.terraform.fault(object.address, &difference);
            }
        }
        self.plan("the next plan", &Expected::new());
        changes
    }

    fn plan(&mut self, name: &str, expected: &Expected) -> Vec<Json> {
        let changes = self.terraform.plan();
        for Object { address, .. } in self.active() {
            let change = changes.iter().find(|change| change["address"] == *address);
            let planned = change.map_or(&Json::Null, |change| &change["change"]["actions"]);
            let wanted = json!(expected.get(address));
            if *planned != wanted {
                let names = Vec::from_iter(change.into_iter().flat_map(changed));
                let text = format!("{name} has {planned} for {names:?}, not {wanted}");
                self.terraform.fault(address, &text);
            }
        }
        changes
    }

    fn drift(&mut self) {
        let mut expected = Expected::new();
        for object in self.active() {
            if let Some(request) = object.drift {
                self.send(object, request);
                let has_drifted = || object.has.is_empty() || self.difference(object).is_some();
                assert!(eventually(has_drifted), "{} does not drift", object.address);
                expected.insert(object.address, &["update"]);
            }
        }
        self.apply("drift", &expected);
    }

    /// Imports all objects into an empty state, with which the later steps go on.
    fn import(&mut self) {
        let mut expected = Expected::new();
        for object in self.active() {
            let to = object.address;
            let id = self.terraform.fill(to, object.import);
            self.write(
                object,
                &format!("import {{\n  to = {to}\n  id = {id:?}\n}}\n"),
            );
            if !object.unseen.is_empty() {
                expected.insert(to, &["update"]);
            }
        }
        let state = self.terraform.workspace.path().join("terraform.tfstate");
        std::fs::remove_file(state).expect("a state");
        let changes = self.apply("import", &expected);
        for object in self.active() {
            self.write(object, "");
            let own = changes
                .iter()
                .filter(|change| change["address"] == object.address);
            let names = Vec::from_iter(own.flat_map(changed));
            if names != object.unseen {
                let text = format!("the plan sets {names:?}, not {:?}", object.unseen);
                self.terraform.fault(object.address, &text);
            }
        }
    }

    fn delete_outside(&mut self) {
        let mut removed = self.active();
        removed.retain(|object| !object.remove.is_empty());
        for object in removed.iter().rev() {
            for request in object.remove {
                self.send(object, *request);
            }
        }
        let mut expected = Expected::new();
        for object in removed {
            let path = self.path(object);
            let is_gone = || object.gone == Gone::Never || self.is_gone(object, &path);
            assert!(eventually(is_gone), "{} is not deleted", object.address);
            let is_reset = matches!(object.gone, Gone::Reset(_));
            expected.insert(
                object.address,
                if is_reset { &["update"] } else { &["create"] },
            );
        }
        self.apply("outside deletion", &expected);
    }

    fn destroy(&mut self) {
        self.terraform.step = "destroy";
        let objects = self.active().into_iter();
        let objects = Vec::from_iter(objects.map(|object| (object, self.path(object))));
        for (object, path) in &objects {
            if self.is_gone(object, path) {
                self.terraform.fault(object.address, "it is gone too early");
            }
        }
        self.terraform.run(&["destroy", "-json", "-auto-approve"]);
        for (object, path) in &objects {
            let is_gone = self.is_gone(object, path);
            match (object.gone, is_gone) {
                (Gone::Never, true) => self.terraform.fault(object.address, "it is deleted"),
                (Gone::Never, false) => self.terraform.excuse(object.address, "not deleted"),
                (_, false) => self
                    .terraform
                    .fault(object.address, "the server still has it"),
                (_, true) => {}
            }
        }
    }

    fn path(&self, object: &Object) -> String {
        self.terraform.fill(object.address, object.read)
    }

    /// Sends a request without Terraform. It must succeed.
    fn send(&self, object: &Object, (method, path, body): (&str, &str, &str)) {
        let path = if path.is_empty() { object.read } else { path };
        let [path, body] = [path, body].map(|text| self.terraform.fill(object.address, text));
        self.server.tell(method, &path, self.headers, &body);
    }

    fn is_gone(&self, object: &Object, path: &str) -> bool {
        let (status, body) = self.server.call("GET", path, self.headers, "");
        match (object.gone, status) {
            (Gone::With(text), 200) => body.contains(text),
            (Gone::Without(text), 200) => !body.contains(text),
            (Gone::Reset(values), _) => status == 200 && first_difference(&body, values).is_none(),
            (Gone::BadRequest, 400) => true,
            _ => status == 404,
        }
    }

    /// How the server differs from the object's current stage.
    fn difference(&self, object: &Object) -> Option<String> {
        let values = self.stages[object.address].1?;
        match self
            .server
            .call("GET", &self.path(object), self.headers, "")
        {
            (200, body) => first_difference(&body, values),
            (status, _) => Some(format!("the server returns {status}")),
        }
    }
}

/// The first of `values`, a JSON object with JSON Pointers as keys, that `body` does not have.
fn first_difference(body: &str, values: &str) -> Option<String> {
    let [body, values] = [body, values].map(|text| serde_json::from_str::<Json>(text).expect(text));
    values.as_object()?.iter().find_map(|(pointer, expected)| {
        let found = body.pointer(pointer).unwrap_or(&Json::Null);
        (sorted(found) != sorted(expected))
            .then(|| format!("the server has {found} at {pointer}, not {expected}"))
    })
}

/// None of the lists that are compared has an order, and an empty one is as good as none.
fn sorted(value: &Json) -> Json {
    let mut value = value.clone();
    if let Some(elements) = value.as_array_mut() {
        elements.sort_by_key(Json::to_string);
    }
    if value == json!([]) {
        Json::Null
    } else {
        value
    }
}

/// Waits for an asynchronous change that Terraform did not make.
fn eventually(holds: impl Fn() -> bool) -> bool {
    let waits = |_| {
        std::thread::sleep(Duration::from_millis(200));
        holds()
    };
    holds() || (0..300).any(waits)
}
