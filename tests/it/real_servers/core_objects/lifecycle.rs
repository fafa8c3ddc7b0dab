//! Takes all objects of a server through their lifecycle, and checks each step on the server.

use super::suite::{Object, Stage, Suite, Values};
use super::terraform::Terraform;
use serde_json::{Value as Json, json};
use std::collections::BTreeMap;
use std::time::Duration;
use tests::real_server::RealServer;
use tfsdk_testing::terraform::Workspace;

type Pick = fn(&Object) -> &Stage;
const LAST: Pick = |object| &object.remove;

struct Run<'a> {
    suite: &'a Suite,
    server: &'a RealServer,
    terraform: Terraform<'a>,
    ids: BTreeMap<String, String>,
}

/// The faults of each object that is not clean.
pub fn run(
    suite: &Suite,
    server: &RealServer,
    workspace: &Workspace,
) -> BTreeMap<String, Vec<String>> {
    let mut run = Run {
        suite,
        server,
        terraform: Terraform {
            workspace,
            provider: &suite.name,
            active: suite.objects.keys().cloned().collect(),
            faults: BTreeMap::new(),
            step: "setup",
        },
        ids: BTreeMap::new(),
    };
    run.set_up();
    run.configure("create", |object| &object.create, |_| "create");
    run.configure("update", |object| &object.update, |_| "update");
    run.configure("remove", LAST, |_| "update");
    run.drift();
    run.import();
    run.delete_outside();
    run.destroy();
    run.terraform.faults
}

pub fn write_provider(suite: &Suite, server: &RealServer, workspace: &Workspace) {
    let name = &suite.name;
    let certificate = server.optional_setting("CA_FILE").unwrap_or_default();
    let own = suite.provider.replace("$CA_FILE", &certificate);
    let (url, token) = (server.url(), server.setting("TOKEN"));
    let text = format!(
        "terraform {{\n required_providers {{\n {name} = {{ source = \"acme/{name}\" }}\n }}\n}}\n\
             provider {name:?} {{\n endpoint = {url:?}\n token = {token:?}\n {own}\n}}\n"
    );
    workspace.write("provider.tf", &text);
}

impl<'a> Run<'a> {
    fn objects(&self) -> Vec<(&'a str, &'a Object)> {
        let all = self.suite.objects.iter();
        let active = all.filter(|(name, _)| self.terraform.active.contains(*name));
        active
            .map(|(name, object)| (name.as_str(), object))
            .collect()
    }

    fn set_up(&self) {
        for request in &self.suite.setup {
            self.change("", request);
        }
        write_provider(self.suite, self.server, self.terraform.workspace);
    }

    fn write(&self, name: &str, object: &Object, stage: &Stage, more: &str) {
        let always = object.always.with.replace("$later", "2099-01-01T00:00:00Z");
        let (provider, own) = (&self.suite.name, &stage.with);
        let text = format!("resource \"{provider}_{name}\" \"it\" {{\n{always}\n{own}\n}}\n{more}");
        self.terraform.workspace.write(&format!("{name}.tf"), &text);
    }

    /// Applies a stage, which must take `action`, reach the server and leave an empty plan.
    fn configure(&mut self, step: &'static str, stage: Pick, action: fn(&Object) -> &'static str) {
        self.terraform.step = step;
        for (name, object) in self.objects() {
            self.write(name, object, stage(object), "");
        }
        let actions = self.terraform.run(&["apply", "-auto-approve"]);
        for (name, object) in self.objects() {
            let taken = actions.get(name).map_or("nothing", String::as_str);
            if taken != action(object) {
                self.terraform
                    .fault(name, &format!("the plan is to {taken}"));
            }
        }
        self.verify(stage);
    }

    fn verify(&mut self, stage: Pick) {
        self.ids = self.terraform.ids();
        for (name, object) in self.objects() {
            for values in [&object.always.has, &stage(object).has] {
                if let Some(difference) = self.difference(name, object, values) {
                    self.terraform.fault(name, &difference);
                }
            }
        }
        for (name, action) in self.terraform.run(&["plan"]) {
            self.terraform
                .fault(&name, &format!("the next plan is to {action}"));
        }
    }

