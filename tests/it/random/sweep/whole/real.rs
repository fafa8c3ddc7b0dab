//! Runs a configuration on the real Terraform, attached to providers in this process.

use super::terraform::{Change, Configuration, Outcome, Setup, UNKNOWN};
use crate::random::sweep::judge::{Fault, Kind, require};
use serde_json::{Value as Json, json};
use std::process::{Output, Stdio};
use std::sync::Arc;
use tfsdk_testing::Message;
use tfsdk_testing::terraform::{HOST, Workspace, require_terraform};
use tokio::net::UnixListener;
use tokio::process::Command;

pub struct Real {
    workspace: Workspace,
}

fn source() -> String {
    format!("{HOST}/test/acme")
}

fn events(stdout: &[u8]) -> Vec<Json> {
    let lines = stdout.split(|byte| *byte == b'\n');
    Vec::from_iter(lines.filter_map(|line| serde_json::from_slice(line).ok()))
}

fn message(event: &Json) -> Option<Message> {
    let text = |name: &str| event["diagnostic"][name].as_str().map(str::to_owned);
    Some(Message {
        is_error: text("severity")? == "error",
        summary: text("summary")?,
        detail: text("detail").unwrap_or_default(),
        path: String::new(),
    })
}

fn mark_unknown(value: &mut Json, unknown: &Json) {
    match unknown {
        Json::Bool(true) => *value = json!(UNKNOWN),
        Json::Object(members) => {
            for (name, member) in members {
                mark_unknown(&mut value[name], member);
            }
        }
        Json::Array(elements) => {
            for (index, element) in elements.iter().enumerate() {
                mark_unknown(&mut value[index], element);
            }
        }
        _ => {}
    }
}

/// The changes in the output of `terraform show -json`.
fn changes(stdout: &[u8]) -> Vec<Change> {
    let plan: Json = serde_json::from_slice(stdout).unwrap();
    let mut changes = Vec::new();
    for resource in plan["resource_changes"].as_array().unwrap() {
        let change = &resource["change"];
        if change["actions"][0] != "no-op" {
            let (prior, mut planned) = (change["before"].clone(), change["after"].clone());
            mark_unknown(&mut planned, &change["after_unknown"]);
            changes.push(Change { prior, planned });
        }
    }
    changes
}

impl Real {
    pub fn new() -> Self {
        Self {
            workspace: Workspace::new(),
        }
    }

    pub async fn plan(
        &mut self,
        setup: &Setup,
        configuration: &Configuration,
        replaced: &[&str],
    ) -> Result<Outcome, Fault> {
        let mut file = json!({
            "terraform": {"required_providers": {"acme": {"source": source()}}},
            "provider": {"acme": setup.block},
        });
        for (address, block) in configuration {
            let (type_name, name) = address.split_once('.').unwrap();
            file["resource"][type_name][name] = block.clone();
        }
        self.workspace.write("main.tf.json", &file.to_string());
        let mut arguments = vec!["plan", "-json", "-detailed-exitcode", "-out=saved"];
        arguments.extend(replaced.iter().flat_map(|address| ["-replace", address]));
        let mut outcome = self.run(setup, &arguments).await?;
        if outcome.has_changes {
            let shown = self.output(setup, &["show", "-json", "saved"]).await;
            outcome.changes = changes(&shown.stdout);
        }
        Ok(outcome)
    }

    pub async fn apply(&mut self, setup: &Setup) -> Result<Outcome, Fault> {
        self.run(setup, &["apply", "-json", "saved"]).await
    }

    pub async fn import(
        &mut self,
        setup: &Setup,
        address: &str,
        id: &str,
    ) -> Result<Outcome, Fault> {
        self.run(setup, &["state", "rm", address]).await?;
        self.run(setup, &["import", address, id]).await
    }

    async fn output(&self, setup: &Setup, arguments: &[&str]) -> Output {
        let folder = self.workspace.path();
        let socket = folder.join("socket");
        let listener = UnixListener::bind(&socket).unwrap();
        let reattach = json!({source(): {
            "Protocol": "grpc", "ProtocolVersion": 6, "Pid": std::process::id(), "Test": true,
            "Addr": {"Network": "unix", "String": socket},
        }});
        let child = Command::new(require_terraform())
            .args(arguments)
            .current_dir(folder)
            .env("TF_CLI_CONFIG_FILE", folder.join("terraform.rc"))
            .env("TF_REATTACH_PROVIDERS", reattach.to_string())
            .env("CHECKPOINT_DISABLE", "1")
            .stdin(Stdio::null())
            .stdout(Stdio::piped())
            .stderr(Stdio::piped())
            .spawn()
            .unwrap();
        let interrupt = format!("kill -INT {}", child.id().unwrap());
        let mut exit = std::pin::pin!(child.wait_with_output());
        let output = loop {
            tokio::select! {
                output = &mut exit => break output.unwrap(),
                Ok((stream, _)) = listener.accept() => {
                    tokio::spawn(tfplugin6::serve_connection(Arc::new(setup.service()), stream));
                }
                () = setup.signals.interrupt.notified() => {
                    Command::new("sh").args(["-c", &interrupt]).status().await.unwrap();
                }
            }
        };
        std::fs::remove_file(socket).unwrap();
        output
    }

    async fn run(&self, setup: &Setup, arguments: &[&str]) -> Result<Outcome, Fault> {
        let output = self.output(setup, arguments).await;
        let mut messages = Vec::from_iter(events(&output.stdout).iter().filter_map(message));
        let is_explained = output.status.code() != Some(1) || !messages.is_empty();
        require(is_explained, Kind::Error, || {
            String::from_utf8_lossy(&output.stderr).into_owned()
        })?;
        // Terraform's own report of the interrupt.
        messages.retain(|one| one.summary != "execution halted");
        Ok(Outcome {
            has_changes: output.status.code() == Some(2),
            messages,
            ..Outcome::default()
        })
    }

    pub fn state(&self, address: &str) -> Json {
        let state: Json = serde_json::from_str(&self.stored()).unwrap_or_default();
        let (type_name, name) = address.split_once('.').unwrap();
        let mut all = state["resources"].as_array().into_iter().flatten();
        let found = all.find(|one| one["type"] == type_name && one["name"] == name);
        found.map_or(Json::Null, |one| one["instances"][0]["attributes"].clone())
    }

    pub fn stored(&self) -> String {
        let file = self.workspace.path().join("terraform.tfstate");
        std::fs::read_to_string(file).unwrap_or_default()
    }
}
