//! Drives a lifecycle test with the simulated Terraform core of `tfsdk_testing`, so that no Terraform binary is needed.

use super::{Driver, Plan};
use crate::{Cause, Failure};
use serde_json::Value as Json;
use tfsdk_testing::changes::Summary;
use tfsdk_testing::{Core, Instance};

pub(crate) struct Harness {
    pub core: Core,
    pub address: String,
}

impl Driver for Harness {
    type State = Option<Instance>;

    async fn is_valid(&mut self, config: &Json) -> bool {
        let messages = self.core.validate(&self.address, config.clone()).await;
        messages.is_ok()
    }

    async fn read(&mut self, type_name: &str, config: &Json) -> Result<Json, Failure> {
        Ok(self
            .core
            .read_data_source(type_name, config.clone())
            .await?)
    }

    async fn plan(&mut self, config: &Json) -> Result<Plan, Failure> {
        let state = self.state();
        let plan = self.core.plan(&self.address, config.clone()).await?;
        // Setting the state forgets the identity, which the harness should go on checking.
        if self.state() != state {
            self.set_state(state);
        }
        Ok(Summary::of(&plan).into())
    }

    async fn apply(&mut self, config: &Json) -> Result<(), Failure> {
        let valid = self.core.validate(&self.address, config.clone()).await;
        valid.map_err(|failure| Cause::InvalidConfiguration.with(failure))?;
        self.core.apply(&self.address, config.clone()).await?;
        Ok(())
    }

    async fn import(&mut self, id: &str) -> Result<(), Failure> {
        Ok(self.core.import(&self.address, id).await?)
    }

    async fn destroy(&mut self) -> Result<(), Failure> {
        self.core.destroy(&self.address).await?;
        Ok(())
    }

    fn attributes(&self) -> Json {
        self.core
            .state(&self.address)
            .map(Instance::json)
            .unwrap_or_default()
    }

    fn state(&self) -> Self::State {
        self.core.state(&self.address).cloned()
    }

    fn set_state(&mut self, state: Self::State) {
        self.core.set_state(&self.address, state);
    }
}
