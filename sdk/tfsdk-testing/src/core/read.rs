//! Upgrades a stored state and refreshes it as Terraform would, and checks the provider's responses.

use super::identity::Expected;
use super::target::Target;
use super::verdict::{Verdict, dynamic};
use super::{Core, Failure, Instance};
use crate::rules::{Rule, no_unknowns, write_only_null};
use crate::value::{Value, to_json};
use tfplugin6::proto as wire;

/// What a refresh found.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Refreshed {
    /// The object is as stored.
    Unchanged,
    /// The object has changed; the state has been brought up to date.
    Changed,
    /// The object no longer exists and was removed from the state.
    Gone,
}

/// A checked response of `ReadResource`.
pub(super) struct ReadObject {
    pub state: Value,
    pub private: bytes::Bytes,
    pub identity: Option<Value>,
}

impl Core {
    /// The stored state with its types and exact numbers; null if there is none.
    ///
    /// # Errors
    /// Provider errors or rule violations during the state upgrade.
    pub async fn value(&mut self, address: &str) -> Result<Value, Failure> {
        let target = self.target(address)?;
        match self.instances.get(&target.address).cloned() {
            Some(instance) => self.stored_value(&target, &instance).await,
            None => Ok(Value::Null),
        }
    }

    /// Upgrades the stored state of `address` and reads the object.
    ///
    /// # Errors
    /// Provider errors or rule violations.
    pub async fn refresh(&mut self, address: &str) -> Result<Refreshed, Failure> {
        self.ensure_configured().await?;
        let target = self.target(address)?;
        let Some(instance) = self.instances.get(&target.address).cloned() else {
            return Ok(Refreshed::Gone);
        };
        let prior = self.stored_value(&target, &instance).await?;
        let prior_identity = self.prior_identity(&target).await?;
        let read = self
            .read(&target, &prior, instance.private.clone(), prior_identity)
            .await?;
        if read.state.is_null() {
            self.instances.remove(&target.address);
            self.identities.remove(&target.address);
            return Ok(Refreshed::Gone);
        }
        let refreshed = if read.state == prior {
            Refreshed::Unchanged
        } else {
            Refreshed::Changed
        };
        let stored = Instance {
            schema_version: target.schema.version,
            attributes: to_json(&read.state),
            private: read.private,
            tainted: instance.tainted,
        };
        self.instances.insert(target.address.clone(), stored);
        self.store_identity(&target, read.identity.as_ref());
        Ok(refreshed)
    }

    /// The warnings of the last read of an object, such as the refresh before a plan.
    pub fn read_warnings(&self) -> &[super::Message] {
        &self.read_warnings
    }

    pub(super) async fn read(
        &mut self,
        target: &Target,
        prior: &Value,
        private: bytes::Bytes,
        identity: Option<Value>,
    ) -> Result<ReadObject, Failure> {
        let block = &target.schema.block;
        let ty = block.ty();
        let request = wire::read_resource::Request {
            type_name: target.type_name.clone(),
            current_state: dynamic(prior, &ty),
            private: private.clone(),
            client_capabilities: self.capabilities(),
            current_identity: self.identity_message(target, identity.as_ref()),
            ..Default::default()
        };
        let response = self.client.read_resource(request).await?.into_inner();
        let mut verdict = Verdict::new(&response.diagnostics);
        let deferral = verdict.deferral(response.deferred.as_ref(), self.deferrals);
        if deferral.is_some() && !verdict.has_errors() {
            // A deferred read keeps the prior state.
            verdict.finish()?;
            return Ok(ReadObject {
                state: prior.clone(),
                private,
                identity,
            });
        }
        let value = verdict.value(response.new_state.as_ref(), &ty);
        let mut new_identity = None;
        if !verdict.has_errors() {
            no_unknowns(Rule::ReadKnown, &value, &mut verdict.violations);
            write_only_null(block, &value, &mut verdict.violations);
            if !private.is_empty() && response.private.is_empty() && !value.is_null() {
                verdict.violate(Rule::ReadPrivateKept, "", "the read has dropped it");
            }
            if !value.is_null() {
                new_identity = self.check_identity(
                    target,
                    &mut verdict,
                    response.new_identity.as_ref(),
                    identity.as_ref(),
                    Expected::Complete,
                );
            }
        }
        self.read_warnings = verdict.finish()?;
        Ok(ReadObject {
            state: value,
            private: response.private,
            identity: new_identity,
        })
    }

    /// The stored object by the present schema. Terraform asks the provider to upgrade it even
    /// when the versions are equal.
    pub(super) async fn stored_value(
        &mut self,
        target: &Target,
        instance: &Instance,
    ) -> Result<Value, Failure> {
        let schema = &target.schema;
        if instance.schema_version > schema.version {
            return Err(Failure::Refused(format!(
                "the state was written by version {} of the schema, newer than {}",
                instance.schema_version, schema.version
            )));
        }
        let request = wire::upgrade_resource_state::Request {
            type_name: target.type_name.clone(),
            version: instance.schema_version,
            raw_state: Some(wire::RawState {
                json: instance.attributes.clone().into(),
                ..Default::default()
            }),
        };
        let response = self
            .client
            .upgrade_resource_state(request)
            .await?
            .into_inner();
        let mut verdict = Verdict::new(&response.diagnostics);
        let value = verdict.value(response.upgraded_state.as_ref(), &schema.block.ty());
        if !verdict.has_errors() && verdict.violations.is_empty() {
            if value.is_null() {
                let detail = "is null: Terraform would silently create it again";
                verdict.violate(Rule::UpgradeKept, "", detail);
            }
            no_unknowns(Rule::UpgradeKnown, &value, &mut verdict.violations);
            write_only_null(&schema.block, &value, &mut verdict.violations);
        }
        verdict.finish()?;
        Ok(value)
    }
}
