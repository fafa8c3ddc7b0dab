//! Validates and plans one resource as Terraform would, checks the provider's plan, and derives the action.

use super::identity::Expected;
use super::replace::replaced_paths;
use super::target::Target;
use super::verdict::{Verdict, dynamic};
use super::{Core, Deferral, Failure, Message};
use crate::proposed::proposed;
use crate::rules::{Rule, plan_valid, write_only_null};
use crate::value::Value;
use bytes::Bytes;
use serde_json::Value as Json;
use tfplugin6::proto as wire;

/// The action of a plan.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Action {
    /// No change.
    NoOp,
    /// Creates the object.
    Create,
    /// Updates the object in place.
    Update,
    /// Replaces the object.
    Replace,
    /// Deletes the object.
    Delete,
}

/// The plan for one resource.
#[derive(Clone, Debug)]
pub struct Plan {
    /// The resource.
    pub address: String,
    /// The planned action.
    pub action: Action,
    /// The state before.
    pub prior: Value,
    /// The state after, as far as it is known.
    pub planned: Value,
    /// The attributes whose change replaces the object.
    pub replace_paths: Vec<String>,
    /// The provider's warnings.
    pub warnings: Vec<Message>,
    /// Why the provider deferred the change. Applying a deferred plan does nothing.
    pub deferral: Option<Deferral>,
    pub(super) private: Bytes,
    pub(super) prior_private: Bytes,
}

impl Plan {
    /// Asserts that the plan is empty.
    ///
    /// # Panics
    /// When the plan has changes; the message shows them.
    #[track_caller]
    pub fn expect_empty(&self) {
        assert!(
            self.action == Action::NoOp,
            "expected an empty plan for {}, but it is {:?}:\n  before: {}\n  after:  {}",
            self.address,
            self.action,
            self.prior,
            self.planned
        );
    }

    /// Expects this action.
    ///
    /// # Panics
    /// When the plan has another action.
    #[track_caller]
    pub fn expect(&self, action: Action) -> &Self {
        assert!(
            self.action == action,
            "expected {action:?} for {}, but it is {:?}:\n  before: {}\n  after:  {}",
            self.address,
            self.action,
            self.prior,
            self.planned
        );
        self
    }
}

/// A checked response of `PlanResourceChange`.
pub(super) struct Planned {
    pub state: Value,
    pub private: Bytes,
    pub replace_paths: Vec<wire::AttributePath>,
    pub warnings: Vec<Message>,
    pub deferral: Option<Deferral>,
    pub identity: Option<Value>,
}

impl Core {
    /// Validates a configuration. Returns the warnings.
    ///
    /// # Errors
    /// The configuration is invalid.
    pub async fn validate(&mut self, address: &str, config: Json) -> Result<Vec<Message>, Failure> {
        let target = self.target(address)?;
        let (config, _) = self.resource_config(&target, config)?;
        self.validate_value(&target, &config, self.capabilities())
            .await
    }

    pub(super) async fn validate_value(
        &mut self,
        target: &Target,
        config: &Value,
        client_capabilities: Option<wire::ClientCapabilities>,
    ) -> Result<Vec<Message>, Failure> {
        let request = wire::validate_resource_config::Request {
            type_name: target.type_name.clone(),
            config: dynamic(config, &target.schema.block.ty()),
            client_capabilities,
        };
        let response = self.client.validate_resource_config(request).await?;
        Verdict::new(&response.into_inner().diagnostics).finish()
    }

    /// Refreshes the object at `address` and plans the change to `config`.
    ///
    /// # Errors
    /// Provider errors or rule violations.
    pub async fn plan(&mut self, address: &str, config: Json) -> Result<Plan, Failure> {
        self.ensure_configured().await?;
        self.resource_config(&self.target(address)?, config.clone())?;
        self.refresh(address).await?;
        self.plan_without_refresh(address, config).await
    }

