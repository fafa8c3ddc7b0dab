//! Invokes an action as Terraform would, and checks its stream of events.

use super::verdict::{Verdict, dynamic};
use super::{Core, Failure};
use crate::rules::Rule;
use serde_json::Value as Json;
use tfplugin6::proto as wire;
use wire::invoke_action::event::Type as Event;

impl Core {
    /// Validates, plans and invokes an action. Returns its progress messages.
    ///
    /// # Errors
    /// Provider errors or rule violations.
    pub async fn invoke(
        &mut self,
        action_type: &str,
        config: Json,
    ) -> Result<Vec<String>, Failure> {
        self.ensure_configured().await?;
        let schema = self.schemas.actions.get(action_type).cloned();
        let schema = schema.ok_or_else(|| {
            Failure::Refused(format!("the provider has no action `{action_type}`"))
        })?;
        self.validate_block("action", action_type, &config).await?;
        let config = self.config(&schema, &config)?;
        let ty = schema.block.ty();
        let request = wire::plan_action::Request {
            action_type: action_type.to_owned(),
            config: dynamic(&config, &ty),
            client_capabilities: self.capabilities(),
        };
        let response = self.client.plan_action(request).await?.into_inner();
        let mut verdict = Verdict::new(&response.diagnostics);
        let deferral = verdict.deferral(response.deferred.as_ref(), self.deferrals);
        verdict.finish()?;
        if let Some(reason) = deferral {
            return Err(Failure::Refused(format!(
                "the action is deferred: {reason:?}"
            )));
        }
        if let Some(path) = config.first_unknown() {
            let why = format!("the configuration is still unknown at `{path}`");
            return Err(Failure::Refused(why));
        }
        let request = wire::invoke_action::Request {
            action_type: action_type.to_owned(),
            config: dynamic(&config, &ty),
            client_capabilities: self.capabilities(),
        };
        let mut stream = self.client.invoke_action(request).await?.into_inner();
        let mut verdict = Verdict::default();
        let mut progress = Vec::new();
        let mut completed = false;
        while let Some(event) = stream.message().await? {
            if completed {
                let detail = "an event followed the completion event";
                verdict.violate(Rule::ActionCompletes, "", detail);
            }
            match event.r#type {
                Some(Event::Progress(said)) => progress.push(said.message),
                Some(Event::Completed(end)) => {
                    completed = true;
                    verdict.absorb(Verdict::new(&end.diagnostics));
                }
                None => {
                    let detail =
                        "an event is neither progress nor completion; Terraform would crash";
                    verdict.violate(Rule::ActionEvent, "", detail);
                }
            }
        }
        if !completed {
            let detail = "the events end without a completion";
            verdict.violate(Rule::ActionCompletes, "", detail);
        }
        verdict.finish()?;
        Ok(progress)
    }
}
