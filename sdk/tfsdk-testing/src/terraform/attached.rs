//! The real Terraform, attached to a provider in this process.

use super::{HOST, Output, Workspace, terraform_binary};
use crate::changes::Summary;
use crate::{Failure, Message};
use serde_json::{Value as Json, json};
use std::collections::BTreeMap;
use std::os::unix::fs::PermissionsExt as _;
use std::sync::Arc;
use tfplugin6::proto::provider_server::Provider;
use tokio::net::UnixListener;
use tokio::task::JoinSet;

const PROVIDER: &str = "tested";
const STATE: &str = "terraform.tfstate";

/// Runs Terraform's commands on one address at a time, each of which has a state file of its own.
#[derive(Debug)]
pub struct Attached {
    workspace: Arc<Workspace>,
    states: BTreeMap<String, String>,
    /// Dropping it closes the connections, which ends a command that was abandoned.
    _listener: JoinSet<()>,
}

impl Attached {
    /// Serves a new `service()` to each connection. `block` is the provider's configuration.
    ///
    /// # Errors
    /// Terraform is not installed, or the socket cannot be opened.
    pub fn start<S: Provider>(
        service: impl Fn() -> S + Send + 'static,
        block: &Json,
    ) -> Result<Self, Failure> {
        let missing =
            "neither `terraform` nor `tofu` is on the PATH, and TERRAFORM_BINARY is not set";
        if !terraform_binary().is_some_and(|file| file.is_file()) {
            return Err(Failure::Connection(missing.to_owned()));
        }
        let mut workspace = Workspace::new();
        let socket = workspace.path().join("socket");
        // Whoever connects acts with the credentials of this process, and states hold secrets.
        let listener =
            std::fs::set_permissions(workspace.path(), std::fs::Permissions::from_mode(0o700))
                .and_then(|()| UnixListener::bind(&socket))
                .map_err(|error| Failure::Connection(format!("{}: {error}", socket.display())))?;
        let source = format!("{HOST}/test/{PROVIDER}");
        let reattach = json!({&source: {
            "Protocol": "grpc",
            "ProtocolVersion": 6,
            "Pid": std::process::id(),
            "Test": true,
            "Addr": {"Network": "unix", "String": socket.to_string_lossy()},
        }});
        workspace.env("TF_REATTACH_PROVIDERS", &reattach.to_string());
        let provider = json!({
            "terraform": {"required_providers": {PROVIDER: {"source": source}}},
            "provider": {PROVIDER: block},
        });
        workspace.write("provider.tf.json", &literal(&provider));
        let mut task = JoinSet::new();
        task.spawn(async move {
            let mut connections = JoinSet::new();
            while let Ok((stream, _)) = listener.accept().await {
                connections.spawn(tfplugin6::serve_connection(Arc::new(service()), stream));
            }
        });
        Ok(Self {
            workspace: Arc::new(workspace),
            states: BTreeMap::new(),
            _listener: task,
        })
    }

    /// `terraform plan`, and its warnings.
    ///
    /// # Errors
    /// Terraform's errors.
    pub async fn plan(
        &mut self,
        address: &str,
        config: &Json,
    ) -> Result<(Summary, Vec<Message>), Failure> {
        self.configure("resource", address, config);
        let output = self
            .run(
                address,
                &["plan", "-json", "-detailed-exitcode", "-out=plan"],
            )
            .await?;
        let warnings = warnings(&output)?;
        let shown = match output.code {
            0 => String::new(),
            _ => self.run(address, &["show", "-json", "plan"]).await?.stdout,
        };
        Ok((
            Summary::of_shown(&serde_json::from_str(&shown).unwrap_or_default()),
            warnings,
        ))
    }

    /// `terraform apply`, and its warnings.
    ///
    /// # Errors
    /// Terraform's errors.
    pub async fn apply(&mut self, address: &str, config: &Json) -> Result<Vec<Message>, Failure> {
        self.configure("resource", address, config);
        warnings(
            &self
                .run(address, &["apply", "-json", "-auto-approve"])
                .await?,
        )
    }