    fn drift(&mut self) {
        for (name, object) in self.objects() {
            self.change(name, &object.drift);
            let has_drifted = || self.difference(name, object, &object.remove.has).is_some();
            assert!(eventually(has_drifted), "`{name}` does not drift");
        }
        self.configure("drift", LAST, |_| "update");
    }

    fn import(&mut self) {
        self.terraform.step = "import";
        for (name, object) in self.objects() {
            let (to, id) = (
                self.terraform.address(name),
                self.with_id(name, &object.import),
            );
            self.write(
                name,
                object,
                LAST(object),
                &format!("import {{\n to = {to}\n id = {id:?}\n}}\n"),
            );
        }
        let _ = std::fs::remove_file(self.terraform.workspace.path().join("terraform.tfstate"));
        self.terraform.run(&["plan", "-out=import.plan"]);
        for (name, actions, changed) in self.terraform.differences("import.plan") {
            let unread = &self.suite.objects[&name].unread;
            let is_excused = !changed.is_empty() && changed.iter().all(|one| unread.contains(one));
            if actions != json!(["update"]) || !is_excused {
                self.terraform
                    .fault(&name, &format!("the plan is to {actions} {changed:?}"));
            }
        }
        self.terraform.run(&["apply", "-auto-approve"]);
        self.verify(LAST);
    }

    fn delete_outside(&mut self) {
        for (name, object) in self.objects() {
            self.change(
                name,
                &format!("DELETE {}", object.delete.as_ref().unwrap_or(&object.path)),
            );
        }
        for (name, object) in self.objects() {
            assert!(
                eventually(|| self.is_gone(name, object)),
                "`{name}` is not deleted"
            );
        }
        let action = |object: &Object| {
            if object.reset.is_some() {
                "update"
            } else {
                "create"
            }
        };
        self.configure("outside deletion", LAST, action);
    }

    fn destroy(&mut self) {
        self.terraform.step = "destroy";
        self.terraform.run(&["destroy", "-auto-approve"]);
        for (name, object) in self.objects() {
            if !self.is_gone(name, object) {
                self.terraform.fault(name, "the server still has it");
            }
        }
    }

    fn with_id(&self, name: &str, text: &str) -> String {
        text.replace("$id", self.ids.get(name).map_or("", String::as_str))
    }

    /// Sends `METHOD /path BODY` behind Terraform's back.
    fn request(&self, name: &str, request: &str) -> (u16, String) {
        let request = self.with_id(name, request);
        let mut parts = request.splitn(3, ' ');
        let [method, path, body] = [(); 3].map(|()| parts.next().unwrap_or_default());
        let prefix = self
            .server
            .optional_setting("API_PREFIX")
            .unwrap_or_default();
        let header = self.server.setting("AUTH_HEADER");
        self.server.call(method, &(prefix + path), &[&header], body)
    }

    fn change(&self, name: &str, request: &str) {
        let (status, body) = self.request(name, request);
        assert!(status < 300, "{request}: {status} {body}");
    }

    fn is_gone(&self, name: &str, object: &Object) -> bool {
        match &object.reset {
            Some(values) => self.difference(name, object, values).is_none(),
            None => matches!(
                self.request(name, &format!("GET {}", object.path)).0,
                400 | 404
            ),
        }
    }

    /// The first of `values` that the server does not have.
    fn difference(&self, name: &str, object: &Object, values: &Values) -> Option<String> {
        let (status, body) = self.request(name, &format!("GET {}", object.path));
        if status != 200 {
            return Some(format!("the server returns {status}"));
        }
        let body: Json = serde_json::from_str(&body).expect("JSON");
        values.iter().find_map(|(pointer, expected)| {
            let found = body.pointer(pointer).unwrap_or(&Json::Null);
            (sorted(found) != sorted(expected))
                .then(|| format!("the server has {found} at {pointer}, not {expected}"))
        })
    }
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