    /// Plans the change to `config` from the stored state, as `terraform plan -refresh=false` does.
    ///
    /// # Errors
    /// Provider errors or rule violations.
    pub async fn plan_without_refresh(
        &mut self,
        address: &str,
        config: Json,
    ) -> Result<Plan, Failure> {
        self.ensure_configured().await?;
        let target = self.target(address)?;
        let (config, lifecycle) = self.resource_config(&target, config)?;
        self.validate_value(&target, &config, self.capabilities())
            .await?;
        let stored = self.instances.get(&target.address).cloned();
        let stored_value = match &stored {
            Some(instance) => self.stored_value(&target, instance).await?,
            None => Value::Null,
        };
        let stored_private = stored
            .as_ref()
            .map(|s| s.private.clone())
            .unwrap_or_default();
        let tainted = stored.as_ref().is_some_and(|s| s.tainted);
        // A tainted object is planned as though it were not there.
        let (prior, prior_private) = if tainted {
            (Value::Null, Bytes::new())
        } else {
            (stored_value.clone(), stored_private.clone())
        };
        let planned_config = lifecycle.without_ignored(&config, &prior);
        let mut planned = self
            .plan_change(&target, &prior, &planned_config, prior_private)
            .await?;
        let mut verdict = Verdict::default();
        let replace_paths =
            replaced_paths(&planned.replace_paths, &prior, &planned.state, &mut verdict);
        verdict.finish()?;
        let action = if tainted {
            Action::Replace
        } else if prior.is_null() {
            Action::Create
        } else if planned.state == prior {
            Action::NoOp
        } else if replace_paths.is_empty() {
            Action::Update
        } else {
            Action::Replace
        };
        if action == Action::Replace && !tainted {
            let (private, warnings) = (planned.private, planned.warnings);
            planned = self
                .plan_change(&target, &Value::Null, &config, private)
                .await?;
            // Terraform shows only the warnings of the first plan.
            planned.warnings = warnings;
        }
        Ok(Plan {
            address: target.address,
            action,
            prior: stored_value,
            planned: planned.state,
            replace_paths,
            warnings: planned.warnings,
            deferral: planned.deferral,
            private: planned.private,
            prior_private: stored_private,
        })
    }

    pub(super) async fn plan_change(
        &mut self,
        target: &Target,
        prior: &Value,
        config: &Value,
        prior_private: Bytes,
    ) -> Result<Planned, Failure> {
        let block = &target.schema.block;
        let ty = block.ty();
        let proposed = proposed(block, prior, config);
        let prior_identity = match prior {
            Value::Null => None,
            _ => self.prior_identity(target).await?,
        };
        let request = wire::plan_resource_change::Request {
            type_name: target.type_name.clone(),
            prior_state: dynamic(prior, &ty),
            proposed_new_state: dynamic(&proposed, &ty),
            config: dynamic(config, &ty),
            prior_private: prior_private.clone(),
            client_capabilities: self.capabilities(),
            prior_identity: self.identity_message(target, prior_identity.as_ref()),
            ..Default::default()
        };
        let response = self
            .client
            .plan_resource_change(request)
            .await?
            .into_inner();
        let mut verdict = Verdict::new(&response.diagnostics);
        if verdict.has_errors() {
            // Terraform does not look at the state that comes with an error.
            verdict.finish()?;
            return Err(Failure::Refused("the plan failed".to_owned()));
        }
        if response.legacy_type_system {
            verdict.violate(Rule::LegacyTypeSystem, "", "it is switched on");
        }
        let deferral = verdict.deferral(response.deferred.as_ref(), self.deferrals);
        let planned = verdict.value(response.planned_state.as_ref(), &ty);
        let mut identity = None;
        if verdict.violations.is_empty() {
            let found = &mut verdict.violations;
            write_only_null(block, &planned, found);
            if config.is_null() {
                if !planned.is_null() {
                    verdict.violate(Rule::PlanDestroyNull, "", format!("planned as {planned}"));
                }
            } else {
                plan_valid(block, prior, config, &planned, found);
                let kept = prior_private.is_empty() || !response.planned_private.is_empty();
                if !kept && !prior.is_null() {
                    verdict.violate(Rule::PlanPrivateKept, "", "the plan has dropped it");
                }
                identity = self.check_identity(
                    target,
                    &mut verdict,
                    response.planned_identity.as_ref(),
                    prior_identity.as_ref(),
                    Expected::Planned,
                );
            }
        }
        Ok(Planned {
            state: planned,
            private: response.planned_private,
            replace_paths: response.requires_replace,
            warnings: verdict.finish()?,
            deferral,
            identity,
        })
    }
}