    /// `terraform import`.
    ///
    /// # Errors
    /// Terraform's errors.
    pub async fn import(&mut self, address: &str, id: &str) -> Result<(), Failure> {
        self.configure("resource", address, &json!({}));
        warnings(
            &self
                .run(address, &["import", "-no-color", "--", address, id])
                .await?,
        )
        .map(drop)
    }

    /// Applies a configuration without the resource, and returns the warnings.
    ///
    /// # Errors
    /// Terraform's errors.
    pub async fn destroy(&mut self, address: &str) -> Result<Vec<Message>, Failure> {
        self.workspace.write("main.tf.json", "{}");
        warnings(
            &self
                .run(address, &["apply", "-json", "-auto-approve"])
                .await?,
        )
    }

    /// The attributes of a data source.
    ///
    /// # Errors
    /// Terraform's errors.
    pub async fn read_data_source(
        &mut self,
        type_name: &str,
        config: &Json,
    ) -> Result<Json, Failure> {
        let address = format!("{type_name}.data");
        self.set_state(&address, None);
        self.configure("data", &address, config);
        warnings(
            &self
                .run(&address, &["apply", "-json", "-auto-approve"])
                .await?,
        )?;
        Ok(self.attributes(&address))
    }

    /// The attributes in the state; null if there are none.
    pub fn attributes(&self, address: &str) -> Json {
        let state: Json =
            serde_json::from_str(self.state(address).unwrap_or_default()).unwrap_or_default();
        state["resources"][0]["instances"][0]["attributes"].clone()
    }

    /// The text of the address's state file.
    pub fn state(&self, address: &str) -> Option<&str> {
        self.states.get(address).map(String::as_str)
    }

    /// Replaces or removes the address's state file.
    pub fn set_state(&mut self, address: &str, state: Option<String>) {
        self.states
            .insert(address.to_owned(), state.unwrap_or_default());
    }

    fn configure(&self, mode: &str, address: &str, config: &Json) {
        let (type_name, name) = address.split_once('.').unwrap_or((address, ""));
        let mut config = config.clone();
        config["provider"] = PROVIDER.into();
        self.workspace.write(
            "main.tf.json",
            &literal(&json!({mode: {type_name: {name: config}}})),
        );
    }

    /// On another thread, because this one serves the provider.
    async fn run(&mut self, address: &str, arguments: &[&str]) -> Result<Output, Failure> {
        let file = self
            .workspace
            .write(STATE, self.state(address).unwrap_or_default());
        let workspace = self.workspace.clone();
        let arguments: Vec<_> = arguments.iter().map(|&one| one.to_owned()).collect();
        let command = move || workspace.run(&Vec::from_iter(arguments.iter().map(String::as_str)));
        let output = tokio::task::spawn_blocking(command).await;
        self.set_state(address, std::fs::read_to_string(file).ok());
        output.map_err(|error| Failure::Connection(error.to_string()))
    }
}

/// JSON whose strings Terraform does not evaluate as templates.
fn literal(file: &Json) -> String {
    file.to_string().replace("${", "$${").replace("%{", "%%{")
}

/// The diagnostics of a command that has succeeded.
fn warnings(output: &Output) -> Result<Vec<Message>, Failure> {
    let events = output
        .stdout
        .lines()
        .filter_map(|line| serde_json::from_str::<Json>(line).ok());
    let messages = events.filter_map(|event| {
        let text = |name: &str| event["diagnostic"][name].as_str().map(str::to_owned);
        Some(Message {
            is_error: text("severity")? == "error",
            summary: text("summary")?,
            detail: text("detail").unwrap_or_default(),
            path: String::new(),
        })
    });
    let messages: Vec<_> = messages.collect();
    match output.code {
        // A plan that is not empty has the exit code 2.
        0 | 2 => Ok(messages),
        _ if messages.iter().any(|one| one.is_error) => Err(Failure::Errors(messages)),
        _ => Err(Failure::Refused(output.stderr.trim().to_owned())),
    }
}
