//! Reads a data source as Terraform would, and checks the result.

use super::verdict::{Verdict, dynamic};
use super::{Core, Failure};
use crate::rules::{Rule, no_unknowns, write_only_null};
use crate::value::{Value, to_json};
use serde_json::Value as Json;
use tfplugin6::proto as wire;

impl Core {
    /// Validates and reads a data source. Returns its attributes.
    ///
    /// # Errors
    /// Provider errors or rule violations.
    pub async fn read_data_source(
        &mut self,
        type_name: &str,
        config: Json,
    ) -> Result<Json, Failure> {
        self.ensure_configured().await?;
        let schema = self.schemas.data_sources.get(type_name).cloned();
        let schema = schema.ok_or_else(|| {
            Failure::Refused(format!("the provider has no data source `{type_name}`"))
        })?;
        self.validate_block("data", type_name, &config).await?;
        let config = self.config(&schema, &config)?;
        if let Some(path) = config.first_unknown() {
            let why = format!("the configuration is still unknown at `{path}`");
            return Err(Failure::Refused(why));
        }
        let ty = schema.block.ty();
        let request = wire::read_data_source::Request {
            type_name: type_name.to_owned(),
            config: dynamic(&config, &ty),
            client_capabilities: self.capabilities(),
            ..Default::default()
        };
        let response = self.client.read_data_source(request).await?.into_inner();
        let mut verdict = Verdict::new(&response.diagnostics);
        if let Some(reason) = verdict.deferral(response.deferred.as_ref(), self.deferrals) {
            verdict.finish()?;
            return Err(Failure::Refused(format!(
                "the read is deferred: {reason:?}"
            )));
        }
        let value = verdict.value(response.state.as_ref(), &ty);
        if !verdict.has_errors() && verdict.violations.is_empty() {
            if value == Value::Null {
                verdict.violate(Rule::DataPresent, "", "the object is null");
            }
            no_unknowns(Rule::DataKnown, &value, &mut verdict.violations);
            write_only_null(&schema.block, &value, &mut verdict.violations);
        }
        verdict.finish()?;
        serde_json::from_str(&to_json(&value)).map_err(|error| Failure::Refused(error.to_string()))
    }
}
