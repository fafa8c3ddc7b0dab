//! The driver that runs the real `terraform` or `tofu`.

use super::{Driver, Plan};
use crate::{Cause, Failure};
use serde_json::{Value as Json, json};
use std::path::Path;
use std::sync::Arc;
use tfsdk_testing::changes::Summary;
use tfsdk_testing::terraform::{HOST, Output, Workspace};

const STATE: &str = "terraform.tfstate";
const PROVIDER: &str = "tested";
/// The exit code of a plan that is not empty.
const HAS_CHANGES: i32 = 2;

pub(crate) struct Terraform {
    workspace: Arc<Workspace>,
    type_name: String,
}

impl Terraform {
    pub fn new(binary: &Path, type_name: &str, block: &Json) -> Self {
        let mut workspace = Workspace::with_override(PROVIDER, binary);
        workspace.env(
            crate::WITHOUT_OLD_PROVIDER_ENV.0,
            crate::WITHOUT_OLD_PROVIDER_ENV.1,
        );
        let source = format!("{HOST}/test/{PROVIDER}");
        let provider = json!({
            "terraform": {"required_providers": {PROVIDER: {"source": source}}},
            "provider": {PROVIDER: block},
        });
        workspace.write("provider.tf.json", &literal(&provider));
        Self {
            workspace: Arc::new(workspace),
            type_name: type_name.to_owned(),
        }
    }

    fn configure(&self, config: &Json) {
        self.declare("resource", &self.type_name, config);
    }

    /// Makes this the only block of the configuration.
    fn declare(&self, mode: &str, type_name: &str, config: &Json) {
        let mut config = config.clone();
        config["provider"] = PROVIDER.into();
        let file = json!({mode: {type_name: {"test": config}}});
        self.workspace.write("main.tf.json", &literal(&file));
    }

    /// On another thread, because this one serves the mock.
    async fn run(
        &self,
        command: impl FnOnce(&Workspace) -> Output + Send + 'static,
    ) -> Result<Output, Failure> {
        let workspace = self.workspace.clone();
        let output = tokio::task::spawn_blocking(move || command(&workspace)).await;
        let output = output.map_err(|error| Cause::Setup.with(error))?;
        match output.code {
            0 | HAS_CHANGES => Ok(output),
            _ => Err(Cause::ProviderError.with(format!("`{}`: {}", output.command, output.stderr))),
        }
    }
}

/// JSON whose strings Terraform does not evaluate as templates.
fn literal(file: &Json) -> String {
    file.to_string().replace("${", "$${").replace("%{", "%%{")
}

impl Driver for Terraform {
    type State = String;

    async fn is_valid(&mut self, config: &Json) -> bool {
        self.configure(config);
        self.run(Workspace::validate).await.is_ok()
    }

    async fn read(&mut self, type_name: &str, config: &Json) -> Result<Json, Failure> {
        let state = self.state();
        self.set_state(String::new());
        self.declare("data", type_name, config);
        let result = self.run(Workspace::apply).await;
        let attributes = self.attributes();
        self.set_state(state);
        result.map(|_| attributes)
    }

    async fn plan(&mut self, config: &Json) -> Result<Plan, Failure> {
        self.configure(config);
        if self.run(Workspace::plan).await?.code != HAS_CHANGES {
            return Ok(Summary::of_shown(&Json::Null).into());
        }
        let shown = self
            .run(|workspace| workspace.run(&["show", "-json", "plan"]))
            .await?;
        let plan: Json =
            serde_json::from_str(&shown.stdout).map_err(|error| Cause::Setup.with(error))?;
        Ok(Summary::of_shown(&plan).into())
    }

    async fn apply(&mut self, config: &Json) -> Result<(), Failure> {
        self.configure(config);
        self.run(Workspace::apply).await.map(drop)
    }

    async fn import(&mut self, id: &str) -> Result<(), Failure> {
        let (address, id) = (format!("{}.test", self.type_name), id.to_owned());
        self.run(move |workspace| workspace.import(&address, &id))
            .await
            .map(drop)
    }

    async fn destroy(&mut self) -> Result<(), Failure> {
        self.run(Workspace::destroy).await.map(drop)
    }

    fn attributes(&self) -> Json {
        let state: Json = serde_json::from_str(&self.state()).unwrap_or_default();
        state["resources"][0]["instances"][0]["attributes"].clone()
    }

    fn state(&self) -> String {
        std::fs::read_to_string(self.workspace.path().join(STATE)).unwrap_or_default()
    }

    fn set_state(&mut self, state: String) {
        self.workspace.write(STATE, &state);
    }
}
