//! Validates any kind of block by its keyword, without planning, reading or invoking it.

use super::verdict::{Verdict, dynamic};
use super::{Core, Failure};
use crate::schema::Schema;
use serde_json::Value as Json;
use tfplugin6::proto as wire;

#[doc(hidden)]
impl Core {
    /// The schema of the block that begins with `KEYWORD "NAME"`.
    pub fn block_schema(&self, keyword: &str, name: &str) -> Option<&Schema> {
        match keyword {
            "provider" => Some(&self.schemas.provider),
            "resource" => self.schemas.resources.get(name),
            "data" => self.schemas.data_sources.get(name),
            "ephemeral" => self.schemas.ephemeral_resources.get(name),
            "action" => self.schemas.actions.get(name),
            "list" => self.schemas.lists.get(name),
            _ => None,
        }
    }

    /// A `provider` or `list` block is only compared with its schema.
    pub async fn validate_block(
        &mut self,
        keyword: &str,
        name: &str,
        json: &Json,
    ) -> Result<(), Failure> {
        let schema = self.block_schema(keyword, name);
        let schema =
            schema.ok_or_else(|| Failure::Refused(format!("the provider has no `{name}`")))?;
        let config = dynamic(&self.config(schema, json)?, &schema.block.ty());
        let (type_name, client) = (name.to_owned(), &mut self.client);
        let diagnostics = match keyword {
            "resource" => {
                return self
                    .validate(&format!("{name}.block"), json.clone())
                    .await
                    .map(drop);
            }
            "data" => {
                let request = wire::validate_data_resource_config::Request { type_name, config };
                let response = client.validate_data_resource_config(request).await?;
                response.into_inner().diagnostics
            }
            "ephemeral" => {
                let request =
                    wire::validate_ephemeral_resource_config::Request { type_name, config };
                let response = client.validate_ephemeral_resource_config(request).await?;
                response.into_inner().diagnostics
            }
            "action" => {
                let request = wire::validate_action_config::Request { type_name, config };
                let response = client.validate_action_config(request).await?;
                response.into_inner().diagnostics
            }
            _ => Vec::new(),
        };
        Verdict::new(&diagnostics).finish().map(drop)
    }
}
